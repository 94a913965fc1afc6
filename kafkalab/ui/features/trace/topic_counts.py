"""The line above a trace that counts its records in each topic."""

from collections import Counter
from functools import partial
from typing import Final

from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.trace.picture import TracePicture
from kafkalab.ui.language import tr, trn
from kafkalab.ui.theme.formats import format_count, short_name
from kafkalab.ui.theme.plain_text import caption, visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import FlowLayout, LinkLabel, label, release_focus
from kafkalab.ui.widgets.boxes import vbox

LINKS_MAX: Final = 10
TIP_LINES_MAX: Final = 40


class TopicCounts(QWidget):
    """Each topic is a link that selects its next record."""

    def __init__(self, picture: TracePicture) -> None:
        super().__init__()
        self._picture = picture
        self._counts: list[tuple[str, int]] = []
        self.links = [LinkLabel("") for _ in range(LINKS_MAX)]
        self.rest = label("", "muted")
        line = FlowLayout(spacing=10)
        for index, link in enumerate(self.links):
            link.setToolTip(tr("Selects the next record of this topic"))
            link.clicked.connect(partial(self._select_next, index))
            line.addWidget(link)
        line.addWidget(self.rest)
        vbox(line, on=self, margins=(DOCK_PADDING, 6, DOCK_PADDING, 2))
        self.hide()

    def refresh(self) -> None:
        """Count the picture's records. The ledger's rows are ranges, which are not counted."""
        counts = Counter(row.record.topic for row in self._picture.rows if row.entry is None).most_common()
        if counts == self._counts:
            return
        self._counts = counts
        for link, (topic, count) in zip(self.links, counts, strict=False):
            link.setText(caption(f"{short_name(topic)} ({format_count(count)})"))
            link.setAccessibleName(trn("{n} record in {topic}", "{n} records in {topic}", count, topic=topic))
        for index, link in enumerate(self.links):
            if index >= len(counts):
                release_focus(link, self._picture)
            link.setVisible(index < len(counts))
        rest = counts[LINKS_MAX:]
        self.rest.setText(tr("and {count} more").format(count=len(rest)))
        self.rest.setToolTip(visible_lines("\n".join(f"{topic} ({format_count(count)})" for topic, count in rest[:TIP_LINES_MAX])))
        self.rest.setVisible(bool(rest))
        self.setVisible(len(counts) > 1)

    def _select_next(self, index: int) -> None:
        topic, _ = self._counts[index]
        rows, chosen = self._picture.rows, self._picture.chosen
        after = -1 if chosen is None else rows.index(chosen)
        places = [place for place, row in enumerate(rows) if row.record.topic == topic]
        self._picture.choose(next((place for place in places if place > after), places[0]))
