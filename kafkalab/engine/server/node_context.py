"""The context shared by a node's components."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass, field

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.holds import Holds
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.server.machine import Machine
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.telemetry.hub import TelemetrySink


@dataclass(frozen=True, slots=True)
class NodeContext:
    """The node's identity, config and runtime environment."""

    spec: NodeSpec
    config: BrokerConfig
    machine: Machine
    loop: asyncio.AbstractEventLoop
    sink: TelemetrySink
    image: MetadataImage
    """The committed metadata that this node has received so far."""
    fail: Callable[[str], None]
    """Terminates the node. The argument is the reason for the failure."""
    holds: Holds = field(default_factory=Holds)
