"""Tests for turning the app's saved commands into a Procfile."""

import pytest

from kafkalab.analysis.remembered import RememberedRun
from kafkalab.cluster.project.procfile import read_procfile
from kafkalab.cluster.project.writing import procfile_of
from kafkalab.common.processes.shell import shell_command


def line_of(root, command, directory=".", variables=()):
    spec = RememberedRun(name="web", command=tuple(command), directory=str(root / directory), variables=tuple(variables))
    return procfile_of([spec], {}, root).text.removeprefix("web: ").removesuffix("\n")


@pytest.mark.parametrize(
    ("command", "directory", "line"),
    [
        (["python", "main.py"], ".", "python main.py"),
        (["npm", "start"], "check out", "cd 'check out' && npm start"),
        (["serve", "--title", "$5 & up"], ".", "serve --title '$5 & up'"),
        (["serve", "--brokers={bootstrap}"], ".", "serve --brokers=$KAFKA_BOOTSTRAP_SERVERS"),
        (["serve", "kafka://{bootstrap}x"], ".", "serve kafka://${KAFKA_BOOTSTRAP_SERVERS}x"),
        (shell_command("make | tee log"), ".", "make | tee log"),
    ],
)
def test_a_command_becomes_a_line(tmp_path, command, directory, line):
    assert line_of(tmp_path, command, directory) == line


def test_paths_in_the_project_become_relative(tmp_path):
    command = [str(tmp_path / "gradlew"), "--settings", str(tmp_path / "billing" / "local.gradle")]
    assert line_of(tmp_path, command, "billing") == "cd billing && ../gradlew --settings local.gradle"


VARIABLES = (("BROKERS", "{bootstrap}"), ("API_KEY", "hunter2"), ("URL", "kafka://user:hunter2@{bootstrap}"))


def test_only_the_address_is_written(tmp_path):
    assert line_of(tmp_path, ["serve"], variables=VARIABLES) == "BROKERS=$KAFKA_BOOTSTRAP_SERVERS serve"


def test_the_other_variables_are_named(tmp_path):
    spec = RememberedRun(command=("serve",), directory=str(tmp_path), variables=VARIABLES)
    assert procfile_of([spec], {}, tmp_path).left_out == ("API_KEY", "URL")


def test_every_name_is_valid_and_used_once(tmp_path):
    labels = {"a": "manage billing", "b": "manage.billing", "c": "release", "d": "…"}
    commands = [RememberedRun(application=name, command=("serve",), directory=str(tmp_path)) for name in labels]
    (tmp_path / "Procfile").write_text(procfile_of(commands, labels, tmp_path).text, encoding="utf-8")
    names = [service.name for service in read_procfile(tmp_path).services]
    assert names == ["manage-billing", "manage-billing-2", "release-2", "service"]


def test_an_open_project_keeps_its_release_command(tmp_path):
    spec = RememberedRun(name="release", command=shell_command("make seed"), directory=str(tmp_path))
    assert procfile_of([spec], {}, tmp_path).text == "release: make seed\n"
