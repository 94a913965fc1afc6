"""The detail page for a broker or controller. Start at feature.py."""
