"""Makes sure that programs and temporary directories do not outlive a process that is killed."""

import json
import subprocess
import sys
import threading
from collections.abc import Hashable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

_REAPER: Final = Path(__file__).with_name("reaper.py")


class Cleanup:
    """Tells a :mod:`~kafkalab.common.processes.reaper` process what to kill and delete if this process dies. Thread-safe."""

    def __init__(self) -> None:
        self._reaper = subprocess.Popen(
            [sys.executable, "-I", "-S", "-B", _REAPER],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            # The terminal's signals must not reach it.
            start_new_session=sys.platform != "win32",
            creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
        )
        self._lock = threading.Lock()
        self._targets: dict[Hashable, Sequence[int]] = {}
        self._directories: set[Path] = set()

    def watch_directory(self, directory: Path) -> None:
        with self._lock:
            self._directories.add(directory)
            self._send()

    def forget_directory(self, directory: Path) -> None:
        with self._lock:
            self._directories.discard(directory)
            self._send()

    def watch_processes(self, owner: Hashable, targets: Sequence[int]) -> None:
        """Replace an owner's targets for :func:`os.kill`. Remove them when they have ended, because the system reuses their ids."""
        with self._lock:
            if targets != self._targets.get(owner, []):
                self._targets[owner] = targets
                self._targets = {key: each for key, each in self._targets.items() if each}
                self._send()

    def close(self) -> None:
        """End the reaper without any cleanup."""
        with self._lock, suppress(OSError), self._reaper:
            self._reaper.kill()

    def _send(self) -> None:
        assert self._reaper.stdin is not None
        targets = [target for each in self._targets.values() for target in each]
        directories = [str(directory.absolute()) for directory in self._directories]
        with suppress(OSError, ValueError):
            self._reaper.stdin.write(json.dumps({"targets": targets, "directories": directories}).encode() + b"\n")
            self._reaper.stdin.flush()
