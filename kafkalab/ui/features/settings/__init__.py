"""Editors for topic configs and cluster-wide broker configs. Start at feature.py."""
