"""Tests that the commands in each release's documentation still give the exit status that they gave in that release."""

import sys

import pytest
import typer

from kafkalab.cli.tools.frame.errors import UsageError
from tests.support.released_commands.documented import commands_in, released_commands
from tests.support.released_commands.parsing import parse_command
from tests.support.released_commands.running import TIMEOUT_S, run_command
from tests.support.released_commands.treatments import treatment_of

RELEASED = released_commands()
QUICK = ("kafkalab format", "kafkalab dump-log", "kafkalab import orders.csv --dry-run")


def test_every_released_command_is_still_parsed():
    for released in RELEASED:
        try:
            parse_command(released.command)
        except Exception as error:
            pytest.fail(f"{released}: {error!r}")


def test_parsing_notices_a_removed_option(capsys):
    with pytest.raises(typer.Exit):
        parse_command("kafkalab app --removed")
    with pytest.raises(typer.Exit):
        parse_command("kafkalab compose override --removed")
    assert capsys.readouterr().err.count("No such option: --removed") == 2
    with pytest.raises(UsageError):
        parse_command("kafka-topics.sh --bootstrap-server localhost:9092 --list --removed")


def test_a_command_has_either_a_status_or_a_reason_why_it_is_not_run():
    assert [released for released in RELEASED if (released.status is None) != bool(treatment_of(released.command).why_not_run)] == []


@pytest.mark.integration
@pytest.mark.skipif(sys.platform == "win32", reason="The documented commands are written for a POSIX shell")
@pytest.mark.timeout(TIMEOUT_S)
@pytest.mark.parametrize(
    "released",
    [
        pytest.param(released, id=released.command, marks=() if released.command.startswith(QUICK) else pytest.mark.thorough)
        for released in RELEASED
        if released.status is not None
    ],
)
def test_a_released_command_keeps_its_exit_status(released, tmp_path):
    status, output = run_command(released.command, tmp_path)
    assert status == released.status, output


def test_commands_are_found_in_code_blocks():
    page = """
kafkalab prose
```sh
LANGUAGE=ko kafkalab app   # A comment
seq 3 | kafka-console-producer.sh --topic 'a | b' \\
    --sync > log
export $(kafkalab ctl env)
kafkalab format -t $(kafkalab random-uuid) &
docker run kafkalab
```
```console
$ kafkalab ps | head
kafkalab output
```
```yaml
- run: kafkalab exec -- mvn test
```
"""
    assert commands_in(page) == [
        "kafkalab app",
        "kafka-console-producer.sh --topic 'a | b' --sync",
        "kafkalab ctl env",
        "kafkalab format -t $(kafkalab random-uuid)",
        "kafkalab ps",
        "kafkalab exec -- mvn test",
    ]
