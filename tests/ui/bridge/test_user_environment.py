"""Tests for the environment of a command that the app runs."""

import os
import sys
from pathlib import Path

import pytest

import kafkalab
from kafkalab.common.processes.variables import without_own_variables
from kafkalab.common.processes.virtual_environment import in_project
from kafkalab.ui.bridge.user_environment import executable_of

SCRIPTS = "Scripts" if sys.platform == "win32" else "bin"
SUFFIX = ".exe" if sys.platform == "win32" else ""


def executable(path: Path, text: str = "") -> Path:
    path = path.with_name(path.name + SUFFIX)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    path.chmod(0o755)
    return path


@pytest.fixture
def own_venv(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(sys, "prefix", str(tmp_path / "kafkalab"))
    return tmp_path / "kafkalab"


def test_the_apps_own_python_and_qt_are_left_out(own_venv: Path) -> None:
    inherited = {
        "PATH": os.pathsep.join([str(own_venv / SCRIPTS), "tools"]),
        "PYTHONPATH": os.pathsep.join([str(Path(kafkalab.__file__).parents[1]), "src"]),
        "QT_SCALE_FACTOR": "1.5",
        "JAVA_HOME": "jdk",
    }
    assert without_own_variables(inherited) == {"PATH": "tools", "PYTHONPATH": "src", "JAVA_HOME": "jdk"}


def test_an_activated_environment_is_kept(own_venv: Path) -> None:
    inherited = {"PATH": str(own_venv / SCRIPTS), "VIRTUAL_ENV": str(own_venv)}
    assert without_own_variables(inherited) == inherited


def test_python_means_the_projects_virtual_environment(tmp_path: Path) -> None:
    system = executable(tmp_path / "system" / "python")
    own = executable(tmp_path / ".venv" / SCRIPTS / "python")
    (tmp_path / ".venv" / "pyvenv.cfg").touch()
    assert executable_of("python", str(tmp_path), in_project({"PATH": str(system.parent)}, str(tmp_path))) == str(own)


def test_a_relative_path_starts_in_the_working_directory(tmp_path: Path) -> None:
    wrapper = executable(tmp_path / "gradlew")
    assert executable_of("./gradlew", str(tmp_path), {}) == str(wrapper)


@pytest.mark.parametrize("program", ["pyton", "main.py"])
def test_a_command_that_cannot_run_is_explained(program: str, tmp_path: Path, snapshot: object) -> None:
    (tmp_path / "main.py").touch()
    with pytest.raises(ValueError, match=program) as error:
        executable_of(program, str(tmp_path), {})
    assert str(error.value) == snapshot
