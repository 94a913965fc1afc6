"""Exposes cluster commands to the UI, and maps each call to the resource that it affects."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final

from kafkalab.cluster.command import CLIENTS_NAME, Call, Command, Kind, NameOf, Parameter, Party
from kafkalab.cluster.commands.cluster import COMMANDS, ForwardedCommands, call, parse_order
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.faults import CLIENTS, pair_of
from kafkalab.ui.model.core.links import Link

__all__ = [
    "COMMANDS",
    "PYTHON_PREFIX",
    "Call",
    "Command",
    "ForwardedCommands",
    "HostError",
    "Kind",
    "Parameter",
    "Several",
    "call",
    "link_of",
    "parse_order",
    "party",
    "tip_of",
]

PYTHON_PREFIX: Final = "Python: "


@dataclass(frozen=True, slots=True)
class Several:
    """Several cluster commands that the user sees as one action, such as isolating a broker from all controllers."""

    calls: Sequence[Call]
    words: str
    python: str

    @property
    def name(self) -> str:
        """The name of the first command."""
        return self.calls[0].name

    def text(self, name_of: NameOf) -> str:
        """A description of the action."""
        return self.words

    def execute(self, cluster: object) -> Any:
        """Run the calls in order."""
        for step in self.calls:
            step.execute(cluster)


def tip_of(command: str, code: str) -> str:
    """A tooltip with a command's description and its Python equivalent."""
    return f"{tr(COMMANDS[command].marks.tip)} {PYTHON_PREFIX}{code}"


def party(node_id: int) -> Party:
    """Convert a node id to the argument that network fault commands expect. The UI model uses the id -1 to represent clients, so -1 becomes
    ``"clients"``.
    """
    return "clients" if node_id == CLIENTS else node_id


def link_of(asked: Call | Several) -> Link:
    """Return a :class:`Link` to the resource that a command affects, based on the command's arguments."""
    if isinstance(asked, Several):
        return link_of(asked.calls[0])
    values = asked.values
    given = [values[parameter.name] for parameter in asked.command.parameters if parameter.kind in (Kind.PARTY, Kind.NODE)]
    ends = [_node_id(end) for end in given if end not in (None, ZOOKEEPER)]
    if len(ends) > 1:
        return Link.between(*pair_of(ends[0], ends[1]))
    if ends:
        return Link.node(ends[0])
    if "group" in values:
        return Link.group(values["group"])
    topic, partition = values.get("topic", values.get("name")), values.get("partition")
    if topic is not None:
        return Link.topic(topic) if partition is None else Link.of_partition(topic, partition)
    return Link.quorum() if asked.name == "add_controller" else Link.cluster()


def _node_id(end: Party) -> int:
    return CLIENTS if end == CLIENTS_NAME else int(end)
