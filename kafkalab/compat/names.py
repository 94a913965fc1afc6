"""Deprecated aliases for names that were renamed or removed after being released."""

import pkgutil
import warnings
from collections.abc import Callable, Mapping
from typing import Any, Final

RETIRED: Final = "kafkalab.retired"
"""The module that holds definitions kept only for backward compatibility."""

ALIASES: Final = {
    "kafkalab.engine.coordinator.group:java_abs": "kafkalab.engine.coordinator.partitioning:java_abs",
    "kafkalab.engine.coordinator.group:java_hash": "kafkalab.engine.coordinator.partitioning:java_hash",
    "kafkalab.engine.coordinator.transaction:Producer": "kafkalab.engine.coordinator.transaction:ProducerIdAndEpoch",
    "kafkalab.engine.raft:MemoryQuorumStateStore": f"{RETIRED}:MemoryQuorumStateStore",
    "kafkalab.engine.server.node:NodeRunner": "kafkalab.engine.server.node_runner:NodeRunner",
    "kafkalab.simulator.world.world:SimulationFailed": "kafkalab.simulator.world.environment:SimulationFailed",
    "kafkalab.engine.telemetry.hub:Reader": "kafkalab.engine.telemetry.hub:HubSubscription",
    "kafkalab.engine.telemetry.levels:Throttled": "kafkalab.engine.telemetry.levels:ConnectionThrottle",
    "kafkalab.engine.telemetry.requests:AnsweredRequest": f"{RETIRED}:AnsweredRequest",
    "kafkalab.engine.telemetry.requests:unpack_requests": f"{RETIRED}:unpack_requests",
    "kafkalab.analysis.recording.classes:present_layouts": "kafkalab.analysis.recording.classes:current_layouts",
    "kafkalab.lab.data_dir.kafka_folder:tell_of_kafka_node": "kafkalab.lab.data_dir.kafka_folder:log_kafka_node",
    "kafkalab.lab.health:why_out_of_service": "kafkalab.lab.health:why_offline",
    "kafkalab.lab.nodes.starvation:StarvationJudge": "kafkalab.lab.nodes.starvation:StarvationDetector",
    "kafkalab.lab.processes.session_end:session_end_heard": "kafkalab.lab.processes.session_end:handle_session_end",
    "kafkalab.lab.processes.signals:heard_signals": "kafkalab.lab.processes.signals:handle_signals",
    "kafkalab.records.formats:Kind": "kafkalab.records.formats:FormatKind",
    "kafkalab.ui.bridge.programs:Preset": "kafkalab.workload.programs.presets:ProgramPreset",
    "kafkalab.ui.bridge.programs:Program": "kafkalab.workload.programs.program:ClientProgram",
    "kafkalab.ui.bridge.programs:Setting": "kafkalab.workload.programs.settings:ProgramSetting",
}
"""Maps each old name to its current location. The module that defined the old name sets ``__getattr__ = deprecated_names(__name__)``."""


def deprecated_names(module: str, *, lazy: Mapping[str, str] | None = None) -> Callable[[str], Any]:
    """Return a module-level ``__getattr__`` that resolves the module's deprecated names.

    Assign the result inside an ``if not TYPE_CHECKING`` block. Otherwise, mypy accepts any attribute name on that module.

    :param lazy: current names that are imported on first use, each with the module that defines it.
    """

    def find(name: str) -> Any:
        if lazy is not None and name in lazy:
            return pkgutil.resolve_name(f"{lazy[name]}:{name}")
        target = ALIASES.get(f"{module}:{name}")
        if target is None:
            raise AttributeError(f"module {module!r} has no attribute {name!r}")
        advice = "" if target.startswith(RETIRED) else f" Use {target.replace(':', '.')} instead."
        warnings.warn(f"{module}.{name} is deprecated.{advice}", DeprecationWarning, stacklevel=2)
        return pkgutil.resolve_name(target)

    return find


def deprecated_property(name: str, replacement: str) -> property:
    """Return a property that replaces a removed field. The property gets its value from a function in the :data:`RETIRED` module that has
    the same name as the field.
    """

    def get(owner: object) -> Any:
        warnings.warn(f"{type(owner).__name__}.{name} is deprecated. Use {replacement} instead.", DeprecationWarning, stacklevel=2)
        return pkgutil.resolve_name(f"{RETIRED}:{name}")(owner)

    return property(get)
