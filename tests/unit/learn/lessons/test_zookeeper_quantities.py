"""Tests for the ensemble, migration and controller failover values available to lessons."""

from contextlib import closing

import pytest

from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.telemetry.events import NodeKilled, QuorumLeaderElected, TopicCreated
from kafkalab.engine.telemetry.migration import ClusterModes, MigrationKey, MigrationLevel
from kafkalab.engine.telemetry.zookeeper import ControllerElectionStepped, ZnodeKey, ZnodeLevel
from kafkalab.learn.lessons.errors import LessonError
from kafkalab.learn.lessons.facts import ClusterObserver
from kafkalab.learn.lessons.quantities import QUANTITIES
from kafkalab.learn.lessons.reader import read_lesson
from tests.support.lessons import PlayedCluster, lesson_file

OLD, BETWEEN, NEW = MetadataMode.ZOOKEEPER, MetadataMode.MIGRATING, MetadataMode.KRAFT


def read(observer, name, *arguments):
    return QUANTITIES[name].measure(observer.look(), *arguments)


def test_a_takeover_is_measured_from_the_last_kill_in_either_mode():
    cluster = PlayedCluster()
    emit = cluster.hub.emit
    with closing(ClusterObserver(cluster.stage)) as observer:
        emit(ControllerElectionStepped(at_ms=5, node_id=1, step="won", controller_epoch=1))
        assert read(observer, "takeover-ms", "kill", "elected") is None
        emit(NodeKilled(at_ms=100, node_id=1, cause=""))
        for at_ms, step in ((4_100, "won"), (4_101, "lost"), (4_400, "read")):
            emit(ControllerElectionStepped(at_ms=at_ms, node_id=2, step=step, controller_epoch=2, znodes=at_ms))
        spans = (("kill", "elected"), ("elected", "read"), ("read", "pushed"))
        assert [read(observer, "takeover-ms", *span) for span in spans] == [4_000, 300, None]
        assert read(observer, "event", "ControllerElectionStepped", "znodes", "step=won") == 4_100

        emit(NodeKilled(at_ms=9_000, node_id=101, cause=""))
        emit(QuorumLeaderElected(at_ms=11_000, node_id=102, epoch=2, votes=(102, 103), cause=""))
        for at_ms in (11_040, 20_000):
            emit(TopicCreated(at_ms=at_ms, node_id=102, topic="probe", partitions=1, replication_factor=1))
        assert [read(observer, "takeover-ms", "elected", end) for end in ("topic", "read")] == [40, None]


@pytest.mark.parametrize(
    ("brokers", "controller", "ensemble", "reached"),
    [
        ((OLD, OLD), None, (201,), None),
        ((BETWEEN, OLD), BETWEEN, (201,), ("controllers",)),
        ((NEW, BETWEEN), BETWEEN, (201,), ("controllers", "dual_write")),
        ((BETWEEN, BETWEEN), OLD, (201,), ("controllers",)),
        ((NEW, NEW), NEW, (), ("controllers", "dual_write", "brokers", "end")),
    ],
)
def test_a_goal_of_the_migration_is_reached_when_its_command_has_ended(brokers, controller, ensemble, reached):
    cluster = PlayedCluster()
    modes = ClusterModes(dict(enumerate(brokers, 1)), {101: controller} if controller else {}, ensemble)
    with closing(ClusterObserver(cluster.stage)) as observer:
        for is_busy in (True, False):
            cluster.hub.level(MigrationKey(), MigrationLevel(modes=modes, is_busy=is_busy))
            assert read(observer, "migration") == ("busy" if is_busy else reached)


def test_a_znode_that_only_a_former_leader_has_reported_is_gone():
    cluster = PlayedCluster()
    for path, epoch in {"/": 2, "/controller": 1, "/controller_epoch": 2}.items():
        cluster.hub.level(ZnodeKey(path), ZnodeLevel(epoch, "7", 1, 0, 0, 0, 0, 0))
    with closing(ClusterObserver(cluster.stage)) as observer:
        assert [read(observer, "znode", path) for path in ("/controller", "/controller_epoch", "/other")] == [None, "7", None]


@pytest.mark.parametrize(
    ("head", "told"),
    [
        ("zookeeper: 2", "'2'"),
        ("zookeeper: 3\ncombined: yes", "require KRaft mode"),
        ("zookeeper: 1\nsetting: zookeeper.connect=localhost:2181", "outside the lesson's cluster"),
        ("zookeeper: 1\nsetting: clientPortAddress=localhost", "clientPortAddress"),
        ("zookeeper: 1\nsetting: zookeeper.metadata.migration.enable=true", "cannot set"),
        ("setting: zookeeper.session.timeout.ms=4000", "ZooKeeper mode"),
        ("prepare: remember took = takeover-ms kill elekted", "elected"),
        ("prepare: remember count = event MetadataCopied partitons", "partitions"),
    ],
)
def test_an_error_about_zookeeper_is_rejected_when_the_file_is_read(tmp_path, head, told):
    with pytest.raises(LessonError, match=told):
        read_lesson(lesson_file(tmp_path, f"# Title\n\n~~~\n{head}\n~~~\n\n## Step\n\nText.\n"))
