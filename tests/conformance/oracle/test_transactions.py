"""Tests that Apache Kafka and KafkaLab respond identically to the same sequence of transaction requests.

The requests use past, current and future producer epochs, with and without transaction version 2.
"""

import time
import uuid
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Any, Final

import pytest

from kafkalab import Lab
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.apache import apache_kafka
from tests.support.clients.raw_client import RawClient
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(300),
]

CONFIG: Final = {"offsets.topic.num.partitions": "1", "transaction.state.log.num.partitions": "1", "num.partitions": "2"}
Request = tuple[ApiKey, int, Mapping[str, Any]]
WAIT_S: Final = 30.0
PASSING: Final = (
    *(
        f"error_code': {int(error)}"
        for error in (Errors.CONCURRENT_TRANSACTIONS, Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.NOT_COORDINATOR)
    ),
    "'Prepare",
)
"""Markers of a transient response."""
START: Final = "transaction_start_time"


def init(name: str, producer_id: int = -1, epoch: int = -1, *, version: int = 5, timeout_ms: int = 60_000) -> Request:
    body = {"transactional_id": name, "transaction_timeout": timeout_ms, "producer_id": producer_id, "producer_epoch": epoch}
    return ApiKey.INIT_PRODUCER_ID, version, body


def add(name: str, producer_id: int, epoch: int, *partitions: int, version: int = 3, topic: str = "a") -> Request:
    body = {
        "v3_and_below_transactional_id": name,
        "v3_and_below_producer_id": producer_id,
        "v3_and_below_producer_epoch": epoch,
        "v3_and_below_topics": [{"name": topic, "partitions": partitions}],
    }
    return ApiKey.ADD_PARTITIONS_TO_TXN, version, body


def add_as_broker(name: str, producer_id: int, epoch: int, *partitions: int, verify_only: bool = False) -> Request:
    transaction = {
        "transactional_id": name,
        "producer_id": producer_id,
        "producer_epoch": epoch,
        "verify_only": verify_only,
        "topics": [{"name": "a", "partitions": partitions}],
    }
    return ApiKey.ADD_PARTITIONS_TO_TXN, 5, {"transactions": [transaction]}


def add_offsets(name: str, producer_id: int, epoch: int, *, version: int = 4) -> Request:
    body = {"transactional_id": name, "producer_id": producer_id, "producer_epoch": epoch, "group_id": "g"}
    return ApiKey.ADD_OFFSETS_TO_TXN, version, body


def end(name: str, producer_id: int, epoch: int, *, is_commit: bool, version: int = 5) -> Request:
    body = {"transactional_id": name, "producer_id": producer_id, "producer_epoch": epoch, "committed": is_commit}
    return ApiKey.END_TXN, version, body


def describe(*names: str) -> Request:
    return ApiKey.DESCRIBE_TRANSACTIONS, 0, {"transactional_ids": names}


def find(version: int = 2, **filters: Any) -> Request:
    return ApiKey.LIST_TRANSACTIONS, version, {"state_filters": [], "producer_id_filters": [], **filters}


def plain(value: Any) -> Any:
    """Normalize a response for comparison by dropping times and sorting."""
    if isinstance(value, tuple):
        return sorted(map(plain, value), key=repr)
    slots = None if isinstance(value, uuid.UUID) else getattr(type(value), "__slots__", None)
    return {name: plain(getattr(value, name)) for name in slots if name != START} if slots else value


class Node:
    """A running node with a two-partition topic. Requests are retried after retriable errors."""

    def __init__(self, client: RawClient) -> None:
        self._client = client
        wanted = [{"name": "a", "num_partitions": 2, "replication_factor": 1}]
        client.ask(ApiKey.CREATE_TOPICS, 7, {"topics": wanted, "timeout": 30_000, "validate_only": False})
        for key_type in (0, 1):
            self._found(key_type)
        assert self.ask(init("first"))["error_code"] == 0

    def _found(self, key_type: int) -> None:
        body = {"key_type": key_type, "coordinator_keys": ["t"]}
        wait_for(lambda: not self._client.ask(ApiKey.FIND_COORDINATOR, 4, body).coordinators[0].error_code, "a coordinator")

    def ask(self, request: Request) -> Any:
        deadline = time.monotonic() + WAIT_S
        while True:
            answer = plain(self._client.ask(*request))
            text = repr(answer)
            if time.monotonic() > deadline or not any(sign in text for sign in PASSING):
                return answer
            time.sleep(0.02)


@pytest.fixture(scope="module")
def nodes(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Node, Node]]:
    """A KafkaLab node and an Apache Kafka node."""
    directory = tmp_path_factory.mktemp("apache") / "logs"
    with (
        apache_kafka.combined_node(directory, config=CONFIG) as address,
        RawClient(address) as theirs,
        Lab(brokers=1, controllers=1, combined=True, config=CONFIG) as lab,
        RawClient(lab.bootstrap_servers) as ours,
    ):
        yield Node(ours), Node(theirs)


def compare(nodes: tuple[Node, Node], requests: Sequence[Request]) -> list[Any]:
    """Send the same requests to both nodes and return the matching responses."""
    answers = [(request, *(node.ask(request) for node in nodes)) for request in requests]
    different = [f"{request}\n  ours   {ours}\n  theirs {theirs}" for request, ours, theirs in answers if ours != theirs]
    assert not different, "\n".join(different)
    return [ours for _, ours, _ in answers]


