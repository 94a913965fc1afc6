"""Reads and writes recording files. A file starts with a line that gives the format version, followed by a sequence of data blocks. See the
manual's page on recordings.
"""

import math
import re
import sys
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path
from typing import IO, Final

import msgspec

from kafkalab.analysis.recording.about import About
from kafkalab.analysis.recording.blocks import BLOCK_BYTES_MAX, Block, BlockKind, OversizedBlock, make_block, read_blocks, write_block
from kafkalab.analysis.recording.classes import Layouts, current_layouts
from kafkalab.analysis.recording.contents import (
    chunk_without_contents,
    frame_without_arguments,
    frame_without_contents,
    frame_without_output,
    may_contain_record_data,
)
from kafkalab.analysis.recording.frames import MALFORMED, TIME_MAX_MS, RecordedFrame, decode_frames, edit_frames, encode_frame, join_frames
from kafkalab.analysis.recording.memory_budget import MemoryBudget
from kafkalab.analysis.recording.recording import UNPACKED_BYTES_KEPT_MAX, Recording
from kafkalab.analysis.recording.requests import (
    REQUESTS_BYTES,
    StoredRequests,
    fair_share,
    read_requests,
    request_blocks,
    rows_in,
    storable_chunk,
)
from kafkalab.analysis.recording.secrets import QUOTING_PROGRAMS, frame_without_secrets
from kafkalab.common.known_secrets import KnownSecrets, own_secrets
from kafkalab.common.shell_lines import shell_line
from kafkalab.common.texts import translatable
from kafkalab.common.whole_file import whole_file
from kafkalab.engine.telemetry.ring import RingUpdate

SUFFIX: Final = ".kafkalab"
FORMAT: Final = 1
UNPACKED_BYTES_MAX: Final = 2 * UNPACKED_BYTES_KEPT_MAX
REQUESTS_BYTES_MAX: Final = 4 * REQUESTS_BYTES
FIRST_LINE: Final = b"KafkaLab recording, format %d\n" % FORMAT
_ANY_FIRST_LINE: Final = re.compile(rb"KafkaLab recording, format (\d{1,9})\n")
_FIRST_LINE_BYTES_MAX: Final = 64


if sys.platform == "win32":
    # No lock is needed on Windows, which does not allow an open file to be replaced.

    def set_write_lock(file: IO[bytes], *, is_written: bool = True) -> None:
        """Lock or unlock a file. The lock prevents other writers from replacing the file, and is released when the file is closed. Does
        nothing on Windows.
        """

    def _is_being_written(path: Path) -> bool:
        return False

else:
    import fcntl

    def set_write_lock(file: IO[bytes], *, is_written: bool = True) -> None:
        """Lock or unlock a file. The lock prevents other writers from replacing the file, and is released when the file is closed. Does
        nothing on Windows.
        """
        # Some file systems do not support locking.
        with suppress(OSError):
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB if is_written else fcntl.LOCK_UN)

    def _is_being_written(path: Path) -> bool:
        try:
            with path.open("rb") as file:
                fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except OSError as e:
            return isinstance(e, BlockingIOError)
        return False


class RecordingError(Exception):
    """A recording cannot be read or written. The message is a translatable sentence."""


def is_recording(path: Path) -> bool:
    """Whether a file starts with a recording header of any format version."""
    with suppress(OSError):
        # Check for a regular file first, because opening a pipe would block.
        if path.is_file():
            with path.open("rb") as file:
                return _format_of(file) is not None
    return False


def path_of_part(path: Path, name: str) -> Path:
    """Append ``name`` to a recording's file name, so that each test run gets its own file. For example, ``audit.kafkalab`` becomes
    ``audit-NAME.kafkalab``.
    """
    return path.with_name(f"{path.stem}-{name}{path.suffix}")


def open_command_line(path: Path, at_s: float | None = None) -> str:
    """Return the command line that opens a recording and seeks to ``at_s`` seconds."""
    words = ["kafkalab", "open", str(path), *(() if at_s is None else ("--at", f"+{math.ceil(at_s * 1000) / 1000:.3f}"))]
    return shell_line(*words)


def _format_of(file: IO[bytes]) -> int | None:
    found = _ANY_FIRST_LINE.fullmatch(file.readline(_FIRST_LINE_BYTES_MAX))
    return None if found is None else int(found[1])


# --- writing ---------------------------------------------------------------------------------------


