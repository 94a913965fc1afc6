"""Records a cluster's timestamped telemetry and requests, in memory or in a file. Start at recorder.py."""
