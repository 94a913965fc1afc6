"""Shared components for pages and dialogs that query or modify the cluster. Start at change_dialog.py."""
