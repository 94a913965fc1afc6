"""Value types for the ledger, which tracks what happened to produced and consumed records. See :mod:`kafkalab.analysis.ledger`."""

from dataclasses import dataclass
from typing import Final, Literal, NamedTuple

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.identity import recorded_name
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime
from kafkalab.engine.telemetry.ring import FetchMatch

LedgerKind = Literal["lost", "duplicated", "reordered", "in_doubt", "fetched_again", "skipped"]
PRODUCER_KINDS: Final[tuple[LedgerKind, ...]] = ("lost", "duplicated", "reordered", "in_doubt")
GROUP_KINDS: Final[tuple[LedgerKind, ...]] = ("fetched_again", "skipped")

LedgerCause = Literal[
    "unreplicated",  # lost: the record was acknowledged with acks=1 before the next leader had replicated it
    "incomplete_leader",  # lost: the record was acknowledged with acks=all, but a replica that did not have it became leader
    "not_on_disk",  # lost: the same broker became leader again, but the end of its log is missing
    "error",  # the producer received an error response; applies to duplicated, reordered and in-doubt records
    "no_answer",  # records were duplicated, reordered or left in doubt because the producer received no response
    "acks_0",  # outcome unknown: the producer did not request an acknowledgement
    "new_consumer",  # fetched again: a consumer started at the committed offset after a crash, rebalance or reset
    "seek",  # fetched again or skipped: a consumer changed its position
    "not_accepted",  # fetched again: the records were redelivered to a share group, because the broker had not marked them as accepted
    "commit",  # skipped: a commit or an offset reset advanced the group's offset beyond records that it never received
    "deleted",  # skipped: the records were removed by retention or by a DeleteRecords request
]

LedgerLimit = Literal[
    "acks_0",  # the producer requested no acknowledgements, so missing records do not count as lost
    "unreported",  # a leader's process exited before it had reported all of its activity
    "broken_connection",  # a non-idempotent producer lost its connection, so some requests or responses may not have arrived
    "untraced_retry",  # a non-idempotent producer may have resent records in a way that cannot be told apart from sending new ones
    "bounds",  # there was more activity than the ledger can track in detail
    "shared_client_id",  # consumers in different groups share a client id, and Fetch requests do not include the group id
]
"""The reasons why one of the ledger's record counts may be lower than the true number."""
_LIMITED_COUNTS: Final = {"acks_0": ("lost",), "broken_connection": ("reordered", "in_doubt"), "untraced_retry": ("duplicated",)}
"""For each reason why tracking can be incomplete (``LedgerLimit``), lists the ledger counts that may be too low. Any other reason affects
all counts.
"""


class LedgerStep(NamedTuple):
    """A broker action, such as an append or a fetch, and the time at which it happened. Fields that do not apply are -1."""

    at_ms: float = -1.0
    node_id: int = -1
    leader_epoch: int = -1
    offset: int = -1
    client_id: str = ""
    application: str = ""


class LedgerEntry(NamedTuple):
    """A range of records that had the same outcome, together with the broker actions that led to that outcome.

    ==============  ===================================  ==========================================================
    kind            ``step``                             ``other``
    ==============  ===================================  ==========================================================
    lost            the acknowledgement                  the leader change, with the offset where the logs diverge
    duplicated      the append of the duplicate          the append of the original
    reordered       the append of the retry              the append of the later batch that overtook the retry
    in doubt        the append
    fetched again   the second fetch                     the group's previous fetch, with the offset it reached
    skipped         the commit, fetch or deletion        the group's previous fetch
    ==============  ===================================  ==========================================================
    """

    kind: LedgerKind
    topic: str
    partition: int
    start_offset: int
    end_offset: int
    records: int
    """The number of records in this entry. It can be less than the size of the offset range, because the ledger merges old entries even if
    they are not contiguous.
    """
    cause: LedgerCause
    step: LedgerStep
    other: LedgerStep = LedgerStep()
    last_ms: float = -1.0
    """The time when the last record in the range was written or fetched. The time for the first record is in ``step``."""
    group: str = ""
    acks: int = -1
    is_idempotent: bool = False
    error: str = ""
    """The name of the error returned for the failed attempt."""
    failed_ms: float = -1.0
    """The time of the failed produce attempt. The failure either caused the producer to resend the records, or left it unable to tell
    whether they had been written.
    """

    @property
    def client_id(self) -> str:
        """The client id of the producer or consumer."""
        return self.step.client_id

    @property
    def application(self) -> str:
        """The name of the producing or consuming application. Empty if a group skipped the records because they had been deleted."""
        if self.cause == "deleted":
            return ""
        return self.step.application or recorded_name(self.client_id)


