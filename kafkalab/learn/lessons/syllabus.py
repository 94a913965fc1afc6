"""The sequence of lessons in the course."""

from collections.abc import Mapping
from typing import Final

COURSE: Final[Mapping[str, tuple[str, ...]]] = {
    "records": ("first-record", "bootstrap"),
    "producers": ("keys", "no-keys", "batches", "full-buffer"),
    "consumers": ("offsets", "groups", "rebalance", "fetching", "queue"),
    "storage": ("segments", "retention", "compaction"),
    "failure": ("replicas", "failover", "lose-a-record", "write-twice", "exactly-once"),
    "applications": ("schemas", "dead-letters", "acls"),
    "controllers": ("start-order", "quorum"),
    "java": ("word-count", "windows", "joins", "connect", "converters"),
    "zookeeper": ("zookeeper-controller", "zookeeper-cut-off", "zookeeper-or-kraft", "migration"),
}
"""Maps each part of the course to its ordered list of lessons."""
OPTIONAL_IDS: Final = frozenset(COURSE["zookeeper"])
"""The lessons without which the course can be completed."""
COURSE_IDS: Final = tuple(lesson_id for ids in COURSE.values() for lesson_id in ids)
MINUTES_DEFAULT: Final = 5
