"""The actions on the cluster: nodes, sample traffic, and the entries of the command palette.

Menu actions act on the selected thing. Palette entries and notices name the node that they act on.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Final

from PySide6.QtCore import QObject
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QLineEdit

from kafkalab.ui.bridge.calls import COMMANDS, PYTHON_PREFIX, call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.itemmodels.palette import PaletteEntry
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.entities import Node
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.model.notice import NoticeAction
from kafkalab.ui.model.states import NODE_SIGNS, NodeState
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.fault_actions import NODE_KINDS, FaultActions
from kafkalab.ui.shell.stage import CLIENTS
from kafkalab.ui.theme.plain_text import without_mnemonic
from kafkalab.ui.widgets.actions import Action

VERBS: Final = ("kill", "stop", "pause", "restart")
_VERB_TEXTS: Final = {
    "kill": translatable("Kill"),
    "stop": translatable("Stop"),
    "pause": translatable("Pause"),
    "restart": translatable("Restart"),
}


class Commands(QObject):
    """Registers the actions and carries them out, whether a view, a menu, a notice or the palette asks."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        self._cluster, self._gateway, self._selection, self._registry = (
            context.cluster,
            context.gateway,
            context.selection,
            context.registry,
        )
        self._register()
        self.faults = FaultActions(context, self.target)
        context.notice_chosen.connect(self.take_notice_action)
        context.gateway.started.connect(lambda _: self._registry.refresh())
        context.gateway.finished.connect(self._finished)

    def _register(self) -> None:
        add = self._registry.add
        keys = {"kill": "Ctrl+Shift+K", "stop": "Ctrl+Shift+S", "pause": "Ctrl+Shift+P", "restart": "Ctrl+Shift+R"}
        for verb in VERBS:
            add(
                Action(
                    f"node.{verb}",
                    tr(_VERB_TEXTS[verb]),
                    self._on_selected(verb),
                    menu="Faults",
                    on=NODE_KINDS,
                    commands=[verb, "resume"],
                    shortcut=keys[verb],
                    tip=partial(self._verb_tip, verb),
                    why_not=partial(self._why_not_selected, verb),
                    label=partial(self._label, verb),
                    in_palette=False,
                )
            )
        add(
            Action(
                "cluster.restart_down",
                tr("Restart all nodes that are down"),
                self.restart_down,
                on=[LinkKind.CLUSTER],
                menu="Cluster",
                tip=tr("Controllers start first, so that brokers find a quorum."),
                why_not=lambda: "" if self._down() else tr("All nodes are running."),
            )
        )
        add(Action("traffic.start", tr("Start sample traffic"), self.start_traffic, why_not=self._why_no_start, in_palette=False))
        add(
            Action(
                "traffic.toggle",
                tr("Start sample traffic"),
                self.toggle_traffic,
                menu="Clients",
                on=[LinkKind.CLUSTER, CLIENTS, LinkKind.CLIENT, LinkKind.GROUP],
                shortcut="Ctrl+T",
                tip=tr("One producer with keys and a group of three consumers, on topic orders."),
                label=lambda: tr("Stop sample traffic") if self._gateway.workload_running else tr("Start sample traffic"),
                why_not=self._why_no_traffic,
            )
        )
        add(
            Action(
                "bootstrap.copy",
                tr("Copy bootstrap address"),
                self.copy_bootstrap,
                menu="Edit",
                on=[LinkKind.CLUSTER],
                shortcut="Ctrl+Shift+C",
                why_not=lambda: "" if self.bootstrap() else tr("The bootstrap address is not known yet."),
            )
        )

    # --- nodes --------------------------------------------------------------------------------------

    def target(self, link: Link | None) -> Node | None:
        """The node that an action on ``link`` concerns: of a replica its broker, of a partition or the quorum its leader."""
        if link is None:
            return None
        node_id = -1
        match link.kind:
            case LinkKind.NODE | LinkKind.REPLICA:
                node_id = link.node_id
            case LinkKind.PARTITION:
                partition = self._cluster.partition(link.name, link.partition)
                node_id = -1 if partition is None else partition.leader
            case LinkKind.QUORUM:
                node_id = self._cluster.quorum.leader_id
            case _:
                pass
        return self._cluster.nodes.get(node_id)

    def why_not(self, verb: str, node: Node) -> str:
        """Why a node cannot be killed, stopped and so on now; empty when it can."""
        if reason := self._registry.restriction(f"node.{verb}"):
            return reason
        link = node.link
        for command in self._gateway.under_way:
            if command.link == link:
                return tr("In progress: {command}.").format(command=command.text)
        if verb in ("kill", "stop", "pause") and node.is_down:
            return tr("{node} is already {state}.").format(node=node.name, state=NODE_SIGNS[node.state].word)
        return ""

    def act(self, verb: str, node_id: int) -> None:
        """Kill, stop, pause, resume or restart a node."""
        node = self._cluster.nodes.get(node_id)
        if node is None or self.why_not(verb, node):
            return
        if verb == "pause" and node.state is NodeState.PAUSED:
            verb = "resume"
        self._gateway.do(call(verb, node_id))

    def restart_down(self) -> None:
        """Restart all nodes that are down, controllers first."""
        for node in self._down():
            self.act("restart", node.node_id)

    def take_notice_action(self, action: NoticeAction) -> None:
        """Carry out what a notice or a view offers."""
        if action.action in ("restart", "resume"):
            self.act(action.action, action.link.node_id)
        elif action.action == "heal":
            self.faults.heal(action.link)
        elif action.action == "start_workload":
            reason = self._registry.restriction("traffic.start") or self._why_no_start()
            if reason:
                self._context.tell(reason)
            else:
                self.start_traffic()
        elif action.action == "why":
            self._context.explanation_requested.emit(action.link)
        elif action.action == "clients":
            self._show_all_clients()
        else:
            self._context.show_link(action.link)

    def _show_all_clients(self) -> None:
        self._context.show_page(CLIENTS, "all")
        for field in self._context.stage.tab.findChildren(QLineEdit):
            field.clear()

    def _down(self) -> list[Node]:
        return sorted(
            (node for node in self._cluster.nodes.values() if node.is_down), key=lambda node: (not node.is_controller, node.node_id)
        )

    def _on_selected(self, verb: str) -> Callable[[], None]:
        def run() -> None:
            node = self.target(self._selection.link)
            if node is not None:
                self.act(verb, node.node_id)

        return run

    def _why_not_selected(self, verb: str) -> str:
        node = self.target(self._selection.link)
        return tr("Select a broker, a controller or a partition first.") if node is None else self.why_not(verb, node)

    def _label(self, verb: str) -> str:
        node = self.target(self._selection.link)
        if node is None:
            return tr(_VERB_TEXTS[verb])
        link, text = self._selection.link, self._verb_text(verb, node)
        return tr("{action} (leader)").format(action=text) if link is not None and link.kind is LinkKind.PARTITION else text

    def _verb_text(self, verb: str, node: Node) -> str:
        texts = {
            "kill": tr("Kill {node}"),
            "stop": tr("Stop {node}"),
            "restart": tr("Restart {node}"),
            "pause": tr("Resume {node}") if node.state is NodeState.PAUSED else tr("Pause {node}"),
        }
        return texts[verb].format(node=node.name)

    def _verb_tip(self, verb: str) -> str:
        node = self.target(self._selection.link)
        shown = "resume" if verb == "pause" and node is not None and node.state is NodeState.PAUSED else verb
        code = f"lab.{shown}()" if node is None else call(shown, node.node_id).python
        return f"{tr(COMMANDS[shown].marks.tip)} {PYTHON_PREFIX}{code}"

    # --- traffic and addresses ------------------------------------------------------------------------

    def start_traffic(self) -> None:
        """Start the sample traffic unless it runs."""
        if not self._gateway.workload_running:
            self._gateway.start_workload()

    def toggle_traffic(self) -> None:
        """Start or stop the sample traffic."""
        if self._gateway.workload_running:
            self._gateway.stop_workload()
        else:
            self._gateway.start_workload()

    def _why_no_traffic(self) -> str:
        if any(command.name in ("start_workload", "stop_workload") for command in self._gateway.under_way):
            return tr("The sample traffic is starting or stopping.")
        return "" if self.bootstrap() else tr("The cluster is still starting.")

    def _why_no_start(self) -> str:
        return tr("The sample traffic is already running.") if self._gateway.workload_running else self._why_no_traffic()

    def bootstrap(self) -> str:
        """The value for ``bootstrap.servers``."""
        return ",".join(node.address for node in self._cluster.brokers if node.address)

    def copy_bootstrap(self) -> None:
        """Copy the bootstrap address to the clipboard."""
        QGuiApplication.clipboard().setText(self.bootstrap())

    # --- results --------------------------------------------------------------------------------

    def _finished(self, result: CommandResult) -> None:
        if result.command.on_result is None and not self.faults.take_result(result) and not result.ok:
            self._context.tell_failure(result)
        self._registry.refresh()

    # --- the palette --------------------------------------------------------------------------------------

    def palette_entries(self) -> list[PaletteEntry]:
        """All actions, and all things to go to."""
        self._registry.refresh()
        entries: list[PaletteEntry] = []
        for action in self._registry:
            if action.in_palette:
                shown, keys = self._registry[action.id], self._registry.keys_of(action.id)
                reason, kind = "" if shown.isEnabled() else shown.toolTip(), tr(action.menu) or tr("action")
                entries.append(PaletteEntry(without_mnemonic(shown.text()), kind, shown.trigger, keys, reason, action.menu == "Faults"))
        for node in [*self._cluster.brokers, *self._cluster.controllers]:
            for verb in VERBS:
                entries.append(
                    PaletteEntry(
                        self._verb_text(verb, node),
                        tr("Faults"),
                        partial(self.act, verb, node.node_id),
                        reason=self.why_not(verb, node),
                        is_fault=True,
                    )
                )
        if not self._registry.restriction("link.cut"):
            entries += self.faults.palette_entries()
        entries += [self._place(node.name, NODE_SIGNS[node.state].word, node.link) for node in self._cluster.nodes.values()]
        for topic in self._cluster.sorted_topics:
            entries.append(self._place(topic.name, tr("topic"), topic.link))
        for group in self._cluster.groups.values():
            entries.append(self._place(group.group_id, tr("group"), group.link))
        for client in self._cluster.clients.values():
            if client.kind != "group":
                entries.append(self._place(client.title, tr("client"), client.link))
        no_leader = self._cluster.no_leader
        for topic in self._cluster.sorted_topics:
            for partition in topic.sorted_partitions:
                leader = partition.serving_leader
                words = tr("leader {id}").format(id=leader) if leader >= 0 else no_leader.word
                entries.append(self._place(str(partition.topic_partition), tr("partition, {leader}").format(leader=words), partition.link))
        return entries

    def _place(self, title: str, kind: str, link: Link) -> PaletteEntry:
        return PaletteEntry(title, kind, lambda: self._context.show_link(link))
