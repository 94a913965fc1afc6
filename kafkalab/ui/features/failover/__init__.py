"""The failover view, which shows how leadership changes over time. Start at feature.py."""
