"""Looks up the broker registration data that is needed for replication."""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.replica.remote import NEVER_FETCHED, UNKNOWN_BROKER_EPOCH

if TYPE_CHECKING:
    from kafkalab.engine.metadata.image import MetadataImage

EPOCH_IN_FETCH_FROM: Final = 10
"""The first metadata.version (3.5-IV1) in which followers send their broker epoch with each fetch (KIP-903)."""


class RegisteredBrokers:
    """Looks up broker registrations in a metadata image."""

    def __init__(self, image: MetadataImage) -> None:
        self.image = image

    def epoch_of(self, broker_id: int) -> int | None:
        """Return a broker's epoch, or None if the broker is not registered."""
        broker = self.image.brokers.get(broker_id)
        return None if broker is None else broker.broker_epoch

    def is_alive(self, broker_id: int) -> bool:
        """Whether the broker is registered and not fenced."""
        broker = self.image.brokers.get(broker_id)
        return broker is not None and not broker.fenced

    def is_isr_eligible(self, broker_id: int, broker_epoch: int) -> bool:
        """Whether the broker can be in an ISR. It must be registered with ``broker_epoch``, unfenced, and not shutting down.

        In ZooKeeper mode, a broker does not know the epochs of other brokers, so the epoch check is left to the controller.
        """
        broker = self.image.brokers.get(broker_id)
        return (
            broker is not None
            and not broker.fenced
            and not broker.in_controlled_shutdown
            and (
                broker_epoch in (broker.broker_epoch, UNKNOWN_BROKER_EPOCH)
                or (broker.broker_epoch == UNKNOWN_BROKER_EPOCH and broker_epoch != NEVER_FETCHED)
            )
        )

    def is_stale(self, broker_id: int, broker_epoch: int) -> bool:
        """Whether a follower's fetch is stale. A fetch is stale if the follower is not registered, or has restarted since sending it."""
        broker = self.image.brokers.get(broker_id)
        if broker is None:
            return True
        if broker_epoch == UNKNOWN_BROKER_EPOCH:
            # Kafka always accepts a fetch that has no broker epoch. KafkaLab rejects such a fetch if metadata.version is recent enough that
            # followers always send their epoch.
            return self.image.features.get("metadata.version", EPOCH_IN_FETCH_FROM) >= EPOCH_IN_FETCH_FROM
        return broker_epoch < broker.broker_epoch
