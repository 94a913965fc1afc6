"""Builds the content of the segment diagram from a replica's telemetry. Does not use Qt."""

from collections.abc import Iterator
from typing import Final, NamedTuple

from kafkalab.engine.log.disk.region import REGION_BYTES_MIN
from kafkalab.engine.telemetry.levels import SegmentFacts
from kafkalab.engine.telemetry.storage import DeletedSegment, SendPath, SentFetch
from kafkalab.records.times import format_time
from kafkalab.ui.features.topics.segment_layout import Box, SegmentStack, lay_out
from kafkalab.ui.features.topics.segment_rows import SegmentRow, segment_rows
from kafkalab.ui.language import tr, tr_message, translatable, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition, Replica
from kafkalab.ui.model.core.states import ReplicaRole, Tone
from kafkalab.ui.model.diagnoses.retention import short_ago
from kafkalab.ui.model.log_view.lanes import LogLane, range_words
from kafkalab.ui.model.log_view.scenes import replica_lane
from kafkalab.ui.theme.formats import format_ago, format_bytes, format_offset, short_name

_PATH_WORDS: Final = {
    SendPath.SENDFILE: translatable("Zero copy: sendfile bypassed the broker's memory."),
    SendPath.ENCRYPTED: translatable("Copied, because the broker must encrypt the records for TLS."),
    SendPath.SMALL: translatable("Below {size}, KafkaLab copies. Apache Kafka would use zero copy."),
    SendPath.COPIED: translatable("Copied, because KafkaLab could not use sendfile for this response."),
}


class FileBox(NamedTuple):
    """A box in the diagram, with its text."""

    box: Box
    lines: tuple[str, ...]
    details: str
    filled: float | None = None  # the active segment's size as a share of segment.bytes
    is_expired: bool = False


class Stretch(NamedTuple):
    """A range of offsets that are equally durable."""

    first: int
    end: int
    tone: Tone
    labels: tuple[str, ...]  # longest first

    @property
    def words(self) -> str:
        """A description that includes the offsets."""
        return f"{self.labels[0]} ({_offsets_words(self.first, self.end)})"


class FetchRoute(NamedTuple):
    """The path that the most recently fetched records took."""

    offset: int
    stops: tuple[str, ...]
    lines: tuple[str, str]


class SegmentScene(NamedTuple):
    """Everything that the segment diagram shows."""

    lane: LogLane
    files: list[FileBox]
    stretches: list[Stretch]
    fetch: FetchRoute | None


def segment_scene(cluster: ClusterModel, partition: Partition, replica: Replica, last: int, width: float) -> SegmentScene:
    """Describe a replica that has reported its segments. ``last`` is the index of the newest segment that gets a box."""
    node, segments = cluster.nodes.get(replica.node_id), replica.segment_list
    now_ms = cluster.now_ms + (0 if node is None else node.clock_offset_s * 1000)
    omitted = range(replica.log_start_offset, segments[0].base_offset)
    omitted_count = max(0, replica.segments - len(segments)) if omitted else 0
    rows = {row.facts: row for row in segment_rows(replica, now_ms, partition.appended.rate)}
    files = []
    for box in lay_out(segments, replica.deleted_segments, omitted, omitted_count, last, width):
        if isinstance(box.content, SegmentFacts):
            files.append(_file(box, rows[box.content], replica.retention.segment_bytes))
        elif isinstance(box.content, DeletedSegment):
            files.append(_trace(box, box.content, now_ms))
        else:
            files.append(_stack(box, box.content))
    # What a broker has in its page cache is unknown once it is down, because its machine may have lost power.
    is_down = replica.role is ReplicaRole.OFFLINE
    stretches = [
        stretch
        for stretch in _stretches(replica, omitted.start if omitted_count else segments[0].base_offset)
        if stretch.first < stretch.end and not (is_down and stretch.tone is Tone.WARN)
    ]
    fetch = None if replica.last_fetch is None else _route(cluster, replica.last_fetch, now_ms)
    return SegmentScene(replica_lane(cluster, partition, replica), files, stretches, fetch)


