"""The JSON messages that the injected code sends, one per line."""

from typing import Literal

from msgspec import Struct


class Greeting(Struct):
    secret: str
    purpose: Literal["reports", "samples"]
    pid: int
    started_s: float
    """When the interpreter started. A file that has changed since may not be the code that runs."""


class ReportedFrame(Struct):
    path: str
    line: int
    function: str
    module: str
    public_name: str
    records: dict[str, tuple[str, int, int]]
    batches: list[str]
    is_fresh: bool = True
    """False if the frame may have continued since it was at ``line``, so that its variables may belong to later work."""


class ReportedStack(Struct):
    id: str
    frames: list[ReportedFrame]
    """Innermost first."""


class ReportedException(Struct):
    type: str
    message: list[int] | None
    """A checksum of each line. None if only the program's own code could compute the message."""
    frames: list[ReportedFrame]


class Report(Struct):
    """An exception is about to be printed."""

    is_printed: bool
    """False if it was only formatted, so that it may never reach the output."""
    chain: list[ReportedException]
    ends_process: bool = False
    """Whether it is uncaught in the main thread."""
