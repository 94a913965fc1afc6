"""A share group consumer (KIP-932) that works with any Kafka cluster and uses explicit acknowledgements::

    with ShareConsumer(client, "workers", ["jobs"]) as consumer:
        for acquired in consumer.poll(1.0):
            consumer.acknowledge(acquired)

A background thread sends heartbeats, so a slow consumer stays in the group. Its record locks can still expire.
"""

import threading
import time
import uuid
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from random import Random
from typing import TYPE_CHECKING, Any, Final, NamedTuple, Self

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ClientError, ConnectionFailed, NotKafka, check
from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition, random_uuid, uuid_to_text
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import BatchHeader, Record, iter_headers, records_of, validate

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ShareFetchResponse

BACKOFF_S: Final = 0.05
LEAVE_TIMEOUT_S: Final = 2.0
_LAST_EPOCH: Final = -1
"""The epoch sent to leave the group or close a share session."""
_EPOCH_MAX: Final = 2**31 - 1
_MUST_JOIN_AGAIN: Final = (Errors.FENCED_MEMBER_EPOCH, Errors.UNKNOWN_MEMBER_ID, Errors.GROUP_ID_NOT_FOUND)

_Key = tuple[uuid.UUID | None, int]
"""Topic id and partition index, as used by the share APIs."""
OnAcknowledged = Callable[[TopicPartition, Mapping[int, AcknowledgeType], ClientError | None], object]
"""A callback that receives a partition, its acknowledgements (keyed by offset) and an error. The error is None if the leader accepted the
acknowledgements.
"""


class AcquiredRecord(NamedTuple):
    """A record that is locked for this consumer until it is acknowledged or the lock expires."""

    partition: TopicPartition
    record: Record
    delivery_count: int
    batch: BatchHeader


@dataclass(slots=True)
class _LeaderSession:
    """The share session with one broker. A request with epoch 0 opens the session."""

    epoch: int = 0
    partitions: dict[_Key, TopicPartition] = field(default_factory=dict)

    def advance(self) -> None:
        self.epoch = self.epoch % _EPOCH_MAX + 1


