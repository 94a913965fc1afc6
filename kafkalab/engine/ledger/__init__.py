"""The ledger: which records were acknowledged, lost, duplicated or skipped, from what the brokers report."""
