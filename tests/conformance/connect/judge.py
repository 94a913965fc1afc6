"""Runs two Apache Kafka Connect workers that copy a file and (with Debezium) a PostgreSQL table while components are killed.

    python -m tests.conformance.connect.judge --seed 1 --count 6 --debezium --exactly-once

Data is written throughout each fault, and all of it must arrive while the killed worker or broker is still down. The state that the app
reads from the internal topics must then match a worker's responses. At the end, the password must not appear in any history, log or
recording.
"""

# ruff: noqa: T201
import argparse
import logging
import shutil
import tempfile
import threading
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from random import Random

from kafkalab import Lab
from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.client.client import KafkaClient
from kafkalab.cluster.java.rest import WorkerError
from kafkalab.cluster.java.settings import WORKERS_GROUP
from kafkalab.common.passwords import MASK
from kafkalab.engine.telemetry.levels import GroupKey
from kafkalab.lab.connect.connectors import Connector
from kafkalab.lab.connect.rest import WorkerApi
from kafkalab.lab.connect.watcher import ConnectState, ConnectWatcher, WorkerGroupInfo
from tests.conformance.connect.flows import PASSWORD, FileFlow, TableFlow, TopicReader
from tests.conformance.connect.postgres import Postgres, running_postgres
from tests.conformance.connect.recorded import bytes_in
from tests.support.apache.connect_jars import provide_jars
from tests.support.apache.maven import resolve
from tests.support.waiting import wait_for

DEBEZIUM = "io.debezium:debezium-connector-postgres:3.8.0.Final"
FAULTS = ("worker", "coordinator", "config leader", "data leader", "database")
WAIT_S = 300
WRITE_INTERVAL_S = LOOK_INTERVAL_S = 0.5
BROKERS = {
    "broker.session.timeout.ms": 6_000,
    "broker.heartbeat.interval.ms": 500,
    "offsets.topic.num.partitions": 1,
    "transaction.state.log.num.partitions": 1,
    "min.insync.replicas": 2,
}
WORKERS = {
    "scheduled.rebalance.max.delay.ms": 0,
    "consumer.session.timeout.ms": 10_000,
    "consumer.isolation.level": "read_committed",
    "offset.storage.partitions": 1,
    "status.storage.partitions": 1,
}


class ConnectTrial:
    def __init__(self, lab: Lab, client: KafkaClient, flows: Sequence[FileFlow | TableFlow], database: Postgres | None, seed: int) -> None:
        self._lab, self._client, self._flows, self._database, self._random = lab, client, flows, database, Random(seed)
        self._watcher, self._levels = ConnectWatcher(client, WORKERS_GROUP), {}
        self.telemetry = lab.hub.open_reader()
        self.expected = {name: ["RUNNING"] * 2 for flow in flows for name in flow.connectors}
        self.restarted: Counter[str] = Counter()
        """The causes of task failures. Connect does not restart failed tasks automatically."""

    @property
    def api(self) -> WorkerApi:
        return WorkerApi(next(worker.url for worker in self._lab.java_programs.values() if worker.is_alive), WAIT_S / 10)

    def look(self) -> ConnectState:
        self._levels.update(self.telemetry.drain()[1])
        group = self._levels.get(GroupKey(WORKERS_GROUP))
        urls = [member.worker_url for member in (group.members if group else ()) if member.worker_url]
        return self._watcher.look(WorkerGroupInfo(urls, [*self._lab.describe().topics]))

    def await_tasks(self, what: str) -> None:
        """Wait until the surviving workers run all tasks and report the same state as the internal topics."""

        def statuses(connector: Connector) -> list[tuple[str, str]]:
            return [(status.state, status.worker_id) for _, status in [(-1, connector.status), *sorted(connector.tasks.items())]]

        def agree() -> bool:
            time.sleep(LOOK_INTERVAL_S)
            state = self.look()
            try:
                told = {connector.name: statuses(connector) for connector in self.api.connectors()}
                for name, connector in state.connectors.items():
                    if connector.failures and "FAILED" not in self.expected.get(name, ["FAILED"]) and told.get(name) == statuses(connector):
                        self.restarted[connector.failures[0][1].root_cause[:150]] += 1
                        self.api.restart(name, only_failed=True)
            except WorkerError:
                # A worker rejects some requests during a rebalance.
                return False
            alive = {process.url.removeprefix("http://") for process in self._lab.java_programs.values() if process.is_alive}
            running = {name: [word for word, worker in rows if worker in alive] for name, rows in told.items()}
            is_same = {name: statuses(connector) for name, connector in state.connectors.items()} == told
            return is_same and running == self.expected and {process.worker_id for process in state.workers} == alive

        wait_for(agree, f"the tasks {what}", WAIT_S)

    def await_data(self, what: str) -> None:
        def has_arrived() -> bool:
            self.await_tasks(what)
            return all(flow.has_arrived() for flow in self._flows)

        wait_for(has_arrived, f"the data {what}", WAIT_S)

    @contextmanager
    def writing(self) -> Iterator[None]:
        ended = threading.Event()

        def write() -> None:
            while True:
                is_last = ended.wait(WRITE_INTERVAL_S)
                for flow in self._flows:
                    flow.write()
                if is_last:
                    return

        (writer := threading.Thread(target=write)).start()
        try:
            yield
        finally:
            ended.set()
            writer.join()

    def suffer(self, fault: str) -> None:
        lab, what = self._lab, f"after the kill of the {fault}"
        with ExitStack() as repairs:
            with self.writing():
                # Make sure that some offsets are still uncommitted at the time of the kill.
                before = self._flows[0].counts()
                wait_for(lambda: sum(self._flows[0].counts()) >= sum(before) + 20, "data on its way", WAIT_S)
                if fault == "database":
                    assert self._database is not None
                    self._database.crash()
                    self._database.start()
                elif fault == "worker":
                    source = self._random.choice([name for name in ("in", "shop") if name in self.expected])
                    address = self.look().connectors[source].tasks[0].worker_id
                    name = next(name for name, worker in lab.java_programs.items() if worker.url.endswith(address))
                    lab.kill_java(name)
                    repairs.callback(lab.restart_java, name, WAIT_S)
                else:
                    topic = {"coordinator": "__consumer_offsets", "config leader": "connect-configs"}.get(fault)
                    broker = self._client.topic(topic or self._random.choice(self._flows).topic, fresh=True).partitions[0].leader
                    lab.kill(broker)
                    repairs.callback(lab.wait_until_healthy, WAIT_S)
                    repairs.callback(lab.restart, broker)
                self.await_tasks(what)
            self.await_data(what)
        self.await_tasks(f"after the return of the {fault}")

    def operate(self, files: FileFlow) -> None:
        """Run the operations behind the page's buttons."""
        api, seen = self.api, lambda: self.look().connectors["in"]
        wait_for(lambda: (seen().offsets, seen().topics) == (api.offsets("in"), api.topics("in")), "equal offsets and topics", WAIT_S)
        times = files.sink.read_text(encoding="utf-8").splitlines().count(files.lines[0])
        api.reset_offsets("in")
        wait_for(lambda: files.sink.read_text(encoding="utf-8").splitlines().count(files.lines[0]) > times, "the first line again", WAIT_S)
        api.set_target("out", "pause")
        api.delete("bad")
        self.expected["out"] = ["PAUSED"] * 2
        del self.expected["bad"]
        self.await_tasks("after a pause and a deletion")
        state = self.look()
        assert {"created", "offset reset", "deleted", "FAILED"} <= {change.what for change in state.history}
        assert state.connectors["in"].settings["password"] == MASK and PASSWORD not in repr(state)
        assert not any(PASSWORD in line for name in self._lab.java_programs for line in self._lab.java_log(name))


