"""Data classes and text descriptions for the rows of the log view. Each row, called a lane, shows one replica's log. The end of an offset
range is always exclusive.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from operator import attrgetter, itemgetter
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.analysis.log_cells import RecordCell
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import SegmentFacts
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.formats import format_bytes, format_offset


class RecordKind(StrEnum):
    """A record's state, which determines how it is drawn. If several states apply, the one listed last takes precedence."""

    REPLICATED = "replicated"  # below the high watermark; the UI reserves "committed" for groups and transactions
    UNREAD = "unread"  # this value and the next five are share group delivery states
    OUTCOME_UNKNOWN = "outcome unknown"
    SETTLED = "settled"
    RETURNED = "returned"
    HELD = "held"
    GIVEN_UP = "given up"
    UNREPLICATED = "unreplicated"
    OFFLINE = "offline"
    REPLACED = "replaced"
    ABORTED = "aborted"
    OPEN = "open"
    DOUBLED = "doubled"
    HOLE = "hole"
    DELETED = "deleted"
    DOOMED = "doomed"
    LOST = "lost"


KIND_WORDS: Final[Mapping[RecordKind, str]] = MappingProxyType(
    {
        RecordKind.REPLICATED: translatable("replicated (below the high watermark)"),
        RecordKind.UNREAD: translatable("not read yet"),
        RecordKind.OUTCOME_UNKNOWN: translatable("outcome unknown"),
        RecordKind.SETTLED: translatable("done", "a record of a share group"),
        RecordKind.RETURNED: translatable("available again"),
        RecordKind.HELD: translatable("held by a member"),
        RecordKind.GIVEN_UP: translatable("archived"),
        RecordKind.UNREPLICATED: translatable("not fully replicated"),
        RecordKind.OFFLINE: translatable("last known state"),
        RecordKind.REPLACED: translatable("replaced by a newer record"),
        RecordKind.ABORTED: translatable("aborted transaction"),
        RecordKind.OPEN: translatable("open transaction"),
        RecordKind.DOUBLED: translatable("written twice"),
        RecordKind.HOLE: translatable("removed by compaction"),
        RecordKind.DELETED: translatable("before the log start"),
        RecordKind.DOOMED: translatable("not in the leader's log"),
        RecordKind.LOST: translatable("acknowledged, but lost"),
    }
)
KIND_TONES: Final[Mapping[RecordKind, Tone]] = MappingProxyType(
    {RecordKind.LOST: Tone.ERROR, RecordKind.DOUBLED: Tone.ERROR, RecordKind.DOOMED: Tone.WARN, RecordKind.OPEN: Tone.WARN}
)
"""The colors for record states that need the user's attention."""
RANK: Final[Mapping[RecordKind, int]] = MappingProxyType({kind: rank for rank, kind in enumerate(RecordKind)})
_TRANSACTION_KINDS: Final[Mapping[str, RecordKind]] = MappingProxyType(
    {"open": RecordKind.OPEN, "aborted": RecordKind.ABORTED, "abort": RecordKind.ABORTED}
)
KEY_CHARACTERS_MAX: Final = 64


class RecordSpan(NamedTuple):
    """A range of consecutive records of the same kind."""

    first: int
    end: int
    kind: RecordKind
    note: str = ""  # text shown below the records; empty if the legend is sufficient
    is_gone: bool = False  # the records are no longer in the log, and their offsets may have been reused
    label: tuple[str, ...] = ()  # lines of text drawn in each cell, instead of the record key and the note

    @property
    def words(self) -> str:
        """A description of the records."""
        return self.note or tr(KIND_WORDS[self.kind])


class OffsetMark(NamedTuple):
    """A labeled vertical line that marks an offset. It is drawn at the left edge of that offset's cell."""

    offset: int
    words: str
    tone: Tone
    is_urgent: bool = False  # if True, the label is shown even when the marker is scrolled out of view


class GroupOffset(NamedTuple):
    """A consumer group's committed offset or fetch position, which is drawn as a pin."""

    offset: int
    name: str  # the label before the offset
    words: str
    group_id: str
    color_index: int
    lag_end: int = -1  # the offset up to which the lag is counted; -1 for a fetch position

    @property
    def is_position(self) -> bool:
        """Whether this is a fetch position."""
        return self.lag_end < 0


