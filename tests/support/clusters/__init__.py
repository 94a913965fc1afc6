"""Clusters and quorums that tests share."""
