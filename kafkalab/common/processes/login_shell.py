"""Provides the environment of the user's terminal to an app that was started from the desktop.

A desktop launcher has not read the shell's profile, which sets ``JAVA_HOME`` and adds Homebrew, nvm and the like. The shell is asked on
first use, so a slow profile does not delay the window. ``os.environ`` keeps its values, because it configures KafkaLab itself.
"""

import logging
import os
import shlex
import signal
import subprocess
import sys
import tempfile
from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Final

from kafkalab.common.processes.variables import SHELL_VARIABLE, path_entries, set_path_entries, without_own_variables

_log = logging.getLogger(__name__)

SHELL_TIMEOUT_S: Final = 5.0
_SHELL_STATE: Final = frozenset({"_", "SHLVL", "PWD", "OLDPWD"})
_WRITE_VARIABLES: Final = """/bin/sh -c '/usr/bin/env -0 > "$0"'"""
"""Takes a file name, because a profile can print at any time. Only sh sees the redirection, whose syntax differs between shells."""


def desktop_shell() -> str:
    """Return the user's login shell if this process has no terminal. Otherwise, and on Windows, return an empty string."""
    return "" if sys.platform == "win32" or any(map(os.isatty, (0, 1, 2))) else os.environ.get("SHELL", "")


def note_app_start() -> None:
    """After a desktop start, make :func:`tool_environment` use the login shell, here and in the cluster's process."""
    if shell := desktop_shell():
        os.environ[SHELL_VARIABLE] = shell


def tool_environment() -> Mapping[str, str]:
    """Return the environment in which to find and run Java, Docker and editors. The first call may wait for the login shell."""
    shell = os.environ.get(SHELL_VARIABLE)
    return login_environment(shell) if shell else os.environ


@cache
def login_environment(shell: str) -> Mapping[str, str]:
    """Return this process's environment as a login shell changes it, without KafkaLab's own Python and Qt."""
    inherited = without_own_variables(os.environ)
    try:
        exported = _exported_by(shell, inherited)
    except OSError as error:
        _log.warning("could not get the environment of the login shell %s: %s", shell, error)
        return inherited
    # Some shells drop names such as spring.profiles.active.
    environment = {name: value for name, value in inherited.items() if not name.isidentifier()}
    environment |= {name: value for name, value in exported.items() if name not in _SHELL_STATE}
    # /etc/profile may replace PATH, and with it a virtual environment that an IDE has activated.
    shell_path = path_entries(exported, "PATH")
    dropped = [entry for entry in path_entries(inherited, "PATH") if entry not in shell_path]
    set_path_entries(environment, "PATH", [*dropped, *shell_path])
    return environment


def _exported_by(shell: str, inherited: Mapping[str, str]) -> dict[str, str]:
    with tempfile.NamedTemporaryFile(prefix="kafkalab-shell-") as file:
        _run(shell, f"{_WRITE_VARIABLES} {shlex.quote(file.name)}", inherited)
        text = os.fsdecode(Path(file.name).read_bytes())
    if not text.endswith("\0"):
        raise ChildProcessError(f"its profile exited, or took more than {SHELL_TIMEOUT_S:g} s")
    assignments = (entry.partition("=") for entry in text.split("\0"))
    return {name: value for name, _, value in assignments if name}


def _run(shell: str, command: str, environment: Mapping[str, str]) -> None:
    with subprocess.Popen(
        [shell, "-i", "-l", "-c", command],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        env=environment,
        start_new_session=True,
    ) as process:
        try:
            process.wait(SHELL_TIMEOUT_S)
        except subprocess.TimeoutExpired:
            if sys.platform != "win32":
                with suppress(OSError):
                    os.killpg(process.pid, signal.SIGKILL)
            process.kill()
