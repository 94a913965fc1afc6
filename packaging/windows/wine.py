"""Runs Windows programs in a dedicated Wine prefix.

Wine 8 is missing some Windows 10 features, so stubs for them are added to the prefix. The stubs are not part of any installer.
"""

import os
import re
import subprocess
import threading
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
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
"""This name is patched into a binary, so it must be the same length as the original name."""
COMPLEX_PARTS: Final = {
    f"{name}{suffix}": f"{kind} {name}{suffix}({kind} _Complex z) {{ return {operator} z; }}\n"
    for name, operator in (("creal", "__real__"), ("cimag", "__imag__"))
    for suffix, kind in (("f", "float"), ("", "double"), ("l", "double"))
}


def _environment() -> dict[str, str]:
    # Disable winemenubuilder, which would add Start menu entries and file associations to the user's real desktop.
    overrides = "mscms=n;mshtml=;mscoree=;winemenubuilder.exe="
    environment = {**os.environ, "WINEPREFIX": str(PREFIX), "WINEDEBUG": "-all", "WINEDLLOVERRIDES": overrides}
    # The app is started without command-line options, so use an environment variable to stop it from binding the default ports.
    environment["KAFKALAB_PORT"] = "0"
    environment.pop("DISPLAY", None)
    return environment


class Program:
    """A process running under Wine. Under Wine, Python's standard streams work only if they are pipes.

    :param variables: changes to the environment. None removes a variable.
    """

    def __init__(
        self,
        *command: str | Path,
        display: str | None = None,
        variables: Mapping[str, str | None] | None = None,
        folder: Path | None = None,
    ) -> None:
        environment = _environment()
        if display is not None:
            environment["DISPLAY"] = display
        environment |= variables or {}
        self._process = subprocess.Popen(
            ["wine", *map(str, command)],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            env={name: value for name, value in environment.items() if value is not None},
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
        """Wait for the next output line that matches the pattern, and return it."""
        deadline = time.monotonic() + STEP_TIMEOUT_S
        while True:
            try:
                line = self._lines.get(timeout=max(0.0, deadline - time.monotonic()))
            except Empty:
                line = None
            if line is None:
                raise SystemExit(f"FAILED: no output line matched {pattern!r}. The last lines were:\n" + "\n".join(self.said[-30:]))
            self.said.append(line)
            if re.search(pattern, line):
                return line

    def order(self, text: str) -> None:
        """Execute a text command."""
        assert self._process.stdin is not None
        self._process.stdin.write(f"{text}\n".encode())
        self._process.stdin.flush()
        answer = self.wait_for(rf"^(OK|ERROR) {re.escape(text)}")
        require(answer.startswith("OK"), answer)

    def end(self, timeout_s: float = STEP_TIMEOUT_S) -> int:
        """Wait for the process to exit, and return its status."""
        try:
            status = self._process.wait(timeout_s)
        except subprocess.TimeoutExpired:
            raise SystemExit(f"FAILED: {self._process.args} did not exit") from None
        while (line := self._lines.get()) is not None:
            self.said.append(line)
        return status

    def relay(self) -> int:
        """Print each output line as it arrives, and return the exit status."""
        while (line := self._lines.get()) is not None:
            self.said.append(line)
            print(line, flush=True)
        return self._process.wait()


def windows_path(path: Path) -> str:
    """Convert a path on drive C to its Windows form."""
    return "C:\\" + str(path.relative_to(DRIVE_C)).replace("/", "\\")


def begin() -> None:
    """Create the Wine prefix."""
    PREFIX.mkdir(parents=True)
    Program("wineboot", "-i").end()


@contextmanager
def kept_running() -> Iterator[None]:
    """Keep Wine's services running in a block that shows no window. All programs are killed before and after it.

    Otherwise, each program starts the services again, and its output ends only when they have stopped, which takes seconds.
    """
    kill_all()
    try:
        for command in (["wineserver", "--persistent"], ["wine", "wineboot"]):
            silent = subprocess.DEVNULL
            subprocess.run(command, env=_environment(), stdin=silent, stdout=silent, stderr=silent, check=True, timeout=STEP_TIMEOUT_S)
        yield
    finally:
        kill_all()


def end_session(display: str) -> None:
    """Simulate logging off. Send the end-of-session messages to each process's windows, and terminate the process once the messages have
    been handled.
    """
    Program("wineboot", "--end-session", display=display).end()


def kill_all() -> None:
    """Kill all processes in this Wine prefix."""
    environment = {**os.environ, "WINEPREFIX": str(PREFIX)}
    with suppress(subprocess.TimeoutExpired):
        subprocess.run(["wineserver", "-k", "-w"], env=environment, check=False, timeout=20)


def make_stand_ins(python: Path) -> None:
    """Build stubs for a random number source, and for ICU and colour management functions that are not essential to Qt.

    :param python: a bundle's Python. The imports of its Qt libraries determine which functions to stub.
    """
    source = FOLDER / "library.c"
    source.write_text(PROCESS_PRNG, encoding="utf-8")
    bundle.run(build.GCC, "-shared", "-o", SYSTEM / "bcryptprimitives.dll", source, "-ladvapi32")
    qt = python / "Lib" / "site-packages" / "PySide6"
    for user, library in ((qt / "Qt6Core.dll", "icuuc.dll"), (qt / "plugins" / "platforms" / "qwindows.dll", "mscms.dll")):
        names = _imported(user, library)
        source.write_text("".join(f"__declspec(dllexport) void *{name}(void) {{ return 0; }}\n" for name in names), encoding="utf-8")
        (SYSTEM / library).unlink(missing_ok=True)
        bundle.run(build.GCC, "-w", "-shared", "-o", SYSTEM / library, source)


def adapt_numpy(python: Path) -> None:
    """Patch an installed NumPy so that it loads under Wine 8. Wine's C library is missing the functions that return the real and imaginary
    parts of a complex number.

    Wine resolves that library's name internally, so NumPy is redirected to a shim that forwards all other functions.
    """
    (user,) = python.glob("Lib/site-packages/numpy/_core/_multiarray_umath.*.pyd")
    source, exports = FOLDER / "library.c", FOLDER / "library.def"
    source.write_text("".join(COMPLEX_PARTS.values()), encoding="utf-8")
    lines = [name if name in COMPLEX_PARTS else f"{name} = ucrtbase.{name}" for name in _imported(user, MATH_LIBRARY)]
    exports.write_text("\n".join(["EXPORTS", *lines, ""]), encoding="utf-8")
    bundle.run(build.GCC, "-fno-builtin", "-shared", "-o", SYSTEM / MATH_STAND_IN, source, exports)
    user.write_bytes(user.read_bytes().replace(MATH_LIBRARY.encode(), MATH_STAND_IN.encode()))


def _imported(user: Path, library: str) -> list[str]:
    """The functions that a binary imports from a library."""
    binary = lief.PE.parse(str(user))
    imports = [imported for imported in (*binary.imports, *binary.delay_imports) if imported.name.lower() == library]
    require(bool(imports), f"{user.name} imports nothing from {library}")
    return sorted({entry.name for imported in imports for entry in imported.entries})
