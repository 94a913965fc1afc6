"""Tests for elections, replication and snapshot transfer in a quorum of two KafkaLab controllers and one Apache Kafka controller."""

import itertools
import json
import re
import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import pytest
from confluent_kafka.admin import AdminClient, NewTopic

from kafkalab.engine.common.ids import METADATA_PARTITION
from kafkalab.engine.log.reader import PartitionReader
from tests.support.apache.apache_kafka import CLUSTER_ID
from tests.support.apache.apache_nodes import ApacheNode, ApacheProcess
from tests.support.apache.apache_tools import Tools, run_alone
from tests.support.clusters.lab_nodes import LabNodes
from tests.support.ports import free_port
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(300),
    pytest.mark.expects_warnings,
]

OURS = (101, 102)
THEIRS = 103
BROKER = 1
PARTITIONS = 20
WAIT_S = 60.0
SETTINGS = {
    # Avoid spurious elections when a busy machine stalls a node for two seconds.
    "controller.quorum.fetch.timeout.ms": "4000",
    "broker.session.timeout.ms": "3000",
    "broker.heartbeat.interval.ms": "500",
    "default.replication.factor": "1",
    "offsets.topic.replication.factor": "1",
    "metadata.max.idle.interval.ms": "0",
}
OFTEN = {"metadata.log.max.record.bytes.between.snapshots": "4000"}


@dataclass(frozen=True)
class MixedQuorum:
    """The three controllers and a broker of ours."""

    lab: LabNodes
    theirs: ApacheProcess
    voters: Mapping[int, tuple[str, int]]
    admin: AdminClient
    tools: Tools

    def metadata_dir(self, node_id: int) -> Path:
        """Return a node's metadata log directory."""
        log_dir = self.theirs.log_dir(THEIRS) if node_id == THEIRS else self.lab.data_dir(node_id)
        return log_dir / str(METADATA_PARTITION)

    def create_topics(self, prefix: str, count: int, partitions: int = PARTITIONS) -> None:
        """Create topics one at a time, so that they are written in separate batches."""
        for number in range(count):
            topic = f"{prefix}{number}"
            self.admin.create_topics([NewTopic(topic, partitions, 1)], operation_timeout=WAIT_S)[topic].result(WAIT_S)

    def status(self) -> dict[str, str]:
        """Return the output of ``kafka-metadata-quorum describe --status``, waiting until a node can respond."""
        controllers = ",".join(f"{host}:{port}" for host, port in self.voters.values())
        patience = self.theirs.log_dir(THEIRS).with_name("patience.properties")
        patience.write_text("default.api.timeout.ms=4000\nrequest.timeout.ms=2000\n", encoding="utf-8")
        asked = ("--command-config", str(patience), "--bootstrap-controller", controllers, "describe", "--status")

        def told() -> dict[str, str] | None:
            status = dict(re.findall(r"^(\w+):\s+(.*)$", self.tools.run("metadata-quorum", *asked).out, re.MULTILINE))
            return status if int(status.get("LeaderId", -1)) >= 0 else None

        return wait_for(told, "what the leader of the quorum says")

    def leader(self) -> int:
        """The active controller, as soon as there is one."""
        return int(self.status()["LeaderId"])

    def wait_leader_but(self, former: int) -> int:
        """Wait for a leader other than ``former``."""

        def another() -> int | None:
            leader = self.leader()
            return leader if leader != former else None

        return wait_for(another, f"another leader of the quorum than {former}")

    def wait_level(self) -> None:
        """Wait until all voters have caught up."""

        def all_level() -> bool:
            status = self.status()
            voters = json.loads(status["CurrentVoters"])
            return status["MaxFollowerLag"] == "0" and len(voters) == len(self.voters)

        wait_for(all_level, "all voters at the end of the log")

    def let_theirs_lead(self) -> None:
        """Force the election of the Apache controller by making one KafkaLab controller lag and killing the other."""
        behind, dies = OURS
        self.lab.stop(behind)
        self.create_topics("only-theirs-has-", 1)
        self.lab.kill(dies)
        self.lab.start(behind)
        assert self.leader() == THEIRS

    def snapshots(self, node_id: int) -> dict[str, Path]:
        """A node's snapshots by their name, without the one at offset 0 that formatting writes."""
        paths = self.metadata_dir(node_id).glob("[0-9]*-*.checkpoint")
        return {path.stem: path for path in paths if int(path.stem.partition("-")[0]) > 0}


