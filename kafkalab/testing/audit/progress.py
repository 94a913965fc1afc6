"""Tracks an application's successful Kafka operations, and detects whether they resume after a fault. The data comes from captured
requests.
"""

from enum import StrEnum
from typing import Final

from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.protocol.apis import ApiRole, api_names_with
from kafkalab.engine.telemetry.ring import Delivery


class Work(StrEnum):
    """The kinds of Kafka operation. Each value completes the sentence "The application did not …"."""

    PRODUCE = "produce"
    FETCH = "fetch"
    COMMIT = "commit offsets"
    TRANSACTION = "commit a transaction"
    MEMBERSHIP = "take part in its group"
    ANY = "use the cluster"


WRITING: Final = frozenset({Work.PRODUCE, Work.COMMIT, Work.TRANSACTION})
"""The kinds of operation that write data. If such an operation fails and the application does not retry it, data is lost."""
WORK_OF: Final = {
    **dict.fromkeys(api_names_with(ApiRole.WRITE), Work.PRODUCE),
    **dict.fromkeys(api_names_with(ApiRole.READ), Work.FETCH),
    **dict.fromkeys(api_names_with(ApiRole.HEARTBEAT), Work.MEMBERSHIP),
    # A commit, transaction or rebalance is counted only when its final request succeeds.
    "OffsetCommit": Work.COMMIT,
    "EndTxn": Work.TRANSACTION,
    "SyncGroup": Work.MEMBERSHIP,
}
COMMIT_APIS: Final = ("OffsetCommit", "EndTxn", "ShareAcknowledge", "ShareFetch")
"""The APIs that an application can use to commit its progress, in order of preference. The audit picks the first one that the application
uses, and crashes the application when it calls that API.
"""


def is_commit(row: Row) -> bool:
    """Whether a request commits offsets, ends a transaction or acknowledges a share group's records."""
    if row.api != "ShareFetch":
        return row.api in COMMIT_APIS
    request = row.decoded_request
    return request is not None and any(entry.acknowledgement_batches for topic in request.topics for entry in topic.partitions)


def awaits_replicas(row: Row) -> bool:
    """Whether a Produce request has acks=all."""
    return getattr(row.decoded_request, "acks", None) not in (0, 1)


def work_done_by(row: Row) -> Work | None:
    """Return the kind of operation that a captured request completed. Returns None if the request failed or is not a tracked operation."""
    work = WORK_OF.get(row.api)
    if work is None or row.error_code or row.rule is not None:
        return None
    if row.delivery not in (Delivery.DELIVERED, Delivery.NOT_EXPECTED):
        return None
    if row.api == "EndTxn" and not row.decoded_request.committed:
        return None
    if row.api.endswith("GroupHeartbeat") and getattr(row.decoded_request, "member_epoch", 0) < 0:
        return None  # The member is leaving the group.
    return work


def subjects_of(row: Row) -> list[str]:
    """Return the groups that a request refers to. If there are none, return the request's partitions."""
    # Use the group rather than the partitions where possible, because an idle consumer's ShareFetch requests list no partitions.
    return list(row.groups) or [str(partition) for partition in partitions_of(row)]


class Progress:
    """Tracks an application's successful operations during one audit run, based on its captured requests. All times use the running
    clock, as the captured requests do.
    """

    def __init__(self) -> None:
        self.has_connected = False
        self.apis: set[str] = set()
        """The APIs that the application has used successfully at least once."""
        self.commit_apis: set[str] = set()
        self.transactional_ids: set[str] = set()
        self.has_acknowledged_produce = False
        self.written_topics: set[str] = set()
        self.unsafe_acks: dict[str, int] = {}
        self.first_ms: dict[Work, float] = {}
        self.last_ms: dict[Work, float] = {}
        self.struck: Row | None = None
        self.struck_ms = 0.0
        self.resumed_ms: float | None = None
        """The time at which the operation that the fault interrupted first succeeded again. Only requests for the same group or for one of
        the same partitions count.
        """
        self.longest_pause_ms = 0.0
        """The longest time between successful operations since the fault was injected. Only the kind of operation that the fault
        interrupted is considered.
        """
        self._subjects: set[str] = set()

    @property
    def began_ms(self) -> float | None:
        """The time of the first successful operation."""
        return min(self.first_ms.values(), default=None)

    def strike(self, row: Row | None, at_ms: float) -> None:
        """Record that a fault has interrupted a request. If ``row`` is None, the fault interrupted the whole application."""
        self.struck, self.struck_ms, self._subjects = row, at_ms, set(subjects_of(row) if row else ())
        self.resumed_ms = None

    def accept_any_subject(self) -> None:
        """Consider the interrupted operation resumed when it succeeds for any partition or group."""
        self._subjects.clear()

    def take(self, row: Row) -> None:
        """Process a completed request."""
        self.has_connected = True
        if row.transactional_id:
            self.transactional_ids.add(row.transactional_id)
        if row.api not in self.commit_apis and not row.error_code and is_commit(row):
            self.commit_apis.add(row.api)
        if row.api == "Produce" and not awaits_replicas(row):
            self.unsafe_acks.update(dict.fromkeys(row.topics, row.decoded_request.acks))
        if (work := work_done_by(row)) is None:
            return
        # For a fetch that returned no records, use the arrival time rather than the completion time. The completion time includes the
        # broker's wait for new records.
        at_ms = row.arrived_ms if row.is_idle else row.ended_ms
        if 0 < self.struck_ms < row.arrived_ms and (self.struck is None or work is WORK_OF[self.struck.api]):
            self.longest_pause_ms = max(self.longest_pause_ms, at_ms - max(self.last_ms.get(work, 0.0), self.struck_ms))
            if self.resumed_ms is None and (not self._subjects or not self._subjects.isdisjoint(subjects_of(row))):
                self.resumed_ms = at_ms
        self.apis.add(row.api)
        if work is Work.PRODUCE:
            self.written_topics.update(row.topics)
        self.has_acknowledged_produce |= work is Work.PRODUCE and row.delivery is not Delivery.NOT_EXPECTED
        self.first_ms.setdefault(work, at_ms)
        self.last_ms[work] = max(at_ms, self.last_ms.get(work, 0.0))

    def steady_work(self, until_ms: float) -> frozenset[Work]:
        """Return the kinds of operation that the application performs regularly.

        The period from the application's first operation to ``until_ms`` is split in half. An operation counts as regular if it occurs in
        both halves.
        """
        middle_ms = ((self.began_ms or until_ms) + until_ms) / 2
        return frozenset(work for work, first_ms in self.first_ms.items() if first_ms < middle_ms <= self.last_ms[work])