class Spot(NamedTuple):
    """An offset in the log of one replica."""

    partition: TopicPartition
    node_id: int
    offset: int


@dataclass(slots=True)
class LogLane:
    """One row of the log view, which shows a single replica's log."""

    link: Link
    partition: TopicPartition
    node_id: int  # -1 if no replica has reported its state
    title: str
    detail: str = ""
    tone: Tone = Tone.MUTED  # the color of the detail text
    figures: str = ""  # a third line of text for this row
    tip: str = ""
    is_in_isr: bool = False  # set only if the view has one row per replica
    colour: int = -1  # the topic's colour
    log: range = range(0)  # the offset range in the replica's segment files
    is_reported: bool = False  # if False, an empty ``log`` means that the offsets are unknown
    spans: list[RecordSpan] = field(default_factory=list)
    holes: Sequence[tuple[int, int]] = ()  # sorted offset ranges without records; stored as plain tuples because there can be very many
    holes_from: int = 0  # below this offset, the exact gaps are unknown; only the number of missing records per segment is known
    segments: Sequence[SegmentFacts] = ()
    omitted: str = ""  # a note about older segments that were left out of the broker's report
    marks: list[OffsetMark] = field(default_factory=list)  # sorted with the most important first
    diverges_at: int = -1

    def __hash__(self) -> int:
        """A lane does not change once it has been filled, so diagrams can look up the shapes that they drew for it."""
        return hash((self.link, self.log))

    def kind_at(self, offset: int, cell: RecordCell | None = None, *, is_read: bool = False) -> RecordKind | None:
        """Return the display state of the record at an offset, or None if the offset is outside the log.

        :param is_read: whether this offset has been read from the replica. If it has, ``cell=None`` means that there is no record at the
            offset.
        """
        if offset not in self.log:
            return None
        kinds = [span.kind for span in self.spans if span.first <= offset < span.end and not span.is_gone]
        if cell is not None:
            # Use the record's own transaction status instead of inferring it from the offset. A transaction's offset range can also contain
            # records from other producers.
            kinds = [kind for kind in kinds if kind not in (RecordKind.OPEN, RecordKind.ABORTED)]
            kinds += [_TRANSACTION_KINDS[cell.transaction_status]] if cell.transaction_status in _TRANSACTION_KINDS else []
            kinds += [RecordKind.REPLACED] if cell.replaced_by >= 0 else []
        if (is_read and cell is None) or self.holes_within(offset, offset + 1):
            kinds.append(RecordKind.HOLE)
        return max(kinds, key=RANK.__getitem__, default=None)

    def labelled_at(self, offset: int) -> RecordSpan | None:
        """Return the record range that contains ``offset`` and has a label, or None."""
        return next((span for span in self.spans if span.label and span.first <= offset < span.end), None)

    def holes_within(self, first: int, end: int) -> Sequence[tuple[int, int]]:
        """Return the gaps in the log (offset ranges without records) that overlap the given range."""
        return self.holes[bisect_right(self.holes, first, key=itemgetter(1)) : bisect_left(self.holes, end, key=itemgetter(0))]

    def segments_within(self, first: int, end: int) -> Sequence[SegmentFacts]:
        """Return the segments that overlap an offset range, including any segment that starts exactly where the range ends."""
        begin = bisect_right(self.segments, first, key=attrgetter("base_offset"))
        found = self.segments[max(0, begin - 1) : bisect_right(self.segments, end, key=attrgetter("base_offset"))]
        return found[1:] if found and found[0].end_offset <= first and found[0].base_offset < first else found

    def segment_at(self, offset: int) -> SegmentFacts | None:
        """Return the segment that contains an offset, provided that the broker has reported that segment."""
        return next((segment for segment in self.segments_within(offset, offset) if offset < segment.end_offset), None)

    def facts(self) -> Iterator[str]:
        """Yield a text description of each record range and offset marker in this row of the log view."""
        if self.is_in_isr:
            yield tr("in the ISR")
        for span in self.spans:
            yield f"{span.words}: {range_words(span.first, span.end)}"
        if removed := sum(segment.empty_offsets for segment in self.segments):
            yield f"{tr(KIND_WORDS[RecordKind.HOLE])}: {format_offset(removed)}"
        yield from (mark.words for mark in self.marks)


