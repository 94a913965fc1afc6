"""The application shell: the main window and the extension points that features use. Start at context.py."""
