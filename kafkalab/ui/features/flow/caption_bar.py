"""The bar of constant height at the top of the Flow page. It shows one caption and at most one button."""

from collections.abc import Callable, Sequence, Set
from typing import Final

from PySide6.QtCore import QRectF
from PySide6.QtGui import QContextMenuEvent, QPaintEvent, QShowEvent
from PySide6.QtWidgets import QFrame, QPushButton, QWidget

from kafkalab.ui.features.flow.caption import Caption, CaptionKind, Subject
from kafkalab.ui.features.flow.caption_order import captions_of, lesson_caption, withheld
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import MARKS, HealthLevel, Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.ranking.of_cluster import OUTAGE
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Diagnosis, actions_menu
from kafkalab.ui.shell.parts.stage import FLOW
from kafkalab.ui.theme import plain_text, tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.widgets.basic import LinkLabel, announce, release_focus, set_role
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.painting import LEFT, draw_text, text_width, two_lines

LINE_HEIGHT: Final = 18
TIGHT_LINE_HEIGHT: Final = 13
BOX_HEIGHT: Final = 2 * LINE_HEIGHT + 6
_URGENT_PARTS: Final = (Part.NODES, Part.QUORUM, Part.PARTITIONS, Part.TOPICS, Part.FAULTS, Part.GROUPS)
"""The caption follows these changes in the same frame as the diagram."""
_TRAFFIC_PARTS: Final = frozenset({Part.RATES, Part.CONNECTIONS, Part.QUORUM_OFFSETS, Part.REPLICAS, Part.LAG, Part.LEDGER, Part.STATUSES})
CALM_INTERVAL_MS: Final = 1_000
"""While there is no problem, traffic alone updates the caption at most this often."""


class _Sentence(QWidget):
    """Paints up to three lines of text. Unlike a label, it never causes a new layout."""

    def __init__(self) -> None:
        super().__init__()
        self.text = ""

    def paintEvent(self, event: QPaintEvent) -> None:
        text = plain_text.visible(self.text)
        line_height = LINE_HEIGHT
        for size in (tokens.FONT_PROSE_PX, tokens.FONT_UI_PX, tokens.FONT_SECONDARY_PX):
            font = ui_font(size)
            lines = [line for line in two_lines(text, font, self.width()) if line]
            if not lines or text_width(lines[-1], font) <= self.width():
                break
        else:
            lines[-1:] = filter(None, two_lines(lines[-1], font, self.width()))
            line_height = TIGHT_LINE_HEIGHT
        top = (self.height() - len(lines) * line_height) / 2
        color = self.palette().color(self.foregroundRole()).name()
        with Painter(self) as painter:
            for number, line in enumerate(lines):
                draw_text(painter, QRectF(0, top + number * line_height, self.width(), line_height), line, font, color, LEFT)


