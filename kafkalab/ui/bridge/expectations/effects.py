"""Says which values a cluster command sets. Every command that Undo reverts or sends must be listed in ``_EFFECTS``."""

from collections.abc import Callable, Mapping
from functools import partial
from itertools import product
from typing import Any, Final, NamedTuple

from kafkalab.cluster.acl_input import parse_acl
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.telemetry.levels import LinkState
from kafkalab.engine.telemetry.rules import RuleState
from kafkalab.ui.bridge.calls import Call, Several, party
from kafkalab.ui.bridge.expectations.subjects import AclEntry, Config, Observed, Offset, Replicas, Subject, presence_words
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.faults import CLIENTS, describe_direction, describe_offset, party_name
from kafkalab.ui.model.core.states import NodeState

Values = dict[Subject, Any]

_RUNNING: Final = translatable("running")
_PAUSED: Final = translatable("paused")
_DOWN: Final = translatable("not running")
_NO_FAULT: Final = LinkState(0, 0, is_cut=False, delay_ms=0, jitter_ms=0, loss=0, bytes_per_second=0)
_LINK_FIELDS: Final = {"cut": ("is_cut",), "delay": ("delay_ms", "jitter_ms"), "lose": ("loss",), "slow": ("bytes_per_second",)}
"""The fields of a ``LinkState`` that each kind of network fault sets."""


class _Run(NamedTuple):
    values: Mapping[str, Any]
    cluster: ClusterModel
    before: Mapping[Subject, Any]
    result: Any


class _LinkKey(NamedTuple):
    source: int
    target: int
    fault: str


def effects_of(asked: Call | Several, cluster: ClusterModel, before: Mapping[Subject, Any], result: object = None) -> Values:
    """Return the values that a command sets.

    :param before: the earlier values of the subjects of interest. A command such as ``delete_group`` does not name its subjects.
    :param result: what the command returned.
    """
    effects: Values = {}
    for step in asked.calls if isinstance(asked, Several) else [asked]:
        effects |= _EFFECTS[step.name](_Run(step.values, cluster, before, result))
    return effects


# --- offsets, configs, replicas and ACLs ---------------------------------------------------------


def _partition(name: object) -> TopicPartition:
    topic, _, number = str(name).rpartition("-")
    return TopicPartition(topic, int(number))


def _offsets(group: str, offsets: Mapping[str, Any]) -> Values:
    effects: Values = {}
    for name, given in offsets.items():
        offset = given[0] if isinstance(given, tuple | list) else given
        effects[Offset(group, _partition(name))] = None if offset is None else int(offset)
    return effects


def _configs(run: _Run) -> Values:
    return {Config(run.values.get("name"), name): None if value is None else str(value) for name, value in run.values["config"].items()}


def _replicas(run: _Run) -> Values:
    return {Replicas(_partition(name)): tuple(brokers) for name, brokers in run.values["plan"].items()}


def _acl(is_present: bool, run: _Run) -> Values:
    words = [run.values[name] for name in ("principal", "operation", "resource_type", "resource")]
    try:
        acl = parse_acl(*words, prefixed=run.values["prefixed"], deny=run.values["deny"], host=run.values["host"])
    except ValueError:
        return {}  # The command fails for the same reason.
    return {AclEntry(acl): is_present}


# --- nodes and processes -------------------------------------------------------------------------


def _node(state: str, run: _Run) -> Values:
    node_id = run.values["node_id"]

    def read() -> str | None:
        if (node := run.cluster.nodes.get(node_id)) is None:
            return None
        if node.state is NodeState.PAUSED:
            return _PAUSED
        return _DOWN if node.is_down else _RUNNING

    return {Observed(("node", node_id), run.cluster.node_name(node_id), read, _state_words, lags=True): state}


def _java(state: str, run: _Run) -> Values:
    name = run.values["program"]

    def read() -> str | None:
        if (program := run.cluster.java.by_name.get(name)) is None:
            return None
        return _RUNNING if program.is_alive else _DOWN

    return {Observed(("java", name), name, read, _state_words, lags=True): state}


def _state_words(state: str | None) -> str:
    return presence_words(False) if state is None else tr(state)


def _clock(run: _Run) -> Values:
    node_id = run.values["node_id"]

    def read() -> float:
        node = run.cluster.nodes.get(node_id)
        return 0.0 if node is None else round(node.clock_offset_s, 3)

    name = tr("Clock of {node}").format(node=run.cluster.node_name(node_id))
    clock = Observed(("clock", node_id), name, read, describe_offset, lags=True)
    # A shift is relative. The shift that reverts it is examined first, and leads back to the present offset.
    return {clock: round(run.before[clock] + run.values["seconds"], 3) if clock in run.before else read()}


def _registry(is_on: bool, run: _Run) -> Values:
    return {Observed("registry", tr("Schema registry"), lambda: run.cluster.schema_registry is not None, lags=True): is_on}


def _breakpoint_wait(run: _Run) -> Values:
    return {Observed("breakpoint wait", tr("Wait at breakpoints"), lambda: run.cluster.waits_at_breakpoints, lags=True): run.values["on"]}


def _member_removal(run: _Run) -> Values:
    name = tr("Remove exited members automatically")
    return {Observed("member removal", name, lambda: run.cluster.removes_exited_members, lags=True): run.values["on"]}


# --- rules ---------------------------------------------------------------------------------------


