"""Asks the operating system whether a process is suspended, and whether a debugger is attached to it.

The system shows a pause only for a signal or a native debugger. Python's, Java's and Node's debuggers work inside the process, so only
their presence can be seen. The exception is pdb in a process with KafkaLab's Python hook, which leaves a mark during each pause.
"""

import os
import re
import sys
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path, PurePath
from typing import Final, NamedTuple

import psutil

from kafkalab.engine.server.applications.owners import connections_of
from kafkalab.engine.server.applications.process_names import PYTHON_DEBUGGERS, python_wrappers
from kafkalab.engine.server.applications.time_budget import TimeBudget

DEBUGGER_CHECK_S: Final = 1.0
"""How often to look for a debugger that can attach and detach."""
INSPECTOR_PORT: Final = 9229
"""The port on which Node.js waits for a debugger by default."""
MARKS_VARIABLE: Final = "KAFKALAB_BREAKPOINTS_DIR"
"""Names the directory in which the Python hook keeps an entry with a process's id while that process is at a breakpoint."""

_JDWP: Final = re.compile(r"(?:-agentlib:jdwp=|-Xrunjdwp:)(.*)")
_INSPECT: Final = re.compile(r"--inspect(?:-brk|-wait|-port)?(?:=(.*))?")
_PORT: Final = re.compile(r"(?:.*:)?(\d{1,5})", re.ASCII)
_OPTION_VARIABLES: Final = {"java": ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"), "node": ("NODE_OPTIONS",)}
_SYSTEM_CALL_TRACERS: Final = ("strace", "ltrace")
_SOCKET_BUDGET: Final = TimeBudget()


class DebugSetup(NamedTuple):
    """What the way in which a process was started says about debuggers."""

    is_attached: bool = False
    """Whether it has had a debugger from the start."""
    port: int | None = None
    """The port on which it waits for one."""


def debug_setup(command_line: Sequence[str], environment: Mapping[str, str], directory: str) -> DebugSetup:
    if not command_line:
        return DebugSetup()
    if PYTHON_DEBUGGERS.intersection(tool.removesuffix("3") for tool in python_wrappers(command_line, directory)):
        return DebugSetup(is_attached=True)
    runtime = PurePath(command_line[0]).name.lower()[:4]
    inherited = (word for name in _OPTION_VARIABLES.get(runtime, ()) for word in environment.get(name, "").split())
    options = [*inherited, *command_line[1:]]
    if runtime == "java":
        return _java_setup(options)
    return _node_setup(options) if runtime == "node" else DebugSetup()


def _java_setup(options: Sequence[str]) -> DebugSetup:
    agent = next(filter(None, map(_JDWP.fullmatch, options)), None)
    if agent is None:
        return DebugSetup()
    settings = dict(setting.partition("=")[::2] for setting in agent[1].split(","))
    # A JVM that is not the server connects to its debugger before it starts. IDEs launch programs this way.
    if settings.get("server") != "y":
        return DebugSetup(is_attached=True)
    return DebugSetup(port=_port_in(settings.get("address", "")))


def _node_setup(options: Sequence[str]) -> DebugSetup:
    flags = list(filter(None, map(_INSPECT.fullmatch, options)))
    if not flags:
        return DebugSetup()
    ports = [port for flag in flags if (port := _port_in(flag[1] or "")) is not None]
    return DebugSetup(port=ports[-1] if ports else INSPECTOR_PORT)


def _port_in(address: str) -> int | None:
    match = _PORT.fullmatch(address)
    return None if match is None else int(match[1])


class ProcessReading(NamedTuple):
    is_suspended: bool = False
    has_debugger: bool = False
    is_at_breakpoint: bool = False
    """False also if that is unknown."""


class ProcessProbe:
    """Reads the state of one process. Whatever the system refuses to show counts as absent. Not thread-safe."""

    def __init__(self, pid: int) -> None:
        self._pid = pid
        self._process: psutil.Process | None = None
        self._setup = DebugSetup()
        self._has_debugger = False
        self._mark = ""
        self._next_check_s = 0.0

    def read(self, *, is_quiet: bool) -> ProcessReading | None:
        """Return None if the process has exited.

        :param is_quiet: whether it has sent no request since the last reading. Otherwise, it cannot be suspended.
        """
        try:
            process = self._process or self._open()
            status = process.status() if is_quiet else psutil.STATUS_RUNNING
            if status == psutil.STATUS_ZOMBIE:
                return None
            if time.monotonic() >= self._next_check_s:
                self._next_check_s = time.monotonic() + DEBUGGER_CHECK_S
                self._has_debugger = self._setup.is_attached or _has_native_debugger(process) or self._has_debugger_connection()
        except psutil.NoSuchProcess:
            return None
        except psutil.Error, OSError:
            return ProcessReading()
        is_at_breakpoint = bool(self._mark) and os.path.lexists(self._mark)
        is_suspended = status in (psutil.STATUS_STOPPED, psutil.STATUS_TRACING_STOP)
        return ProcessReading(is_suspended, self._has_debugger or is_at_breakpoint, is_at_breakpoint)

    def _open(self) -> psutil.Process:
        process = self._process = psutil.Process(self._pid)
        environment: Mapping[str, str] = {}
        with suppress(psutil.AccessDenied):
            environment = process.environ()
        if directory := environment.get(MARKS_VARIABLE):
            self._mark = str(Path(directory, str(self._pid)))
        self._setup = debug_setup(process.cmdline(), environment, process.cwd())
        return process

    def _has_debugger_connection(self) -> bool:
        if not self._setup.port:
            return False
        # Listing a process's connections reads the whole system's table, which can be slow.
        if _SOCKET_BUDGET.remaining_s <= 0:
            return self._has_debugger
        with _SOCKET_BUDGET.measure():
            connections = connections_of(self._pid)
        return any(each.status == psutil.CONN_ESTABLISHED and each.laddr.port == self._setup.port for each in connections)


if sys.platform == "win32":
    import ctypes
    from ctypes import wintypes

    _PROCESS_QUERY_INFORMATION: Final = 0x0400
    _KERNEL: Final = ctypes.WinDLL("kernel32")
    _KERNEL.OpenProcess.restype = wintypes.HANDLE

    def _has_native_debugger(process: psutil.Process) -> bool:
        handle = wintypes.HANDLE(_KERNEL.OpenProcess(_PROCESS_QUERY_INFORMATION, False, process.pid))
        if handle.value is None:
            return False
        is_present = wintypes.BOOL()
        _KERNEL.CheckRemoteDebuggerPresent(handle, ctypes.byref(is_present))
        _KERNEL.CloseHandle(handle)
        return bool(is_present)

elif sys.platform == "linux":
    _TRACER: Final = re.compile(rb"^TracerPid:\s*([1-9]\d*)", re.MULTILINE)

    def _has_native_debugger(process: psutil.Process) -> bool:
        with suppress(psutil.Error, OSError):
            if tracer := _TRACER.search(Path(f"/proc/{process.pid}/status").read_bytes()):
                return psutil.Process(int(tracer[1])).name() not in _SYSTEM_CALL_TRACERS
        return False

else:

    def _has_native_debugger(process: psutil.Process) -> bool:
        """On macOS, a debugger becomes the parent of the process that it attaches to. LLDB and Delve both use debugserver."""
        with suppress(psutil.Error):
            return psutil.Process(process.ppid()).name() in ("debugserver", "gdb")
        return False
