"""Reads and searches the output that is kept in a data directory."""

import heapq
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field
from operator import attrgetter
from pathlib import Path
from typing import Final, NamedTuple

import msgspec

from kafkalab.cluster.data_dir.output_files import FILE_BYTES_MAX, ROW_DECODER, OutputFile, SavedRow, Series, output_files

SHOWN_MAX: Final = 2_000
_GAP: Final = ',"gap",'
_TIME_MS_MAX: Final = 1e13


class Place(NamedTuple):
    """Orders the rows of all files."""

    at_ms: float
    program: str
    file_name: str
    line_number: int


class FoundRow(NamedTuple):
    place: Place
    row: SavedRow


@dataclass(slots=True)
class SavedOutput:
    programs: list[str] = field(default_factory=list)
    """All that have output, whichever were searched."""
    rows: list[FoundRow] = field(default_factory=list)
    """Oldest first."""
    total: int = 0
    """How many rows match, including those that are not returned."""
    omitted_bytes: int = 0
    """How much of the searched programs' output was never written, or was deleted to make room."""
    has_expired: bool = False
    """Whether old files were deleted to make room."""
    has_damage: bool = False
    """Whether a file or a row could not be read."""

    @property
    def is_complete(self) -> bool:
        return not (self.omitted_bytes or self.has_expired or self.has_damage)


def search_output(
    folder: Path,
    programs: Collection[str] | None = None,
    text: str = "",
    *,
    around: Place | None = None,
    check: Callable[[], None] = lambda: None,
) -> SavedOutput:
    """Return the latest rows that contain a text, in any case.

    :param around: return the rows on both sides of this one instead.
    :param check: called for each file. It may raise an exception to cancel the search.
    """
    files = output_files(folder)
    result = SavedOutput(programs=sorted({file.program for file in files}))
    next_numbers: dict[tuple[str, Series], int] = {}
    earlier: list[FoundRow] = []
    later: list[FoundRow] = []
    by_place = attrgetter("place")
    for file in files:
        if programs is not None and file.program not in programs:
            continue
        check()
        if (file.program, file.series) not in next_numbers:
            result.omitted_bytes += file.earlier_bytes
        result.has_expired |= file.number != next_numbers.get((file.program, file.series), 0)
        next_numbers[file.program, file.series] = file.number + 1
        for found in _matches(file, text.lower(), result):
            result.total += 1
            (earlier if around is None or found.place <= around else later).append(found)
        earlier = sorted(earlier, key=by_place)[-SHOWN_MAX:]
        later = heapq.nsmallest(SHOWN_MAX // 2, later, key=by_place)
    result.rows = [*earlier, *later][-SHOWN_MAX:]
    return result


def _matches(file: OutputFile, text: str, result: SavedOutput) -> Iterator[FoundRow]:
    """Yield the rows that match, and note in the result what is missing."""
    try:
        with file.path.open("rb") as opened:
            content = opened.read(2 * FILE_BYTES_MAX)
    except FileNotFoundError:
        result.has_expired = True
        return
    except OSError:
        result.has_damage = True
        return
    result.has_damage |= len(content) > FILE_BYTES_MAX
    escaped = msgspec.json.encode(text.encode(errors="replace").decode()).decode()[1:-1]
    # What follows the last line break is still being written.
    for number, line in enumerate(content.decode(errors="replace").split("\n")[1:-1]):
        if line.endswith("]") and escaped not in line.lower() and _GAP not in line:
            continue
        try:
            row = ROW_DECODER.decode(line)
        except msgspec.DecodeError:
            result.has_damage = True
            continue
        if not 0 <= row.at_ms < _TIME_MS_MAX:
            result.has_damage = True
            continue
        if row.kind == "gap":
            result.omitted_bytes += row.number or 0
        if text in row.text.lower():
            yield FoundRow(Place(row.at_ms, file.program, file.path.name, number), row)