class CaptionBar(QWidget):
    """Says what is happening. If several captions apply, a counter leads to the next one. The context menu has all of a caption's actions.

    :param topics: returns the topics in the topic diagram, or none for the graph of all topics.
    :param focus: returns the items whose neighborhood is displayed. If there are any, the findings of other items are left out.
    :param is_limited: returns whether a lesson limits the diagram's controls.
    """

    def __init__(
        self, context: WindowContext, topics: Callable[[], Sequence[str]], focus: Callable[[], Set[Link]], is_limited: Callable[[], bool]
    ) -> None:
        super().__init__()
        self._context = context
        self._topics = topics
        self._focus = focus
        self._is_limited = is_limited
        self._captions: list[Caption] = []
        self._position = 0
        self._refreshed_at_ms = 0.0
        self._action: NoticeAction | None = None
        self.shown: Caption | None = None
        self._sentence = _Sentence()
        self.counter = LinkLabel("")
        self.button = QPushButton()
        self._box = QFrame()
        self._box.setFixedHeight(BOX_HEIGHT)
        hbox((self._sentence, 1), self.counter, self.button, on=self._box, margins=(tokens.DOCK_PADDING, 0, 8, 0), spacing=12)
        vbox(self._box, on=self, margins=(tokens.DOCK_PADDING, 6, tokens.DOCK_PADDING, 0))
        self.setFixedHeight(BOX_HEIGHT + 6)
        self.counter.clicked.connect(self._show_next)
        self.button.clicked.connect(self._press)
        context.frame_changed.connect(self._follow_frame)
        context.changed.connect(self._follow_change)
        for signal in (context.moment_changed, context.hiding_changed, context.stage.refresh_requested):
            signal.connect(self.refresh)

    def captions(self, topics: Sequence[str] | None = None, *, has_contents: bool = True) -> list[Caption]:
        """Return the captions for the displayed time, starting with the most important one."""
        context = self._context
        if context.hides_diagnoses or context.hides_event_line:
            return [withheld()]
        subject = Subject(
            context.cluster,
            self._topics() if topics is None else topics,
            context.player.at_ms if context.is_past else context.cluster.now_ms,
        )
        if self._is_in_lesson_step:
            return [lesson_caption(subject)]
        return captions_of(subject, self._diagnoses(self._focus() if topics is None else set(), has_contents=has_contents))

    @property
    def _is_in_lesson_step(self) -> bool:
        return self._context.hides_banner or self._is_limited()

    def _diagnoses(self, focus: Set[Link], *, has_contents: bool) -> list[Caption]:
        """Return what a banner would show on this page, except for the cluster's notice, which the caption's rules replace."""
        context = self._context
        page = context.stage.pages[FLOW]
        found = context.banner_of(page, page.heading())
        parts = () if found is None else (found, *found.others)
        if focus:
            parts = tuple(each for each in parts if each.entry is None or focus & (each.entry.marked | each.entry.pages))
        return [
            Caption(
                CaptionKind.DIAGNOSIS,
                _text_of(each, has_contents=has_contents),
                each.tone,
                each.actions,
                frozenset() if each.entry is None else each.entry.marked,
            )
            for each in parts
            if each.entry is None or each.entry.key != OUTAGE
        ]

    def refresh(self) -> None:
        if not self.isVisible():
            return
        self._refreshed_at_ms = self._context.cluster.now_ms
        captions = self.captions()
        if [(each.kind, each.actions) for each in captions] != [(each.kind, each.actions) for each in self._captions]:
            self._position = 0
        self._captions = captions
        self._display()

    def _follow_frame(self, changes: ChangeSet) -> None:
        is_counting_down = self.shown is not None and self.shown.kind in (CaptionKind.SILENT_BROKER, CaptionKind.SILENT_MEMBER)
        if changes.touches(*_URGENT_PARTS) or (is_counting_down and Part.RATES in changes):
            self.refresh()

    def _follow_change(self, changes: ChangeSet) -> None:
        is_calm = changes.parts <= _TRAFFIC_PARTS and not any(caption.tone in MARKS for caption in self._captions)
        if not is_calm or self._context.cluster.now_ms - self._refreshed_at_ms >= CALM_INTERVAL_MS:
            self.refresh()

    def _show_next(self) -> None:
        self._position = (self._position + 1) % len(self._captions)
        self._display()

    def _display(self) -> None:
        caption = self._captions[self._position]
        if caption != self.shown:
            if self.shown is not None and caption.kind is not self.shown.kind:
                announce(self, caption.text)
            self.shown = caption
            self._sentence.text = f"{MARKS[caption.tone]}  {caption.text}" if caption.tone in MARKS else caption.text
            self._sentence.setAccessibleName(caption.text)
            self._sentence.setToolTip(plain_text.visible_lines(caption.text))
            self._sentence.update()
            set_role(self._box, f"diagnosis-{caption.tone.value if caption.tone in MARKS else Tone.MUTED.value}")
        self.counter.setText(tr("{number} of {total}").format(number=self._position + 1, total=len(self._captions)) + " ▸")
        self._set_shown(self.counter, len(self._captions) > 1)
        self._action = action = next(iter(self._actions()), None)
        if action is not None:
            refusal = self._refusal(action)
            self.button.setText(plain_text.caption(action.label))
            self.button.setEnabled(not refusal)
            self.button.setToolTip(plain_text.visible_lines(refusal))
            set_role(self.button, "primary" if action.is_command else "")
        self._set_shown(self.button, action is not None)

    def _set_shown(self, widget: QWidget, is_shown: bool) -> None:
        if widget.isHidden() == is_shown:
            if not is_shown:
                release_focus(widget, self._context.stage)
            widget.setVisible(is_shown)

    def _actions(self) -> list[NoticeAction]:
        caption = self._captions[self._position]
        actions = list(filter(self._context.stage.diagnosis.leads_on, caption.actions))
        is_calm = self._context.cluster.health.level is HealthLevel.HEALTHY and caption.kind is not CaptionKind.WITHHELD
        if is_calm and not self._is_in_lesson_step:
            actions += self._context.services.tour_offer()
        return actions

    def _refusal(self, action: NoticeAction) -> str:
        return self._context.gateway.why_not() if action.is_command else ""

    def _press(self) -> None:
        if self._action is not None:
            self._context.take_notice_action(self._action)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self.refresh()

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        context = self._context
        text = self._captions[self._position].text
        actions_menu(self, self._actions(), context.take_notice_action, context.gateway.why_not(), text).popup(event.globalPos())


def _text_of(diagnosis: Diagnosis, *, has_contents: bool) -> str:
    redacted = "" if has_contents or diagnosis.entry is None else diagnosis.entry.redacted_headline
    return redacted or diagnosis.brief or diagnosis.text
