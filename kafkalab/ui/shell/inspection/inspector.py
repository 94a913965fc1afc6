"""The inspector panel, which shows the properties and action buttons of the selected item, such as a broker or a topic. For a partition,
the panel also predicts whether a Produce request would currently succeed.
"""

from collections.abc import Callable
from typing import Final

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QContextMenuEvent, QGuiApplication, QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QLabel, QMenu, QWidget

from kafkalab.ui.itemmodels.inspected import Fact, Inspection
from kafkalab.ui.itemmodels.inspection import inspect
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.diagnoses.outlook import WriteAnswer
from kafkalab.ui.shell.inspection.fact_row import FactRow
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.terms import with_terms
from kafkalab.ui.theme.eliding import fit_name
from kafkalab.ui.widgets.actions import ActionButton, ActionRegistry
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, EmptyState, FlowLayout, hairline, label, set_role
from kafkalab.ui.widgets.boxes import hbox, scroll_area, set_background, vbox

NOTHING_SELECTED: Final = translatable("Select a broker, partition, topic, group or client to see its details and actions.")
BADGE_GAP_BESIDE: Final = 8
BADGE_GAP_BELOW: Final = 2


class FactList(QWidget):
    """A list of properties. Row widgets are reused."""

    def __init__(self, selection: Selection, act: Callable[[NoticeAction], None]) -> None:
        super().__init__()
        self._selection = selection
        self._act = act
        self._rows: list[FactRow] = []
        self._column = vbox(on=self, margins=0, spacing=0)

    def show_facts(self, facts: list[Fact]) -> None:
        """Replace the displayed properties."""
        while len(self._rows) < len(facts):
            row = FactRow(self._selection, self._act)
            self._rows.append(row)
            self._column.addWidget(row)
        for place, row in enumerate(self._rows):
            if place < len(facts):
                row.show_fact(facts[place])
            if row.isHidden() == (place < len(facts)):
                row.setVisible(place < len(facts))

    def facts(self) -> list[Fact]:
        """The displayed properties."""
        return [row.fact for row in self._rows if not row.isHidden() and row.fact is not None]


class FactSection(QWidget):
    """A titled list of properties below a separator. Hidden while empty."""

    def __init__(self, selection: Selection, act: Callable[[NoticeAction], None]) -> None:
        super().__init__()
        self._title = label("", "strong")
        self._facts = FactList(selection, act)
        column = vbox(hairline(), on=self, margins=(0, 14, 0, 0), spacing=0)
        column.addSpacing(10)
        column.addWidget(self._title)
        column.addSpacing(2)
        column.addWidget(self._facts)

    def show_facts(self, title: str, facts: list[Fact]) -> None:
        """Replace the title and the properties."""
        self.setVisible(bool(facts))
        self._title.setText(title)
        self._facts.show_facts(facts)

    def facts(self) -> list[Fact]:
        """The displayed properties."""
        return self._facts.facts()


class _WriteStatus(QWidget):
    """Shows whether a Produce request to the selected partition would currently succeed with acks=0, acks=1 and acks=all."""

    def __init__(self) -> None:
        super().__init__()
        column = vbox(hairline(), on=self, margins=(0, 10, 0, 0), spacing=0)
        column.addSpacing(10)
        column.addWidget(label(tr("Can a write succeed now?"), "strong"))
        column.addSpacing(4)
        self._answers: list[tuple[QLabel, ElidedLabel]] = []
        for _ in range(3):
            name, answer = label("", "mono-muted"), ElidedLabel("", "ok")
            answer.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
            row = hbox(name, (answer, 1), spacing=10)
            name.setFixedHeight(22)
            column.addLayout(row)
            self._answers.append((name, answer))
        column.addSpacing(8)
        self._note = label("", "muted", wrap=True)
        column.addWidget(self._note)

    def show_answers(self, answers: tuple[WriteAnswer, ...], note: str) -> None:
        for (name, place), answer in zip(self._answers, answers, strict=True):
            name.setText(with_terms("acks=") + str(answer.acks))
            place.set_text(f"{answer.glyph} {answer.text}")
            set_role(place, answer.tone.value)
        self._note.setText(note)
        self.setAccessibleName("; ".join(f"acks={answer.acks}: {answer.text}" for answer in answers))


