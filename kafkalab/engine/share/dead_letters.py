"""Writes a dead-letter record for each record that a share group rejected or failed to process (KIP-1191).

Dead-letter records are written at least once. After a leader change, they are written again for any records that are still in the Archiving
state.

Each dead-letter record has headers that identify the original record and the cause of the failure. All dead-letter records for one source
partition go to the same partition of the dead-letter topic.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import produce_body
from kafkalab.engine.record.batch import Record, build_batch, iter_headers, records_of
from kafkalab.engine.replica.hosted import DISK_ERRORS

if TYPE_CHECKING:
    from kafkalab.engine.common.config import BrokerConfig
    from kafkalab.engine.common.time import Clock
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.metadata.image import MetadataImage, TopicImage
    from kafkalab.engine.protocol.messages import ProduceResponse
    from kafkalab.engine.protocol.network import Network
    from kafkalab.engine.share.partition import SharePartition
    from kafkalab.engine.share.window import OffsetRun

ENABLED: Final = "errors.deadletterqueue.group.enable"
RETRY_MS: Final = 250.0
DELIVERY_TIMEOUT_MS: Final = 120_000.0
"""The same value as the producer's default ``delivery.timeout.ms``."""
BATCH_BYTES_MAX: Final = 256 * 1024
_FRAMING_BYTES: Final = 100
"""A generous estimate, in bytes, of the size of a batch header. It also serves as an upper bound on each record's overhead (lengths and
deltas).
"""
# Keep these strings identical to Kafka's, because applications that consume dead letters may match on them.
_REJECTED: Final = "Offset rejected by client."
_EXHAUSTED: Final = "Offset delivery count exceeded the threshold."


@dataclass(frozen=True, slots=True, kw_only=True)
class DeadLetterWriter:
    """Produces dead-letter records with acks=all. The requests always go over the network, even if this broker leads the target
    partition.
    """

    config: BrokerConfig
    clock: Clock
    image: MetadataImage
    network: Network
    create_topic: Callable[[Sequence[str], Mapping[str, str]], None]

    def write(self, share: SharePartition, runs: Sequence[OffsetRun], on_done: Callable[[int, str], None]) -> None:
        """Write dead-letter records for the given offset ranges.

        ``on_done`` is called with the number of records written and the reason for any failure. It is not called if the share-partition has
        been closed.
        """
        _DeadLetterDelivery(self, share, runs, on_done).send()

    def topic(self, name: str) -> TopicImage | None:
        """Return the dead-letter topic, or None while it is being created.

        :raises ApiError: if the topic cannot be used as a dead-letter topic.
        """
        prefix = self.config.get("errors.deadletterqueue.topic.name.prefix") or ""
        if name.startswith("__") or not name.startswith(str(prefix)):
            raise ApiError(
                Errors.INVALID_CONFIG, f"The name of the dead-letter topic {name} must begin with '{prefix}', and not with '__'."
            )
        topic = self.image.topic(name)
        if topic is None:
            if not self.config.get_boolean("errors.deadletterqueue.auto.create.topics.enable"):
                raise ApiError(
                    Errors.UNKNOWN_TOPIC_OR_PARTITION, f"The dead-letter topic {name} does not exist. Create it with {ENABLED}=true."
                )
            self.create_topic([name], {ENABLED: "true"})
        elif self.image.topic_config(name).get(ENABLED, "").strip().lower() != "true":
            raise ApiError(Errors.INVALID_CONFIG, f"The dead-letter topic {name} needs {ENABLED}=true.")
        return topic


