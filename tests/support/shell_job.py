"""Runs a command as a shell's foreground job on a pseudo-terminal, and observes everything that a user could."""

import os
import subprocess
import sys
from contextlib import ExitStack, suppress
from typing import NamedTuple

import psutil

from tests.support.processes import has_ended
from tests.support.waiting import wait_for

NOTE = """
import os, select, signal, subprocess, sys, termios, time
def note(*words):
    with open("journal", "a") as file:
        file.write(" ".join(map(str, words)) + "\\n")
def register(name):
    open(f"{name}.{os.getpid()}.pid", "w").close()
def idle():
    for _ in range(12_000):
        time.sleep(0.05)
"""
"""The start of each program. It notes what happens to it in a journal, and registers the processes whose survival matters."""
SHELL = """
import fcntl
has_terminal = os.isatty(0)
def take_terminal():
    if has_terminal:
        signal.signal(signal.SIGTTOU, signal.SIG_IGN)
        os.tcsetpgrp(0, os.getpgrp())
        signal.signal(signal.SIGTTOU, signal.SIG_DFL)
def modes():
    return has_terminal and termios.tcgetattr(0)
for number in (signal.SIGINT, signal.SIGQUIT, signal.SIGHUP, signal.SIGTSTP, signal.SIGTTIN):
    signal.signal(number, signal.SIG_DFL)
if has_terminal:
    fcntl.ioctl(0, termios.TIOCSCTTY, 0)
before = modes()
os.dup2(os.open("journal", os.O_WRONLY | os.O_APPEND), 9)
job = subprocess.Popen(sys.argv[1:], process_group=0, preexec_fn=take_terminal, pass_fds=[9])
while os.WIFSTOPPED(status := os.waitpid(job.pid, os.WUNTRACED)[1]):
    note("suspended with the shell's modes:", modes() == before)
    os.killpg(job.pid, signal.SIGCONT)
take_terminal()
status = os.waitstatus_to_exitcode(status)
with open("status", "w") as file:
    print(128 - status if status < 0 else status, modes() == before, file=file)
idle()
"""


class Outcome(NamedTuple):
    screen: bytes
    stdout: bytes
    stderr: bytes
    status: int
    has_restored_modes: bool
    journal: list[str]
    survivors: set[str]


class ShellJob(ExitStack):
    """:param output: ``terminal``, ``pipe``, ``file``, ``full disk``, ``closed pipe``, or ``ci`` for pipes without any terminal."""

    def __init__(self, command, directory, environment, output):
        super().__init__()
        self._directory = directory
        (directory / "journal").write_bytes(b"")
        (directory / "status").unlink(missing_ok=True)
        self._keyboard, self._device = os.openpty()
        self.callback(os.close, self._device)
        self._readers = {"screen": self._keyboard}
        self._received = dict.fromkeys(("screen", "stdout", "stderr"), b"")
        self.resize(80)
        streams = {name: self._open(name, output) for name in ("stdout", "stderr")}
        stdin = subprocess.DEVNULL if output == "ci" else self._device
        shell = [sys.executable, "-S", "-c", NOTE + SHELL, *command]
        self._shell = self.enter_context(
            psutil.Popen(shell, stdin=stdin, cwd=directory, env=environment, start_new_session=True, **streams)
        )
        for descriptor in streams.values():
            os.close(descriptor)
        for descriptor in self._readers.values():
            os.set_blocking(descriptor, False)
            self.callback(os.close, descriptor)
        self.callback(self._kill_all)

    @property
    def screen(self):
        return self._received["screen"]

    def wait(self, condition, what):
        """Wait for a condition and return its value. The job's output is read meanwhile."""

        def is_met():
            self._read()
            return condition()

        try:
            return wait_for(is_met, what)
        except AssertionError as error:
            error.add_note(f"{self._journal()} { {name: data[-3_000:] for name, data in self._received.items()} }")
            raise

    def expect(self, entry):
        """Wait for an entry in the journal."""
        self.wait(lambda: entry in self._journal(), entry)

    def expect_output(self, text):
        self.wait(lambda: any(text in received for received in self._received.values()), repr(text))

    def type(self, keys):
        os.write(self._keyboard, keys)

    def send(self, number):
        (job,) = self._shell.children()
        job.send_signal(number)

    def resize(self, columns):
        import termios

        termios.tcsetwinsize(self._keyboard, (24, columns))

    def outcome(self, last_entry=None):
        """Wait for the job's end, and for an entry by a process that may outlive it."""
        file = self._directory / "status"
        self.wait(lambda: file.read_text(encoding="utf-8").endswith("\n"), "the end of the job")
        if last_entry:
            self.expect(last_entry)
        self._read()
        status, has_restored_modes = file.read_text(encoding="utf-8").split()
        return Outcome(
            **self._received,
            status=int(status),
            has_restored_modes=has_restored_modes == "True",
            journal=self._journal(),
            survivors=set(self._survivors()),
        )

    def _open(self, name, output):
        if output == "terminal":
            return os.dup(self._device)
        if output == "full disk" and name == "stdout":
            return os.open("/dev/full", os.O_WRONLY)
        if output == "file":
            self._readers[name] = os.open(self._directory / name, os.O_RDONLY | os.O_CREAT)
            return os.open(self._directory / name, os.O_WRONLY)
        self._readers[name], write_end = os.pipe()
        if output == "closed pipe" and name == "stdout":
            os.close(self._readers.pop(name))
        return write_end

    def _read(self):
        for name, descriptor in self._readers.items():
            with suppress(BlockingIOError):
                while data := os.read(descriptor, 65_536):
                    self._received[name] += data

    def _journal(self):
        return (self._directory / "journal").read_text(encoding="utf-8").splitlines()

    def _survivors(self):
        registered = (path.stem.split(".") for path in self._directory.glob("*.pid"))
        return {name: int(pid) for name, pid in registered if not has_ended(int(pid))}

    def _kill_all(self):
        for pid in (*self._survivors().values(), *(child.pid for child in self._shell.children()), self._shell.pid):
            with suppress(psutil.Error):
                psutil.Process(pid).kill()
