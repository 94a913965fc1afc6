"""The list of findings, and the handlers for their action buttons. Start at feature.py."""
