"""Describes the app's connection to an external cluster."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from kafkalab.ui.language import tr

ATTACHED_SOURCE: Final = "attached"
"""The source name that marks a recording of an attached (external) cluster. Such a recording must be replayed into an ``AttachedModel``."""


@dataclass(frozen=True, slots=True)
class Attachment:
    """The settings that the app uses to connect to an external cluster as a client."""

    address: str
    is_read_only: bool = False
    properties_file: str = ""
    """The path of the client properties file with the TLS and SASL configs, if the cluster requires them."""


def why_read_only(attachment: Attachment | None) -> str:
    """Return the reason the cluster is read-only, or an empty string if changes are allowed."""
    if attachment is None or not attachment.is_read_only:
        return ""
    return tr("This cluster is attached in read-only mode. To allow changes, edit its settings on the Clusters page.")
