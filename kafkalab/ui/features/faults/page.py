"""The Faults page: a card for each fault and rule, above the requests that the rules hold."""

from PySide6.QtWidgets import QFrame, QPushButton, QWidget

from kafkalab.ui.features.faults.active import ActiveFault, active_faults
from kafkalab.ui.features.faults.rules.cards import RuleCards
from kafkalab.ui.features.faults.rules.held import HeldPanel
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.changes import ChangeSet
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import caption, visible_lines
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, EmptyState, label, release_focus
from kafkalab.ui.widgets.boxes import STRETCH, hbox, scroll_area, set_background, vbox


class FaultCard(QFrame):
    """Shows a node, network, disk or clock fault, with the button that ends it."""

    def __init__(self, context: WindowContext, fault: ActiveFault) -> None:
        super().__init__()
        self.setProperty("role", "card")
        self.fault = fault
        self.end = QPushButton(caption(fault.button))
        self.end.setMinimumWidth(80)
        self.end.setAccessibleName(tr_message(fault.ending.text(context.cluster.node_name)))
        self.end.setToolTip(visible_lines(tr(fault.ending.command.marks.tip)))
        self.end.clicked.connect(lambda: context.order(fault.ending))
        parts = (label("●", "warn"), label(fault.subject, "strong"), (ElidedLabel(fault.description), 1), self.end)
        hbox(*parts, on=self, margins=(DOCK_PADDING, 6, 8, 6), spacing=10)


class FaultsPage(RuleCards):
    """Shows everything that has been injected. Rules are in the order in which they are evaluated."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self.fault_cards: list[FaultCard] = []
        self._fault_stack = vbox(margins=0, spacing=6)
        self.held = HeldPanel(context, self)
        self.empty = EmptyState("")
        self._list = QWidget()
        vbox(self._fault_stack, self._stack, (self.empty, 100), STRETCH, on=self._list, margins=0, spacing=6)
        self._scroll = scroll_area(self._list)
        vbox((self._scroll, 2), (self.held, 3), on=self, margins=DOCK_PADDING, spacing=6)
        for widget in (self, self._list):
            set_background(widget, "stage")

    def apply(self, changes: ChangeSet) -> None:
        """Refresh on every model update, because the times shown for the held requests keep changing."""
        self._refresh_when_seen()

    def refresh(self) -> None:
        super().refresh()
        context = self._context
        self._show_faults([] if context.hides_diagnoses else active_faults(context.cluster))
        self._show_cards(context.cluster.rules)
        self.held.refresh()
        cards = [*self.fault_cards, *self.cards.values()]
        # The held requests get the height that the cards do not need.
        needed = sum(card.sizeHint().height() + self._stack.spacing() for card in cards)
        self._scroll.setMaximumHeight(needed if context.cluster.held else self.maximumHeight())
        idle = tr("No faults are active. Click “Inject fault…” to kill a broker, cut a link, fill a disk, or fail or hold a request.")
        self.empty.set_sentence(context.why_hidden() or idle)
        self.empty.setVisible(not cards)

    def _show_faults(self, faults: list[ActiveFault]) -> None:
        if faults != [card.fault for card in self.fault_cards]:
            for card in self.fault_cards:
                release_focus(card, self)
                card.hide()
                card.deleteLater()
            self.fault_cards = [FaultCard(self._context, fault) for fault in faults]
            for card in self.fault_cards:
                self._fault_stack.addWidget(card)
        for card in self.fault_cards:
            card.end.setEnabled(not self._context.is_past)
