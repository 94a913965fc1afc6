"""The actions on the cluster: nodes, topics, sample traffic, and the entries of the command palette.

Menu actions act on the selected thing. Palette entries and notices name the node that they act on.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Final, Protocol

from PySide6.QtCore import QObject, Signal
from PySide6.QtGui import QGuiApplication, QKeySequence
from PySide6.QtWidgets import QWidget

from kafkalab.engine.common.config.topic_config import validate_topic_configs
from kafkalab.engine.common.errors import ApiError
from kafkalab.ui.bridge.calls import COMMANDS, PYTHON_PREFIX, call
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult, SubmittedCommand
from kafkalab.ui.itemmodels.palette import PaletteEntry
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.entities import Node
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.model.notice import NoticeAction
from kafkalab.ui.model.states import NODE_SIGNS, NodeState
from kafkalab.ui.shell.dialogs.create_topic import CreateTopicDialog
from kafkalab.ui.shell.dialogs.delete_topic import DeleteTopicDialog
from kafkalab.ui.shell.fault_actions import FaultActions
from kafkalab.ui.shell.questions import Questions
from kafkalab.ui.shell.selection import Selection
from kafkalab.ui.theme.formats import format_bytes, join_names
from kafkalab.ui.theme.plain_text import without_mnemonic
from kafkalab.ui.widgets.actions import ActionRegistry

VERBS: Final = ("kill", "stop", "pause", "restart")
_VERB_TEXTS: Final = {
    "kill": translatable("Kill"),
    "stop": translatable("Stop"),
    "pause": translatable("Pause"),
    "restart": translatable("Restart"),
}


class CommandContext(Protocol):
    """What the commands ask of the window."""

    def widget(self) -> QWidget:
        """The parent for dialogs."""

    def show_link(self, link: Link) -> None:
        """Select a thing, and switch to the view that shows it."""

    def explain(self, link: Link) -> None:
        """Show the latest event of a thing in the timeline."""

    def show_all_clients(self) -> None:
        """Switch to the table of all connections."""

    def shown_topic(self) -> str:
        """The topic of the current view, or an empty string."""

    def tell(self, text: str) -> None:
        """Show a message."""

    def tell_failure(self, result: CommandResult) -> None:
        """Show why a command failed."""


class Commands(QObject):
    """Registers the actions and carries them out, whether a view, a menu, a notice or the palette asks."""

    changed = Signal()

    def __init__(
        self,
        cluster: ClusterModel,
        gateway: CommandGateway,
        selection: Selection,
        registry: ActionRegistry,
        questions: Questions,
        window: CommandContext,
    ) -> None:
        super().__init__(window.widget())
        self._cluster = cluster
        self._gateway = gateway
        self._selection = selection
        self._registry = registry
        self._window = window
        self._create_dialog: CreateTopicDialog | None = None
        self._delete_dialog: DeleteTopicDialog | None = None
        self._waiting: dict[int, CreateTopicDialog | DeleteTopicDialog] = {}
        self._register()
        self.faults = FaultActions(cluster, gateway, selection, registry, window.widget(), self.target, questions)
        questions.add("delete_topic", lambda order: self.ask_for_deletion(order.asked.values["name"]))
        gateway.started.connect(lambda _: self._registry.refresh())
        gateway.finished.connect(self._finished)
        selection.changed.connect(lambda _: self._registry.refresh())

    def _register(self) -> None:
        add = self._registry.add
        keys = {"kill": "Ctrl+Shift+K", "stop": "Ctrl+Shift+S", "pause": "Ctrl+Shift+P", "restart": "Ctrl+Shift+R"}
        for verb in VERBS:
            add(
                f"node.{verb}",
                tr(_VERB_TEXTS[verb]),
                self._on_selected(verb),
                menu="Cluster",
                shortcut=keys[verb],
                tip=lambda verb=verb: self._verb_tip(verb),  # type: ignore[misc]
                why_not=lambda verb=verb: self._why_not_selected(verb),  # type: ignore[misc]
                label=lambda verb=verb: self._label(verb),  # type: ignore[misc]
                in_palette=False,
            )
        add(
            "cluster.restart_down",
            tr("Restart all nodes that are down"),
            self.restart_down,
            menu="Cluster",
            tip=tr("Controllers start first, so that brokers find a quorum."),
            why_not=lambda: "" if self._down() else tr("All nodes are running."),
        )
        add(
            "topic.create",
            tr("Create topic…"),
            self.ask_for_topic,
            menu="Topic",
            shortcut=QKeySequence.StandardKey.New,
            why_not=self._why_no_topic,
        )
        add(
            "topic.delete",
            tr("Delete topic…"),
            self.ask_for_deletion,
            menu="Topic",
            why_not=self._why_no_deletion,
            label=self._delete_label,
        )
        add("traffic.start", tr("Start sample traffic"), self.start_traffic, why_not=self._why_no_start, in_palette=False)
        add(
            "traffic.toggle",
            tr("Start sample traffic"),
            self.toggle_traffic,
            menu="Clients",
            shortcut="Ctrl+T",
            tip=tr("One producer with keys and a group of three consumers, on topic orders."),
            label=lambda: tr("Stop sample traffic") if self._gateway.workload_running else tr("Start sample traffic"),
            why_not=self._why_no_traffic,
        )
        add(
            "bootstrap.copy",
            tr("Copy bootstrap address"),
            self.copy_bootstrap,
            menu="Edit",
            shortcut="Ctrl+Shift+C",
            why_not=lambda: "" if self.bootstrap() else tr("The bootstrap address is not known yet."),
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
                self._window.tell(reason)
            else:
                self.start_traffic()
        elif action.action == "why":
            self._window.explain(action.link)
        elif action.action == "clients":
            self._window.show_all_clients()
        else:
            self._window.show_link(action.link)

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

    # --- topics -------------------------------------------------------------------------------------

    def ask_for_topic(self) -> None:
        """Open the dialog that creates a topic."""
        brokers = sum(node.is_broker and not node.is_down for node in self._cluster.nodes.values())
        dialog = CreateTopicDialog(self._window.widget(), existing=self._cluster.topics.keys(), brokers=brokers, check_configs=config_fault)
        dialog.submitted.connect(lambda name, partitions, factor, configs: self._create(dialog, name, partitions, factor, configs))
        self._create_dialog = dialog
        dialog.open()

    def ask_for_deletion(self, name: str | None = None) -> None:
        """Open the dialog that deletes a topic, by default the selected one."""
        name = self._topic_meant() if name is None else name
        topic = self._cluster.topics.get(name)
        if topic is None:
            self._window.tell(tr("There is no topic {topic}.").format(topic=name))
            return
        partitions = topic.sorted_partitions
        records = sum(max(0, one.log_end_offset - one.log_start_offset) for one in partitions)
        size = sum(replica.size_bytes for one in partitions for replica in one.replicas.values())
        readers = sorted(group.group_id for group in self._cluster.groups.values() if any(tp.topic == name for tp in group.partitions))
        replicas = trn("{n} replica", "{n} replicas", topic.replication_factor)
        consequences = [
            trn("{n} partition with {replicas} each", "{n} partitions with {replicas} each", len(partitions), replicas=replicas),
            trn("{n} record, {size} on disk", "{n} records, {size} on disk", records, size=format_bytes(size)),
        ]
        if readers:
            consequences.append(tr("committed offsets of the groups that read it: {groups}").format(groups=join_names(readers)))
        dialog = DeleteTopicDialog(self._window.widget(), name, consequences)
        dialog.submitted.connect(lambda topic_name: self._wait_for(self._gateway.do(call("delete_topic", topic_name)), dialog))
        self._delete_dialog = dialog
        dialog.open()

    @property
    def create_dialog(self) -> CreateTopicDialog | None:
        """The latest dialog."""
        return self._create_dialog

    @property
    def delete_dialog(self) -> DeleteTopicDialog | None:
        """The latest dialog."""
        return self._delete_dialog

    def _create(self, dialog: CreateTopicDialog, name: str, partitions: int, factor: int, configs: object) -> None:
        assert isinstance(configs, dict)
        self._wait_for(self._gateway.do(call("create_topic", name, partitions, factor, configs)), dialog)

    def _wait_for(self, command: SubmittedCommand, dialog: CreateTopicDialog | DeleteTopicDialog) -> None:
        self._waiting[command.number] = dialog

    def _topic_meant(self) -> str:
        link = self._selection.link
        if link is not None and link.kind in (LinkKind.TOPIC, LinkKind.PARTITION, LinkKind.REPLICA):
            return link.name
        return self._window.shown_topic()

    def _why_no_topic(self) -> str:
        alive = any(node.is_broker and not node.is_down for node in self._cluster.nodes.values())
        return "" if alive else tr("No broker is running.")

    def _why_no_deletion(self) -> str:
        topic = self._cluster.topics.get(self._topic_meant())
        if topic is None:
            return tr("Select a topic first.")
        return tr("{topic} is an internal topic.").format(topic=topic.name) if topic.internal else ""

    def _delete_label(self) -> str:
        name = self._topic_meant()
        return tr("Delete topic {topic}…").format(topic=name) if name in self._cluster.topics else tr("Delete topic…")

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
        dialog = self._waiting.pop(result.command.number, None)
        if result.command.on_result is not None or self.faults.take_result(result):
            pass
        elif dialog is not None:
            if result.ok:
                dialog.accept()
                if result.command.name == "create_topic":
                    self._selection.select(result.command.link)
            else:
                dialog.refused(str(result.failure))
        elif not result.ok:
            self._window.tell_failure(result)
        self._registry.refresh()
        self.changed.emit()

    # --- the palette --------------------------------------------------------------------------------------

    def palette_entries(self) -> list[PaletteEntry]:
        """All actions, and all things to go to."""
        self._registry.refresh()
        entries: list[PaletteEntry] = []
        for registered in self._registry:
            if registered.in_palette:
                action = registered.action
                reason = "" if action.isEnabled() else action.toolTip()
                entries.append(
                    PaletteEntry(
                        without_mnemonic(action.text()),
                        tr(registered.menu) or tr("action"),
                        action.trigger,
                        registered.keys,
                        reason,
                    )
                )
        for node in [*self._cluster.brokers, *self._cluster.controllers]:
            for verb in VERBS:
                entries.append(
                    PaletteEntry(
                        self._verb_text(verb, node),
                        tr("Cluster"),
                        lambda verb=verb, node_id=node.node_id: self.act(verb, node_id),  # type: ignore[misc]
                        reason=self.why_not(verb, node),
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
                words = f"★ {self._cluster.node_name(leader)}" if leader >= 0 else f"{no_leader.glyph} {no_leader.word}"
                entries.append(self._place(str(partition.topic_partition), tr("partition, {leader}").format(leader=words), partition.link))
        return entries

    def _place(self, title: str, kind: str, link: Link) -> PaletteEntry:
        return PaletteEntry(title, kind, lambda: self._window.show_link(link))


def config_fault(configs: Mapping[str, str]) -> str:
    """Kafka's error message for invalid topic configs; empty when they are valid."""
    try:
        validate_topic_configs(configs)
    except ApiError as error:
        return error.message or str(error)
    return ""
