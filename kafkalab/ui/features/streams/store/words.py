"""The labels that a store's picture and table share."""

from kafkalab.records.streams.results import StoreEntry, StorePartition
from kafkalab.records.streams.wording import event_time
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import format_ago


def state_words(entry: StoreEntry) -> str:
    return {"": "", "held": tr("held", "a result"), "released": tr("✓ released")}[entry.state]


def time_words(time_ms: int | None) -> str:
    return "" if time_ms is None else event_time(time_ms)


def entry_words(entry: StoreEntry) -> str:
    span = " – ".join(filter(None, (time_words(entry.start_ms), time_words(entry.end_ms))))
    return " · ".join(filter(None, (entry.key, span, entry.value, state_words(entry))))


def stream_time_words(partition: StorePartition, now_ms: float) -> str:
    if partition.stream_time_ms is None:
        return tr("stream time not known")
    time = event_time(partition.stream_time_ms)
    if partition.committed_at_ms is None:
        return tr("stream time {time} at the last commit").format(time=time)
    return tr("stream time {time}, committed {ago}").format(time=time, ago=format_ago(now_ms - partition.committed_at_ms))
