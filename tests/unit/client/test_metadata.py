"""Tests for reading Metadata responses."""

import pytest

from kafkalab.client.metadata import read_metadata
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import decode_response, encode_response_body


@pytest.mark.parametrize(("leader", "listed", "expected"), [(0, (), (0,)), (-1, (), ()), (4, (5, 4), (5, 4))])
def test_a_leader_is_a_known_replica_even_if_none_is_listed(leader: int, listed: tuple[int, ...], expected: tuple[int, ...]) -> None:
    partition = {"partition_index": 0, "leader_id": leader, "replica_nodes": listed, "isr_nodes": listed}
    data = encode_response_body(ApiKey.METADATA, 5, {"topics": [{"name": "telemetry", "partitions": [partition]}]})
    (read,) = read_metadata(decode_response(ApiKey.METADATA, 5, data)).topics["telemetry"].partitions
    assert (read.replicas, read.isr) == (listed, listed)
    assert (read.known_replicas, read.known_isr) == (expected, expected)
