"""Decides what the app can see and do on a cluster."""

from typing import Final, Literal, get_args

from kafkalab.ui.model.core.attachment import Attachment

Capability = Literal[
    "read",  # whatever a Kafka client can ask for
    "change",  # whatever a Kafka client can write, alter or delete
    "manage",  # control nodes, links, disks and programs, and run the commands that Kafka has no request for
    "run_traffic",  # generate sample traffic
    "read_freely",  # read every topic, without regard for the load
    "see_clients",  # applications, their connections and their rates
    "see_requests",  # and what is derived from them, such as the ledger and rebalances
    "see_node_states",  # each change within a node, with its cause and exact time
    "see_logs",  # segments, what compaction has removed, and the metadata log
    "see_listeners",
]

_ALL: Final[frozenset[Capability]] = frozenset(get_args(Capability))
_OF_READER: Final[frozenset[Capability]] = frozenset({"read"})
_OF_CLIENT: Final[frozenset[Capability]] = frozenset({"read", "change"})


def capabilities_of(attachment: Attachment | None) -> frozenset[Capability]:
    """Return the capabilities on an attached cluster or, given None, on a cluster that KafkaLab hosts."""
    if attachment is None:
        return _ALL
    return _OF_READER if attachment.is_read_only else _OF_CLIENT
