"""Tests that the znode writer and reader agree with each other and with Kafka's formats."""

import json
import uuid
from dataclasses import replace
from functools import partial

import pytest

from kafkalab.engine.common.acls import AclOperation, PatternType, Permission, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol import metadata_records as r
from kafkalab.engine.zookeeper.znodes import multis, paths, reader, settings, values
from kafkalab.engine.zookeeper.znodes.changes import ChangeFeed
from kafkalab.engine.zookeeper.znodes.tree import prepare_tree, read_tree
from kafkalab.engine.zookeeper.znodes.writer import ZnodeWriter
from tests.support.fakes.zookeeper import MemoryEnsemble
from tests.support.fakes.zookeeper_wires import WiredClient, stored_tree
from tests.unit.engine.zookeeper.broker.candidates import contents, image_of

ID = uuid.UUID(int=1 << 100)
ACL = r.AccessControlEntryRecord(
    id=uuid.UUID(int=7),
    resource_type=ResourceType.TRANSACTIONAL_ID,
    resource_name="a:b",
    pattern_type=PatternType.LITERAL,
    principal="User:alice",
    host="*",
    operation=AclOperation.DESCRIBE_CONFIGS,
    permission_type=Permission.ALLOW,
)
ODD_USER = r.QuotaEntity(entity_type="user", entity_name="CN=a b/*~")
DEFAULT_CLIENT = r.QuotaEntity(entity_type="client-id", entity_name=None)
EVERYTHING = (
    r.TopicRecord(name="t", topic_id=ID),
    r.PartitionRecord(partition_id=0, topic_id=ID, replicas=(1, 2), isr=(2,), leader=2, leader_epoch=3, partition_epoch=4),
    r.PartitionRecord(partition_id=1, topic_id=ID, replicas=(3, 2), adding_replicas=(3,), isr=(2,), leader=2, leader_recovery_state=1),
    r.ConfigRecord(resource_type=r.CONFIG_TOPIC, resource_name="t", name="retention.ms", value="5"),
    r.ConfigRecord(resource_type=r.CONFIG_BROKER, resource_name="", name="log.retention.ms", value="6"),
    r.ClientQuotaRecord(entity=(ODD_USER, DEFAULT_CLIENT), key="producer_byte_rate", value=1024.0),
    r.ClientQuotaRecord(entity=(r.QuotaEntity(entity_type="ip", entity_name="::1"),), key="connection_creation_rate", value=3.0),
    r.ClientQuotaRecord(entity=(r.QuotaEntity(entity_type="user", entity_name=".."),), key="request_percentage", value=50.0),
    r.UserScramCredentialRecord(name="..", mechanism=1, salt=b"s", stored_key=b"k", server_key=b"v", iterations=4096),
    ACL,
    replace(ACL, id=uuid.UUID(int=8), pattern_type=PatternType.PREFIXED),
    r.DelegationTokenRecord(
        owner="User:a", requester="User:b", renewers=("User:c",), issue_timestamp=1, max_timestamp=3, expiration_timestamp=2, token_id="x"
    ),
    r.ProducerIdsRecord(broker_id=1, broker_epoch=1, next_producer_id=2_000),
)


class Written:
    """A writer with its image, on a fresh ensemble."""

    def __init__(self, config: dict[str, str] | None = None) -> None:
        self.ensemble = MemoryEnsemble(config=config)
        self.client = WiredClient(self.ensemble)
        assert self.client.wait(partial(prepare_tree, self.client, "c")) == "c"
        self.client.put(paths.CONTROLLER_EPOCH, b"5")
        self.image = MetadataImage()
        self.failures: list[str] = []
        self.begin()

    def begin(self, **options: object) -> None:
        tree = self.client.wait(partial(read_tree, self.client, paths.METADATA_ROOTS))
        self.writer = ZnodeWriter(self.client, tree, controller_epoch=5, epoch_version=0, on_failed=self.failures.append, **options)

    def delta(self, *records: r.MetadataRecord) -> MetadataDelta:
        delta = MetadataDelta()
        for record in records:
            self.image.replay(record, delta)
        return delta

    def publish(self, *records: r.MetadataRecord) -> None:
        self.writer.publish(self.delta(*records), self.image)
        self.check()

    def check(self) -> None:
        self.client.wait(self.writer.when_written)
        assert contents(image_of(reader.metadata_records(stored_tree(self.ensemble)))) == contents(self.image)

    def value(self, path: str) -> object:
        return json.loads(stored_tree(self.ensemble).data(path))

    def changes(self, folder: str) -> list[bytes | None]:
        tree = stored_tree(self.ensemble)
        return [tree.data(f"{folder}/{name}") for name in tree.children(folder)]


