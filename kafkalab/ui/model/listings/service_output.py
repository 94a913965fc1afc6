"""Merges the output of several services, filters it, and lays it out as rows that fold."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from heapq import merge
from operator import attrgetter
from typing import Final, NamedTuple

from kafkalab.analysis.output.log_formats import Level
from kafkalab.analysis.telemetry.runs import OUTPUT_LINES_MAX, RELAYS_RUN_ID
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.listings.output import OutputRow
from kafkalab.ui.model.listings.output_entries import Message, OutputEntry, RunEntries, lowered
from kafkalab.ui.model.listings.output_groups import RepeatedGroup, with_groups
from kafkalab.ui.theme.formats import format_count

LINES_PER_UPDATE: Final = 1_500
"""An update starts no further run after this many lines. Reading the whole output of many runs at once would stall the window."""
FOLDED: Final = "▸ "
UNFOLDED: Final = "▾ "
INDENT: Final = "  "
GROUP_SUFFIX: Final = "/repeats"
RowKey = tuple[str, int]
"""A run's id and a line's position in the run."""


class Service(NamedTuple):
    label: str
    names: frozenset[str]
    """The applications that share the run, or else the run's own name."""


class OutputFilter(NamedTuple):
    level: Level | None = None
    """The lowest level to show."""
    text: str = ""
    """In lower case."""
    is_as_printed: bool = False

    def passes(self, entry: OutputEntry) -> bool:
        """Starts, exits and gaps pass at every level."""
        has_level = self.level is None or entry.is_mark or (entry.level or 0) >= self.level
        return has_level and (not self.text or self.text in entry.searchable)


class ShownRow(NamedTuple):
    key: RowKey
    text: str
    entry: OutputEntry
    message: Message
    printed: OutputRow
    is_first: bool = True
    """Whether the row starts a message."""
    can_fold: bool = False
    is_repeat_count: bool = False
    """Whether the row counts the repeats of the rows above it. Its entry is the first of those repeats."""
    folded: Sequence[OutputEntry] = ()
    """The repeats that it hides."""

    @property
    def entries(self) -> Sequence[OutputEntry]:
        return self.folded or (self.entry,)


def services_by_run(cluster: ClusterModel) -> dict[str, Service]:
    """Return the service of each run, in the order in which the runs have appeared."""
    owners: defaultdict[str, list[Application]] = defaultdict(list)
    for application in cluster.applications.values():
        for run in application.tracked_runs:
            owners[run.id].append(application)
    services = {}
    for run in cluster.runs.by_id.values():
        if own := owners[run.id]:
            services[run.id] = Service(", ".join(sorted(each.label for each in own)), frozenset(each.name for each in own))
        elif run.id != RELAYS_RUN_ID:
            services[run.id] = Service(run.name, frozenset([run.name]))
    return services


