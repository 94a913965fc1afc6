"""The UI for the demo workload."""
