"""A real Kafka cluster to start, connect to, break and watch. The names in ``__all__`` are the public Python API."""

from __future__ import annotations

import importlib
from typing import TYPE_CHECKING

from kafkalab.version import __version__

if TYPE_CHECKING:
    from kafkalab.engine.cluster.errors import ClusterStartError, DataDirInUse, HostError, PortInUse, RequestRefused, RuleRefused
    from kafkalab.engine.cluster.lab import Lab
    from kafkalab.engine.cluster.nodes.rule_control import AddedRule
    from kafkalab.engine.cluster.snapshot import (
        ClusterSnapshot,
        GroupMemberSnapshot,
        GroupSnapshot,
        NodeSnapshot,
        PartitionSnapshot,
        ReplicaSnapshot,
        TopicSnapshot,
    )
    from kafkalab.engine.common.config import ConfigError
    from kafkalab.engine.common.errors import Errors
    from kafkalab.engine.ledger.statement import GroupLedger, LedgerCount, ProducerLedger, TopicLedger
    from kafkalab.engine.telemetry.findings import Finding
    from kafkalab.engine.telemetry.java import JavaProgram
    from kafkalab.engine.telemetry.ledger import LedgerEntry
    from kafkalab.engine.telemetry.rules import HeldRequest, RuleState

__all__ = [
    "AddedRule",
    "ClusterSnapshot",
    "ClusterStartError",
    "ConfigError",
    "DataDirInUse",
    "Errors",
    "Finding",
    "GroupLedger",
    "GroupMemberSnapshot",
    "GroupSnapshot",
    "HeldRequest",
    "HostError",
    "JavaProgram",
    "Lab",
    "LedgerCount",
    "LedgerEntry",
    "NodeSnapshot",
    "PartitionSnapshot",
    "PortInUse",
    "ProducerLedger",
    "ReplicaSnapshot",
    "RequestRefused",
    "RuleRefused",
    "RuleState",
    "TopicLedger",
    "TopicSnapshot",
    "__version__",
]
_MODULES = (
    "common.errors",
    "common.config",
    "cluster.errors",
    "cluster.snapshot",
    "telemetry.findings",
    "telemetry.java",
    "telemetry.ledger",
    "telemetry.rules",
    "ledger.statement",
    "cluster.nodes.rule_control",
    "cluster.lab",
)


def __getattr__(name: str) -> object:
    # Imported on first use, so that the command line can print its help without loading the engine.
    if name in __all__:
        for module in _MODULES:
            if (found := getattr(importlib.import_module(f"kafkalab.engine.{module}"), name, None)) is not None:
                return found
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})
