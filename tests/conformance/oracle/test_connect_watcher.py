"""Through kills of a broker and of a worker, the internal topics give what Apache's worker itself answers, and no line is lost."""

from __future__ import annotations

from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.connect.connectors import Connector
from kafkalab.connect.masking import MASK
from kafkalab.connect.rest import WorkerApi, WorkerRefusal
from kafkalab.connect.watcher import ConnectState, ConnectWatcher, WorkerSighting
from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.telemetry.levels import GroupKey
from tests.support.apache import apache_kafka
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.skipif(apache_kafka.missing() is not None, reason=f"Apache Kafka cannot be run beside: {apache_kafka.missing()}"),
    pytest.mark.timeout(900),
]
WAIT_S = 400
GROUP, PASSWORD = "connect-cluster", "hunter22"
BROKERS = {"broker.session.timeout.ms": 4_000, "broker.heartbeat.interval.ms": 500, "offsets.topic.num.partitions": 1}
WORKERS = {"scheduled.rebalance.max.delay.ms": 0, "consumer.session.timeout.ms": 6_000, "consumer.heartbeat.interval.ms": 1_000}
TEXT = {"value.converter": "org.apache.kafka.connect.storage.StringConverter"}


def statuses(connector: Connector) -> list[tuple[int, str, str, str | None]]:
    return [(number, one.state, one.worker_id, one.trace) for number, one in [(-1, connector.status), *sorted(connector.tasks.items())]]


def test_file_connectors_move_to_another_worker(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("platformdirs.user_data_dir", lambda *_, **__: str(tmp_path / "data"))
    source, sink, lines = tmp_path / "in.txt", tmp_path / "out.txt", []

    def append(count: int) -> None:
        lines.extend(new := [f"line-{len(lines) + number}" for number in range(count)])
        with source.open("a") as file:
            file.writelines(f"{line}\n" for line in new)

    def has_all_lines() -> bool:
        return sink.exists() and [*dict.fromkeys(sink.read_text().splitlines())] == lines

    with Lab(3, 1, port=0, config=BROKERS) as lab, KafkaClient(lab.bootstrap_servers, "kafkalab-window-connect") as client:
        lab.capture()
        reader, levels, watcher = lab.hub.open_reader(), {}, ConnectWatcher(client, GROUP)

        def look() -> ConnectState:
            levels.update(reader.drain()[1])
            urls = [member.worker_url for member in levels[GroupKey(GROUP)].members]
            return watcher.look(WorkerSighting(urls, [*lab.describe().topics]))

        def agrees(api: WorkerApi, expected: dict[str, list[str]]) -> bool:
            seen = look().connectors
            try:
                told, details = {one.name: statuses(one) for one in api.connectors()}, (api.offsets("in"), api.topics("in"))
            except WorkerRefusal:
                # A worker refuses some questions during a rebalance.
                return False
            is_as_expected = {name: [row[1] for row in rows if row[2] in api.url] for name, rows in told.items()} == expected
            is_same = {name: statuses(one) for name, one in seen.items()} == told
            return is_as_expected and is_same and (seen["in"].offsets, seen["in"].topics) == details

        first = lab.start_connect(WORKERS, download=True, timeout=WAIT_S)
        api = WorkerApi(first.url)
        append(100)
        api.create({"name": "in", "connector.class": "FileStreamSource", "file": str(source), "topic": "t", "password": PASSWORD, **TEXT})
        for name, path in (("out", sink), ("bad", tmp_path / "missing" / "out.txt")):
            api.create({"name": name, "connector.class": "FileStreamSink", "file": str(path), "topics": "t", **TEXT})
        running = {"in": ["RUNNING"] * 2, "out": ["RUNNING"] * 2, "bad": ["RUNNING", "FAILED"]}
        wait_for(lambda: has_all_lines() and agrees(api, running), "the first worker's connectors", WAIT_S)
        assert look().connectors["in"].settings["password"] == MASK and len(look().topics) == 3

        broker = client.topic("connect-configs", fresh=True).partitions[0].leader
        lab.kill(broker)
        append(100)
        wait_for(has_all_lines, "the lines after the kill of a broker", WAIT_S)
        lab.restart(broker)

        append(100)
        lab.kill_java(first.name)
        append(100)
        api = WorkerApi(lab.start_connect(WORKERS, timeout=WAIT_S).url)
        wait_for(lambda: has_all_lines() and agrees(api, running), "the connectors on the second worker", WAIT_S)
        state = look()
        assert [one.url for one in state.workers] == [f"{api.url}/"] and state.can_be_called

        api.reset_offsets("in")
        wait_for(lambda: sink.read_text().splitlines().count(lines[0]) >= 2, "the first line again", WAIT_S)
        api.set_target("out", "pause")
        api.delete("bad")
        wait_for(lambda: agrees(api, {"in": ["RUNNING"] * 2, "out": ["PAUSED"] * 2}), "the pause and the deletion", WAIT_S)
        assert {"created", "offset reset", "deleted", "FAILED"} <= {one.what for one in look().history}

        rows = lab.requests(topic="connect-configs")
        kept = b"".join(one.frame.kept for row in rows for side in (False, True) if (one := row.message(is_response=side)))
        assert b"connector-in" in kept and PASSWORD.encode() not in kept
        reader.close()
