"""Judges the groups of an attached cluster, whose requests cannot be seen. Start at watch.py.

Polled offsets and members go into the same :class:`~kafkalab.analysis.applications.pace.Pace` that judges local applications. Samples can
be seconds or a minute apart, and only a group that was really read gives one.
"""
