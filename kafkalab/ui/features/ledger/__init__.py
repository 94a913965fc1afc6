"""Shows the verdict of the ledger, which tracks what happened to each record. Trace lists the records. Start at feature.py."""
