"""A fake Connect worker that does not need Java. It joins a real group, runs a web server, and uses records captured from a Kafka 4.3.1
worker.

``connect_worker.json`` contains the captured records and some of that worker's definitions for the file source connector. The final state
has two connectors: the source ``src``, whose password was changed, and the sink ``bad``, whose task has failed. A third connector was
deleted.
"""

import json
import threading
from collections.abc import Iterable, Sequence
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any, Final, Self

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.clients.wire import Request, Wire
from tests.support.waiting import wait_for

CAPTURED: Final = json.loads(Path(__file__).with_suffix(".json").read_text(encoding="utf-8"))
RECORDS: Final[list[tuple[str, str, str | None]]] = CAPTURED["records"]
PASSWORDS: Final = ("hunter22", "swordfish9", "c2Vzc2lvbi1rZXk")
FILE_SOURCE: Final = "org.apache.kafka.connect.file.FileStreamSourceConnector"
LAB_SETTINGS: Final = {"offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 0}


def produce_keyed(topic: str, records: Iterable[tuple[str, str | None]], codec: int = 0) -> Request:
    made = [Record(at, 1_700_000_000_000 + at, key.encode(), value and value.encode()) for at, (key, value) in enumerate(records)]
    topics = [{"name": topic, "partition_data": [{"index": 0, "records": build_batch(made, codec=codec)}]}]
    return ApiKey.PRODUCE, 8, {"acks": -1, "timeout": 30_000, "topic_data": topics}


def write_records(lab: Lab, records: Sequence[tuple[str, str, str | None]] = RECORDS, prefix: str = "") -> None:
    """Write records to a single-broker cluster, creating the topics if necessary."""
    with Wire(lab.bootstrap_servers, "writer") as wire:
        for topic in dict.fromkeys(topic for topic, _, _ in records):
            if prefix + topic not in lab.describe().topics:
                lab.create_topic(prefix + topic, 1, 1, {"retention.ms": -1})
            wire.ask(produce_keyed(prefix + topic, [(key, value) for name, key, value in records if name == topic]))


def join_as_worker(lab: Lab, group_id: str, url: str) -> None:
    """The member stays for ten minutes without a heartbeat."""
    metadata = (2).to_bytes(2) + len(url).to_bytes(2) + url.encode() + bytes(8) + b"\xff" * 4
    member = {"group_id": group_id, "member_id": "", "session_timeout": 600_000, "rebalance_timeout": 600_000, "protocol_type": "connect"}
    with KafkaClient(lab.bootstrap_servers, "connect-1") as client:
        coordinator = client.retry(lambda: client.coordinator(group_id))

        def join() -> Any:
            body = {**member, "protocols": [{"name": "sessioned", "metadata": metadata}]}
            return None if (answer := client.send(coordinator, ApiKey.JOIN_GROUP, body, version_max=3)).error_code else answer

        joined = wait_for(join, "the coordinator")
        sync = {"group_id": group_id, "generation_id": joined.generation_id, "member_id": joined.member_id, "assignments": []}
        assert not client.send(coordinator, ApiKey.SYNC_GROUP, sync, version_max=2).error_code


class FakeWorker(ThreadingHTTPServer):
    """An HTTP server that looks up responses by method and path. A response is either a JSON value, or a status with a body (JSON or bytes)
    and headers. It can also be a function that takes the request body and returns one of those forms.
    """

    def __init__(self, cluster_id: str = "") -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.worker_id = f"127.0.0.1:{self.server_port}"
        self.url = f"http://{self.worker_id}/"
        self.calls: list[tuple[str, Any]] = []
        self.answers: dict[str, Any] = {
            "GET /": {"version": "4.3.1", "kafka_cluster_id": cluster_id},
            "GET /connector-plugins": [{"class": FILE_SOURCE, "type": "source", "version": "4.3.1"}],
            f"PUT /connector-plugins/{FILE_SOURCE}/config/validate": _validate,
        }
        self._thread = threading.Thread(target=self.serve_forever, args=(0.01,))

    @property
    def records(self) -> list[tuple[str, str, str | None]]:
        """Return the captured records as if this worker had written them."""
        return [(topic, key, value and value.replace("127.0.0.1:18391", self.worker_id)) for topic, key, value in RECORDS]

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *exc: object) -> None:
        self.shutdown()
        self._thread.join()
        self.server_close()


def _validate(settings: dict[str, str]) -> dict[str, Any]:
    def errors(definition: dict[str, Any]) -> list[str]:
        name, value = definition["name"], settings.get(definition["name"])
        if value is None:
            return [f'Missing required configuration "{name}" which has no default value.'] * definition["required"]
        return [f"Invalid value {value} for configuration {name}"] * (definition["type"] == "INT" and not value.isdigit())

    return {"configs": [{**field, "value": {**field["value"], "errors": errors(field["definition"])}} for field in CAPTURED["validation"]]}


class _Handler(BaseHTTPRequestHandler):
    server: FakeWorker

    def _answer(self) -> None:
        call, body = f"{self.command} {self.path}", json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
        self.server.calls.append((call, body))
        answer = self.server.answers.get(call, (404, {"error_code": 404, "message": "Not found"}))
        answer = answer(body) if callable(answer) else answer
        status, content, *headers = answer if isinstance(answer, tuple) else (200, answer)
        self.send_response(status)
        for header in headers:
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(content if isinstance(content, bytes) else json.dumps(content).encode())

    do_GET = do_PUT = do_POST = do_DELETE = _answer

    def log_message(self, *_: object) -> None:
        pass
