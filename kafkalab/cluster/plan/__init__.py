"""Plans node ids, listeners, ports and configs before startup. Start at layout.py."""
