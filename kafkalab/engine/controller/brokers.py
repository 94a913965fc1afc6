"""Helpers for fencing, unfencing and shutting down brokers, shared by the request handlers and the controller.

Broker registrations are stored in the metadata log. Broker sessions, which hold the last heartbeat time, exist only on the active
controller.

A fenced broker cannot lead partitions and does not appear in Metadata responses. It is also removed from each ISR, unless it is the only
member left.
"""

from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.elections import PartitionElections
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.metadata.image import BrokerRegistration, MetadataImage
from kafkalab.engine.protocol.metadata_records import BrokerRegistrationChangeRecord

_FENCE: Final = 1
_UNFENCE: Final = -1
CONTROLLED_SHUTDOWN: Final = translatable("controlled shutdown")


def check_broker_epoch(image: MetadataImage, broker_id: int, broker_epoch: int) -> BrokerRegistration:
    """Validate a broker epoch and return the broker's registration.

    :raises ApiError: STALE_BROKER_EPOCH if the broker is not registered with this epoch.
    """
    broker = image.brokers.get(broker_id)
    if broker is None:
        raise ApiError(Errors.STALE_BROKER_EPOCH, f"No broker registration found for broker id {broker_id}")
    if broker.broker_epoch != broker_epoch:
        raise ApiError(Errors.STALE_BROKER_EPOCH, f"Expected broker epoch {broker.broker_epoch}, but got broker epoch {broker_epoch}")
    return broker


def fence(elections: PartitionElections, broker: BrokerRegistration, cause: str, silent_ms: float = 0.0) -> Plan:
    """Move partition leadership away from a broker, remove the broker from ISRs, and then fence it."""
    record = BrokerRegistrationChangeRecord(broker_id=broker.broker_id, broker_epoch=broker.broker_epoch, fenced=_FENCE)
    return Plan(
        records=[*elections.without(broker.broker_id), record],
        cause=translatable("broker {broker_id} was fenced").format(broker_id=broker.broker_id),
        fence_cause=cause,
        silent_ms=silent_ms,
    )


def unfence(elections: PartitionElections, broker: BrokerRegistration) -> Plan:
    """Unfence a broker and elect it as the leader of any leaderless partitions that it is eligible to lead."""
    record = BrokerRegistrationChangeRecord(broker_id=broker.broker_id, broker_epoch=broker.broker_epoch, fenced=_UNFENCE)
    return Plan(
        records=[record, *elections.with_unfenced(broker.broker_id)],
        cause=translatable("broker {broker_id} was unfenced").format(broker_id=broker.broker_id),
    )


def begin_shutdown(elections: PartitionElections, broker: BrokerRegistration) -> Plan:
    """Start a controlled shutdown. Leadership is moved off the broker, and the broker is removed from the ISRs and cannot rejoin them."""
    record = BrokerRegistrationChangeRecord(broker_id=broker.broker_id, broker_epoch=broker.broker_epoch, in_controlled_shutdown=1)
    return Plan(
        records=[record, *elections.without(broker.broker_id)],
        cause=translatable("broker {broker_id} is shutting down").format(broker_id=broker.broker_id),
    )
