"""Tests that the watcher finds its own group's topics, and calls only permitted workers."""

from collections.abc import Iterator

import pytest

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.common.passwords import MASK
from kafkalab.lab.connect import watcher
from kafkalab.lab.connect.watcher import ConnectWatcher, WorkerGroupInfo
from tests.support.fakes.connect_worker import FILE_SOURCE, LAB_SETTINGS, PASSWORDS, FakeWorker, write_records

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(1, 1, combined=True, port=0, config=LAB_SETTINGS) as made:
        write_records(made, prefix="other-")
        write_records(made, [("order-status", "17", "paid")])
        yield made


@pytest.fixture
def client(lab: Lab) -> Iterator[KafkaClient]:
    with KafkaClient(lab.bootstrap_servers, "kafkalab-window-connect") as made:
        yield made


def test_an_address_of_another_machine_is_called_only_when_allowed(lab: Lab, client: KafkaClient, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(watcher, "is_on_this_machine", lambda url: False)
    with FakeWorker(client.metadata().cluster_id) as worker:
        worker.answers[f"GET /connector-plugins/{FILE_SOURCE}/config"] = [{"name": "file", "type": "PASSWORD"}]
        write_records(lab, worker.records, prefix="our-")
        watch, sighting = ConnectWatcher(client, "workers"), WorkerGroupInfo([worker.url], [*client.metadata().topics])
        state = watch.look(sighting)
        assert sorted(state.topics.values()) == ["our-connect-configs", "our-connect-offsets", "our-connect-status"]
        assert [*state.connectors] == ["bad", "src"] and state.workers[0].needs_consent and not worker.calls
        assert not any(password in str(state) for password in PASSWORDS)

        write_records(lab, [("connect-status", "status-connector-src", '{"state":"FAILED","trace":"/data/in.txt, hunter22"}')], "our-")
        state = watch.look(sighting._replace(allowed=[worker.url]))
        assert state.can_be_called and state.connectors["src"].status.trace == f"{MASK}, {MASK}"
        assert "/data/in.txt" not in str(state)


def test_a_worker_of_another_cluster_at_the_address_is_left_alone(client: KafkaClient) -> None:
    with FakeWorker("another") as worker:
        state = ConnectWatcher(client, "workers").look(WorkerGroupInfo([worker.url, f"{worker.url}x"], ["other-connect-status"]))
        assert [call for call, _ in worker.calls] == ["GET /"] and not state.can_be_called and not state.connectors
        assert "another Kafka cluster" in state.workers[0].problem and "not a valid Connect worker URL" in state.workers[1].problem


def test_a_worker_gets_time_to_start_its_rest_api(client: KafkaClient, monkeypatch: pytest.MonkeyPatch) -> None:
    with FakeWorker() as worker:
        worker.answers["GET /"] = 404, {"message": "Not Found"}
        watch, sighting = ConnectWatcher(client, "workers"), WorkerGroupInfo([worker.url], [])
        assert watch.look(sighting).workers == [watcher.ConnectWorker(worker.url)]
        monkeypatch.setattr(watcher, "START_S", 0.0)
        assert watch.look(sighting).workers[0].problem == "Not Found"


def test_without_the_topics_the_worker_is_asked(client: KafkaClient) -> None:
    with FakeWorker(client.metadata().cluster_id) as worker:
        status = {"connector": {"state": "RUNNING"}, "tasks": [{"id": 0, "state": "FAILED", "trace": "hunter22?"}]}
        worker.answers |= {
            "GET /connectors?expand=status&expand=info": {"db": {"info": {"config": {"password": "hunter22"}}, "status": status}},
            "GET /connectors/db/topics": {"db": {"topics": ["rows"]}},
            "GET /connectors/db/offsets": {"offsets": [{"partition": {"table": "t"}, "offset": {"id": 7}}]},
        }
        found = ConnectWatcher(client, "workers").look(WorkerGroupInfo([worker.url], [], in_focus="db")).connectors["db"]
        assert (found.tasks[0].trace, found.topics, found.offsets) == (f"{MASK}?", ("rows",), (('{"table": "t"}', '{"id": 7}'),))
