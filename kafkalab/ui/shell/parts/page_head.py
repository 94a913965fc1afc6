"""The page header, which contains the title, a summary line and buttons. When there is a problem, the header also shows a diagnosis."""

from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QAction, QContextMenuEvent, QGuiApplication
from PySide6.QtWidgets import QBoxLayout, QFrame, QHBoxLayout, QLayout, QMenu, QPushButton, QSizePolicy, QWidget

from kafkalab.common.texts import joined
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.states import MARKS, Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.ranking.brief import brief_sentence
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.terms import join_terms
from kafkalab.ui.theme.eliding import FACT_SEPARATOR, fit_name, fit_whole_facts
from kafkalab.ui.theme.plain_text import caption, visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.actions import SHORT_TITLE, ActionButton, disable_item
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel, announce, label, release_focus, set_role
from kafkalab.ui.widgets.boxes import hbox, vbox

HEIGHT: Final = 50
TEXT_WIDTH_MIN: Final = 480
"""The minimum width of a banner without its button. If there is not enough room, the button moves below the text."""


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """A problem, its cause and how to fix it."""

    headline: str
    cause: str = ""
    actions: tuple[NoticeAction, ...] = ()
    tone: Tone = Tone.WARN
    others: tuple[Diagnosis, ...] = ()
    """Additional problems with the same entity. Only their count is shown at first, and the user can click it to view them."""
    mark: str = "○"
    """The symbol for a tone that has none."""
    entry: Entry | None = field(default=None, compare=False)
    """The entry of the ranked list that this shows. None for a note, which appears only on one page."""
    key: Hashable = None
    """Identifies a note whose headline has a changing count or duration, so that it stays dismissed."""

    @property
    def text(self) -> str:
        # A headline with evidence ends with a place in the code, and has no period.
        has_evidence = self.entry is not None and self.entry.evidence is not None
        return joined((self.headline, self.cause), ". " if has_evidence else " ")

    @property
    def brief(self) -> str:
        """The one sentence that stands for a problem of an application. Empty if the whole text is short enough."""
        if self.entry is None or not (self.entry.findings or self.entry.evidence):
            return ""
        sentence = brief_sentence(self.entry, self.headline)
        return "" if sentence == self.text else sentence

    @classmethod
    def of_entry(cls, entry: Entry, *, names_item: bool = False) -> Diagnosis:
        """:param names_item: whether the text must say which item has the problem, because the page is about something else."""
        headline = entry.sentence if names_item else entry.headline
        return cls(headline, entry.cause, entry.actions, entry.sign.tone, mark=entry.sign.glyph, entry=entry)


class Note(NamedTuple):
    """A remark on a page that holds from a time onward."""

    since_ms: float
    diagnosis: Diagnosis


def _rank(diagnosis: Diagnosis) -> tuple[bool, bool]:
    return diagnosis.tone is not Tone.ERROR, diagnosis.tone is not Tone.WARN


def combine_diagnoses(*diagnoses: Diagnosis | None) -> Diagnosis | None:
    """Return the most severe diagnosis, with the remaining diagnoses attached in order of severity. Of several with the same headline, only
    the most severe is kept, or else the one with the most buttons.
    """
    distinct: dict[str, Diagnosis] = {}
    for found in filter(None, diagnoses):
        for part in (replace(found, others=()), *found.others):
            distinct[part.headline] = min(distinct.get(part.headline, part), part, key=lambda each: (_rank(each), -len(each.actions)))
    ranked = sorted(distinct.values(), key=_rank)
    return replace(ranked[0], others=tuple(ranked[1:])) if ranked else None


@dataclass(frozen=True, slots=True)
class Heading:
    """The contents of a page header."""

    title: str
    facts: Sequence[str] = ()
    diagnosis: Diagnosis | None = None
    """A note that appears only on this page, after the entries of the ranked list."""
    entries: Sequence[Entry] | None = None
    """The entries that the banner shows. None selects those about the page's subject."""


def _clear(layout: QLayout) -> None:
    while (item := layout.takeAt(0)) is not None:
        if (widget := item.widget()) is not None:
            release_focus(widget)
            widget.hide()
            widget.deleteLater()


