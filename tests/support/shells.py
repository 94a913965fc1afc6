"""Runs a script in a POSIX shell or in PowerShell."""

import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Final

import pytest

POWERSHELL: Final = shutil.which("powershell") or shutil.which("pwsh")
TIMEOUT_S: Final = 180
needs_powershell: Final = pytest.mark.skipif(POWERSHELL is None, reason="needs PowerShell: put pwsh on PATH")
needs_sh: Final = pytest.mark.skipif(sys.platform == "win32", reason="needs a POSIX shell")
LIKE_5_1: Final = "$PSNativeCommandArgumentPassing = 'Legacy'; $OutputEncoding = [Text.Encoding]::ASCII"
"""Gives PowerShell 7 the defaults of Windows PowerShell 5.1."""


def run_sh(script: str, directory: Path, commands: Path) -> subprocess.CompletedProcess[str]:
    """Run a script up to its first failure, with the directory ``commands`` on PATH."""
    return _run(["/bin/sh", "-e", "-c", script], directory, commands)


def run_powershell(script: str, directory: Path, commands: Path) -> subprocess.CompletedProcess[str]:
    """Like :func:`run_sh`. Each line must be a whole statement."""
    assert POWERSHELL is not None
    checked = [f"{line}\nif ($LASTEXITCODE) {{ exit $LASTEXITCODE }}" for line in script.split("\n")]
    path = directory / "script.ps1"
    path.write_text("\n".join(["$ErrorActionPreference = 'Stop'", *checked]), encoding="utf-8-sig")
    return _run([POWERSHELL, "-NoProfile", "-NonInteractive", "-ExecutionPolicy", "Bypass", "-File", str(path)], directory, commands)


def _run(command: list[str], directory: Path, commands: Path) -> subprocess.CompletedProcess[str]:
    environment = {
        **os.environ,
        "PATH": os.pathsep.join([str(commands), *os.get_exec_path()]),
        "POWERSHELL_TELEMETRY_OPTOUT": "1",
        "POWERSHELL_UPDATECHECK": "Off",
    }
    return subprocess.run(
        command, cwd=directory, env=environment, input="", capture_output=True, encoding="utf-8", errors="replace", timeout=TIMEOUT_S
    )
