"""Shared helpers for the installer smoke tests: progress output and a virtual display."""

import struct
import subprocess
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Final, Self

from PIL import Image

STEP_TIMEOUT_S: Final = 180.0
WIDTH, HEIGHT = 1440, 900
EXERCISE: Final = "bill-every-order"
_SOLUTION: Final = """
import sqlite3
billed = sqlite3.connect(":memory:")
billed.execute("CREATE TABLE IF NOT EXISTS orders (value BLOB)")
consumer = Consumer({**consumer_config, "enable.auto.commit": False})
consumer.subscribe(["orders"])
while True:
    message = consumer.poll(1.0)
    if message is not None and not message.error():
        errors = []
        producer.produce("invoices", invoice_for(message.value()), on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        if errors != [None]:
            raise SystemExit(1)
        billed.execute("INSERT INTO orders VALUES (?)", (message.value(),))
        consumer.commit(asynchronous=False)
"""
_STARTED: Final = time.monotonic()


def done(what: str) -> None:
    """Print a progress line."""
    print(f"{time.monotonic() - _STARTED:6.1f} s  {what}", flush=True)


def solve_exercise(folder: Path) -> None:
    """Complete the Python starter of :data:`EXERCISE`. The solution uses SQLite, and prints characters that no single code page has."""
    starter = folder / "invoices.py"
    starter.write_text(starter.read_text(encoding="utf-8") + 'print("✅ 배송")\n' + _SOLUTION, encoding="utf-8")


def require(holds: bool, what: str) -> None:
    """Exit with an error unless the condition holds."""
    if not holds:
        raise SystemExit(f"FAILED: {what}")


def until(condition: Callable[[], bool], what: str, *, interval_s: float = 0.5) -> None:
    """Poll until a condition that depends on another process holds."""
    deadline = time.monotonic() + STEP_TIMEOUT_S
    while not condition():
        require(time.monotonic() < deadline, what)
        time.sleep(interval_s)


class Screen:
    """An X server whose framebuffer is a file (Debian's ``xvfb``)."""

    def __enter__(self) -> Self:
        self._folder = tempfile.TemporaryDirectory()
        size = f"{WIDTH}x{HEIGHT}x24"
        self._server = subprocess.Popen(
            ["Xvfb", "-displayfd", "1", "-screen", "0", size, "-fbdir", self._folder.name],
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
        )
        assert self._server.stdout is not None
        self.display = f":{self._server.stdout.readline().strip()}"
        return self

    def __exit__(self, *_: object) -> None:
        self._server.terminate()
        self._server.wait()
        assert self._server.stdout is not None
        self._server.stdout.close()
        self._folder.cleanup()

    def picture(self) -> Image.Image:
        """Take a screenshot."""
        # An xwd file consists of a header of big-endian words, followed by the colour map and the pixels.
        content = (Path(self._folder.name) / "Xvfb_screen0").read_bytes()
        header = struct.unpack_from(">25I", content)
        pixels = header[0] + header[19] * 12
        return Image.frombytes("RGB", (WIDTH, HEIGHT), content[pixels : pixels + 4 * WIDTH * HEIGHT], "raw", "BGRX")

    def is_painted(self) -> bool:
        """Whether a window covers most of the screen."""
        sample = self.picture().resize((WIDTH // 20, HEIGHT // 20), Image.Resampling.NEAREST)
        return sum(any(pixel) for pixel in sample.getdata()) > 0.6 * sample.width * sample.height
