"""Reads what a topic already holds of the records that are about to be resent: their originals, and earlier copies."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.dead_letters import Origin
from kafkalab.client.client import KafkaClient
from kafkalab.client.metadata import TopicMetadata
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.reading.logs import INCOMPLETE, NO_LEADER, FetchedLogs, PartitionUnavailable
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.tracing.originals import Evidence, Match, evidence_of, match_original

GAP_MAX: Final = 100
"""Originals that are at most this many offsets apart are read in one scan."""
COPY_OFFSETS_MAX: Final = 10_000
COPY_BYTES_MAX: Final = 20_000_000
"""How much of the end of a partition is searched for copies that were sent before."""

KeyAndValue = tuple[bytes | None, bytes | None]


class Candidate(NamedTuple):
    """The record at the position where a dead letter first failed."""

    record: ListedRecord
    match: Match


def find_candidates(client: KafkaClient, failed: Sequence[Evidence], topics: Mapping[str, TopicMetadata]) -> list[Candidate | None]:
    """Return the candidate for each record, or None if it is no dead letter or the log has no record at that position.

    :raises ClientError: if a partition cannot be read.
    """
    origins = [None if evidence.letter is None else evidence.letter.origin for evidence in failed]
    offsets: defaultdict[TopicPartition, set[int]] = defaultdict(set)
    for name, partition, offset in filter(None, origins):
        topic = topics.get(name)
        if topic is not None and not topic.is_internal and partition in range(len(topic.partitions)) and offset is not None:
            offsets[TopicPartition(name, partition or 0)].add(offset)
    found: dict[Origin | None, ListedRecord] = {
        Origin(*partition, record.offset): record for partition, own in offsets.items() for record in _read(client, partition, own)
    }
    return [
        Candidate(found[origin], match_original(evidence, evidence_of(found[origin]))) if origin in found else None
        for evidence, origin in zip(failed, origins, strict=True)
    ]


def find_candidate(client: KafkaClient, record: ListedRecord) -> Candidate | None:
    """Return the candidate for one record. See :func:`find_candidates`."""
    return find_candidates(client, [evidence_of(record)], client.retry(client.metadata).topics)[0]


def find_copies(client: KafkaClient, target: TopicPartition, wanted: Collection[KeyAndValue]) -> dict[KeyAndValue, ListedRecord]:
    """Return the latest record with each key and value, as far as the end of a partition has one.

    :raises ClientError: if that end cannot be read.
    """
    logs = FetchedLogs(client, target.topic)
    readable = logs.ranges(target.partition)[target.partition] or range(0)
    scan = Scan(logs, {target.partition: readable[-COPY_OFFSETS_MAX:]}, None, backwards=True)
    found: dict[KeyAndValue, ListedRecord] = {}
    for record in scan:
        if len(found) == len(wanted) or scan.partitions[0].size_bytes > COPY_BYTES_MAX:
            break
        if (
            record is not None
            and record.is_data
            and record.transaction_status is not TransactionStatus.ABORTED
            and (record.key, record.value) in wanted
        ):
            found.setdefault((record.key, record.value), record)
    for reason in scan.problems.values():
        raise PartitionUnavailable(INCOMPLETE.format(partition=target, reason=reason))
    return found


def _read(client: KafkaClient, source: TopicPartition, offsets: Collection[int]) -> list[ListedRecord]:
    logs = FetchedLogs(client, source.topic)
    if (readable := logs.ranges(source.partition)[source.partition]) is None:
        raise PartitionUnavailable(INCOMPLETE.format(partition=source, reason=NO_LEADER))
    found: list[ListedRecord] = []
    for run in _runs(offset for offset in offsets if offset in readable):
        scan = Scan(logs, {source.partition: run}, None)
        for record in filter(None, scan):
            if record.problem and record.batch and any(record.batch.base_offset <= offset <= record.offset for offset in offsets):
                raise PartitionUnavailable(INCOMPLETE.format(partition=source, reason=record.problem))
            if record.is_data and record.offset in offsets:
                found.append(record)
        for reason in scan.problems.values():
            raise PartitionUnavailable(INCOMPLETE.format(partition=source, reason=reason))
    return found


def _runs(offsets: Iterable[int]) -> list[range]:
    runs: list[range] = []
    for offset in sorted(offsets):
        start = runs.pop().start if runs and offset - runs[-1].stop <= GAP_MAX else offset
        runs.append(range(start, offset + 1))
    return runs
