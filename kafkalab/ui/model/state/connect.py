"""Describes Kafka Connect's connectors and worker groups for display."""

from typing import NamedTuple

from kafkalab.engine.telemetry.frameworks import WORKER_PROTOCOL
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.states import Tone


class ConnectorSign(NamedTuple):
    """A connector's display state. It is not stored in the cluster model, because it is polled from Kafka Connect and has no history."""

    is_sink: bool
    glyph: str
    state: str
    tone: Tone

    @property
    def words(self) -> str:
        return f"{self.glyph} {self.state}"


def is_worker_group(group: Group) -> bool:
    """Whether the group's members are Kafka Connect workers."""
    return group.protocol_type == WORKER_PROTOCOL


def connector_title(name: str, *, is_sink: bool) -> str:
    """Return a connector's display name, which says whether it is a source or a sink."""
    return (tr("{name} (sink)") if is_sink else tr("{name} (source)")).format(name=name)