class MergedOutput:
    """The entries of some runs, and which of them the user has unfolded."""

    def __init__(self) -> None:
        self._runs: dict[str, RunEntries] = {}
        self._grouped: dict[str, list[OutputEntry | RepeatedGroup]] = {}  # keyed by run id, and filled on demand
        self._unfolded: set[RowKey] = set()
        self._version: object = None
        self.is_behind = False
        """Whether the last update has left runs for the next one."""

    @property
    def has_lines(self) -> bool:
        return any(not entry.is_mark for run in self._runs.values() for entry in run.entries)

    def update(self, cluster: ClusterModel, run_ids: Collection[str]) -> bool:
        """Read the new output of these runs, or a part of it, and return whether anything has changed."""
        outputs = {run_id: cluster.runs.outputs[run_id] for run_id in run_ids if run_id in cluster.runs.outputs}
        version = [(output, output.added, len(output.events)) for output in outputs.values()]
        if version == self._version:
            return False
        self._runs = {run_id: run for run_id, run in self._runs.items() if run.output is outputs.get(run_id)}
        self._unfolded = {key for key in self._unfolded if key[0].removesuffix(GROUP_SUFFIX) in self._runs}
        self._grouped = {run_id: items for run_id, items in self._grouped.items() if run_id in self._runs}
        self._version = None
        self.is_behind = True
        read_count = 0
        for run_id, output in outputs.items():
            if read_count >= LINES_PER_UPDATE:
                return True
            if run_id not in self._runs:
                self._runs[run_id] = RunEntries(run_id, output)
            run = self._runs[run_id]
            before = (run.entries[0], run.entries[-1]) if run.entries else None
            read_count += run.update()
            if not run.entries or (run.entries[0], run.entries[-1]) != before:
                self._grouped.pop(run_id, None)
        self._version = version
        self.is_behind = False
        return True

    def toggle(self, key: RowKey) -> None:
        self._unfolded ^= {key}

    def unfold(self, key: RowKey) -> None:
        self._unfolded.add(key)

    def rows(self, wanted: OutputFilter) -> list[ShownRow]:
        """Return the latest rows that pass a filter, oldest first."""
        runs = [self._passing(run_id, wanted) for run_id in reversed(self._runs)]
        rows: list[ShownRow] = []
        for item in merge(*runs, key=attrgetter("at_ms"), reverse=True):
            if isinstance(item, RepeatedGroup):
                rows += reversed(self._group_rows(item))
            else:
                rows += reversed(_printed_rows(item, wanted.text) if wanted.is_as_printed else self._readable_rows(item, wanted.text))
            if len(rows) >= OUTPUT_LINES_MAX:
                break
        return rows[:OUTPUT_LINES_MAX][::-1]

    def _passing(self, run_id: str, wanted: OutputFilter) -> Iterator[OutputEntry | RepeatedGroup]:
        """Yield what passes a filter, latest first. A search shows each match, so it has no groups."""
        entries = self._runs[run_id].entries
        if wanted.text or wanted.is_as_printed:
            yield from filter(wanted.passes, reversed(entries))
            return
        if run_id not in self._grouped:
            self._grouped[run_id] = with_groups(list(entries))
        for item in reversed(self._grouped[run_id]):
            if isinstance(item, OutputEntry):
                yield from filter(wanted.passes, [item])
            elif first := list(filter(wanted.passes, item.first)):
                group = item._replace(first=first, repeats=list(filter(wanted.passes, item.repeats)))
                if _key_of(group) in self._unfolded:
                    yield from reversed(group.repeats)
                yield group

    def _group_rows(self, group: RepeatedGroup) -> list[ShownRow]:
        key = _key_of(group)
        is_unfolded = key in self._unfolded
        entry = group.repeats[0]
        blank = OutputRow(entry.at_ms, "", entry.first.rows[0].source)
        count = ShownRow(
            key,
            (UNFOLDED if is_unfolded else FOLDED) + _repeat_words(group),
            entry,
            Message(entry.first.number, blank),
            blank,
            is_first=False,
            can_fold=True,
            is_repeat_count=True,
            folded=() if is_unfolded else group.repeats,
        )
        return [*(row for each in group.first for row in self._readable_rows(each, "")), count]

    def _readable_rows(self, entry: OutputEntry, searched: str) -> list[ShownRow]:
        first = entry.first
        key = (entry.run_id, first.number)
        if len(entry.messages) == 1 and not first.details:
            return [ShownRow(key, first.text, entry, first, first.rows[0])]
        if key in self._unfolded:
            head, *rest = _unfolded_rows(entry, entry.messages)
            return [head._replace(text=UNFOLDED + first.text, can_fold=True), *rest]
        head = ShownRow(key, FOLDED + _summary(entry), entry, first, first.rows[0], can_fold=True)
        if not searched:
            return [head]
        return [head, *(row for row in _unfolded_rows(entry, [first])[1:] if searched in lowered(row.text))]


def printed_rows(rows: Sequence[ShownRow]) -> list[tuple[str, OutputRow]]:
    """Return the lines behind some rows, including the folded ones, each with its run's id."""
    entries = dict.fromkeys(entry for row in rows for entry in row.entries)
    return [(entry.run_id, row) for entry in entries for row in entry.rows]


def _key_of(group: RepeatedGroup) -> RowKey:
    entry = group.repeats[0]
    return entry.run_id + GROUP_SUFFIX, entry.first.number


def _repeat_words(group: RepeatedGroup) -> str:
    if len(group.first) == 1:
        text = tr("The message above repeats {times} more times")
    else:
        text = tr("The {count} messages above repeat {times} more times")
    text = text.format(count=len(group.first), times=format_count(len(group.repeats) // len(group.first)))
    return text if group.is_exact else tr("{repeats}, with other numbers").format(repeats=text)


def _printed_rows(entry: OutputEntry, searched: str) -> list[ShownRow]:
    return [
        ShownRow((entry.run_id, number), row.text, entry, message, row, is_first=number == message.number)
        for message in entry.messages
        for number, row in enumerate(message.rows, message.number)
        if searched in lowered(row.text)
    ]


def _unfolded_rows(entry: OutputEntry, messages: Sequence[Message]) -> list[ShownRow]:
    rows = []
    for message in messages:
        # The details of a JSON entry are no lines of their own, so their keys must not be those of the following lines.
        is_json = message.log is not None and bool(message.log.details)
        rows.append(ShownRow((entry.run_id, message.number), INDENT + message.text, entry, message, message.rows[0]))
        for index, text in enumerate(message.details, 1):
            key = (f"{entry.run_id}/{message.number}", index) if is_json else (entry.run_id, message.number + index)
            rows.append(ShownRow(key, INDENT + text, entry, message, message.rows[0 if is_json else index], is_first=False))
    return rows


def _summary(entry: OutputEntry) -> str:
    message = entry.first
    text = message.text.strip() or next((line for line in message.details if any(map(str.isalnum, line))), "")
    if message.is_config_dump:
        text = text.removesuffix(":")
    elif message.build_report is not None:
        text = message.build_report.headline
    elif message.details and (exception := message.exception) is not None:
        if message.log is None:
            text = exception.headline
        elif exception.short_type not in text:
            text = f"{text} · {exception.headline}"
    if message.details:
        text = f"{text} ({trn('{n} line', '{n} lines', len(message.details) + 1)})"
    return f"{text}  × {format_count(len(entry.messages))}" if len(entry.messages) > 1 else text
