"""Tests that REST calls go only to the named worker, and that every failure produces a readable message."""

import socket
from collections.abc import Iterator

import pytest

from kafkalab.cluster.java import rest
from kafkalab.cluster.java.rest import WorkerAbsent, WorkerError, parse_url
from kafkalab.lab.connect.rest import WorkerApi, is_on_this_machine
from tests.support.fakes.connect_worker import FakeWorker

pytestmark = pytest.mark.integration


@pytest.fixture
def worker(monkeypatch: pytest.MonkeyPatch) -> Iterator[FakeWorker]:
    monkeypatch.setattr(rest, "RETRY_PAUSE_S", 0.0)
    with FakeWorker() as made:
        yield made


def test_which_addresses_are_of_this_machine() -> None:
    assert all(map(is_on_this_machine, ["http://127.0.0.1:8083/", "https://localhost:8443", f"http://{socket.gethostname()}:8083/"]))
    assert not any(map(is_on_this_machine, ["http://worker.invalid:8083/", "http://localhost.invalid:1/", "http://192.0.2.1:8083/", ""]))


@pytest.mark.parametrize(
    "url",
    [
        "file:///data",
        "http://localhost/",
        "http://localhost:1/x",
        "http://localhost:1/?x",
        "http://a@localhost:1/",
        "http://local\nhost:1/",
    ],
)
def test_an_address_is_a_host_and_a_port_and_nothing_else(url: str) -> None:
    assert parse_url(url) is None


def test_neither_a_redirect_nor_a_proxy_is_followed(worker: FakeWorker, monkeypatch: pytest.MonkeyPatch) -> None:
    with FakeWorker() as other:
        monkeypatch.setenv("http_proxy", other.url)
        monkeypatch.setenv("no_proxy", "")
        worker.answers["GET /"] = 307, b"", ("Location", other.url)
        with pytest.raises(WorkerError, match="HTTP status 307"):
            WorkerApi(worker.url).identity()
        assert not other.calls


@pytest.mark.parametrize(
    ("answer", "said"),
    [
        ((200, b"<html>"), "does not appear to be a Kafka Connect worker"),
        ({"version": 4}, "does not appear to be a Kafka Connect worker"),
        ((200, b" " * 2_000), "too large"),
        ((401, b""), "requires authentication"),
        ((500, {"message": "Request timed out"}), "^Request timed out$"),
    ],
)
def test_wrong_responses(worker: FakeWorker, monkeypatch: pytest.MonkeyPatch, answer: object, said: str) -> None:
    monkeypatch.setattr(rest, "ANSWER_BYTES_MAX", 1_000)
    worker.answers["GET /"] = answer
    with pytest.raises(WorkerError, match=said):
        WorkerApi(worker.url).identity()


def test_a_worker_that_is_silent_or_gone() -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent, pytest.raises(WorkerError, match="did not respond"):
        WorkerApi(f"http://127.0.0.1:{silent.getsockname()[1]}/", timeout_s=0.2).identity()
    with socket.socket() as deaf, pytest.raises(WorkerAbsent, match="cannot be reached"):
        deaf.bind(("127.0.0.1", 0))
        WorkerApi(f"http://127.0.0.1:{deaf.getsockname()[1]}/").identity()


def test_offsets_are_reset_once_the_tasks_have_ended_and_the_connector_pauses_again(worker: FakeWorker) -> None:
    path, task = "/connectors/a%20b%3F", [{"id": 0, "state": "PAUSED"}]
    statuses = iter([("PAUSED", task), ("STOPPED", task), ("STOPPED", [])])
    stops = iter([(409, {"message": "Cannot complete request momentarily due to stale configuration"}), (204, b"")])
    worker.answers |= {
        f"GET {path}/status": lambda _: dict(
            zip(("connector", "tasks"), ({"state": (status := next(statuses))[0]}, status[1]), strict=True)
        ),
        f"PUT {path}/stop": lambda _: next(stops),
        f"DELETE {path}/offsets": {},
        f"PUT {path}/pause": (202, b""),
    }
    WorkerApi(worker.url).reset_offsets("a b?")
    assert [call.rpartition("/")[2] for call, _ in worker.calls] == ["status", "stop", "stop", "status", "status", "offsets", "pause"]


@pytest.mark.parametrize(
    ("status", "message"), [(409, "Try again"), (429, "Slow down"), (503, "Starting"), (500, "IO Error trying to forward REST request: x")]
)
def test_a_temporary_failure_is_retried(worker: FakeWorker, status: int, message: str) -> None:
    responses = [(status, {"message": message}), (201, {})]
    worker.answers["POST /connectors"] = lambda _: responses.pop(0)
    WorkerApi(worker.url).create({"name": "a"})
    assert not responses


@pytest.mark.parametrize(
    ("status", "message"), [(409, "Connector rebalance already exists"), (400, "Invalid rebalance.timeout.ms"), (500, "No class rebalance")]
)
def test_a_permanent_failure_is_not_retried_whatever_its_words(worker: FakeWorker, status: int, message: str) -> None:
    worker.answers |= {"POST /connectors": (status, {"message": message}), "GET /connectors/rebalance": {}}
    with pytest.raises(WorkerError, match=f"^{message}$"):
        WorkerApi(worker.url).create({"name": "rebalance"})
    assert [call for call, _ in worker.calls].count("POST /connectors") == 1
