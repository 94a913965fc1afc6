"""Finds out what an old record would overwrite if it were sent to a compacted topic, where it becomes the latest value of its key."""

from collections.abc import Collection, Mapping
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.dead_letters import Origin
from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import topic_values
from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.reading.logs import NO_LEADER, FetchedLogs, PartitionUnavailable
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import ListedRecord, TransactionStatus

SEARCH_BYTES_MAX: Final = 50_000_000
"""How much of the end of a partition is searched for the latest record of a key."""

Kind = Literal["newer", "different", "deleted", "vanished", "unknown"]
_TEXTS: Final[Mapping[Kind, str]] = {
    "newer": translatable("The key has a newer record at offset {offset:,}."),
    "different": translatable("The key has another value at offset {offset:,}."),
    "deleted": translatable("The key was deleted at offset {offset:,}."),
    "vanished": translatable("The key is no longer in the partition, so it may have been deleted."),
    "unknown": translatable("The key may have a newer record. The search is incomplete: {reason}"),
}


class Overwrite(NamedTuple):
    """What a record would, or might, overwrite."""

    kind: Kind
    offset: int | None = None
    reason: str = ""

    @property
    def text(self) -> str:
        return _TEXTS[self.kind].format(offset=self.offset, reason=self.reason)


class LatestRecords(NamedTuple):
    """The latest records of some keys in one partition."""

    partition: TopicPartition
    by_key: Mapping[bytes, ListedRecord]
    problem: str = ""
    """Why the other keys may have a record too. Empty if the whole partition was searched."""

    def overwritten_by(self, key: bytes, value: bytes | None, source: Origin | None) -> Overwrite | None:
        """Return what a record would overwrite, or None if it would lose nothing.

        :param source: where the key had this value, as far as that is known. Replacing the record at that position is the purpose.
        """
        if source is not None and (source.topic != self.partition.topic or source.partition not in (None, self.partition.partition)):
            source = None
        latest = self.by_key.get(key)
        if latest is None:
            if self.problem:
                return Overwrite("unknown", reason=self.problem)
            # Compaction eventually removes a tombstone too.
            return Overwrite("vanished") if source is not None and value is not None else None
        source_offset = None if source is None or source.partition is None else source.offset
        if latest.value == value or latest.offset == source_offset:
            return None
        if latest.value is None:
            return Overwrite("deleted", latest.offset)
        return Overwrite("newer" if source_offset is not None and latest.offset > source_offset else "different", latest.offset)


def compaction_of(client: KafkaClient, topics: Collection[str]) -> dict[str, bool | None]:
    """Return whether each topic is compacted, or None if its config cannot be read."""
    configs = topic_values(client, topics, ["cleanup.policy"]) if topics else {}
    policies = {topic: configs.get(topic, {}).get("cleanup.policy") for topic in topics}
    return {topic: None if policy is None else "compact" in policy for topic, policy in policies.items()}


def find_latest(client: KafkaClient, partition: TopicPartition, keys: Collection[bytes]) -> LatestRecords:
    """Search a partition from its end. A record of an open transaction counts, because it may still be committed.

    :raises Cancelled: if the client is cancelled. Any other failure makes the result incomplete.
    """
    found: dict[bytes, ListedRecord] = {}
    try:
        logs = FetchedLogs(client, partition.topic)
        if (readable := logs.ranges(partition.partition)[partition.partition]) is None:
            return LatestRecords(partition, found, NO_LEADER)
        scan = Scan(logs, {partition.partition: readable}, None, backwards=True)
        for record in scan:
            if record is None:
                continue
            if record.transaction_status is TransactionStatus.UNREADABLE:
                raise PartitionUnavailable(record.problem)
            if (
                record.key is not None
                and record.key in keys
                and record.is_data
                and record.transaction_status is not TransactionStatus.ABORTED
            ):
                found.setdefault(record.key, record)
            if len(found) == len(keys):
                break
            if scan.partitions[0].size_bytes > SEARCH_BYTES_MAX and record.offset > readable.start:
                text = translatable("It stopped at its size limit, at offset {offset:,}.")
                return LatestRecords(partition, found, text.format(offset=record.offset))
    except Cancelled:
        raise
    except ClientError as error:
        return LatestRecords(partition, found, str(error))
    return LatestRecords(partition, found, scan.problems.get(partition.partition, ""))
