"""KafkaLab runs a real Kafka cluster that you can connect to, inject faults into and observe. ``__all__`` is the public Python API.

Start at ``engine`` for Kafka itself, at ``ui`` for the app, and at lab/api.py for the class ``Lab``. Each package imports only those below
it, and its docstring says where to go on.

cli         The ``kafkalab`` command, and Kafka's own tools
ui          The desktop app. Each page, such as Flow, is a package in ``ui/features``
learn       Lessons, puzzles, exercises and their grading
testing     The pytest plugin, ``exec`` and ``audit``
runner      Starts, reads and stops the user's programs
simulator   The whole cluster on a virtual clock
copy        Copies between clusters
lab         ``Lab``: a cluster with its registry, control API, Connect client and built-in clients
registry    The schema registry
records     Reads, decodes, searches and writes records
cluster     Plans, starts and breaks a set of nodes, or polls a foreign cluster. Declares the commands and queries
analysis    From telemetry to statuses, findings and traces
client      A blocking Kafka client
engine      Kafka's nodes: the protocol, logs, replication, elections and groups
common      What knows nothing of Kafka: translations, the mask of secrets, text files, processes, shells, the HTTP server
"""

import importlib
import sys
from typing import TYPE_CHECKING

# An editable installation keeps its Python when the source is updated.
if sys.version_info < (3, 14):  # noqa: UP036
    raise ImportError(f"KafkaLab requires Python 3.14 or newer, but {sys.executable} is older. Install it in a new virtual environment.")

from kafkalab.version import __version__

if TYPE_CHECKING:
    from kafkalab.analysis.ledger.statement import GroupLedger, LedgerCount, ProducerLedger, TopicLedger
    from kafkalab.analysis.telemetry.findings import Finding
    from kafkalab.analysis.telemetry.java import JavaProgram
    from kafkalab.analysis.telemetry.ledger import LedgerEntry
    from kafkalab.analysis.trace.results import Trace, TracedField, TracedReader, TracedRecord
    from kafkalab.cluster.errors import (
        ClusterStartError,
        DataDirInUse,
        FilterWarning,
        HostError,
        PortInUse,
        RequestRejected,
        RuleRejected,
    )
    from kafkalab.cluster.nodes.rule_control import AddedRule
    from kafkalab.cluster.queries.schemas import RegisteredSchema
    from kafkalab.cluster.snapshot import (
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
    from kafkalab.engine.telemetry.rules import HeldRequest, RuleState
    from kafkalab.lab.api import Lab
    from kafkalab.records.finding import TopicRecord
    from kafkalab.records.table.results import FieldCounts, ValueCount

__all__ = [
    "AddedRule",
    "ClusterSnapshot",
    "ClusterStartError",
    "ConfigError",
    "DataDirInUse",
    "Errors",
    "FieldCounts",
    "RegisteredSchema",
    "FilterWarning",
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
    "RequestRejected",
    "RuleRejected",
    "RuleState",
    "TopicLedger",
    "TopicRecord",
    "TopicSnapshot",
    "Trace",
    "TracedField",
    "TracedReader",
    "TracedRecord",
    "ValueCount",
    "__version__",
]
_MODULES = (
    "kafkalab.engine.common.errors",
    "kafkalab.engine.common.config",
    "kafkalab.cluster.errors",
    "kafkalab.cluster.snapshot",
    "kafkalab.analysis.telemetry.findings",
    "kafkalab.analysis.telemetry.java",
    "kafkalab.analysis.telemetry.ledger",
    "kafkalab.engine.telemetry.rules",
    "kafkalab.analysis.trace.results",
    "kafkalab.cluster.nodes.rule_control",
    "kafkalab.lab.api",
    "kafkalab.analysis.ledger.statement",
    "kafkalab.records.table.results",
    "kafkalab.cluster.queries.schemas",
    "kafkalab.records.finding",
)


def __getattr__(name: str) -> object:
    # Import the public names on first use, so that the CLI can print its help without loading the engine.
    if name in __all__:
        for module in _MODULES:
            if (found := getattr(importlib.import_module(module), name, None)) is not None:
                return found
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})
