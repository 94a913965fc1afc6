"""Shows each fault injection rule as a card with a one-sentence description. The Faults page shows all rules, and active rules also appear
above the request list.
"""

from collections.abc import Sequence
from functools import partial
from typing import ClassVar, Final

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QGuiApplication, QHideEvent
from PySide6.QtWidgets import QFrame, QMenu, QPushButton

from kafkalab.engine.telemetry.identity import applications_named
from kafkalab.engine.telemetry.rule_wording import rule_words
from kafkalab.engine.telemetry.rules import Rule, RuleState
from kafkalab.lab.control.as_pytest import as_test, plan_test
from kafkalab.lab.control.as_test import LANGUAGES, as_http_test
from kafkalab.ui.bridge.calls import COMMANDS, call
from kafkalab.ui.features.faults.rules.adding import FAULTS, add_rule
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, LinkLabel, label, set_role
from kafkalab.ui.widgets.boxes import hbox, vbox

BANNERS_MAX: Final = 3


class RuleCard(QFrame):
    """A card that shows a fault injection rule, how often it has fired, and its action buttons."""

    def __init__(self, context: WindowContext, state: RuleState) -> None:
        super().__init__()
        self.setProperty("role", "card")
        self._context = context
        self._state = state
        name = tr("Rule {rule}").format(rule=state.id)
        self.setAccessibleName(name)
        self._sign = label()
        self.sentence = ElidedLabel(tr_message(rule_words(state.rule)))
        self.hits = label("", "muted")
        self.copy = LinkLabel(tr("Copy as a test"))
        self.copy.setToolTip(tr("Copies test code that adds this rule. You can choose the programming language."))
        self.copy.clicked.connect(self._show_language_menu)
        self.edit = LinkLabel(tr("Edit…"))
        self.edit.clicked.connect(self._edit)
        self.switch = QPushButton()
        self.switch.setMinimumWidth(96)
        self.switch.clicked.connect(self._toggle)
        self.remove = QPushButton(tr("Remove"))
        self.remove.setToolTip(visible_lines(tr(COMMANDS["remove_rule"].marks.tip)))
        self.remove.clicked.connect(lambda: context.order(call("remove_rule", state.id)))
        parts = (self._sign, label(name, "strong"), (self.sentence, 1), self.hits, self.edit, self.copy, self.switch, self.remove)
        hbox(*parts, on=self, margins=(DOCK_PADDING, 6, 8, 6), spacing=10)

    def show_state(self, state: RuleState) -> None:
        """Update the counters that are displayed for the fault rule."""
        self._state = state
        for button in (self.edit, self.switch, self.remove):
            button.setEnabled(not self._context.is_past)
        held = sum(request.rule_id == state.id for request in self._context.cluster.held.values())
        self._sign.setText("‖" if held else "●" if state.is_live else "✓" if state.is_spent else "○")
        set_role(self._sign, "warn" if state.is_live or held else "muted")
        set_role(self.sentence, "" if state.is_live or held else "muted")
        words = "" if state.is_live else tr("done") if state.is_spent else tr("off")
        if held:
            words = trn("{n} request held", "{n} requests held", held)
        elif state.is_live and state.rule.hold:
            words = tr("waiting for a request")
        connections = self._context.cluster.connections.values()
        if silenced := sum(connection.level.silenced_by_rule == state.id for connection in connections):
            words = trn("{n} connection is still blocked", "{n} connections are still blocked", silenced)
        self.hits.setText(" · ".join(filter(None, (trn("{n} hit", "{n} hits", state.hits), words))))
        self.hits.setToolTip(visible_lines(trn("{n} request has matched", "{n} requests have matched", state.seen)))
        self.switch.setText(tr("Add again") if state.is_spent else tr("Disable") if state.is_on else tr("Enable"))

    def _toggle(self) -> None:
        state = self._state
        if state.is_spent:
            add_rule(self._context, state.rule)
        else:
            self._context.order(call("switch_rule", state.id, on=not state.is_on))

    def _edit(self) -> None:
        from kafkalab.ui.features.faults.rules.dialog import RuleDialog

        RuleDialog(self._context, self._state.rule, replaces=self._state.id).open()

    def _show_language_menu(self) -> None:
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for language in ("pytest", *LANGUAGES):
            menu.addAction(language, partial(self._copy, language))
        menu.popup(self.copy.mapToGlobal(self.copy.rect().bottomLeft()))

    def _copy(self, language: str) -> None:
        cluster, rule = self._context.cluster, self._state.rule
        brokers = len(cluster.brokers) if rule.from_nodes or rule.node is not None else 1
        writes, reads = _topics_of(cluster, rule)
        used = {rule.topic, *writes, *reads}
        topics = {topic.name: len(topic.partitions) for topic in cluster.sorted_topics if topic.name in used and not topic.internal}
        inputs = (reads - writes).intersection(topics) if reads or writes else None
        if language in LANGUAGES:
            source = as_http_test(language, plan_test([rule], topics, inputs), brokers=brokers)
        else:
            source = as_test([rule], topics=topics, inputs=inputs, brokers=brokers)
        QGuiApplication.clipboard().setText(source)
        text = tr("Copied a {language} test for rule {rule}. Paste the test into a file, then add your client code to the first function.")
        self._context.tell(text.format(language=language, rule=self._state.id))


