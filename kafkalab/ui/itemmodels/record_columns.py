"""The titles and cells of a table whose columns are the fields of records."""

from collections.abc import Sequence
from typing import Final

from kafkalab.records.table.columns import HEADERS, KEY, OFFSET, PARTITION, SIZE, TIME, VALUE, short_names
from kafkalab.records.table.results import FieldCell
from kafkalab.ui.language import tr, translatable

Run = tuple[str, str]
"""A piece of a cell's text, as a (text, color) pair. The color is the name of a theme color, or "match" to highlight a search result."""

NULL_RUN: Final[Run] = ("∅ null", "muted")
_TITLES: Final = {
    TIME: translatable("Time"),
    PARTITION: translatable("Partition"),
    OFFSET: translatable("Offset"),
    KEY: translatable("Key"),
    VALUE: translatable("Value"),
    HEADERS: translatable("Headers"),
    SIZE: translatable("Size"),
}


def full_title(path: str) -> str:
    """Name a column without regard to its neighbors."""
    return tr(_TITLES[path]) if path in _TITLES else path


def column_titles(paths: Sequence[str]) -> list[str]:
    """Return short titles that tell these columns apart."""
    return [full_title(path) if path in _TITLES else name for path, name in zip(paths, short_names(paths), strict=True)]


def field_run(cell: FieldCell, tone: str = "text") -> Run:
    """Return the text of a field's cell. A missing field is blank, so an empty string has quotes."""
    match cell.kind:
        case "null":
            return NULL_RUN
        case "missing":
            return "", "muted"
        case "undecodable":
            return f"▲ {tr('undecodable')}", "warn"
    return (cell.text, tone) if cell.text else ('""', "muted")
