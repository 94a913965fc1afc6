"""Code shared by epoch-based groups, such as consumer and streams groups. In these groups, the coordinator computes the assignments. Start
at groups.py.
"""
