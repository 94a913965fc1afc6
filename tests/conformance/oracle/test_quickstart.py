"""Tests for Kafka Connect and the word count demo. They run Kafka's quickstart with KafkaLab's scripts, and check that a lab's Connect
worker recovers from a kill.

The files in ``config`` match Kafka's distribution, except that they use free ports and a temporary directory. ``libs`` contains the
required jars from that distribution.
"""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cli.tools.launchers import write_launchers
from tests.support.apache.connect_jars import fill_libs, provide_jars
from tests.support.ports import free_port
from tests.support.waiting import wait_for

PATIENCE_S = 400
# A test process that runs in the background ignores SIGINT, and its child processes would inherit that setting.
ON_TERMINAL = """
import fcntl, os, signal, sys, termios
fcntl.ioctl(0, termios.TIOCSCTTY, 0)
signal.signal(signal.SIGINT, signal.SIG_DFL)
os.execlp("sh", "sh", "-c", sys.argv[1])
"""
pytestmark = [pytest.mark.needs_java, pytest.mark.timeout(3 * PATIENCE_S)]


def run(line: str) -> str:
    return subprocess.run(line, shell=True, check=True, stdout=subprocess.PIPE, text=True).stdout


@contextmanager
def terminal(line: str, status: int) -> Iterator[None]:
    """Run a command in its own terminal, and send Ctrl+C when the block exits."""
    keys, tty = os.openpty()
    with subprocess.Popen([sys.executable, "-c", ON_TERMINAL, f"exec {line}"], stdin=tty, start_new_session=True) as process:
        try:
            yield
        finally:
            os.write(keys, b"\x03")
    os.close(keys)
    os.close(tty)
    assert process.returncode == status


def wait_for_lines(file: str, lines: list[str]) -> None:
    wait_for(
        lambda: os.path.exists(file) and Path(file).read_text(encoding="utf-8").splitlines() == lines, f"{lines} in {file}", PATIENCE_S
    )


def test_kafkas_quickstart_runs_to_its_last_line(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    write_launchers(tmp_path / "bin")
    fill_libs(tmp_path)
    monkeypatch.setenv("KAFKALAB_KAFKA_HOME", str(tmp_path))
    broker, controller = (f"localhost:{free_port()}" for _ in range(2))
    converters = [f"{part}.converter=org.apache.kafka.connect.json.JsonConverter" for part in ("key", "value")]
    files = {
        "server": [
            *("process.roles=broker,controller", "node.id=1", f"controller.quorum.bootstrap.servers={controller}"),
            *(f"listeners=PLAINTEXT://{broker},CONTROLLER://{controller}", "controller.listener.names=CONTROLLER"),
            *("log.dirs=logs", "offsets.topic.replication.factor=1"),
        ],
        "connect-standalone": [
            *(f"bootstrap.servers={broker}", *converters, "offset.storage.file.filename=connect.offsets"),
            *("offset.flush.interval.ms=10000", f"listeners=http://127.0.0.1:{free_port()}"),
        ],
        "connect-file-source": ["name=local-file-source", "connector.class=FileStreamSource", "file=test.txt", "topic=connect-test"],
        "connect-file-sink": ["name=local-file-sink", "connector.class=FileStreamSink", "file=test.sink.txt", "topics=connect-test"],
        "streams": [f"bootstrap.servers={broker}", "state.dir=state"],
    }
    os.mkdir("config")
    for name, lines in files.items():
        Path(f"config/{name}.properties").write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")
    at = f"--bootstrap-server {broker}"
    consume = f"bin/kafka-console-consumer.sh {at} --from-beginning --timeout-ms {PATIENCE_S * 1000}"

    run('bin/kafka-storage.sh format --standalone -t "$(bin/kafka-storage.sh random-uuid)" -c config/server.properties')
    with terminal("bin/kafka-server-start.sh config/server.properties", 0):
        run(f"bin/kafka-topics.sh --create --topic quickstart-events {at}")
        assert "PartitionCount: 1" in run(f"bin/kafka-topics.sh --describe --topic quickstart-events {at}")
        run(f"echo This is my first event | bin/kafka-console-producer.sh --topic quickstart-events {at}")
        assert run(f"{consume} --topic quickstart-events --max-messages 1") == "This is my first event\n"

        run('echo "plugin.path=libs/connect-file-4.4.0.jar" >> config/connect-standalone.properties')
        run(r"printf 'foo\nbar\n' > test.txt")
        configs = " ".join(f"config/connect-{name}.properties" for name in ("standalone", "file-source", "file-sink"))
        with terminal(f"bin/connect-standalone.sh {configs}", 130):
            wait_for_lines("test.sink.txt", ["foo", "bar"])
            records = run(f"{consume} --topic connect-test --max-messages 2").splitlines()
            assert json.loads(records[0]) == {"schema": {"type": "string", "optional": False}, "payload": "foo"}
            run('echo "Another line" >> test.txt')
            wait_for_lines("test.sink.txt", ["foo", "bar", "Another line"])

        run(f"bin/kafka-topics.sh --create {at} --topic streams-plaintext-input")
        run(f"bin/kafka-topics.sh --create {at} --topic streams-wordcount-output --config cleanup.policy=compact")
        demo = "org.apache.kafka.streams.examples.wordcount.WordCountDemo"
        with terminal(f"bin/kafka-run-class.sh {demo} config/streams.properties", 130):
            run(f"echo hello kafka hello | bin/kafka-console-producer.sh {at} --topic streams-plaintext-input")
            longs = "value.deserializer=org.apache.kafka.common.serialization.LongDeserializer"
            shown = f"--formatter-property print.key=true --formatter-property {longs}"
            assert run(f"{consume} --topic streams-wordcount-output --max-messages 3 {shown}") == "hello\t1\nkafka\t1\nhello\t2\n"


def test_a_killed_worker_of_a_secure_lab_continues_with_its_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    provide_jars(JavaKind.CONNECT)
    os.mkdir("plugins")
    Path("in.txt").write_text("one\n", encoding="utf-8")
    with Lab(brokers=1, controllers=1, secure=True) as lab:
        worker = lab.start_connect(plugins="plugins", timeout=PATIENCE_S)
        lab.create_connector("in", {"connector.class": "FileStreamSource", "file": "in.txt", "topic": "lines"}, timeout=PATIENCE_S)
        lab.create_connector("out", {"connector.class": "FileStreamSink", "file": "out.txt", "topics": "lines"}, timeout=PATIENCE_S)
        wait_for_lines("out.txt", ["one"])
        lab.kill_java(worker.name)
        run("echo two >> in.txt")
        assert lab.restart_java(worker.name, PATIENCE_S).url == worker.url
        # Connect provides at-least-once delivery, so the first line may be duplicated.
        wait_for(lambda: Path("out.txt").read_text(encoding="utf-8").endswith("one\ntwo\n"), "the second line", PATIENCE_S)