def _rule_state(cluster: ClusterModel, rule_id: int) -> RuleState | None:
    return next((state for state in cluster.rules if state.id == rule_id), None)


def _rule(cluster: ClusterModel, rule_id: int) -> Observed:
    def read() -> str | None:
        return None if (state := _rule_state(cluster, rule_id)) is None else _rule_text(state)

    return Observed(("rule", rule_id), tr("Rule {id}").format(id=rule_id), read, lambda text: text or presence_words(False), lags=True)


def _rule_text(state: RuleState) -> str:
    return " ".join(f"{name}={value}" for name, value in state.rule.arguments.items())


def _added_rule(run: _Run) -> Values:
    # A cluster in this process returns a handle to the state.
    state = run.result if isinstance(run.result, RuleState) else run.result.state
    return {_rule(run.cluster, state.id): _rule_text(state)}


def _rule_switch(run: _Run) -> Values:
    rule_id = run.values["rule_id"]

    def read() -> bool | None:
        return None if (state := _rule_state(run.cluster, rule_id)) is None else state.is_on

    return {Observed(("rule switch", rule_id), tr("Rule {id}").format(id=rule_id), read, lags=True): run.values["on"]}


# --- network links -------------------------------------------------------------------------------


def _link(cluster: ClusterModel, key: _LinkKey) -> Observed:
    def read() -> LinkState:
        link = cluster.faults.between(key.source, key.target)
        state = None if link is None else link.forth if link.a == key.source else link.back
        return _NO_FAULT._replace(**{name: getattr(state or _NO_FAULT, name) for name in _LINK_FIELDS[key.fault]})

    name = " → ".join(party_name(end, cluster.node_name) for end in (key.source, key.target))
    return Observed(key, name, read, lambda state: describe_direction(state) or tr("no fault"), lags=True)


def _directions(run: _Run, *, is_one_way: bool) -> list[tuple[int, int]]:
    """Return the source and target of the traffic that a command affects. A missing endpoint stands for every node."""

    def ends(given: object) -> list[int]:
        if given == party(CLIENTS):
            return [CLIENTS]
        if given is None or given == ZOOKEEPER:
            return [node.node_id for node in run.cluster.nodes.values() if given is None or node.is_zookeeper]
        return [int(str(given))]

    forth = [(source, target) for source, target in product(ends(run.values["a"]), ends(run.values["b"])) if source != target]
    return forth if is_one_way else [*forth, *((target, source) for source, target in forth)]


def _link_fault(fault: str, parameters: tuple[str, ...], run: _Run) -> Values:
    state = _NO_FAULT._replace(**{name: run.values[given] for name, given in zip(_LINK_FIELDS[fault], parameters, strict=True)})
    directions = _directions(run, is_one_way=run.values["one_way"])
    return {_link(run.cluster, _LinkKey(*direction, fault)): state for direction in directions}


def _cut(run: _Run, *, is_one_way: bool) -> Values:
    directions = _directions(run, is_one_way=is_one_way)
    return {_link(run.cluster, _LinkKey(*direction, "cut")): _NO_FAULT._replace(is_cut=True) for direction in directions}


def _heal(run: _Run) -> Values:
    if run.before:
        # Undo restores only the faults that the command heals.
        return dict.fromkeys(run.before, _NO_FAULT)
    directions = _directions(run, is_one_way=False)
    return {_link(run.cluster, _LinkKey(*direction, fault)): _NO_FAULT for direction, fault in product(directions, _LINK_FIELDS)}


_EFFECTS: Final[Mapping[str, Callable[[_Run], Values]]] = {
    "set_offsets": lambda run: _offsets(run.values["group"], run.values["offsets"]),
    "reset_offsets": lambda run: _offsets(run.values["group"], run.result),
    "delete_group": lambda run: dict.fromkeys(run.before),
    **dict.fromkeys(("alter_topic", "alter_brokers"), _configs),
    "move_replicas": _replicas,
    "add_acl": partial(_acl, True),
    "remove_acl": partial(_acl, False),
    **dict.fromkeys(("kill", "stop", "power_loss"), partial(_node, _DOWN)),
    **dict.fromkeys(("restart", "resume"), partial(_node, _RUNNING)),
    "pause": partial(_node, _PAUSED),
    **dict.fromkeys(("kill_java", "stop_java"), partial(_java, _DOWN)),
    "restart_java": partial(_java, _RUNNING),
    # Nodes do not report their disk faults. Undo only heals disks, which is safe in any state.
    **dict.fromkeys(("break_disk", "fill_disk", "heal_disk"), lambda run: {}),
    "jump_clock": _clock,
    "start_schema_registry": partial(_registry, True),
    "stop_schema_registry": partial(_registry, False),
    "auto_remove_members": _member_removal,
    "wait_at_breakpoints": _breakpoint_wait,
    **dict.fromkeys(("add_rule", "break_client"), _added_rule),
    "remove_rule": lambda run: {_rule(run.cluster, run.values["rule_id"]): None},
    "switch_rule": _rule_switch,
    "isolate": partial(_cut, is_one_way=False),
    "cut": partial(_cut, is_one_way=True),
    "delay": partial(_link_fault, "delay", ("ms", "jitter")),
    "lose": partial(_link_fault, "lose", ("probability",)),
    "slow": partial(_link_fault, "slow", ("bytes_per_second",)),
    "heal": _heal,
}
