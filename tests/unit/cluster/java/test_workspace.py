"""Tests for platform-specific behavior. Python stands in for the JVM, so these tests also run on Windows."""

import os
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest

from kafkalab.cluster.java.runtime import JavaRuntime
from kafkalab.cluster.java.workspace import JavaWorkspace
from tests.support.waiting import wait_for

HOLDS_A_FILE = "import os, time; file = open('held', 'w'); os.write(1, os.fsencode(os.getcwd() + chr(10))); time.sleep(300)"
OWNER = f"""
import sys
from kafkalab.cluster.java.workspace import JavaWorkspace
workspace = JavaWorkspace()
tree = workspace.launch([sys.executable, "-I", "-c", {HOLDS_A_FILE!r}], 1, str(workspace.folder))
print(flush=True)
workspace.wait(tree)
"""


def test_the_class_path_is_one_word_with_the_systems_separator() -> None:
    jars = [Path("Program Files", "a.jar").absolute(), Path("한글", "b.jar").absolute()]
    command = JavaRuntime("java", 17).command(jars, "Main", ["a b"], Path())
    assert command[-4] == "-cp" and [*map(Path, command[-3].split(os.pathsep))] == jars and command[-2:] == ["Main", "a b"]


@pytest.mark.integration
def test_a_killed_program_leaves_no_directory() -> None:
    read_end, write_end = os.pipe()
    with closing(JavaWorkspace()) as workspace, open(read_end, "rb") as output:
        tree = workspace.launch([sys.executable, "-I", "-c", HOLDS_A_FILE], write_end, str(workspace.folder))
        os.close(write_end)
        assert output.readline()
        tree.kill()
        assert workspace.wait(tree) != 0 and output.read() == b""
    assert not workspace.folder.exists()


@pytest.mark.integration
def test_program_and_directory_go_when_their_owner_is_killed() -> None:
    with subprocess.Popen([sys.executable, "-c", OWNER], stdout=subprocess.PIPE, text=True) as owner:
        assert owner.stdout is not None
        # The empty line signals that the owner has registered the process with its reaper.
        folder = max(owner.stdout.readline().strip() for _ in range(2))
        assert Path(folder, "held").exists()
        owner.kill()
        assert owner.stdout.read() == "", "the pipe ends with the program"
    wait_for(lambda: not Path(folder).exists(), "the end of the folder")
