"""Migrates a cluster from ZooKeeper to KRaft under load. The migration advances to the last step, is rolled back, and then runs to
completion.

After each step, the script changes topics, configs, ACLs, quotas and SCRAM users. Every broker must have all of these changes after the
rollback, at the end of the migration, and after a restart without ZooKeeper. Every acknowledged record must be present exactly once.

With --kills, each step is interrupted at a random point by killing one node or all nodes, and is then resumed.

    python -m tests.conformance.migration.judge --seed 1 --count 3 --kills
"""

import argparse
import logging
import shlex
import sys
import tempfile
import threading
import time
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from random import Random
from typing import Any

from confluent_kafka.admin import AdminClient

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.migration import ClusterModes, MigrationKey, MigrationLevel
from tests.conformance.migration.load import COPY, PARTITIONS, PATIENCE_S, SOURCE, NumberedLoad
from tests.support.clients.our_tools import run_tool
from tests.support.waiting import wait_for

SESSION_MS = 3_000
CONFIG = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
    "listeners": "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
    "controller.listener.names": "CONTROLLER",
    "sasl.enabled.mechanisms": "SCRAM-SHA-256",
    "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config": "org.apache.kafka.common.security.scram.ScramLoginModule required;",
    "broker.session.timeout.ms": SESSION_MS,
    "broker.heartbeat.interval.ms": 250,
    "min.insync.replicas": 2,
    "offsets.topic.num.partitions": 3,
    "transaction.state.log.num.partitions": 3,
    "auto.create.topics.enable": "false",
}
VICTIMS = ("a broker", "the controller", "a KRaft controller", "a ZooKeeper node", "all nodes")
KILL_WITHIN_S = 1.0


