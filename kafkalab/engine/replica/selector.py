"""Selects the replica that a consumer reads from (KIP-392).

With Kafka's rack-aware selector, a consumer that sets ``client.rack`` is redirected to a replica in the same rack. That replica must
contain the fetch offset. Without the selector, all consumers read from the leader.
"""

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from kafkalab.engine.metadata.image import BrokerRegistration
    from kafkalab.engine.replica.remote import RemoteReplica


def nearest_by_rack(
    brokers: Mapping[int, BrokerRegistration], leader_id: int, rack: str, candidates: Iterable[RemoteReplica]
) -> int | None:
    """Return the most up-to-date follower in ``rack``. Return None if the leader is in that rack, or if no follower is."""

    def is_in_rack(broker_id: int) -> bool:
        broker = brokers.get(broker_id)
        return broker is not None and not broker.fenced and broker.rack == rack

    if is_in_rack(leader_id):
        return None
    near = [replica for replica in candidates if is_in_rack(replica.broker_id)]
    if not near:
        return None
    return max(near, key=lambda replica: (replica.log_end_offset, replica.caught_up_at(), replica.broker_id)).broker_id
