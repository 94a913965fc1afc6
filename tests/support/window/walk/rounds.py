"""Runs one round of the walk in a child process and checks its output. Qt reads the scale factor only once per process."""

import json
import re
import subprocess
import sys
import tempfile
from typing import NamedTuple

from kafkalab.cluster.processes.child_process import python_environment

SCALES = ("1", "1.25", "0.8", "1.5", "1.1", "2", "1.75")
LANGUAGES = ("en", "en", "ko")
DIRECTORY_VARIABLES = (
    *("HOME", "USERPROFILE", "APPDATA", "LOCALAPPDATA", "TMPDIR", "TEMP", "TMP"),
    *("XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME", "XDG_STATE_HOME", "XDG_RUNTIME_DIR"),
)
STEP_PREFIX = "walk step "
STEPS_REPORTED = 8
_FAILURE = re.compile(r"Traceback \(most recent|Fatal Python error|Error calling Python override|^Timeout \(|^\w+Error: ", re.MULTILINE)


class Round(NamedTuple):
    seed: int
    steps: int
    is_zookeeper_mode: bool

    @property
    def scale(self) -> str:
        return SCALES[self.seed % len(SCALES)]

    @property
    def language(self) -> str:
        return LANGUAGES[self.seed % len(LANGUAGES)]


class Result(NamedTuple):
    summary: str
    problems: list[str]


def run_round(plan: Round) -> Result:
    with tempfile.TemporaryDirectory(prefix="walk") as home:
        environment = {
            **python_environment(),
            **dict.fromkeys(DIRECTORY_VARIABLES, home),
            "QT_QPA_PLATFORM": "offscreen",
            "QT_SCALE_FACTOR": plan.scale,
            "PYTHONIOENCODING": "utf-8",
        }
        command = [sys.executable, "-X", "faulthandler", "-m", "tests.support.window.walk.driver", home, json.dumps(plan)]
        # The node processes inherit the pipe, so their tracebacks are also captured, and this call does not return until they have exited.
        child = subprocess.run(command, cwd=home, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    return evaluate(plan, child.returncode, child.stdout.decode(errors="replace"))


def evaluate(plan: Round, status: int, output: str) -> Result:
    """Report each distinct failure once, with the steps that preceded it."""
    steps: list[str] = []
    failures: dict[str, str] = {}
    for section in f"start\n{output}".split(STEP_PREFIX):
        step, _, printed = section.partition("\n")
        steps.append(step)
        if found := _FAILURE.search(printed):
            failures.setdefault(printed[found.start() :], "\n".join([*steps[-STEPS_REPORTED:], printed]))
    problems, done = list(failures.values()), len(steps) - 1
    if status or done != plan.steps:
        problems.append(f"The app exited with status {status} after {done} of {plan.steps} steps. Its last output:\n{output[-1_000:]}")
    mode = "ZooKeeper" if plan.is_zookeeper_mode else "KRaft"
    tabs = {tab for step in steps for tab in re.findall(r"^\d+ \[(.*?)]", step)}
    summary = f"seed {plan.seed}, {mode}, scale {plan.scale}, {plan.language}: {done} steps on {len(tabs)} tabs, {len(problems)} problems"
    return Result(summary, problems)