class ProducerCounts(NamedTuple):
    """Counts of the records that one client id has produced to a topic."""

    client_id: str
    acknowledged: int = 0
    lost: int = 0
    duplicated: int = 0
    reordered: int = 0
    in_doubt: int = 0
    limits: tuple[LedgerLimit, ...] = ()
    rejected: int = 0
    """The number of records that a broker rejected. Records rejected with a retriable error are removed from this count once the producer
    successfully writes to that partition again.
    """
    application: str = ""
    """The producer's application name. Set only for the entries in :attr:`LedgerLevel.applications`."""
    overlaps: int = 0
    """How many broker reports showed that one instance wrote to a partition with acks=0 over several connections at once."""


class GroupCounts(NamedTuple):
    """Counts how many offsets in a topic a consumer group fetched more than once, and how many it skipped."""

    group: str
    fetched_again: int = 0
    skipped: int = 0
    limits: tuple[LedgerLimit, ...] = ()


class GroupFetches(NamedTuple):
    """A consumer group's fetch progress in a topic. Partitions with unknown progress are omitted."""

    group: str
    ranges: tuple[tuple[int, int, int], ...]
    """A (partition, start offset, end offset) tuple for each partition. Each tuple describes the contiguous range of offsets that the group
    received, up to and including its latest fetch.
    """


def is_lower_bound(count: str, limits: tuple[LedgerLimit, ...]) -> bool:
    """Whether a ledger count may be lower than the true number. ``count`` is the name of the field, such as ``lost``."""
    if count in ("acknowledged", "rejected"):
        return "unreported" in limits
    return any(limit not in _LIMITED_COUNTS or count in _LIMITED_COUNTS[limit] for limit in limits)


class LedgerKey(NamedTuple):
    topic: str
    kind: str = "ledger"

    @staticmethod
    def spec() -> KeySpec[LedgerLevel]:
        return KeySpec(LedgerLevel, Lifetime.CLUSTER)


class FetchMatchesKey(NamedTuple):
    node_id: int
    connection_id: int
    kind: str = "fetchmatches"

    @staticmethod
    def spec() -> KeySpec[FetchMatchesLevel]:
        return KeySpec(FetchMatchesLevel, Lifetime.NODE)


class LedgerEntriesKey(NamedTuple):
    topic: str
    partition: int
    kind: str = "ledgerentries"

    @staticmethod
    def spec() -> KeySpec[LedgerEntriesLevel]:
        return KeySpec(LedgerEntriesLevel, Lifetime.CLUSTER)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class LedgerLevel(ByFields):
    """The ledger's record counts for a topic, as reported by :class:`ClusterHost`. Records are still counted after the ledger has discarded
    their details.
    """

    producers: tuple[ProducerCounts, ...] = ()
    groups: tuple[GroupCounts, ...] = ()
    fetches: tuple[GroupFetches, ...] = ()
    applications: tuple[ProducerCounts, ...] = ()
    """The same counts as in ``producers``, but grouped by both application and client id."""

    def __post_init__(self) -> None:
        # Older recordings have no per-application counts, so derive them from the per-client counts.
        if not self.applications:
            rows = tuple(row._replace(application=recorded_name(row.client_id)) for row in self.producers)
            object.__setattr__(self, "applications", rows)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class LedgerEntriesLevel(ByFields):
    """The most recent ledger entries for a partition, sorted by time. Published only if the partition has entries."""

    entries: tuple[LedgerEntry, ...]


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class FetchMatchesLevel(ByFields):
    """The matches for an open connection. Pass them to :func:`~kafkalab.analysis.fetch_groups.groups_of_fetch`."""

    matches: tuple[FetchMatch, ...]


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RecordsLost(Event):
    """Emitted by :class:`ClusterHost` when records that were acknowledged in ``leader_epoch`` are missing from a later leader's log."""

    topic: str
    partition: int
    # The number of newly lost records; losses already reported for this leader epoch are not counted, although the offset range includes
    # them.
    records: int
    start_offset: int
    end_offset: int
    leader_epoch: int
    old_leader: int
    new_leader: int
    new_leader_epoch: int
    cause: LedgerCause
    client_ids: tuple[str, ...]
    applications: tuple[str, ...] = ()  # empty in older recordings
