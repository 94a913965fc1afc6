"""Writes the script that a new terminal runs on Linux and macOS. It starts the user's shell with KafkaLab's commands first on ``PATH``.

The environment alone would not do: a terminal that is already running opens the new window with its own variables. A shell's startup files
may also reset ``PATH``, so bash, zsh and fish set it again afterwards.
"""

import os
import shlex
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final

_SCRIPT: Final = "start.command"
"""Terminal on macOS runs a file with this suffix."""
_BASH_FILE: Final = "bashrc"
_ZSH_FILE: Final = ".zshenv"
_FILES: Final = (_SCRIPT, _BASH_FILE, _ZSH_FILE)


def write_start_script(commands: Path, variables: Mapping[str, str], lines: Sequence[str]) -> Path:
    """Write the script and the shells' files to a new directory, which they delete when they have been read.

    :param lines: what to print above the first prompt.
    """
    directory = Path(tempfile.mkdtemp(prefix="kafkalab-"))
    put_first = f'export PATH={shlex.quote(str(commands))}:"$PATH"'
    remove = f"{shlex.join(['rm', '-f', *(str(directory / name) for name in _FILES)])}; {shlex.join(['rmdir', str(directory)])}"
    exports = [f"export {name}={shlex.quote(value)}" for name, value in variables.items()]
    greeting = shlex.join(["printf", r"%s\n", *lines])
    files = {
        _SCRIPT: ["#!/bin/sh", put_first, *exports, "cd", greeting, *_shell_start(directory, commands, remove)],
        _BASH_FILE: [remove, "[ ! -r ~/.bashrc ] || . ~/.bashrc", put_first],
        _ZSH_FILE: [remove, *_zsh_setup(put_first)],
    }
    for name, text in files.items():
        (directory / name).write_bytes(os.fsencode("\n".join(text) + "\n"))
    (directory / _SCRIPT).chmod(0o700)
    return directory / _SCRIPT


def remove_start_script(script: Path) -> None:
    """Delete a script that no terminal has run."""
    for name in _FILES:
        script.with_name(name).unlink(missing_ok=True)
    if script.parent.exists():
        script.parent.rmdir()


def _shell_start(directory: Path, commands: Path, remove: str) -> Iterator[str]:
    yield 'case "${SHELL##*/}" in'
    yield f'  bash) exec "$SHELL" --rcfile {shlex.quote(str(directory / _BASH_FILE))} ;;'
    yield f'  zsh) exec env OWN_ZDOTDIR="${{ZDOTDIR-}}" ZDOTDIR={shlex.quote(str(directory))} "$SHELL" ;;'
    yield "esac"
    yield remove
    yield 'case "${SHELL##*/}" in'
    fish_setup = shlex.quote("set -gx PATH $FIRST_ON_PATH $PATH; set -e FIRST_ON_PATH")
    yield f'  fish) exec env FIRST_ON_PATH={shlex.quote(str(commands))} "$SHELL" --init-command {fish_setup} ;;'
    yield "esac"
    yield 'exec "${SHELL:-/bin/sh}"'


def _zsh_setup(put_first: str) -> Iterator[str]:
    """zsh has no option for a startup file. This one hands over to the user's own, and leaves a hook for the first prompt."""
    yield 'if [[ -n $OWN_ZDOTDIR ]]; then ZDOTDIR="$OWN_ZDOTDIR"; else unset ZDOTDIR; fi'
    yield "unset OWN_ZDOTDIR"
    yield '[[ ! -r ${ZDOTDIR:-$HOME}/.zshenv ]] || . "${ZDOTDIR:-$HOME}/.zshenv"'
    yield "_kafkalab_first_prompt() {"
    yield f"  {put_first}"
    # The commands of a lesson have comments.
    yield "  setopt interactive_comments"
    yield "  precmd_functions=(${precmd_functions:#_kafkalab_first_prompt})"
    yield "}"
    yield "precmd_functions+=(_kafkalab_first_prompt)"