class _Header(QWidget):
    """Shows the title and the state badge, stacked vertically if they do not fit side by side."""

    def __init__(self) -> None:
        super().__init__()
        self._title = ElidedLabel("", "title", fit_name)
        self._badge = label("", "")
        self._row = QBoxLayout(QBoxLayout.Direction.LeftToRight, self)
        self._row.setContentsMargins(0, 0, 0, 0)
        self._row.setSpacing(BADGE_GAP_BESIDE)
        self._row.addWidget(self._title, 1)
        self._row.addWidget(self._badge)

    def say(self, title: str, badge: str, tone: Tone) -> None:
        self._title.set_text(title)
        if self._badge.text() != badge:
            self._badge.setText(badge)
        set_role(self._badge, tone.value)
        self._arrange()

    def _arrange(self) -> None:
        # Compute the required width independently of the current layout. Otherwise, the header could keep alternating between the
        # side-by-side and stacked layouts.
        wanted = self._title.sizeHint().width() + BADGE_GAP_BESIDE + self._badge.sizeHint().width()
        fits = not self._badge.text() or wanted <= self.width()
        direction = QBoxLayout.Direction.LeftToRight if fits else QBoxLayout.Direction.TopToBottom
        if self._row.direction() is not direction:
            self._row.setDirection(direction)
            self._row.setSpacing(BADGE_GAP_BESIDE if fits else BADGE_GAP_BELOW)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._arrange()


