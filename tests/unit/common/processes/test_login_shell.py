"""Tests for the environment after a desktop start, with real shells."""

import os
import shutil
import subprocess
import sys

import pytest

from kafkalab.cluster.containers.compose.cluster import read_compose
from kafkalab.cluster.containers.docker.docker_cli import query
from kafkalab.cluster.java.runtime import user_options
from kafkalab.cluster.java.workspace import JavaWorkspace
from kafkalab.cluster.processes.child_process import python_environment
from kafkalab.common.processes import login_shell
from kafkalab.common.processes.login_shell import login_environment, note_app_start, tool_environment
from kafkalab.common.processes.variables import SHELL_VARIABLE
from kafkalab.ui.bridge.editors import find_program
from kafkalab.ui.bridge.user_environment import user_environment
from tests.support.waiting import WAIT_S

pytestmark = [pytest.mark.integration, pytest.mark.skipif(sys.platform == "win32", reason="Windows has no login shell")]

PROFILES = {"bash": ".bash_profile", "zsh": ".zshrc"}
NOISY_PROFILE = r"""
printf 'Welcome\nJAVA_HOME=/printed\n\0PATH=/printed\0'
echo complaint >&2
read reply
trap 'echo JAVA_HOME=/goodbye' EXIT
set -o noclobber
exec > "$HOME/session.log"
cd /
export JAVA_HOME='/opt/my jdk' EMPTY= QT_STYLE=mine LATIN=$'caf\xe9'
export CERTIFICATE='first
PATH=/second
'
export PATH=/opt/tools:/usr/bin:/bin
unset UNWANTED
"""


@pytest.fixture(params=PROFILES)
def profile(request, tmp_path, monkeypatch):
    """The profile of a user who has started the app from the desktop."""
    shell = shutil.which(request.param)
    if shell is None:
        pytest.skip(f"needs {request.param}")
    monkeypatch.setenv("SHELL", shell)
    monkeypatch.setenv(SHELL_VARIABLE, "")
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("ZDOTDIR", str(tmp_path))
    monkeypatch.setenv("PATH", "/desktop")
    monkeypatch.setenv("JAVA_HOME", "/desktop")
    monkeypatch.setattr(os, "isatty", lambda descriptor: False)
    monkeypatch.setattr(login_shell, "SHELL_TIMEOUT_S", WAIT_S)
    note_app_start()
    yield tmp_path / PROFILES[request.param]
    login_environment.cache_clear()


def script(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{text}\n", encoding="utf-8")
    path.chmod(0o755)
    return str(path)


def test_a_program_gets_what_the_profile_exports_whatever_it_prints(profile, monkeypatch):
    monkeypatch.setenv("UNWANTED", "1")
    monkeypatch.setenv("QT_SCALE_FACTOR", "2")
    monkeypatch.setenv("spring.profiles.active", "dev")
    profile.write_text(NOISY_PROFILE, encoding="utf-8")
    expected = {
        "JAVA_HOME": "/opt/my jdk",
        "PATH": "/desktop:/opt/tools:/usr/bin:/bin",
        "CERTIFICATE": "first\nPATH=/second\n",
        "EMPTY": "",
        "LATIN": os.fsdecode(b"caf\xe9"),
        "QT_STYLE": "mine",
        "spring.profiles.active": "dev",
        **dict.fromkeys(["UNWANTED", "QT_SCALE_FACTOR", "PWD", SHELL_VARIABLE]),
    }
    environment = user_environment()
    assert {name: environment.get(name) for name in expected} == expected
    assert os.environ["JAVA_HOME"] == "/desktop"


def test_a_start_from_a_terminal_keeps_its_environment(profile, monkeypatch):
    profile.write_text("export JAVA_HOME=/profile", encoding="utf-8")
    monkeypatch.delenv(SHELL_VARIABLE)
    monkeypatch.setattr(os, "isatty", lambda descriptor: True)
    note_app_start()
    assert user_environment()["JAVA_HOME"] == "/desktop"
    assert tool_environment()["JAVA_HOME"] == "/desktop"


def test_a_headless_cluster_keeps_its_environment(profile, monkeypatch):
    profile.write_text("export JAVA_HOME=/profile", encoding="utf-8")
    monkeypatch.delenv(SHELL_VARIABLE)
    assert tool_environment()["JAVA_HOME"] == "/desktop"


@pytest.mark.expects_warnings
@pytest.mark.parametrize("ending", ["exit 1", "exec /bin/sh", "/bin/sleep 3600"])
def test_a_profile_that_does_not_finish_is_ignored(profile, ending, monkeypatch, caplog):
    monkeypatch.setattr(login_shell, "SHELL_TIMEOUT_S", 0.5)
    profile.write_text(f"export JAVA_HOME=/profile\n{ending}\n", encoding="utf-8")
    assert user_environment()["JAVA_HOME"] == "/desktop"
    assert "login shell" in caplog.text


def test_a_child_of_the_app_finds_the_profiles_java(profile, tmp_path):
    java = script(tmp_path / "jdk/bin/java", r'echo "openjdk version \"$JDK_VERSION\""')
    profile.write_text('export JAVA_HOME="$HOME/jdk" JDK_VERSION=21', encoding="utf-8")
    code = "from kafkalab.cluster.java.runtime import find_java; print(find_java().path)"
    assert subprocess.check_output([sys.executable, "-c", code], env=python_environment(), text=True).strip() == java


def test_a_jvm_gets_the_profiles_options_and_variables(profile, tmp_path):
    profile.write_text("export KAFKA_HEAP_OPTS=-Xmx1g STATUS=7", encoding="utf-8")
    assert "-Xmx1g" in user_options()
    workspace = JavaWorkspace()
    try:
        assert workspace.wait(workspace.launch([script(tmp_path / "java", "exit $STATUS")])) == 7
    finally:
        workspace.close()


def test_docker_and_editors_come_from_the_profiles_path(profile, tmp_path):
    script(tmp_path / "tools/docker", 'echo "$DOCKER_CONTEXT"')
    editor = script(tmp_path / "tools/code", "")
    profile.write_text('export PATH="$HOME/tools" DOCKER_CONTEXT=colima', encoding="utf-8")
    assert query("--version").strip() == "colima"
    assert find_program("code") == editor


def test_a_compose_file_is_read_with_the_variables_that_docker_gets(profile, tmp_path):
    profile.write_text("export PARTITIONS=9", encoding="utf-8")
    path = tmp_path / "compose.yaml"
    path.write_text(
        "services:\n  kafka:\n    image: apache/kafka\n    environment:\n      KAFKA_NUM_PARTITIONS: ${PARTITIONS:-2}\n", encoding="utf-8"
    )
    assert read_compose([path]).options.config["num.partitions"] == "9"
