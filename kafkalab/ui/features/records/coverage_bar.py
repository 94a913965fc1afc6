"""The line above the table that says which records the summaries and the sort order cover."""

from typing import Final

from PySide6.QtWidgets import QProgressBar, QWidget

from kafkalab.records.reading.query import Coverage, RecordQuery, Start, Status
from kafkalab.ui.features.records.model import RecordsModel
from kafkalab.ui.itemmodels.record_columns import full_title
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.theme.formats import format_count, join_names
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel, announce
from kafkalab.ui.widgets.boxes import hbox

PROGRESS_STEPS: Final = 1000
HEIGHT: Final = 24


def covered_records(query: RecordQuery, status: Status, coverage: Coverage) -> str:
    """Name the records that were counted, such as "the newest 10,000 records"."""
    count = coverage.records
    is_whole = coverage.passed >= coverage.total and not (coverage.problems or status.problems or status.left_out)
    if query.is_latest:
        if is_whole and not status.latest.is_partial:
            return trn("the {n} latest value", "all {n} latest values", count)
        return trn("the {n} latest value read so far", "the {n} latest values read so far", count)
    if not query.filter:
        text = (
            trn("the {n} record", "all {n} records", count) if is_whole else trn("the newest {n} record", "the newest {n} records", count)
        )
    elif is_whole:
        text = trn("the {n} match", "all {n} matches", count)
    else:
        offsets = format_count(coverage.passed)
        text = trn(
            "the {n} match in the newest {offsets} offsets", "the {n} matches in the newest {offsets} offsets", count, offsets=offsets
        )
    return tr("{records} from the start position on").format(records=text) if query.start in (Start.OFFSET, Start.TIME) else text


def coverage_text(query: RecordQuery, status: Status) -> str:
    coverage = status.coverage
    if coverage.is_busy and not coverage.records:
        return tr("Counting…")
    sentences = [tr("Summaries cover {records}.").format(records=covered_records(query, status, coverage))]
    if coverage.left_out:
        sentences.append(
            trn(
                "{n} aborted, undecided or control record is left out.",
                "{n} aborted, undecided or control records are left out.",
                coverage.left_out,
            )
        )
    if status.left_out:
        sentences.append(tr("Records that Live tail skipped are not counted."))
    if coverage.problems:
        names = join_names([f"{query.topic}-{partition}" for partition, _ in coverage.problems])
        _, reason = coverage.problems[0]
        sentences.append(tr("Some records from {partitions} are not counted: {reason}").format(partitions=names, reason=tr_message(reason)))
    return " ".join(sentences)


def sort_text(query: RecordQuery, status: Status) -> str:
    """Say over which records the list is sorted."""
    assert query.sort is not None
    numbers, coverage = status.sorted_rows
    if coverage.is_busy:
        return tr("Sorting…")
    text = tr("Sorted by {column} over {records}").format(
        column=full_title(query.sort.path), records=covered_records(query, status, coverage)
    )
    if len(numbers) < coverage.records:
        text += " · " + trn("the first {n} is listed", "the first {n} are listed", len(numbers))
    return text


class CoverageBar(QWidget):
    def __init__(self, records: RecordsModel) -> None:
        super().__init__()
        self._records = records
        self._was_counting = False
        self.text = ElidedLabel("", "muted")
        self.action = LinkLabel("")
        """*Count all*, or *Cancel* during the count. It is one button, so that it keeps the focus."""
        self.unsort = LinkLabel(tr("Clear sort"))
        self.progress = QProgressBar(maximum=PROGRESS_STEPS, textVisible=False)
        self.progress.setAccessibleName(tr("Progress of the count"))
        self.progress.setFixedSize(100, 8)
        line = hbox(
            (self.text, 1000), self.progress, self.action, self.unsort, on=self, margins=(DOCK_PADDING, 0, DOCK_PADDING, 4), spacing=10
        )
        line.addStretch(1)
        self.setFixedHeight(HEIGHT)
        self.action.clicked.connect(lambda: records.count_all(not records.is_counting_all))
        records.status_changed.connect(self._show)
        self._show()

    def _show(self) -> None:
        records, status = self._records, self._records.status
        query = None if records.listing is None else records.listing.query
        coverage = status.coverage
        is_counting = records.is_counting_all
        has_records = query is not None and not status.error and (status.total > 0 or status.is_busy)
        self.text.set_text(coverage_text(query, status) if query is not None and has_records else "")
        # During a count, the text takes the whole line, so that Cancel does not move as the numbers grow.
        self.text.setMaximumWidth(self.maximumWidth() if is_counting else self.text.sizeHint().width())
        self.progress.setVisible(is_counting)
        self.progress.setValue(PROGRESS_STEPS * coverage.passed // max(1, coverage.total))
        can_count = coverage.passed < coverage.total and not records.wants_all and not status.latest.is_partial
        self.action.setVisible(has_records and (is_counting or can_count))
        self.action.setText(tr("Cancel") if is_counting else self._count_all_text(query, status))
        self.unsort.setVisible(query is not None and query.sort is not None)
        if self._was_counting and not is_counting:
            announce(self, self.text.whole_text())
        self._was_counting = is_counting

    def _count_all_text(self, query: RecordQuery | None, status: Status) -> str:
        is_sorted = query is not None and query.sort is not None
        # The total counts offsets. It is the number of records only if none are missing.
        if query is None or query.is_latest or query.recorded is not None or status.compacted or status.coverage.left_out:
            return tr("Sort all") if is_sorted else tr("Count all")
        return (tr("Sort all {count}") if is_sorted else tr("Count all {count}")).format(count=format_count(status.coverage.total))
