"""What a client has reported about itself in the metrics that it pushes (KIP-714). A client that reports nothing has proved nothing."""

from typing import Final, Literal, NamedTuple

STREAMS_ENTRIES_MAX: Final = 100
"""How many sub-topologies, and how many sinks and stores, a report lists."""


class PollReport(NamedTuple):
    """Bounds on how long before a push a consumer last called ``poll()``. It may still be waiting inside that call."""

    ago_ms_min: float
    ago_ms_max: float | None = None
    """None if no call has been seen."""


class SubtopologyDrops(NamedTuple):
    """At least how often a sub-topology's tasks have dropped a record. One record can count several times, and 0 proves nothing."""

    subtopology_id: str
    drops: int


class SubtopologyItem(NamedTuple):
    """A sub-topology's store, or a topic that it can write to, even if it never has."""

    subtopology_id: str
    kind: Literal["sink", "store"]
    name: str


class StreamsReport(NamedTuple):
    """What Kafka Streams 4.0 and later report about their tasks (KIP-1076)."""

    counters: tuple[SubtopologyDrops, ...] = ()
    items: tuple[SubtopologyItem, ...] = ()
    group: str = ""
    """The ``application.id``. Only a summary has it."""
    counted_ms: float = 0.0
    """When a counter last rose. Only a summary has it."""


class ClientReport(NamedTuple):
    """The sum of one client instance's pushes over one connection."""

    client_instance_id: str
    pushes: int = 0
    poll: PollReport | None = None
    """What the latest push says. None if the client is not a consumer, or does not report its polls."""
    failed_sends: int = 0
    """The records that the producer rejected before they were sent. An error in a broker's response is not among them."""
    streams: StreamsReport | None = None
