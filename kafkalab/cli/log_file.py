"""The log file that is used when the app is started without a terminal."""

from __future__ import annotations

import os
import stat
import sys
from contextlib import suppress
from pathlib import Path
from typing import Final

import platformdirs

SIZE_MAX_BYTES: Final = 5_000_000
"""A log file above this size is rotated on the next start, replacing the previous backup."""


def default_log_file() -> Path:
    """The log file in the user's log directory."""
    return Path(platformdirs.user_log_dir("kafkalab", appauthor=False)) / "kafkalab.log"


def redirect_lost_stderr(path: Path) -> Path | None:
    """Redirect stderr to a file if the output would otherwise be lost. Child processes inherit the redirection.

    Return the file's path, or None if stderr was not redirected.
    """
    if _has_usable_stderr():
        return None
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        with suppress(OSError):  # Ignore failures, because Windows cannot rename a file that another app instance has open.
            if path.stat().st_size > SIZE_MAX_BYTES:
                path.replace(path.with_suffix(".old.log"))
        stream = path.open("a", encoding="utf-8", errors="backslashreplace", buffering=1)
    except OSError:
        return None  # The disk is full or read-only. The app works without a log.
    os.dup2(stream.fileno(), 2)
    sys.stderr = stream
    if sys.stdout is None:
        sys.stdout = stream
    return path


def _has_usable_stderr() -> bool:
    """Whether stderr is a terminal, file or pipe.

    When the app is launched from the desktop, stderr is none of these. It is either missing, or connected to the null device or a systemd
    journal socket.
    """
    try:
        mode = os.fstat(2).st_mode
        return os.isatty(2) or stat.S_ISREG(mode) or stat.S_ISFIFO(mode)
    except OSError:
        return False
