"""What the window knows of its connection to a cluster that it does not run."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from kafkalab.ui.language import tr

ATTACHED_SOURCE: Final = "attached"
"""The source in the recording of such a cluster, which needs the same kind of model when it is opened."""


@dataclass(frozen=True, slots=True)
class Attachment:
    """The window is a client of the cluster at this bootstrap address."""

    address: str
    is_read_only: bool = False
    properties_file: str = ""
    """The client settings for TLS and SASL, if the cluster needs any."""


def why_read_only(attachment: Attachment | None) -> str:
    """Why nothing may be changed in the cluster; empty if changes are allowed."""
    if attachment is None or not attachment.is_read_only:
        return ""
    return tr("This cluster is attached read-only. To allow changes, edit it on the page of clusters.")
