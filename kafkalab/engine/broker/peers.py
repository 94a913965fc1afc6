"""Recognizes the connections of other brokers on listeners for clients."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Final

from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.protocol.releases import KafkaRelease

PEER: Final = re.compile(
    r"(?:broker|controller)-(\d+)-(?:fetcher-\d+|transactions|verification|share-state|dead-letters|alter-partition|forwarding|shutdown|pusher)"
)
"""The client ids of brokers that follow partitions, write markers, verify transactions and store the states of share groups;
on ZooKeeper also those between brokers and their controller."""


def release_for(release: KafkaRelease | None, client_id: str) -> KafkaRelease | None:
    """The release to which a client is limited. Brokers and KafkaLab's own clients never are."""
    return None if client_id.startswith(OWN_CLIENT_PREFIXES) or PEER.fullmatch(client_id) else release


def note_peer(ctx: RequestContext) -> None:
    """Note which broker has sent a request that brokers send and that does not name its sender."""
    match = PEER.fullmatch(ctx.client_id)
    if match is not None:
        ctx.connection.stats.peer_node_id = int(match[1])
