"""UI text that describes records and record listings."""

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from kafkalab.records.reading.query import RecordQuery, Start, Status
from kafkalab.records.record import TransactionStatus
from kafkalab.records.times import format_time
from kafkalab.ui.language import tr, tr_message, translatable, trn
from kafkalab.ui.theme.formats import format_count, format_ms, join_names


class TransactionWords(NamedTuple):
    glyph: str
    word: str
    tone: str
    meaning: str


WORDS_BY_STATUS: Final = {
    TransactionStatus.COMMITTED: TransactionWords("✓", "", "ok", translatable("This record's transaction was committed.")),
    TransactionStatus.ABORTED: TransactionWords(
        "✕",
        translatable("aborted"),
        "error",
        translatable("This record's transaction was aborted. Consumers that use read_committed skip the record."),
    ),
    TransactionStatus.UNDECIDED: TransactionWords(
        "○",
        translatable("undecided"),
        "warn",
        translatable(
            "This record's transaction, or an earlier transaction, was still open when the record was read. Reload to see whether it "
            "has been committed."
        ),
    ),
    TransactionStatus.CONTROL: TransactionWords(
        "●", translatable("control record"), "accent", translatable("Kafka wrote this control record. Consumers do not receive it.")
    ),
    TransactionStatus.UNREADABLE: TransactionWords(
        "▲", translatable("unreadable batch"), "error", translatable("The batch is corrupt or too large, so its records cannot be read.")
    ),
}


def plain_tip(*lines: str) -> str:
    """Join the non-empty lines into a tooltip."""
    return "\n".join(filter(None, lines))


def other_partitions_text(partitions: Sequence[int]) -> str:
    if not partitions:
        return ""
    return tr("Other partitions in which this key has a value: {partitions}").format(partitions=join_names(list(map(str, partitions))))


def summary(query: RecordQuery, status: Status, *, is_in_time_order: bool = True) -> str:
    """Summarize how many records were listed or searched, and how many offsets were skipped, for example because of compaction."""
    if query.is_latest:
        return _latest_summary(query, status)
    rows, passed, total = status.rows + status.tail_rows, format_count(status.passed), format_count(status.total)
    is_whole = status.passed >= status.total
    if query.filter:
        searched = tr("all {total} offsets searched") if is_whole else tr("{passed} of {total} offsets searched")
        parts = [trn("{n} match", "{n} matches", rows), searched.format(passed=passed, total=total), format_ms(status.elapsed_ms)]
    else:
        parts = [trn("{n} record", "{n} records", rows)]
        if (unread := status.total - status.passed - status.left_out) > 0:
            parts.append(trn("{n} offset left to read", "{n} offsets left to read", unread))
    if query.start is Start.TIME:
        parts.append(tr("from {time}").format(time=format_time(query.position).removesuffix(".000")))
    if not is_in_time_order:
        parts.append(tr("ordered by offset within each partition, not by time"))
    if status.compacted and query.recorded is not None:
        parts.append(trn("{n} offset not in the recording", "{n} offsets not in the recording", status.compacted))
    elif status.compacted:
        parts.append(trn("{n} offset removed by compaction", "{n} offsets removed by compaction", status.compacted))
    if status.deleted:
        parts.append(trn("{n} offset no longer in the log", "{n} offsets no longer in the log", status.deleted))
    return " · ".join(parts)


def _latest_summary(query: RecordQuery, status: Status) -> str:
    latest = status.latest
    count = trn("{n} match", "{n} matches", status.listed) if query.filter else trn("{n} latest value", "{n} latest values", status.listed)
    parts = [count]
    if (unread := status.total - status.passed) > 0:
        parts = [tr("{count} so far").format(count=count), trn("{n} offset left to read", "{n} offsets left to read", unread)]
    if latest.undecided:
        parts.append(trn("{n} offset waits for an open transaction", "{n} offsets wait for an open transaction", latest.undecided))
    if latest.keyless:
        parts.append(trn("{n} record without a key left out", "{n} records without a key left out", latest.keyless))
    return " · ".join(parts)


def _latest_warnings(query: RecordQuery, status: Status) -> Iterator[str]:
    latest = status.latest
    if status.problems:
        names = join_names([f"{query.topic}-{partition}" for partition, _ in status.problems])
        _, reason = status.problems[0]
        yield tr("Values from {partitions} may be missing or out of date: {reason}").format(partitions=names, reason=tr_message(reason))
    if latest.is_outdated:
        yield tr("The list is out of date. Reload it.")
    if latest.is_partial:
        yield tr("The list has reached its size limit, so older keys are missing. Choose one partition, or search all records for a key.")
    if latest.split_keys:
        yield trn(
            "{n} key has a value in more than one partition. Compaction keeps each of these values.",
            "{n} keys have a value in more than one partition. Compaction keeps each of these values.",
            latest.split_keys,
        )


def warning(query: RecordQuery, status: Status) -> str:
    """Explain why the listing is incomplete. Empty if it is complete."""
    if status.waiting_for:
        return tr("Waiting for the cluster: {reason}").format(reason=tr_message(status.waiting_for))
    if query.is_latest:
        return "\n▲ ".join(_latest_warnings(query, status))
    if status.problems:
        names = join_names([f"{query.topic}-{partition}" for partition, _ in status.problems])
        return tr("Records from {partitions} are not shown: {reason}").format(partitions=names, reason=tr_message(status.problems[0][1]))
    if status.is_full:
        return tr("The list has reached its size limit. Narrow the search, start at another offset or time, or export the records.")
    if status.left_out:
        return trn(
            "Live tail skipped {n} record to keep up. Reload to see it.",
            "Live tail skipped {n} records to keep up. Reload to see them.",
            status.left_out,
        )
    return ""


def why_empty(query: RecordQuery, status: Status, deletion: str = "") -> str:
    """Return the message to show when reading has finished and the table is empty.

    :param deletion: what has become of the records, if all of them were deleted.
    """
    if status.error or (status.problems and not status.total):
        return ""
    if deletion:
        return deletion
    if status.has_more:
        return tr("The search was stopped before any records were found.")
    if query.is_latest and (status.total or status.latest.undecided) and status.passed >= status.total:
        return (
            tr("No latest value matches. Earlier values and deleted keys are not searched.") if query.filter else tr("No key has a value.")
        )
    if status.total and query.filter:
        if status.passed < status.total:
            return tr("No matches in the records searched so far.")
        return tr("No matching records. Enter text, a /regular expression/, or a condition such as value.amount > 100.")
    if query.start in (Start.OFFSET, Start.TIME):
        return tr("There are no records at or after this position. Choose an earlier offset or time.")
    if query.recorded is not None:
        return tr("The recording contains no records from here up to this time.")
    return tr("There are no records here yet. Write a record, or start a producer.")
