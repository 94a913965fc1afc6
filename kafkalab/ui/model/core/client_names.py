"""Display names for clients. A client is identified by its application, instance and client id."""

from __future__ import annotations

import re
from typing import Final

from kafkalab.engine.telemetry.identity import fallback_name
from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.language import tr

_DEFAULT_CLIENT_IDS: Final = re.compile(
    r"(rdkafka|kcat|kafkacat|(producer|consumer)-\d+|kafka-python.*|aiokafka.*|sarama|kgo|kafkajs|console-(producer|consumer))?"
)
"""The client ids that client libraries and Kafka's own tools use by default."""


def is_default_id(client_id: str) -> bool:
    """Whether this is a library's default client id."""
    return _DEFAULT_CLIENT_IDS.fullmatch(client_id) is not None


def is_named_by_client_id(application: str, client_id: str) -> bool:
    """Whether the application's name merely repeats the client id."""
    return application in ("", client_id, fallback_name(client_id))


def full_client_name(application: str, client_id: str) -> str:
    """Return a client's full display name: its application name followed by its client id. A library's default client id is omitted."""
    if is_named_by_client_id(application, client_id):
        return client_id or tr("unnamed client")
    return application if is_default_id(client_id) else f"{application} · {client_id}"


def short_client_name(application: str, client_id: str) -> str:
    """Return a client's short display name. This is the client id if the developer set one, and otherwise the application name."""
    is_generated = is_default_id(client_id) or fallback_name(client_id) != client_id
    return application if is_generated and not is_named_by_client_id(application, client_id) else client_id or tr("unnamed client")


def member_name(member: GroupMemberLevel) -> str:
    """Return a group member's display name. For a static member, this is its ``group.instance.id``."""
    return member.instance_id or short_client_name(member.application, member.client_id)


def instance_words(instance: str) -> str:
    """Format the identifier of an application instance, which is either a process id or an IP address."""
    return f"pid {instance}" if instance.isdigit() else instance
