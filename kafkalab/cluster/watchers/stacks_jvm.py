"""Samples a JVM's threads with ``jcmd``.

On Unix, the first attach sends SIGQUIT. That ends a process that is not a JVM, and a JVM that does not take it for an attach prints its
threads to its own output. A process is therefore sampled only if neither can happen.
"""

import os
import re
import stat
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Final, NamedTuple

import psutil

from kafkalab.analysis.stacks.choice import choose_sample
from kafkalab.analysis.stacks.java_threads import may_have_virtual_threads, read_thread_dump, read_virtual_threads
from kafkalab.analysis.stacks.threads import ThreadSample
from kafkalab.analysis.telemetry.evidence import StackSample
from kafkalab.cluster.runs.sources import Sources
from kafkalab.common.processes.login_shell import tool_environment

SAMPLE_INTERVAL_S: Final = 1.0
JCMD_TIMEOUT_S: Final = 20.0
DUMP_BYTES_MAX: Final = 8 * 1024 * 1024
ARGUMENT_FILE_BYTES_MAX: Final = 1024 * 1024
_CHECK_INTERVAL_S: Final = 0.1
_JCMD_OPTIONS: Final = (
    "-J-XX:TieredStopAtLevel=1",
    "-J-XX:+UseSerialGC",
    "-J-Dfile.encoding=UTF-8",
    # Halfway through this timeout, jcmd sends a second signal, which a slow JVM would answer with a dump in its own output.
    f"-J-Dsun.tools.attach.attachTimeout={int(JCMD_TIMEOUT_S * 4_000)}",
)
_OPTION_VARIABLES: Final = ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
_HOTSPOT_LIBRARIES: Final = ("lib/server/libjvm.*", "bin/server/jvm.dll", "lib/*/server/libjvm.*")
_OPENJ9_LIBRARIES: Final = ("lib/j9vm", "bin/j9vm", "lib/*/j9vm")
_FORBIDS_ATTACH: Final = re.compile(r"\+DisableAttachMechanism|-Xrs\b|\+ReduceSignalUsage")
_DEBUG_AGENT: Final = re.compile(r"-agentlib:jdwp|-Xrunjdwp")
_SUSPENDED: Final = (psutil.STATUS_STOPPED, psutil.STATUS_TRACING_STOP)


class JcmdFailed(Exception):
    """The JVM did not give a thread dump."""


class Jvm(NamedTuple):
    process: psutil.Process
    jcmd: Path
    directory: str


def find_jvm(process: psutil.Process) -> Jvm | None:
    """Return how to sample a process, if it is a HotSpot JVM of this user to which it is safe to attach now."""
    try:
        executable = Path(process.exe())
        if not _is_hotspot(executable) or not _is_own(process) or process.status() in _SUSPENDED:
            return None
        directory = process.cwd()
        options = _options_of(process, directory)
    except psutil.Error, OSError:
        return None
    if _FORBIDS_ATTACH.search(options):
        return None
    # At a breakpoint, the thread that handles the signal is suspended. It would print the dump when the program continues.
    if _DEBUG_AGENT.search(options) and _needs_signal(process.pid):
        return None
    jcmd = next(filter(_is_trusted, _jcmd_candidates(executable)), None)
    return None if jcmd is None else Jvm(process, jcmd, directory)


def sample_jvm(jvm: Jvm, closing: threading.Event) -> StackSample | None:
    """Return where a JVM's consumer is waiting, or None if it polls or that is unclear.

    :raises JcmdFailed: also if ``closing`` is set while ``jcmd`` runs.
    """
    sources = Sources(jvm.directory)
    first = _read_threads(jvm, sources, closing)
    if closing.wait(SAMPLE_INTERVAL_S):
        return None
    sample = choose_sample(first, _read_threads(jvm, sources, closing))
    return None if sample is None else sample._replace(location=sources.complete(sample.location))


def _is_hotspot(executable: Path) -> bool:
    if executable.name.lower().removesuffix(".exe") not in ("java", "javaw"):
        return False
    home = executable.parent.parent
    # Up to Java 8, a JDK has its runtime in a subdirectory.
    runtime = home / "jre" if (home / "jre").is_dir() and not (home / "lib" / "modules").exists() else home
    has_hotspot = any(any(runtime.glob(pattern)) for pattern in _HOTSPOT_LIBRARIES)
    return has_hotspot and not any(any(runtime.glob(pattern)) for pattern in _OPENJ9_LIBRARIES)


