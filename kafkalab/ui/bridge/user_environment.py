"""Builds the environment that a command would have in the user's terminal, and finds its executable. Does not use Qt."""

import os
import sys
from collections.abc import Mapping

from kafkalab.common.processes.executables import find_executable
from kafkalab.common.processes.login_shell import desktop_shell, login_environment
from kafkalab.common.processes.variables import path_entries, without_own_variables
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import short_name


def user_environment() -> dict[str, str]:
    """Return the app's environment without its own Python and Qt. The first call may wait for the login shell."""
    shell = desktop_shell()
    return dict(login_environment(shell)) if shell else without_own_variables(os.environ)


def executable_of(program: str, directory: str, environment: Mapping[str, str]) -> str:
    """Return the file that a command's first word refers to.

    :raises ValueError: if there is none.
    """
    folders = [] if os.path.dirname(program) else path_entries(environment, "PATH")
    if os.path.dirname(program) or sys.platform == "win32":
        folders.insert(0, "")
    for folder in folders:
        if (found := find_executable(os.path.join(directory, folder, program))) is not None:
            return os.path.normpath(found)
    local = os.path.join(directory, program)
    if find_executable(local) is not None:
        problem = tr("{program} is not on the PATH. To run the file in the working directory, write ./{program}.")
    elif os.path.isfile(local):
        problem = tr("{program} is not executable. Start the command with its interpreter, such as python or node.")
    else:
        problem = tr("{program} was not found. Give its full path, or set PATH under Environment.")
    raise ValueError(problem.format(program=short_name(program)))
