"""Tests that ``docker`` commands on the containers of Kafka and ZooKeeper reach their nodes."""

import json
from contextlib import contextmanager

import pytest
from real_engine import KAFKALAB, WAIT_S, attempt, own_name, run, running_lab, wait_for

# KafkaLab replaces these images, so none is pulled.
ONE_NODE = """
services:
  kafka1:
    image: apache/kafka:4.0.0
    environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}
"""
THREE_NODES = """
x-image: &image {image: "apache/kafka:4.0.0", restart: always}
x-node: &node
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
services:
  kafka1: {<<: *image, environment: {<<: *node, KAFKA_NODE_ID: 1, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}}
  kafka2: {<<: *image, environment: {<<: *node, KAFKA_NODE_ID: 2, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}}
  kafka3: {<<: *image, environment: {<<: *node, KAFKA_NODE_ID: 3, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka3:9092"}}
  # Process 1 ignores SIGTERM, so this holds up a replacement and down.
  slow: {image: "python:3.15-alpine", command: sleep infinity, stop_grace_period: 8s}
"""
WITH_CONTROLLER = """
x-node: &node {KAFKA_CONTROLLER_QUORUM_VOTERS: "9@controller:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
services:
  controller:
    image: apache/kafka:4.0.0
    environment: {<<: *node, KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: 9, KAFKA_LISTENERS: "CONTROLLER://:9093"}
  kafka1:
    image: apache/kafka:4.0.0
    environment: {<<: *node, KAFKA_PROCESS_ROLES: broker, KAFKA_NODE_ID: 1, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}
"""
ON_ZOOKEEPER = """
services:
  zookeeper: {image: "zookeeper:3.8"}
  kafka1:
    image: confluentinc/cp-kafka:7.6.1
    environment: {KAFKA_BROKER_ID: 1, KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}
"""


class Project:
    def __init__(self, directory, lab):
        self.directory = directory
        self.lab = lab

    def log(self):
        return (self.directory / "kafkalab.log").read_text(encoding="utf-8")

    def compose(self, *words):
        return run(*KAFKALAB, "compose", *words, cwd=self.directory)

    def docker(self, action, service):
        run("docker", action, f"{self.directory.name}-{service}-1")

    def ask(self, *words):
        return json.loads(run(*KAFKALAB, "ctl", "--json", *words))

    def tool(self, name, *words, stdin=""):
        return run(*KAFKALAB, name, "--bootstrap-server", self.ask("describe")["bootstrap_servers"], "--topic", "kept", *words, stdin=stdin)

    def states(self):
        return {node["node_id"]: node["state"] for node in self.ask("describe")["nodes"]}

    def wait_for_state(self, node_id, state):
        wait_for(lambda: self.states()[node_id] == state, f"node {node_id} to be {state}")

    def wait_for_all(self, state):
        wait_for(lambda: set(self.states().values()) == {state}, f"all nodes to be {state}")

    def epochs(self):
        """A broker gets a higher epoch with each start."""
        return {node["node_id"]: node["broker_epoch"] for node in self.ask("describe")["nodes"] if "broker" in node["roles"]}

    def wait_for_restart(self, before):
        wait_for(lambda: all(epoch > before[node_id] for node_id, epoch in self.epochs().items()), "the brokers to register again")
        self.wait_for_all("running")

    def wait_for_relays(self):
        wait_for(lambda: self.ask("runs") and all(each["state"] == "running" for each in self.ask("runs")), "the containers")

    def require_record(self):
        self.wait_for_all("running")
        self.ask("wait_until_healthy")
        assert self.tool("console-consumer", "--from-beginning", "--max-messages", "1") == "before"


@contextmanager
def running_project(parent, text, *options, replicas="1"):
    directory = parent / own_name()
    directory.mkdir()
    (directory / "compose.yaml").write_text(text, encoding="utf-8")
    try:
        with running_lab(directory, "up", "--headless", "--no-relay-tools", "--port", "0", *options, ready="Override file") as lab:
            project = Project(directory, lab)
            wait_for(lambda: "CONTAINERS started" in project.log() or "Forwarding port" in project.log(), "the relays")
            project.wait_for_relays()
            project.tool("topics", "--create", "--replica-assignment", replicas)
            project.tool("console-producer", stdin="before\n")
            yield project
    finally:
        attempt("docker", "compose", "down", "--timeout", "0", cwd=directory)


class TestThreeNodes:
    @pytest.fixture(scope="class")
    @classmethod
    def project(cls, tmp_path_factory):
        with running_project(tmp_path_factory.mktemp("nodes"), THREE_NODES, "--detach", replicas="2:3:1") as project:
            yield project

    @pytest.mark.parametrize(
        ("fault", "state", "repair"), [("stop", "stopped", "start"), ("kill", "killed", "start"), ("pause", "paused", "unpause")]
    )
    def test_a_fault_reaches_the_node_and_moves_its_partitions(self, project, fault, state, repair):
        def leader():
            return next(each["leader"] for each in project.ask("describe")["topics"]["kept"]["partitions"])

        node_id = leader()
        project.docker(fault, f"kafka{node_id}")
        project.wait_for_state(node_id, state)
        wait_for(lambda: leader() not in (node_id, -1), "a new leader")
        project.docker(repair, f"kafka{node_id}")
        project.require_record()

    def test_a_restart_starts_a_node_that_kafkalab_has_killed(self, project):
        project.ask("kill", "2")
        project.docker("restart", "kafka2")
        project.require_record()

    @pytest.mark.parametrize(("fault", "state", "repair"), [("stop", "stopped", "restart"), ("pause", "paused", "resume")])
    def test_a_node_that_kafkalab_brings_back_gets_its_container_back(self, project, fault, state, repair):
        project.docker(fault, "kafka3")
        project.wait_for_state(3, state)
        project.ask(repair, "3")
        wait_for(lambda: "kafka3" in project.compose("ps", "--services", "--status", "running"), "the container")
        project.wait_for_relays()

    def test_a_restart_of_the_project_keeps_the_data(self, project):
        epochs = project.epochs()
        project.compose("restart", "--timeout", "1")
        project.wait_for_restart(epochs)
        project.require_record()

    def test_a_replacement_leaves_the_nodes_alone(self, project):
        epochs = project.epochs()
        project.compose("up", "--detach", "--force-recreate")
        project.wait_for_relays()
        project.require_record()
        assert project.epochs() == epochs

    def test_down_ends_the_session_without_a_warning(self, project):
        project.compose("down")
        assert project.lab.poll() == 0
        assert "relay of" not in project.log()
        assert "with its container" not in project.log()


@pytest.mark.parametrize("text", [ONE_NODE, WITH_CONTROLLER, ON_ZOOKEEPER], ids=["one-node", "controller", "zookeeper"])
def test_a_detached_session_keeps_its_data_until_down(tmp_path, text):
    with running_project(tmp_path, text, "--detach") as project:
        project.compose("stop")
        project.wait_for_all("stopped")
        project.compose("start")
        project.require_record()
        epochs = project.epochs()
        project.compose("restart")
        project.wait_for_restart(epochs)
        project.require_record()
        run("docker", "compose", "down", cwd=project.directory)
        assert project.lab.wait(WAIT_S) == 0


def test_an_attached_session_ends_when_its_containers_have_stopped(tmp_path):
    with running_project(tmp_path, ONE_NODE) as project:
        project.compose("stop")
        assert project.lab.wait(WAIT_S) == 0
