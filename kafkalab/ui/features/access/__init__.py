"""The Access view: ACLs and denied requests. Start at feature.py."""