def save_recording(
    path: Path, recording: Recording, requests: RingUpdate | None = None, *, contents: bool = True, output: bool = True
) -> None:
    """Write a recording file atomically, and mask the secrets that are recognized.

    :param requests: the cluster's captured requests. If None, the requests that were loaded with the recording are used.
    :param contents: if False, omit record keys, values and headers, their schemas, and the data in user znodes. This omits output too.
    :param output: if False, omit what programs have printed, and their source lines.
    :raises RecordingError: if the file cannot be written, or the path is an existing file that is not a recording.
    """
    contents = contents and recording.about.has_contents
    output = output and recording.about.has_output
    secrets = own_secrets()
    about = replace(recording.about, has_contents=contents, has_output=output)
    if not contents:
        about = replace(about, schemas=())
    if about.view is not None and not contents:
        about = replace(about, view=replace(about.view, traced_value=""))
    requests = requests or recording.requests
    with new_file(path, about) as file:
        for block in recording.copy().take_blocks():
            write_block(file, storable(block, recording.layouts, contents=contents, output=output, secrets=secrets))
        if requests is not None:
            taken, left = fair_share(requests.finished, REQUESTS_BYTES)
            chunks = [*(chunk for _, _, chunk in taken), *requests.waiting()]
            stored = StoredRequests(chunks, requests.topic_names, requests.dropped + rows_in(left), requests.matches)
            write_requests(file, stored, contents=contents)
        write_block(file, make_block(BlockKind.END, b""))


def check_writable(path: Path) -> None:
    """Create a recording's directory and check that a file can be created in it.

    :raises RecordingError: if the directory cannot be created or written to. Also raised if the path already exists, unless it is a
        finished recording or an empty file.
    """
    with wrap_write_errors(path):
        if path.exists() and not (path.is_file() and (path.stat().st_size == 0 or is_recording(path))):
            raise RecordingError(translatable("{path} exists and is not a recording. Choose another name.").format(path=path))
        if _is_being_written(path):
            raise RecordingError(translatable("A running cluster is already recording to {path}. Choose another name.").format(path=path))
        if not path.parent.exists():
            path.parent.mkdir(parents=True, exist_ok=True)
        tempfile.TemporaryFile(dir=path.parent).close()


@contextmanager
def new_file(path: Path, about: About) -> Iterator[IO[bytes]]:
    """Create a file and write its initial blocks. When the context exits, the file replaces any existing recording at the path.

    :raises RecordingError: if writing fails.
    """
    check_writable(path)
    with wrap_write_errors(path), whole_file(path) as file:
        file.write(FIRST_LINE)
        write_block(file, make_block(BlockKind.LAYOUTS, msgspec.msgpack.encode(current_layouts())))
        write_block(file, about_block(about))
        yield file


@contextmanager
def wrap_write_errors(path: Path) -> Iterator[None]:
    """Convert OS errors to a :class:`RecordingError` with a readable message."""
    try:
        yield
    except OSError as e:
        raise RecordingError(translatable("{path} cannot be written: {reason}.").format(path=path, reason=e.strerror or e)) from e


def about_block(about: About) -> Block:
    """Build the block that holds a recording's metadata. If a file has several metadata blocks, the last block wins."""
    # Convert the title to a plain ``str`` that can be encoded as UTF-8. A title from the command line may contain invalid characters, and a
    # cluster name from the UI may be a translatable string.
    title = own_secrets().mask(about.title).encode(errors="replace").decode()
    return make_block(BlockKind.ABOUT, msgspec.msgpack.encode(replace(about, title=title)))


def storable(block: Block, layouts: Layouts | None, *, contents: bool, output: bool = True, secrets: KnownSecrets | None = None) -> Block:
    """Return a block of frames as a file may have it: in this version's layouts, without arguments, and with secrets masked.

    :param secrets: pass the same object for all blocks of a file, because a block can quote a value that an earlier one marks.
    """
    known = secrets or KnownSecrets()

    def clean(frame: RecordedFrame) -> RecordedFrame:
        frame = frame_without_secrets(frame_without_arguments(frame), known)
        if not contents:
            return frame_without_contents(frame)
        return frame if output else frame_without_output(frame)

    data = block.unpack()
    if layouts is None and (contents or not may_contain_record_data(data)):
        cleaned = edit_frames(data, QUOTING_PROGRAMS, clean)
    else:
        cleaned = join_frames([encode_frame(clean(frame)) for frame in decode_frames(data, layouts, -math.inf, math.inf)])
    return block if cleaned == data else make_block(block.kind, cleaned, block.first_ms, block.last_ms)


def write_requests(file: IO[bytes], requests: StoredRequests, *, contents: bool) -> int:
    """Append requests to a file and return their uncompressed size."""
    chunks = requests.chunks if contents else map(chunk_without_contents, requests.chunks)
    requests = requests._replace(chunks=[*map(storable_chunk, chunks)])
    size_bytes = 0
    for block in request_blocks(requests):
        write_block(file, block)
        size_bytes += block.unpacked_bytes
    return size_bytes


