"""Writes a user-specified file atomically."""

import os
import secrets
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Any


@contextmanager
def whole_file(path: Path, encoding: str | None = None, *, replaces: bool = True) -> Iterator[IO[Any]]:
    """Open a temporary file that is renamed to ``path`` if the ``with`` block exits without an error.

    :param encoding: None opens the file in binary mode.
    :param replaces: if False, an existing file raises :class:`FileExistsError`.
    """
    # Preserve symbolic links by writing to the link's target.
    path = Path(os.path.realpath(path))
    partial = path.parent / f"{path.name}.{secrets.token_hex(3)}.part"
    # Use backslashreplace because text decoded from JSON may contain unpaired surrogates.
    file: IO[Any] = partial.open("xb") if encoding is None else partial.open("x", encoding=encoding, errors="backslashreplace", newline="")
    try:
        with file:
            with suppress(OSError):
                shutil.copymode(path, partial)
            yield file
            file.flush()
            os.fsync(file.fileno())
        if not replaces:
            path.touch(exist_ok=False)
        partial.replace(path)
    finally:
        with suppress(OSError):
            partial.unlink()
