"""Tests for how each rule effect and condition affects requests on the wire."""

import pickle
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from kafkalab import Errors, HostError, Lab, RuleRejected
from kafkalab.cli.orders import obey
from kafkalab.cluster.plan.ports import accepts_connections
from kafkalab.engine.broker.response_errors import find_errors
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.faults.api_errors import errors_of
from kafkalab.engine.faults.rule_checks import APIS
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.layout import Layout, layout_of_schema
from kafkalab.engine.protocol.schemas import request_schema
from kafkalab.engine.record.batch import Record, build_batch, iter_records, read_header, validate
from kafkalab.engine.telemetry.levels import ConnectionLevel
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.engine.telemetry.rules import HeldEnded, RuleChanged, RuleHit
from kafkalab.ui.model.diagnoses.error_rules import error_words
from tests.support.clients.raw_client import RawClient, exchange
from tests.support.clients.wire import Wire
from tests.support.waiting import wait_for

SILENCE_S = 0.2


@pytest.fixture
def client(lab: Lab, topic: str) -> Iterator[RawClient]:
    lab.create_topic(topic, partitions=2)
    with RawClient(lab.bootstrap_servers) as connected:
        yield connected


def produce_body(topic: str, *partitions: int, acks: int = -1, topic_id: Any = None) -> dict[str, Any]:
    batch = build_batch([Record(0, 1_700_000_000_000, b"key", b"value", ())])
    data = [{"index": index, "records": batch} for index in partitions or (0,)]
    return {"acks": acks, "timeout": 7_000, "topic_data": [{"name": topic, "topic_id": topic_id, "partition_data": data}]}


def produce(client: RawClient, topic: str, *partitions: int) -> dict[int, int]:
    (answered,) = client.ask(ApiKey.PRODUCE, 9, produce_body(topic, *partitions)).responses
    return {row.index: row.error_code for row in answered.partition_responses}


def produce_apart(lab: Lab, topic: str, *partitions: int) -> dict[int, int]:
    with RawClient(lab.bootstrap_servers) as client:
        return produce(client, topic, *partitions)


def frame(api_key: ApiKey, version: int, body: dict[str, Any]) -> bytes:
    return b"".join(codec.encode_request(api_key, version, 1, "raw-client", body))


def fetch_body(topic: str, *partitions: int, topic_id: Any = None, **more: Any) -> dict[str, Any]:
    rows = [{"partition": index, "fetch_offset": 0, "partition_max_bytes": 1 << 20} for index in partitions]
    return {"max_wait": 0, "min_bytes": 1, "topics": [{"topic": topic, "topic_id": topic_id, "partitions": rows}] if rows else [], **more}


def fetched(client: RawClient, topic: str, partition: int = 0) -> bytes:
    return bytes(client.ask(ApiKey.FETCH, 12, fetch_body(topic, partition)).responses[0].partitions[0].records)


def values(client: RawClient, topic: str, partition: int = 0) -> list[bytes | None]:
    return [record.value for record in iter_records(fetched(client, topic, partition))]


def assert_silence(wire: Wire) -> None:
    wire.socket.settimeout(SILENCE_S)
    with pytest.raises(TimeoutError):
        wire.receive()


def id_of(client: RawClient, topic: str) -> Any:
    return client.ask(ApiKey.METADATA, 12, {"topics": [{"name": topic}]}).topics[0].topic_id


@pytest.mark.parametrize("after_work", [False, True])
def test_an_error_is_for_the_matching_partition_only(lab: Lab, client: RawClient, topic: str, after_work: bool) -> None:
    lab.add_rule("Produce", topic=topic, partition=1, error="NOT_ENOUGH_REPLICAS", after_work=after_work)
    assert produce(client, topic, 0, 1) == {0: 0, 1: Errors.NOT_ENOUGH_REPLICAS}
    assert (len(values(client, topic, 0)), len(values(client, topic, 1))) == (1, int(after_work))


