"""Tests for ``kafkalab exec`` as a subprocess, with commands that print what they were given."""

import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from typer.testing import CliRunner

from kafkalab.cli.main import commands
from tests.support.processes import has_ended
from tests.support.waiting import WAIT_S, wait_for

REPORTS = """
import json, os, subprocess, sys
from confluent_kafka import Consumer, Producer, TopicPartition
topics = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}).list_topics(timeout=60).topics
consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "group.id": "billing", "client.id": "reader"})
consumer.subscribe(["ordres"])
consumer.poll(60)
consumer.committed([TopicPartition("orders", 0)], 60)
consumer.close()
left = subprocess.Popen([sys.executable, "-S", "-c", "import time; time.sleep(100)"])
print(json.dumps([input(), len(topics["orders"].partitions), sys.argv[1], os.environ["A"], os.environ["B"], left.pid]))
sys.exit(7)
"""
LISTS_TOPICS = """
import os
from confluent_kafka import Producer
print(*Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}).list_topics(timeout=60).topics)
"""
WAITS = """
import os, signal, socket, sys, time
def leave(number, frame):
    socket.create_connection(os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(":")).close()
    sys.exit(number)
signal.signal(signal.SIGTERM, leave)
print(os.getpid(), flush=True)
for _ in range(2000):
    time.sleep(0.05)
"""


@contextmanager
def executing(folder: Path, script: str, *options: str) -> Iterator[subprocess.Popen[str]]:
    command = [sys.executable, "-m", "kafkalab", "exec", *options, "--", sys.executable, "-c", script, "--to={bootstrap}"]
    pipe = subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, text=True, env={**os.environ, "TMPDIR": str(folder)}) as process:
        try:
            yield process
        finally:
            process.kill()


@pytest.mark.integration
def test_the_command_has_a_cluster_and_leaves_nothing(tmp_path: Path) -> None:
    with executing(tmp_path, REPORTS, "--topic", "orders:3", "-e", "A", "-e", 'B={"url": "{host}:{port}"}') as process:
        out, err = process.communicate("typed\n", WAIT_S)
    assert process.returncode == 7, err
    assert "(reader) in group billing requested topic ordres, which does not exist. Did you mean orders?" in err
    assert "[unknown-topic]" in err and "kafkalab exec: summary\n" in err
    typed, partitions, argument, servers, templated, left = json.loads(out)
    assert (typed, partitions, argument, json.loads(templated)) == ("typed", 3, f"--to={servers}", {"url": servers})
    assert not list(tmp_path.iterdir())
    wait_for(lambda: has_ended(left), "the command's child has ended")


@pytest.mark.integration
def test_an_inherited_variable_reaches_another_cluster_only_if_it_is_asked_for(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    names = ["KAFKA_BOOTSTRAP_SERVERS", "SPRING_KAFKA_BOOTSTRAP_SERVERS", "SOURCE_BOOTSTRAP_SERVERS"]
    for name in names:
        monkeypatch.setenv(name, "production.invalid:9092")
    script = f"import os; print(*(os.environ[name] for name in {names}))"
    with executing(tmp_path, script, "--env", "SOURCE_BOOTSTRAP_SERVERS=staging.invalid:9092") as process:
        out, err = process.communicate(timeout=WAIT_S)
    own, spring, source = out.split()
    assert "invalid" not in own
    assert (spring, source) == (own, "staging.invalid:9092")
    assert [name for name in names[1:] if name in err] == ["SPRING_KAFKA_BOOTSTRAP_SERVERS"]


@pytest.mark.integration
@pytest.mark.parametrize(("options", "expected"), [((), "kafkalab exec: no application connected"), (("--quiet",), "")])
def test_quiet_hides_the_summary(tmp_path: Path, options: tuple[str, ...], expected: str) -> None:
    with executing(tmp_path, "pass", *options) as process:
        out, err = process.communicate(timeout=WAIT_S)
    assert (process.returncode, out, err.partition(".")[0]) == (0, "", expected)


@pytest.mark.integration
@pytest.mark.parametrize(("options", "is_reported"), [((), True), (("--no-read-output",), False)])
def test_an_exception_is_reported_and_the_output_is_unchanged(tmp_path: Path, options: tuple[str, ...], is_reported: bool) -> None:
    with executing(tmp_path, "print('out'); {}['CHF']", *options) as process:
        out, err = process.communicate(timeout=WAIT_S)
    printed, _, summary = err.partition("kafkalab exec: no application connected")
    assert out == "out\n"
    assert printed.endswith("KeyError: 'CHF'\n")
    assert ("KeyError" in summary) is is_reported


@pytest.mark.thorough
@pytest.mark.skipif(sys.platform == "win32", reason="POSIX signals")
@pytest.mark.parametrize(("name", "status"), [("SIGTERM", 15), ("SIGKILL", -9)])
def test_a_signal_ends_everything(tmp_path: Path, name: str, status: int) -> None:
    with executing(tmp_path, WAITS) as process:
        pid = int(process.stdout.readline())
        assert list(tmp_path.iterdir())
        process.send_signal(getattr(signal, name))
        assert process.wait(WAIT_S) == status
        wait_for(lambda: has_ended(pid) and not list(tmp_path.iterdir()), "the command and the folder are gone")


@pytest.mark.parametrize(
    ("arguments", "status", "message"),
    [
        (["--", "make test"], 127, "does not run in a shell"),
        (["--topic", "orders:many", "--", sys.executable], 2, "such as orders:3"),
        (["--env", "A,B", "--", sys.executable], 2, "Invalid variable"),
        (["--config", "num.partition=1", "--", sys.executable], 2, "num.partitions"),
    ],
)
def test_errors_are_named_before_a_cluster_starts(arguments: list[str], status: int, message: str) -> None:
    done = CliRunner().invoke(commands, ["exec", *arguments])
    assert done.exit_code == status and message in done.output


@pytest.mark.integration
def test_in_fast_mode_the_command_finds_the_internal_topics(tmp_path):
    with executing(tmp_path, LISTS_TOPICS, "--fast") as process:
        out, err = process.communicate(timeout=WAIT_S)
    assert "__share_group_state" in out.split(), err
