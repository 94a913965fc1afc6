"""The producer that a built-in consumer uses to copy records to another topic."""

from collections.abc import Mapping
from typing import Any, Final

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer

from kafkalab.lab.workload.programs.spec import ProgramSpec

TRANSACTION_TIMEOUT_MS: Final = 900_000
"""The longest transaction timeout that brokers allow by default. The long timeout gives the user time to inspect an open transaction."""


class Copier:
    """Copies records to another topic. A failed copy raises ``KafkaException``, so that the client exits before committing the record's
    offset.
    """

    def __init__(self, spec: ProgramSpec, connecting: Mapping[str, Any], topic: str = "") -> None:
        self.is_transactional = spec.text("transactional") == "true"
        self._topic = topic or spec.text("copy_to")
        self._is_open = False
        self._failure: KafkaError | None = None
        settings = {**connecting, "client.id": spec.name, "enable.idempotence": True, "partitioner": "murmur2_random"}
        if self.is_transactional:
            settings |= {"transactional.id": spec.name, "transaction.timeout.ms": TRANSACTION_TIMEOUT_MS}
        self._producer = Producer(settings)
        if self.is_transactional:
            # Abort any transaction that a crashed instance left open. This must happen before the consumer fetches the group's offsets.
            self._producer.init_transactions()

    def copy(self, message: Message) -> None:
        """Queue a copy of the record, with the same key, value and headers."""
        if self.is_transactional and not self._is_open:
            self._producer.begin_transaction()
            self._is_open = True
        while True:
            try:
                self._producer.produce(self._topic, message.value(), message.key(), headers=message.headers(), on_delivery=self._delivered)
                return
            except BufferError:
                self.flush()

    def flush(self) -> None:
        """Wait until all copied records are acknowledged."""
        self._producer.flush()
        if self._failure is not None:
            raise KafkaException(self._failure)

    def commit(self, consumer: Consumer) -> dict[int, int]:
        """Commit the open transaction together with the consumer's offsets. Returns the committed offsets, keyed by partition."""
        positions = [position for position in consumer.position(consumer.assignment()) if position.offset >= 0]
        self._producer.send_offsets_to_transaction(positions, consumer.consumer_group_metadata())
        self._producer.commit_transaction()
        self._is_open = False
        return {position.partition: position.offset for position in positions}

    def abort(self) -> None:
        """Abort the open transaction, if there is one."""
        if self._is_open:
            self._producer.abort_transaction()
            self._is_open = False

    def _delivered(self, error: KafkaError | None, message: Message) -> None:
        self._failure = self._failure or error