# --- reading ---------------------------------------------------------------------------------------


def open_recording(path: Path) -> Recording:
    """Read a recording file and close it. An incomplete file is read as far as possible, and ``warning`` is set.

    :raises RecordingError: if the file is unreadable, is not a recording, has a newer format, is too large or has no frames.
    """
    no_recording = RecordingError(translatable("{path} is not a KafkaLab recording.").format(path=path))
    try:
        if path.exists() and not path.is_file():
            raise no_recording
        with path.open("rb") as file:
            if (number := _format_of(file)) is None:
                raise no_recording
            if number > FORMAT:
                text = translatable("{path} uses format {number}, but this version only supports formats up to {known}. Update KafkaLab.")
                raise RecordingError(text.format(path=path, number=number, known=FORMAT))
            blocks = _without_later_states(_within_limits(path, read_blocks(file)))
            recording, is_complete = _read(_within_memory(path, blocks))
    except OSError as e:
        raise RecordingError(translatable("{path} cannot be read: {reason}.").format(path=path, reason=e.strerror or e)) from e
    if recording.is_empty:
        raise RecordingError(translatable("{path} does not contain any readable recorded data.").format(path=path))
    if not is_complete:
        text = translatable(
            "The recording ends unexpectedly after {seconds:,.1f} s. The file is truncated, damaged or still being written."
        )
        recording.warning = text.format(seconds=(recording.end_ms - recording.start_ms) / 1000)
    return recording


def _within_limits(path: Path, blocks: Iterable[Block]) -> Iterator[Block]:
    def too_large(limit_bytes: int) -> RecordingError:
        text = translatable("{path} cannot be opened: its decompressed data exceeds the limit of {size:,} MB.")
        return RecordingError(text.format(path=path, size=limit_bytes // 1_000_000))

    total_bytes = requests_bytes = 0
    try:
        for block in blocks:
            size_bytes = max(block.unpacked_bytes, block.size_bytes)
            total_bytes += size_bytes
            requests_bytes += size_bytes if block.kind == BlockKind.REQUESTS else 0
            if total_bytes > UNPACKED_BYTES_MAX:
                raise too_large(UNPACKED_BYTES_MAX)
            if requests_bytes > REQUESTS_BYTES_MAX:
                raise too_large(REQUESTS_BYTES_MAX)
            yield block
    except OversizedBlock:
        raise too_large(BLOCK_BYTES_MAX) from None


def _without_later_states(blocks: Iterable[Block]) -> Iterator[Block]:
    """Skip the state snapshots in the middle of a recording. The preceding frames already contain the same information, so these snapshots
    do not need to be validated or kept.
    """
    has_history = False
    for block in blocks:
        if block.kind != BlockKind.STATE or not has_history:
            yield block
        has_history |= block.is_history


def _within_memory(path: Path, blocks: Iterable[Block]) -> Iterator[Block]:
    budget = MemoryBudget(path.stat().st_size)
    for block in blocks:
        if not budget.admits(block):
            text = translatable(
                "{path} cannot be opened: loading it would use an unexpectedly large amount of memory. The file may be corrupt."
            )
            raise RecordingError(text.format(path=path))
        yield block


def _read(blocks: Iterable[Block]) -> tuple[Recording, bool]:
    """Read the recording up to the first invalid block. Return the recording and a flag that indicates whether the file is complete."""
    recording, requests, is_complete = Recording(), [], False
    with suppress(*MALFORMED):
        for block in blocks:
            if block.kind == BlockKind.END:
                is_complete = True
                break
            if block.is_history:
                if not recording.end_ms <= block.first_ms <= block.last_ms <= TIME_MAX_MS:
                    break
                recording.append_block(block)
            elif block.kind == BlockKind.REQUESTS:
                requests.append(block)
            elif block.kind == BlockKind.ABOUT:
                recording.about = msgspec.msgpack.decode(block.unpack(), type=About)
            elif block.kind == BlockKind.LAYOUTS:
                layouts = msgspec.msgpack.decode(block.unpack(), type=dict[str, tuple[str, ...]])
                recording.layouts = None if layouts == current_layouts() else layouts
    if not recording.start_ms <= (recording.about.failure_ms or recording.start_ms) <= recording.end_ms:
        recording.about = replace(recording.about, failure_ms=None)
    if (view := recording.about.view) is not None and not math.isfinite(view.at_ms):
        recording.about = replace(recording.about, view=None)
    recording.requests = read_requests(requests)
    return recording, is_complete
