"""The strip below the board that explains a puzzle's Kafka terms."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QWidget

from kafkalab.learn.puzzles.terms import Term
from kafkalab.ui.features.puzzles.words import shown
from kafkalab.ui.language import tr
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.figures.shapes import MARGIN


class Legend(QWidget):
    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(tr("Terms in this puzzle"))
        self._terms: tuple[Term, ...] = ()
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(MARGIN, 0, MARGIN, 8)
        self._grid.setHorizontalSpacing(10)
        self._grid.setVerticalSpacing(1)
        self._grid.setColumnStretch(1, 1)

    def show_terms(self, terms: tuple[Term, ...]) -> None:
        if terms == self._terms:
            return
        self._terms = terms
        for old in self.findChildren(QWidget):
            self._grid.removeWidget(old)
            old.hide()
            old.deleteLater()
        for row, term in enumerate(terms):
            self._grid.addWidget(label(shown(term.name), "strong"), row, 0, Qt.AlignmentFlag.AlignTop)
            self._grid.addWidget(label(shown(term.meaning), "muted", wrap=True), row, 1)
