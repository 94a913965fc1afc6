"""Adds the Faults page and menu. A fault applies to the selected node, and its dialog asks for a node if none is selected. Command palette
entries and buttons in notifications do not ask, because they already specify a node.
"""

from collections.abc import Callable, Iterator
from functools import partial
from typing import Final

from PySide6.QtWidgets import QWidget

from kafkalab.ui.bridge.calls import Call, call, party, tip_of
from kafkalab.ui.features.faults.active import active_faults
from kafkalab.ui.features.faults.isolations import add_isolations, isolation_entries
from kafkalab.ui.features.faults.rules.actions import add_rule_actions
from kafkalab.ui.features.faults.rules.adding import FAULTS
from kafkalab.ui.features.faults.rules.signs import RuleMark
from kafkalab.ui.itemmodels.palette_entry import PaletteEntry
from kafkalab.ui.language import tr, tr_message, translatable, trn
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.states import NODE_SIGNS, NodeState
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.shell.parts.stage import Page
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.actions import Action

MENU: Final = "Faults"
SELECT_NODE: Final = translatable("Select a broker, a controller or a link first.")
_OWN_KINDS: Final = (LinkKind.NODE, LinkKind.QUORUM, LinkKind.ENSEMBLE)
_NODE_KINDS: Final = (*_OWN_KINDS, LinkKind.PARTITION, LinkKind.REPLICA)
"""The kinds of item that the user can select to target a node: the node itself, a partition that it leads, or a replica that it hosts."""
_VERBS: Final = {
    "kill": (translatable("Kill"), translatable("Kill {node}"), "Ctrl+Shift+K"),
    "stop": (translatable("Stop"), translatable("Stop {node}"), "Ctrl+Shift+S"),
    "pause": (translatable("Pause"), translatable("Pause {node}"), "Ctrl+Shift+P"),
    "restart": (translatable("Restart"), translatable("Restart {node}"), "Ctrl+Shift+R"),
}
_FAULTS: Final = (
    ("link.isolate", translatable("Isolate {node}…"), "lab.isolate({})"),
    ("link.cut", translatable("Cut traffic from {node}…"), "lab.cut({}, 2)"),
    ("link.delay", translatable("Add latency on a link to {node}…"), "lab.delay({}, 2, 100)"),
    ("link.slow", translatable("Slow down a link to {node}…"), "lab.slow({}, 2, 10000)"),
    ("link.lose", translatable("Drop packets on a link to {node}…"), "lab.lose({}, 2, 0.1)"),
    ("clock.jump", translatable("Set the clock on {node}…"), "lab.jump_clock({}, 3600)"),
    ("disk.break", translatable("Inject a disk fault on {node}…"), "lab.break_disk({})"),
    ("disk.heal", translatable("Clear disk faults on {node}"), "lab.heal_disk({})"),
    ("node.power_loss", translatable("Cut power to {node}"), "lab.power_loss({})"),
)
"""The fault actions, as (action id, menu text, example Python call)."""


def install(context: WindowContext) -> None:
    """Register the fault injection actions and the handlers for the buttons in notifications. Also add command palette entries for specific
    nodes and network links.
    """
    faults = _Faults(context)
    for verb in _VERBS:
        faults.add_verb(verb)
    for name, text, code in _FAULTS:
        faults.add_fault(name, text, code)
    faults.add_healing()
    add_rule_actions(context)
    _add_page(context)
    context.top_bar.add_mark(RuleMark(context))
    context.palette_sources += [faults.verb_entries, partial(isolation_entries, context)]
    context.submenus[MENU].append(partial(add_isolations, context))
    context.notice_handlers |= {
        "restart": lambda link: faults.act_on("restart", link),
        "resume": lambda link: faults.act_on("resume", link),
        "heal": lambda link: context.gateway.do(_heal_call(link)),
    }


