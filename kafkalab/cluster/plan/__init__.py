"""Plans node ids, listeners, ports and configs before startup."""
