"""The cluster metrics and properties that a lesson can use in its conditions and text. They are grouped into modules by subject. See
resources/manual/writing-lessons.md for the full list. Start at table.py.
"""

from kafkalab.learn.lessons.quantities import (
    access,
    activity,
    groups,
    java,
    ledger,
    links,
    logs,
    nodes,
    programs,
    quorum,
    records,
    schemas,
    topics,
    zookeeper,
)
from kafkalab.learn.lessons.quantities.table import QUANTITIES, Quantity, Value

__all__ = [
    "QUANTITIES",
    "Quantity",
    "Value",
    "access",
    "activity",
    "groups",
    "java",
    "ledger",
    "links",
    "logs",
    "nodes",
    "programs",
    "quorum",
    "records",
    "schemas",
    "topics",
    "zookeeper",
]
