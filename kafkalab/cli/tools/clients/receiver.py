"""A librdkafka consumer that selects topics in the same way as the Java consumer."""

import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from typing import Any, Final

from confluent_kafka import OFFSET_BEGINNING, OFFSET_END, Consumer, KafkaError, KafkaException, TopicPartition

from kafkalab.cli.tools.clients.connection import METADATA_WAIT_MAX_S, METADATA_WAIT_S, POLL_S, ClientHandle, failure_of
from kafkalab.cli.tools.clients.options import is_true, regular_expression
from kafkalab.cli.tools.clients.settings import consumer_settings
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, SHARE_GROUP_STATE_TOPIC, TRANSACTIONS_TOPIC

Rebalanced = Callable[[list[TopicPartition]], None]

MATCH_INTERVAL_S: Final = 5.0
CLOSE_TIMEOUT_MS: Final = 30_000
_RESET_TIMES: Final[Mapping[str, tuple[int, ...]]] = {"earliest": (OFFSET_BEGINNING,), "latest": (OFFSET_END,), "error": ()}
"""Maps ``auto.offset.reset`` values to special ListOffsets timestamps. librdkafka's offset constants can be used here, because they have
the same values.
"""
_INTERNAL: Final = (OFFSETS_TOPIC, TRANSACTIONS_TOPIC, SHARE_GROUP_STATE_TOPIC)