class _DeadLetterDelivery:
    """Sends the dead-letter records for a set of offset ranges, one batch at a time."""

    def __init__(
        self, writer: DeadLetterWriter, share: SharePartition, runs: Sequence[OffsetRun], on_done: Callable[[int, str], None]
    ) -> None:
        self._writer = writer
        self._share = share
        self._on_done = on_done
        self._letters = _letters(share, runs, writer.clock.wall_ms())
        self._next = next(self._letters, None)
        self._batch: list[Record] = []
        self._written = 0
        self._failure = ""
        self._gives_up_ms = writer.clock.now_ms() + DELIVERY_TIMEOUT_MS

    def send(self) -> None:
        writer, share = self._writer, self._share
        if share.error is not None:
            return
        name = share.settings.dead_letter_topic
        if not name or not (self._batch or self._next):
            self._on_done(self._written, self._failure)
            return
        try:
            topic = writer.topic(name)
        except ApiError as refusal:
            self._on_done(self._written, refusal.message or "")
            return
        index = share.key.partition % len(topic.partitions) if topic and topic.partitions else 0
        if topic is None or (registration := topic.partitions.get(index)) is None or registration.leader < 0:
            self._retry(Errors.LEADER_NOT_AVAILABLE)
            return
        if not self._batch:
            self._fill(int(writer.image.topic_config(name).get("max.message.bytes") or writer.config.get_int("message.max.bytes")))
        timeout_ms = writer.config.get_int("request.timeout.ms")
        body = produce_body(topic.topic_id, {index: build_batch(self._batch)}, timeout_ms)
        writer.network.send(registration.leader, ApiKey.PRODUCE, body, self._on_response, timeout_ms=timeout_ms)

    def _fill(self, bytes_max: int) -> None:
        room = min(bytes_max, BATCH_BYTES_MAX) - _FRAMING_BYTES
        while (letter := self._next) is not None:
            room -= _FRAMING_BYTES + len(letter.key or b"") + len(letter.value or b"")
            room -= sum(len(name) + len(content or b"") for name, content in letter.headers)
            if room < 0 and self._batch:
                return
            self._batch.append(letter)
            self._next = next(self._letters, None)

    def _on_response(self, response: ProduceResponse | None) -> None:
        codes = [] if response is None else [part.error_code for topic in response.responses for part in topic.partition_responses]
        error = Errors.of(codes[0]) if codes else Errors.NETWORK_EXCEPTION
        if error.retriable:
            self._retry(error)
            return
        if error:
            # Record the failure and continue. The next batch may still succeed, e.g. if this batch failed only because it contains an
            # oversized record.
            self._failure = self._refusal(error)
        else:
            self._written += len(self._batch)
        self._batch = []
        self.send()

    def _retry(self, error: Errors) -> None:
        if self._writer.clock.now_ms() < self._gives_up_ms:
            self._writer.clock.call_later(RETRY_MS, self.send)
        elif self._share.error is None:
            self._on_done(self._written, self._refusal(error))

    def _refusal(self, error: Errors) -> str:
        return f"The write to the dead-letter topic {self._share.settings.dead_letter_topic} has failed with {error.name}."


def _letters(share: SharePartition, runs: Sequence[OffsetRun], now_ms: int) -> Iterator[Record]:
    topic, index = share.partition.topic_partition
    originals: dict[int, Record] = {}
    read_end = 0
    for run in runs:
        # The reason for dead-lettering a record is not persisted, so a new leader infers it from the delivery count.
        cause = _REJECTED if run.is_rejected or run.delivery_count < share.settings.delivery_limit else _EXHAUSTED
        for offset in range(run.first, run.end):
            if share.settings.copies_records and offset >= read_end:
                originals, read_end = _read_batch(share.partition.log, offset)
            facts = {"topic": topic, "partition": index, "offset": offset, "group": share.key.group_id}
            facts |= {"delivery.count": run.delivery_count, "message": cause}
            headers = tuple((f"__dlq.errors.{name}", str(value).encode()) for name, value in facts.items())
            original = originals.get(offset)
            yield Record(0, now_ms, original.key if original else None, original.value if original else None, headers)


def _read_batch(log: Log, offset: int) -> tuple[dict[int, Record], int]:
    """Return the records and the end offset of the batch at ``offset``.

    If a record is missing or unreadable, the corresponding record in the dead-letter topic contains only headers.
    """
    end = offset + 1
    try:
        chunk = log.read(offset, 1)
        for at, header in iter_headers(chunk):
            end = header.next_offset
            if not header.is_control:
                return {record.offset: record for record in records_of(chunk, at, header)}, end
    except (ApiError, *DISK_ERRORS):
        return {}, end
    return {}, end
