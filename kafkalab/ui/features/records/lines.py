"""Turns a record into the cells of one table row."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from kafkalab.records.reading.shown import ShownCell, ShownRow
from kafkalab.records.record import TransactionStatus
from kafkalab.records.table.columns import HEADERS, KEY, OFFSET, PARTITION, PLAIN_COLUMNS, SIZE, TIME, VALUE, side_of
from kafkalab.records.table.results import FieldCell
from kafkalab.records.times import format_time
from kafkalab.ui.features.records.wording import WORDS_BY_STATUS
from kafkalab.ui.itemmodels.record_columns import NULL_RUN, Run, field_run
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import UNKNOWN, format_bytes, format_count

_NOT_FETCHED: Final = FieldCell("missing")


class Cell(NamedTuple):
    runs: tuple[Run, ...] = (("", "muted"),)
    is_figure: bool = False
    """Whether it is aligned to the right."""
    is_empty: bool = False
    span: int = 1
    """The number of columns that it is painted over."""

    @property
    def text(self) -> str:
        return "".join(text for text, _ in self.runs)


class Line(NamedTuple):
    row: ShownRow
    cells: tuple[Cell, ...]


class LineLayout:
    """Decides which of a table's columns show the marks that belong to a whole key or value."""

    def __init__(self, paths: Sequence[str], today: str) -> None:
        self.paths = tuple(paths)
        self.fields = [path for path in paths if path not in PLAIN_COLUMNS]
        self._today = today
        self._value_fields = [path for path in self.fields if side_of(path) == VALUE]
        self._key_column = next((column for column, path in enumerate(paths) if side_of(path) == KEY), None)
        value_columns = [column for column, path in enumerate(paths) if side_of(path) == VALUE]
        self.lead = paths.index(VALUE) if VALUE in paths else value_columns[0] if value_columns else 0
        """The column that marks a record as aborted or undecodable."""
        self._span = 1
        while self.lead + self._span in value_columns:
            self._span += 1

    def line(self, row: ShownRow) -> Line:
        tone = "muted" if row.transaction_status in (TransactionStatus.ABORTED, TransactionStatus.CONTROL) else "text"
        cells = [self._cell(row, path, tone) for path in self.paths]
        if self._needs_whole_value(row):
            cells[self.lead : self.lead + self._span] = [Cell(is_empty=True)] * self._span
            runs = ((f"∅ {tr('tombstone')}", "muted"),) if row.value is None else _runs(row.value, "muted")
            cells[self.lead] = Cell(runs, span=self._span)
        if row.transaction_status > TransactionStatus.COMMITTED:
            words = WORDS_BY_STATUS[row.transaction_status]
            cells[self.lead] = _marked(cells[self.lead], (f"{words.glyph} {tr(words.word)}  ", words.tone))
        elif row.problem:
            cells[self.lead] = _marked(cells[self.lead], ("▲ ", "warn"))
        if row.other_partitions and self._key_column is not None:
            cells[self._key_column] = _marked(cells[self._key_column], ("▲ ", "warn"))
        return Line(row, tuple(cells))

    def _needs_whole_value(self, row: ShownRow) -> bool:
        """Whether the value is of another kind than the columns were chosen for, such as a tombstone, so that they would say nothing."""
        cells = [row.fields.get(path) for path in self._value_fields]
        if VALUE in self.paths or not cells or not all(cell is not None and cell.kind in ("missing", "undecodable") for cell in cells):
            return False
        return len(cells) > 1 or row.value is None or not row.value.before.startswith("{")

    def _cell(self, row: ShownRow, path: str, tone: str) -> Cell:
        if path == TIME:
            return Cell(((UNKNOWN if row.timestamp_ms < 0 else format_time(row.timestamp_ms).removeprefix(self._today), "muted"),))
        if path == PARTITION:
            return Cell(((str(row.partition), tone),), is_figure=True)
        if path == OFFSET:
            return Cell(((format_count(row.offset), tone),), is_figure=True)
        if path == SIZE:
            return Cell(((format_bytes(row.size_bytes), "muted"),), is_figure=True)
        if path == KEY:
            return Cell(_runs(row.key, tone), is_empty=row.key is None)
        if path == VALUE:
            return Cell(_runs(row.value, tone))
        if path == HEADERS:
            headers = Cell(_runs(row.headers, "muted"), is_empty=not any(row.headers))
            return _marked(headers, (f"✕ {row.error}  ", "error")) if row.error and not row.headers.match else headers
        field = row.fields.get(path, _NOT_FETCHED)
        return Cell((field_run(field, tone),), field.kind == "amount", field.kind in ("missing", "null"))


def _marked(cell: Cell, mark: Run) -> Cell:
    return Cell((mark, *cell.runs), span=cell.span)


def _runs(cell: ShownCell | None, tone: str) -> tuple[Run, ...]:
    if cell is None:
        return (NULL_RUN,)
    return ((cell.before, "muted"), (cell.match, "match"), (cell.after, "muted")) if cell.match else ((cell.before, tone),)
