"""Tests for findings about clients that send too many requests, reconnect too often, or use the wrong broker."""

import asyncio
from collections.abc import Iterator
from contextlib import closing, suppress

import pytest
from aiokafka import AIOKafkaClient, AIOKafkaProducer
from aiokafka.errors import KafkaError
from aiokafka.protocol.offset import OffsetRequest
from kafka import KafkaProducer
from kafka.errors import KafkaConnectionError

from kafkalab import Lab
from kafkalab.analysis.findings.diagnoses.connections import FormerLeader, LeakedConnections, LoginStorm, MetadataStorm, ReconnectStorm
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.testing.pool import discard, start_lab
from tests.support.clients.patients import PATIENT_NODES, Patients
from tests.support.clients.wire import Wire
from tests.support.clusters.secured_listeners import password_of, server_settings
from tests.support.waiting import WAIT_S, wait_for


@pytest.fixture
def two_brokers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    listeners = server_settings(tmp_path_factory.mktemp("keys"), PLAINTEXT="PLAINTEXT", LOGIN="SASL_PLAINTEXT", CONTROLLER="PLAINTEXT")
    config = {**listeners, **PATIENT_NODES, "sasl.enabled.mechanisms": "PLAIN"}
    lab = start_lab({"brokers": 2, "controllers": 1, "config": config, "identify_processes": False})
    yield lab
    discard(lab)


@pytest.fixture
def lab(two_brokers: Lab, topic: str, wide_windows: None) -> Lab:
    two_brokers.create_topic(topic, 1, 2, {"min.insync.replicas": 2})
    two_brokers.clear_findings()
    return two_brokers


def login(lab: Lab, password: str, mechanism: str = "PLAIN") -> dict[str, object]:
    secrets = {"sasl_mechanism": mechanism, "sasl_username": "alice", "sasl_password": password}
    return {"bootstrap_servers": lab.listeners["LOGIN"], "security_protocol": "SASL_PLAINTEXT", **secrets}


