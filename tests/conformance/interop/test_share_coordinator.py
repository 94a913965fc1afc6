"""Tests for share groups in a mixed cluster. Both kinds of coordinator must respond identically and take over from each other."""

import uuid
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest

from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, SHARE_GROUP_STATE_TOPIC
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.apache import apache_kafka
from tests.support.clients.raw_client import RawClient
from tests.support.clusters.mixed_cluster import THEIR_BROKER, MixedCluster, mixed_cluster
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(600),
    pytest.mark.expects_warnings,
]
SETTINGS = {
    "group.share.assignment.interval.ms": "0",
    "group.share.max.session.timeout.ms": "600000",
    "group.share.session.timeout.ms": "600000",
    "min.insync.replicas": "1",
    "offsets.topic.num.partitions": "1",
    "share.coordinator.state.topic.num.partitions": "1",
    "share.coordinator.snapshot.update.records.per.snapshot": "2",
}
LOADING = ("NOT_COORDINATOR", "COORDINATOR_LOAD_IN_PROGRESS", "COORDINATOR_NOT_AVAILABLE")
PARTITIONS = range(3)
RECORDS = 8
ACCEPT, RELEASE, REJECT = AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT


def plain(value: Any) -> Any:
    """Convert a response to dicts and lists, replacing error codes with their names."""
    if isinstance(value, tuple | list):
        return [plain(item) for item in value]
    if isinstance(value, int | str | uuid.UUID | None):
        return value
    fields = {name: getattr(value, name) for name in value.__slots__}
    return {name: Errors(item).name if name == "error_code" else plain(item) for name, item in fields.items()}


class JobQueue:
    """The ``jobs`` topic. Initially each broker leads one partition, and one broker hosts both coordinators."""

    def __init__(self, cluster: MixedCluster) -> None:
        self.cluster = cluster
        self.coordinator = 1
        cluster.create_topic("jobs", [[1, 3, 2], [2, 3, 1], [3, 1, 2]])
        cluster.create_topic(OFFSETS_TOPIC, [[1, 3, 2]], {"cleanup.policy": "compact"})
        cluster.create_topic(SHARE_GROUP_STATE_TOPIC, [[1, 3, 2]], {"retention.ms": "-1"})
        self.topic_id = self.ask(ApiKey.METADATA, topics=[{"name": "jobs"}])["topics"][0]["topic_id"]
        self.epochs: dict[str, int] = {}
        batch = build_batch([Record(offset, 0, None, b"job") for offset in range(RECORDS)])
        for partition, leader in cluster.leaders("jobs").items():
            with self.connect(leader) as client:
                topics = [{"name": "jobs", "partition_data": [{"index": partition, "records": batch}]}]
                produced = client.ask(ApiKey.PRODUCE, 12, {"acks": -1, "timeout": 30_000, "topic_data": topics})
                assert not produced.responses[0].partition_responses[0].error_code

    def connect(self, broker_id: int) -> RawClient:
        return RawClient(self.cluster.their_address if broker_id == THEIR_BROKER else self.cluster.lab.brokers[broker_id])

    def ask(self, api: ApiKey, **body: Any) -> Any:
        def attempt() -> Any:
            with self.connect(self.coordinator) as client:
                answer = plain(client.ask(api, 2 if api is ApiKey.DELETE_GROUPS else API_SPECS[api].max_version, body))
            return None if any(f"'{name}'" in repr(answer) for name in LOADING) else answer

        return wait_for(attempt, f"an answer to {api.name}")

    def heartbeat(self, group: str, member: str, **fields: Any) -> Any:
        body = {"member_epoch": self.epochs.get(group + member, 0), "subscribed_topic_names": ["jobs"]} | fields
        answer = self.ask(ApiKey.SHARE_GROUP_HEARTBEAT, group_id=group, member_id=member, **body)
        if answer["error_code"] == "NONE":
            self.epochs[group + member] = max(0, answer["member_epoch"])
        return answer

    def state(self, api: ApiKey, group: str, partition: int = 0, **fields: Any) -> Any:
        topics = [{"topic_id": self.topic_id, "partitions": [{"partition": partition, **fields}]}]
        return self.ask(api, group_id=group, topics=topics)["results"][0]["partitions"][0]

    def alter(self, group: str, offsets: Mapping[int, int], topic: str = "jobs") -> Any:
        rows = [{"partition_index": partition, "start_offset": offset} for partition, offset in offsets.items()]
        return self.ask(ApiKey.ALTER_SHARE_GROUP_OFFSETS, group_id=group, topics=[{"topic_name": topic, "partitions": rows}])

    def offsets(self, group: str) -> list[tuple[int, int]]:
        """Start offset and lag of each partition."""
        (described,) = self.ask(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, groups=[{"group_id": group, "topics": None}])["groups"]
        topics = described["topics"]
        rows = sorted((row for topic in topics for row in topic["partitions"]), key=lambda row: row["partition_index"])
        return [(row["start_offset"], row["lag"]) for row in rows]

    def work(self, partition: int, answers: Mapping[int, int]) -> dict[int, int]:
        """Fetch and acknowledge all available records. Returns their delivery counts, keyed by offset."""
        head = {"group_id": "workers", "member_id": "AAAAAAAAAAAAAAAAAAAAZQ"}
        limits = {"max_wait": 500, "min_bytes": 1, "max_bytes": 1 << 20, "max_records": 100, "batch_size": 100}

        def topics(**fields: Any) -> list[dict[str, Any]]:
            return [{"topic_id": self.topic_id, "partitions": [{"partition_index": partition, **fields}]}]

        with self.connect(self.cluster.leaders("jobs")[partition]) as client:
            epochs = iter(range(1_000))

            def fetch() -> Any:
                answer = client.ask(ApiKey.SHARE_FETCH, 2, {**head, **limits, "share_session_epoch": next(epochs), "topics": topics()})
                return [acquired for topic in answer.responses for row in topic.partitions for acquired in row.acquired_records] or None

            counts = {
                at: acquired.delivery_count
                for acquired in wait_for(fetch, "records")
                for at in range(acquired.first_offset, acquired.last_offset + 1)
            }
            batches = [{"first_offset": at, "last_offset": at, "acknowledge_types": [answers.get(at, RELEASE)]} for at in sorted(counts)]
            body = {**head, "share_session_epoch": -1, "topics": topics(acknowledgement_batches=batches)}
            assert not client.ask(ApiKey.SHARE_ACKNOWLEDGE, 2, body).responses[0].partitions[0].error_code
        return counts

    def fail_over(self, successor: int) -> None:
        self.cluster.kill(self.coordinator)
        for topic in ("jobs", OFFSETS_TOPIC, SHARE_GROUP_STATE_TOPIC):
            self.cluster.wait_led_without(topic, self.coordinator)
        assert self.cluster.leaders(SHARE_GROUP_STATE_TOPIC) == self.cluster.leaders(OFFSETS_TOPIC) == {0: successor}
        self.coordinator = successor