def test_after_and_times_count_matching_requests_and_the_first_rule_wins(lab: Lab, client: RawClient, topic: str) -> None:
    others = [
        lab.add_rule("Produce", error="CORRUPT_MESSAGE", **selector)
        for selector in ({"client": "other"}, {"topic": "other"}, {"node": 101})
    ]
    first = lab.add_rule("Produce", error="REQUEST_TIMED_OUT", after=2, times=2)
    second = lab.add_rule("produce", client="raw-client", node=1, error=Errors.MESSAGE_TOO_LARGE, after=1, times=2)
    assert [produce(client, topic)[0] for _ in range(6)] == [0, 10, 7, 7, 10, 0]
    assert [(rule.seen, rule.hits) for rule in (first, second, *others)] == [(4, 2), (3, 2), (0, 0), (0, 0), (0, 0)]


def test_a_rule_takes_the_place_of_the_one_that_it_replaces(lab: Lab, client: RawClient, topic: str) -> None:
    first, second = lab.add_rule("Produce", delay_ms=1), lab.add_rule("Produce", error="NOT_ENOUGH_REPLICAS")
    with pytest.raises(RuleRejected, match="cannot return"):
        lab.add_rule("Produce", error="NOT_COORDINATOR", replaces=first.id)
    changed = lab.add_rule("Produce", error="MESSAGE_TOO_LARGE", replaces=first.id)
    with pytest.raises(RuleRejected, match=f"Rule {first.id} does not exist"):
        lab.add_rule("Produce", close=True, replaces=first.id)
    assert [state.id for state in lab.rules()] == [changed.id, second.id] and not first.is_on
    assert produce(client, topic) == {0: Errors.MESSAGE_TOO_LARGE}
    changed.switch(False)
    assert not lab.add_rule("Produce", close=True, replaces=changed.id).is_on


def test_an_argument_of_the_wrong_type_is_named(lab: Lab) -> None:
    rule = lab.add_rule("Produce", hold=True)
    wrong: Any = [5]
    for name, call in {
        "edits": lambda: lab.release(1, wrong),
        "request_id": lambda: lab.fail_held(wrong, "NOT_COORDINATOR"),
        "rule_id": lambda: lab.remove_rule(wrong),
        "replaces": lambda: lab.add_rule(close=True, replaces=wrong),
        "on": lambda: rule.switch(wrong),
        "hits": lambda: rule.wait(wrong),
        "timeout": lambda: lab.wait_until_held(wrong),
    }.items():
        with pytest.raises(RuleRejected, match=rf"^{name} must be .*, not \[5\]\.$"):
            call()


def test_a_rule_is_switched_removed_and_reported(lab: Lab, client: RawClient, topic: str) -> None:
    reader = lab.hub.open_reader()
    with lab.add_rule("Produce", error="REQUEST_TIMED_OUT") as rule:
        rule.switch(False)
        assert produce(client, topic) == {0: 0}
        lab.switch_rule(rule.id, on=True)
        assert produce(client, topic) == {0: Errors.REQUEST_TIMED_OUT}
    assert produce(client, topic) == {0: 0}
    assert (rule.hits, rule.is_on, lab.rules()) == (1, False, [])
    with pytest.raises(RuleRejected, match=rf"Rule {rule.id} does not exist\. Available rules: none"):
        lab.remove_rule(rule.id)
    told = [getattr(event, "change", None) or event.subject for event in reader.drain()[0] if isinstance(event, RuleChanged | RuleHit)]
    reader.close()
    assert told == ["added", "off", "on", f"{topic}-0", "removed"]


