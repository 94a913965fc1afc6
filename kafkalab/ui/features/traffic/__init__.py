"""The UI for the demo workload. Start at feature.py."""
