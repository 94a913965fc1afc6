"""A consumer that finds its topics as Java's does."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from typing import Any, Final

from confluent_kafka import Consumer, KafkaError, KafkaException, TopicPartition

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, SHARE_GROUP_STATE_TOPIC, TRANSACTIONS_TOPIC
from kafkalab.tools.clients.connection import METADATA_WAIT_MAX_S, POLL_S, Connection, failure_of
from kafkalab.tools.clients.options import is_true, regular_expression
from kafkalab.tools.clients.settings import consumer_settings
from kafkalab.tools.clients.stopping import Stop
from kafkalab.tools.frame.call import Call

Rebalanced = Callable[[list[TopicPartition]], None]

MATCH_INTERVAL_S: Final = 5.0
_INTERNAL: Final = (OFFSETS_TOPIC, TRANSACTIONS_TOPIC, SHARE_GROUP_STATE_TOPIC)


class Receiver(Connection):
    """Reads ``--topic`` or ``--include`` in a group, or ``--partition`` alone."""

    def __init__(self, call: Call, properties: Mapping[str, str], stop: Stop, **settings: object) -> None:
        self._stop = stop
        self._topic = call.text("topic", "")
        self._pattern = regular_expression(call.text("include", ""), "--include") if call.has("include") else None
        self._subscribed: list[str] = []
        self._matches_at = 0.0
        self.on_assigned: Rebalanced = lambda partitions: None
        self.on_revoked: Rebalanced = lambda partitions: None
        self.has_joined = False
        super().__init__(call, Consumer, properties, consumer_settings(properties, call.hint) | settings)

    def close(self) -> None:
        """Commit, if that is automatic, and leave the group."""
        with suppress(KafkaException):  # A fatal error was reported when it came.
            self.client.close()

    def messages(self, start: tuple[int, int] | None = None) -> Iterator[Any]:
        """librdkafka's messages until a signal, and None before each wait for more.

        They are taken one by one, so that only those that the caller has got are committed.

        :param start: the one partition to read, and the offset.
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
                self._judge(error)

    def why_nothing(self) -> str | None:
        """Why no record has come, if the connection is not the cause."""
        if not self._subscribed:
            return None
        group = self._properties["group.id"]
        if not self.has_joined:
            return f"The consumer had not joined group {group} yet. A member that was killed delays that for up to session.timeout.ms."
        if not (assigned := self.client.assignment()):
            return f"Other members of group {group} have all partitions."
        with suppress(KafkaException):
            if any(one.offset >= 0 for one in self.client.committed(assigned, METADATA_WAIT_MAX_S)):
                return f"Group {group} continues at its committed offsets. To read again, take another group or reset them."
        if self._properties["auto.offset.reset"] == "latest":
            return "The consumer began at the end of the log, and no new record came."
        return None

    def _begin(self, partitions: int, start: tuple[int, int] | None) -> None:
        if start is None:
            self._subscribe([self._topic])
        elif 0 <= start[0] < partitions:
            self.client.assign([TopicPartition(self._topic, *start)])
        else:
            self._call.hint(f"There is no partition {start[0]}: those of {self._topic} are 0 to {partitions - 1}.")

    def _subscribe(self, topics: list[str]) -> None:
        def assigned(_consumer: object, partitions: list[TopicPartition]) -> None:
            self.has_joined = True
            self.on_assigned(partitions)

        self._subscribed = topics
        self.client.subscribe(topics, on_assign=assigned, on_revoke=lambda _consumer, partitions: self.on_revoked(partitions))

    def _match_topics(self) -> None:
        """librdkafka's own patterns have another syntax, and include the internal topics."""
        if self._pattern is None or time.monotonic() < self._matches_at:
            return
        with suppress(KafkaException):
            hidden = _INTERNAL if is_true(self._properties, "exclude.internal.topics", "true") else ()
            names = self.client.list_topics(timeout=METADATA_WAIT_MAX_S).topics
            matching = sorted(name for name in names if name not in hidden and self._pattern.fullmatch(name))
            if not matching:
                self._call.hint(f"No topic matches {self._pattern.pattern} yet. It must match a whole name, as orders.* does.")
            elif matching != self._subscribed:
                self._subscribe(matching)
        self._matches_at = time.monotonic() + MATCH_INTERVAL_S

    def _judge(self, error: KafkaError) -> None:
        failure = failure_of(error)
        passes = failure.error is not None and failure.error.retriable and failure.error is not Errors.CORRUPT_MESSAGE
        if error.fatal() or not (passes or error.code() == KafkaError._MAX_POLL_EXCEEDED):
            raise failure
        self._call.hint(failure.message)
