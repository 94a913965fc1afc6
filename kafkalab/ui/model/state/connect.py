"""Recognizes Kafka Connect connections by their client ids, so that each connector and each worker group appears only once on the cluster
map.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.states import Tone

SOURCE_PREFIX: Final = "connector-producer-"
SINK_PREFIX: Final = "connector-consumer-"
_TASK: Final = re.compile(r"(.+)-\d+", re.DOTALL)
_OF_WORKER: Final = ("-configs", "-statuses", "-offsets", "-shared-admin", "-leader")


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
    return group.protocol_type == "connect"


def workers_group(client_id: str, group_ids: Iterable[str]) -> str:
    """Extract a Connect worker's group id from a client id. Since Kafka 3.4, workers include it in the ids of the clients that access their
    internal topics. For any other client id, return an empty string.
    """
    owners = (group_id for group_id in group_ids if client_id.startswith(f"{group_id}-"))
    return max(owners, key=len, default="") if client_id.endswith(_OF_WORKER) else ""


def connector_of(client_id: str, prefix: str) -> str:
    """Return the name of the connector whose task uses this client id, or an empty string."""
    found = _TASK.fullmatch(client_id, len(prefix)) if client_id.startswith(prefix) else None
    return found[1] if found else ""


def connector_title(name: str, *, is_sink: bool) -> str:
    """Return a connector's display name, which says whether it is a source or a sink."""
    return (tr("{name} (sink)") if is_sink else tr("{name} (source)")).format(name=name)
