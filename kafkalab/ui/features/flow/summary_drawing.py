"""Converts the summary of a large graph into shapes. Does not use Qt.

Positions depend on names and on the number of problems, but not on rates or lag.
"""

from collections.abc import Sequence
from itertools import batched
from math import ceil
from typing import Final

from kafkalab.ui.features.flow.project_drawing import (
    DEAD_LETTERS_WIDTH,
    LINE_HEIGHT,
    NOTE_GAP,
    OPEN,
    TOPIC_NOTE_WIDTH,
    fitting_note,
    node_panel,
)
from kafkalab.ui.features.flow.summary_scene import Chip, Names, Problem, Summary
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.ranking.entry import FINDINGS, Entry
from kafkalab.ui.model.ranking.of_cluster import OUTAGE
from kafkalab.ui.shell.parts.stage import CLIENTS, TOPICS
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.formats import format_clock_second, format_count, format_date
from kafkalab.ui.widgets.figures.shapes import (
    BODY,
    MARGIN,
    PADDING,
    SMALL,
    SMALL_STRONG,
    STRONG,
    Box,
    Drawing,
    Measure,
    Panel,
    Target,
    Text,
)

HEADING_HEIGHT: Final = 30
ROW_HEIGHT: Final = 28
GAP: Final = 5
NAME_WIDTH_MAX: Final = 240
BUNDLE_NOTE_WIDTH: Final = 52
LABEL_WIDTH: Final = 130
WIDTH_MIN: Final = 560
DATED_AFTER_MS: Final = 12 * 3_600_000
_RECORD_ACTIONS: Final = ("record", "oldest_waiting")


