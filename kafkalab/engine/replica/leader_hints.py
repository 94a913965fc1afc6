"""Adds the partition's current leader to a response, as a hint for a client that contacted the wrong broker (KIP-951)."""

from collections.abc import Mapping
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from kafkalab.common.endpoints import Address
    from kafkalab.engine.metadata.image import MetadataImage
    from kafkalab.engine.protocol.messages import FetchResponse


class LeaderHints:
    """Collects the ids and addresses of the current leaders to include as hints in a response."""

    def __init__(self, image: MetadataImage, listener_name: str, relayed_addresses: Mapping[int, Address] | None = None) -> None:
        self._image = image
        self._listener_name = listener_name
        self._relayed_addresses = relayed_addresses or {}
        self._leaders: dict[int, None] = {}

    def leader_of(self, topic: str, partition: int) -> FetchResponse.CurrentLeader.Body:
        """Return the partition's leader id and leader epoch. The id is -1 if there is no leader, and both values are -1 if the partition is
        unknown.
        """
        registration = self._image.partition(topic, partition)
        if registration is None:
            return {"leader_id": -1, "leader_epoch": -1}
        if registration.leader >= 0:
            self._leaders[registration.leader] = None
        return {"leader_id": registration.leader, "leader_epoch": registration.leader_epoch}

    def endpoints(self) -> list[FetchResponse.NodeEndpoint.Body]:
        """Return the address of each leader named in the response. The addresses are for the listener that the client is connected to."""
        found: list[FetchResponse.NodeEndpoint.Body] = []
        for broker_id in self._leaders:
            broker = self._image.brokers.get(broker_id)
            address = None if broker is None else self._relayed_addresses.get(broker_id) or broker.listeners.get(self._listener_name)
            if broker is not None and address is not None:
                found.append({"node_id": broker_id, "host": address[0], "port": address[1], "rack": broker.rack})
        return found
