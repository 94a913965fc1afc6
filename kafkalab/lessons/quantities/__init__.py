"""The cluster values ("quantities") that can be used in a lesson's conditions and text. Each module covers one subject. See
resources/manual/writing-lessons.md for the full list.
"""

from kafkalab.lessons.quantities import activity, groups, java, ledger, links, logs, nodes, programs, quorum, records, topics, zookeeper
from kafkalab.lessons.quantities.table import QUANTITIES, Quantity, Value

__all__ = [
    "QUANTITIES",
    "Quantity",
    "Value",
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
    "topics",
    "zookeeper",
]