def conversation(queue: JobQueue, group: str) -> list[str]:
    """Return the responses of both coordinators, omitting timing-dependent parts."""
    heard: list[Any] = []

    def described() -> Any:
        found = queue.ask(ApiKey.SHARE_GROUP_DESCRIBE, group_ids=[group])["groups"][0]
        for member in found["members"]:
            member["assignment"] = [
                (topic["topic_name"], sorted(topic["partitions"])) for topic in member["assignment"]["topic_partitions"]
            ]
        if not found["members"] and apache_kafka.VERSION < "4.4":
            del found["assignment_epoch"]  # Before Kafka 4.4, the assignment epoch does not track the epoch of an empty group.
        return found

    def write(start_offset: int, *batches: tuple[int, ...], state_epoch: int = 2, leader_epoch: int = 5) -> str:
        rows = [dict(zip(("first_offset", "last_offset", "delivery_state", "delivery_count"), batch, strict=True)) for batch in batches]
        fields = {"state_epoch": state_epoch, "leader_epoch": leader_epoch, "start_offset": start_offset, "state_batches": rows}
        return queue.state(ApiKey.WRITE_SHARE_GROUP_STATE, group, **fields, delivery_complete_count=1)["error_code"]

    def read(leader_epoch: int = 5, partition: int = 0) -> Any:
        row = queue.state(ApiKey.READ_SHARE_GROUP_STATE, group, partition, leader_epoch=leader_epoch)
        return row if row["error_code"] == "NONE" else row["error_code"]

    def summary() -> Any:
        return queue.state(ApiKey.READ_SHARE_GROUP_STATE_SUMMARY, group)

    def delete_offsets(*topics: str) -> Any:
        answer = queue.ask(ApiKey.DELETE_SHARE_GROUP_OFFSETS, group_id=group, topics=[{"topic_name": topic} for topic in topics])
        return answer | {"responses": sorted(answer["responses"], key=lambda topic: topic["topic_name"])}

    heard += [described(), read(), write(0), summary(), delete_offsets("jobs"), queue.offsets(group)]
    for wrong in ({"member_epoch": 3}, {"member_epoch": -1}, {"member_epoch": -2}, {"subscribed_topic_names": []}, {"rack_id": " "}):
        heard.append(queue.heartbeat(group, "a", **wrong))
    heard += [queue.heartbeat(group, "m" * 37)["error_code"], queue.heartbeat(group, "a", rack_id="r")]
    wait_for(lambda: queue.heartbeat(group, "a")["assignment"]["topic_partitions"] or None, "an assignment")
    heard += [described(), queue.heartbeat(group, "a", member_epoch=9), queue.heartbeat(group, "b", member_epoch=1), queue.offsets(group)]
    heard += [summary(), read(), read(4), read(partition=-1), write(0, leader_epoch=4), write(0, state_epoch=1)]
    heard += [write(0, (0, 6, 0, 1)), write(1, (3, 3, 2, 1), (5, 6, 0, 2)), write(2, (4, 7, 4, 1)), read(), summary(), queue.offsets(group)]
    heard += [queue.alter(group, {0: 1}), delete_offsets("jobs"), queue.ask(ApiKey.DELETE_GROUPS, groups_names=[group])]
    heard += [
        queue.heartbeat(group, "a", member_epoch=-1),
        described(),
        queue.alter(group, {0: 1, 9: 1}),
        queue.alter(group, {0: 1}, "absent"),
    ]
    heard += [summary(), write(4), read(), queue.offsets(group), delete_offsets("absent", "jobs")]
    heard += [delete_offsets("jobs"), read(), queue.offsets(group), queue.ask(ApiKey.DELETE_GROUPS, groups_names=[group]), described()]
    return [repr(response).replace(group, "GROUP") for response in heard]


