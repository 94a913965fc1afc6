"""The storage layer that reads and writes log files on disk, with optional fault injection. Start at storage.py."""
