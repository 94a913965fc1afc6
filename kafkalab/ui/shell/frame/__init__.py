"""The frame of the main window: menus, docks, sidebar, timeline and navigation. Start at navigation.py."""
