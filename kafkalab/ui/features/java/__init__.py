"""The UI for the cluster's Java processes: Connect workers and word count applications. Start at feature.py."""
