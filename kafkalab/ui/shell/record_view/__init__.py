"""Shows what one record holds, in Records, Trace and Steps. Start at content.py."""