class SummaryDrawing:
    """Builds the shapes for a :class:`Summary`, from top to bottom."""

    def __init__(self, summary: Summary, width: float, now_ms: float, measure: Measure) -> None:
        self._measure = measure
        self._now_ms = now_ms
        self.drawing = Drawing(max(width, WIDTH_MIN), 0)
        if summary.problems:
            self._add_problems(summary)
        if summary.busiest:
            self._add_heading(tr("Busiest topics"))
            self._add_chips(summary.busiest)
        self._add_names(tr("Applications") if summary.has_applications else tr("Groups"), summary.clients, Link.place(CLIENTS))
        self._add_names(tr("Topics"), summary.topics, Link.place(TOPICS))

    def _next_line(self, height: float, gap: float = GAP) -> Box:
        box = Box(MARGIN, self.drawing.height, self.drawing.width - 2 * MARGIN, height)
        self.drawing.height += height + gap
        return box

    def _add_heading(self, title: str, more: NoticeAction | None = None) -> None:
        line = self._next_line(HEADING_HEIGHT, 0)
        line = line.line(line.middle + 2)
        title_right = line.x + ceil(self._measure(title, SMALL_STRONG)) + PADDING
        self.drawing.add(Text(line.between(line.x, title_right), title, SMALL_STRONG, Tone.MUTED))
        if more is not None:
            self._add_link(more, line.between(title_right, title_right + self._link_width(more)), more.label)

    def _link_width(self, action: NoticeAction) -> int:
        return ceil(self._measure(action.label, BODY)) + PADDING

    def _add_link(self, action: NoticeAction, box: Box, description: str) -> None:
        self.drawing.add(Text(box, action.label, BODY, "accent", "center"))
        self.drawing.targets.append(Target(box, action.link, description, action))

    # --- problems ------------------------------------------------------------------------------

    def _add_problems(self, summary: Summary) -> None:
        more = None
        if summary.problem_count > len(summary.problems):
            more = NoticeAction(tr("Show all {count}").format(count=format_count(summary.problem_count)), "show", Link.place(FINDINGS))
        self._add_heading(tr("Needs attention"), more)
        name_width = min(max(ceil(self._measure(problem.entry.title, STRONG)) for problem in summary.problems), NAME_WIDTH_MAX) + PADDING
        since_width = max(ceil(self._measure(self._since(problem.entry), BODY)) for problem in summary.problems) + PADDING
        for problem in summary.problems:
            self._add_problem(problem, name_width, since_width)
            if problem.entry.key == OUTAGE and summary.affected:
                self._add_affected(summary)

    def _since(self, entry: Entry) -> str:
        if not entry.since_ms:
            return ""
        is_old = self._now_ms - entry.since_ms > DATED_AFTER_MS
        time = format_date(entry.since_ms).rpartition(":")[0] if is_old else format_clock_second(entry.since_ms)
        return tr("since {time}").format(time=time)

    def _add_problem(self, problem: Problem, name_width: int, since_width: int) -> None:
        entry = problem.entry
        row = self._next_line(ROW_HEIGHT)
        self.drawing.add(Panel(row, "panel", entry.sign.tone if entry.is_problem else "line", tokens.RADIUS_FIELD))
        showing = [action for action in entry.actions if not action.is_command]
        action = min(showing, key=lambda action: action.action not in _RECORD_ACTIONS, default=None)
        body = row.between(row.x, row.right - (0 if action is None else self._link_width(action) + GAP))
        line = body.inset(PADDING).line(row.middle)
        since = self._since(entry)
        label_x = line.x + name_width
        has_columns = bool(entry.label or since)
        since_x = label_x + (LABEL_WIDTH if has_columns else 2 * PADDING)
        headline_x = since_x + (since_width if has_columns else 0)
        self.drawing.add(
            Text(line.between(line.x, label_x - GAP), entry.title, STRONG, is_name=True),
            Text(line.between(label_x, since_x - GAP), f"{entry.sign.glyph} {entry.label}".strip(), BODY, entry.sign.tone),
            Text(line.between(since_x, headline_x), since, BODY),
            Text(line.between(headline_x, line.right), entry.headline, BODY, Tone.MUTED),
        )
        link = min(entry.marked, key=str, default=Link.cluster()) if problem.key is None else problem.key.link
        opening = NoticeAction(entry.title, "show", link) if problem.key is None else NoticeAction(entry.title, OPEN, link, problem.key)
        description = "\n".join(filter(None, (entry.title, entry.label, since, entry.headline, entry.cause)))
        self.drawing.targets.append(Target(body, link, description, opening))
        if action is not None:
            self._add_link(action, row.between(body.right, row.right - GAP).inset(0, 3), f"{action.label}: {entry.title}")

    def _add_affected(self, summary: Summary) -> None:
        """Draw one line with the topics that the outage affects most, and count the others."""
        line = self._next_line(LINE_HEIGHT)
        line = line.between(line.x + PADDING, line.right)
        room = line.width - self._measure(_more_topics(summary.affected_count), SMALL) - PADDING
        width = min(self._chip_width(summary.affected), room)
        shown = summary.affected[: max(int(room // (width + GAP)), 1)]
        for column, chip in enumerate(shown):
            self._add_chip(chip, Box(line.x + column * (width + GAP), line.y, width, LINE_HEIGHT))
        if others := summary.affected_count - len(shown):
            rest = line.between(line.x + len(shown) * (width + GAP) + GAP, line.right)
            self.drawing.add(Text(rest.line(rest.middle), _more_topics(others), SMALL, Tone.MUTED))

    # --- chips ---------------------------------------------------------------------------------

    def _add_names(self, title: str, names: Names, page: Link) -> None:
        if names.chips:
            more = NoticeAction(tr("Show all {count}").format(count=format_count(names.total)), "show", page) if names.left_out else None
            self._add_heading(title, more)
            self._add_chips(names.chips)

    def _chip_width(self, chips: Sequence[Chip]) -> int:
        """Return a width that suits most of the chips, so that one long name does not widen every column."""
        widths = sorted(min(ceil(self._measure(chip.node.title, STRONG)), NAME_WIDTH_MAX) + _note_width(chip) for chip in chips)
        return widths[len(widths) * 9 // 10] + NOTE_GAP + 2 * PADDING + 2

    def _add_chips(self, chips: Sequence[Chip]) -> None:
        room = self.drawing.width - 2 * MARGIN + GAP
        columns = max(int(room // (self._chip_width(chips) + GAP)), 1)
        step = room // columns
        for row in batched(chips, columns, strict=False):
            line = self._next_line(LINE_HEIGHT)
            for column, chip in enumerate(row):
                self._add_chip(chip, Box(line.x + column * step, line.y, step - GAP, LINE_HEIGHT))

    def _add_chip(self, chip: Chip, box: Box) -> None:
        node = chip.node
        line = box.inset(PADDING).line(box.middle)
        note = fitting_note(node, max(_note_width(chip), line.width - self._measure(node.title, STRONG) - NOTE_GAP), self._measure)
        note_x = line.right - ceil(self._measure(note, SMALL)) - 2
        self.drawing.add(
            node_panel(chip.key, node, box),
            Text(line.between(line.x, note_x - GAP if note else line.right), node.title, STRONG, is_name=True),
            Text(line.between(note_x, line.right), note, SMALL, node.tone if node.warning else Tone.MUTED, "right"),
        )
        link = node.link or chip.key.link
        description = "\n".join(filter(None, (node.title if chip.bundle else chip.key.name, node.detail, node.warning, node.tip)))
        self.drawing.targets.append(Target(box, link, description, NoticeAction(node.title, OPEN, link, chip.bundle or chip.key)))


def _note_width(chip: Chip) -> int:
    if chip.bundle is not None:
        return BUNDLE_NOTE_WIDTH
    return DEAD_LETTERS_WIDTH if chip.node.has_dead_letters else TOPIC_NOTE_WIDTH


def _more_topics(count: int) -> str:
    return trn("and {n} more topic", "and {n} more topics", count)