def judge(folder: Path, faults: Sequence[str], seed: int, *, debezium: bool, exactly_once: bool) -> str:
    """Run the check and return a text summary of the counts."""
    provide_jars(JavaKind.CONNECT)
    (plugins := folder / "plugins").mkdir()
    for jar in resolve([DEBEZIUM]) if debezium else ():
        (plugins / "debezium").mkdir(exist_ok=True)
        shutil.copy(jar, plugins / "debezium")
    with ExitStack() as stack:
        database = stack.enter_context(running_postgres(PASSWORD)) if debezium else None
        lab = stack.enter_context(Lab(3, 1, port=0, config=BROKERS, record=folder / "run.kafkalab"))
        lab.capture()

        def reader(topic: str) -> TopicReader:
            lab.create_topic(topic, 1, 3)
            return stack.enter_context(closing(TopicReader(lab.bootstrap_servers, topic)))

        files = FileFlow(folder, reader(FileFlow.topic))
        flows = [files, *([TableFlow(database, reader(TableFlow.topic), Random(seed))] if database else [])]
        trial = ConnectTrial(lab, stack.enter_context(KafkaClient(lab.bootstrap_servers, "kafkalab-window-connect")), flows, database, seed)
        stack.callback(trial.telemetry.close)
        try:
            for _ in range(2):
                guarantee = {"exactly.once.source.support": "enabled" if exactly_once else "disabled"}
                lab.start_connect(WORKERS | guarantee, plugins=str(plugins), timeout=WAIT_S)
            bad = {**files.connectors["out"], "file": str(folder / "missing" / "out.txt")}
            for name, settings in (*(pair for flow in flows for pair in flow.connectors.items()), ("bad", bad)):
                lab.create_connector(name, settings, timeout=WAIT_S)
            trial.expected["bad"] = ["RUNNING", "FAILED"]
            trial.await_data("at first")
            for fault in faults:
                print(f"killing the {fault}", flush=True)
                trial.suffer(fault)
            counts = {flow.topic: flow.counts() for flow in flows}
            assert not (exactly_once and any(doubled for _, doubled in counts.values())), counts
            trial.operate(files)
        except BaseException:
            for name in lab.java_programs:
                print(f"--- {name}", *lab.java_log(name)[-100:], sep="\n")
            raise
    recorded = bytes_in(folder / "run.kafkalab")
    assert b"connector-in" in recorded and PASSWORD.encode() not in recorded
    carried = "; ".join(f"{topic}: {count} written, none lost, {doubled} doubled" for topic, (count, doubled) in counts.items())
    return f"kills: {dict(Counter(faults))}; {carried}; failed tasks restarted: {dict(trial.restarted) or 0}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=6, help="of kills")
    parser.add_argument("--debezium", action="store_true")
    parser.add_argument("--exactly-once", action="store_true", help="no source may double a record")
    given = parser.parse_args()
    logging.disable(logging.WARNING)
    # Every kind of fault occurs once before any is repeated.
    random, kinds = Random(given.seed), ["worker", *(fault_name for fault_name in FAULTS if given.debezium or fault_name != "database")]
    faults = [fault for _ in range(given.count) for fault in random.sample(kinds, len(kinds))][: given.count]
    with tempfile.TemporaryDirectory() as folder:
        print(judge(Path(folder), faults, given.seed, debezium=given.debezium, exactly_once=given.exactly_once))


if __name__ == "__main__":
    main()
