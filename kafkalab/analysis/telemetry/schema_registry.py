"""Telemetry for the schema registry that runs alongside the cluster."""

from dataclasses import dataclass
from typing import NamedTuple

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime


class SchemaRegistryKey(NamedTuple):
    kind: str = "schema-registry"

    @staticmethod
    def spec() -> KeySpec[SchemaRegistryLevel]:
        return KeySpec(SchemaRegistryLevel, Lifetime.HOST)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class SchemaRegistryLevel(ByFields):
    """The state of the schema registry. It is not reported while the registry is disabled."""

    url: str = ""
    """The base URL for clients on this machine, or an empty string if the registry failed to start."""
    cluster_id: str = ""
    failure: str = ""
    """The reason the registry failed to start."""
    revision: int = 0
    """A counter that increases whenever the registry's contents change."""