@pytest.fixture
def written() -> Written:
    written = Written()
    written.publish(*EVERYTHING)
    return written


def test_values_match_kafka(written: Written) -> None:
    assert written.value("/brokers/topics/t") == {
        "version": 3,
        "topic_id": "AAAAEAAAAAAAAAAAAAAAAA",
        "partitions": {"0": [1, 2], "1": [3, 2]},
        "adding_replicas": {"1": [3]},
        "removing_replicas": {},
    }
    state = {"version": 1, "leader": 2, "leader_epoch": 3, "isr": [2], "controller_epoch": 5}
    assert written.value("/brokers/topics/t/partitions/0/state") == state
    assert written.value("/config/brokers/<default>") == {"version": 1, "config": {"log.retention.ms": "6"}}
    assert written.value("/config/users/CN%3Da%20b%2F%2A%7E/clients/<default>")["config"] == {"producer_byte_rate": "1024"}
    credential = "salt=cw==,stored_key=aw==,server_key=dg==,iterations=4096"
    assert written.value("/config/users/%2E%2E")["config"] == {"request_percentage": "50.0", "SCRAM-SHA-256": credential}
    acl = {"principal": "User:alice", "permissionType": "Allow", "operation": "DescribeConfigs", "host": "*"}
    assert written.value("/kafka-acl-extended/prefixed/TransactionalId/a:b") == {"version": 1, "acls": [acl]}
    assert written.changes(paths.LITERAL_ACL_CHANGES) == [b"TRANSACTIONAL_ID:a:b"]
    assert written.value(paths.PRODUCER_ID_BLOCK) == {"version": 1, "broker": -1, "block_start": "1000", "block_end": "1999"}
    assert b"topics/t" not in b"".join(written.changes(paths.CONFIG_CHANGES))


def test_everything_can_be_removed(written: Written) -> None:
    written.publish(
        r.RemoveTopicRecord(topic_id=ID),
        *(replace(record, value=None) for record in EVERYTHING if isinstance(record, r.ConfigRecord)),
        *(replace(record, remove=True) for record in EVERYTHING if isinstance(record, r.ClientQuotaRecord)),
        *(r.RemoveAccessControlEntryRecord(id=acl_id) for acl_id in written.image.acls),
        r.RemoveUserScramCredentialRecord(name="..", mechanism=1),
        r.RemoveDelegationTokenRecord(token_id="x"),
    )
    tree = stored_tree(written.ensemble)
    emptied = (paths.TOPICS, "/config/topics", paths.DELETE_TOPICS, "/kafka-acl/TransactionalId", paths.TOKENS)
    assert [tree.children(path) for path in emptied] == [[]] * len(emptied)


def test_a_feed_names_every_znode_that_the_writer_changes() -> None:
    written, named = Written(), []
    written.publish(r.ConfigRecord(resource_type=r.CONFIG_BROKER, resource_name="1", name="log.retention.ms", value="6"))
    ChangeFeed(written.client, written.ensemble.clock, named.extend).start()
    written.publish(*EVERYTHING)
    written.ensemble.clock.advance(50)
    tree = stored_tree(written.ensemble)
    assert {path for path in reader.settings_paths(tree) if tree.data(path)} - set(named) == {"/config/brokers/1", "/config/topics/t"}
    assert len(named) == 7


def test_sync_writes_only_differences(written: Written) -> None:
    written.writer.sync(written.image)
    written.check()
    before = written.ensemble.applied_zxid
    written.begin()
    written.writer.sync(image_of(reader.metadata_records(stored_tree(written.ensemble))))
    written.check()
    assert written.ensemble.applied_zxid == before


def test_sync_catches_up_with_any_image(written: Written) -> None:
    other = uuid.UUID(int=1 << 101)
    written.image = image_of(
        [r.TopicRecord(name="t", topic_id=other), replace(EVERYTHING[1], topic_id=other, partition_epoch=3), EVERYTHING[-1]]
    )
    written.begin(marks=lambda image: {paths.MIGRATION: b"%d" % len(image.topics_by_id)})
    written.writer.sync(written.image)
    written.check()
    assert written.value(paths.MIGRATION) == 1


