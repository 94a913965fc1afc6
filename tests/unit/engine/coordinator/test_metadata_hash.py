"""Tests for the hash of a group's topics. The expected values come from hash4j 0.22.0, which Apache Kafka 4.3 uses."""

import uuid

from kafkalab.engine.coordinator.group.epochs.metadata_hash import hash_of_topic, hash_of_topics
from kafkalab.engine.metadata.image import BrokerRegistration, MetadataImage, PartitionRegistration, TopicImage


def test_the_hash_matches_apache_kafka() -> None:
    image = MetadataImage()
    for broker_id, rack in ((1, "r1"), (2, "rü"), (3, None)):
        image.brokers[broker_id] = BrokerRegistration(
            broker_id=broker_id, broker_epoch=1, incarnation_id=uuid.UUID(int=1), listeners={}, rack=rack
        )
    topic = TopicImage(name="orders", topic_id=uuid.UUID(int=0x01020304050607081112131415161718), created_offset=0)
    for partition, broker_id in enumerate((1, 2)):
        topic.partitions[partition] = PartitionRegistration(
            replicas=(broker_id, 3), isr=(broker_id,), leader=broker_id, leader_epoch=0, partition_epoch=0
        )
    assert hash_of_topic(topic, image) == -1150172338311254442
    assert hash_of_topics({"b": -7, "a": 5}) == -4646943608980624969
    assert hash_of_topics({}) == 0