def producer_of(nodes: tuple[Node, Node], name: str) -> int:
    """Initialize a producer on both nodes and return its id."""
    (answer,) = compare(nodes, [init(name)])
    assert (answer["error_code"], answer["producer_epoch"]) == (0, 0)
    return int(answer["producer_id"])


def test_a_producer_is_initialized(nodes: tuple[Node, Node]) -> None:
    own = producer_of(nodes, "init")
    compare(nodes, [init("init", version=version, timeout_ms=timeout) for version in (0, 5) for timeout in (0, -1, 900_001, 900_000)])
    # The current epoch is now 2.
    compare(nodes, [init("init", own, epoch, version=version) for version in (3, 4, 5) for epoch in (0, 2, 1, 9, 2, 3, 3, 2)])
    compare(nodes, [init("init", own + 500, 0), init("init", own, -1), init("init", -1, 0), init("", own, 0), describe("init")])
    compare(nodes, [init("continued", 77, 5), describe("continued")])


@pytest.mark.parametrize("version", [0, 1, 2, 3])
def test_partitions_are_added(nodes: tuple[Node, Node], version: int) -> None:
    name = f"add-{version}"
    own = producer_of(nodes, name)
    at = partial(add, version=version)
    compare(nodes, [init(name), *(at(name, own, epoch, 0) for epoch in (-1, 0, 2)), at(name, own + 500, 1, 0), at("stranger", own, 1, 0)])
    compare(nodes, [at("", own, 1, 0), at(name, own, 1, 0, 9), at(name, own, 1, 0, topic="nothing"), describe(name)])
    compare(nodes, [at(name, own, 1, 0), at(name, own, 1, 0, 1), at(name, own, 1, 1), describe(name)])
    offsets = [add_offsets(name, own, epoch, version=version) for epoch in (0, 1, 2)]
    compare(nodes, [*offsets, add_offsets("", own, 1), add_offsets("stranger", own, 1), describe(name)])
    compare(nodes, [end(name, own, 1, is_commit=False, version=2), describe(name)])


def test_brokers_verify_and_add_partitions(nodes: tuple[Node, Node]) -> None:
    own = producer_of(nodes, "broker")
    verify = partial(add_as_broker, verify_only=True)
    compare(nodes, [verify("broker", own, 0, 0), add_as_broker("broker", own, 0, 0), verify("broker", own, 0, 0, 1), describe("broker")])
    for ask in (verify, add_as_broker):
        compare(nodes, [ask("broker", own, 1, 0), ask("broker", own + 500, 0, 0), ask("stranger", own, 0, 0), ask("broker", own, 0, 7)])
    compare(nodes, [end("broker", own, 0, is_commit=True), add_as_broker("broker", own, 1, 1), describe("broker")])
    compare(nodes, [end("broker", own, 1, is_commit=True), describe("broker")])


@pytest.mark.parametrize("version", [0, 2, 4, 5])
@pytest.mark.parametrize("was_commit", [True, False])
def test_transactions_end(nodes: tuple[Node, Node], version: int, was_commit: bool) -> None:
    name = f"end-{version}-{was_commit}"
    own = producer_of(nodes, name)
    at = partial(end, version=version)
    both = (True, False)
    compare(nodes, [at(name, own, 0, is_commit=True), describe(name)])
    compare(nodes, [at(name, own, epoch, is_commit=is_commit) for epoch in (9, -1) for is_commit in both])
    compare(nodes, [at("stranger", own, 0, is_commit=True), at("", own, 0, is_commit=True), at(name, own + 500, 0, is_commit=True)])
    compare(nodes, [add(name, own, 0, 0, 1), at(name, own, 0, is_commit=was_commit), describe(name)])
    compare(nodes, [at(name, own, epoch, is_commit=is_commit) for is_commit in both for epoch in (0, 9)])
    # With version 5, the second-to-last request may have bumped the epoch.
    compare(nodes, [describe(name), init(name), describe(name)])


@pytest.mark.parametrize("version", [4, 5])
def test_a_new_producer_fences_the_one_before(nodes: tuple[Node, Node], version: int) -> None:
    name = f"fence-{version}"
    own = producer_of(nodes, name)
    compare(nodes, [add(name, own, 0, 0), init(name), describe(name)])
    compare(nodes, [end(name, own, epoch, is_commit=is_commit, version=version) for epoch in (0, 1) for is_commit in (True, False)])
    compare(nodes, [add(name, own, 0, 0), init(name, own, 0), describe(name)])


def test_transactions_are_listed(nodes: tuple[Node, Node]) -> None:
    own = producer_of(nodes, "listed-1")
    producer_of(nodes, "listed-2")
    compare(nodes, [add("listed-1", own, 0, 0), *(find(version) for version in range(3))])
    states = ["Ongoing", "ongoing", "Dead", "PrepareEpochFence", "Asleep", "Asleep"]
    compare(nodes, [find(state_filters=[state]) for state in states] + [find(state_filters=states), find(producer_id_filters=[own, 5_000])])
    patterns = ["listed", "listed-.*", ".*-1", "", None, "(", "[", "a{2}", "listed-[12]"]
    compare(nodes, [find(transactional_id_pattern=pattern) for pattern in patterns])
    compare(nodes, [find(duration_filter=duration) for duration in (-1, 100_000_000)])
    compare(nodes, [describe("", "stranger", "listed-1"), describe(), end("listed-1", own, 0, is_commit=True)])
