"""Copies between the cluster in the window and another one."""
