"""Creates the appropriate type of node from a ``NodeSpec``."""

import asyncio
from collections.abc import Callable
from typing import TYPE_CHECKING

from kafkalab.engine.server.machine import Machine
from kafkalab.engine.server.node import KafkaNode
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.telemetry.hub import TelemetrySink

if TYPE_CHECKING:
    from kafkalab.engine.server.zookeeper.node import ZooKeeperNode

type AnyNode = KafkaNode | ZooKeeperNode


def new_node(
    spec: NodeSpec, sink: TelemetrySink, loop: asyncio.AbstractEventLoop, fail: Callable[[str], None], machine: Machine | None = None
) -> AnyNode:
    """Create a node without starting it. ``fail`` is called with the reason for a fatal error. ``machine`` defaults to the real machine."""
    if spec.is_zookeeper:
        # Import lazily so that a KRaft cluster does not load any ZooKeeper code.
        from kafkalab.engine.server.zookeeper.node import ZooKeeperNode

        return ZooKeeperNode(spec, sink, loop, fail, machine)
    return KafkaNode(spec, sink, loop, fail, machine)
