"""The ledger uses broker reports to track which records were acknowledged, lost, duplicated or skipped. Start at ledger.py."""
