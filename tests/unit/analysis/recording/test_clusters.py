"""Tests for recording live and simulated clusters."""

import importlib
import subprocess
import sys
from pathlib import Path

import pytest
from typer.testing import CliRunner

from kafkalab import HostError, Lab
from kafkalab.analysis.recording.file import RecordingError, open_recording
from kafkalab.analysis.recording.recording import Recording
from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.telemetry.ledger import LedgerKey
from kafkalab.analysis.telemetry.recorded import CommandGiven, FailureNoted
from kafkalab.cli.main import commands
from kafkalab.engine.telemetry.events import NodeKilled, TopicCreated
from kafkalab.engine.telemetry.hub import EVENTS_KEPT_MAX
from kafkalab.engine.telemetry.levels import LinksKey, ReplicaKey, TopicKey
from kafkalab.simulator.run import RunOutcomes, RunSettings, run_seed
from kafkalab.simulator.world.environment import SimulationFailed
from kafkalab.ui.model.cluster import ClusterModel
from tests.support.clients.wire import Wire, long_poll, produce
from tests.support.waiting import wait_for
from tests.unit.analysis.recording.samples import blocks_of, last_levels, rows_of


def model_of(recording: Recording) -> ClusterModel:
    model = ClusterModel()
    for frame in recording.frames():
        model.apply(*frame)
    return model


@pytest.mark.integration
def test_a_lab_records_its_events_gauges_commands_requests_and_failure(path: Path) -> None:
    lab = Lab(brokers=1, controllers=1, record=path)
    reader = lab.hub.open_reader()
    with pytest.raises(KeyError), lab, Wire(lab.bootstrap_servers, "shop") as wire:
        lab.create_topic("orders")
        wire.ask(produce("orders", b"first"))
        lab.clear_requests()
        wire.ask(produce("orders", b"second"))
        with pytest.raises(HostError):
            lab.set_rack(101, "a")
        lab.flush_telemetry()
        events, _, _ = reader.drain(EVENTS_KEPT_MAX)
        raise KeyError("a secret")
    opened = open_recording(path)
    recorded = [event for event in opened.events() if not isinstance(event, CommandGiven | FailureNoted)]
    assert opened.warning == "" and recorded[: len(events)] == events
    given = [event.text for event in opened.events() if isinstance(event, CommandGiven)]
    assert given == ["Create topic orders", "Assign controller 101 to rack a"]
    assert [event.detail for event in opened.events(until_ms=opened.about.failure_ms) if isinstance(event, FailureNoted)] == ["KeyError"]
    assert last_levels(opened)[ReplicaKey(1, "orders", 0)].log_end_offset == 2
    values = [record.value for row in rows_of(opened) for part in partitions_of(row) for record in part.records()]
    assert values == [b"first", b"second"]
    assert opened.about.cluster_id == lab.cluster_id and not any(node.is_down for node in model_of(opened).nodes.values())


@pytest.mark.integration
def test_a_file_that_is_no_recording_keeps_a_lab_from_starting(path: Path) -> None:
    path.write_text("a thesis", encoding="utf-8")
    with pytest.raises(HostError, match="exists and is not a recording"):
        Lab(brokers=1, controllers=1, record=path).start()
    assert path.read_text(encoding="utf-8") == "a thesis"


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("record", True),
        ("record_contents", "false"),
        ("record_contents", 0),
        ("data_dir", 5),
        ("brokers", "x"),
        ("controllers", None),
        ("port", "9092"),
        ("log_dirs", 1.5),
        ("host", 5),
        ("config", "a=b"),
        ("racks", 2),
    ],
)
def test_a_lab_rejects_an_option_of_the_wrong_type(name: str, value: object) -> None:
    with pytest.raises(HostError, match=f"{name} must be of type"):
        Lab(**{name: value})


def test_a_lab_rejects_a_directory_as_its_recording(tmp_path: Path) -> None:
    for folder in (tmp_path, f"{tmp_path}/new/", ""):
        with pytest.raises(HostError, match="record argument must be a file path"):
            Lab(record=folder)
    assert not (tmp_path / "new").exists()


def test_an_audit_looks_at_the_files_of_all_its_runs_before_the_first(path: Path) -> None:
    (last := path.with_stem(f"{path.stem}-rolling-restart")).write_text("a thesis", encoding="utf-8")
    result = CliRunner().invoke(commands, ["audit", "--record", str(path), "--", sys.executable, "-c", "pass"])
    assert result.exit_code == 2 and f"{last} exists and is not a recording" in result.output
    assert list(path.parent.iterdir()) == [last]