class ShareConsumer:
    """A share consumer that joins its group on creation. Not thread-safe.

    If the underlying client is closed first, the consumer behaves like a killed process and does not leave the group.

    :param max_records: the number of records to request per fetch. Brokers round this up to whole batches unless ``limits_records`` is set
        (KIP-1206).
    """

    def __init__(
        self,
        client: KafkaClient,
        group: str,
        topics: Sequence[str],
        *,
        max_records: int = 500,
        limits_records: bool = False,
        max_bytes: int = 50 << 20,
        max_wait_s: float = 0.5,
        on_acknowledged: OnAcknowledged | None = None,
    ) -> None:
        self._client = client
        self._group = group
        self._topics = list(topics)
        self._max_records, self._limits_records, self._max_bytes, self._max_wait_s = max_records, limits_records, max_bytes, max_wait_s
        self._on_acknowledged = on_acknowledged
        self.member_id = uuid_to_text(random_uuid(Random()))
        self.assignment: frozenset[_Key] = frozenset()
        self.lock_ms = 0
        """The acquisition lock timeout from the last fetch response."""
        self.obstacle: ClientError | None = None
        """The last retriable error, which callers can use to explain why no records are arriving. It is cleared when records arrive."""
        self._failure: ClientError | None = None
        self._sessions: dict[int, _LeaderSession] = {}
        self._sources: dict[TopicPartition, tuple[int, _Key]] = {}
        self._unsent: dict[TopicPartition, dict[int, AcknowledgeType]] = {}
        self._turn = self._empty_fetches = 0
        self._leaves = threading.Event()
        self._heart = threading.Thread(target=self._beat, name="kafkalab-share-heartbeat", daemon=True)
        self._heart.start()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc: object) -> None:
        self.close()

    def poll(self, timeout_s: float) -> list[AcquiredRecord]:
        """Commit pending acknowledgements, then fetch from the partition leaders in turn until one returns records. Return an empty list on
        timeout.

        :raises ClientError: for a non-retriable error.
        """
        self.commit()
        ends_at = time.monotonic() + timeout_s
        while True:
            if self._failure is not None:
                raise self._failure
            try:
                if acquired := self._fetch_from_next(max(0.0, ends_at - time.monotonic())):
                    self.obstacle = None
                    return acquired
            except ClientError as e:
                self._note(e)
                self._client.pause(2 * BACKOFF_S)
            if time.monotonic() >= ends_at:
                return []

    def acknowledge(self, acquired: AcquiredRecord, kind: AcknowledgeType = AcknowledgeType.ACCEPT) -> None:
        """Queue an acknowledgement to be sent with the next commit or poll. RENEW only extends the lock, so the record must be acknowledged
        again afterwards.
        """
        self._unsent.setdefault(acquired.partition, {})[acquired.record.offset] = kind

    def commit(self) -> dict[TopicPartition, ClientError]:
        """Send the acknowledgements and return the errors. Records whose acknowledgement failed are redelivered."""
        failures: dict[TopicPartition, ClientError] = {}
        for node_id in {self._sources[partition][0] for partition in self._unsent}:
            failures |= self._acknowledge_at(node_id)
        return failures

    def close(self) -> None:
        """Send the pending acknowledgements, release all unacknowledged records, and leave the group."""
        self.commit()
        for node_id in list(self._sessions):
            self._close_session(node_id)
        self._leaves.set()
        self._heart.join(LEAVE_TIMEOUT_S)

    def _note(self, failure: ClientError) -> None:
        """Remember the error if it is retriable. Otherwise, raise it."""
        passes = failure.error.retriable if isinstance(failure, BrokerError) else isinstance(failure, ConnectionFailed)
        if not passes or isinstance(failure, NotKafka):
            raise failure
        self.obstacle = failure
        self._client.forget_routes()

    # --- membership ------------------------------------------------------------------------------

    def _beat(self) -> None:
        epoch, pause_s, interval_s = 0, 0.0, 1.0
        try:
            while not self._leaves.wait(pause_s):
                # Send heartbeats more often until there is an assignment. A partition is assigned only after its share state is
                # initialized, so the first responses contain no assignment.
                pause_s = min(2 * pause_s + BACKOFF_S, interval_s)
                try:
                    epoch, interval_s = self._send_heartbeat(epoch)
                    pause_s = interval_s if self.assignment else pause_s
                except ClientError as e:
                    pause_s = min(pause_s, 1.0)
                    if epoch and isinstance(e, BrokerError) and e.error in _MUST_JOIN_AGAIN:
                        epoch, self.assignment = 0, frozenset()
                    else:
                        self._note(e)
            self._send_heartbeat(_LAST_EPOCH)
        except ClientError as e:
            self._failure = e

    def _send_heartbeat(self, epoch: int) -> tuple[int, float]:
        # Send the subscription in every heartbeat. The coordinator then includes the assignment in every response, so a lost response is
        # harmless.
        response = self._client.send(
            self._client.coordinator(self._group),
            ApiKey.SHARE_GROUP_HEARTBEAT,
            {"group_id": self._group, "member_id": self.member_id, "member_epoch": epoch, "subscribed_topic_names": self._topics},
        )
        check(response.error_code, response.error_message)
        if response.assignment is not None:
            self.assignment = frozenset(
                (entry.topic_id, index) for entry in response.assignment.topic_partitions for index in entry.partitions
            )
        return response.member_epoch, max(BACKOFF_S, response.heartbeat_interval / 1000)

    # --- fetching --------------------------------------------------------------------------------

    def _by_leader(self) -> dict[int, dict[_Key, TopicPartition]]:
        led: dict[int, dict[_Key, TopicPartition]] = {}
        assignment = self.assignment
        for name in self._topics if assignment else ():
            try:
                topic = self._client.topic(name)
            except BrokerError as e:
                self._note(e)
                continue
            for state in topic.partitions:
                if state.leader >= 0 and (key := (topic.topic_id, state.partition)) in assignment:
                    led.setdefault(state.leader, {})[key] = TopicPartition(name, state.partition)
        if sum(map(len, led.values())) < len(assignment):
            self._client.forget_routes()
        return led

    def _fetch_from_next(self, left_s: float) -> list[AcquiredRecord]:
        """Fetch from one leader at a time, so that no record is locked while the consumer waits for another broker."""
        led = self._by_leader()
        for node_id in self._sessions.keys() - led.keys():
            self._close_session(node_id)
        if not led:
            self._client.pause(min(left_s, BACKOFF_S))
            return []
        self._turn += 1
        node_id = sorted(led)[self._turn % len(led)]
        # Long-poll this leader only if all the other leaders have just returned empty fetches.
        wait_s = min(left_s, self._max_wait_s / len(led) ** 2) if self._empty_fetches >= len(led) - 1 else 0.0
        self._empty_fetches += 1
        if acquired := self._fetch(node_id, led[node_id], wait_s):
            self._empty_fetches = 0
        return acquired

    def _fetch(self, node_id: int, wanted: dict[_Key, TopicPartition], wait_s: float) -> list[AcquiredRecord]:
        # Remove the session from the cache, and put it back only if the request succeeds. After a failure, the session epoch is unknown, so
        # the session cannot be reused.
        session = self._sessions.pop(node_id, None) or _LeaderSession()
        response = self._client.send(
            node_id,
            ApiKey.SHARE_FETCH,
            {
                "group_id": self._group,
                "member_id": self.member_id,
                "share_session_epoch": session.epoch,
                "max_wait": int(wait_s * 1000),
                "min_bytes": 1,
                "max_bytes": self._max_bytes,
                "max_records": self._max_records,
                "batch_size": self._max_records,
                "share_acquire_mode": int(self._limits_records),
                "topics": _by_topic_id(
                    {key: {"partition_index": key[1], "acknowledgement_batches": []} for key in wanted if key not in session.partitions}
                ),
                "forgotten_topics_data": _by_topic_id({key: key[1] for key in session.partitions if key not in wanted}),
            },
            timeout_s=wait_s + self._client.request_timeout_s,
        )
        check(response.error_code, response.error_message)
        session.advance()
        session.partitions, self._sessions[node_id], self.lock_ms = wanted, session, response.acquisition_lock_timeout
        acquired: list[AcquiredRecord] = []
        failure = None
        for topic in response.responses:
            for result in topic.partitions:
                key = (topic.topic_id, result.partition_index)
                if result.error_code:
                    failure = BrokerError(Errors.of(result.error_code), result.error_message)
                elif result.acquired_records and key in wanted:
                    self._sources[wanted[key]] = node_id, key
                    acquired += self._unpack(wanted[key], result)
        if failure is not None:
            if not acquired:
                raise failure
            self._client.forget_routes()
        return acquired

    def _unpack(self, partition: TopicPartition, fetched: ShareFetchResponse.Partition) -> Iterator[AcquiredRecord]:
        """Yield only the acquired records. Brokers return whole batches, which can include records held by other consumers."""
        counts = {
            offset: acquired.delivery_count
            for acquired in fetched.acquired_records
            for offset in range(acquired.first_offset, acquired.last_offset + 1)
        }
        content = fetched.records or b""
        try:
            for position, header in iter_headers(content):
                validate(content, position, header)
                for record in () if header.is_control else records_of(content, position, header):
                    if (count := counts.pop(record.offset, None)) is not None:
                        yield AcquiredRecord(partition, record, count, header)
        except ApiError as e:
            self._failure = BrokerError(Errors.CORRUPT_MESSAGE, f"{partition}: {e}")
            return
        if counts:
            # The remaining acquired offsets have no records, so treat them as gaps. Either they hold transaction markers, or compaction has
            # removed their records.
            self._unsent.setdefault(partition, {}).update(dict.fromkeys(counts, AcknowledgeType.GAP))

    # --- acknowledging ---------------------------------------------------------------------------

    def _acknowledge_at(self, node_id: int) -> dict[TopicPartition, ClientError]:
        partitions = {key: partition for partition, (source, key) in self._sources.items() if source == node_id}
        sent = {key: self._unsent.pop(partition) for key, partition in partitions.items() if partition in self._unsent}
        failures: dict[_Key, ClientError] = {}
        try:
            if (session := self._sessions.pop(node_id, None)) is None:
                raise BrokerError(Errors.SHARE_SESSION_NOT_FOUND)
            response = self._client.send(
                node_id,
                ApiKey.SHARE_ACKNOWLEDGE,
                {
                    "group_id": self._group,
                    "member_id": self.member_id,
                    "share_session_epoch": session.epoch,
                    "is_renew_ack": any(AcknowledgeType.RENEW in kinds.values() for kinds in sent.values()),
                    "topics": _by_topic_id(
                        {key: {"partition_index": key[1], "acknowledgement_batches": _runs(kinds)} for key, kinds in sent.items()}
                    ),
                },
            )
            check(response.error_code, response.error_message)
            session.advance()
            self._sessions[node_id] = session
            for topic in response.responses:
                for result in topic.partitions:
                    if result.error_code:
                        failures[topic.topic_id, result.partition_index] = BrokerError(Errors.of(result.error_code), result.error_message)
        except ClientError as e:
            failures = dict.fromkeys(sent, e)
        if self._on_acknowledged is not None:
            for key, kinds in sent.items():
                if of_records := {offset: kind for offset, kind in kinds.items() if kind is not AcknowledgeType.GAP}:
                    self._on_acknowledged(partitions[key], of_records, failures.get(key))
        return {partitions[key]: failures[key] for key in sent if key in failures}

    def _close_session(self, node_id: int) -> None:
        del self._sessions[node_id]
        with suppress(ClientError):  # If this fails, the locks expire anyway.
            self._client.send(
                node_id,
                ApiKey.SHARE_ACKNOWLEDGE,
                {"group_id": self._group, "member_id": self.member_id, "share_session_epoch": _LAST_EPOCH, "topics": []},
                timeout_s=LEAVE_TIMEOUT_S,
            )


def _by_topic_id(entries: Mapping[_Key, object]) -> list[Any]:
    topics: dict[uuid.UUID | None, list[object]] = {}
    for (topic_id, _), entry in entries.items():
        topics.setdefault(topic_id, []).append(entry)
    return [{"topic_id": topic_id, "partitions": partitions} for topic_id, partitions in topics.items()]


def _runs(kinds: Mapping[int, AcknowledgeType]) -> list[dict[str, Any]]:
    """Build one acknowledgement batch for each range of consecutive offsets that have the same acknowledgement type."""
    runs: list[dict[str, Any]] = []
    for offset, kind in sorted(kinds.items()):
        if runs and runs[-1]["last_offset"] == offset - 1 and runs[-1]["acknowledge_types"][0] == kind:
            runs[-1]["last_offset"] = offset
        else:
            runs.append({"first_offset": offset, "last_offset": offset, "acknowledge_types": [kind]})
    return runs
