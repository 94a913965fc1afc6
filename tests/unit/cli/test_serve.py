"""Tests for using ``kafkalab serve`` from scripts: output, signals and exit status."""

import json
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.clients.wire import METADATA, Wire
from tests.support.ports import free_port
from tests.support.thorough import thorough
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

NODE = re.compile(r"NODE (controller|broker|broker,controller) (\d+) 127\.0\.0\.1:(\d+) pid=(\d+)")
READY = re.compile(r"READY bootstrap=([\d.:,]+) seconds=(\d+\.\d\d)")


def serve(*arguments: str) -> subprocess.Popen[str]:
    return subprocess.Popen(
        [sys.executable, "-m", "kafkalab", "serve", *arguments], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
    )


def until_ready(process: subprocess.Popen[str]) -> list[str]:
    assert process.stdout is not None
    lines = []
    for line in process.stdout:
        lines.append(line.rstrip("\n"))
        if line.startswith("READY"):
            return lines
    process.wait(60)
    assert process.stderr is not None
    raise AssertionError(f"never ready: {process.stderr.read()}")


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such signals")
@pytest.mark.parametrize("number", [signal.SIGTERM, thorough(signal.SIGINT)])
def test_serve_prints_its_nodes_and_stops_on_a_signal(number: int, tmp_path: Path) -> None:
    data_dir = tmp_path / "data"
    with serve("--port", "0", "--data-dir", str(data_dir)) as process:
        *nodes, ready = until_ready(process)
        found = [NODE.fullmatch(line) for line in nodes]
        assert [(match[1], match[2]) for match in found if match] == [
            ("controller", "101"),
            ("controller", "102"),
            ("controller", "103"),
            ("broker", "1"),
            ("broker", "2"),
            ("broker", "3"),
        ]
        assert {int(match[4]) for match in found if match} == {process.pid}
        match = READY.fullmatch(ready)
        assert match and match[1] == ",".join(f"127.0.0.1:{node[3]}" for node in found[3:] if node)
        process.send_signal(number)
        out, err = process.communicate(timeout=60)
    assert process.returncode == 0, err
    assert out == ""
    assert "ERROR" not in err and "Traceback" not in err
    assert (data_dir / "broker-1" / ".kafka_cleanshutdown").exists()


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such signals")
@pytest.mark.parametrize("is_ignored", [False, True])
def test_a_closed_terminal_stops_the_cluster_gracefully_unless_it_runs_without_one(is_ignored: bool, tmp_path: Path) -> None:
    data_dir = tmp_path / "data"
    # Ignore SIGHUP as nohup does. The child process inherits this.
    before = signal.signal(signal.SIGHUP, signal.SIG_IGN if is_ignored else signal.SIG_DFL)
    try:
        with serve("--port", "0", "--brokers", "1", "--controllers", "1", "--combined", "--data-dir", str(data_dir)) as process:
            until_ready(process)
            process.send_signal(signal.SIGHUP)
            if is_ignored:
                process.send_signal(signal.SIGTERM)
            _, err = process.communicate(timeout=60)
    finally:
        signal.signal(signal.SIGHUP, before)
    assert process.returncode == 0, err
    assert list(data_dir.glob("*/.kafka_cleanshutdown"))


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such signals")
def test_a_signal_during_the_start_stops_it(tmp_path: Path) -> None:
    with serve("--port", "0", "--isolation", "process", "--data-dir", str(tmp_path / "data")) as process:
        assert process.stderr is not None
        wait_for(lambda: process.poll() is not None or (tmp_path / "data" / "cluster.json").exists(), "a start that has begun")
        assert process.poll() is None
        process.terminate()
        _, err = process.communicate(timeout=60)
    assert process.returncode == 0, err
    assert "Traceback" not in err


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such signals")
def test_a_temporary_directory_is_removed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    with serve("--port", "0", "--brokers", "1", "--controllers", "1", "--combined") as process:
        lines = until_ready(process)
        assert [line.split()[1] for line in lines[:-1]] == ["broker,controller"]
        assert list(tmp_path.glob("kafkalab-*"))
        process.terminate()
        process.communicate(timeout=60)
    assert process.returncode == 0
    assert not list(tmp_path.glob("kafkalab-*"))


