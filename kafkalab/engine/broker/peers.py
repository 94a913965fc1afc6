"""Detects whether a connection to a client listener comes from another broker."""

import re
from typing import TYPE_CHECKING, Final

from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.protocol.releases import KafkaRelease

PEER: Final = re.compile(
    r"(?:broker|controller)-(\d+)-(?:fetcher-\d+|transactions|verification|share-state|dead-letters|alter-partition|forwarding|shutdown|pusher)"
)
"""Matches the client ids that brokers use for requests to other brokers.

These requests carry replication, transaction markers, transaction verification and share group state. In ZooKeeper mode, they also include
controller traffic.
"""


def release_for(release: KafkaRelease | None, client_id: str) -> KafkaRelease | None:
    """Return the older Kafka release to emulate for a client, or None if the client may use all API versions. Brokers and KafkaLab's own
    clients may always use all versions.
    """
    return None if client_id.startswith(OWN_CLIENT_PREFIXES) or PEER.fullmatch(client_id) else release


def note_peer(ctx: RequestContext) -> None:
    """Use the client id to record which broker sent a request. This is needed for inter-broker APIs that have no field for the sender."""
    match = PEER.fullmatch(ctx.client_id)
    if match is not None:
        ctx.connection.stats.peer_node_id = int(match[1])
