"""Retention settings for clusters that receive records with fixed timestamps."""

from typing import Final

LATE_RETENTION: Final = {"log.initial.task.delay.ms": "3600000", "log.retention.check.interval.ms": "3600000"}
"""Delays the first retention check. By default, retention would delete old records 30 s after startup, in the middle of whichever test is
running. The first check runs after the shorter of these two intervals.
"""
