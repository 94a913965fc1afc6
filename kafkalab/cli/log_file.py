"""The log file that is used when the app is started without a terminal."""

import os
import shutil
import stat
import sys
import threading
import time
from contextlib import suppress
from pathlib import Path
from typing import Final

import platformdirs

SIZE_MAX_BYTES: Final = 5_000_000
"""A log file above this size is rotated, replacing the previous backup."""
CHECK_INTERVAL_S: Final = 10.0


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
        stream = path.open("a", encoding="utf-8", errors="backslashreplace", buffering=1)
    except OSError:
        return None  # The disk is full or read-only. The app works without a log.
    _rotate(path, stream.fileno())
    threading.Thread(target=_keep_rotating, args=(path, stream.fileno()), name="kafkalab-log-file", daemon=True).start()
    os.dup2(stream.fileno(), 2)
    sys.stderr = stream
    if sys.stdout is None:
        sys.stdout = stream
    return path


def _keep_rotating(path: Path, descriptor: int) -> None:
    while True:
        time.sleep(CHECK_INTERVAL_S)
        _rotate(path, descriptor)


def _rotate(path: Path, descriptor: int) -> None:
    """If the log is too large, copy it to the backup and empty it. It cannot be renamed, because child processes have it open too."""
    with suppress(OSError):
        if os.fstat(descriptor).st_size <= SIZE_MAX_BYTES:
            return
        with path.open("rb") as log, path.with_suffix(".old.log").open("wb") as backup:
            shutil.copyfileobj(log, backup)
            os.ftruncate(descriptor, 0)
        # On Windows, a child process writes at the position that it shares with this process, and not always at the end.
        os.lseek(descriptor, 0, os.SEEK_END)


def _has_usable_stderr() -> bool:
    """Whether stderr is a terminal, file or pipe.

    When the app is launched from the desktop, stderr is none of these. It is either missing, or connected to the null device or a systemd
    journal socket.
    """
    try:
        mode = os.fstat(2).st_mode
        if not (stat.S_ISREG(mode) or stat.S_ISFIFO(mode)):
            # Only a terminal has a size. On Windows, isatty is also true for the null device.
            os.get_terminal_size(2)
    except OSError:
        return False
    return True
