"""Defines the files in which the output of a cluster's programs is kept.

Output is kept only while the directory has its marker, which the app creates and deletes. A program has two series of files, so that a
flood replaces only earlier floods. A file has a header and then one row per line, all in JSON. No file stays open, or is ever renamed.
"""

import hashlib
import re
from contextlib import suppress
from pathlib import Path
from typing import Final, Literal, NamedTuple

import msgspec

from kafkalab.cluster.data_dir.json_file import UnusableFile, read_json_file
from kafkalab.cluster.secure.folder import make_private_folder, write_file

FOLDER_NAME: Final = "kafkalab-output"
MARKER_NAME: Final = "kafkalab-output.json"
FILE_VERSION: Final = 1
FILE_BYTES_MAX: Final = 500_000
PROGRAMS_MAX: Final = 30
FILES_MAX: Final = 200
"""The limit for one series. Each runner starts its own file."""

Series = Literal["normal", "flood"]
SERIES_BYTES_MAX: Final[dict[Series, int]] = {"normal": 8_000_000, "flood": 2_000_000}
RowKind = Literal["stdout", "stderr", "exception", "gap", "start", "exit"]

_HEADER_BYTES_MAX: Final = 10_000
_NAME: Final = re.compile(r"([0-9a-f]{16})-(normal|flood)-(\d{9})\.jsonl")


class Header(msgspec.Struct, frozen=True):
    kafkalab_output: int
    """The format's version."""
    program: str
    earlier_bytes: int = 0
    """How much output the series' earlier files stand for, including their gaps."""


class SavedRow(NamedTuple):
    """A line. An ``exception`` is a line of a stack trace that was found in a flood."""

    at_ms: float
    kind: RowKind
    text: str = ""
    number: int | None = None
    """A gap's size in bytes, or an exit's status."""


ROW_DECODER: Final = msgspec.json.Decoder(SavedRow)


class OutputFile(NamedTuple):
    path: Path
    program: str
    series: Series
    number: int
    """Starts at 0, so the first file of a series shows whether earlier ones were deleted."""
    earlier_bytes: int = 0


def folder_in(data_dir: Path) -> Path:
    return data_dir / FOLDER_NAME


def path_of(folder: Path, program: str, series: Series, number: int) -> Path:
    return folder / f"{_key_of(program)}-{series}-{number:09}.jsonl"


def _key_of(program: str) -> str:
    return hashlib.sha256(ascii(program).encode()).hexdigest()[:16]


def is_kept(folder: Path) -> bool:
    """Whether new output should be written."""
    with suppress(UnusableFile):
        return not folder.is_symlink() and read_json_file(folder / MARKER_NAME, dict, FILE_VERSION, _HEADER_BYTES_MAX) is not None
    return False


def keep_output(folder: Path) -> None:
    """Let runners write to the directory.

    :raises UnusableFile: if something else has the marker's name.
    :raises OSError: if the directory cannot be written to.
    """
    if folder.is_symlink():
        raise NotADirectoryError(f"{folder} is a link")
    if read_json_file(folder / MARKER_NAME, dict, FILE_VERSION, _HEADER_BYTES_MAX) is None:
        make_private_folder(folder)
        write_file(folder / MARKER_NAME, msgspec.json.encode({"version": FILE_VERSION}))


def output_files(folder: Path, program: str | None = None) -> list[OutputFile]:
    """Return the files that KafkaLab is known to have written, in the order of each series."""
    files = []
    pattern = "*" if program is None else f"{_key_of(program)}-*"
    for path in () if folder.is_symlink() else sorted(folder.glob(pattern)):
        if (name := _NAME.fullmatch(path.name)) and (header := _header_of(path)) is not None:
            series: Series = "flood" if name[2] == "flood" else "normal"
            files.append(OutputFile(path, header.program, series, int(name[3]), max(header.earlier_bytes, 0)))
    return files


def output_bytes(file: OutputFile) -> int:
    """Return how much output a file stands for, including its gaps. What cannot be read is left out."""
    size = 0
    with suppress(OSError, ValueError, msgspec.DecodeError), file.path.open("rb") as opened:
        for line in opened.read(FILE_BYTES_MAX).split(b"\n")[1:-1]:
            row = ROW_DECODER.decode(line)
            if row.kind == "gap":
                size += row.number or 0
            elif row.kind in ("stdout", "stderr"):
                size += len(row.text) + 1
    return size


def _header_of(path: Path) -> Header | None:
    with suppress(OSError, ValueError, msgspec.DecodeError):
        if path.is_file() and not path.is_symlink():
            with path.open("rb") as file:
                header = msgspec.json.decode(file.readline(_HEADER_BYTES_MAX), type=Header)
            return header if header.kafkalab_output == FILE_VERSION else None
    return None


def delete_output(folder: Path) -> None:
    """Stop the writing, and delete the files that KafkaLab has written. Also remove the directory if no other files remain.

    :raises OSError: if a file cannot be deleted. The others are deleted all the same.
    """
    if is_kept(folder):
        (folder / MARKER_NAME).unlink(missing_ok=True)
    errors = []
    for file in output_files(folder):
        try:
            file.path.unlink(missing_ok=True)
        except OSError as error:
            errors.append(error)
    if errors:
        raise errors[0]
    if not folder.is_symlink():
        with suppress(OSError):
            folder.rmdir()
