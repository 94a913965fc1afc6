"""Tests for the operations tools against scripted brokers: old versions, failures, share groups and streams groups."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

import pytest

from kafkalab.common.endpoints import address_text
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clients.operations import results_at, run_at
from tests.support.fakes.fake_broker import FakeBroker

pytestmark = pytest.mark.integration


@contextmanager
def broker_with(bodies: Mapping[ApiKey, Any], versions: Mapping[ApiKey, int] | None = None) -> Iterator[str]:
    """Start a fake broker and yield its address. The broker leads orders-0 and orders-1, and orders-2 has no leader. A response body can
    also be given as a function that takes the request.
    """
    partitions = [{"partition_index": n, "leader_id": leader, "replica_nodes": [n + 5]} for n, leader in enumerate((1, 1, -1))]
    with FakeBroker({}, versions) as broker:
        node = {"node_id": 1, "host": broker.address[0], "port": broker.address[1]}
        usual = {
            ApiKey.METADATA: {"brokers": [node], "topics": [{"name": "orders", "partitions": partitions}]},
            ApiKey.FIND_COORDINATOR: node,
        }
        broker.answers = {key: body if callable(body) else lambda _, body=body: body for key, body in {**usual, **bodies}.items()}
        yield address_text(*broker.address)


def orders(*partitions: Mapping[str, object], named_by: str = "name") -> dict[str, Any]:
    return {"topics": [{named_by: "orders", "partitions": partitions}]}


@pytest.mark.parametrize(
    ("line", "api_key", "version"),
    [
        ("get-offsets --time max-timestamp", ApiKey.LIST_OFFSETS, 6),
        ("transactions list --duration-filter 5", ApiKey.LIST_TRANSACTIONS, 0),
        ("leader-election --election-type unclean --all-topic-partitions", ApiKey.ELECT_LEADERS, 0),
        ("consumer-groups --list --state Empty", ApiKey.LIST_GROUPS, 3),
    ],
)
def test_an_option_that_an_older_broker_would_ignore_is_rejected(line: str, api_key: ApiKey, version: int) -> None:
    with broker_with({}, {api_key: version}) as address:
        assert "too old" in run_at(address, line).everything


def test_only_partitions_with_retriable_errors_are_retried() -> None:
    asked = []

    def answer(request: Any) -> dict[str, Any]:
        asked.append(numbers := [partition.partition_index for partition in request.topics[0].partitions])
        errors = Errors.TOPIC_AUTHORIZATION_FAILED, Errors.NOT_LEADER_OR_FOLLOWER if len(asked) == 1 else Errors.NONE
        return orders(*({"partition_index": n, "error_code": errors[n], "offset": 7} for n in numbers))

    with broker_with({ApiKey.LIST_OFFSETS: answer}) as address:
        said = run_at(address, "get-offsets --partitions 0,1")
    assert (said.code, said.out, asked) == (0, "orders:1:7\n", [[0, 1], [1]])
    assert "Skip getting offsets for topic-partition orders-0" in said.err


def test_a_partition_without_a_leader_has_no_lag_and_prevents_a_reset() -> None:
    bodies = {
        ApiKey.DESCRIBE_GROUPS: {"groups": [{"group_id": "g", "group_state": "Empty"}]},
        ApiKey.OFFSET_FETCH: orders(*({"partition_index": n, "committed_offset": 3} for n in (0, 2))),
        ApiKey.LIST_OFFSETS: orders({"offset": 7}),
    }
    with broker_with(bodies, {ApiKey.CONSUMER_GROUP_DESCRIBE: -1}) as address:
        assert [row["lag"] for row in results_at(address, "consumer-groups --describe --group g")] == [4, None]
        assert "on these brokers: 7" in run_at(address, "consumer-groups --reset-offsets --group g --all-topics --to-latest --execute").err


def test_offsets_of_a_share_group() -> None:
    offsets = orders({"start_offset": 4, "lag": 3}, {"partition_index": 1, "start_offset": -1}, named_by="topic_name")
    bodies = {ApiKey.SHARE_GROUP_DESCRIBE: {"groups": [{"group_id": "g"}]}, ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS: {"groups": [offsets]}}
    with broker_with(bodies) as address:
        rows = results_at(address, "share-groups --describe --group g")
    assert [(row["start_offset"], row["lag"]) for row in rows] == [(4, 3), (None, None)]


def test_only_topics_that_streams_has_named_are_deleted_with_a_group() -> None:
    deleted: list[str] = []
    changelogs = [{"name": name} for name in ("app-store-changelog", "app-input-changelog", "other-store-changelog")]
    topology = {"subtopologies": [{"source_topics": ["app-input-changelog"], "state_changelog_topics": changelogs}]}
    bodies = {
        ApiKey.LIST_GROUPS: {"groups": [{"group_id": "app", "group_type": "streams", "group_state": "Empty"}]},
        ApiKey.STREAMS_GROUP_DESCRIBE: {"groups": [{"group_id": "app", "group_state": "Empty", "topology": topology}]},
        ApiKey.OFFSET_FETCH: {},
        ApiKey.DELETE_GROUPS: {},
        ApiKey.DELETE_TOPICS: lambda request: deleted.extend(topic.name for topic in request.topics) or {},
    }
    with broker_with(bodies) as address:
        line = "streams-groups --group app --delete-all-internal-topics"
        assert "keep their internal topics" in run_at(address, f"{line} --reset-offsets --input-topic orders:0 --to-latest --execute").err
        run_at(address, f"{line} --delete")
    assert deleted == ["app-store-changelog"]
