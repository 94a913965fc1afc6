"""Runs Windows programs under Wine, which has a folder of its own for that.

What Wine 8 lacks and Windows 10 has is made here, into Wine's folder, and is in no installer.
"""

from __future__ import annotations

import os
import re
import subprocess
import threading
import time
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from queue import Empty, SimpleQueue
from typing import Final

import bundle
import lief
from trial import STEP_TIMEOUT_S, require
from windows import build

TOOLS: Final = {"wine": "wine wine64", "Xvfb": "xvfb", "xdotool": "xdotool"}
FOLDER: Final = bundle.BUILD / "wine"
PREFIX: Final = FOLDER / "prefix"
DRIVE_C: Final = PREFIX / "drive_c"
SYSTEM: Final = DRIVE_C / "windows" / "system32"
PROCESS_PRNG: Final = """
#include <windows.h>
BOOLEAN NTAPI SystemFunction036(PVOID, ULONG);
__declspec(dllexport) BOOL WINAPI ProcessPrng(PBYTE data, SIZE_T size) { return SystemFunction036(data, (ULONG)size); }
"""
MATH_LIBRARY: Final = "api-ms-win-crt-math-l1-1-0.dll"
MATH_STAND_IN: Final = "stand-in-for-the-math-lib0.dll"
"""As long as the name that it replaces in a binary."""
COMPLEX_PARTS: Final = {
    f"{name}{suffix}": f"{kind} {name}{suffix}({kind} _Complex z) {{ return {operator} z; }}\n"
    for name, operator in (("creal", "__real__"), ("cimag", "__imag__"))
    for suffix, kind in (("f", "float"), ("", "double"), ("l", "double"))
}


class Program:
    """A program under Wine, which gives Python no standard streams but pipes."""

    def __init__(
        self, *command: str | Path, display: str | None = None, variables: Mapping[str, str] | None = None, folder: Path | None = None
    ) -> None:
        # winemenubuilder would write start menu entries and file types into the user's own desktop.
        overrides = "mscms=n;mshtml=;mscoree=;winemenubuilder.exe="
        environment = {**os.environ, "WINEPREFIX": str(PREFIX), "WINEDEBUG": "-all", "WINEDLLOVERRIDES": overrides}
        environment["KAFKALAB_PORT"] = "0"  # The window, which takes no options here, leaves the usual ports to others.
        environment.pop("DISPLAY", None)
        if display is not None:
            environment["DISPLAY"] = display
        environment |= variables or {}
        self._process = subprocess.Popen(
            ["wine", *map(str, command)],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            env=environment,
            cwd=folder,
        )
        self._lines: SimpleQueue[str | None] = SimpleQueue()
        self.said: list[str] = []
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self) -> None:
        assert self._process.stdout is not None
        for line in self._process.stdout:
            self._lines.put(line.decode("utf-8", "replace").rstrip())
        self._lines.put(None)

    def wait_for(self, pattern: str) -> str:
        """The next line in which this is found."""
        deadline = time.monotonic() + STEP_TIMEOUT_S
        while True:
            try:
                line = self._lines.get(timeout=max(0.0, deadline - time.monotonic()))
            except Empty:
                line = None
            if line is None:
                raise SystemExit(f"FAILED: no line with {pattern!r} came; the last were:\n" + "\n".join(self.said[-30:]))
            self.said.append(line)
            if re.search(pattern, line):
                return line

    def order(self, text: str) -> None:
        """Have it carry out an order."""
        assert self._process.stdin is not None
        self._process.stdin.write(f"{text}\n".encode())
        self._process.stdin.flush()
        answer = self.wait_for(rf"^(OK|ERROR) {re.escape(text)}")
        require(answer.startswith("OK"), answer)

    def end(self, timeout_s: float = STEP_TIMEOUT_S) -> int:
        """Wait until it ends by itself; its exit status."""
        try:
            status = self._process.wait(timeout_s)
        except subprocess.TimeoutExpired:
            raise SystemExit(f"FAILED: {self._process.args} does not end") from None
        while (line := self._lines.get()) is not None:
            self.said.append(line)
        return status


def windows_path(path: Path) -> str:
    """A path on drive C as Windows programs know it."""
    return "C:\\" + str(path.relative_to(DRIVE_C)).replace("/", "\\")


def begin() -> None:
    """Make Wine's folder."""
    PREFIX.mkdir(parents=True)
    Program("wineboot", "-i").end()


def end_session(display: str) -> None:
    """Log off: programs are asked and told by messages to their windows, and ended when they have handled these."""
    Program("wineboot", "--end-session", display=display).end()


def kill_all() -> None:
    """End at once all that runs in this Wine."""
    environment = {**os.environ, "WINEPREFIX": str(PREFIX)}
    with suppress(subprocess.TimeoutExpired):
        subprocess.run(["wineserver", "-k", "-w"], env=environment, check=False, timeout=20)


def make_stand_ins(python: Path) -> None:
    """A source of random numbers, and the functions of ICU and of colour management, which Qt can do without.

    :param python: a bundle's, whose Qt names what Wine lacks.
    """
    source = FOLDER / "library.c"
    source.write_text(PROCESS_PRNG)
    bundle.run(build.GCC, "-shared", "-o", SYSTEM / "bcryptprimitives.dll", source, "-ladvapi32")
    qt = python / "Lib" / "site-packages" / "PySide6"
    for user, library in ((qt / "Qt6Core.dll", "icuuc.dll"), (qt / "plugins" / "platforms" / "qwindows.dll", "mscms.dll")):
        names = _imported(user, library)
        source.write_text("".join(f"__declspec(dllexport) void *{name}(void) {{ return 0; }}\n" for name in names))
        (SYSTEM / library).unlink(missing_ok=True)
        bundle.run(build.GCC, "-w", "-shared", "-o", SYSTEM / library, source)


def adapt_numpy(python: Path) -> None:
    """Let an installed NumPy load: it takes the parts of complex numbers, for which the C library of Wine 8 has no functions.

    Wine resolves the name of that library itself, so NumPy is pointed at a stand-in, which passes all other functions on.
    """
    (user,) = python.glob("Lib/site-packages/numpy/_core/_multiarray_umath.*.pyd")
    source, exports = FOLDER / "library.c", FOLDER / "library.def"
    source.write_text("".join(COMPLEX_PARTS.values()))
    lines = [name if name in COMPLEX_PARTS else f"{name} = ucrtbase.{name}" for name in _imported(user, MATH_LIBRARY)]
    exports.write_text("\n".join(["EXPORTS", *lines, ""]))
    bundle.run(build.GCC, "-fno-builtin", "-shared", "-o", SYSTEM / MATH_STAND_IN, source, exports)
    user.write_bytes(user.read_bytes().replace(MATH_LIBRARY.encode(), MATH_STAND_IN.encode()))


def _imported(user: Path, library: str) -> list[str]:
    """The functions that a binary takes from a library."""
    binary = lief.PE.parse(str(user))
    imports = [one for one in (*binary.imports, *binary.delay_imports) if one.name.lower() == library]
    require(bool(imports), f"{user.name} takes nothing from {library}")
    return sorted({entry.name for one in imports for entry in one.entries})
