"""Adds to each reported frame the statement that it is running. The files are only parsed, and their text is never shown."""

import ast
import os
import stat
import threading
from collections.abc import Sequence
from functools import lru_cache
from typing import Final

from kafkalab.analysis.output.frames import Frame
from kafkalab.analysis.stacks.bindings import fixed_parameters
from kafkalab.analysis.stacks.python_code import Statement, find_statement, parse_source
from kafkalab.analysis.stacks.python_frames import PythonFrame
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.runner.python_hook.messages import ReportedFrame

FILE_BYTES_MAX: Final = 512 * 1024
FILES_KEPT_MAX: Final = 32


class Statements:
    def __init__(self, directory: str) -> None:
        self._directory = directory
        self._parsing = threading.Lock()
        self._parse = lru_cache(FILES_KEPT_MAX)(_parse)

    def add_to(self, reported: Sequence[ReportedFrame], started_s: float) -> list[PythonFrame]:
        """Convert the frames of a process that was started at ``started_s``."""
        return [self._frame(frame, started_s) for frame in reported]

    def _frame(self, reported: ReportedFrame, started_s: float) -> PythonFrame:
        frame = PythonFrame(
            Frame(reported.path, reported.line, reported.function),
            module=reported.module,
            public_name=reported.public_name,
            records={name: RecordPosition(*position) for name, position in reported.records.items()},
            batches=frozenset(reported.batches),
        )
        is_needed = frame.is_own or frame.records or frame.batches
        statement = self._statement(reported, started_s) if is_needed else None
        if reported.is_fresh:
            return frame._replace(statement=statement)
        fixed = set() if statement is None else fixed_parameters(statement)
        return frame._replace(statement=statement, records={name: frame.records[name] for name in fixed.intersection(frame.records)})

    def _statement(self, frame: ReportedFrame, started_s: float) -> Statement | None:
        path = os.path.join(self._directory, frame.path)
        try:
            status = os.stat(path)
        except OSError, ValueError:
            return None
        if not stat.S_ISREG(status.st_mode) or status.st_size > FILE_BYTES_MAX or status.st_mtime > started_s:
            return None
        with self._parsing:
            module = self._parse(path, status.st_mtime_ns)
        return None if module is None else find_statement(module, frame.line, frame.function)


def _parse(path: str, modified_ns: int) -> ast.Module | None:
    """``modified_ns`` is only part of the cache's key."""
    try:
        with open(path, "rb") as file:
            return parse_source(file.read(FILE_BYTES_MAX))
    except OSError:
        return None
