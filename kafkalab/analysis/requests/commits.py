"""Extracts offset commits and share acknowledgements from captured requests, and works out which of them took effect."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from operator import attrgetter
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from kafkalab.analysis.requests.partitions import name_of_topic, partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.transfers import Commit, Transaction
from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with

if TYPE_CHECKING:
    from kafkalab.analysis.telemetry.findings import RequestId

COMMIT_APIS: Final = frozenset({*apis_with(ApiRole.COMMIT, ApiRole.ACKNOWLEDGE), ApiKey.SHARE_FETCH})
_BY_TIME: Final = attrgetter("at_ms")


class TransactionEnd(NamedTuple):
    """An EndTxn request that the coordinator has accepted."""

    at_ms: float
    transaction: Transaction
    is_commit: bool
    request: RequestId


def commits_in(row: Row, topic: str) -> Iterator[Commit]:
    """Yield the commits in a request. Those in a transaction have no effect until they have passed through :func:`settled`."""
    if not row.groups:
        return
    if row.role is not ApiRole.COMMIT:
        yield from _acknowledgements_in(row, topic)
        return
    for facts in partitions_of(row):
        if facts.topic == topic:
            is_accepted = facts.offset >= 0
            transaction = _transaction_of(row) if is_accepted and row.api_key == ApiKey.TXN_OFFSET_COMMIT else None
            yield Commit(
                at_ms=row.at_ms + row.latency_ms,
                group_id=row.groups[0],
                partition=facts.partition,
                offset=facts.asked_offset,
                is_effective=is_accepted and transaction is None,
                request=row.id,
                transaction=transaction,
            )


def ends_in(row: Row) -> Iterator[TransactionEnd]:
    """Yield the end of a transaction, if an EndTxn request succeeded. Its response need not have reached the producer."""
    if not row.error_code and row.response_size and (request := row.decoded_request) is not None:
        yield TransactionEnd(row.at_ms + row.latency_ms, _transaction_of(row), request.committed, row.id)


def settled(commits: Sequence[Commit], ends: Iterable[TransactionEnd]) -> tuple[Commit, ...]:
    """Give each commit in a transaction its outcome. The arguments and the result are in time order.

    A transaction that is still open has no end. Neither has one that timed out or was fenced, because its producer's epoch has changed.
    """
    ends_of: defaultdict[Transaction, list[TransactionEnd]] = defaultdict(list)
    for end in ends:
        ends_of[end.transaction].append(end)
    next_plain_ms: dict[tuple[str, int], float] = {}
    result = []
    for commit in reversed(commits):
        place = commit.group_id, commit.partition
        if commit.is_effective:
            next_plain_ms[place] = commit.at_ms
        own = [] if commit.transaction is None else ends_of[commit.transaction]
        if (index := bisect_left(own, commit.at_ms, key=_BY_TIME)) == len(own):
            result.append(commit)
            continue
        end = own[index]
        # The coordinator keeps a plain commit that arrives while the transaction is open.
        is_effective = end.is_commit and end.at_ms <= next_plain_ms.get(place, end.at_ms)
        result.append(commit._replace(at_ms=end.at_ms, is_effective=is_effective, end_request=end.request))
    result.reverse()
    return tuple(sorted(result, key=_BY_TIME))


def _transaction_of(row: Row) -> Transaction:
    request = row.decoded_request
    return Transaction(request.producer_id, request.producer_epoch)


def _acknowledgements_in(row: Row, topic: str) -> Iterator[Commit]:
    batches = [
        (part.partition_index, batch)
        for part in _partitions(row, getattr(row.decoded_request, "topics", ()), topic)
        for batch in part.acknowledgement_batches
    ]
    if not batches:
        return
    is_fetch = row.api_key == ApiKey.SHARE_FETCH
    results = _partitions(row, getattr(row.decoded_response, "responses", ()), topic)
    accepted = {part.partition_index for part in results if not (part.acknowledge_error_code if is_fetch else part.error_code)}
    # A ShareFetch request may wait for records long after its acknowledgements were applied.
    at_ms = row.at_ms + row.latency_ms - (row.timing.waiting_ms if is_fetch else 0)
    for partition, batch in batches:
        for offsets, kind in _runs(batch):
            is_effective = partition in accepted and kind == AcknowledgeType.ACCEPT
            yield Commit(at_ms, row.groups[0], partition, offsets.stop, is_effective, row.id, acknowledged=offsets)


def _partitions(row: Row, topics: Iterable[Any], topic: str) -> Iterator[Any]:
    return (part for entry in topics if name_of_topic(row, entry) == topic for part in entry.partitions)


def _runs(batch: Any) -> Iterator[tuple[range, int]]:
    """Yield the ranges of offsets that have the same acknowledgement type. A batch has one type for all offsets, or one for each."""
    start = batch.first_offset
    for kind, run in groupby(batch.acknowledge_types):
        stop = batch.last_offset + 1 if len(batch.acknowledge_types) == 1 else start + len(list(run))
        yield range(start, stop), kind
        start = stop
