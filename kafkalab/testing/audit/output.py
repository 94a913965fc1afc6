"""Captures the tail of an application's output."""

from __future__ import annotations

import os
import threading
from typing import Final

KEPT_BYTES_MAX: Final = 64 * 1024
END_WAIT_S: Final = 1.0
"""How long to wait for EOF on the application's output. A detached process may keep the pipe open forever."""


class OutputTail:
    """Drains a pipe continuously, so that the application never blocks on output."""

    def __init__(self) -> None:
        source, self.descriptor = os.pipe()
        self._kept = b""
        self._total_bytes = 0
        self._reader = threading.Thread(target=self._read, args=(source,), name="kafkalab-output", daemon=True)
        self._reader.start()

    def close(self) -> None:
        """Read the remaining output after the application has exited."""
        os.close(self.descriptor)
        self._reader.join(END_WAIT_S)

    @property
    def text(self) -> str:
        """The retained output, preceded by a line that says how much was dropped."""
        left_out = self._total_bytes - len(self._kept)
        return (f"[{left_out:,} earlier bytes were left out]\n" if left_out else "") + self._kept.decode(errors="backslashreplace")

    def _read(self, source: int) -> None:
        with open(source, "rb", buffering=0) as pipe:
            while data := pipe.read(KEPT_BYTES_MAX):
                self._total_bytes += len(data)
                self._kept = (self._kept + data)[-KEPT_BYTES_MAX:]
