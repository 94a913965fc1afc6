"""The diagram of a controller election, or of a partition's last leader election.

An election takes a few milliseconds, and several of its events share a timestamp. The diagram therefore steps through them by itself,
without rewinding the rest of the window.
"""

from functools import partial
from typing import Final

from PySide6.QtCore import QRectF, QSize, QSizeF, QVariantAnimation, Signal
from PySide6.QtGui import QPainter

from kafkalab.ui.features.failover import replica_choice
from kafkalab.ui.features.failover.election_words import current_sentence, seat_caption, step_sentence
from kafkalab.ui.features.failover.quorum_drawing import RADIUS, disc, draw_messages, draw_seat, place_seats
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.election_steps import Message, Step
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.widgets.painted_view import PaintedView
from kafkalab.ui.widgets.painting import CENTRE, colour, draw_text, line_rect, two_lines
from kafkalab.ui.widgets.regions import HitRegion, Shape

SENTENCE_HEIGHT: Final = 42.0
UNDER_WAY: Final = 0.7
"""How far the arrow of a message reaches until its arrival is reported."""
WAIT_MS, TRAVEL_MS, READING_MS = 1_500, 600, 2_000
"""How long the replay takes to run the timers down, to move the messages, and to let the user read."""
WAIT_FROM_MS: Final = 100.0
"""The timers visibly run down between two steps that are at least this far apart."""