def _add_page(context: WindowContext) -> None:
    cluster = context.cluster

    def page() -> QWidget:
        from kafkalab.ui.features.faults.page import FaultsPage

        return FaultsPage(context)

    def banners() -> QWidget:
        from kafkalab.ui.features.faults.rules.cards import RuleBanners

        return RuleBanners(context)

    def remark() -> str:
        count = len({state.id for state in cluster.rules if state.is_live} | {request.rule_id for request in cluster.held.values()})
        count += 0 if context.hides_diagnoses or tab.why_not() else len(active_faults(cluster))
        return tr("{count} active").format(count=format_count(count)) if count else ""

    def heading() -> Heading:
        order = tr("if several rules match a request, only the first rule that triggers is applied") if len(cluster.rules) > 1 else ""
        return Heading(tr("Faults"), [remark(), trn("{n} rule", "{n} rules", len(cluster.rules)) if cluster.rules else "", order])

    tab = context.add_tab(FAULTS, "all", tr("Faults"), page, order=10)
    tab.why_not = lambda: context.why_not("manage")
    help_page = "commands-and-faults.md#the-faults-page"
    context.add_page(Page(FAULTS, tr("Faults"), heading, order=41, primary="rules.inject", remark=remark, help_page=help_page))
    context.services.requests.banners.append(banners)


def _heal_call(link: Link | None) -> Call:
    """Build the command that heals one network link, all of a node's links, or every link in the cluster."""
    if link is not None and link.kind is LinkKind.LINK:
        return call("heal", party(link.node_id), party(link.other_id))
    return call("heal", link.node_id) if link is not None and link.kind is LinkKind.NODE else call("heal")


def _command_for(verb: str, node: Node | None) -> str:
    return "resume" if verb == "pause" and node is not None and node.state is NodeState.PAUSED else verb


def _verb_text(verb: str, node: Node) -> str:
    return (tr("Resume {node}") if _command_for(verb, node) == "resume" else tr(_VERBS[verb][1])).format(node=node.name)


