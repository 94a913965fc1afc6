"""Draws the topic diagram at recorded moments, for export."""

from collections.abc import Sequence

from PySide6.QtCore import QObject

from kafkalab.analysis.requests.transfers import Transfers
from kafkalab.ui.bridge.give_way import GiveWay
from kafkalab.ui.bridge.transfer_reader import TransferReader
from kafkalab.ui.features.flow.clean_picture import ROOM, clean_layout
from kafkalab.ui.features.flow.legend import Symbol, legend_drawing, symbols_in
from kafkalab.ui.features.flow.record_feed import RECENT_REQUESTS, RecordFeed
from kafkalab.ui.features.flow.record_texts import RecordTexts
from kafkalab.ui.features.flow.topic_merging import merged
from kafkalab.ui.features.flow.topic_scene import TopicScene
from kafkalab.ui.features.flow.topic_source import TopicSource
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.widgets.figures.painting import measure_text
from kafkalab.ui.widgets.figures.shapes import Drawing


class _Topic:
    """One topic's scene. Its feed is separate from the view's and loads nothing itself, so it has only what :meth:`load` puts there."""

    def __init__(self, context: WindowContext, name: str, owner: QObject, *, has_contents: bool) -> None:
        formats = formats_of(context)
        self._feed = RecordFeed(context, owner)
        self._source = TopicSource(context, self._feed, name)
        self._reader = TransferReader(context.gateway, GiveWay()) if context.cluster.can("see_requests") else None
        self._texts = RecordTexts(name, formats.choice(name, "key"), formats.choice(name, "value")) if has_contents else None

    def load(self, at_ms: float) -> None:
        if self._reader is not None:
            transfers = self._reader.read(self._source.name, RECENT_REQUESTS, at_ms, self._texts)
            self._feed.transfers = _without_contents(transfers) if self._texts is None else transfers

    def scene(self) -> TopicScene:
        self._feed.transfers = self._feed.transfers.since(self._source.since_ms)
        self._source.update()
        return self._source.scene


class TopicStills:
    """Implements ``Stills``."""

    def __init__(self, context: WindowContext, topics: Sequence[str], *, has_contents: bool) -> None:
        self._player = context.player
        self._symbols: dict[str, Symbol] = {}
        self._feed_owner = QObject()
        self._topics = [_Topic(context, name, self._feed_owner, has_contents=has_contents) for name in topics]

    def load(self, at_ms: float) -> None:
        for topic in self._topics:
            topic.load(at_ms)

    def draw(self, at_ms: float) -> Drawing:
        with self._player.peek(at_ms):
            scene = merged([topic.scene() for topic in self._topics])
        layout = clean_layout(scene, measure_text)
        self._symbols.update((symbol.name, symbol) for symbol in symbols_in(layout.scene))
        return layout.drawing

    def legend(self) -> Drawing:
        return legend_drawing(self._symbols.values(), measure_text, ROOM.width)


def _without_contents(transfers: Transfers) -> Transfers:
    return transfers._replace(writes=tuple(write._replace(contents={}) for write in transfers.writes))
