"""Tests for recognizing the directory names of replicas, future replicas and deleted partitions."""

import uuid

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.files.directory_names import (
    DELETE_SUFFIX,
    NAME_LENGTH_MAX,
    future_name,
    is_deleted_name,
    parse_future_name,
    parse_partition_name,
    parse_replica_name,
    retired_name,
)


def test_directory_names() -> None:
    assert parse_replica_name("orders-0") == TopicPartition("orders", 0)
    assert parse_replica_name("pay-ments-11") == TopicPartition("pay-ments", 11)
    for name in ("__cluster_metadata-0", "orders", "-0", "orders-x", "orders-0.aabb-delete", "orders-0-stray", "meta.properties"):
        assert parse_replica_name(name) is None
    assert parse_partition_name("__cluster_metadata-0") == TopicPartition("__cluster_metadata", 0)


def test_new_names_are_recognized_and_fit_into_a_file_name() -> None:
    tp = TopicPartition("t" * 249, 7)
    assert parse_future_name(future_name(TopicPartition("orders", 3), None, "seed")) == TopicPartition("orders", 3)
    deleted = retired_name(tp, uuid.UUID(int=5), "seed", DELETE_SUFFIX)
    assert is_deleted_name(deleted) and len(deleted) == NAME_LENGTH_MAX
    for name in ("list-delete", "orders-0-delete", "orders-0.aabb-delete"):
        assert not is_deleted_name(name) and parse_future_name(name) is None