def _file_name(base_offset: int) -> str:
    return f"{base_offset:020d}.log"


def _offsets_words(first: int, end: int) -> str:
    return tr("offsets {range}").format(range=range_words(first, end)) if first < end else tr("no records")


def _file(box: Box, row: SegmentRow, segment_bytes: int) -> FileBox:
    facts, size, filled = row.facts, format_bytes(row.facts.size_bytes), None
    if facts.is_active and segment_bytes > 0:
        size, filled = tr("{used} of {limit}").format(used=size, limit=format_bytes(segment_bytes)), facts.size_bytes / segment_bytes
    name, state = _file_name(facts.base_offset), f"{tr(row.state)} · {size}"
    fate = "" if row.fate.is_kept else tr("expires {when}").format(when=row.fate.words)
    fate = tr("expired") if row.fate.due_ms == 0 else fate
    details = [name, f"{state} · {_offsets_words(facts.base_offset, facts.end_offset)}"]
    if row.age_ms >= 0:
        details.append(tr("newest record: {time} ({ago})").format(time=format_time(facts.max_timestamp), ago=format_ago(row.age_ms)))
    details += filter(None, (row.state_detail, row.fate.reason()))
    return FileBox(box, (name, state, fate), "\n".join(details), filled, row.fate.due_ms == 0)


def _trace(box: Box, deleted: DeletedSegment, now_ms: float) -> FileBox:
    when = tr("deleted {ago}").format(ago=short_ago(now_ms - deleted.at_ms))
    lines = (_file_name(deleted.base_offset), when, tr_message(deleted.cause))
    return FileBox(box, lines, "\n".join((*lines, _offsets_words(deleted.base_offset, deleted.end_offset))))


def _stack(box: Box, stack: SegmentStack) -> FileBox:
    count = trn("{n} file", "{n} files", stack.files)
    lines = (count, "◂ " + tr("older") if stack.is_older else tr("newer") + " ▸")
    return FileBox(box, lines, f"{count} · {_offsets_words(stack.base_offset, stack.end_offset)}")


def _stretches(replica: Replica, start: int) -> Iterator[Stretch]:
    if replica.flushed_offset < 0:
        return
    flushed = max(start, replica.flushed_offset)
    recovered = max(flushed, replica.recovered_offset)
    cached = (
        tr("Only in the page cache: survives a broker crash, but not a power loss"),
        tr("Only in the page cache: at risk in a power loss"),
        tr("Only in the page cache"),
    )
    yield Stretch(recovered, replica.segment_list[-1].end_offset, Tone.WARN, cached)
    yield Stretch(start, flushed, Tone.OK, (tr("On disk: survives a power loss"), tr("On disk")))
    yield Stretch(flushed, recovered, Tone.MUTED, (tr("Recovered at startup: flush state unknown"), tr("Recovered")))


def _route(cluster: ClusterModel, fetch: SentFetch, now_ms: float) -> FetchRoute:
    labels = [application.label for application in cluster.applications.values() if fetch.client_id in application.client_ids]
    client = labels[0] if len(labels) == 1 else short_name(fetch.client_id)
    memory = () if fetch.path is SendPath.SENDFILE else (tr("Broker's memory"),)
    summary = tr("{client} fetched {size} from offset {offset}").format(
        client=client or tr("A consumer"), size=format_bytes(fetch.size_bytes), offset=format_offset(fetch.offset)
    )
    why = tr(_PATH_WORDS[fetch.path]).format(size=f"{REGION_BYTES_MIN // 1024} KiB")
    return FetchRoute(fetch.offset, (tr("Page cache"), *memory, tr("Socket")), (f"{summary} · {short_ago(now_ms - fetch.at_ms)}", why))
