"""Draws one partition of a replay as a card with a log strip. Does not use Qt."""

from collections.abc import Iterator, Mapping
from typing import Final

from kafkalab.learn.exercises.results import Mark
from kafkalab.ui.features.write_it.replay_scene import PartitionScene
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.log_view.lanes import LogLane, RecordKind, RecordSpan, range_words
from kafkalab.ui.theme.formats import format_count, join_names
from kafkalab.ui.widgets.figures.shapes import BODY, SMALL, TITLE, Box, Figure, Measure, Panel, Text, clamp
from kafkalab.ui.widgets.log_strip.axis import Stretch, StripAxis
from kafkalab.ui.widgets.log_strip.cell_texts import cell_texts
from kafkalab.ui.widgets.log_strip.looks import UNKNOWN_SEGMENTS, Look
from kafkalab.ui.widgets.log_strip.pins import Pin, PinLines
from kafkalab.ui.widgets.log_strip.strip import BORDER, GAP, LogStrip, fitting_label, range_box, range_labels

HEIGHT: Final = 106
PADDING: Final = 14
STRIP_TOP: Final = 34
STRIP_HEIGHT: Final = 46
CELL_WIDTH_MIN: Final = 47
SLOTS_MAX: Final = 13
SLOTS_MIN: Final = 7
_ABSENT: Final = Look("panel", "error", "error", is_dashed=True)
_LATER: Final = Look("", "muted", "off", is_dashed=True)
_MARK_WORDS: Final[Mapping[Mark, str]] = {
    "missing": translatable("no result: {records}"),
    "wrong": translatable("wrong: {records}"),
    "duplicate": translatable("written twice: {records}"),
    "out-of-order": translatable("out of order: {records}"),
    "split": translatable("in the wrong partition: {records}"),
}


def title_of(scene: PartitionScene) -> str:
    if scene.missing and not scene.records and not scene.end:
        # Nothing tells which partition the records would have gone to.
        return scene.partition.topic
    return tr("{topic}, partition {number}").format(topic=scene.partition.topic, number=scene.partition.partition)


def remark_of(scene: PartitionScene) -> str:
    """Say in words what the marked cells mean."""
    if scene.doomed:
        offsets = range_words(scene.doomed.start, scene.doomed.stop)
        return tr("only on broker {broker}, and lost with it: {offsets}").format(broker=scene.leader_id, offsets=offsets)
    remarks = []
    if scene.missing:
        remarks.append(tr("{count} missing").format(count=format_count(len(scene.missing))))
    for mark, words in _MARK_WORDS.items():
        offsets_of_mark = [offset for offset, record in scene.records.items() if record.mark == mark]
        if offsets_of_mark and (mark == "missing" or not scene.is_input):
            remark = tr(words).format(records=join_names([scene.records[offset].label for offset in offsets_of_mark], 3))
            remarks.append(remark if min(offsets_of_mark) < scene.end else tr("soon {problem}").format(problem=remark))
    return " · ".join(remarks)


def partition_card(scene: PartitionScene, card: Box, measure: Measure) -> Iterator[Figure]:
    inner = card.inset(PADDING)
    head = inner.line(card.y + STRIP_TOP / 2 + 1)
    line = Box(inner.x, card.y + STRIP_TOP, inner.width, STRIP_HEIGHT)
    below = Box(inner.x, line.bottom + 4, inner.width, 16)
    title = title_of(scene)
    axis, gap = _axis(scene, line)
    yield Panel(card)
    yield Text(head, title, TITLE, is_name=True)
    yield Text(head.between(head.x + measure(title, TITLE) + PADDING, head.right), remark_of(scene), BODY, "error", "right")
    yield from LogStrip(_lane(scene), axis, line, measure, {}).figures
    yield from _tail_label(scene, axis, line, measure)
    yield from _missing_cells(scene.missing, gap)
    later = list(_later_cells(scene, axis, line, measure))
    yield from later
    if later:
        yield Text(below, tr("The dashed offsets are written later. Press Play to see them."), SMALL, "muted")
    elif not scene.end and not gap:
        yield Text(line, tr("No records"), BODY, "muted")
    if scene.committed >= 0:
        yield from PinLines([Pin(tr("committed"), scene.committed, "ok")], axis, below, measure).figures
    elif scene.is_input:
        yield Text(below, tr("nothing committed"), SMALL, "muted")