class ElectionView(PaintedView):
    """Shows the quorum as it is now, one step of an election, or the choice of a partition's leader."""

    moved = Signal()
    """Emitted when the subject or the step may have changed."""

    def __init__(self, model: ClusterModel) -> None:
        super().__init__(model)
        self.setAccessibleName(tr("Election"))
        self.setMinimumSize(420, 150)
        self.partition: Partition | None = None
        """The partition whose election is shown in place of the quorum."""
        self.step: Step | None = None
        """The step that is shown, or None for the current state."""
        self.is_playing = False
        self.is_followed = True
        """Whether the view keeps up with the model. The page turns this off while it is hidden."""
        self._before: Step | None = None  # the step from which the animation starts
        self._wait_ms = 0
        self._clock = QVariantAnimation(self, startValue=0.0, endValue=1.0)
        self._clock.valueChanged.connect(self._animate)
        self._clock.finished.connect(self._play_on)

    # --- stepping ------------------------------------------------------------------------------

    @property
    def election(self) -> list[Step]:
        """The steps of the election that is shown, or else of the last one."""
        steps = self.model.election_steps.steps
        shown = self.step or (steps[-1] if steps else None)
        return [step for step in steps if shown is not None and step.election == shown.election]

    def neighbour(self, direction: int) -> Step | None:
        """The next step, or the previous one if ``direction`` is -1."""
        steps = self.model.election_steps.steps
        if self.step is None:
            return steps[-1] if steps and direction < 0 else None
        return next((step for step in steps if step.number == self.step.number + direction), None)

    def go(self, direction: int) -> None:
        """Show a neighbouring step. The current state comes after the last step."""
        self._show(self.neighbour(direction), self.step if direction > 0 else None, is_playing=False)

    def play_or_pause(self) -> None:
        """Replay the election from the step that is shown, or else from its start."""
        if self.is_playing:
            self._show(self.step, None, is_playing=False)
        elif steps := self.election:
            self._show(steps[0] if self.step is None or self.step.number == steps[-1].number else self.step, None, is_playing=True)

    def replay_latest(self) -> None:
        """Replay the latest controller election from its start."""
        self.show_now()
        self.play_or_pause()

    def show_now(self) -> None:
        """Return to the current state."""
        self._show(None, None, is_playing=False)

    def _show(self, step: Step | None, before: Step | None, *, is_playing: bool) -> None:
        self._clock.stop()
        self.step, self.is_playing = step, is_playing
        self._before = None if self.reduce_motion or step is None else before
        self._wait_ms = WAIT_MS if step and self._before and step.at_ms - self._before.at_ms >= WAIT_FROM_MS else 0
        if is_playing or self._before is not None:
            self._clock.setDuration(self._wait_ms + TRAVEL_MS + READING_MS * is_playing)
            self._clock.start()
        self.refresh()

    def _animate(self) -> None:
        if self._before is not None:
            if self._clock.currentTime() >= self._wait_ms + TRAVEL_MS:
                self._before = None
            self.invalidate()

    def _play_on(self) -> None:
        if self.is_playing and self.step is not None:
            following = self.neighbour(1)
            following = following if following is not None and following.election == self.step.election else None
            self._show(following, self.step, is_playing=following is not None)

    def refresh(self) -> None:
        """Show the model's current state, or keep showing the step."""
        self.partition = self._partition_to_explain()
        self.setAccessibleDescription(self.sentence)
        self.invalidate()
        self.moved.emit()

    # --- changes -------------------------------------------------------------------------------

    def apply_change(self, change: ChangeSet) -> None:
        """Follow the model. A timer that is running down is redrawn with every change."""
        if change.is_jump:
            self.show_now()
        elif not self.is_followed:
            return
        elif change.touches(Part.ELECTION, Part.QUORUM, Part.NODES, Part.PARTITIONS, Part.TOPICS):
            self.refresh()
        elif self.step is None and any(seat.timer for seat in self.model.election_steps.seats().values()):
            self.invalidate()

    def selection_changed(self) -> None:
        """Show the election of the selected partition."""
        self.show_now()

    def _partition_to_explain(self) -> Partition | None:
        """Return the selected partition, or else the one that elected a leader last, unless the quorum has more recent news."""
        model, story = self.model, self.model.election_steps
        if self.step is not None or (model.controllers and self.selection in (Link.quorum(), *(node.link for node in model.controllers))):
            return None
        chosen = None if self.selection is None else self.selection.topic_partition
        if chosen is not None and (partition := model.partition(*chosen)) is not None and partition.election is not None:
            return partition
        if not story.is_settled:
            return None
        latest, latest_ms = None, story.steps[-1].at_ms if story.steps else 0.0
        for topic in model.user_topics:
            for partition in topic.partitions.values():
                if partition.election is not None and partition.election.at_ms > latest_ms:
                    latest, latest_ms = partition, partition.election.at_ms
        return latest

    @property
    def sentence(self) -> str:
        """What the diagram shows, in one sentence."""
        if self.partition is not None and self.partition.election is not None:
            return replica_choice.choice_sentence(self.partition.election)
        if self.step is not None:
            return step_sentence(self.step)
        story = self.model.election_steps
        last = story.steps[-1] if story.steps else None
        return current_sentence(story.seats(), self.model.quorum.leader_id, last, is_settled=story.is_settled)

    # --- painting ------------------------------------------------------------------------------

    def sizeHint(self) -> QSize:
        """The size at which the diagram has its normal scale."""
        if self.partition is not None:
            width = max(replica_choice.PITCH * len(self.partition.replica_ids), 600)
            return QSize(round(width), round(replica_choice.HEIGHT + SENTENCE_HEIGHT))
        count = len(self.model.controllers)
        return QSize(700 if count <= 3 else 860, round(SENTENCE_HEIGHT + (110 if count < 3 else 185 if count == 3 else 48 * count)))

    def wanted_magnification(self) -> float:
        size = QSizeF(self.sizeHint())
        return self.magnification_for(size * 1.2, size)

    def draw_picture(self, painter: QPainter, ratio: float) -> None:
        canvas, theme = self.canvas, self.theme
        painter.fillRect(canvas, colour(theme.panel))
        self.regions.clear()
        area, sentence = canvas.adjusted(0, 8, 0, -SENTENCE_HEIGHT), self.sentence
        if self.partition is not None and self.partition.election is not None:
            for verdict, rect in replica_choice.draw_choice(painter, self.partition.election, area, theme):
                link = Link.replica(self.partition.topic, self.partition.partition, verdict.node_id)
                name = f"{self.model.node_name(verdict.node_id)}: {verdict.reason}"
                self.regions.add(HitRegion(rect, link, Shape.CARD, name, partial(str, name)))
        elif self._before is not None and self.step is not None and self._clock.currentTime() < self._wait_ms:
            waited_ms = (self.step.at_ms - self._before.at_ms) * self._clock.currentTime() / self._wait_ms
            self._draw_quorum(painter, area, self._before, self._before.at_ms + waited_ms, 1.0)
            sentence = step_sentence(self._before)
        else:
            travelled = 1.0 if self._before is None else min((self._clock.currentTime() - self._wait_ms) / TRAVEL_MS, 1.0)
            self._draw_quorum(painter, area, self.step, self.model.now_ms if self.step is None else self.step.at_ms, travelled)
        font = ui_font(tokens.FONT_PROSE_PX)
        lines = [line for line in two_lines(sentence, font, canvas.width() - 24) if line]
        for at, line in enumerate(lines):
            y = area.bottom() + SENTENCE_HEIGHT / 2 + (at - (len(lines) - 1) / 2) * 17
            draw_text(painter, line_rect(12, y, canvas.width() - 24), line, font, theme.text, CENTRE)

    def _draw_quorum(self, painter: QPainter, area: QRectF, step: Step | None, at_ms: float, travelled: float) -> None:
        story = self.model.election_steps
        seats, messages = (story.seats(), story.messages()) if step is None else (step.seats, step.messages)
        if not seats:
            return
        centres = place_seats(list(seats), area)
        shares = {message: self._share_before(message) * (1 - travelled) + _share(message) * travelled for message in messages}
        draw_messages(painter, shares, seats, centres, self.theme)
        for node_id, seat in seats.items():
            draw_seat(painter, seat, centres[node_id], area.center(), at_ms, self.theme, is_crowded=len(seats) == 5)
            name = f"{self.model.node_name(node_id)}, {seat_caption(seat)}"
            self.regions.add(HitRegion(disc(centres[node_id], RADIUS), Link.node(node_id), Shape.CARD, name))

    def _share_before(self, message: Message) -> float:
        earlier = () if self._before is None else self._before.messages
        return next((_share(other) for other in earlier if other._replace(has_arrived=message.has_arrived) == message), 0.1)


def _share(message: Message) -> float:
    return 1.0 if message.has_arrived else UNDER_WAY
