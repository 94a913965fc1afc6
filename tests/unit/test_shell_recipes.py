"""Tests that the manual's shell examples stop at a failed command, keep the environment private, and leave no process behind.

Each example runs under ``set -e`` with fake programs, once for every command that can fail.
"""

import os
import re
import shutil
import signal
import subprocess
from contextlib import suppress
from pathlib import Path

import pytest
from markdown_it import MarkdownIt

from tests.support.waiting import WAIT_S

pytestmark = pytest.mark.skipif(os.name == "nt", reason="the examples need a POSIX shell")

ROOT = Path(__file__).parents[2]
SHELLS = [path for name in ("bash", "dash", "zsh") if (path := shutil.which(name))]
SECRET = "made-up-secret"
BLOCKS = {
    f"{page.name}:{block.map[0] + 1}": block.content
    for page in [ROOT / "README.md", *sorted((ROOT / "resources" / "manual").glob("*.md"))]
    for block in MarkdownIt().parse(page.read_text(encoding="utf-8"))
    if block.type == "fence" and block.info in ("sh", "bash", "shell")
}
# A plain list of commands cannot hide a failure from set -e.
RECIPES = {place: script for place, script in BLOCKS.items() if re.search(r"\$\(|[`|&;]", script)}
FAKE_PROGRAM = """#!/bin/sh
call="${0##*/} $*"
case "$SCRIPT" in *"$call &"[!\\&]*) exec "$SLEEP" 600 ;; esac
echo "$call" >> "$CALLS"
[ "$call" != "$FAILING" ] && echo NAME=value
"""


def run(shell: str, script: str, directory: Path, failing: str = "") -> tuple[int, str]:
    """Return the script's exit status and output. Raise ``TimeoutExpired`` if it leaves a process running."""
    environment = {
        "PATH": str(directory),
        "SCRIPT": script,
        "SLEEP": shutil.which("sleep"),
        "CALLS": str(directory / "calls.log"),
        "FAILING": failing,
        "DEPLOY_KEY": SECRET,
    }
    options = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True, "start_new_session": True}
    with subprocess.Popen([shell, "-ec", script], cwd=directory / "work", env=environment, **options) as process:
        try:
            output = process.communicate(timeout=WAIT_S)[0]
        except subprocess.TimeoutExpired:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            raise
    return process.returncode, output


def hidden_failures(shell: str, script: str, directory: Path) -> list[str]:
    """Return the commands whose failure the script ignores, or after which it prints the environment."""
    (directory / "work").mkdir()
    fake = directory / "fake program"
    fake.write_text(FAKE_PROGRAM, encoding="utf-8")
    fake.chmod(0o700)
    for word in set(re.findall(r"[a-z][\w.-]*", script)):
        (directory / word).symlink_to(fake)
    for word in set(re.findall(r"(?<!\S)\./([\w.-]+)", script)):
        (directory / "work" / word).symlink_to(fake)
    status, output = run(shell, script, directory)
    assert status == 0, output
    calls = (directory / "calls.log").read_text(encoding="utf-8").splitlines()
    assert calls
    outcomes = {call: run(shell, script, directory, call) for call in calls}
    return [call.strip() for call, (status, output) in outcomes.items() if status == 0 or SECRET in output]


@pytest.mark.integration
@pytest.mark.parametrize("shell", SHELLS, ids=os.path.basename)
@pytest.mark.parametrize("place", RECIPES)
def test_a_recipe_fails_if_any_of_its_commands_fails(place: str, shell: str, tmp_path: Path) -> None:
    assert hidden_failures(shell, RECIPES[place], tmp_path) == []


@pytest.mark.integration
@pytest.mark.parametrize("script", ["export $(first)", 'eval "$(first)"', "first | second", "second $(first)", "first && second; third"])
def test_hidden_failures_are_detected(script: str, tmp_path: Path) -> None:
    assert hidden_failures(SHELLS[0], script, tmp_path) == ["first"]


def test_curl_reports_errors_of_the_control_api_and_has_a_deadline() -> None:
    calls = [line for script in BLOCKS.values() for line in script.splitlines() if "curl " in line and "KAFKALAB_URL" in line]
    assert calls and [call for call in calls if "--fail" not in call or "--max-time" not in call] == []