def test_a_change_larger_than_one_request_is_split() -> None:
    written = Written()
    name = "n" * 249
    partitions = [r.PartitionRecord(partition_id=n, topic_id=ID, replicas=(1,), isr=(1,), leader=1) for n in range(400)]
    before = written.ensemble.applied_zxid
    written.publish(r.TopicRecord(name=name, topic_id=ID), *partitions)
    assert written.ensemble.applied_zxid - before > 400 * 2 * len(name) / multis.MULTI_BYTES_MAX > 1


def test_multis_shrink_to_what_the_server_accepts() -> None:
    written = Written({"jute.maxbuffer": "4096"})
    partitions = [r.PartitionRecord(partition_id=n, topic_id=ID, replicas=(1,), isr=(1,), leader=1) for n in range(100)]
    written.publish(r.TopicRecord(name="t", topic_id=ID), *partitions)
    written.writer.publish(written.delta(replace(ACL, principal="User:" + "a" * 5_000)), written.image)
    written.ensemble.clock.advance(500)
    assert ["jute.maxbuffer" in failure for failure in written.failures] == [True]


def test_nothing_is_written_after_the_fence_has_moved(written: Written) -> None:
    written.client.put(paths.CONTROLLER_EPOCH, b"6")
    written.writer.publish(written.delta(r.RemoveTopicRecord(topic_id=ID)), written.image)
    written.writer.when_written(partial(pytest.fail, "it was not written"))
    written.ensemble.clock.advance(50)
    assert (written.failures, stored_tree(written.ensemble).children(paths.TOPICS)) == (["/controller_epoch: BAD_VERSION"], ["t"])


def test_a_conflict_after_a_connection_loss_is_not_treated_as_success(written: Written) -> None:
    written.writer.publish(written.delta(r.PartitionChangeRecord(partition_id=0, topic_id=ID, isr=(2, 1))), written.image)
    written.client.lose_connection()
    WiredClient(written.ensemble).put(paths.partition_state("t", 0), b"theirs")
    written.ensemble.clock.advance(100)
    assert written.failures == ["/brokers/topics/t/partitions/0/state: BAD_VERSION"]


@pytest.mark.parametrize(
    ("records", "error"),
    [
        ([replace(ACL, resource_name="a/b")], Errors.INVALID_REQUEST),
        ([replace(ACL, id=uuid.UUID(int=n), principal=f"User:{n:30000}") for n in range(40)], Errors.POLICY_VIOLATION),
    ],
)
@pytest.mark.expects_warnings
def test_what_zookeeper_cannot_hold_is_rejected_and_never_sent(records: list[r.MetadataRecord], error: Errors) -> None:
    written = Written()
    delta = written.delta(*records)
    with pytest.raises(ApiError) as refusal:
        written.writer.check(delta, written.image)
    written.writer.publish(delta, written.image)
    written.client.wait(written.writer.when_written)
    assert (refusal.value.error, stored_tree(written.ensemble).children("/kafka-acl/TransactionalId")) == (error, [])


def test_producer_ids_are_not_repeated_after_their_znode_was_overwritten() -> None:
    written = Written()
    for next_id in (1_000, 2_000):
        written.publish(r.ProducerIdsRecord(broker_id=1, broker_epoch=1, next_producer_id=next_id))
    written.client.put(paths.PRODUCER_ID_BLOCK, b"rubbish")
    assert image_of(reader.metadata_records(stored_tree(written.ensemble))).next_producer_id >= 2_000


def test_a_registration_is_read_as_it_was_written() -> None:
    points = (r.BrokerEndpoint(name="IN", host="::1", port=1, security_protocol=3), r.BrokerEndpoint(name="OUT", host="h", port=2))
    value = values.broker_value(points, "rack", 5)
    record = values.broker_of("4", value, 77)
    assert (record.broker_id, record.broker_epoch, record.end_points, record.rack) == (4, 77, points, "rack")
    assert (json.loads(value)["host"], json.loads(value)["endpoints"]) == ("h", ["IN://[::1]:1", "OUT://h:2"])


@pytest.mark.parametrize(
    ("folder", "value", "path"),
    [
        (paths.CONFIG_CHANGES, b'{"version":1,"entity_type":"clients","entity_name":"a"}', "/config/clients/a"),
        (paths.LITERAL_ACL_CHANGES, b"TransactionalId:a", "/kafka-acl/TransactionalId/a"),
        (paths.CONFIG_CHANGES, b'{"entity_path":"users/\\ud800"}', None),
        (paths.TOKEN_CHANGES, b"../../controller", None),
    ],
)
def test_change_nodes_of_other_writers(folder: str, value: bytes, path: str | None) -> None:
    assert settings.changed_path(folder, value) == path
