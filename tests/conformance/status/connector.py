"""Runs a sink connector as a service of the matrix. It copies orders to a file, and its task fails on an order that is not JSON."""

import re
from pathlib import Path
from typing import Final

from kafkalab import Lab
from kafkalab.analysis.telemetry.java import JavaKind
from tests.conformance.status.service import Service
from tests.support.apache.connect_jars import provide_jars

SINK_CONNECTOR: Final = "sink-connector"
WORKER: Final = "worker"
TIMEOUT_S: Final = 240.0
KAFKA_DEFAULTS: Final = {"offset.flush.interval.ms": "60000"}
"""KafkaLab's workers commit every second, but a user's own worker commits once a minute."""


class SinkConnector(Service):
    """Each instance is a task. All connectors share one worker."""

    writes_invoices = False

    def __init__(self, lab: Lab, mode: str, parent: Path) -> None:
        super().__init__(lab, SINK_CONNECTOR, mode)
        self._file = parent / f"{self.name}.txt"
        self._file.touch()
        self._tasks = 0

    def start_instance(self) -> None:
        if WORKER not in self._lab.java_programs:
            provide_jars(JavaKind.CONNECT)
            self._lab.start_connect(KAFKA_DEFAULTS, program=WORKER, port=0, timeout=TIMEOUT_S)
        self._run_tasks(self._tasks + 1)

    def close_last_instance(self) -> None:
        self._run_tasks(self._tasks - 1)

    def _run_tasks(self, count: int) -> None:
        self._tasks = count
        config = {
            "connector.class": "FileStreamSink",
            "topics": self.orders,
            "file": str(self._file),
            "tasks.max": count,
            "key.converter": "org.apache.kafka.connect.storage.StringConverter",
            "value.converter": "org.apache.kafka.connect.json.JsonConverter",
            "value.converter.schemas.enable": "false",
        }
        self._lab.create_connector(self.name, config, timeout=TIMEOUT_S)

    def kill(self) -> None:
        if WORKER in self._lab.java_programs and self.exit_status is None:
            self._lab.kill_java(WORKER)

    @property
    def has_closed_last_instance(self) -> bool:
        return len(self._lab.describe().groups[self.group].members) == self._tasks

    @property
    def group(self) -> str:
        return f"connect-{self.name}"

    @property
    def exit_status(self) -> int | None:
        return None if self._lab.java_programs[WORKER].is_alive else 1

    @property
    def output(self) -> str:
        return "\n".join(self._lab.java_log(WORKER))

    @property
    def processed(self) -> set[int]:
        return set(map(int, re.findall(r"\bid=(\d+)", self._file.read_text(encoding="utf-8"))))