class Epoch(NamedTuple):
    """The range of records written during one leader epoch."""

    first: int
    end: int
    number: int


@dataclass(slots=True)
class Scene:
    """The content of a log view, as a list of rows (lanes) that each show one log. Rows are built lazily, because there may be a thousand
    and only a few are visible.
    """

    subject: Link | None = None  # the entity being displayed; the view is reset when it changes
    logs: Mapping[TopicPartition, range] = field(default_factory=dict)  # the offset ranges to display, from top to bottom
    tail: int = 0  # how many offsets at the end of each log should be visible
    lanes: Sequence[Callable[[], LogLane]] = ()
    is_one_partition: bool = False  # if True, all rows share the same axis, epochs, markers and pins
    epochs: Sequence[Epoch] = ()
    marks: Sequence[OffsetMark] = ()
    tail_max: int | None = None  # automatic zoom shows at most this many offsets; None allows the whole log
    pins: Sequence[GroupOffset] = ()

    def row_of(self, partition: TopicPartition) -> int:
        """Return the index of the first log view row that shows this partition, or -1 if the partition is not shown."""
        return next((row for row, tp in enumerate(self.logs) if tp == partition), -1)

    def lane_of(self, spot: Spot) -> LogLane | None:
        """Return the log view row that shows the record at ``spot``, if any."""
        row = self.row_of(spot.partition)
        lanes = (make() for make in (self.lanes if self.is_one_partition else self.lanes[row : row + 1]))
        return next((lane for lane in lanes if (lane.partition, lane.node_id) == spot[:2]), None)

    def facts(self) -> Iterator[tuple[LogLane, str]]:
        """Yield each row of the log view together with a text description of its contents."""
        for make in self.lanes:
            lane = make()
            yield lane, "; ".join([*lane.facts(), *(mark.words for mark in self.marks), *(pin.words for pin in self.pins)])


def range_words(first: int, end: int) -> str:
    """Format a range with an inclusive end, such as ``8 to 12``."""
    return (
        format_offset(first)
        if end == first + 1
        else tr("{first} to {last}").format(first=format_offset(first), last=format_offset(end - 1))
    )


def segment_words(segment: SegmentFacts) -> str:
    """Describe a segment by its size and base offset. The base offset also appears in the segment's file names."""
    words = tr("active segment at offset {offset} · {size}") if segment.is_active else tr("segment at offset {offset} · {size}")
    return words.format(offset=format_offset(segment.base_offset), size=format_bytes(segment.size_bytes))


def text_of(data: bytes) -> str:
    """Decode a key or value as text, falling back to hex. The data may be truncated mid-character."""
    try:
        return data.decode()
    except UnicodeDecodeError as error:
        return data[: error.start].decode() if error.reason == "unexpected end of data" and error.start else data.hex(" ")


def cell_words(cell: RecordCell) -> str:
    """A cell's label: the record key, or the value if there is no key."""
    if cell.is_marker:
        return tr("commit", "marker") if cell.transaction_status == "commit" else tr("abort", "marker")
    words = text_of((cell.value or b"")[:KEY_CHARACTERS_MAX]) if cell.key is None else text_of(cell.key) or '""'
    return f"∅ {words}" if cell.is_tombstone else words


def record_words(record: RecordCell | None) -> str:
    """Return a record's key and value as one line."""
    if record is None:
        return ""
    if record.is_marker or record.value is None:
        return cell_words(record)
    return text_of(record.value) if record.key is None else f"{cell_words(record)}: {text_of(record.value)}"


def value_words(record: RecordCell | None) -> str:
    """Return a record's value as text, or an empty string if it has no value."""
    return "" if record is None or record.is_marker or record.value is None else text_of(record.value)