def test_settings_from_a_file_apply(tmp_path: Path) -> None:
    file = tmp_path / "server.properties"
    file.write_text("process.roles=broker\nnum.partitions=4\n", encoding="utf-8")
    with serve("--port", "0", "--brokers", "1", "--controllers", "1", "--config-file", str(file)) as process:
        until_ready(process)
        process.terminate()
        _, err = process.communicate(timeout=60)
    assert "ignored process.roles" in err


def test_a_directory_in_use_is_rejected_with_the_owners_process_id(tmp_path: Path) -> None:
    arguments = ("--port", "0", "--brokers", "1", "--controllers", "1", "--data-dir", str(tmp_path))
    with serve(*arguments) as first:
        until_ready(first)
        with serve(*arguments) as second:
            out, err = second.communicate(timeout=60)
        first.terminate()
        first.communicate(timeout=60)
    assert second.returncode == 1
    assert out == ""
    assert f"The data directory {tmp_path} is in use by process {first.pid}." in err


def test_brokers_listen_from_the_port_that_was_given(tmp_path: Path) -> None:
    port = free_port(2)
    with serve("--port", str(port), "--brokers", "2", "--controllers", "1") as process:
        ready = until_ready(process)[-1]
        process.terminate()
        process.communicate(timeout=60)
    assert f"bootstrap=127.0.0.1:{port},127.0.0.1:{port + 1} " in ready


def test_the_number_of_log_directories_can_be_chosen(tmp_path: Path) -> None:
    arguments = ("--port", "0", "--brokers", "1", "--controllers", "1", "--combined", "--data-dir", str(tmp_path))
    for count in (2, 3):
        # Unlike serve, exec stops the cluster without a signal, which Windows delivers only through a console.
        command = [sys.executable, "-m", "kafkalab", "exec", *arguments, "--log-dirs", str(count), "--", sys.executable, "-c", ""]
        done = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
        assert done.returncode == 0, done.stderr
        found = sorted(path.parent.name for path in (tmp_path / "node-1").glob("*/meta.properties"))
        assert found == [f"dir-{number}" for number in range(1, count + 1)]
    with serve(*arguments, "--log-dirs", "1") as process:
        _, err = process.communicate(timeout=60)
    assert process.returncode == 1
    assert "uses 3 log directories per node. You cannot reduce this number to 1." in err


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such signals")
def test_requests_are_traced_and_saved(tmp_path: Path) -> None:
    (saved := tmp_path / "requests.jsonl").write_text("an earlier run", encoding="utf-8")
    with serve("--port", "0", "--brokers", "1", "--controllers", "1", "--trace", "--save-requests", str(saved), "--overwrite") as process:
        try:
            ready = READY.fullmatch(until_ready(process)[-1])
            assert ready is not None and process.stdout is not None
            with Wire(ready[1], "pay-api") as wire:
                wire.ask(METADATA)
                lines = [process.stdout.readline() for _ in range(2)]
        finally:
            process.terminate()
            process.communicate(timeout=60)
    assert "pay-api -> 1 connection: opened from 127.0.0.1:" in lines[0]
    assert "pay-api -> 1 Metadata v8: brokers only => 1 broker, 0 partitions (" in lines[1]
    assert [json.loads(line)["kind"] for line in saved.read_bytes().splitlines()] == ["opened", "request", "closed"]
    assert process.returncode == 0


@pytest.mark.parametrize(
    ("name", "complaint"),
    [("requests.txt", "must end with"), ("absent/requests.jsonl", "an existing directory"), ("records.jsonl", "Use --overwrite")],
)
def test_a_file_for_requests_that_cannot_be_written_is_rejected_at_the_start(name: str, complaint: str, tmp_path: Path) -> None:
    (tmp_path / "records.jsonl").write_text("{}", encoding="utf-8")
    with serve("--port", "0", "--save-requests", str(tmp_path / name)) as process:
        assert complaint in process.communicate(timeout=60)[1] and process.returncode == 2


def test_a_startup_error_is_printed_after_the_shutdown_log(tmp_path: Path) -> None:
    with serve("--port=0", "--brokers=1", "--controllers=1", f"--data-dir={tmp_path}", "--topic=wide:3:9") as process:
        _, err = process.communicate(timeout=60)
    *log, last = err.splitlines()
    assert process.returncode == 1
    assert any("broker 1 stopped" in line for line in log)
    assert last.startswith("kafkalab serve: ") and "wide" in last