def test_a_topic_is_matched_by_its_id_and_in_a_fetch_session(lab: Lab, client: RawClient, topic: str) -> None:
    topic_id = id_of(client, topic)
    lab.add_rule("Produce", topic=topic, error="REQUEST_TIMED_OUT", times=1)
    (answered,) = client.ask(ApiKey.PRODUCE, 13, produce_body(topic, topic_id=topic_id)).responses
    assert (answered.topic_id, answered.partition_responses[0].error_code, answered.partition_responses[0].base_offset) == (topic_id, 7, -1)

    session_id = client.ask(ApiKey.FETCH, 16, fetch_body(topic, 0, 1, topic_id=topic_id, session_epoch=0)).session_id
    lab.add_rule("Fetch", topic=topic, partition=1, error="NOT_LEADER_OR_FOLLOWER", times=1)

    def rows(epoch: int, max_wait: int) -> list[tuple[int, int, int]]:
        response = client.ask(ApiKey.FETCH, 16, fetch_body(topic, session_id=session_id, session_epoch=epoch, max_wait=max_wait))
        assert response.error_code == 0
        return [
            (row.partition_index, row.error_code, row.high_watermark)
            for topic_entry in response.responses
            for row in topic_entry.partitions
        ]

    assert rows(1, 600_000) == [(1, Errors.NOT_LEADER_OR_FOLLOWER, -1)]
    assert rows(2, 0) == [(1, 0, 0)]


def test_batches_behind_a_rejected_first_one_are_rejected_until_its_retry(lab: Lab, client: RawClient, topic: str) -> None:
    def request(sequence: int) -> tuple[ApiKey, int, dict[str, Any]]:
        batch = build_batch(
            [Record(0, 1_700_000_000_000, None, b"%d" % sequence, ())], producer_id=7, producer_epoch=0, base_sequence=sequence
        )
        return ApiKey.PRODUCE, 9, {"acks": -1, "topic_data": [{"name": topic, "partition_data": [{"index": 0, "records": batch}]}]}

    rule = lab.break_client("moved-leader")
    codes = [response.responses[0].partition_responses[0].error_code for response in client.ask_at_once(*map(request, (0, 1, 0, 1)))]
    assert codes == [Errors.NOT_LEADER_OR_FOLLOWER, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, 0, 0]
    assert (rule.hits, values(client, topic)) == (1, [b"0", b"1"])


def test_the_window_explains_an_error_by_its_rule(lab: Lab, client: RawClient, topic: str) -> None:
    rule = lab.add_rule("Heartbeat", error="UNKNOWN_MEMBER_ID")
    client.ask(ApiKey.HEARTBEAT, 4, {"group_id": topic})

    def given() -> GivenError | None:
        levels = [level for level in lab.hub.levels().values() if isinstance(level, ConnectionLevel)]
        return next((error for level in levels for error in level.errors if error.subject == topic), None)

    assert error_words(wait_for(given, "the error")) == f"UNKNOWN_MEMBER_ID: injected by rule {rule.id}"


def test_text_commands_print_the_rule_id(lab: Lab) -> None:
    answers: list[str] = []
    obey(lab, ["add-rule Produce hold times=1", "add-rule Prodce hold"], answers.append)
    assert answers == [
        f"OK add-rule Produce hold times=1: rule {lab.rules()[0].id}",
        "ERROR add-rule Prodce hold: Unknown API 'Prodce'. Did you mean Produce?",
    ]


def test_another_process_gets_the_state_of_a_rule(lab: Lab) -> None:
    assert [pickle.loads(pickle.dumps(lab.add_rule(hold=True)))] == lab.rules()


def test_a_forwarded_request_fails_for_one_topic(lab: Lab, client: RawClient, topic: str) -> None:
    lab.add_rule("CreateTopics", topic=f"{topic}-b", error="POLICY_VIOLATION")
    topics = [{"name": f"{topic}-{end}", "num_partitions": 1, "replication_factor": 1} for end in "ab"]
    response = client.ask(ApiKey.CREATE_TOPICS, 7, {"topics": topics, "timeout": 30_000})
    assert [(row.name[-1], row.error_code) for row in response.topics] == [("a", 0), ("b", Errors.POLICY_VIOLATION)]
    wait_for(lambda: f"{topic}-a" in lab.describe().topics, "the rule's effect")
    assert f"{topic}-b" not in lab.describe().topics