class MigrationJudge:
    """Checks the migration of one cluster in one data directory."""

    def __init__(self, folder: Path, seed: int, *, kills: bool, isolation: Any = "thread") -> None:
        self._new_lab = partial(Lab, data_dir=folder, config=CONFIG, isolation=isolation)
        self._rng = Random(seed)
        self._kills = kills
        self._changes = 0
        self.score: Counter[str] = Counter()
        self.mismatches: list[str] = []

    def play(self, *, rolls_back: bool = True) -> None:
        self.lab = self._new_lab(zookeeper=3)
        try:
            self.lab.start()
            for topic in (SOURCE, COPY):
                self.lab.create_topic(topic, PARTITIONS)
            self._load = load = NumberedLoad(self.lab.bootstrap_servers)
            with load.running():
                self._change()
                if rolls_back:
                    self._step_until(lambda modes: set(modes.brokers.values()) == {MetadataMode.KRAFT}, "migrate_to_kraft")
                    self._step_until(lambda modes: not modes.controllers, "roll_back_migration")
                    self._check("after the rollback")
                self._step_until(lambda modes: not modes.ensemble, "migrate_to_kraft")
            self._check("after the migration")
            self._close()
            self.lab = self._new_lab()
            self.lab.start()
            self._check("after a start without ZooKeeper")
            self.mismatches += load.mismatches()
            self.score["records acknowledged"] += len(load.acknowledged)
            self.score["starts of the copier"] += load.copier_starts
        finally:
            self.lab.close()

    def _close(self) -> None:
        for topic in (SOURCE, COPY):
            ledger = self.lab.ledger(topic)
            self.score["records in the ledger"] += ledger.acknowledged
            self.score["lost in the ledger"] += ledger.lost
            if ledger.lost:
                self.mismatches.append(f"the ledger has {int(ledger.lost)} lost records of {topic}")
        self.lab.close()

    # --- steps and kills ---------------------------------------------------------------------------

    @property
    def _modes(self) -> ClusterModes:
        level = self.lab.hub.levels()[MigrationKey()]
        assert isinstance(level, MigrationLevel)
        return level.modes

    def _step_until(self, is_there: Callable[[ClusterModes], bool], command: str) -> None:
        while not is_there(self._modes):
            if self._kills:
                self._interrupt(command)
            else:
                getattr(self.lab, command)(one_step=True)
            self.score["steps"] += 1
            self._load.await_progress()
            self._change()

    def _interrupt(self, command: str) -> None:
        """Interrupt a migration step. The step may or may not have persisted the new modes, and the next command detects which is the
        case.
        """

        def step() -> None:
            with suppress(HostError):
                getattr(self.lab, command)(one_step=True)

        lab, victim, before = self.lab, self._rng.choice(VICTIMS), self._modes
        stepping = threading.Thread(target=step)
        stepping.start()
        stepping.join(self._rng.uniform(0, KILL_WITHIN_S) ** 2)
        ids = {
            "a broker": lab.broker_ids,
            "the controller": (lab.describe().controller,),
            "a KRaft controller": lab.controller_ids,
            "a ZooKeeper node": lab.zookeeper_ids,
        }.get(victim, lab.node_ids)
        for node_id in ids if victim == "all nodes" else self._rng.sample(ids, min(1, len(ids))):
            with suppress(HostError):  # The migration step may already have stopped the node.
                lab.kill(node_id)
                self.score[f"kills, as {victim}"] += 1
        if victim == "all nodes":
            self._close()
        stepping.join()
        if victim == "all nodes":
            self.lab = lab = self._new_lab(zookeeper=3)
            lab.start()
        elif self._modes == before:
            getattr(lab, command)(one_step=True)
        for node in lab.describe().nodes:
            if node.state == "crashed":
                self.mismatches.append(f"node {node.node_id} has crashed: {node.failure}")
            if node.state != "running":
                lab.restart(node.node_id)
        lab.wait_until_healthy(PATIENCE_S)

    # --- the metadata ------------------------------------------------------------------------------

    def _tool(self, line: str) -> None:
        name, *words = shlex.split(line)
        said = run_tool(name, "--bootstrap-server", self.lab.bootstrap_servers, *words)
        assert said.code == 0, said.everything

    def _change(self) -> None:
        """Apply the next metadata change. Change n grants user-n permission to see topic-n. It also deletes the topic and revokes the
        permission from change n - 2.
        """
        lab, n = self.lab, self._changes
        lab.create_topic(f"topic-{n}", 1, 3, {"retention.bytes": 1_000_000 + n})
        lab.add_acl(f"User:user-{n}", "Describe", "Topic", f"topic-{n}")
        lab.alter_topic(SOURCE, {"retention.ms": 3_600_000 + n})
        lab.alter_brokers({"log.cleaner.backoff.ms": 15_001 + n})
        self._tool(f"configs --alter --user user-{n} --add-config SCRAM-SHA-256=[password=secret-{n}]")
        self._tool(f"configs --alter --client client-{n} --add-config producer_byte_rate={1_000 + n}")
        if n >= 2:
            lab.delete_topic(f"topic-{n - 2}")
            lab.remove_acl(f"User:user-{n - 2}", "Describe", "Topic", f"topic-{n - 2}")
        self._changes += 1

    def _check(self, when: str) -> None:
        last = self._changes - 1
        kept = range(max(0, last - 1), last + 1)
        expected = {
            "topics": {SOURCE, COPY, *(f"topic-{n}" for n in kept)},
            "settings": [str(3_600_000 + last), str(1_000_000 + last), str(15_001 + last)],
            "ACLs": {(f"topic-{n}", f"User:user-{n}") for n in kept},
            "quotas": {f"client-{n}": 1_000.0 + n for n in range(last + 1)},
            "users": {f"user-{n}" for n in range(last + 1)},
        }
        for broker_id in self.lab.broker_ids:
            with suppress(AssertionError):
                wait_for(partial(self._agrees, broker_id, expected), "the last change to arrive")
            told = self._told_by(broker_id)
            self.mismatches += [f"{when}, broker {broker_id} has the {key} {told[key]}" for key in told if told[key] != expected[key]]
        for n, visible in ((0, set() if last >= 2 else {"topic-0"}), (last, {f"topic-{last}"})):
            login = {"sasl.mechanism": "SCRAM-SHA-256", "sasl.username": f"user-{n}", "sasl.password": f"secret-{n}"}
            admin = AdminClient({"bootstrap.servers": self.lab.listeners["SASL_PLAINTEXT"], "security.protocol": "SASL_PLAINTEXT", **login})
            if (seen := set(admin.list_topics(timeout=PATIENCE_S).topics)) != visible:
                self.mismatches.append(f"{when}, user-{n} sees {seen}")

    def _agrees(self, broker_id: int, expected: dict[str, Any]) -> bool:
        return self._told_by(broker_id) == expected

    def _told_by(self, broker_id: int) -> dict[str, Any]:
        host, _, port = self.lab.describe().node(broker_id).address.rpartition(":")
        wanted = ((2, SOURCE, "retention.ms"), (2, f"topic-{self._changes - 1}", "retention.bytes"), (4, "", "log.cleaner.backoff.ms"))
        resources: Any = [{"resource_type": kind, "resource_name": name, "configuration_keys": [key]} for kind, name, key in wanted]
        any_acl: Any = {"resource_type_filter": 1, "pattern_type_filter": 1, "operation": 1, "permission_type": 1}
        any_acl |= dict.fromkeys(("resource_name_filter", "principal_filter", "host_filter"))
        with KafkaClient(lambda: [(host, int(port))], "judge") as client:
            ask: Any = partial(client.send, broker_id)
            topics = ask(ApiKey.METADATA, {"topics": None}).topics
            configs = ask(ApiKey.DESCRIBE_CONFIGS, {"resources": resources}).results
            quotas = ask(ApiKey.DESCRIBE_CLIENT_QUOTAS, {"components": []}).entries
            return {
                "topics": {topic.name for topic in topics if not topic.name.startswith("__")},
                "settings": [setting.value for result in configs for setting in result.configs],
                "ACLs": {
                    (resource.resource_name, acl.principal)
                    for resource in ask(ApiKey.DESCRIBE_ACLS, any_acl).resources
                    for acl in resource.acls
                },
                "quotas": {entry.entity[0].entity_name: entry.values[0].value for entry in quotas},
                "users": {result.user for result in ask(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, {"users": None}).results},
            }


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=1, help="how many clusters, with consecutive seeds")
    parser.add_argument("--kills", action="store_true")
    parser.add_argument("--isolation", choices=("thread", "process"), default="thread")
    parser.add_argument("--log-level", default="ERROR")
    arguments = parser.parse_args()
    logging.basicConfig(level=arguments.log_level.upper(), format="%(relativeCreated)d %(message)s")
    has_failed = False
    for seed in range(arguments.seed, arguments.seed + arguments.count):
        started = time.monotonic()
        with tempfile.TemporaryDirectory(prefix="kafkalab-judge-") as folder:
            judge = MigrationJudge(Path(folder), seed, kills=arguments.kills, isolation=arguments.isolation)
            judge.play()
        counts = ", ".join(f"{count} {what}" for what, count in sorted(judge.score.items()))
        sys.stdout.write(f"seed {seed}, {time.monotonic() - started:.0f} s: {counts}; {len(judge.mismatches)} mismatches\n")
        sys.stdout.writelines(f"  {mismatch}\n" for mismatch in judge.mismatches)
        sys.stdout.flush()
        has_failed |= bool(judge.mismatches)
    return int(has_failed)


if __name__ == "__main__":
    sys.exit(main())
