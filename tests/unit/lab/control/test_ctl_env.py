"""Tests ``kafkalab ctl env`` in real shells, when it succeeds and when it fails."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from typer.testing import CliRunner

from kafkalab import Lab
from kafkalab.cli import control
from kafkalab.cli.control import ENV_FAILED
from kafkalab.cli.main import commands
from kafkalab.cluster.runs.environment import DEFAULT_TEMPLATES
from kafkalab.lab.control.discovery import DIRECTORY_VARIABLE
from kafkalab.testing.environment import variables_of
from tests.support.waiting import WAIT_S

SHELLS = [path for name in ("bash", "dash", "zsh") if (path := shutil.which(name))]
SECRET = "made-up-secret"
needs_shell = pytest.mark.skipif(os.name == "nt", reason="needs a POSIX shell")
in_every_shell = pytest.mark.parametrize("shell", SHELLS, ids=os.path.basename)


@pytest.fixture
def run_script(tmp_path):
    def run(shell, script, **variables):
        path = os.pathsep.join([str(Path(sys.executable).parent), os.defpath])
        environment = {**os.environ, "PATH": path, DIRECTORY_VARIABLE: str(tmp_path / "labs"), "DEPLOY_KEY": SECRET, **variables}
        return subprocess.run([shell, "-ec", script], cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=2 * WAIT_S)

    return run


@pytest.mark.integration
@needs_shell
@in_every_shell
@pytest.mark.parametrize("line", ["export $({})", 'export "$({})"', 'eval "$({})"', 'eval "export $({})"', "export $({} | xargs)"])
def test_a_script_that_uses_the_output_of_a_failure_stops_and_lists_nothing(run_script, shell, line):
    done = run_script(shell, line.format(f"echo {ENV_FAILED}") + "\necho continued")
    assert done.returncode and not done.stdout and SECRET not in done.stderr


@pytest.mark.integration
@needs_shell
def test_a_failure_is_marked_in_a_pipe_but_not_in_a_file(run_script, tmp_path):
    done = run_script(SHELLS[0], "kafkalab ctl env >> github_env || echo $?\nexport $(kafkalab ctl env)\necho continued")
    assert done.returncode and done.stdout == "1\n" and SECRET not in done.stderr
    assert (tmp_path / "github_env").read_text(encoding="utf-8") == ""


@pytest.mark.parametrize(
    ("line", "status", "is_marked"),
    [
        ("env", 1, True),
        ("env --export", 1, True),
        ("--lab ci --wait=0 env", 1, True),
        ("--wait soon env", 2, True),
        ("--wait env", 2, True),
        ("--lab env", 2, True),
        ("env --lab", 2, True),
        ("--lap ci env", 2, True),
        ("env extra", 2, True),
        ("env --json", 1, False),
        ("env --json --export", 2, False),
        ("describe --export", 2, False),
        ("--lab=ci ledger env", 1, False),
        ("env --help", 0, False),
    ],
)
@pytest.mark.integration
def test_every_failure_of_env_is_marked(line, status, is_marked, tmp_path, monkeypatch):
    monkeypatch.setattr(control, "_is_stdout_piped", lambda: True)
    result = CliRunner().invoke(commands, f"ctl {line}", env={DIRECTORY_VARIABLE: str(tmp_path)})
    assert (result.exit_code, result.stdout == f"{ENV_FAILED}\n") == (status, is_marked)


@pytest.mark.integration
@needs_shell
@in_every_shell
@pytest.mark.parametrize(("options", "line"), [("", "export $(cat output)"), ("--export", 'eval "$(cat output)"')])
def test_the_variables_reach_child_processes(lab, run_script, shell, options, line, tmp_path):
    (tmp_path / "output").write_text(CliRunner().invoke(commands, f"ctl env {options}", env=variables_of(lab, {})).stdout, encoding="utf-8")
    done = run_script(shell, f"{line}\nfor name in KAFKA_BOOTSTRAP_SERVERS KAFKALAB_URL KAFKALAB_TOKEN; do printenv $name; done")
    assert done.stdout.split() == [lab.bootstrap_servers, lab.control_url, lab.control_token]


@pytest.mark.integration
def test_the_addresses_of_services_are_printed_without_their_credentials():
    with Lab(brokers=1, controllers=1, combined=True, secure=True, schema_registry=True, control=True) as lab:
        of_run = variables_of(lab, DEFAULT_TEMPLATES)
        printed = json.loads(CliRunner().invoke(commands, "ctl env --json", env=of_run).stdout)
    assert "SCHEMA_REGISTRY_BASIC_AUTH_USER_INFO" in of_run
    assert printed == {name: of_run[name] for name in ("KAFKA_BOOTSTRAP_SERVERS", "KAFKALAB_URL", "KAFKALAB_TOKEN", "SCHEMA_REGISTRY_URL")}


@needs_shell
@pytest.mark.thorough
@pytest.mark.parametrize(("tests", "status"), [("kafkalab ctl kill 2", 0), ("(exit 7)", 7)])
def test_the_background_recipe_keeps_the_exit_status_and_stops_its_cluster(run_script, tests, status):
    page = (Path(__file__).parents[4] / "resources" / "manual" / "test-in-ci.md").read_text(encoding="utf-8")
    (script,) = (block for block in re.findall(r"```sh\n(.*?)```", page, re.DOTALL) if "kafkalab serve" in block)
    # The cluster inherits the script's output, so this returns only after the cluster has exited.
    done = run_script(SHELLS[0], script.replace("mvn test", tests))
    assert done.returncode == status, done.stderr


def test_the_help_shows_the_recipe(snapshot):
    assert CliRunner().invoke(commands, "ctl help env").stdout == snapshot