def test_metadata_with_an_error_still_lists_the_brokers(lab: Lab, client: RawClient, topic: str) -> None:
    rule = lab.add_rule("Metadata", topic=topic, error="LEADER_NOT_AVAILABLE")
    for asked in (None, [{"name": topic}]):
        response = client.ask(ApiKey.METADATA, 12, {"topics": asked})
        assert [(row.name, len(row.partitions)) for row in response.topics if row.error_code] == [(topic, 0)]
        assert len(response.brokers) == 1
    client.ask(ApiKey.METADATA, 12, {"topics": []})
    assert rule.hits == 2


def _one_of_each(layout: Layout) -> dict[str, Any]:
    body: dict[str, Any] = {}
    for field in layout.fields:
        value = (
            {"string": "x", "int16": 1, "int32": 1, "uuid": uuid.UUID(int=7)}.get(field.kafka_type)
            if field.message is None
            else _one_of_each(field.message)
        )
        if value is not None and field.tag is None and not field.name.startswith("session_"):
            body[field.name] = [value] if field.is_array else value
    return body


@pytest.mark.parametrize("api_key", [key for key in APIS if API_SPECS[key].on_broker], ids=lambda key: key.name)
def test_each_api_carries_its_errors_in_its_oldest_and_newest_version(lab: Lab, api_key: ApiKey) -> None:
    spec, errors = API_SPECS[api_key], errors_of(api_key)
    # Before version 3, DescribeLogDirs has no field for these errors.
    oldest = 3 if api_key is ApiKey.DESCRIBE_LOG_DIRS else spec.min_version
    with RawClient(lab.bootstrap_servers) as client:
        for error in {errors[0], errors[-2]}:
            with lab.add_rule(spec.name, error=error.name) as rule:
                for version in (oldest, spec.max_version):
                    body = _one_of_each(layout_of_schema(request_schema(api_key, version)))
                    if api_key is ApiKey.SHARE_FETCH:
                        body["share_session_epoch"] = 0
                    elif api_key is ApiKey.SHARE_ACKNOWLEDGE:
                        client.ask(ApiKey.SHARE_FETCH, version, {"group_id": "x", "member_id": "x", "share_session_epoch": 0})
                    found = {failure.code for failure in find_errors(api_key, version, client.ask(api_key, version, body))}
                    # Old versions have older names for some errors.
                    assert found == {error} or (found and version < spec.max_version), (error, version)
            assert rule.hits == 2


@pytest.mark.parametrize(
    ("effect", "comes_back", "written"),
    [
        ({"drop": "request"}, None, 0),
        ({"drop": "response"}, None, 1),
        ({"close": True}, b"", 0),
        ({"close": True, "after_work": True}, b"", 1),
    ],
)
def test_a_loss_is_silent_and_a_close_is_not(
    lab: Lab, client: RawClient, topic: str, effect: dict[str, Any], comes_back: bytes | None, written: int
) -> None:
    rule = lab.add_rule("Produce", topic=topic, times=1, **effect)
    request = frame(ApiKey.PRODUCE, 9, produce_body(topic))
    # Later requests on the connection are lost too.
    assert exchange(lab.bootstrap_servers, request * 2, SILENCE_S if comes_back is None else 30) == comes_back
    rule.wait()
    assert produce(client, topic) == {0: 0}
    assert len(values(client, topic)) == written + 1


def test_a_producer_without_acks_learns_of_an_error_by_the_close(lab: Lab, client: RawClient, topic: str) -> None:
    lost, failed = lab.add_rule("Produce", drop="response"), lab.add_rule("Produce", error="MESSAGE_TOO_LARGE")
    assert exchange(lab.bootstrap_servers, frame(ApiKey.PRODUCE, 9, produce_body(topic, acks=0)), 30) == b""
    assert (lost.hits, failed.hits) == (0, 1)


