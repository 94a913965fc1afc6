"""A cluster for the administrative tools: two brokers, an authorizer, a SASL listener, and the topic ``orders``."""

import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from string import Template

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.apache.apache_tools import Said
from tests.support.clients.our_tools import run_tool
from tests.support.waiting import wait_for

_SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required"
CONFIG = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS;User:alice",
    "listeners": "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
    "controller.listener.names": "CONTROLLER",
    "broker.session.timeout.ms": "30000",
    "sasl.enabled.mechanisms": "SCRAM-SHA-256",
    "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config": f"{_SCRAM};",
    "delegation.token.secret.key": "key-for-tests",
}


class ToolCluster:
    """Runs CLI tools against the cluster. In a command line, ``$B`` expands to the options for connecting to a broker, ``$C`` to the
    options for the controller, and ``$ALICE`` to the login options.
    """

    lab: Lab

    def __init__(self, client: KafkaClient, broker: str, controller: str, secured: str, files: Path) -> None:
        self.client, self.files, self._secured, self._marks = client, files, secured, count(1)
        self.words = {
            "B": f"--bootstrap-server {broker}",
            "C": f"--bootstrap-controller {controller}",
            "ALICE": self.login("alice", "secret"),
            "FILES": shlex.quote(str(files)),
        }
        self.change("configs $B --alter --user alice --add-config SCRAM-SHA-256=[password=secret]")
        self.change("topics $B --create --topic orders --partitions 2")

    def login(self, user: str, password: str, more: str = "") -> str:
        """The options with which a tool logs in."""
        path = self.files / f"login-{next(self._marks)}.properties"
        jaas = f'{_SCRAM} username="{user}" password="{password}" {more};'
        path.write_text(f"security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256\nsasl.jaas.config={jaas}\n", encoding="utf-8")
        return shlex.join(["--bootstrap-server", self._secured, "--command-config", str(path)])

    def run(self, line: str, stdin: str = "") -> Said:
        """Run one of our tools."""
        return run_tool(*shlex.split(Template(line).substitute(self.words)), stdin=stdin)

    def change(self, line: str, stdin: str = "") -> Said:
        """Run a tool and assert that it succeeds, then wait until the change has reached all brokers."""
        said = self.run(line, stdin)
        assert said.code == 0, said.everything
        self.settle()
        return said

    def settle(self) -> None:
        """Wait until all brokers have applied the current metadata, by setting a quota and waiting for it to appear."""
        mark = next(self._marks)
        assert self.run(f"configs $B --alter --client mark --add-config producer_byte_rate={mark}").code == 0
        body = {"components": [{"entity_type": "client-id", "match_type": 0, "match": "mark"}]}

        def shows_mark(broker: int) -> bool:
            return [quota.values[0].value for quota in self.client.send(broker, ApiKey.DESCRIBE_CLIENT_QUOTAS, body).entries] == [mark]

        wait_for(lambda: all(map(shows_mark, self.client.metadata(()).brokers)), "the brokers apply the metadata")


@contextmanager
def tool_cluster(files: Path) -> Iterator[ToolCluster]:
    """Start the cluster. Tools connect to broker 1."""
    with Lab(brokers=2, controllers=1, port=0, config=CONFIG) as lab:
        broker, secured = (lab.listeners[name].split(",")[0] for name in ("PLAINTEXT", "SASL_PLAINTEXT"))
        with KafkaClient(broker, "test", request_timeout_s=60) as client:
            cluster = ToolCluster(client, broker, lab.describe().node(lab.controller_ids[0]).address, secured, files)
            cluster.lab = lab
            yield cluster


@contextmanager
def degraded_cluster(files: Path) -> Iterator[ToolCluster]:
    """Yield a cluster in which broker 2 is stopped. ``degraded-pair`` has lost one replica, ``degraded-lone`` has lost its only replica,
    and the reassignment of ``degraded-moving`` is waiting for broker 2.
    """
    with tool_cluster(files) as cluster:
        for name, replicas, min_isr in (("pair", "1:2", 2), ("lone", "2", 1), ("moving", "1", 1)):
            topic = f"--topic degraded-{name} --replica-assignment {replicas}"
            cluster.change(f"topics $B --create {topic} --config min.insync.replicas={min_isr}")
        cluster.lab.stop(2)
        wait_for(lambda: 2 not in cluster.client.metadata(()).brokers, "broker 2 is fenced")
        move = {"name": "degraded-moving", "partitions": [{"partition_index": 0, "replicas": [2]}]}
        cluster.client.send(1, ApiKey.ALTER_PARTITION_REASSIGNMENTS, {"topics": [move], "timeout": 30_000})
        cluster.settle()
        yield cluster