class _Faults:
    def __init__(self, context: WindowContext) -> None:
        self._context = context
        self._cluster = context.cluster

    def add_verb(self, verb: str) -> None:
        context, (title, text, keys) = self._context, _VERBS[verb]

        def label() -> str:
            if (node := context.node) is None:
                return tr(text).format(node=tr("a node")) + "…"
            is_leader = context.selection.link is not None and context.selection.link.kind is LinkKind.PARTITION
            return tr("{action} (leader)").format(action=_verb_text(verb, node)) if is_leader else _verb_text(verb, node)

        def tip() -> str:
            command = _command_for(verb, node := context.node)
            return tip_of(command, f"lab.{command}({'' if node is None else node.node_id})")

        context.registry.add(
            Action(
                f"node.{verb}",
                tr(title),
                partial(self._run, f"node.{verb}", verb, label),
                menu=MENU,
                bar=MENU,
                order=10,
                on=_NODE_KINDS,
                commands=[verb, "resume"],
                shortcut=keys,
                tip=tip,
                why_not=partial(self._why_not_selected, verb),
                label=label,
                in_palette=False,
            )
        )

    def add_fault(self, name: str, text: str, code: str) -> None:
        command, is_of_link = code.removeprefix("lab.").partition("(")[0], name.startswith("link.")

        def label() -> str:
            if (end := self._subject()) is not None and (is_of_link or end.kind is LinkKind.NODE):
                return tr(text).format(node=self._cluster.node_name(end.node_id))
            return tr(text).format(node=tr("a node")).removesuffix("…") + "…"

        self._context.registry.add(
            Action(
                name,
                tr(text).format(node=tr("a node")),
                partial(self._run, name, command, label),
                menu=MENU,
                order=20 if is_of_link else 60,
                submenu=tr("More faults"),
                on=() if command == "isolate" else (*_OWN_KINDS, LinkKind.LINK) if is_of_link else _OWN_KINDS,
                commands=[command, "fill_disk"] if command == "break_disk" else [command],
                shortcut="Ctrl+Shift+I" if command == "isolate" else None,
                tip=lambda: tip_of(command, code.format(1 if (end := self._subject()) is None else end.node_id)),
                why_not=partial(self._why_not_selected, command),
                label=label,
            )
        )

    def add_healing(self) -> None:
        gateway = self._context.gateway
        self._context.registry.add(
            Action(
                "link.heal",
                tr("Heal"),
                lambda: gateway.do(_heal_call(self._subject())),
                menu=MENU,
                order=90,
                on=(*_NODE_KINDS, LinkKind.LINK),
                commands=["heal"],
                tip=lambda: tip_of("heal", _heal_call(self._subject()).python),
                why_not=self._why_no_heal,
                label=lambda: tr_message(_heal_call(subject).text(self._cluster.node_name)) if (subject := self._subject()) else tr("Heal"),
            ),
            Action(
                "link.heal_all",
                tr("Heal all links"),
                lambda: gateway.do(call("heal")),
                menu=MENU,
                bar=MENU,
                order=90,
                on=[LinkKind.LINK, LinkKind.CLUSTER, FAULTS],
                shortcut="Ctrl+Shift+H",
                tip=tip_of("heal", "lab.heal()"),
                why_not=lambda: "" if self._cluster.faults else tr("There are no network faults."),
                needs="manage",
            ),
        )

    def verb_entries(self) -> Iterator[PaletteEntry]:
        for node in [*self._cluster.brokers, *self._cluster.controllers, *self._cluster.zookeepers]:
            for verb in _VERBS:
                run = partial(self.act_on, verb, node.link)
                yield PaletteEntry(_verb_text(verb, node), tr("Faults"), run, reason=self._why_not(verb, node), is_fault=True)

    def act_on(self, command: str, link: Link) -> None:
        """Run a command on a node if possible. If the command takes arguments other than the node, a dialog asks for them first."""
        node = self._cluster.nodes.get(link.node_id)
        if node is None or self._why_not(command, node):
            return
        if command in (*_VERBS, "resume", "heal_disk", "power_loss"):
            self._context.gateway.do(call(_command_for(command, node), node.node_id))
        else:
            self._ask(command, link)

    def _run(self, name: str, command: str, label: Callable[[], str]) -> None:
        if (link := self._subject()) is not None and (name.startswith("link.") or link.kind is LinkKind.NODE):
            self.act_on(command, link)
        elif nodes := self._eligible_nodes(command):
            self._ask(command, nodes[0].link, label().removesuffix("…"))

    def _ask(self, command: str, link: Link, title: str = "") -> None:
        from kafkalab.ui.features.faults.dialogs import TITLES, LinkFaultDialog, NodeDialog

        if command in TITLES:
            LinkFaultDialog(self._context, command, link.node_id, link.other_id if link.kind is LinkKind.LINK else None).open()
        else:
            NodeDialog(self._context, command, self._eligible_nodes(command), link.node_id, title).open()

    def _subject(self) -> Link | None:
        """Return the target of a fault action: either the selected network link, or the node associated with the selected item."""
        link, node = self._context.selection.link, self._context.node
        return link if link is not None and link.kind is LinkKind.LINK else None if node is None else node.link

    def _eligible_nodes(self, command: str) -> list[Node]:
        nodes = sorted(self._cluster.nodes.values(), key=lambda node: (not node.is_broker, node.node_id))
        return [node for node in nodes if not self._why_not(command, node)]

    def _why_not(self, command: str, node: Node) -> str:
        if command == "power_loss" and node.is_down:
            return tr("{node} is not running.").format(node=node.name)
        if command not in (*_VERBS, "resume"):
            return ""
        if reason := self._context.why_not("manage"):
            return reason
        for other in self._context.gateway.under_way:
            if other.link == node.link:
                return tr("In progress: {command}.").format(command=other.text)
        if command in ("kill", "stop", "pause") and node.is_down:
            return tr("{node} is already {state}.").format(node=node.name, state=NODE_SIGNS[node.state].word)
        return ""

    def _why_not_selected(self, command: str) -> str:
        if (node := self._context.node) is not None:
            return self._why_not(command, node)
        # If the selected partition or quorum has no leader, there is no node to inject the fault into. Do not ask the user to pick a node,
        # because the choices would be unrelated to the selection.
        link = self._context.selection.link
        may_ask = (link is None or link.kind not in _NODE_KINDS) and self._eligible_nodes(command)
        return "" if may_ask else tr("Select a broker, a controller or a partition first.")

    def _why_no_heal(self) -> str:
        if (link := self._subject()) is None:
            return tr(SELECT_NODE)
        if link.kind is LinkKind.LINK:
            return "" if self._cluster.faults.between(link.node_id, link.other_id) is not None else tr("This link has no fault.")
        text = tr("{node} has no network faults.").format(node=self._cluster.node_name(link.node_id))
        return "" if self._cluster.faults.of(link.node_id) else text
