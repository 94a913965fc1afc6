"""The Learn page, and the panel that guides the user through a lesson. Start at feature.py."""