class InspectorPanel(QWidget):
    """Shows the selected entity and updates when the entity changes.

    :param is_on_page: omit the title and buttons, because the page header already has them.
    """

    action_requested = Signal(object)  # emits a NoticeAction
    detail_changed = Signal()

    def __init__(self, cluster: ClusterModel, selection: Selection, registry: ActionRegistry, *, is_on_page: bool = False) -> None:
        super().__init__()
        self.hides_status: Callable[[], bool] = lambda: False
        self._is_on_page = is_on_page
        self._cluster = cluster
        self._selection = selection
        self._registry = registry
        self._actions: list[tuple[str, str]] = []
        set_background(self, "panel")

        self._head = _Header()
        self._facts = FactList(selection, self.action_requested.emit)
        self._writes = _WriteStatus()
        self._more = FactSection(selection, self.action_requested.emit)
        self._metrics = FactSection(selection, self.action_requested.emit)
        self._buttons = FlowLayout()

        self._body = QWidget()
        # Let the content shrink to the dock's width, because there is no horizontal scroll bar.
        self._body.setMinimumWidth(1)
        column = vbox(self._head, on=self._body, margins=(DOCK_PADDING, 2, DOCK_PADDING, DOCK_PADDING), spacing=0)
        self._head.setHidden(is_on_page)
        column.addSpacing(0 if is_on_page else 10)
        column.addWidget(self._facts)
        column.addWidget(self._writes)
        column.addSpacing(16)
        column.addLayout(self._buttons)
        column.addSpacing(14)
        column.addWidget(self._more)
        column.addWidget(self._metrics)
        column.addStretch(1)
        self._scroll = scroll_area(self._body, tr("Properties"))
        self._scroll.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._scroll.setProperty("role", "panel")
        self._body.setProperty("role", "panel")
        self._empty = EmptyState(tr(NOTHING_SELECTED), role="panel")
        self._whole = vbox(self._scroll, self._empty, on=self, margins=0)
        self.setMinimumWidth(220)
        self._shown: Inspection | None = None
        self._detail: QWidget | None = None
        self._added_buttons: dict[LinkKind, list[tuple[str, str]]] = {}
        self._show_empty()

    @property
    def shown(self) -> Inspection | None:
        """The ``Inspection`` that is currently displayed."""
        return self._shown

    @property
    def detail(self) -> QWidget | None:
        """The custom widget that is displayed in place of the selected item's properties."""
        return self._detail

    @property
    def has_detail(self) -> bool:
        """Whether a custom widget is displayed in place of the selected item's properties."""
        return self._detail is not None

    def refresh(self, now_ms: float) -> None:
        """Show the current state of the selected entity."""
        if self._detail is not None:
            return
        link = self._selection.link
        found = inspect(self._cluster, link, now_ms, hides_status=self.hides_status())
        if found is None:
            thing = str(link)[:1].upper() + str(link)[1:]
            has_left = link is not None and link.kind is LinkKind.CLIENT
            gone = tr("{thing} has disconnected or joined a group.") if has_left else tr("{thing} no longer exists.")
            self._empty.set_sentence(tr(NOTHING_SELECTED) if link is None else gone.format(thing=thing))
            self._show_empty()
            return
        if found != self._shown:
            self._show(found)
        if not self._is_on_page:
            self._show_actions([*(self._added_buttons.get(link.kind, ()) if link is not None else ()), *found.actions])

    def _show(self, found: Inspection) -> None:
        self._shown = found
        self._scroll.show()
        self._empty.hide()
        self._head.say(found.title, found.badge, found.badge_tone)
        self._facts.show_facts(found.facts)
        outlook = found.outlook
        self._writes.setVisible(outlook is not None)
        if outlook is not None:
            self._writes.show_answers(outlook.answers, outlook.note)
        self._more.show_facts(found.more_title, found.more)
        self._metrics.show_facts(found.metrics_title, found.metrics)

    def add_button(self, kind: LinkKind, action: str, text: str) -> None:
        """Add an action button that appears whenever an entity of the given kind is selected."""
        self._added_buttons.setdefault(kind, []).append((action, text))

    def show_detail(self, widget: QWidget | None) -> None:
        """Display a custom widget, such as a record's details, in place of the selected item's properties. Pass None to show the properties
        again.
        """
        if self._detail is not None and self._detail is not widget:
            self._detail.hide()
        is_change, self._detail = widget is not self._detail, widget
        if is_change:
            self.detail_changed.emit()
        if widget is None:
            self.refresh(self._cluster.now_ms)
            return
        self._show_empty()
        self._empty.hide()
        if self._whole.indexOf(widget) < 0:
            self._whole.addWidget(widget)
        widget.show()

    def facts(self) -> list[Fact]:
        """The displayed properties."""
        return self._facts.facts() + self._more.facts() + self._metrics.facts()

    def as_text(self) -> str:
        """The displayed title and properties, for the clipboard."""
        return "" if self._shown is None else "\n".join([self._shown.title, *(f"{fact.label}\t{fact.value}" for fact in self.facts())])

    def _show_empty(self) -> None:
        self._shown = None
        self._scroll.hide()
        self._empty.show()

    def _show_actions(self, wanted: list[tuple[str, str]]) -> None:
        offered = [(name, text) for name, text in wanted if name in self._registry and not self._registry.restriction(name)]
        if offered == self._actions:
            return
        self._actions = offered
        while (item := self._buttons.takeAt(0)) is not None:
            widget = item.widget()
            if widget is not None:
                widget.hide()
                widget.deleteLater()
        previous: QWidget = self._scroll
        for name, text in offered:
            button = ActionButton(self._registry[name], text=text or None)
            self._buttons.addWidget(button)
            # Show the button immediately. Qt would otherwise show it later, and the property list would be squeezed for one frame.
            button.show()
            self.setTabOrder(previous, button)
            previous = button

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        if self._shown is None:
            return
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addAction(tr("Copy all details"), lambda: QGuiApplication.clipboard().setText(self.as_text()))
        menu.popup(QPoint(event.globalPos()))
