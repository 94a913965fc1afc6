"""Pseudo-terminals through which a program's output is read while it still has a terminal. POSIX only. Start at proxy.py."""
