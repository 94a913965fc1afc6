"""Simulates the coordinator requests of consumers that use the consumer protocol (KIP-848)."""

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.unit.engine.coordinator.lab import Answer, Lab

Partitions = set[tuple[str, int]]


class Consumer:
    """A group member that releases revoked partitions and takes on assigned ones between two heartbeats."""

    def __init__(
        self, lab: Lab, name: str, *topics: str, group: str = "g", instance: str | None = None, regex: str | None = None, **more: Any
    ) -> None:
        self.lab = lab
        self.name = name
        self.group = group
        self.instance = instance
        self.topics: tuple[str, ...] | None = topics or (None if regex is not None else ("orders",))
        self.regex = regex
        self.more: Mapping[str, Any] = more
        self.epoch = 0
        self.assigned: Partitions = set()
        self.owned: Partitions = set()
        self.keeps: Partitions = set()
        """Partitions that the member has not released yet."""

    def send(self, epoch: int, *, version: int = 1, owned: Iterable[tuple[str, int]] | None = None, **fields: Any) -> Answer:
        """Send a heartbeat with just these fields."""
        body = {
            "group_id": self.group,
            "member_id": self.name,
            "member_epoch": epoch,
            "instance_id": self.instance,
            "rebalance_timeout": -1,
            "topic_partitions": None if owned is None else self._to_ids(owned),
        }
        return self.lab.call(ApiKey.CONSUMER_GROUP_HEARTBEAT, version, body | fields, client_id=self.name)

    def join(self, **fields: Any) -> Answer:
        """Join, or join again, without partitions."""
        self.assigned, self.owned = set(), set()
        subscription = {"subscribed_topic_names": self.topics, "subscribed_topic_regex": self.regex, "rebalance_timeout": 60_000}
        return self._receive(self.send(0, owned=(), **subscription | self.more | fields))

    def beat(self, **fields: Any) -> Answer:
        """Release revoked partitions, and send a heartbeat with the owned partitions."""
        self.owned = self.assigned | self.owned & self.keeps
        return self._receive(self.send(self.epoch, owned=self.owned, **fields))

    def leave(self, epoch: int = -1) -> Answer:
        return self.send(epoch)

    def _receive(self, answer: Answer) -> Answer:
        if answer.is_there and not answer.error_code:
            self.epoch = answer.member_epoch
            if answer.assignment is not None:
                names = {topic.topic_id: topic.name for topic in self.lab.image.topics_by_name.values()}
                self.assigned = {(names[topic.topic_id], p) for topic in answer.assignment.topic_partitions for p in topic.partitions}
                self.owned = self.assigned | self.owned & self.keeps
        return answer

    def _to_ids(self, owned: Iterable[tuple[str, int]]) -> list[dict[str, Any]]:
        topics: dict[str, list[int]] = {}
        for topic, partition in sorted(owned):
            topics.setdefault(topic, []).append(partition)
        return [{"topic_id": self.lab.image.topic_id(topic), "partitions": partitions} for topic, partitions in topics.items()]


def settle(*consumers: Consumer, rounds: int = 8) -> None:
    """Send heartbeats from the members until they own their partitions, allowing time for new target assignments to be computed."""
    for _ in range(rounds):
        consumers[0].lab.clock.advance(1_000)
        for consumer in consumers:
            assert consumer.beat().error_code == Errors.NONE


def described(lab: Lab, group: str = "g") -> Any:
    """The group in a ConsumerGroupDescribe response."""
    return lab.call(ApiKey.CONSUMER_GROUP_DESCRIBE, 1, {"group_ids": [group]}).groups[0]


def partitions(*numbers: int, topic: str = "orders") -> Partitions:
    """Partitions of one topic."""
    return {(topic, number) for number in numbers}


def sizes(consumers: Collection[Consumer]) -> list[int]:
    """Return the number of partitions that each consumer owns, in ascending order."""
    return sorted(len(consumer.owned) for consumer in consumers)
