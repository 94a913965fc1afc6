"""Writes launcher scripts that mirror a Kafka distribution's ``bin`` directory. Each script starts KafkaLab with the script's name as the
first argument.
"""

import os
import shlex
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from kafkalab.cli.tools.table import TOOLS, script_of

_MARK: Final = "Written by KafkaLab."


def own_command() -> list[str]:
    """Return the command line that starts this KafkaLab installation, regardless of PATH and the working directory."""
    # An AppImage is mounted at a different path on each run.
    if os.environ.get("APPIMAGE") and Path(sys.executable).is_relative_to(os.environ.get("APPDIR", "")):
        return [os.environ["APPIMAGE"]]
    return [sys.executable, "-I" if sys.flags.isolated else "-P", "-m", "kafkalab"]


def write_launchers(folder: Path, *, program: str | None = None, windows: bool = os.name == "nt") -> list[Path]:
    """Write ``kafka-NAME.sh`` and ``kafka-NAME`` for each tool. For Windows, also write ``kafka-NAME.bat``, with a second copy in
    ``windows/``.

    :param program: the path of ``kafkalab`` relative to ``folder``, with forward slashes. Pass this if the launchers may be moved together
        with the installation. Except for Windows, where ``kafkalab.exe`` is in the same directory, a ``kafkalab`` script is then added.
    :raises FileExistsError: if a target file exists and is not a KafkaLab launcher. In that case, no files are written.
    """
    scripts = {folder / path: text for name in TOOLS for path, text in _scripts(script_of(name), program, windows)}
    if program is not None and not windows:
        scripts[folder / "kafkalab"] = _shell_script(program)
    for path in scripts:
        if os.path.lexists(path) and _MARK.encode() not in path.read_bytes():
            raise FileExistsError(f"{path} exists and was not written by this command. Choose another directory.")
    for path, text in scripts.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(os.fsencode(text))
        path.chmod(0o755)
    return list(scripts)


def _scripts(stem: str, program: str | None, windows: bool) -> Iterator[tuple[str, str]]:
    for name in (f"{stem}.sh", stem):
        yield name, _shell_script(program, name)
    for below, up in (("", ""), ("windows/", "../")) if windows else ():
        words = [word.replace("%", "%%") for word in own_command()] if program is None else [f"%~dp0{up}{program}".replace("/", "\\")]
        yield f"{below}{stem}.bat", _batch_file(words[0], " ".join([*words[1:], f"{stem}.bat"]))


def _shell_script(program: str | None, *arguments: str) -> str:
    start = shlex.join(own_command()) if program is None else f'"$(dirname "$(readlink -f "$0")")"/{shlex.quote(program)}'
    return f'#!/bin/sh\n# {_MARK}\nexec {" ".join([start, *arguments])} "$@"\n'


def _batch_file(program: str, arguments: str) -> str:
    lines = [f'set "program={program}"']
    if not program.isascii():
        # cmd.exe reads each line in the console's code page, so switch to UTF-8 for the line with the path.
        lines = [
            "for /f \"tokens=2 delims=:.\" %%p in ('chcp ^<nul') do set page=%%p",
            "chcp 65001 <nul >nul",
            *lines,
            "chcp %page% <nul >nul",
        ]
    return "\r\n".join(["@echo off", f"rem {_MARK}", "setlocal", *lines, f'"%program%" {arguments} %*', "exit /b %errorlevel%", ""])