class Receiver(ClientHandle):
    """The consumer used by the tools. With ``--topic`` or ``--include``, it subscribes as a group member. With ``--partition``, it assigns
    the partition manually.
    """

    def __init__(self, call: ToolCall, properties: Mapping[str, str], stop: Stop, **settings: object) -> None:
        self._stop = stop
        self._close_timeout_s = call.number("close-timeout", CLOSE_TIMEOUT_MS) / 1000
        self._topic = call.text("topic", "")
        self._pattern = regular_expression(call.text("include", ""), "--include") if call.has("include") else None
        self._subscribed: list[str] = []
        self._matches_at = 0.0
        self.on_assigned: Rebalanced = lambda partitions: None
        self.on_revoked: Rebalanced = lambda partitions: None
        self._has_joined = self._has_offsets = False
        self._sought: TopicPartition | None = None
        self._lookback_ms: int | None = None
        kind, _, duration = properties.get("auto.offset.reset", "").partition(":")
        if kind == "by_duration":
            from kafkalab.cli.tools.group_tools.resets import duration_ms

            self._lookback_ms, properties = duration_ms(duration), {**properties, "auto.offset.reset": "earliest"}
        self._settings = consumer_settings(properties, call.hint) | settings
        super().__init__(call, Consumer, properties, self._settings)

    def close(self) -> None:
        """Commit offsets if auto-commit is enabled, and leave the group.

        librdkafka's close() has no timeout and cannot be interrupted, so it runs on a separate thread.
        """

        def leave() -> None:
            with suppress(KafkaException, OSError):  # Ignore errors on close. Any fatal error or closed pipe has already been detected.
                self.client.close()

        closing, began = threading.Thread(target=leave, name="kafkalab-leave", daemon=True), time.monotonic()
        closing.start()
        while closing.is_alive() and (waited_s := time.monotonic() - began) < self._close_timeout_s:
            if waited_s > METADATA_WAIT_MAX_S:
                self._call.hint(
                    f"Waiting up to {self._close_timeout_s:g} s for the group coordinator. Press Ctrl+C to exit without committing."
                )
            closing.join(POLL_S)

    def messages(self, start: tuple[int, int] | None = None) -> Iterator[Any]:
        """Yield librdkafka messages until a signal arrives. None is yielded whenever the consumer is about to wait for more messages.

        Messages are polled one at a time, so that auto-commit covers only messages that the caller has received.

        :param start: the single partition to read, and the start offset.
        """
        if self._pattern is None:
            for count in self.look_for(self._topic):
                if self._stop.status:
                    return
                if not count:
                    yield None
            self._begin(count, start)
        poll, stop = self.client.poll, self._stop
        while not stop.status:
            if (message := poll(0)) is None:
                yield None
                if self.failure is not None:
                    raise self.failure
                self._match_topics()
                if (message := poll(POLL_S)) is None:
                    continue
            if (error := message.error()) is None:
                yield message
            else:
                self._handle_error(error)

    def explain_no_records(self) -> str | None:
        """Explain why no records have arrived. Returns None if the cause is a connection problem."""
        group = self._properties["group.id"]
        if self.failure is not None or not (self._subscribed or self._sought):
            return None
        if (sought := self._sought) is not None:
            with suppress(KafkaException):
                start, end = self.client.get_watermark_offsets(sought, METADATA_WAIT_S)
                return (
                    f"The partition's start offset is {start} and its end offset is {end}. Unless --offset is in this range, "
                    "reading starts at the end."
                )
            return None
        if not self._has_joined:
            if self._is_offsets_topic_missing():
                return (
                    f"The consumer could not join group {group}, because {OFFSETS_TOPIC} does not exist. Check that "
                    "offsets.topic.replication.factor does not exceed the number of brokers."
                )
            return f"The consumer had not joined group {group} yet. A member that was killed delays that for up to session.timeout.ms."
        if not self.client.assignment():
            return f"All partitions are assigned to other members of group {group}."
        if self._has_offsets:
            return f"Group {group} resumes from its committed offsets. To read the records again, use another group or reset the offsets."
        if self._settings["auto.offset.reset"] == "latest":
            return "The consumer started at the end of the log, and no new records arrived."
        if self._settings["isolation.level"] == "read_committed":
            return "With read_committed, aborted records are hidden, and an open transaction hides all that follows it."
        return None

    def _begin(self, partitions: int, start: tuple[int, int] | None) -> None:
        if start is None:
            self._subscribe([self._topic])
        elif 0 <= start[0] < partitions:
            self._sought = TopicPartition(self._topic, *start)
            self.client.assign([self._sought])
        else:
            self._call.hint(f"There is no partition {start[0]}: {self._topic} has partitions 0 to {partitions - 1}.")

    def _subscribe(self, topics: list[str]) -> None:
        self._subscribed = topics
        self.client.subscribe(topics, on_assign=self._assigned, on_revoke=lambda _consumer, partitions: self.on_revoked(partitions))

    def _assigned(self, _consumer: object, partitions: list[TopicPartition]) -> None:
        self._has_joined = True
        # Ignore any errors here, because librdkafka then determines the start offsets itself.
        with suppress(KafkaException):
            if partitions and (first := self._first_positions(partitions)):
                settings, found = self._settings, {(partition.topic, partition.partition): partition for partition in first}
                is_cooperative = settings.get("partition.assignment.strategy") == "cooperative-sticky"
                assign = (
                    self.client.incremental_assign if is_cooperative or settings.get("group.protocol") == "consumer" else self.client.assign
                )
                assign([found.get((partition.topic, partition.partition), partition) for partition in partitions])
                # The Java consumer commits its position even for partitions from which it has read nothing. Do the same, so that the group
                # does not miss records that are produced before the next run.
                if settings.get("enable.auto.commit") != "false":
                    self.client.commit(offsets=first, asynchronous=True)
        self.on_assigned(partitions)

    def _first_positions(self, partitions: list[TopicPartition]) -> list[TopicPartition]:
        """The positions that auto.offset.reset selects for partitions without a committed offset."""
        committed = self.client.committed(partitions, METADATA_WAIT_MAX_S)
        self._has_offsets |= any(partition.offset >= 0 for partition in committed)
        new = [partition for partition in committed if partition.offset < 0 and partition.error is None]
        times = _RESET_TIMES[str(self._settings["auto.offset.reset"])]
        if self._lookback_ms is not None:
            times = (max(0, int(time.time() * 1000) - self._lookback_ms), OFFSET_END)
        found: list[TopicPartition] = []
        for time_ms in times:
            if new:
                asked = [TopicPartition(partition.topic, partition.partition, time_ms) for partition in new]
                listed = [partition for partition in self.client.offsets_for_times(asked, METADATA_WAIT_MAX_S) if partition.error is None]
                found += [
                    TopicPartition(partition.topic, partition.partition, partition.offset) for partition in listed if partition.offset >= 0
                ]
                new = [partition for partition in listed if partition.offset < 0]
        return found

    def _match_topics(self) -> None:
        """Find the topics that match the ``--include`` pattern. librdkafka's own pattern subscription is not used, because it has a
        different regex syntax and includes internal topics.
        """
        if self._pattern is None or time.monotonic() < self._matches_at:
            return
        with suppress(KafkaException):
            hidden = _INTERNAL if is_true(self._properties, "exclude.internal.topics", "true") else ()
            names = self.client.list_topics(timeout=METADATA_WAIT_MAX_S).topics
            matching = sorted(name for name in names if name not in hidden and self._pattern.fullmatch(name))
            if not matching:
                self._call.hint(
                    f"No topic matches {self._pattern.pattern} yet. The pattern must match the whole name, for example orders.*"
                )
            elif matching != self._subscribed:
                self._subscribe(matching)
        self._matches_at = time.monotonic() + MATCH_INTERVAL_S

    def _is_offsets_topic_missing(self) -> bool:
        # Ask for the topic by name, because a list of all topics also omits those that an ACL hides.
        try:
            error = self.client.list_topics(OFFSETS_TOPIC, METADATA_WAIT_S).topics[OFFSETS_TOPIC].error
        except KafkaException:
            return False
        return error is not None and error.code() != Errors.TOPIC_AUTHORIZATION_FAILED

    def _handle_error(self, error: KafkaError) -> None:
        failure = failure_of(error)
        passes = failure.error is not None and failure.error.retriable and failure.error is not Errors.CORRUPT_MESSAGE
        if error.fatal() or not (passes or error.code() == KafkaError._MAX_POLL_EXCEEDED):
            self.failure = failure
            raise failure
        self._call.hint(failure.message)
