"""Metadata about a recording and its cluster."""

from dataclasses import dataclass
from typing import Final

from kafkalab.analysis.schema_ids import SchemaSource
from kafkalab.version import __version__

SCENARIO_SOURCE: Final = "scenario"
"""The ``source`` value for recordings of simulated scenarios. These recordings include the scenario's steps."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordedNode:
    """A node that was in the cluster when the recording started."""

    node_id: int
    is_broker: bool
    is_controller: bool
    address: str = ""
    is_zookeeper: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedView:
    """What the app was showing when the recording was saved."""

    at_ms: float
    page: str
    tab: str
    name: str = ""
    """The topic, application or group that the page was about."""
    node_id: int = -1
    """The node that the page was about."""
    traced_value: str = ""
    """The value that the Trace page showed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class About:
    """Recording metadata that is not part of the telemetry."""

    source: str = ""
    """The origin of the recording: ``window``, ``Lab``, ``pytest``, or a command such as ``serve``."""
    title: str = ""
    """The name of what was recorded: a cluster, a test, a scenario or a simulation seed."""
    version: str = __version__
    cluster_id: str = ""
    bootstrap_servers: str = ""
    nodes: tuple[RecordedNode, ...] = ()
    is_virtual_time: bool = False
    has_contents: bool = True
    """False if the keys, values and headers of records were left out."""
    has_output: bool = True
    """False if the output and source lines of programs were left out. They are also missing if ``has_contents`` is false."""
    failure_ms: float | None = None
    view: SavedView | None = None
    schemas: tuple[SchemaSource, ...] = ()
    """The registry's schemas that the captured records refer to."""
