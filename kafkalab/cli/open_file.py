"""``kafkalab open``: opens a recording in the app."""

import os
import re
from datetime import datetime, time, timedelta
from pathlib import Path
from typing import Annotated, Final

import typer

from kafkalab.cli.imports import long_lived_imports
from kafkalab.common.missing_parts import require_window

EXIT_FAILED: Final = 1
ROUNDING_MS: Final = 1.0
"""How far a requested time may fall outside the recording. This allows for times that were rounded to milliseconds."""


def read_moment(text: str, start_ms: float, end_ms: float) -> float:
    """Parse a position in the recording: ``+SECONDS`` from the start, or a local time of day.

    :raises typer.BadParameter: if the text matches neither format, or the time is outside the recording.
    """
    start, end = (datetime.fromtimestamp(at_ms / 1000).astimezone() for at_ms in (start_ms, end_ms))
    try:
        if re.fullmatch(r"\+\d+(\.\d+)?", text):
            moments = [start_ms + float(text) * 1000]
        else:
            clock = time.fromisoformat(text if ":" in text else "")
            moments = [datetime.combine(day, clock).timestamp() * 1000 for day in (start.date(), start.date() + timedelta(days=1))]
    except ValueError:
        raise typer.BadParameter(
            f"{text!r} is not a valid time. Use seconds from the start (+12.5) or a time of day (14:03:20.250)", param_hint="--at"
        ) from None
    for at_ms in moments:
        if start_ms - ROUNDING_MS <= at_ms <= end_ms + ROUNDING_MS:
            return min(max(at_ms, start_ms), end_ms)
    span = f"from {start:%H:%M:%S} to {end:%H:%M:%S} (+0 to +{(end_ms - start_ms) / 1000:.3f} seconds)"
    raise typer.BadParameter(f"{text} is outside the recording, which runs {span}.", param_hint="--at")


def open_file(
    file: Annotated[Path, typer.Argument(metavar="FILE", help="Recording saved by the app, by --record or by a failed test.")],
    at: Annotated[
        str | None,
        typer.Option(metavar="MOMENT", help="Time to show: +SECONDS from the start, or HH:MM:SS.mmm (default: the failure, or the end)."),
    ] = None,
) -> None:
    """Open a recording in the app without starting a cluster."""
    from kafkalab.analysis.recording.file import RecordingError, open_recording
    from kafkalab.cli.display import no_display, no_qt
    from kafkalab.cli.log_file import default_log_file, redirect_lost_stderr
    from kafkalab.common.processes.login_shell import note_app_start

    require_window()
    note_app_start()
    is_unheard = redirect_lost_stderr(default_log_file()) is not None
    recording, refusal = None, ""
    try:
        recording = open_recording(file)
    except RecordingError as error:
        refusal = str(error)
    at_ms = None if recording is None or at is None else read_moment(at, recording.start_ms, recording.end_ms)
    if recording is not None and at_ms is not None and abs(at_ms - (recording.about.failure_ms or 0)) <= ROUNDING_MS:
        at_ms = recording.about.failure_ms
    # If the user double-clicked the file, there is no terminal to print the error to. Show it in a dialog instead, provided that a display
    # is available.
    why = (refusal if not is_unheard else "") or no_display(os.environ)
    if not why:
        try:
            with long_lived_imports():
                from kafkalab.ui.app.program import run_recording, show_open_error
        except ImportError as error:
            if (why := no_qt(error)) is None:
                raise
        else:
            if recording is not None:
                raise typer.Exit(run_recording(file, recording, at_ms))
            show_open_error(refusal)
    typer.echo(f"kafkalab open: {refusal or why}", err=True)
    raise typer.Exit(EXIT_FAILED)
