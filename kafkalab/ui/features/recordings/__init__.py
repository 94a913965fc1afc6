"""The UI for saving a recording of the session, and for comparing the cluster's state at two points in time. Start at feature.py."""
