"""Recognizes topics that hold the internal state of a service such as Kafka Connect. Copying these topics would corrupt that service's
state on the target cluster.
"""

from collections.abc import Collection
from fnmatch import fnmatchcase
from typing import Final

from kafkalab.engine.telemetry.frameworks import connect_topics

PATTERNS: Final = (
    "__*",
    "_schemas",
    "_schema_encoders",
    "_dek_registry_keys",
    "_confluent*",
    "confluent-audit-log-events",
    "_redpanda*",
    "kafkasql-journal",
    "kafkasql-snapshots",
    "strimzi.cruisecontrol.*",
    "mm2-*.internal",
    "*.checkpoints.internal",
)


def service_topics(names: Collection[str]) -> set[str]:
    """Return the topics that hold a service's internal state."""
    return {name for name in names if any(fnmatchcase(name, pattern) for pattern in PATTERNS)} | connect_topics(names)