def _is_own(process: psutil.Process) -> bool:
    if sys.platform == "win32":
        return process.username() == psutil.Process().username()
    else:
        return set(process.uids()) == {os.geteuid()}


def _options_of(process: psutil.Process, directory: str) -> str:
    arguments = process.cmdline()
    environment = process.environ()
    files = [Path(directory, argument[1:]) for argument in arguments if argument.startswith("@")]
    readable = [file for file in files if file.is_file() and file.stat().st_size <= ARGUMENT_FILE_BYTES_MAX]
    contents = [file.read_text(encoding="latin-1") for file in readable]
    return " ".join([*arguments, *contents, *(environment.get(name, "") for name in _OPTION_VARIABLES)])


def _needs_signal(pid: int) -> bool:
    directory = tempfile.gettempdir() if sys.platform == "darwin" else "/tmp"
    return os.name != "nt" and not Path(directory, f".java_pid{pid}").is_socket()


def _jcmd_candidates(java: Path) -> Iterator[Path]:
    name = "jcmd.exe" if os.name == "nt" else "jcmd"
    return (directory / name for directory in _jdk_directories(java) if directory.is_absolute())


def _jdk_directories(java: Path) -> Iterator[Path]:
    yield java.parent
    environment = tool_environment()
    if home := environment.get("JAVA_HOME", "").strip('"'):
        yield Path(home, "bin")
    yield from map(Path, os.get_exec_path(environment))


def _is_trusted(jcmd: Path) -> bool:
    """Whether a program exists, and only this user or root can have put it there."""
    try:
        statuses = [path.stat() for path in (jcmd, jcmd.parent, jcmd.resolve().parent)]
    except OSError:
        return False
    if sys.platform == "win32":
        return True
    else:
        is_protected = all(status.st_uid in (0, os.geteuid()) and not status.st_mode & stat.S_IWOTH for status in statuses)
        return is_protected and os.access(jcmd, os.X_OK)


def _read_threads(jvm: Jvm, sources: Sources, closing: threading.Event) -> list[ThreadSample]:
    dump = _run_jcmd(jvm, closing, "Thread.print")
    threads = read_thread_dump(dump, sources.complete)
    if may_have_virtual_threads(dump):
        threads += read_virtual_threads(_dump_virtual_threads(jvm, closing), sources.complete)
    return threads


def _dump_virtual_threads(jvm: Jvm, closing: threading.Event) -> str:
    """The JVM gives these only as a file. Return an empty string if it cannot write that, or the file is too large."""
    try:
        with tempfile.TemporaryDirectory(prefix="kafkalab-threads-", ignore_cleanup_errors=True) as directory:
            file = Path(directory, "threads.txt")
            # jcmd joins its arguments, and the JVM splits them at spaces again.
            _run_jcmd(jvm, closing, "Thread.dump_to_file", f'"{file}"')
            return file.read_text(encoding="utf-8", errors="replace") if file.stat().st_size <= DUMP_BYTES_MAX else ""
    except OSError, JcmdFailed:
        return ""


def _run_jcmd(jvm: Jvm, closing: threading.Event, *command: str) -> str:
    # This also checks that no other process has taken the id.
    if not jvm.process.is_running():
        raise JcmdFailed
    try:
        with tempfile.TemporaryFile() as output:
            with subprocess.Popen(
                [jvm.jcmd, *_JCMD_OPTIONS, str(jvm.process.pid), *command],
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.DEVNULL,
                env={name: value for name, value in os.environ.items() if name not in _OPTION_VARIABLES},
                creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
            ) as jcmd:
                deadline = time.monotonic() + JCMD_TIMEOUT_S
                while jcmd.poll() is None:
                    if closing.wait(_CHECK_INTERVAL_S) or time.monotonic() > deadline:
                        jcmd.kill()
                        raise JcmdFailed
            output.seek(0)
            dump = output.read(DUMP_BYTES_MAX + 1)
    except OSError as e:
        raise JcmdFailed from e
    if jcmd.returncode or len(dump) > DUMP_BYTES_MAX:
        raise JcmdFailed
    return dump.decode("utf-8", "replace")
