"""Names a topic's producers and consumers next to its tabs."""

from functools import partial
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QMenu

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.listings.topic_parties import Party, consumers_of, producers_of
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import short_name
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import LinkLabel, label
from kafkalab.ui.widgets.boxes import hbox

NAME_LENGTH_MAX: Final = 18


class TopicParties(StageView):
    """Two links, each of which leads to an application or opens a menu of several."""

    PARTS = (Part.APPLICATIONS, Part.GROUPS, Part.STATUSES, Part.TOPICS)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self.producers, self.consumers = LinkLabel(""), LinkLabel("")
        self._titles = {self.producers: label(tr("Producers"), "muted"), self.consumers: label(tr("Consumers"), "muted")}
        self._parties: dict[LinkLabel, list[Party]] = {}
        row = hbox(on=self, margins=0, spacing=6)
        for link, title in self._titles.items():
            title.setContentsMargins(8, 0, 0, 0)
            row.addWidget(title)
            row.addWidget(link)
            link.clicked.connect(partial(self._open, link))
        context.selection.changed.connect(self._refresh_when_seen)
        context.hiding_changed.connect(self._refresh_when_seen)

    def refresh(self) -> None:
        super().refresh()
        cluster, topic, is_hidden = self._context.cluster, self._context.topic, self._context.hides_diagnoses
        self._parties = {
            self.producers: producers_of(cluster, topic, hides_status=is_hidden),
            self.consumers: consumers_of(cluster, topic, hides_status=is_hidden),
        }
        for link, parties in self._parties.items():
            title = self._titles[link]
            title.setVisible(bool(parties))
            link.setVisible(bool(parties))
            if parties:
                others = f" +{len(parties) - 1} ▾" if len(parties) > 1 else ""
                link.setText(caption(short_name(parties[0].label, NAME_LENGTH_MAX) + others))
                link.setAccessibleName(f"{title.text()}: {', '.join(party.label for party in parties)}")

    def _open(self, link: LinkLabel, *_: object) -> None:
        parties = self._parties[link]
        if len(parties) == 1:
            self._context.show_link(parties[0].link)
            return
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for party in parties:
            menu.addAction(caption(f"{party.label}  ·  {party.sign.text}"), partial(self._context.show_link, party.link))
        menu.popup(link.mapToGlobal(link.rect().bottomLeft()))