@contextmanager
def mixed_quorum(directory: Path, config: Mapping[str, str] | None = None) -> Iterator[MixedQuorum]:
    settings = {**SETTINGS, **(config or {})}
    voters = {node_id: ("127.0.0.1", free_port()) for node_id in (*OURS, THEIRS)}
    theirs = ApacheProcess(directory, CLUSTER_ID, [ApacheNode(THEIRS, "controller", voters, settings, voters[THEIRS][1])])
    with Tools() as tools, LabNodes(directory, CLUSTER_ID, config=settings) as lab, theirs:
        for node_id in OURS:
            lab.add(node_id, "controller", voters, port=voters[node_id][1])
        lab.add(BROKER, "broker", voters)
        lab.start()
        theirs.wait_ready()
        admin = AdminClient({"bootstrap.servers": lab.bootstrap_servers, "log_level": 0, "reconnect.backoff.max.ms": 500})
        quorum = MixedQuorum(lab, theirs, voters, admin, tools)
        wait_for(lambda: list(admin.list_topics(timeout=WAIT_S).brokers) == [BROKER] or None, "the broker in service")
        quorum.wait_level()
        yield quorum


def complaints(process: ApacheProcess) -> list[str]:
    """Return the errors that the Apache Kafka node logged. Errors are ignored if they concern requests that arrived before the node was
    ready or before it became leader.
    """
    return process.errors("ControllerApis")


def log_of(quorum: MixedQuorum, node_id: int) -> dict[int, bytes]:
    """A node's metadata log: its batches by their offset."""
    return {batch.header.base_offset: batch.data for batch in PartitionReader(quorum.metadata_dir(node_id)).batches()}


def test_apache_and_kafkalab_controllers_each_lead_with_identical_logs(tmp_path: Path) -> None:
    with mixed_quorum(tmp_path) as quorum:
        first = quorum.leader()
        quorum.create_topics("first-", 3)
        if first in OURS:
            quorum.lab.stop(first)
            second = quorum.wait_leader_but(first)
            quorum.create_topics("second-", 3)
            quorum.lab.start(first)
            quorum.wait_level()
            assert quorum.leader() == second

        quorum.let_theirs_lead()
        quorum.create_topics("theirs-", 3)
        quorum.lab.start(OURS[1])
        quorum.wait_level()
        assert quorum.leader() == THEIRS

        # The Apache controller resigns, and a KafkaLab controller takes over immediately.
        quorum.theirs.stop()
        assert quorum.wait_leader_but(THEIRS) in OURS
        quorum.create_topics("ours-", 3)
        quorum.theirs.start()
        quorum.theirs.wait_ready()
        quorum.wait_level()

        expected = {f"{prefix}-{number}" for prefix in ("first", "theirs", "ours") for number in range(3)}
        wait_for(lambda: set(quorum.admin.list_topics(timeout=WAIT_S).topics) >= expected or None, "all topics at the broker")
        assert not (errors := complaints(quorum.theirs)), "\n".join(errors)
        end = int(quorum.status()["HighWatermark"])
    logs = {node_id: log_of(quorum, node_id) for node_id in (*OURS, THEIRS, BROKER)}
    for node_id, log in logs.items():
        common = {offset: data for offset, data in log.items() if offset < end}
        assert common == {offset: data for offset, data in logs[THEIRS].items() if offset < end}, f"the log of node {node_id}"


