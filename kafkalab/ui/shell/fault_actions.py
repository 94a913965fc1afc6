"""The actions that inject faults, elect leaders, move replicas and change the quorum."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Final

from PySide6.QtCore import QObject

from kafkalab.ui.bridge.calls import COMMANDS, PYTHON_PREFIX, Call, Command, Kind, Several, call, link_of, parse_order, party
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.itemmodels.palette import PaletteEntry
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.entities import Node, Partition
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.dialogs.any_command import AnyCommandDialog
from kafkalab.ui.shell.dialogs.command_dialogs import (
    ALL_OTHERS,
    CUT,
    DELAY,
    ISOLATE,
    LOSE,
    SLOW,
    CommandDialog,
    DiskDialog,
    JumpClockDialog,
    LinkFaultDialog,
    ReassignDialog,
)
from kafkalab.ui.shell.questions import Order
from kafkalab.ui.shell.stage import TOPICS
from kafkalab.ui.widgets.actions import Action

MENU: Final = "Faults"
_PARTITION_KINDS: Final = (LinkKind.PARTITION, LinkKind.REPLICA)
_OWN_KINDS: Final = (LinkKind.NODE, LinkKind.QUORUM)
NODE_KINDS: Final = (*_OWN_KINDS, *_PARTITION_KINDS)
"""The things that stand for a node: itself, or the one that leads or holds them."""
SELECT_NODE: Final = translatable("Select a broker, a controller or a link first.")
SELECT_PARTITION: Final = translatable("Select a partition first.")
PAIRS_OFFERED_MAX: Final = 8
"""With more nodes, the palette offers no single links: there would be hundreds."""

_KINDS: Final = (
    (ISOLATE, "link.isolate", translatable("Isolate {node}…"), "lab.isolate(1)", "Ctrl+Shift+I"),
    (CUT, "link.cut", translatable("Cut traffic from {node}…"), "lab.cut(1, 2)", None),
    (DELAY, "link.delay", translatable("Delay a link of {node}…"), "lab.delay(1, 2, 100)", None),
    (SLOW, "link.slow", translatable("Slow down a link of {node}…"), "lab.slow(1, 2, 10000)", None),
    (LOSE, "link.lose", translatable("Lose packets on a link of {node}…"), "lab.lose(1, 2, 0.1)", None),
)


def _tip(name: str, code: str) -> str:
    """What a command does, and the same in Python."""
    return f"{tr(COMMANDS[name].marks.tip)} {PYTHON_PREFIX}{code}"


class FaultActions(QObject):
    """Registers the actions and carries them out, after a dialog where arguments are needed."""

    def __init__(self, context: WindowContext, target: Callable[[Link | None], Node | None]) -> None:
        super().__init__(context)
        self._cluster, self._gateway, self._selection = context.cluster, context.gateway, context.selection
        self._window, self._registry, self._questions = context.window, context.registry, context.questions
        self._target = target
        self._waiting: dict[int, CommandDialog] = {}
        self._dialog: CommandDialog | None = None
        self._register()

    @property
    def dialog(self) -> CommandDialog | None:
        """The latest dialog."""
        return self._dialog

    # --- registration --------------------------------------------------------------------------------

    def _register(self) -> None:
        add = self._registry.add
        for kind, name, text, code, shortcut in _KINDS:
            add(
                Action(
                    name,
                    self._label(tr(text)),
                    partial(self.ask, kind),
                    menu=MENU,
                    on=() if kind == ISOLATE else (*_OWN_KINDS, LinkKind.LINK),
                    commands=[kind],
                    shortcut=shortcut,
                    tip=partial(self._link_tip, kind, code),
                    why_not=lambda: "" if self._ends() is not None else tr(SELECT_NODE),
                    label=partial(self._label, tr(text)),
                )
            )
        for name, text, act, example in (
            ("clock.jump", tr("Set the clock of {node}…"), self.ask_for_jump, ("jump_clock", 3600)),
            ("disk.break", tr("Break the disk of {node}…"), self.ask_for_disk, ("break_disk",)),
            ("disk.heal", tr("Heal the disk of {node}"), partial(self._do_to_node, "heal_disk"), ("heal_disk",)),
            ("node.power_loss", tr("Cut the power of {node}"), partial(self._do_to_node, "power_loss"), ("power_loss",)),
        ):
            why_not = self._why_no_power_loss if name == "node.power_loss" else self._why_no_node
            tip, label = partial(self._node_tip, *example), partial(self._label, text)
            commands = [example[0], "fill_disk"] if name == "disk.break" else [example[0]]
            add(Action(name, label(), act, menu=MENU, on=_OWN_KINDS, commands=commands, tip=tip, why_not=why_not, label=label))
        add(
            Action(
                "link.heal",
                tr("Heal"),
                self.heal_selected,
                on=(*NODE_KINDS, LinkKind.LINK),
                commands=["heal"],
                menu=MENU,
                tip=lambda: _tip("heal", self._healing().python),
                why_not=self._why_no_heal,
                label=lambda: tr_message(self._healing().text(self._cluster.node_name)) if self._ends() is not None else tr("Heal"),
            )
        )
        add(
            Action(
                "link.heal_all",
                tr("Heal all links"),
                lambda: self.do(call("heal")),
                menu=MENU,
                on=[LinkKind.LINK, LinkKind.CLUSTER],
                shortcut="Ctrl+Shift+H",
                tip=_tip("heal", "lab.heal()"),
                why_not=lambda: "" if self._cluster.faults else tr("No link has a fault."),
            )
        )
        add(
            Action(
                "quorum.add",
                tr("Add controller"),
                lambda: self.do(call("add_controller")),
                on=(*_OWN_KINDS, LinkKind.CLUSTER),
                commands=["add_controller"],
                menu="Cluster",
                tip=_tip("add_controller", "lab.add_controller()"),
                why_not=lambda: "" if self._cluster.quorum.leader_id >= 0 else tr("The quorum has no leader."),
            )
        )
        add(
            Action(
                "quorum.remove",
                tr("Remove controller"),
                self._remove_selected,
                menu="Node",
                on=_OWN_KINDS,
                commands=["remove_controller"],
                destroys=True,
                tip=lambda: _tip("remove_controller", f"lab.remove_controller({self._node_meant(103)})"),
                why_not=self._why_no_removal,
                label=lambda: tr("Remove controller") if self._why_no_removal() else self._label(tr("Remove {node}")),
            )
        )
        add(
            Action(
                "cluster.elect",
                tr("Elect preferred leaders"),
                lambda: self.do(call("elect_leaders")),
                on=[LinkKind.CLUSTER, TOPICS],
                commands=["elect_leaders"],
                menu="Cluster",
                tip=tr("Makes the first replica of each partition its leader, if it is in sync.") + f" {PYTHON_PREFIX}lab.elect_leaders()",
                why_not=lambda: "" if self._cluster.topics else tr("There are no partitions yet."),
            )
        )
        for unclean in (False, True):
            add(
                Action(
                    "partition.elect_unclean" if unclean else "partition.elect",
                    tr("Elect any leader (unclean)") if unclean else tr("Elect preferred leader"),
                    partial(self._elect_selected, unclean),
                    menu="Topic",
                    on=_PARTITION_KINDS,
                    destroys=unclean,
                    tip=partial(self._election_tip, unclean),
                    why_not=partial(self._why_no_election, unclean),
                    label=partial(self._election_label, unclean),
                )
            )
        add(
            Action(
                "partition.reassign",
                tr("Move replicas…"),
                self.ask_for_replicas,
                on=_PARTITION_KINDS,
                commands=["reassign"],
                menu="Topic",
                tip=lambda: _tip("reassign", self._move_code()),
                why_not=lambda: "" if self._partition() is not None else tr(SELECT_PARTITION),
                label=lambda: tr("Move replicas of {partition}…").format(partition=self._partition_name()),
            )
        )
        add(
            Action(
                "partition.reassign_back",
                tr("Cancel move"),
                self._take_back,
                on=_PARTITION_KINDS,
                menu="Topic",
                tip=tr("Removes the replicas that were being added, and keeps those that were being removed."),
                why_not=self._why_not_back,
            )
        )

    def add_other_commands(self) -> None:
        """Give each command that no action carries out an action that asks for its arguments."""
        offered = {name for action in self._registry for name in action.commands}
        for one in COMMANDS.values():
            if one.name not in offered:
                self._registry.add(
                    Action(
                        f"command.{one.name}",
                        f"{tr_message(one.title)}…",
                        partial(self.ask_for_arguments, one),
                        menu=one.marks.menu,
                        on={"Topic": [LinkKind.TOPIC], "Group": [LinkKind.GROUP]}.get(one.marks.menu, []),
                        commands=[one.name],
                        tip=_tip(one.name, f"lab.{one.name}(…)"),
                    )
                )

    def _node_tip(self, name: str, *more: object) -> str:
        return _tip(name, f"lab.{name}({', '.join(map(str, (self._node_meant(1), *more)))})")

    def isolations(self, node_id: int) -> list[Call | Several]:
        """The offered isolations of a node: from all other nodes, from all of a kind, from clients, and from each node."""
        others = [other for other in sorted(self._cluster.nodes) if other != node_id]
        found: list[Call | Several] = [call("isolate", node_id)] if others else []
        for nodes, from_all, from_others in (
            (self._cluster.controllers, tr("Isolate {node} from the controllers"), tr("Isolate {node} from the other controllers")),
            (self._cluster.brokers, tr("Isolate {node} from the brokers"), tr("Isolate {node} from the other brokers")),
        ):
            ids = [node.node_id for node in nodes if node.node_id != node_id]
            # A kind with one node, or with all other nodes, has a row already.
            if 1 < len(ids) < len(others):
                words = (from_others if len(ids) < len(nodes) else from_all).format(node=self._cluster.node_name(node_id))
                code = f"for node in {ids}: lab.isolate({node_id}, node)"
                found.append(Several([call("isolate", node_id, other) for other in ids], words, code))
        return [*found, call("isolate", node_id, "clients"), *(call("isolate", node_id, other) for other in others)]

    def palette_entries(self) -> list[PaletteEntry]:
        """Entries for isolating and healing particular links. The palette takes all else from the registry."""
        nodes = sorted(self._cluster.nodes)
        few = len(nodes) <= PAIRS_OFFERED_MAX
        offered = [one for node_id in nodes for one in self.isolations(node_id) if few or link_of(one).other_id < 0]
        offered += [call("heal", party(link.a), party(link.b)) for link in self._cluster.faults.links]
        name_of = self._cluster.node_name
        return [PaletteEntry(tr_message(one.text(name_of)), one.python, partial(self.do, one), is_fault=True) for one in offered]

    def typed_entry(self, text: str) -> PaletteEntry | None:
        """An entry for a complete order such as ``delay 1 2 100``; None if ``text`` is not one."""
        try:
            typed = parse_order(text)
        except ValueError:
            return None
        return PaletteEntry(tr_message(typed.text(self._cluster.node_name)), typed.python, partial(self._ask_and_do, typed))

    def _ask_and_do(self, asked: Call) -> None:
        self._questions.carry_out(Order(asked, partial(self.do, asked)))

    # --- execution -----------------------------------------------------------------------------------------

    def do(self, asked: Call | Several) -> None:
        """Carry out a command at once."""
        self._gateway.do(asked)

    def heal(self, link: Link) -> None:
        """Heal a link, all links of a node, or all links."""
        if link.kind is LinkKind.LINK:
            self.do(call("heal", party(link.node_id), party(link.other_id)))
        elif link.kind is LinkKind.NODE:
            self.do(call("heal", link.node_id))
        else:
            self.do(call("heal"))

    def heal_selected(self) -> None:
        """Heal the selected link, or all links of the selected node."""
        if not self._why_no_heal():
            self.do(self._healing())

    def ask(self, kind: str) -> None:
        """Open the dialog for a fault of a link."""
        ends = self._ends()
        if ends is None:
            return
        self._open(LinkFaultDialog(self._window, kind, self._parties(), *ends))

    def ask_for_arguments(self, command: Command) -> None:
        """Open the general dialog for a command, with the selected thing filled in."""
        link = self._selection.link
        node = self._target(link)
        node = node or next(iter(self._cluster.brokers), None)
        given: dict[str, object] = {}
        for one in command.parameters:
            if one.kind in (Kind.NODE, Kind.PARTY) and node is not None:
                given.setdefault(one.name, node.node_id)
            elif one.name in ("name", "topic") and link is not None and link.kind in (LinkKind.TOPIC, LinkKind.PARTITION, LinkKind.REPLICA):
                given[one.name] = link.name
        self._open(AnyCommandDialog(self._window, command, self._parties(), given))

    def _parties(self) -> list[tuple[int, str]]:
        parties = [(node.node_id, node.name) for node in [*self._cluster.controllers, *self._cluster.brokers]]
        return list(dict.fromkeys(parties))

    def ask_for_jump(self) -> None:
        """Open the dialog that sets a node's clock."""
        node = self._target(self._selection.link)
        if node is not None:
            self._open(JumpClockDialog(self._window, node.node_id, node.name, node.clock_offset_s))

    def ask_for_disk(self) -> None:
        """Open the dialog that breaks a node's disk."""
        node = self._target(self._selection.link)
        if node is not None:
            self._open(DiskDialog(self._window, node.node_id, node.name))

    def _do_to_node(self, name: str) -> None:
        node = self._target(self._selection.link)
        if node is not None:
            self.do(call(name, node.node_id))

    def _why_no_node(self) -> str:
        return "" if self._target(self._selection.link) is not None else tr(SELECT_NODE)

    def _why_no_power_loss(self) -> str:
        node = self._target(self._selection.link)
        return tr(SELECT_NODE) if node is None else tr("{node} is not running.").format(node=node.name) if node.is_down else ""

    def ask_for_replicas(self) -> None:
        """Open the dialog that moves a partition's replicas."""
        partition = self._partition()
        if partition is not None:
            target = [one for one in partition.replica_ids if one not in partition.removing]
            brokers = [node.node_id for node in self._cluster.brokers]
            self._open(ReassignDialog(self._window, partition.topic, partition.partition, target, brokers))

    def take_result(self, result: CommandResult) -> bool:
        """Hand a result to the dialog that waits for it. False when there is none."""
        dialog = self._waiting.pop(result.command.number, None)
        if dialog is None:
            return False
        if result.ok:
            dialog.accept()
        else:
            dialog.refused(str(result.failure))
        return True

    def _open(self, dialog: CommandDialog) -> None:
        def send(asked: Call) -> None:
            # The user may have cancelled while the question was prepared.
            if dialog.isVisible():
                self._waiting[self._gateway.do(asked).number] = dialog

        self._dialog = dialog
        dialog.submitted.connect(lambda asked: self._questions.carry_out(Order(asked, partial(send, asked), dialog.accept)))
        dialog.open()

    def _remove_selected(self) -> None:
        if not self._why_no_removal():
            self.do(call("remove_controller", self._node_meant(-1)))

    def _why_no_removal(self) -> str:
        node = self._target(self._selection.link)
        if node is None or not node.is_controller:
            return tr("Select a controller first.")
        if node.is_broker:
            return tr("{node} is also a broker.").format(node=node.name)
        if self._cluster.quorum.leader_id < 0:
            return tr("The quorum has no leader.")
        return "" if len(self._cluster.controllers) > 1 else tr("It is the only controller.")

    def _elect_selected(self, unclean: bool) -> None:
        partition = self._partition()
        if partition is not None:
            self._ask_and_do(call("elect_leaders", partition.topic, partition.partition, unclean=unclean))

    def _take_back(self) -> None:
        partition = self._partition()
        if partition is not None and partition.is_moving:
            self.do(call("reassign", partition.topic, partition.partition, None))

    # --- the selected thing ------------------------------------------------------------------------------------

    def _ends(self) -> tuple[int, int] | None:
        """The ends of the selected link, or the selected node and :data:`ALL_OTHERS`."""
        link = self._selection.link
        if link is not None and link.kind is LinkKind.LINK:
            return link.node_id, link.other_id
        node = self._target(link)
        return None if node is None else (node.node_id, ALL_OTHERS)

    def _node_meant(self, otherwise: int) -> int:
        node = self._target(self._selection.link)
        return otherwise if node is None else node.node_id

    def _label(self, text: str) -> str:
        ends = self._ends()
        return text.format(node=tr("a node") if ends is None else self._cluster.node_name(ends[0]))

    def _link_tip(self, kind: str, code: str) -> str:
        ends = self._ends()
        if ends is not None:
            code = code.replace("1", str(ends[0]), 1) if ends[0] >= 0 else code
        return _tip(kind, code)

    def _healing(self) -> Call:
        ends = self._ends()
        if ends is None:
            return call("heal")
        return call("heal", party(ends[0])) if ends[1] == ALL_OTHERS else call("heal", party(ends[0]), party(ends[1]))

    def _why_no_heal(self) -> str:
        ends = self._ends()
        if ends is None:
            return tr(SELECT_NODE)
        if ends[1] == ALL_OTHERS:
            return "" if self._cluster.faults.of(ends[0]) else self._label(tr("The links of {node} have no faults."))
        return "" if self._cluster.faults.between(*ends) is not None else tr("This link has no fault.")

    def _partition(self) -> Partition | None:
        link = self._selection.link
        if link is None or link.topic_partition is None:
            return None
        return self._cluster.partition(link.name, link.partition)

    def _partition_name(self) -> str:
        partition = self._partition()
        return tr("a partition") if partition is None else str(partition.topic_partition)

    def _move_code(self) -> str:
        partition = self._partition()
        if partition is None:
            return call("reassign", "orders", 0, [2, 3, 1]).python
        return call("reassign", partition.topic, partition.partition, partition.replica_ids).python

    def _election_label(self, unclean: bool) -> str:
        text = tr("Elect any leader of {partition} (unclean)") if unclean else tr("Elect preferred leader of {partition}")
        return text.format(partition=self._partition_name())

    def _election_tip(self, unclean: bool) -> str:
        partition = self._partition()
        topic, number = ("orders", 0) if partition is None else (partition.topic, partition.partition)
        code = call("elect_leaders", topic, number, unclean=unclean).python
        words = (
            tr("Makes any live replica the leader. Records that it lacks are lost.")
            if unclean
            else tr("Makes the first replica the leader, if it is in sync.")
        )
        return f"{words} {PYTHON_PREFIX}{code}"

    def _why_no_election(self, unclean: bool) -> str:
        partition = self._partition()
        if partition is None:
            return tr(SELECT_PARTITION)
        if unclean:
            return (
                ""
                if partition.leader < 0
                else tr("Broker {id} leads. Unclean elections are for partitions without a leader.").format(id=partition.leader)
            )
        preferred = partition.replica_ids[0] if partition.replica_ids else -1
        return "" if partition.leader != preferred else tr("Broker {id}, the preferred leader, already leads.").format(id=preferred)

    def _why_not_back(self) -> str:
        partition = self._partition()
        if partition is None:
            return tr(SELECT_PARTITION)
        return (
            ""
            if partition.is_moving
            else tr("The replicas of {partition} are not being moved.").format(partition=partition.topic_partition)
        )
