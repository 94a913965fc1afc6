"""Tools for finding out what stays in memory while topics, groups and clients come and go."""
