"""Makes injected faults and other switches undoable, whether they came from a menu, a dialog or the command palette."""

from collections.abc import Iterator
from typing import Final

from PySide6.QtCore import QObject

from kafkalab.engine.telemetry.levels import LinkState
from kafkalab.ui.bridge.calls import Call, Several, call, party
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult, SubmittedCommand
from kafkalab.ui.bridge.undo import UndoStack
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.faults import CLIENTS
from kafkalab.ui.model.core.states import NodeState

_OPPOSITES: Final = {
    "kill": "restart",
    "stop": "restart",
    "power_loss": "restart",
    "pause": "resume",
    "resume": "pause",
    "break_disk": "heal_disk",
    "fill_disk": "heal_disk",
}
_IMPAIRMENTS: Final = ("delay", "lose", "slow")
_ADDING_RULES: Final = ("add_rule", "break_client")
_OUTAGES: Final = ("kill", "stop", "pause")
"""The commands that Undo never runs without confirmation."""


class FaultUndo(QObject):
    """Tells the undo stack how to restore the state that the cluster had before each fault."""

    def __init__(self, cluster: ClusterModel, gateway: CommandGateway, stack: UndoStack) -> None:
        super().__init__(stack)
        self._cluster = cluster
        self._stack = stack
        gateway.started.connect(self._started)
        gateway.finished.connect(self._finished)

    def _started(self, command: SubmittedCommand) -> None:
        if command.asked is None:
            return
        calls = command.asked.calls if isinstance(command.asked, Several) else [command.asked]
        if not (back := [undo for step in calls for undo in _undo_calls(step, self._cluster)]):
            return
        undo = Several(back, tr("Undo: {change}").format(change=command.text), "; ".join(step.python for step in back))
        outages = [tr_message(step.text(self._cluster.node_name)) for step in back if step.name in _OUTAGES]
        warning = tr("This takes the node down again: {commands}.").format(commands=", ".join(outages)) if outages else ""
        self._stack.make_reversible(command.asked, undo, warning=warning)

    def _finished(self, result: CommandResult) -> None:
        # A rule has no id until it is added, and Redo gives it a new one.
        asked = result.command.asked
        if isinstance(asked, Call) and asked.name in _ADDING_RULES and result.value is not None and asked.values.get("replaces") is None:
            self._stack.make_reversible(asked, call("remove_rule", result.value.id))
            # The later steps may name the old id.
            self._stack.forget_undone()


def _undo_calls(asked: Call, cluster: ClusterModel) -> Iterator[Call]:
    """Yield the calls that would return the cluster to its current state after ``asked`` has run. Yields nothing if ``asked`` has no
    known inverse.
    """
    name, values = asked.name, asked.values
    if name in _OPPOSITES:
        yield call(_OPPOSITES[name], values["node_id"])
    elif name == "restart" and (node := cluster.nodes.get(values["node_id"])) is not None and node.is_down:
        yield call("kill" if node.state is NodeState.KILLED else "stop", node.node_id)
    elif name in ("kill_java", "stop_java"):
        yield call("restart_java", values["program"])
    elif name == "switch_rule":
        yield from (call(name, rule.id, on=rule.is_on) for rule in cluster.rules if rule.id == values["rule_id"])
    elif name == "auto_remove_members":
        yield call(name, on=cluster.removes_exited_members)
    elif name == "wait_at_breakpoints":
        yield call(name, on=cluster.waits_at_breakpoints)
    elif name == "start_schema_registry" and cluster.schema_registry is None:
        yield call("stop_schema_registry")
    elif name == "stop_schema_registry" and cluster.schema_registry is not None:
        yield call("start_schema_registry")
    elif name == "jump_clock":
        yield call(name, values["node_id"], -values["seconds"])
    elif name in ("isolate", "cut", "heal", *_IMPAIRMENTS):
        ends = [CLIENTS if end == party(CLIENTS) else end for end in (values["a"], values["b"]) if end is not None]
        yield from _link_undo_calls(name, ends, cluster)


def _link_undo_calls(name: str, ends: list[int], cluster: ClusterModel) -> Iterator[Call]:
    links = [link for link in cluster.faults.links if all(map(link.touches, ends))]
    if name in _IMPAIRMENTS:
        yield call(name, *map(party, ends), 0)
    elif name != "heal":
        # To undo a network partition, restore each link that it blocked. Skip links that were already down before this command. Restoring
        # such a link even briefly would deliver its buffered data.
        for other in ends[1:] or [node_id for node_id in cluster.nodes if node_id != ends[0]]:
            before = cluster.faults.between(ends[0], other)
            if before is None or not (before.is_cut and before.is_alike):
                yield call("heal", party(ends[0]), party(other))
    for link in links:
        for state in filter(None, (link.forth, link.back)):
            yield from (fault for fault in _faults_of(state) if fault.name == name or name not in _IMPAIRMENTS)


def _faults_of(state: LinkState) -> Iterator[Call]:
    ends = party(state.source), party(state.target)
    if state.is_cut:
        yield call("cut", *ends)
    if state.delay_ms or state.jitter_ms:
        yield call("delay", *ends, state.delay_ms, state.jitter_ms, one_way=True)
    if state.loss:
        yield call("lose", *ends, state.loss, one_way=True)
    if state.bytes_per_second:
        yield call("slow", *ends, state.bytes_per_second, one_way=True)
