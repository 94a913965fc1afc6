"""Shows the cluster that the process waits at pdb's prompt, which the operating system cannot tell it."""

from __future__ import annotations

import gc
import sys
from os import getpid, mkdir, rmdir, sep
from types import FrameType

from .frames import callers_of

DIRECTORY_VARIABLE = "KAFKALAB_BREAKPOINTS_DIR"


class BreakpointMark:
    """An entry in ``directory`` that is named after the process, and exists while it is at a breakpoint.

    It is a directory, because creating one takes none of the program's file descriptors.
    """

    def __init__(self, directory: str) -> None:
        self._path = directory and f"{directory}{sep}{getpid()}"
        self._is_set = False

    def update(self) -> None:
        try:
            is_at_breakpoint = bool(self._path) and _is_at_prompt()
            if is_at_breakpoint and not self._is_set:
                mkdir(self._path)
            elif self._is_set and not is_at_breakpoint:
                rmdir(self._path)
            self._is_set = is_at_breakpoint
        except OSError:
            pass  # KafkaLab has gone, or the program has given up its privileges.


def _is_at_prompt() -> bool:
    if "pdb" not in sys.modules:
        return False
    frames = (frame for innermost in _innermost_frames() for frame in callers_of(innermost))
    return any(frame.f_code.co_name == "interaction" and frame.f_code.co_filename.endswith(f"{sep}pdb.py") for frame in frames)


def _innermost_frames() -> list[FrameType]:
    """Python 3.11 can deadlock if it collects garbage while it lists the frames."""
    suspends_collection = sys.version_info[:2] == (3, 11) and gc.isenabled()
    if suspends_collection:
        gc.disable()
    try:
        return list(sys._current_frames().values())
    finally:
        if suspends_collection:
            gc.enable()
