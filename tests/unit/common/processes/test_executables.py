"""Tests that Windows runs a tool's wrapper, and not the shell script of the same name. The search itself works on any system."""

import os
from pathlib import Path

import pytest

from kafkalab.common.processes.executables import find_on_windows
from kafkalab.common.processes.process_tree import ProcessTree

FILES = (
    *("project/gradlew", "project/gradlew.bat", "project/node.js", "project/mvn.cmd", "project/tools/run.sh"),
    *("node js/npm", "node js/npm.cmd", "node js/npm.ps1", "node js/node.exe", "node js/node.cmd"),
    *("later/npm.exe", "later/mvn.cmd", "later/python3.13.exe"),
)


@pytest.fixture(autouse=True)
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in FILES:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text("@exit /b 7" if name.endswith((".bat", ".cmd")) else "#!/bin/sh\nexit 7\n", encoding="utf-8")
        (tmp_path / name).chmod(0o755)
    monkeypatch.chdir(tmp_path / "project")
    monkeypatch.setenv("PATH", os.pathsep.join([str(tmp_path / "node js"), "", f'"{tmp_path / "later"}"']))
    monkeypatch.delenv("NoDefaultCurrentDirectoryInExePath", raising=False)


@pytest.mark.parametrize(
    ("command", "file"),
    [
        ("./gradlew", "project/gradlew.bat"),
        ("./gradlew.bat", "project/gradlew.bat"),
        ("gradlew", "project/gradlew.bat"),
        ("npm", "node js/npm.cmd"),
        ("npm.exe", "later/npm.exe"),
        ("node", "node js/node.exe"),
        ("python3.13", "later/python3.13.exe"),
        ("mvn", "project/mvn.cmd"),
        ("./npm", None),
        ("tools/run.sh", None),
    ],
)
def test_windows_finds_what_it_can_start(tmp_path: Path, command: str, file: str | None) -> None:
    assert find_on_windows(command) == (file and str(tmp_path / file))


def test_windows_can_be_told_to_skip_the_working_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("NoDefaultCurrentDirectoryInExePath", "1")
    assert find_on_windows("mvn") == str(tmp_path / "later" / "mvn.cmd")
    assert find_on_windows("./mvn") == str(tmp_path / "project" / "mvn.cmd")


@pytest.mark.integration
@pytest.mark.parametrize("command", ["./gradlew", "npm"])
def test_the_same_command_runs_on_every_system(command: str) -> None:
    assert ProcessTree([command, "test"], os.environ).wait() == 7
