"""Checks records against a topic's limits. An import checks every record before producing any, because writes cannot be undone."""

import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final, Self

from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import topic_values
from kafkalab.common.texts import translatable
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.record.batch import HEADER_BYTES, Record, build_batch
from kafkalab.engine.record.compression import CODEC_BY_NAME, Codec
from kafkalab.records.files.options import FileRejected, ProblemKind
from kafkalab.records.formats import FormatError
from kafkalab.records.record import size_of_headers
from kafkalab.records.times import format_time
from kafkalab.records.writing.producer import NewRecord

_BEFORE: Final = "message.timestamp.before.max.ms"
_AFTER: Final = "message.timestamp.after.max.ms"
_RETENTION: Final = "retention.ms"
_SETTINGS: Final = ("max.message.bytes", "cleanup.policy", "compression.type", "message.timestamp.type", _BEFORE, _AFTER, _RETENTION)
_FRAMING_BYTES_MAX: Final = 32
"""Upper bound on the varint overhead of a record or header."""


@dataclass(frozen=True, slots=True)
class Limits:
    """The limits that a topic places on records. None means no limit. If the topic is unknown, the defaults apply, including Kafka's
    default maximum message size.
    """

    topic: str = ""
    partitions: int | None = None
    batch_bytes_max: int | None = LogConfig().max_message_bytes
    codecs: tuple[int, ...] = (Codec.NONE,)
    """The producer's compression codec, plus the topic's codec if one is configured. A record must fit within the size limit when
    compressed with each of them.
    """
    needs_keys: bool = False
    timestamp_bounds_ms: dict[str, int] = field(default_factory=dict)
    """The earliest and latest allowed timestamps, keyed by the config that sets the limit."""
    retained_from_ms: int = 0
    """Retention deletes the records whose timestamp is earlier."""
    is_retention_assumed: bool = False
    """Whether that is only Kafka's default, because the topic's config cannot be read."""

    @classmethod
    def of_topic(cls, client: KafkaClient, topic: str, codec: int) -> Self:
        """Fetch a topic's limits. If the user is authorized to produce to the topic but not to describe its configs, the result has only
        the partition information.
        """
        metadata = client.retry(lambda: client.topic(topic, fresh=True))
        if metadata.is_internal:
            raise FormatError(translatable("{topic} is an internal topic. Only brokers can write to it.").format(topic=topic))
        values = topic_values(client, [topic], _SETTINGS).get(topic, {})
        now_ms = time.time_ns() // 1_000_000
        signs = {_BEFORE: -1, _AFTER: 1} if values.get("message.timestamp.type") == "CreateTime" else {}
        return cls(
            topic,
            len(metadata.partitions),
            int(size) if (size := values.get("max.message.bytes")) else None,
            (codec, CODEC_BY_NAME.get(values.get("compression.type", ""), codec)),
            "compact" in values.get("cleanup.policy", ""),
            {name: now_ms + sign * int(values[name]) for name, sign in signs.items() if values.get(name)},
            _retained_from_ms(values, now_ms),
            is_retention_assumed=not values.get(_RETENTION),
        )

    def check(self, record: NewRecord) -> bool:
        """Check a record against the limits. Returns True if the record must be compressed to fit within the size limit.

        :raises Refusal: if the topic would reject the record, or soon delete it.
        """
        if record.partition is not None and self.partitions is not None and record.partition >= self.partitions:
            text = translatable(
                "The file refers to partition {partition}, which {topic} does not have. Turn off Keep partitions, or add partitions."
            )
            raise FileRejected(ProblemKind.PARTITIONS, text.format(partition=record.partition, topic=self.topic))
        if record.key is None and self.needs_keys:
            raise FileRejected(
                ProblemKind.KEY,
                translatable("The record has no key, but the compacted topic {topic} requires keys.").format(topic=self.topic),
            )
        # -1 means "no timestamp" in Kafka and is always accepted.
        if (timestamp_ms := record.timestamp_ms) is not None and timestamp_ms != -1:
            for name, bound_ms in self.timestamp_bounds_ms.items():
                if timestamp_ms < bound_ms if name == _BEFORE else timestamp_ms > bound_ms:
                    text = translatable(
                        "The timestamp {time} is outside the range allowed by the topic's {setting}. Change the config, or import "
                        "without timestamps."
                    )
                    raise FileRejected(ProblemKind.TIMESTAMPS, text.format(setting=name, time=format_time(timestamp_ms)))
            if self.may_expire(record) and not self.is_retention_assumed:
                text = translatable(
                    "The timestamp {time} is older than the retention of {topic}, so the brokers would soon delete the record. Turn off "
                    "Keep timestamps to give the records new ones, or raise the topic's retention.ms (-1 keeps records forever)."
                )
                raise FileRejected(ProblemKind.TIMESTAMPS, text.format(time=format_time(timestamp_ms), topic=self.topic))
        return self.batch_bytes_max is not None and self._check_size(record, self.batch_bytes_max)

    def may_expire(self, record: NewRecord) -> bool:
        """Whether the record's own timestamp is already past the retention."""
        return record.timestamp_ms is not None and 0 <= record.timestamp_ms < self.retained_from_ms

    def _check_size(self, record: NewRecord, limit: int) -> bool:
        content_bytes = len(record.key or b"") + len(record.value or b"") + size_of_headers(record.headers)
        # Skip the exact size check for records below half the limit. Compression can slightly increase the size of random data, but never
        # doubles it.
        if 2 * (HEADER_BYTES + content_bytes + _FRAMING_BYTES_MAX * (1 + len(record.headers))) <= limit:
            return False
        alone = [Record(0, 0, record.key, record.value, record.headers)]
        sizes = {codec: len(build_batch(alone, codec=codec)) for codec in {Codec.NONE, *self.codecs}}
        if (size := max(sizes[codec] for codec in self.codecs)) > limit:
            if self.topic:
                text = translatable(
                    "The record is {size} bytes, but the topic's max.message.bytes is {limit}. Raise the limit or enable compression."
                )
            else:
                text = translatable("The record is {size} bytes, but the default max.message.bytes is {limit}.")
            raise FileRejected(ProblemKind.SIZE, text.format(size=f"{size:,}", limit=f"{limit:,}"))
        return sizes[Codec.NONE] > limit


def _retained_from_ms(configs: Mapping[str, str], now_ms: int) -> int:
    retention_ms = int(configs.get(_RETENTION) or LogConfig().retention_ms)
    is_deleted = retention_ms >= 0 and "delete" in configs.get("cleanup.policy", "delete")
    is_restamped = configs.get("message.timestamp.type") == "LogAppendTime"
    return now_ms - retention_ms if is_deleted and not is_restamped else 0