class PageHead(QWidget):
    """The single-row page header."""

    more_requested = Signal(QPoint)

    def __init__(self) -> None:
        super().__init__()
        self.setFixedHeight(HEIGHT)
        self.title = ElidedLabel("", "page-title", fit_name)
        self.title.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Preferred)
        self.facts = ElidedLabel("", "muted", fit_whole_facts)
        self.more = QPushButton("⋯")
        self.more.setAccessibleName(tr("More actions"))
        self.more.setToolTip(tr("More actions"))
        self.more.clicked.connect(lambda: self.more_requested.emit(self.more.mapToGlobal(self.more.rect().bottomLeft())))
        self._actions: list[QAction] = []
        self._buttons = QHBoxLayout()
        # A long title takes at most two thirds of the room that it shares with the facts.
        row = hbox((self.title, 2), on=self, margins=(DOCK_PADDING, 10, DOCK_PADDING, 4), spacing=8)
        row.addSpacing(4)
        self.lines = vbox(self.facts, margins=0, spacing=0)
        """Has room for one line below the facts. That line hides itself on the pages that it does not concern."""
        row.addLayout(self.lines, 1)
        row.addLayout(self._buttons)
        row.addWidget(self.more)

    def show_heading(self, heading: Heading) -> None:
        """Show the title and summary."""
        if heading.title != self.title.whole_text():
            self.title.set_text(heading.title)
            self.title.updateGeometry()
        self.facts.set_text(join_terms(heading.facts, FACT_SEPARATOR))

    def show_buttons(self, actions: list[QAction], primary: str) -> None:
        """Show buttons for these actions, and highlight the action whose id is ``primary``."""
        if actions == self._actions:
            return
        self._actions = actions
        _clear(self._buttons)
        for action in actions:
            button = ActionButton(action, text=action.property(SHORT_TITLE))
            button.setProperty("role", "primary" if action.objectName() == primary else "")
            self._buttons.addWidget(button)

    def button_of(self, action: str) -> QWidget | None:
        """Return the button for an action id, or None if the page has no such button."""
        names = [candidate.objectName() for candidate in self._actions]
        item = self._buttons.itemAt(names.index(action)) if action in names else None
        return None if item is None else item.widget()


def actions_menu(
    parent: QWidget, actions: Iterable[NoticeAction], take: Callable[[NoticeAction], object], refusal: str, text: str
) -> QMenu:
    """Build a menu with the actions for a problem, and *Copy* for its text.

    :param refusal: why commands are unavailable. Empty if they are available.
    """
    menu = QMenu(parent)
    menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    for action in actions:
        item = menu.addAction(caption(action.label), partial(take, action))
        item.setObjectName(action.action)
        if action.is_command:
            disable_item(menu, item, refusal)
    menu.addAction(tr("Copy"), partial(QGuiApplication.clipboard().setText, text))
    return menu