def test_a_metadata_request_per_record_is_a_metadata_storm(
    lab: Lab, patients: Patients, topic: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(MetadataStorm, "HINT_FROM", 20)
    monkeypatch.setattr(MetadataStorm, "WARNING_FROM", 60)
    producer = patients.producer("curious")

    def look_up(times: int) -> list[Finding]:
        for _ in range(times):
            producer.list_topics(topic, WAIT_S)
        return lab.findings()

    assert not look_up(10)
    # The library spreads the requests over up to three connections, which are counted separately.
    (finding,) = look_up(35) or look_up(15)
    assert (finding.kind, finding.setting, finding.is_warning) == ("metadata-storm", "topic.metadata.refresh.interval.ms", False)
    assert not look_up(135)[0].is_warning, "a monitor does nothing else"
    producer.produce(topic, b"order")
    assert producer.flush(WAIT_S) == 0
    assert look_up(10)[0].is_warning


@pytest.mark.parametrize(
    ("logins_min", "kind", "words"),
    [(1_000, "reconnect-storm", "aiokafka opened and closed "), (10, "login-storm", "login attempts on listener LOGIN")],
)
def test_a_client_for_each_task_gets_one_hint_about_reconnects_or_logins(
    lab: Lab, patients: Patients, monkeypatch: pytest.MonkeyPatch, logins_min: int, kind: str, words: str
) -> None:
    monkeypatch.setattr(ReconnectStorm, "CONNECTIONS_MIN", 10)
    monkeypatch.setattr(LoginStorm, "LOGINS_MIN", logins_min)

    async def work() -> None:
        secrets = {"security_protocol": "SASL_PLAINTEXT", "sasl_plain_username": "alice", "sasl_plain_password": password_of("alice")}
        for _ in range(10):
            async with AIOKafkaProducer(bootstrap_servers=lab.listeners["LOGIN"], **secrets):
                pass

    asyncio.run(work())
    assert words in patients.found(kind).text
    assert [finding.is_warning for finding in lab.findings()] == [False]


@pytest.mark.expects_warnings
def test_a_failed_login_is_a_finding_until_the_client_logs_in(lab: Lab, patients: Patients) -> None:
    async def connect(password: str) -> None:
        secrets = {"security_protocol": "SASL_PLAINTEXT", "sasl_plain_username": "alice", "sasl_plain_password": password}
        producer = AIOKafkaProducer(bootstrap_servers=lab.listeners["LOGIN"], **secrets)
        with suppress(KafkaError):
            await producer.start()
        await producer.stop()

    asyncio.run(connect("guessed"))
    finding = patients.found("rejected-connection", lambda candidate: candidate.error == "WRONG_PASSWORD")
    assert finding.setting == "sasl_plain_password" and "Wrong password for user alice" in finding.text and "guessed" not in str(finding)
    asyncio.run(connect(password_of("alice")))
    patients.found("rejected-connection", lambda candidate: candidate.is_resolved)


@pytest.mark.expects_warnings
def test_a_tls_client_on_a_plaintext_listener_gets_one_finding_however_often_it_retries(
    lab: Lab, patients: Patients, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(ReconnectStorm, "CONNECTIONS_MIN", 1_000_000)
    patients.consumer("secure", security_protocol="SSL", reconnect_backoff_ms=10, reconnect_backoff_max_ms=10)
    finding = patients.found("rejected-connection", lambda candidate: candidate.error == "TLS_TO_PLAINTEXT")
    assert finding.setting == "security.protocol"
    monkeypatch.setattr(ReconnectStorm, "CONNECTIONS_MIN", 3)
    assert "expects plaintext" in patients.found("reconnect-storm", lambda candidate: candidate.is_warning).text
    assert len(lab.findings(app=finding.application)) == 1


@pytest.mark.expects_warnings
@pytest.mark.parametrize(
    ("mechanism", "error", "setting"),
    [("PLAIN", "SASL_AUTHENTICATION_FAILED", "sasl.password"), ("SCRAM-SHA-512", "UNSUPPORTED_SASL_MECHANISM", "sasl.mechanism")],
)
def test_a_wrong_login_is_tried_again_and_again(lab: Lab, patients: Patients, mechanism: str, error: str, setting: str) -> None:
    patients.consumer("stubborn", reconnect_backoff_ms=10, reconnect_backoff_max_ms=10, **login(lab, "mistyped", mechanism))
    finding = patients.found("login-storm", lambda candidate: candidate.is_warning, polls=False)
    assert finding.text.endswith(f"Most recent error: {error}.") and finding.setting == setting and "mistyped" not in str(finding)


def test_clients_that_are_not_closed_leak_connections(lab: Lab, patients: Patients, topic: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(LeakedConnections, "IDLE_MS", 300)
    monkeypatch.setattr(LeakedConnections, "HINT_FROM", 4)
    # The producers keep pushing their metrics, which is not use.
    monkeypatch.setattr("kafkalab.engine.broker.client_metrics.CAPTURE_INTERVAL_MS", 100)
    for _ in range(4):
        producer = patients.producer("careless")
        producer.produce(topic, b"order")
        assert producer.flush(WAIT_S) == 0
    finding = patients.found("leaked-connections")
    assert finding.client_id == "careless" and "idle for 0.3 s" in finding.text
    assert {row.kind for row in lab.requests_of(finding)} == {"opened"}


def test_a_client_that_routes_by_hand_keeps_asking_the_former_leader(
    lab: Lab, patients: Patients, topic: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(FormerLeader, "SPAN_MS_MIN", 200)
    former, leader = lab.describe().partition(topic, 0).replicas

    async def ask() -> None:
        client = AIOKafkaClient(bootstrap_servers=lab.bootstrap_servers)
        await client.bootstrap()
        try:
            await asyncio.to_thread(lab.reassign, topic, 0, [leader, former])
            await asyncio.to_thread(lab.elect_leaders, topic)
            while not await asyncio.to_thread(lab.findings, kind="former-leader"):
                for _ in range(5):
                    await client.send(former, OffsetRequest(-1, 0, [(topic, [(0, -1)])]))
        finally:
            await client.close()

    asyncio.run(asyncio.wait_for(ask(), 60))
    finding = patients.found("former-leader")
    assert f"requests for {topic}-0 to broker {former}" in finding.text and finding.text.endswith(f"The leader is broker {leader}.")
    assert finding.setting == "metadata_max_age_ms"


@pytest.mark.expects_warnings
def test_a_client_that_is_tied_to_an_old_kafka(lab: Lab, patients: Patients, topic: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ReconnectStorm, "CONNECTIONS_MIN", 3)
    old = {"api_version": (0, 10, 1), "enable_idempotence": False, "retries": 3, "retry_backoff_ms": 10}
    producer = KafkaProducer(bootstrap_servers=lab.bootstrap_servers, client_id="kafka-python-legacy", **old)
    with closing(producer), pytest.raises(KafkaConnectionError):
        producer.send(topic, b"old").get(WAIT_S)
    finding = patients.found("removed-version")
    assert finding.text == "kafka-python-legacy sent Produce version 2 and was disconnected. Since Kafka 4.0, the minimum version is 3."
    assert finding.setting == "api_version"
    assert [candidate.kind for candidate in lab.findings(client="kafka-python-legacy")] == ["removed-version"]


def test_a_producer_over_its_quota_is_throttled(lab: Lab, patients: Patients, topic: str) -> None:
    entity = [{"entity_type": "client-id", "entity_name": "greedy"}]
    with Wire(lab.bootstrap_servers, "admin") as wire:
        wire.ask((ApiKey.ALTER_CLIENT_QUOTAS, 0, {"entries": [{"entity": entity, "ops": [{"key": "producer_byte_rate", "value": 1e4}]}]}))
    producer = patients.producer("greedy")

    def throttled() -> bool:
        if not producer.flush(0):
            producer.produce(topic, bytes(150_000))
        return any(finding.is_warning for finding in lab.findings(kind="throttled"))

    wait_for(throttled, "a throttle")
    producer.purge()
    (finding,) = lab.findings(kind="throttled")
    assert (finding.client_id, finding.setting) == (
        "greedy",
        "producer_byte_rate",
    ) and "throttled greedy. The longest delay was" in finding.text


def test_acks_all_with_min_insync_replicas_1(topic: str) -> None:
    def write(client_id: str, name: str, acks: str = "all") -> None:
        producer = patients.producer(client_id, acks=acks)
        producer.produce(name, b"order")
        assert producer.flush(WAIT_S) == 0

    with Lab(brokers=2, controllers=1, config=PATIENT_NODES) as lab, Patients(lab, topic) as patients:
        lab.create_topic(topic, 1, 2, {"min.insync.replicas": 2})
        leader, follower = lab.create_topic("risky", 1, 2).partitions[0].replicas
        write("safe", topic)
        write("hasty", "risky", "1")
        assert not lab.findings()
        write("hopeful", "risky")
        write("trusting", lab.create_topic("shaky", 1, 2).name)
        (finding,) = lab.findings()
        assert (finding.kind, finding.application, finding.is_warning) == ("acks-all-one-replica", "", False)
        assert "is 1 for risky, shaky." in finding.text and not lab.findings(client="hopeful")
        lab.alter_topic("shaky", {"min.insync.replicas": 2})
        patients.found(finding.kind, lambda candidate: candidate.topic == "risky")
        lab.stop(follower)
        wait_for(lambda: lab.describe().partition("risky", 0).isr == (leader,), "the follower's leaving the ISR")
        assert not lab.findings(kind=finding.kind)[0].is_resolved
        write("hopeful", "risky")
        assert f"only one of 2 replicas (broker {leader}) was in sync" in lab.findings(app="")[0].text
        lab.alter_topic("risky", {"min.insync.replicas": 2})
        wait_for(lambda: lab.findings(kind=finding.kind)[0].is_resolved, "the end of the finding")
