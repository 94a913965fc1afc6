"""Finds and tails the internal topics of a Kafka Connect worker group. The topics have to be discovered, because neither the group metadata
nor the REST API exposes their names.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from difflib import SequenceMatcher
from typing import Final

from kafkalab.analysis.connect_records import Store, store_of
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError
from kafkalab.client.offsets import LATEST, list_offsets
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.lab.connect.replay import ConnectReplay
from kafkalab.records.reading.cursor import Cursor
from kafkalab.records.reading.logs import INCOMPLETE, NO_LEADER, FetchedLogs, PartitionUnavailable
from kafkalab.records.record import ListedRecord

SAMPLE_BYTES: Final = 64 << 10
READ_BYTES_MAX: Final = 4 << 20
"""The maximum number of bytes read from a topic at a time, so that a large offsets topic does not delay status updates."""
CANDIDATES_MAX: Final = 60
_PROMISING: Final = re.compile(r"connect|config|status|offset", re.IGNORECASE)


class TopicTail:
    """Reads a topic from the start, and then tails it."""

    def __init__(self, client: KafkaClient, topic: str) -> None:
        self.topic = topic
        self._client = client
        self._logs = FetchedLogs(client, topic)
        self._cursors: dict[int, Cursor] = {}

    def new_records(self, bytes_max: int = READ_BYTES_MAX) -> Iterator[ListedRecord]:
        """Yield the records committed since the last call.

        :raises PartitionUnavailable: if a partition cannot be read. One without a leader does not hold up the others.
        """
        partitions = [TopicPartition(self.topic, state.partition) for state in self._client.topic(self.topic, fresh=True).partitions]
        ends = list_offsets(self._client, dict.fromkeys(partitions, LATEST), read_committed=True, partial=True)
        for (_, partition), end in sorted(ends.items()):
            cursor = self._cursors.setdefault(partition, Cursor(partition))
            # After a truncation, for example by an unclean election, continue from the log's new end.
            cursor.offset = min(cursor.offset, end.offset)
            if bytes_max > 0:
                yield from cursor.records(self._logs, end.offset, bytes_max)
                bytes_max -= cursor.read_bytes
        if unlisted := set(partitions) - ends.keys():
            raise PartitionUnavailable(INCOMPLETE.format(partition=min(unlisted), reason=NO_LEADER))


class TopicFinder:
    """Identifies Kafka Connect's internal topics by their contents. This is needed for clusters that do not report which topics each client
    reads.
    """

    def __init__(self, client: KafkaClient, group_id: str) -> None:
        self._client = client
        self._group_id = group_id
        self._samples: dict[str, tuple[TopicTail, ConnectReplay]] = {}
        self._stores: dict[str, Store | None] = {}

    def find(self, topics: Collection[str], worker_ids: Collection[str], known: Mapping[Store, str]) -> dict[Store, str]:
        """Find the internal topics of a Connect worker group.

        A topic qualifies as the status topic if its records refer to one of ``worker_ids``, or to any worker if ``worker_ids`` is empty.
        The config and offset topics must refer to the same connectors as the status topic. Only topics with plausible names are inspected,
        and ties are broken by name similarity.
        """
        promising = [name for name in topics if not name.startswith("__") and (_PROMISING.search(name) or self._group_id in name)]
        candidates = sorted(promising, key=lambda name: -_similarity(name, self._group_id))[:CANDIDATES_MAX]
        for name in candidates:
            self._sample(name)

        def best(store: Store, like: str, fitting: Collection[str]) -> None:
            if store not in found and (names := [name for name in fitting if self._stores.get(name) is store]):
                found[store] = max(names, key=lambda name: _similarity(name, like))

        found, seen = dict(known), {name: self._samples[name][1] for name in candidates}
        best(Store.STATUSES, self._group_id, [name for name, sample in seen.items() if not worker_ids or sample.worker_ids & {*worker_ids}])
        if (status := found.get(Store.STATUSES, "")) in seen:
            for store in (Store.CONFIGS, Store.OFFSETS):
                best(store, status, [name for name, sample in seen.items() if sample.names & seen[status].names])
        return found

    def _sample(self, name: str) -> None:
        """Sample a topic's records. A topic whose first record is not in a Connect format is not read again."""
        tail, replay = self._samples.setdefault(name, (TopicTail(self._client, name), ConnectReplay()))
        if name in self._stores and self._stores[name] is None:
            return
        # Ignore errors, because the principal may not be authorized to read the topic.
        with suppress(BrokerError, PartitionUnavailable):
            for record in tail.new_records(READ_BYTES_MAX if self._stores.get(name) is Store.STATUSES else SAMPLE_BYTES):
                if name not in self._stores and record.value is None:
                    continue
                if (store := self._stores.setdefault(name, store_of(record.key, record.value))) is None:
                    return
                replay.replay(store, record)


def _similarity(name: str, other: str) -> float:
    return SequenceMatcher(None, name, other[:250]).ratio()