def test_apache_and_kafkalab_coordinators_respond_alike_and_fail_over_to_each_other(tmp_path: Path) -> None:
    with mixed_cluster(tmp_path, "ours", config=SETTINGS) as cluster:
        queue = JobQueue(cluster)
        ours = conversation(queue, "by-ours")
        queue.alter("workers", dict.fromkeys(PARTITIONS, 0))

        def membership() -> Any:
            assert [queue.heartbeat("workers", member)["error_code"] for member in "abab"] == ["NONE"] * 4
            (group,) = queue.ask(ApiKey.SHARE_GROUP_DESCRIBE, group_ids=["workers"])["groups"]
            places = {
                group_member["member_id"]: sorted(group_member["assignment"]["topic_partitions"][0]["partitions"])
                for group_member in group["members"]
            }
            return group["group_epoch"], places

        def lags() -> list[int]:
            # In Apache Kafka, the partition leader does not persist a new start offset until its next write.
            return [lag for _, lag in queue.offsets("workers")]

        before = membership()
        for partition in PARTITIONS:
            assert queue.work(partition, {0: ACCEPT, 3: ACCEPT, 5: REJECT}) == dict.fromkeys(range(RECORDS), 1)

        queue.fail_over(THEIR_BROKER)
        assert (membership(), lags()) == (before, [5] * 3)
        for partition in PARTITIONS:
            assert queue.work(partition, {1: ACCEPT, 6: ACCEPT}) == dict.fromkeys((1, 2, 4, 6, 7), 2)
        theirs = conversation(queue, "by-theirs")

        cluster.start(1)
        for topic in ("jobs", OFFSETS_TOPIC, SHARE_GROUP_STATE_TOPIC):
            cluster.wait_in_sync(topic)
        queue.fail_over(1)
        assert (membership(), lags()) == (before, [3] * 3)
        for partition in PARTITIONS:
            assert queue.work(partition, dict.fromkeys(range(RECORDS), ACCEPT)) == dict.fromkeys((2, 4, 7), 3)
        assert queue.offsets("workers") == [(RECORDS, 0)] * 3
        assert [(our_response, other) for our_response, other in zip(ours, theirs, strict=True) if our_response != other] == []
