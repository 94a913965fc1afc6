"""Divides a flood of output into the ends, which are read line by line, and the middle, whose exceptions are only counted."""

from bisect import bisect_right
from io import BytesIO
from itertools import accumulate
from typing import Final

from kafkalab.analysis.output.exceptions import ExceptionReader
from kafkalab.analysis.output.floods import Passage, cut_near, passages_in
from kafkalab.analysis.output.notices import notice_in
from kafkalab.analysis.telemetry.runs import OUTPUT_LINES_MAX
from kafkalab.cluster.runs.reports import ReportedException
from kafkalab.runner.buffer import BufferedOutput, Chunk
from kafkalab.runner.lines import LINES_MAX, LineSplitter
from kafkalab.runner.outbox import BURST_BYTES, FINAL_BYTES

CALM_BYTES_MAX: Final = 512 * 1024
HEAD_BYTES: Final = 1_000
"""Enough to finish the stack trace that the previous round has begun."""
PARSED_LINES_MAX: Final = 10_000
PARSED_BYTES_MAX: Final = 2 << 20
"""With ``PARSED_LINES_MAX``, this bounds a round's work on passages that do not repeat."""


def is_flood(output: BufferedOutput) -> bool:
    chunks = output.chunks
    return sum(len(chunk.data) for chunk in chunks) > CALM_BYTES_MAX or sum(chunk.data.count(b"\n") for chunk in chunks) > LINES_MAX


def _drained(chunks: list[Chunk]) -> bytes:
    """Empty a list of chunks, and return their bytes."""
    joined = BytesIO()
    chunks.reverse()
    while chunks:
        joined.write(chunks.pop().data)
    return joined.getvalue()


class Flood:
    """One round's output of one stream. It takes the chunks out of ``output``, so that the bytes are not held twice.

    :param is_continued: whether the previous round was a flood too. Fewer lines are then sent, so fewer are read.
    """

    def __init__(self, output: BufferedOutput, *, is_continued: bool) -> None:
        self._times_ms = [chunk.at_ms for chunk in output.chunks]
        self._starts = [0, *accumulate(len(chunk.data) for chunk in output.chunks)]
        self._data = data = _drained(output.chunks)
        head_end = cut_near(data, HEAD_BYTES)
        tail_start = max(head_end, self._tail_start(FINAL_BYTES if is_continued else BURST_BYTES))
        self.head: Final = BufferedOutput(output.omitted_bytes, self._between(0, head_end))
        are_lines_whole = data[head_end - 1] == data[tail_start - 1] == ord("\n")
        self.skipped_bytes: Final = tail_start - head_end if are_lines_whole else 0
        """The size of the middle, if it consists of whole lines. Otherwise, the tail has it as omitted bytes."""
        self.tail: Final = BufferedOutput(tail_start - head_end - self.skipped_bytes, self._between(tail_start, len(data)))
        self.is_counted = not (is_flood(self.head) or is_flood(self.tail))
        """Whether all of it is searched for exceptions."""
        self.exceptions: Final[list[ReportedException]] = []
        """Those between the head and the tail."""
        self._count(passages_in(data, head_end, tail_start))

    def _tail_start(self, size_max: int) -> int:
        data = self._data
        wanted = data[-size_max:]
        start = len(data) - len(wanted)
        if wanted.count(b"\n") > OUTPUT_LINES_MAX:
            start += len(wanted.rsplit(b"\n", OUTPUT_LINES_MAX + 1)[0])
        return cut_near(data, start)

    def _count(self, passages: list[Passage]) -> None:
        lines_left = PARSED_LINES_MAX
        bytes_left = PARSED_BYTES_MAX
        for passage in passages:
            size = passage.end - passage.start
            line_count = self._data.count(b"\n", passage.start, passage.end)
            if size > bytes_left or line_count > min(lines_left, LINES_MAX):
                self.is_counted = False
                continue
            lines_left -= line_count
            bytes_left -= size
            self._parse(passage)

    def _parse(self, passage: Passage) -> None:
        splitter = LineSplitter("stdout")
        lines = splitter.split(BufferedOutput(0, self._between(passage.start, passage.end))) + splitter.flush()
        reader = ExceptionReader()
        found = [each for line in lines for each in reader.feed(line)] + reader.flush()
        self.exceptions.extend(ReportedException(each.at_ms, each.exception, passage.times) for each in found)
        self.exceptions.extend(ReportedException(line.at_ms, notice) for line in lines if (notice := notice_in(line.text)))

    def _between(self, start: int, end: int) -> list[Chunk]:
        chunks = []
        index = bisect_right(self._starts, start) - 1
        while start < end:
            stop = min(end, self._starts[index + 1])
            chunks.append(Chunk(self._times_ms[index], self._data[start:stop]))
            start = stop
            index += 1
        return chunks