@pytest.mark.parametrize("after_work", [False, True])
def test_a_delay_ends_by_itself_or_with_its_rule(lab: Lab, client: RawClient, topic: str, after_work: bool) -> None:
    lab.add_rule("Produce", delay_ms=1, times=1, after_work=after_work)
    assert produce(client, topic) == {0: 0}
    with ThreadPoolExecutor() as pool, lab.add_rule("Produce", delay_ms=3_600_000, after_work=after_work) as rule:
        delayed = pool.submit(produce_apart, lab, topic)
        rule.wait()
        wait_for(lambda: len(values(client, topic)) == 1 + after_work, "the rule's effect")
        assert not delayed.done()
    assert delayed.result() == {0: 0}


def test_a_throttled_client_gets_its_response_and_is_muted(lab: Lab, client: RawClient, topic: str) -> None:
    lab.add_rule("Produce", throttle_ms=3_600_000, times=1)
    request = (ApiKey.PRODUCE, 9, produce_body(topic))
    with Wire(lab.bootstrap_servers, "hasty") as throttled:
        throttled.ask(request)
        assert lab.requests("Produce", topic=topic)[0].decoded_response.throttle_time == 3_600_000
        throttled.send(request)
        wait_for(lambda: lab.requests(topic=topic, where="is:waiting") or None, "the second request")
        assert_silence(throttled)
    assert len(values(client, topic)) == 1


def test_a_corrupted_batch_is_a_copy_and_only_a_response_with_records_counts(lab: Lab, client: RawClient, topic: str) -> None:
    rule = lab.add_rule(corrupt=True, topic=topic, times=1)
    assert (fetched(client, topic), rule.hits) == (b"", 0)
    large = build_batch([Record(0, 1_700_000_000_000, None, bytes(100_000), ())])
    client.ask(ApiKey.PRODUCE, 9, {"acks": 1, "topic_data": [{"name": topic, "partition_data": [{"index": 0, "records": large}]}]})
    broken, whole = fetched(client, topic), fetched(client, topic)
    with pytest.raises(ApiError, match="CORRUPT_MESSAGE"):
        validate(broken, 0, read_header(broken))
    validate(whole, 0, read_header(whole))
    assert (rule.hits, sum(a != b for a, b in zip(broken, whole, strict=True))) == (1, 1)


