"""The UI for copying data between the current cluster and another cluster. Start at feature.py."""
