"""Looks into the data folder of a cluster that does not run."""
