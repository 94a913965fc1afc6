"""Tests for file errors in one partition. Only that replica is affected, and only until its files are usable again."""

from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.engine.telemetry.events import LogDirectoryFailed, ReplicaFailed
from tests.conformance.conftest import FAST_FAILOVER
from tests.conformance.faults.test_disk_faults import WAIT_S, writing
from tests.support.waiting import wait_for

pytestmark = pytest.mark.real_timeouts


@pytest.mark.expects_warnings
def test_an_inaccessible_file_takes_only_its_replica_offline_until_it_is_accessible(tmp_path: Path) -> None:
    with Lab(brokers=3, controllers=1, data_dir=tmp_path, config=FAST_FAILOVER) as lab:

        def in_sync(topic: str, partition: int) -> set[int]:
            return set(lab.describe().topics[topic].partitions[partition].isr)

        events = lab.hub.open_reader()
        # Simulate a directory name that cannot be used, such as `aux.events` on Windows. Putting a file at the directory's path has this
        # effect on every OS.
        taken = tmp_path / "broker-2" / "named-0"
        taken.write_text("not a directory", encoding="utf-8")
        lab.create_topic("named", 1, 3)
        lab.create_topic("t", 2, 3, {"min.insync.replicas": 2, "segment.bytes": 1 << 20})
        wait_for(lambda: in_sync("named", 0) == {1, 3}, "the replica that could not be made out of the ISR")
        with writing(lab, "t", 2, record_bytes=10_000):
            (tmp_path / "broker-2" / "t-0").rename(tmp_path / "t-0 taken away")
            wait_for(lambda: 2 not in in_sync("t", 0), "the replica without its files out of the ISR")
            assert 2 in in_sync("t", 1), "its neighbour goes on"
            wait_for(lambda: 2 in in_sync("t", 0), "the replica copied anew and in sync", WAIT_S)
        taken.unlink()
        wait_for(lambda: in_sync("named", 0) == {1, 2, 3}, "the replica made after all", WAIT_S)
        assert all(node.is_running for node in lab.describe().nodes)
        told = events.drain(100_000)[0]
        events.close()
    assert {(event.node_id, event.topic, event.partition) for event in told if isinstance(event, ReplicaFailed)} == {
        (2, "named", 0),
        (2, "t", 0),
    }
    assert not [event for event in told if isinstance(event, LogDirectoryFailed)]
