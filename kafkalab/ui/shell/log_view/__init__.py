"""The log view, which is used on both the topic page and the group page. Start at panel.py."""
