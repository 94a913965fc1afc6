"""Draws an application's tasks grouped by instance, including task migrations and state restoration."""

from collections import defaultdict
from dataclasses import dataclass, field
from typing import Final

from PySide6.QtCore import QRectF, QSizeF
from PySide6.QtGui import QKeyEvent, QPainter

from kafkalab.engine.telemetry.streams import TaskName
from kafkalab.ui.features.streams.words import ApplicationWords, task_names
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.state.streams import StreamsInstance
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.formats import join_names
from kafkalab.ui.widgets.painting import CENTRE, colour, draw_name, draw_text, line_rect, pen, rounded
from kafkalab.ui.widgets.regions import HitRegion, Shape
from kafkalab.ui.widgets.scrolled import ScrolledPicture

MOVE_SHOWN_MS: Final = 60_000
WIDTH: Final = 284
PADDING: Final = 10
ROW: Final = 22
CHIPS_IN_ROW: Final = 5


@dataclass(slots=True)
class TaskCard:
    """A box in the diagram that shows either one instance's tasks or the unassigned tasks."""

    title: str
    detail: str = ""
    tone: Tone = Tone.MUTED
    active: list[str] = field(default_factory=list)
    standby: list[str] = field(default_factory=list)
    lines: list[tuple[str, float | None]] = field(default_factory=list)
    """Status lines for task migrations and state restoration, as (text, progress) pairs. The progress is set only for state restoration."""

    @property
    def chip_rows(self) -> int:
        return -(-(len(self.active) + len(self.standby)) // CHIPS_IN_ROW)

    @property
    def height(self) -> int:
        return (2 + self.chip_rows + len(self.lines)) * ROW + PADDING

    @property
    def sentences(self) -> list[str]:
        """The lines of text displayed below the title."""
        roles = (("{tasks}" if self.tone is Tone.WARN else tr("active: {tasks}"), self.active), (tr("standby: {tasks}"), self.standby))
        return [self.detail, *(text.format(tasks=", ".join(tasks)) for text, tasks in roles if tasks), *(line for line, _ in self.lines)]


def task_cards(words: ApplicationWords, now_ms: float) -> list[TaskCard]:
    """Build a :class:`TaskCard` for each application instance, sorted by name, plus a final one for the unassigned tasks."""
    application = words.application
    instances = sorted(application.instances.values(), key=lambda instance: (instance.name, instance.process_id))
    cards = {instance.process_id: _card(instance, words, now_ms) for instance in instances}
    processes = {thread.member_id: thread.process_id for thread in application.facts.members}
    for restore in words.restores:
        if card := cards.get(processes.get(restore.member_id, "")):
            card.lines.append((words.restore_line(restore), words.progress(restore)))
    tasks = {(part.subtopology_id, number) for part in application.facts.subtopologies for number in range(part.tasks)}
    idle = task_names(tasks.difference(*(instance.active for instance in instances)))
    waiting = TaskCard(
        tr("Unassigned"),
        tr("These tasks are waiting to be assigned.") if cards else tr("The application is not running."),
        Tone.WARN,
        idle,
    )
    return [*cards.values(), waiting] if idle or not cards else list(cards.values())


def _card(instance: StreamsInstance, words: ApplicationWords, now_ms: float) -> TaskCard:
    application = words.application
    card = TaskCard(
        tr("Instance {name}").format(name=instance.name), active=task_names(instance.active), standby=task_names(instance.standby)
    )
    facts = [trn("{n} thread", "{n} threads", instance.threads), instance.address]
    if application.connected is not None and instance.client_id and instance.client_id not in application.connected:
        facts, card.tone = [tr("✕ disconnected; session not yet expired")], Tone.ERROR
    elif card.standby or not card.active:
        facts.insert(1, tr("{count} standby").format(count=len(card.standby)) if card.standby else tr("no tasks"))
    card.detail = " · ".join(facts)
    origins: defaultdict[str, list[TaskName]] = defaultdict(list)
    for task in instance.active:
        if (move := application.moves.get(task)) is not None and now_ms - move[1] < MOVE_SHOWN_MS and move[0] != instance.name:
            origins[move[0]].append(task)
    for origin, tasks in origins.items():
        card.lines.append((tr("took over {tasks} from {instance}").format(tasks=join_names(task_names(tasks)), instance=origin), None))
    return card


class TasksPicture(ScrolledPicture):
    """Draws the task cards. Active tasks are shown as filled chips, and standby tasks as outlined chips."""

    def __init__(self, model: ClusterModel) -> None:
        super().__init__(model, tr("Tasks by instance"))
        self.setFixedWidth(WIDTH)
        self.cards: list[TaskCard] = []

    def measure(self) -> QSizeF:
        return QSizeF(0, sum(card.height + PADDING for card in self.cards))

    def draw_content(self, painter: QPainter, in_sight: QRectF) -> None:
        y = 0
        for card in self.cards:
            if (rect := QRectF(0, y, WIDTH, card.height)).intersects(in_sight):
                self._draw_card(painter, card, rect, in_sight)
                self._add_region(card, rect)
            y += card.height + PADDING

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Scroll with the navigation keys, because this view has no selectable items."""
        self.down.event(event)

    def _add_region(self, card: TaskCard, rect: QRectF) -> None:
        text = "\n".join([card.title, *card.sentences])
        self.regions.add(
            HitRegion(self.on_screen(rect), self.selection or Link.cluster(), Shape.CARD, text, lambda: text, is_enabled=False)
        )

    def _draw_card(self, painter: QPainter, card: TaskCard, rect: QRectF, in_sight: QRectF) -> None:
        theme, font, is_well = self.theme, ui_font(tokens.FONT_SECONDARY_PX), card.tone is Tone.MUTED

        def row(number: float) -> QRectF:
            return line_rect(PADDING, rect.top() + (number + 0.75) * ROW, WIDTH - 2 * PADDING, ROW - 4)

        rounded(painter, rect, tokens.RADIUS_CARD, theme.panel, pen(theme.line if is_well else theme.tone(card.tone)))
        draw_name(painter, row(0), str(card.title), ui_font(semibold=True), theme.text)
        draw_text(painter, row(0.85), str(card.detail), font, theme.tone(card.tone))
        fill, step = theme.accent if is_well else theme.off, (WIDTH - 2 * PADDING + 4) / CHIPS_IN_ROW
        for number, name in enumerate(card.active + card.standby):
            if (line := row(2 + number // CHIPS_IN_ROW)).intersects(in_sight):
                chip, is_active = (
                    QRectF(PADDING + number % CHIPS_IN_ROW * step, line.top(), step - 4, line.height()),
                    number < len(card.active),
                )
                rounded(painter, chip, tokens.RADIUS_CHIP, fill if is_active else None, None if is_active else pen(fill, 1.0, (3.0, 2.0)))
                draw_name(painter, chip, name, mono_font(11), tokens.ink_on(fill) if is_active else theme.text, CENTRE)
        for number, (text, progress) in enumerate(card.lines, 2 + card.chip_rows):
            line = row(number)
            if progress is not None:
                painter.fillRect(line, colour(theme.raised))
                painter.fillRect(line.adjusted(0, 0, -line.width() * (1 - progress), 0), colour(theme.warn, 70))
            draw_text(painter, line.adjusted(0 if progress is None else 4, 0, 0, 0), str(text), font, theme.text)