def test_a_held_request_is_listed_edited_and_released(lab: Lab, client: RawClient, topic: str, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level("INFO", "kafkalab.engine.events")
    with ThreadPoolExecutor() as pool, lab.add_rule("Produce", hold=True, times=1):
        sent = pool.submit(produce_apart, lab, topic)
        held = lab.wait_until_held()
        assert (held.api, held.client_id, held.subject, held.gives_up_ms - held.since_ms) == ("Produce", "raw-client", f"{topic}-0", 7_000)
        assert produce(client, topic) == {0: 0}
        with pytest.raises(RuleRejected, match=r"acks must be between -1 and 1, but got 70000\. The closest valid value is 1"):
            lab.release(held.id, {"acks": 70_000})
        assert lab.held() == [held]
        lab.release(held.id, {"index": "1", "value": "edited"})
        assert (sent.result(), lab.held(), values(client, topic, 1)) == ({1: 0}, [], [b"edited"])
        assert "index=1" in caplog.text and "records[0].value=…" in caplog.text and "=edited" not in caplog.text
        with pytest.raises(RuleRejected, match="Held requests: none"):
            lab.release(held.id)


def test_a_waiting_row_gets_its_rule_when_the_verdict_comes_late(
    lab: Lab, client: RawClient, topic: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    runner, questions = lab._supervisor.nodes[1].runner, []
    referee = runner.referee
    monkeypatch.setattr(runner, "referee", lambda *question: questions.append(question))
    with ThreadPoolExecutor() as pool, lab.add_rule("Produce", topic=topic, hold=True) as rule:
        pool.submit(produce_apart, lab, topic)
        (undecided,) = wait_for(lambda: lab.requests("Produce", topic=topic) or None, "the request")
        referee(*questions[0])
        lab.wait_until_held()
        assert (undecided.rule, lab.requests("Produce", topic=topic)[0].rule.rule_id) == (None, rule.id)


def test_a_held_request_is_answered_with_an_error(lab: Lab, client: RawClient, topic: str) -> None:
    with ThreadPoolExecutor() as pool, lab.add_rule("Produce", partition=0, hold=True):
        sent = pool.submit(produce_apart, lab, topic, 0, 1)
        held = lab.wait_until_held()
        with pytest.raises(RuleRejected, match="Produce cannot return NOT_COORDINATOR"):
            lab.fail_held(held.id, "NOT_COORDINATOR")
        lab.fail_held(held.id, "not_enough_replicas")
        assert sent.result() == {0: Errors.NOT_ENOUGH_REPLICAS, 1: 0}


def test_a_held_request_is_dropped_when_its_client_has_gone(lab: Lab, client: RawClient, topic: str) -> None:
    reader, events = lab.hub.open_reader(), []
    lab.add_rule("Produce", hold=True, times=1)
    with Wire(lab.bootstrap_servers, "raw-client") as wire:
        # Send more than a connection normally reads ahead while a request is in progress.
        wire.socket.sendall(frame(ApiKey.PRODUCE, 9, produce_body(topic)) * 10_000)
        lab.wait_until_held()
        assert_silence(wire)
    wait_for(lambda: events.extend(reader.drain()[0]) or any(isinstance(event, HeldEnded) for event in events), "the rule's effect")
    reader.close()
    assert [event.outcome for event in events if isinstance(event, HeldEnded)] == ["abandoned"]
    assert (lab.held(), values(client, topic)) == ([], [])


def test_a_catch_all_rule_skips_internal_and_inter_node_requests(lab: Lab, topic: str) -> None:
    rule = lab.add_rule(hold=True)
    lab.create_topic(topic)
    lab.wait_until_healthy()
    lab.delete_topic(topic)
    assert rule.hits == 0
    with pytest.raises(HostError, match="No request was held"):
        lab.wait_until_held(timeout=0)
    with pytest.raises(HostError, match="expected hits: 1, actual hits: 0"):
        rule.wait(timeout=0)


def test_nodes_are_hit_when_the_rule_says_so(lab: Lab, client: RawClient, topic: str) -> None:
    rule = lab.add_rule("Fetch", from_nodes=True, delay_ms=1, times=1)
    lab.delete_topic(topic)
    rule.wait()
    with pytest.raises(HostError, match="Node 7 does not exist"):
        lab.add_rule(node=7, hold=True)


@pytest.mark.thorough
def test_counts_match_the_cluster_with_nodes_in_processes_and_over_restarts() -> None:
    with Lab(
        brokers=2, controllers=1, isolation="process", config={"broker.session.timeout.ms": 3000, "broker.heartbeat.interval.ms": 300}
    ) as lab:

        def ask(address: str) -> int:
            with RawClient(address) as client:
                return int(client.ask(ApiKey.LIST_GROUPS, 4, {}).error_code)

        first, second = lab.bootstrap_servers.split(",")
        rule = lab.add_rule("ListGroups", error="COORDINATOR_NOT_AVAILABLE", after=3, times=5)
        with ThreadPoolExecutor(8) as pool:
            assert list(pool.map(ask, [first, second] * 10)).count(Errors.COORDINATOR_NOT_AVAILABLE) == rule.hits == 5

            holding = lab.add_rule("ListGroups", hold=True)
            killed, stopped = pool.submit(ask, first), pool.submit(ask, second)
            wait_for(lambda: len(lab.held()) == 2, "the rule's effect")
            lab.restart(2)
            assert [held.node_id for held in lab.held()] == [1]
            lab.kill(1)
            assert isinstance(killed.exception(), ConnectionError) and isinstance(stopped.exception(), ConnectionError)
            assert lab.held() == []

            wait_for(lambda: accepts_connections("127.0.0.1", int(second.rpartition(":")[2])), "the rule's effect")
            again = pool.submit(ask, second)
            assert lab.wait_until_held().node_id == 2
            holding.remove()
            assert (again.result(), holding.hits, rule.hits) == (0, 3, 5)