def _topics_of(cluster: ClusterModel, rule: Rule) -> tuple[set[str], set[str]]:
    """Return (topics written, topics read) for the applications that a fault injection rule matches."""
    writes: set[str] = set()
    reads: set[str] = set()
    named = applications_named(rule.app, cluster.applications) if rule.app else set()
    for application in cluster.applications.values():
        if rule.app:
            is_matched = application.shared_name in named
        else:
            is_matched = rule.client in application.client_ids or rule.group in application.groups
        if is_matched:
            writes.update(application.writes)
            reads.update(application.reads)
    return writes, reads


class RuleCards(StageView):
    """A column of :class:`RuleCard` widgets. The widgets are reused across refreshes, so their buttons keep the focus."""

    PARTS: ClassVar[tuple[Part, ...]] = (Part.RULES, Part.RATES)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._stack = vbox(margins=0, spacing=6)
        self.cards: dict[int, RuleCard] = {}

    def _show_cards(self, states: Sequence[RuleState]) -> None:
        for gone in self.cards.keys() - {state.id for state in states}:
            card = self.cards.pop(gone)
            # Move the keyboard focus out of the rule's widget before removing it. Otherwise, Qt would focus one of the next rule's buttons.
            if card.isAncestorOf(self.window().focusWidget()):
                self.setFocus()
            self._stack.removeWidget(card)
            card.hide()
            card.deleteLater()
        for place, state in enumerate(states):
            if state.id not in self.cards:
                self.cards[state.id] = RuleCard(self._context, state)
                self._stack.insertWidget(place, self.cards[state.id])
            self.cards[state.id].show_state(state)


class RuleBanners(RuleCards):
    """Shows the active fault injection rules. A rule that is no longer active stays visible until the user leaves the page. This lets the
    user see that the rule fired, and keeps the list from jumping.
    """

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self.more = LinkLabel("")
        self.more.clicked.connect(lambda: context.show_page(FAULTS))
        vbox(self._stack, self.more, on=self, margins=0, spacing=4)
        self.refresh()

    def apply(self, changes: ChangeSet) -> None:
        """Refresh even while hidden. The widget hides itself when it is empty, and must reappear when a rule is added."""
        if changes.touches(*self.PARTS):
            self.refresh()

    def refresh(self) -> None:
        super().refresh()
        rules = self._context.cluster.rules
        live = [state for state in rules if state.is_live]
        ended = [state for state in reversed(rules) if not state.is_live and state.id in self.cards and self.isVisible()]
        self._show_cards(sorted([*live, *ended][:BANNERS_MAX], key=rules.index))
        self.more.setText(trn("{n} more rule is active", "{n} more rules are active", max(0, len(live) - BANNERS_MAX)))
        self.more.setVisible(len(live) > BANNERS_MAX)
        # Do not show the widget until it has a parent, because Qt would show it as a top-level window.
        if self.parent() is not None or not self.cards:
            self.setVisible(bool(self.cards))

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        QTimer.singleShot(0, self, self.refresh)
