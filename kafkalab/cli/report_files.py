"""The ``--json`` and ``--junit`` files of ``kafkalab audit`` and ``kafkalab exercise check``."""

import os
import sys
from collections.abc import Callable, Collection
from pathlib import Path
from typing import Annotated, Final

import typer

from kafkalab.cli.cluster_options import EXIT_USAGE
from kafkalab.cli.exec import fail
from kafkalab.common.terminal_output import write_utf8

HEAD_BYTES: Final = 200
STANDARD_OUTPUT: Final = Path("-")

JsonFile = Annotated[Path | None, typer.Option("--json", metavar="FILE", help="Output file for a JSON report (- for stdout).")]
JUnitFile = Annotated[Path | None, typer.Option("--junit", metavar="FILE", help="Output file for a JUnit XML report (- for stdout).")]


def check_destinations(name: str, json: Path | None, junit: Path | None) -> None:
    if json is not None and junit is not None and os.path.realpath(json) == os.path.realpath(junit):
        fail(name, "--json and --junit must have different destinations.", EXIT_USAGE)


def clear_reports(name: str, paths: Collection[Path], is_report: Callable[[bytes], bool]) -> None:
    """Empty the files before the run. This catches an invalid path early, and leaves no stale report if the run is killed.

    Exit if one is an unrelated file. An earlier report may be overwritten, because the command is often rerun with the same options.
    """
    files = [path for path in paths if path != STANDARD_OUTPUT]
    for path in files:
        head = _head_of(name, path)
        if head and not is_report(head):
            fail(name, f"{path} exists and is not an {name} report. Remove it, or choose another name.", EXIT_USAGE)
    for path in files:
        write_report(name, path, "")


def write_report(name: str, path: Path, text: str) -> None:
    if path == STANDARD_OUTPUT:
        write_utf8(text)
        sys.stdout.flush()
        return
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
    except OSError as e:
        fail(name, f"{path} cannot be written: {e.strerror or e}.", EXIT_USAGE)


def _head_of(name: str, path: Path) -> bytes:
    try:
        if not path.is_file():
            return b""
        with path.open("rb") as file:
            return file.read(HEAD_BYTES)
    except OSError as e:
        fail(name, f"{path} cannot be written: {e.strerror or e}.", EXIT_USAGE)
