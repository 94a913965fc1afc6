"""The table of transactions. Start at feature.py."""