@pytest.mark.thorough
@pytest.mark.parametrize("words", [["serve"], ["exec"], ["audit"], ["scenario", "R1"], ["simulate"]])
def test_commands_reject_an_invalid_recording_path_before_starting(path: Path, words: list[str]) -> None:
    path.write_text("a thesis", encoding="utf-8")
    command = ["--", sys.executable] if words[0] in ("exec", "audit") else []
    done = subprocess.run(
        [sys.executable, "-m", "kafkalab", *words, "--record", path, *command], capture_output=True, text=True, check=False
    )
    assert (done.returncode, done.stderr) == (
        2,
        f"kafkalab {words[0]}: --record: {path} exists and is not a recording. Choose another name.\n",
    )


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_no_secret_is_in_the_file_of_a_secure_cluster(path: Path) -> None:
    from confluent_kafka import Producer

    with Lab(brokers=1, controllers=1, secure=True, record=path) as lab:
        lab.capture(nodes=True)
        with pytest.raises(HostError, match="broker id must be specified"):
            lab.alter_brokers({"listener.name.other.ssl.key.password": "hunter-two"})
        producer = Producer(lab.client_config())
        producer.produce("orders", b"visible")
        assert producer.flush(60) == 0
        password = lab.client_config()["sasl.password"]
        del producer
    data = b"".join(block.unpack() for block in blocks_of(path))
    assert b"visible" in data and b"hunter-two" not in data and password.encode() not in data


@pytest.mark.thorough
def test_a_killed_server_leaves_a_file_that_opens(path: Path, tmp_path: Path) -> None:
    def has_all() -> bool:
        try:
            opened = open_recording(path)
        except RecordingError:
            return False
        return any(row.api == "Produce" for row in rows_of(opened)) and TopicKey("orders") in last_levels(opened)

    options = ["--brokers=1", "--controllers=1", "--port=0", "--topic=orders", f"--data-dir={tmp_path / 'data'}", "--no-record-contents"]
    with subprocess.Popen(
        [sys.executable, "-m", "kafkalab", "serve", *options, "--record", path], stdout=subprocess.PIPE, text=True
    ) as server:
        try:
            ready = next(line for line in server.stdout if line.startswith("READY"))
            with Wire(ready.split()[1].removeprefix("bootstrap="), "shop") as wire:
                wire.ask(produce("orders", b"private"))
                wire.send(long_poll("orders"))
                wait_for(has_all, "the write and its topic in the file")
        finally:
            server.kill()
    opened = open_recording(path)
    assert has_all() and "truncated" in opened.warning and b"private" not in b"".join(block.unpack() for block in blocks_of(path))
    assert "orders" in [event.topic for event in opened.events() if isinstance(event, TopicCreated)]


@pytest.mark.thorough
def test_exec_records_a_failure_and_names_the_file(path: Path) -> None:
    command = [sys.executable, "-m", "kafkalab", "exec", "--record", path, "--", sys.executable, "-c", "exit(7)", "--password=hunter-two"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 7 and "kafkalab exec: recording: kafkalab open " in done.stderr
    assert [event.detail for event in open_recording(path).events() if isinstance(event, FailureNoted)] == ["exit status 7"]
    assert b"hunter-two" not in b"".join(block.unpack() for block in blocks_of(path))


@pytest.mark.thorough
@pytest.mark.expects_warnings
@pytest.mark.parametrize("seed", [1, 2, 3])
def test_recording_does_not_change_a_simulated_run(path: Path, seed: int) -> None:
    settings = RunSettings(minutes=0.4, partitions=3, is_wide=True)
    plain, recorded = run_seed(seed, settings), run_seed(seed, settings, record=path)
    assert (recorded.digest, recorded.notes, recorded.acknowledged) == (plain.digest, plain.notes, plain.acknowledged)
    opened = open_recording(path)
    assert opened.about.is_virtual_time and opened.end_ms - opened.start_ms == pytest.approx(plain.virtual_ms, abs=1)
    assert len(list(opened.events())) >= len(plain.events) and len(model_of(opened).topics["orders"].partitions) == 3
    assert sum(producer.acknowledged for producer in last_levels(opened)[LedgerKey("orders")].producers) > 0


@pytest.mark.integration
def test_a_scenario_is_recorded_with_its_commands_and_faults(path: Path) -> None:
    result = CliRunner().invoke(commands, ["scenario", "R1", "--record", str(path)])
    assert result.exit_code == 0 and "recording: kafkalab open " in result.output
    opened = open_recording(path)
    assert {CommandGiven, NodeKilled} <= set(map(type, opened.events())) and opened.about.failure_ms is None
    assert any(frame.levels.get(LinksKey()) for frame in opened.frames())


def test_the_first_failing_seed_is_recorded(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    wrong_seeds, recorded = set[int](), []

    def run(seed: int, settings: RunSettings, record: Path | None = None) -> RunOutcomes:
        recorded.extend([(seed, record)] if record else [])
        return RunOutcomes(seed, SimulationFailed("error", "", seed=seed, at_ms=0) if seed in wrong_seeds else None)

    monkeypatch.setattr(importlib.import_module("kafkalab.cli.simulate"), "run_seed", run)
    words = ["simulate", "--seeds", "3", "--jobs", "1", "--no-shrink", "--record", str(path)]
    assert "No seed failed, so nothing was recorded." in CliRunner().invoke(commands, words).output and not recorded
    wrong_seeds |= {2, 3}
    assert "recording: kafkalab open " in CliRunner().invoke(commands, words).output and recorded == [(2, path)]
