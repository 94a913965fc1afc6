"""The *Write it* tab of the Learn page, which lists the built-in programming exercises."""

from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.learn.exercise_cards import ExerciseCard, card_of, exercise_tile
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.lessons import lessons_of
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import hbox, scroll_area, vbox
from kafkalab.ui.widgets.tiles import Tile, TileSections


class ExerciseShelf(QWidget):
    """Reloads the progress whenever it is shown, because the CLI also records it."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._course = lessons_of(context)
        self._cards: list[ExerciseCard] | None = None
        self.tiles: dict[str, Tile] = {}
        self._scroll = scroll_area(QWidget())
        vbox(self._scroll, on=self, margins=0)
        self._course.changed.connect(self._fill)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._course.reload()

    def _fill(self) -> None:
        course = self._course
        cards = [card_of(course, exercise, number) for number, exercise in enumerate(course.exercises, 1)]
        if cards == self._cards:
            return
        self._cards = cards
        self.tiles = {card.directory.name: exercise_tile(course, card) for card in cards}
        text = tr("Write a small Kafka client in your own editor. KafkaLab runs it on a temporary cluster, and tries to break it.")
        head = hbox((label(text, "muted", wrap=True), 1), ActionButton(self._context.registry["learn.exercise"]), spacing=8)
        self._scroll.setWidget(TileSections([("", list(self.tiles.values()))], head))
