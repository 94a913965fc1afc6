"""The Replay page, which only the window with a failed case's recording has."""

from typing import Final

from PySide6.QtCore import QAbstractItemModel, QRectF, QSizeF
from PySide6.QtGui import QPainter
from PySide6.QtWidgets import QFrame, QWidget

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.features.write_it.parts import paragraph
from kafkalab.ui.features.write_it.replay_drawing import draw_replay, replay_facts
from kafkalab.ui.features.write_it.replay_scene import FailedRun, ReplayScene, scene_of
from kafkalab.ui.itemmodels.tables import text_table
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.ranking.entry import RANK_SIGNS
from kafkalab.ui.model.ranking.health import ShownHealth
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.shell.parts.stage import Page
from kafkalab.ui.theme.formats import format_seconds
from kafkalab.ui.widgets.actions import Action
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.figures.painting import measure_text, paint
from kafkalab.ui.widgets.figures.shapes import MARGIN, Drawing
from kafkalab.ui.widgets.scrolled import ScrolledPicture

REPLAY: Final = "Replay"
WIDTH_MIN: Final = 380
SAME_MOMENT_MS: Final = 50


def add_replay_page(context: WindowContext, run: FailedRun) -> None:
    def heading() -> Heading:
        return Heading(tr("Replay", "of a check"), [_moment_words(context, run)], entries=())

    def show_fault() -> None:
        context.show_page(REPLAY)
        context.player.show(_fault_moment_ms(context, run), is_event=True)

    verdict = tr("Failed · {problem}").format(problem=tr_message(run.failure.problem))
    context.top_bar.pin_health(ShownHealth(RANK_SIGNS[Rank.ERROR], verdict, Link.place(REPLAY), detail=verdict))
    context.add_page(Page(REPLAY, tr("Replay", "of a check"), heading, order=35, buttons=["replay.leave"], help_page="exercises.md"))
    context.add_tab(REPLAY, "flow", tr("Flow"), lambda: ReplayTab(context, run), order=10)
    context.registry.add(
        Action("replay.fault", tr("Watch it happen"), show_fault, on=[REPLAY], only_shows=True),
        Action("replay.leave", tr("Close the replay"), context.window.close, on=[REPLAY], only_shows=True),
    )


class ReplayPicture(ScrolledPicture):
    def __init__(self, model: ClusterModel, scene: ReplayScene) -> None:
        super().__init__(model, tr("Replay", "of a check"))
        self.drawing = Drawing()
        self.show_scene(scene)

    def show_scene(self, scene: ReplayScene) -> None:
        self.scene = scene
        self.setAccessibleDescription("; ".join(": ".join(row) for row in replay_facts(scene)))
        self.content_changed()

    def measure(self) -> QSizeF:
        self.drawing = draw_replay(self.scene, max(self.width() // self.scale, WIDTH_MIN), measure_text)
        return QSizeF(self.drawing.width, self.drawing.height)

    def draw_content(self, painter: QPainter, in_sight: QRectF) -> None:
        paint(painter, self.drawing.figures, self.theme)

    def facts(self) -> tuple[list[str], list[list[str]]]:
        return [tr("Name"), tr("State")], replay_facts(self.scene)


class ReplayTab(QWidget):
    """The caption, and the picture that follows the rewind slider."""

    def __init__(self, context: WindowContext, run: FailedRun) -> None:
        super().__init__()
        self._context = context
        self._run = run
        self.picture = ReplayPicture(context.cluster, self._scene())
        context.adopt(self.picture)
        problem = tr("In the end: {problem}").format(problem=tr_message(run.failure.problem))
        caption = QFrame()
        caption.setProperty("role", "card")
        vbox(paragraph(f"{tr_message(run.case.fault)}\n{problem}".strip()), on=caption, margins=(MARGIN, 10, MARGIN, 10))
        beside_bar = hbox(caption, margins=(0, 0, self.picture.down.sizeHint().width(), 0))
        vbox(beside_bar, (self.picture.with_bars, 1), on=self, margins=(MARGIN, 10, 4, 0), spacing=10)
        context.frame_changed.connect(self._refresh)
        # The end of the recording may be read after the displayed moment.
        context.changed.connect(self._refresh)

    def facts_table(self) -> QAbstractItemModel:
        return text_table(*self.picture.facts())

    def _scene(self) -> ReplayScene:
        context = self._context
        has_struck = context.player.at_ms >= _fault_moment_ms(context, self._run)
        return scene_of(self._run, context.cluster, context.player.history.live, has_struck=has_struck)

    def _refresh(self) -> None:
        if (scene := self._scene()) != self.picture.scene:
            self.picture.show_scene(scene)


def _fault_moment_ms(context: WindowContext, run: FailedRun) -> float:
    history = context.player.history
    return min(history.moment_of(run.fault_ms), history.end_ms)


def _moment_words(context: WindowContext, run: FailedRun) -> str:
    since_ms = context.player.at_ms - _fault_moment_ms(context, run)
    if not run.case.fault:
        text = tr("{time} before the end") if since_ms < -SAME_MOMENT_MS else tr("at the end of the run")
    elif abs(since_ms) <= SAME_MOMENT_MS:
        text = tr("at the fault")
    else:
        text = tr("{time} before the fault") if since_ms < 0 else tr("{time} after the fault")
    return text.format(time=format_seconds(abs(since_ms)))
