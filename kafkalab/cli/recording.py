"""The ``--record`` option, shared by several commands."""

from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from kafkalab.cli.cluster_options import EXIT_USAGE

if TYPE_CHECKING:
    from kafkalab.cluster.options import ClusterOptions

RecordFile = Annotated[
    Path | None,
    typer.Option(
        "--record", metavar="FILE", help="Output file (.kafkalab) for a recording of cluster activity. View it with kafkalab open."
    ),
]
RecordContents = Annotated[
    bool, typer.Option("--record-contents/--no-record-contents", help="Include record keys and values in the recording.")
]
RecordOutput = Annotated[
    bool,
    typer.Option(
        "--record-output/--no-record-output",
        help="Include programs' output and source lines in the recording, unless --no-record-contents is set.",
    ),
]


def check_record_file(command: str, path: Path | None) -> None:
    """Exit with an error if the recording file cannot be written. Checking up front avoids a failure at the end of a long run."""
    if path is None:
        return
    from kafkalab.analysis.recording.file import RecordingError, check_writable

    try:
        check_writable(path)
    except RecordingError as e:
        typer.echo(f"kafkalab {command}: --record: {e}", err=True)
        raise typer.Exit(EXIT_USAGE) from None


def with_recording(
    command: str, options: ClusterOptions, path: Path | None, has_contents: bool, title: str = "", *, has_output: bool = True
) -> ClusterOptions:
    """Return the cluster options with recording enabled if a path is given."""
    from kafkalab.cluster.options import RecordOptions

    check_record_file(command, path)
    if path is None:
        return options
    return replace(options, record=RecordOptions(path=path, has_contents=has_contents, has_output=has_output, source=command, title=title))