def test_apache_and_kafkalab_controllers_fetch_snapshots_from_each_other(tmp_path: Path) -> None:
    with mixed_quorum(tmp_path, OFTEN) as quorum:
        quorum.create_topics("before-", 12)
        quorum.wait_level()
        assert quorum.leader() in OURS
        wait_for(lambda: all(quorum.snapshots(node_id) for node_id in (*OURS, THEIRS, BROKER)) or None, "snapshots")

        # The Apache controller loses its disk and fetches a snapshot from a KafkaLab controller.
        quorum.theirs.stop()
        shutil.rmtree(quorum.theirs.log_dir(THEIRS))
        quorum.theirs.start()
        quorum.theirs.wait_ready()
        ((name, taken),) = wait_for(lambda: quorum.snapshots(THEIRS) or None, "a snapshot at theirs").items()
        quorum.wait_level()
        assert taken.read_bytes() == quorum.snapshots(quorum.leader())[name].read_bytes()
        assert 0 not in log_of(quorum, THEIRS)

        # A snapshot is due once the log has grown enough since the previous snapshot. The two implementations may measure that growth from
        # different offsets. However, both take a snapshot immediately after a sufficiently large batch, unless a busy node processes two
        # batches together.
        leader = quorum.leader()
        numbers = itertools.count()

        def of_both() -> set[str] | None:
            quorum.create_topics(f"more-{next(numbers)}-", 1, 3 * PARTITIONS)
            return set(quorum.snapshots(leader)) & set(quorum.snapshots(THEIRS)) - {name} or None

        both = wait_for(of_both, "a snapshot of both kinds")
        assert_same_image(quorum, max(both), (leader, THEIRS), tmp_path)

        # A KafkaLab controller loses its disk and fetches a snapshot from the Apache controller.
        quorum.let_theirs_lead()
        quorum.create_topics("theirs-", 6)
        shutil.rmtree(quorum.lab.data_dir(OURS[1]))
        quorum.lab.start(OURS[1])
        ((name, taken),) = wait_for(lambda: quorum.snapshots(OURS[1]) or None, "a snapshot at ours").items()
        quorum.wait_level()
        assert taken.read_bytes() == quorum.snapshots(THEIRS)[name].read_bytes()
        assert 0 not in log_of(quorum, OURS[1])

        # The KafkaLab broker also fetches a snapshot, and then knows all topics.
        quorum.lab.stop(BROKER)
        shutil.rmtree(quorum.metadata_dir(BROKER))
        quorum.lab.start(BROKER)
        wait_for(lambda: "before-0" in quorum.admin.list_topics(timeout=WAIT_S).topics or None, "the broker in service again")
        assert 0 not in log_of(quorum, BROKER)
        # Losing the whole disk gives a voter a new directory id, which a static quorum accepts.
        quorum.create_topics("after-", 6)
        quorum.wait_level()
        assert not (errors := complaints(quorum.theirs)), "\n".join(errors)


def assert_same_image(quorum: MixedQuorum, snapshot: str, nodes: tuple[int, int], directory: Path) -> None:
    """Assert that ``kafka-dump-log`` and ``kafka-metadata-shell`` show the same contents for both implementations' snapshots."""
    found = []
    for node_id in nodes:
        # Use a copy, because the shell needs the directory lock, which the node holds.
        (copies := directory / f"copies-{node_id}").mkdir()
        path = Path(shutil.copy(quorum.snapshots(node_id)[snapshot], copies))
        said = quorum.tools.run("dump-log", "--cluster-metadata-decoder", "--skip-record-metadata", "--files", str(path))
        records = re.findall(r"payload: (\{.*\})$", said.out, re.MULTILINE)
        # On a busy machine, the shell may respond before it has read past the header.
        shell = wait_for(partial(_shown, path), f"the shell to have read {path}")
        assert len(records) > PARTITIONS, said.everything
        found.append((sorted(json.dumps(_unordered(json.loads(record)), sort_keys=True) for record in records), shell))
    assert found[0] == found[1]


def _shown(path: Path) -> str | None:
    said = run_alone("metadata-shell", "--snapshot", str(path), "find", "/image")
    return said.out if "/image/topics/byName/before-0" in said.out else None


def _unordered(value: object) -> object:
    """Normalize the order of features, which is arbitrary."""
    if isinstance(value, dict):
        return {key: sorted(map(json.dumps, inner)) if key == "features" else _unordered(inner) for key, inner in value.items()}
    return value
