"""The process that cleans up when its parent is killed: it ends a command or a JVM, and deletes a temporary folder.

After a normal end, the parent has done both itself, and kills this process.
"""

from __future__ import annotations

import os
import shutil
import signal
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from kafkalab.engine.cluster.processes.frames import read_frame

DELETE_ATTEMPTS: Final = 50
DELETE_PAUSE_S: Final = 0.1


def main() -> None:
    """Note what the parent names, and remove it at the end of the input."""
    left: dict[str, Any] = {}
    while (frame := read_frame(sys.stdin.buffer)) is not None:
        left |= frame[1].named
    # On Windows the command is in a job, which ends with the parent.
    if sys.platform != "win32" and left.get("target") is not None:
        with suppress(OSError):
            os.kill(left["target"], signal.SIGKILL)
    if "folder" in left:
        _delete(left["folder"])


def _delete(folder: Path) -> None:
    """Nodes with processes of their own may still have files open."""
    for _ in range(DELETE_ATTEMPTS):
        shutil.rmtree(folder, ignore_errors=True)
        if not folder.exists():
            return
        time.sleep(DELETE_PAUSE_S)


if __name__ == "__main__":
    main()
