"""Fault injection for disks, network links and requests. Start at rule_book.py."""
