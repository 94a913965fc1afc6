"""The Schemas page: subjects, versions, diffs and compatibility checks. Start at feature.py."""
