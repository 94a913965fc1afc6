"""Summaries of client applications, as computed by :mod:`kafkalab.analysis.applications`. All timestamps use this machine's wall clock."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Literal, NamedTuple

from kafkalab.engine.common.texts import one_line
from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.findings import Finding
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime
from kafkalab.engine.telemetry.ledger import LedgerLevel
from kafkalab.engine.telemetry.ledger_reports import NodeReport

Milestone = Literal["connected", "authenticated", "joined", "assigned", "fetched", "committed", "sent", "acknowledged", "rejected"]
"""A milestone in a client's life cycle.

``fetched`` means that the client has received records. For a share consumer, ``committed`` means that it has acknowledged records.
"""
ConsumerProtocol = Literal["classic", "consumer", "share", "streams", "manual"]
"""How a consumer is assigned its partitions. ``consumer`` means the KIP-848 group protocol. ``manual`` means that the consumer chooses its
own partitions and is not a group member.
"""


class LedgerUpdate(NamedTuple):
    """An update from the ledger, which tracks produced and consumed records. It contains the latest broker reports and the new totals for
    each topic that changed.
    """

    reports: Sequence[NodeReport]
    totals: Mapping[str, LedgerLevel | None]


class ApplicationKey(NamedTuple):
    name: str
    kind: str = "application"

    @staticmethod
    def spec() -> KeySpec[ApplicationSummary]:
        return KeySpec(ApplicationSummary, Lifetime.HOST)


class TopicWrites(NamedTuple):
    """Counts of the records that an application has sent to a topic. The counts accumulate across application restarts."""

    topic: str
    acknowledged: int = 0
    without_acks: int = 0
    """Records that were written with acks=0."""
    rejected: int = 0
    in_doubt: int = 0
    """Records that are in the log although the producer received no acknowledgment."""
    lost: int = 0
    duplicated: int = 0
    reordered: int = 0
    is_exact: bool = True
    """False if the counts may be lower than the number of records actually written."""

    @property
    def records(self) -> int:
        """The number of records that were written successfully."""
        return self.acknowledged + self.without_acks


class PartitionReads(NamedTuple):
    """How far an application has read in a partition. An offset is -1 if it is unknown."""

    partition: int
    first_offset: int = -1
    """The first offset that the application fetched since it last started."""
    position: int = -1
    """The offset after the last fetched record."""
    committed: int = -1
    lag: int = 0
    """The partition's end offset minus the committed offset, or minus ``position`` if no offset has been committed."""


class TopicReads(NamedTuple):
    """The number of records that an application has fetched from a topic, accumulated across application restarts."""

    topic: str
    group: str = ""
    records: int = 0
    """The number of records fetched. A record that was delivered twice is counted twice."""
    is_exact: bool = True
    """False if ``records`` is an estimate."""
    lag: int = 0
    partitions: tuple[PartitionReads, ...] = ()
    """The application's progress in each partition. At most 64 partitions are listed, but the ``records`` and ``lag`` totals cover all of
    them.
    """


class ProducerSummary(NamedTuple):
    """A summary of one producer in an application instance."""

    client_id: str
    topics: tuple[str, ...] = ()
    records: int = 0
    acks: int | None = None
    is_idempotent: bool = False
    transactional_id: str = ""


class ConsumerSummary(NamedTuple):
    """A summary of one consumer in an application instance."""

    client_id: str
    topics: tuple[str, ...] = ()
    records: int = 0
    group: str = ""
    protocol: ConsumerProtocol = "manual"


class InstanceSummary(NamedTuple):
    """One run of an application."""

    id: str
    """The client's process id if it is a known local process. Otherwise, the client's IP address."""
    started_ms: float = 0.0
    ended_ms: float | None = None
    client_ids: tuple[str, ...] = ()
    producers: tuple[ProducerSummary, ...] = ()
    consumers: tuple[ConsumerSummary, ...] = ()

    @property
    def is_running(self) -> bool:
        return self.ended_ms is None


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ApplicationSummary(ByFields):
    """A summary of a client application's progress, current state and timing.

    These summaries are published only while request capture is enabled.
    """

    name: str
    library: str = ""
    """The client libraries with their versions; empty if unknown."""
    runs: int = 1
    started_ms: float = 0.0
    ended_ms: float | None = None
    """The time at which the application's last instance exited or closed its Kafka clients. None while any instance is running."""
    milestones: tuple[Milestone, ...] = ()
    groups: tuple[str, ...] = ()
    writes: tuple[TopicWrites, ...] = ()
    reads: tuple[TopicReads, ...] = ()
    instances: tuple[InstanceSummary, ...] = ()
    """The application's running instances and its most recently exited instances, oldest first."""
    lines: tuple[str, ...] = ()
    """The summary as lines of human-readable text. Each line retains its format string, so that it can be translated. The text never
    includes record contents.
    """
    findings: tuple[Finding, ...] = ()
    """The problems detected in this application, filled in by ``Lab.applications()``.

    This field is empty in telemetry, where findings are published separately.
    """

    @property
    def is_running(self) -> bool:
        return self.ended_ms is None

    def __str__(self) -> str:
        details = ", ".join(filter(None, (self.library, f"{self.runs} runs" if self.runs > 1 else "")))
        heading = f"{self.name}  ({details})" if details else self.name
        return "\n  ".join(one_line(str(line)) for line in (heading, *self.lines, *self.findings))