def _axis(scene: PartitionScene, line: Box) -> tuple[StripAxis, list[Box]]:
    """Give cells to the records around the focus, and compress the others. Also return the places of the missing records."""
    slots = clamp(line.width / CELL_WIDTH_MIN, SLOTS_MIN, SLOTS_MAX)
    width = line.width / slots
    end = max(scene.end, max(scene.records, default=-1) + 1)
    focus = scene.focus
    before = slots // 5
    first = focus - before if focus > before + 1 and end + len(scene.missing) > slots else 0
    free = slots - (focus - first) - bool(first)
    # The missing records are still in the log of a leader that is about to lose them.
    gap_count = 0 if scene.doomed else min(len(scene.missing), free - (end > focus))
    free -= gap_count
    last = end if end - focus <= free else focus + free - 1
    focus_x = line.x + (bool(first) + focus - first) * width
    resume_x = focus_x + gap_count * width
    last_x = resume_x + (last - focus) * width
    stretches = (
        Stretch(0, first, line.x, line.x + width, False),
        Stretch(first, focus, line.x + bool(first) * width, focus_x, True),
        Stretch(focus, last, resume_x, last_x, True),
        Stretch(last, end, last_x, line.right, False),
    )
    gap = [line._replace(x=focus_x + number * width, width=width).inset(GAP, BORDER) for number in range(gap_count)]
    return StripAxis(tuple(stretch for stretch in stretches if stretch.first < stretch.end) or stretches[1:2]), gap


def _lane(scene: PartitionScene) -> LogLane:
    lane = LogLane(
        Link.of_partition(*scene.partition), scene.partition, scene.leader_id, "", colour=scene.color_index, log=range(scene.end)
    )
    # A transaction marker or an aborted record has no mark, and stays blank.
    blank_from = 0
    for offset, record in sorted(scene.records.items()):
        if offset < scene.end and offset not in scene.doomed:
            lane.spans.append(RecordSpan(blank_from, offset, RecordKind.UNREAD))
            lane.spans.append(RecordSpan(offset, offset + 1, _kind(scene, offset, record.mark), label=(record.label,)))
            blank_from = offset + 1
    lane.spans.append(RecordSpan(blank_from, scene.doomed.start if scene.doomed else scene.end, RecordKind.UNREAD))
    lane.spans.append(RecordSpan(scene.doomed.start, scene.doomed.stop, RecordKind.DOOMED))
    lane.spans = [span for span in lane.spans if span.first < span.end]
    return lane


def _kind(scene: PartitionScene, offset: int, mark: Mark) -> RecordKind:
    if mark == "ok":
        return RecordKind.UNREAD if scene.is_input and offset >= scene.committed else RecordKind.REPLICATED
    return RecordKind.DOUBLED if mark == "duplicate" and not scene.is_input else RecordKind.LOST


def _tail_label(scene: PartitionScene, axis: StripAxis, line: Box, measure: Measure) -> list[Text]:
    """Name the compressed records at the end, because the strip labels only its first compressed part."""
    tail = axis.stretches[-1]
    if tail.is_open or axis.is_open(0) or not 0 < tail.first < scene.end:
        return []
    return fitting_label(range_labels(tail.first, scene.end), range_box(axis, line, tail.first, scene.end), UNKNOWN_SEGMENTS, measure)


def _missing_cells(labels: tuple[str, ...], boxes: list[Box]) -> Iterator[Figure]:
    """These records have no offsets, so they are drawn in a gap of the strip."""
    for number, box in enumerate(boxes):
        rest = len(labels) - number
        text = f"+{format_count(rest)}" if box is boxes[-1] and rest > 1 else labels[number]
        yield _ABSENT.panel(box)
        yield Text(box.line(box.middle - 9), tr("missing", "a record"), SMALL, _ABSENT.ink, "center")
        yield Text(box.line(box.middle + 9), text, BODY, _ABSENT.ink, "center")


def _later_cells(scene: PartitionScene, axis: StripAxis, line: Box, measure: Measure) -> Iterator[Figure]:
    """Outline the marked records that are still to come, because a fault often does its damage later."""
    if scene.is_input:
        return
    last = max((offset for offset, record in scene.records.items() if record.mark != "ok"), default=-1)
    for offset, record in scene.records.items():
        if scene.end <= offset <= last and axis.is_open(offset):
            box = range_box(axis, line, offset, offset + 1).inset(0, BORDER)
            look = _LATER if record.mark == "ok" else _ABSENT
            yield look.panel(box)
            yield from cell_texts(offset, None, box, look, measure, note=(record.label,), is_quiet=True)
