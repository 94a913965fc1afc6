"""Keeps each topic's choice of columns, which all features in a window share."""

from collections.abc import Mapping, Sequence
from typing import Final

from PySide6.QtCore import QByteArray, QObject, Signal

from kafkalab.records.search.syntax import is_field
from kafkalab.records.table.columns import COLUMNS_MAX, PLAIN_COLUMNS, with_column
from kafkalab.ui.bridge.saved_items import SavedItems
from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.former_widths import SETTING, former_widths

WIDTH_MAX: Final = 4000


class ColumnStore(QObject):
    """A topic has the columns that the user chose, or else those that were suggested for its records. Only the user's choice is saved."""

    changed = Signal(str)
    """Emits the topic whose columns have changed."""

    def __init__(self, parent: QObject | None, saved: SavedItems, cluster: str, settings: WindowSettings) -> None:
        super().__init__(parent)
        self._settings = settings
        self._former_widths = former_widths(settings.blob(SETTING))
        self._saved = saved
        self._prefix = f"columns/{cluster}/topics"
        self._suggested: dict[str, tuple[str, ...]] = {}

    def paths(self, topic: str) -> tuple[str, ...]:
        return self.chosen(topic) or self._suggested.get(topic, PLAIN_COLUMNS)

    def chosen(self, topic: str) -> tuple[str, ...]:
        """Return the user's choice, which is empty if there is none."""
        stored = self._stored(topic).get("paths")
        paths = [path for path in stored if isinstance(path, str) and is_field(path)] if isinstance(stored, list) else []
        return tuple(dict.fromkeys(paths))[:COLUMNS_MAX]

    def suggest(self, topic: str, paths: Sequence[str]) -> None:
        self._suggested[topic] = tuple(paths)
        self.changed.emit(topic)

    def choose(self, topic: str, paths: Sequence[str]) -> None:
        self._saved.put(f"{self._prefix}/{topic}/paths", list(paths))
        self.changed.emit(topic)

    def reset(self, topic: str) -> None:
        """Go back to the suggested columns and their fitted widths."""
        self._saved.change({f"{self._prefix}/{topic}/{name}": None for name in ("paths", "widths")})
        if self._former_widths:
            self._former_widths = {}
            self._settings.put(SETTING, QByteArray())
        self.changed.emit(topic)

    def widths(self, topic: str) -> dict[str, int]:
        """Return the widths of the columns that the user has resized."""
        stored = self._stored(topic).get("widths", self._former_widths)
        widths = stored.items() if isinstance(stored, dict) else ()
        return {path: width for path, width in widths if isinstance(width, int) and 0 < width <= WIDTH_MAX}

    def remember_widths(self, topic: str, widths: Mapping[str, int]) -> None:
        self._saved.put(f"{self._prefix}/{topic}/widths", dict(widths) or None)

    def _stored(self, topic: str) -> dict[str, object]:
        return self._saved.under(f"{self._prefix}/{topic}/")


def columns_of(context: WindowContext) -> ColumnStore:
    """Return the window's store. As with formats, each attached cluster has its own, and the clusters that KafkaLab runs share one."""
    store = context.findChild(ColumnStore)
    if store is None:
        attachment = context.cluster.attachment
        store = ColumnStore(context, context.saved, attachment.address if attachment else "own", context.settings)
    return store


def add_column(context: WindowContext, topic: str, path: str) -> None:
    """Show a field, such as ``value.after.status``, as a column of a topic's records."""
    store = columns_of(context)
    paths = with_column(store.paths(topic), path)
    if len(paths) > COLUMNS_MAX:
        context.tell(tr("A table can have at most {count} columns. Remove one first.").format(count=COLUMNS_MAX))
    else:
        store.choose(topic, paths)
