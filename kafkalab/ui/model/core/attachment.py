"""Describes the app's connection to an external cluster."""

from dataclasses import dataclass
from typing import Final

ATTACHED_SOURCE: Final = "attached"
"""The source name that marks a recording of an attached (external) cluster. Such a recording must be replayed into an ``AttachedModel``."""


@dataclass(frozen=True, slots=True)
class Attachment:
    """The settings that the app uses to connect to an external cluster as a client."""

    address: str
    is_read_only: bool = False
    properties_file: str = ""
    """The path of the client properties file with the TLS and SASL configs, if the cluster requires them."""
    is_mode_chosen: bool = True
    """False if the user has neither forbidden nor allowed changes. Only a running KafkaLab cluster can then be changed."""
