"""Tells the connections of Kafka Connect by their client ids, so that a connector has one card, and a group of workers has one."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalab.ui.language import tr
from kafkalab.ui.model.entities import Group
from kafkalab.ui.model.states import Tone

SOURCE_PREFIX: Final = "connector-producer-"
SINK_PREFIX: Final = "connector-consumer-"
_TASK: Final = re.compile(r"(.+)-\d+", re.DOTALL)
_OF_WORKER: Final = ("-configs", "-statuses", "-offsets", "-shared-admin", "-leader")


class ConnectorSign(NamedTuple):
    """The state of a connector, which is not in the model: the feature that asks for it hands it to the map."""

    is_sink: bool
    words: str
    tone: Tone


def is_of_workers(group: Group) -> bool:
    """Whether its members are Connect workers."""
    return group.protocol_type == "connect"


def workers_group(client_id: str, group_ids: Iterable[str]) -> str:
    """The group whose workers have this client for an internal topic, or empty. Workers name such clients since Kafka 3.4."""
    owners = (one for one in group_ids if client_id.startswith(f"{one}-"))
    return max(owners, key=len, default="") if client_id.endswith(_OF_WORKER) else ""


def connector_of(client_id: str, prefix: str) -> str:
    """The connector whose task has this client, or empty."""
    found = _TASK.fullmatch(client_id, len(prefix)) if client_id.startswith(prefix) else None
    return found[1] if found else ""


def connector_title(name: str, *, is_sink: bool) -> str:
    """The first line of its card."""
    return (tr("{name} (sink)") if is_sink else tr("{name} (source)")).format(name=name)