class DiagnosisBox(QWidget):
    """Shows the worst problem with one button. The counter leads to the next problem, and the context menu has the other actions."""

    action_requested = Signal(object)  # emits a NoticeAction
    dismissed = Signal()
    height_changed = Signal()

    def __init__(self, *, is_dismissible: bool = False) -> None:
        super().__init__()
        self.shown: Diagnosis | None = None
        self.leads_on: Callable[[NoticeAction], bool] = lambda action: True
        """A callback that returns whether this window can open an action's target. If it cannot, no button is shown for the action."""
        self.displayed: Diagnosis | None = None
        """The currently displayed problem, which is either ``shown`` or an entry in ``shown.others``."""
        self._position = 0
        self._refusal = ""
        self.counter = LinkLabel("")
        self.counter.clicked.connect(self._show_next)
        self._shows_details = False
        self.details = LinkLabel("")
        self.details.clicked.connect(self._toggle_details)
        self.dismiss = LinkLabel("✕")
        self.dismiss.setProperty("role", "hint")
        self.dismiss.setObjectName("dismiss")
        self.dismiss.setAccessibleName(tr("Dismiss"))
        self.dismiss.setToolTip(tr("Dismiss"))
        self.dismiss.clicked.connect(self.dismissed)
        self._box = QFrame()
        self._mark = label()
        self._headline = label("", "strong", selectable=True, wrap=True)
        self._cause = label(selectable=True, wrap=True)
        self._buttons = hbox(spacing=10)
        lines = vbox(spacing=2)
        for line in (self._headline, self._cause):
            # Allow the label to shrink, so that a long name without spaces does not widen the window.
            line.setMinimumWidth(1)
            line.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
            line.setContextMenuPolicy(Qt.ContextMenuPolicy.NoContextMenu)
            lines.addWidget(line)
        self._body = hbox((hbox((lines, 1), self.details, spacing=12), 1), self._buttons, spacing=12)
        self._body.setAlignment(self._buttons, Qt.AlignmentFlag.AlignLeft)
        self._row = hbox(
            self._mark, (self._body, 1), self.counter, self.dismiss, on=self._box, margins=(DOCK_PADDING, 7, DOCK_PADDING, 7), spacing=12
        )
        self._is_dismissible = is_dismissible
        vbox(self._box, on=self, margins=(DOCK_PADDING, 6, DOCK_PADDING, 2))
        self.hide()

    def fit_width(self, width: int) -> int:
        """Lay out the text and buttons for the given width, and return the required height."""
        # Qt would not discard the sizes of the previous text and buttons until the next event.
        self._row.activate()
        is_narrow = width - self._buttons.sizeHint().width() < TEXT_WIDTH_MIN
        self._body.setDirection(QBoxLayout.Direction.TopToBottom if is_narrow else QBoxLayout.Direction.LeftToRight)
        self._row.activate()
        return self.heightForWidth(width)

    def show_diagnosis(self, found: Diagnosis | None) -> None:
        """Show the description of a problem, or clear it if ``found`` is None."""
        before, self.shown = self.shown, found
        if found == before:
            return
        if found is None:
            release_focus(self)
        self.setVisible(found is not None)
        if found is None:
            self.displayed = None
            self._shows_details = False
            return
        if before is None:
            announce(self, found.headline)
        # If only the text has changed, keep showing the problem that the user is viewing. Many problem descriptions include a count or
        # duration, so they change constantly.
        if before is None or (before.tone, before.actions, len(before.others)) != (found.tone, found.actions, len(found.others)):
            self._position = 0
        self._display((found, *found.others))

    def _show_next(self) -> None:
        if self.shown is not None:
            problems = (self.shown, *self.shown.others)
            self._position = (self._position + 1) % len(problems)
            self._display(problems)
            announce(self, problems[self._position].headline)

    def _toggle_details(self) -> None:
        if self.shown is not None:
            self._shows_details = not self._shows_details
            self._display((self.shown, *self.shown.others))
            self.height_changed.emit()

    def _display(self, problems: Sequence[Diagnosis]) -> None:
        before, found = self.displayed, problems[self._position]
        self.displayed = found
        self.counter.setVisible(len(problems) > 1)
        self.dismiss.setVisible(self._is_dismissible)
        self.counter.setText(tr("{number} of {total}").format(number=self._position + 1, total=len(problems)) + " ▸")
        following = problems[(self._position + 1) % len(problems)]
        self.counter.setToolTip(visible_lines(tr("Next problem: {problem}").format(problem=following.headline)))
        set_role(self._box, f"diagnosis-{found.tone.value}")
        set_role(self._mark, found.tone.value)
        self._mark.setText(MARKS.get(found.tone, found.mark))
        is_brief = bool(found.brief) and not self._shows_details
        self._headline.setText(found.brief if is_brief else found.headline)
        self._cause.setText(found.cause)
        self._cause.setVisible(bool(found.cause) and not is_brief)
        self.details.setText(tr("Details") + (" ▾" if is_brief else " ▴"))
        self.details.setVisible(bool(found.brief))
        if before is None or found.actions != before.actions:
            _clear(self._buttons)
            for action in self._actions()[:1]:
                button = QPushButton(caption(action.label))
                button.setObjectName(action.action)
                button.clicked.connect(partial(self._choose, action))
                self._buttons.addWidget(button)
                button.show()
            self.disable_commands(self._refusal)

    def _actions(self) -> list[NoticeAction]:
        actions = () if self.displayed is None else self.displayed.actions
        return [action for action in actions if self.leads_on(action)]

    def disable_commands(self, reason: str) -> None:
        """Disable the button if it modifies the cluster, and show ``reason`` as its tooltip. An empty reason enables it again."""
        self._refusal = reason
        for action in self._actions()[:1]:
            if action.is_command and (item := self._buttons.itemAt(0)) is not None and (button := item.widget()) is not None:
                button.setEnabled(not reason)
                button.setToolTip(visible_lines(reason))

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        if self.displayed is not None:
            text = self.displayed.text
            actions_menu(self, self._actions(), self._choose, self._refusal, text).popup(event.globalPos())

    def _choose(self, action: NoticeAction, *_: object) -> None:
        self.action_requested.emit(action)
