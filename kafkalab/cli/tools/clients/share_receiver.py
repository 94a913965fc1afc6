"""The share consumer used by the three share group tools, configured with Java client properties."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Final

from kafkalab.cli.tools.clients.options import is_true
from kafkalab.cli.tools.clients.settings import invalid, number
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.client import ToolClient
from kafkalab.cli.tools.frame.errors import CONFIG_EXCEPTION, ToolError, refusal
from kafkalab.client.errors import Unsupported
from kafkalab.client.share_consumer import AcquiredRecord, OnAcknowledged, ShareConsumer
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey

_ACQUIRE_MODES: Final = ("batch_optimized", "record_limit")
_NOT_FOR_SHARE_GROUPS: Final = (
    *("auto.offset.reset", "enable.auto.commit", "group.instance.id", "isolation.level", "partition.assignment.strategy"),
    *("interceptor.classes", "session.timeout.ms", "heartbeat.interval.ms", "group.protocol", "group.remote.assignor"),
)
_GROUP_SETTING: Final = "kafka-configs.sh --alter --group {group} --add-config share.auto.offset.reset=earliest"


@contextmanager
def share_consumer(call: ToolCall, properties: Mapping[str, str], on_acknowledged: OnAcknowledged | None = None) -> Iterator[ShareConsumer]:
    """Create a share consumer that joins the group named by ``group.id`` and subscribes to ``--topic``. The consumer opens its own
    connections.
    """
    group, topic = properties["group.id"], call.text("topic", "")
    if refused := [name for name in _NOT_FOR_SHARE_GROUPS if name in properties]:
        hint = f"Use a group config instead, for example: {_GROUP_SETTING.format(group=group)}"
        raise ToolError(f"{', '.join(refused)} cannot be set when using a share group.", exception=CONFIG_EXCEPTION, hint=hint)
    if not group.strip():
        raise invalid("group.id", "''", "The group id must not be empty", "Check for an unset shell variable.")
    if (mode := properties.get("share.acquire.mode", _ACQUIRE_MODES[0]).strip().lower()) not in _ACQUIRE_MODES:
        raise invalid("share.acquire.mode", mode, f"String must be one of: {', '.join(_ACQUIRE_MODES)}")
    with ToolClient(call.text("bootstrap-server", ""), properties, call.hint) as client:
        creates = is_true(properties, "allow.auto.create.topics", "true")
        for found in client.ask(ApiKey.METADATA, {"topics": [{"name": topic}], "allow_auto_topic_creation": creates}).topics:
            if found.error_code and not Errors.of(found.error_code).retriable:
                raise refusal(found.error_code)
        if client.version(None, ApiKey.SHARE_FETCH) is None:
            raise Unsupported("The cluster does not support the share group protocol. It needs Kafka 4.1 or later, with KRaft.")
        with ShareConsumer(
            client,
            group,
            [topic],
            max_records=number(properties, "max.poll.records", 500, least=1),
            limits_records=mode == "record_limit",
            max_bytes=number(properties, "fetch.max.bytes", 50 << 20),
            max_wait_s=number(properties, "fetch.max.wait.ms", 500) / 1000,
            on_acknowledged=on_acknowledged,
        ) as consumer:
            yield consumer


def explain_no_records(consumer: ShareConsumer, group: str) -> str:
    """Explain why no record has arrived."""
    if not consumer.assignment:
        return f"Group {group} had assigned no partition yet. {consumer.obstacle or 'Does the topic exist?'}"
    return f"A new share group starts at the end of the log. To read from the beginning, first run: {_GROUP_SETTING.format(group=group)}"


class ShareMessage:
    """Adapts an acquired record to the librdkafka message interface that the formatters use."""

    def __init__(self, acquired: AcquiredRecord) -> None:
        self._acquired = acquired

    def topic(self) -> str:
        return self._acquired.partition.topic

    def partition(self) -> int:
        return self._acquired.partition.partition

    def offset(self) -> int:
        return self._acquired.record.offset

    def timestamp(self) -> tuple[int, int]:
        return 1 + self._acquired.batch.is_log_append_time, self._acquired.record.timestamp

    def leader_epoch(self) -> int:
        return self._acquired.batch.partition_leader_epoch

    def delivery_count(self) -> int:
        return self._acquired.delivery_count

    def key(self) -> bytes | None:
        return self._acquired.record.key

    def value(self) -> bytes | None:
        return self._acquired.record.value

    def headers(self) -> list[tuple[str, bytes | None]]:
        return list(self._acquired.record.headers)
