"""Lists of clients, findings, ledger entries and requests. These lists are shared by several features. Start at findings.py."""
