"""Measures the schema registry's startup cost and lookup times: ``python -m tests.benchmarks.schema_registry``.

Results are the server's CPU time, which is less sensitive to other processes than elapsed time.
"""

import json
import os
import random
import statistics
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from tempfile import TemporaryDirectory

import psutil

from kafkalab.client.client import KafkaClient
from kafkalab.registry.entries import Content, Version, schema_entry
from kafkalab.registry.store import Store
from tests.support.clients.registry_calls import record

STARTS = 3
SIZES = (1_000, 10_000)
LOOKUPS = 500
REGISTRATIONS = 100
FIRST_SCHEMAS = {"AVRO": record()["schema"], "JSON": '{"type": "object"}', "PROTOBUF": 'syntax = "proto3"; message Order {}'}


class Server:
    def __init__(self, pid: int, connection: HTTPConnection, bootstrap: str) -> None:
        self.bootstrap = bootstrap
        self._process = psutil.Process(pid)
        self._connection = connection

    def cpu_s(self) -> float:
        return sum(self._process.cpu_times()[:4])

    def usage(self) -> tuple[float, float]:
        return self.cpu_s(), self._process.memory_info().rss / 1e6

    def call(self, path: str, body: object = None) -> None:
        self._connection.request("GET" if body is None else "POST", path, None if body is None else json.dumps(body).encode())
        response = self._connection.getresponse()
        content = response.read()
        assert response.status == 200, content


@contextmanager
def serving(*options: str) -> Iterator[Server]:
    command = [sys.executable, "-m", "kafkalab", "serve", "--port=0", "--brokers=1", "--controllers=1", "--log-level=error", *options]
    environment = {**os.environ, "PYTHONPATH": str(Path(__file__).parents[1] / "support" / "not_for_children")}
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=environment) as process:
        try:
            address = ""
            while not (line := next(process.stdout)).startswith("READY"):
                if line.startswith("SCHEMA_REGISTRY"):
                    address = line.partition("http://")[2].strip()
            with closing(HTTPConnection(address)) as connection:
                yield Server(process.pid, connection, line.split()[1].removeprefix("bootstrap="))
        finally:
            process.terminate()


def measure_start() -> None:
    samples: dict[str, list[tuple[float, float]]] = {}
    for _ in range(STARTS):
        with serving() as server:
            samples.setdefault("ready, without the registry", []).append(server.usage())
        with serving("--schema-registry") as server:
            samples.setdefault("ready, with the registry", []).append(server.usage())
            for name, text in FIRST_SCHEMAS.items():
                server.call(f"/subjects/{name}/versions", {"schemaType": name, "schema": text})
                samples.setdefault(f"after the first {name} schema", []).append(server.usage())
    for name, usages in samples.items():
        cpu_s, megabytes = map(statistics.median, zip(*usages, strict=True))
        print(f"{name}: {cpu_s:.2f} s, {megabytes:.0f} MB")


def schema(number: int) -> dict[str, str]:
    return record(f"Order{number}", **{f"field{index}": "string" for index in range(10)})


def fill(bootstrap: str, numbers: range) -> None:
    """Write schemas directly to the topic, which is much faster than registering them one by one. The registry reads them the next time it
    handles a change.
    """
    with (
        closing(Store(KafkaClient(bootstrap, "benchmark", timeout_s=120), lambda: 1, lambda: None)) as store,
        store.change() as (_, entries),
    ):
        for number in numbers:
            content = Content(schema=schema(number)["schema"].replace(" ", ""))
            entries.append(schema_entry(Version(f"s{number}", 1, number + 1, content, content.digest)))


def measure_lookups(data_dir: str) -> None:
    with serving("--schema-registry", f"--data-dir={data_dir}") as server:
        operations = {
            "register": lambda number: server.call(f"/subjects/s{number}/versions", schema(number)),
            "by id": lambda number: server.call(f"/schemas/ids/{number + 1}"),
            "latest version": lambda number: server.call(f"/subjects/s{number}/versions/latest"),
            "by schema": lambda number: server.call(f"/subjects/s{number}", schema(number)),
        }
        for previous, size in zip((0, *SIZES), SIZES, strict=False):
            last_filled = size - REGISTRATIONS - 1
            fill(server.bootstrap, range(previous, last_filled))
            operations["register"](last_filled)
            for name, operation in operations.items():
                numbers = range(last_filled + 1, size) if name == "register" else random.Random(1).sample(range(size), LOOKUPS)
                started_s = server.cpu_s()
                for number in numbers:
                    operation(number)
                print(f"{size:,} schemas, {name}: {(server.cpu_s() - started_s) / len(numbers) * 1000:.2f} ms")
            print(f"{size:,} schemas: {server.usage()[1]:.0f} MB")
    with serving(f"--data-dir={data_dir}") as server:
        started_s = server.cpu_s()
        server.call(f"/schemas/ids/{SIZES[-1]}")
        print(f"first request after a restart: {server.cpu_s() - started_s:.2f} s")


def main() -> None:
    measure_start()
    with TemporaryDirectory() as data_dir:
        measure_lookups(data_dir)


if __name__ == "__main__":
    main()
