"""Opens the system's terminal with KafkaLab's commands on ``PATH`` and a cluster's address in the environment. Does not use Qt."""

import logging
import os
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.client import powershell
from kafkalab.cluster.runs.environment import BOOTSTRAP_VARIABLE, OWN_CLUSTER_VARIABLE
from kafkalab.common.processes.variables import path_entries, set_path_entries
from kafkalab.common.texts import one_line, translatable
from kafkalab.lab.control.discovery import lab_at
from kafkalab.ui.bridge.editors import find_program
from kafkalab.ui.bridge.start_scripts import remove_start_script, write_start_script
from kafkalab.ui.bridge.user_environment import user_environment

_log = logging.getLogger(__name__)

START_S: Final = 2.0
"""A terminal that has not failed within this time counts as open. Some keep running, and others hand over to a server and exit."""
_LINUX_TERMINALS: Final[Mapping[str, tuple[str, ...]]] = {
    "xdg-terminal-exec": (),
    "x-terminal-emulator": ("-e",),
    "ptyxis": ("--",),
    "gnome-terminal": ("--",),
    "kgx": ("--",),
    "konsole": ("-e",),
    "xfce4-terminal": ("-x",),
    "mate-terminal": ("-x",),
    "qterminal": ("-e",),
    "lxterminal": ("-e",),
    "terminator": ("-x",),
    "ghostty": ("-e",),
    "alacritty": ("-e",),
    "kitty": (),
    "wezterm": ("start", "--"),
    "foot": (),
    "xterm": ("-e",),
}
"""The options that precede the command to run, in order of preference. The first two programs start the user's default terminal."""
_DESKTOP_VARIABLES: Final = ("QT_IM_MODULE", "QT_IM_MODULES", "QT_QPA_PLATFORMTHEME")
"""The user's programs do not get the app's Qt variables, but a terminal such as Konsole needs these."""

Find = Callable[[str], str | None]


class NoTerminalError(Exception):
    """No terminal could be opened. The message is translatable."""


class TerminalSetup(NamedTuple):
    """What a new terminal starts with."""

    commands: Path
    """The directory to put first on ``PATH``."""
    bootstrap_servers: str
    greeting: str
    is_own_cluster: bool = False
    """Whether KafkaLab runs the cluster, as opposed to being attached to it as a client."""

    def variables(self) -> dict[str, str]:
        """Return the variables that name the cluster."""
        variables = {BOOTSTRAP_VARIABLE: self.bootstrap_servers}
        # The terminal can outlive the cluster, whose port may then lead elsewhere. So prefer the list of running clusters as proof.
        if self.is_own_cluster and lab_at(self.bootstrap_servers) is None:
            variables[OWN_CLUSTER_VARIABLE] = self.bootstrap_servers
        return variables

    @property
    def lines(self) -> tuple[str, str]:
        """The lines to print above the first prompt."""
        return self.greeting, one_line(f"{BOOTSTRAP_VARIABLE}={self.bootstrap_servers}")


def open_terminal(setup: TerminalSetup) -> None:
    """Open a terminal in the home directory. It stays open when the app exits. This blocks for a few seconds.

    :raises NoTerminalError: if there is no terminal that starts.
    :raises OSError: if the start script cannot be written.
    """
    environment = user_environment()
    environment |= {name: os.environ[name] for name in _DESKTOP_VARIABLES if name in os.environ}
    if sys.platform == "win32":
        environment |= setup.variables()
        set_path_entries(environment, "PATH", [str(setup.commands), *path_entries(environment, "PATH")])
        if not _start(windows_command(setup), environment):
            raise NoTerminalError(translatable("PowerShell could not be started."))
    else:
        script = write_start_script(setup.commands, setup.variables(), setup.lines)
        if not any(_start(command, environment) for command in posix_commands(str(script), environment.get("TERMINAL", ""))):
            remove_start_script(script)
            raise NoTerminalError(translatable("No terminal could be started. Install one, or name yours in the TERMINAL variable."))


def windows_command(setup: TerminalSetup, find: Find = find_program) -> list[str]:
    """Return the command for PowerShell. Windows shows it in the user's default terminal."""
    built_in = os.environ.get("SYSTEMROOT", r"C:\Windows") + r"\System32\WindowsPowerShell\v1.0\powershell.exe"
    # A command is not subject to the execution policy, which by default forbids script files.
    return [find("pwsh.exe") or built_in, "-NoLogo", "-NoExit", "-Command", ", ".join(map(powershell.string, setup.lines))]


def posix_commands(script: str, preferred: str = "", *, platform: str = sys.platform, find: Find = find_program) -> Iterator[list[str]]:
    """Yield the commands that run a script in each installed terminal, best first.

    :param preferred: the name or path of the user's terminal.
    """
    if platform == "darwin":
        yield ["/usr/bin/open", "-a", "Terminal", script]
        return
    for name in dict.fromkeys(filter(None, (preferred, *_LINUX_TERMINALS))):
        if (program := find(name)) is not None:
            yield [program, *_LINUX_TERMINALS.get(os.path.basename(name), ("-e",)), "/bin/sh", script]


def _start(command: list[str], environment: Mapping[str, str]) -> bool:
    """Start a terminal, and return whether that worked."""
    try:
        process = _spawn(command, environment)
    except OSError as error:
        _log.warning("could not start %s: %s", command[0], error)
        return False
    with suppress(subprocess.TimeoutExpired):
        if status := process.wait(START_S):
            _log.warning("%s exited with status %d", command[0], status)
        return not status
    threading.Thread(target=process.wait, name="kafkalab-terminal", daemon=True).start()
    return True


def _spawn(command: list[str], environment: Mapping[str, str]) -> subprocess.Popen[bytes]:
    if sys.platform == "win32":
        # Redirecting a stream would disconnect the shell from its new console.
        return subprocess.Popen(command, cwd=Path.home(), env=environment, creationflags=subprocess.CREATE_NEW_CONSOLE)
    else:
        nowhere = subprocess.DEVNULL
        return subprocess.Popen(command, env=environment, stdin=nowhere, stdout=nowhere, stderr=nowhere, start_new_session=True)
