"""Tests ``kafkalab compose`` with the project in ``shop``, whose own broker is our image."""

import json
import shutil
import sys
from contextlib import contextmanager
from pathlib import Path

import pytest
from real_engine import BUILD_S, KAFKALAB, WAIT_S, attempt, free_port, own_name, run, running_lab, wait_for

pytestmark = pytest.mark.usefixtures("_image")

UP = ("up", "--headless", "--detach")
STARTED = "CONTAINERS started"


class Shop:
    def __init__(self, directory):
        self.name = own_name()
        self.directory = shutil.copytree(Path(__file__).with_name("shop"), directory / self.name)
        port = free_port()
        self.address = f"localhost:{port}"
        (self.directory / ".env").write_text(f"HOST_PORT={port}\n", encoding="utf-8")

    def docker_compose(self, *words, stdin=""):
        return run("docker", "compose", *words, stdin=stdin, cwd=self.directory, timeout_s=BUILD_S)

    def kafkalab(self, *words, stdin=""):
        return run(*KAFKALAB, *words, stdin=stdin, cwd=self.directory, timeout_s=BUILD_S)

    def ask(self, *words):
        """Return the answer of ``kafkalab ctl``, which is empty while its subject is unknown."""
        return attempt(*KAFKALAB, "ctl", *words).stdout

    def findings(self):
        return {finding["kind"]: finding for finding in json.loads(self.ask("--json", "findings") or "[]")}

    def in_kafka(self, *words, stdin=""):
        return run("docker", "exec", "--interactive", f"{self.name}-kafka-1", *words, stdin=stdin)

    def require_delivery(self, value):
        self.kafkalab("console-producer", "--bootstrap-server", self.address, "--topic", "orders", stdin=f"{value}\n")
        wait_for(lambda: value in self.ask("output", "billing"), f"billing to print {value}")


@contextmanager
def new_shop(directory):
    shop = Shop(directory)
    try:
        yield shop
    finally:
        sys.stdout.write(shop.docker_compose("--profile", "*", "logs"))
        shop.docker_compose("--profile", "*", "down", "--volumes", "--rmi", "local", "--timeout", "0")


@pytest.fixture
def shop(tmp_path):
    with new_shop(tmp_path) as shop:
        yield shop


@pytest.fixture(scope="class")
def running_shop(tmp_path_factory):
    with new_shop(tmp_path_factory.mktemp("session")) as shop, running_lab(shop.directory, *UP, ready=STARTED):
        wait_for(lambda: "order-1" in shop.docker_compose("logs", "billing"), "billing's first record")
        yield shop


class TestSession:
    @pytest.fixture
    def shop(self, running_shop):
        return running_shop

    def test_a_container_has_the_name_of_its_service(self, shop):
        wait_for(lambda: "billing" in shop.ask("applications"), "the application billing")

    def test_a_rebuild_through_kafkalab_keeps_the_relay(self, shop):
        relay = shop.docker_compose("ps", "--quiet", "kafka")
        shop.kafkalab("compose", "up", "--detach", "--build", "--force-recreate", "billing")
        assert shop.docker_compose("ps", "--quiet", "kafka") == relay
        shop.require_delivery("order-2")

    @pytest.mark.parametrize(
        "program", ["/usr/bin/kafka-topics", "bin/kafka-topics.sh", "/opt/bitnami/kafka/bin/kafka-topics.sh", "/kafka/bin/kafka-topics.sh"]
    )
    def test_docker_exec_finds_the_tools_where_kafkas_images_have_them(self, shop, program):
        assert "orders" in shop.in_kafka(program, "--bootstrap-server", "kafka:9092", "--list").split()

    def test_a_mounted_script_follows_the_advertised_localhost_port_after_a_restart(self, shop):
        run("docker", "restart", f"{shop.name}-kafka-1")
        wait_for(lambda: "(healthy)" in shop.docker_compose("ps", "kafka"), "the relay's health")
        assert shop.in_kafka("bash", "/scripts/echo.sh", shop.address, stdin="hello\n") == "hello"

    def test_a_container_that_exceeds_its_limit_has_run_out_of_memory(self, shop):
        shop.kafkalab("compose", "up", "--detach", "hog")
        wait_for(lambda: "out-of-memory" in shop.findings(), "the finding")
        assert shop.findings()["out-of-memory"]["application"] == "hog"

    def test_a_plain_rebuild_is_reported_and_can_be_undone(self, shop):
        # The original broker may fail to start, because KafkaLab has its port.
        attempt("docker", "compose", "up", "--detach", "--build", "billing", cwd=shop.directory, timeout_s=BUILD_S)
        wait_for(lambda: "relay-lost" in shop.findings(), "the finding")
        shop.kafkalab("ctl", "start_application", "relays")
        shop.kafkalab("compose", "up", "--detach", "billing")
        shop.require_delivery("order-3")


def test_a_session_leaves_the_projects_data_and_other_services_alone(shop):
    topic = ("--bootstrap-server", "kafka:9092", "--topic", "kept")
    shop.docker_compose("up", "--detach", "--wait", "kafka", "bystander")
    shop.in_kafka("kafka-console-producer", *topic, stdin="before\n")
    shop.docker_compose("stop", "kafka")
    with running_lab(shop.directory, *UP, ready=STARTED) as lab:
        wait_for(lambda: "order-1" in shop.docker_compose("logs", "billing"), "billing's first record")
        lab.terminate()
        assert lab.wait(WAIT_S) == 0
    assert shop.docker_compose("ps", "--services", "--status", "running") == "bystander"
    shop.docker_compose("up", "--detach", "--wait", "kafka")
    assert shop.in_kafka("kafka-console-consumer", *topic, "--from-beginning", "--max-messages", "1") == "before"


def test_the_printed_override_runs_the_project_and_keeps_its_data(shop):
    topic = ("--bootstrap-server", "kafka:9092", "--topic", "kept")
    shop.docker_compose("up", "--detach", "--wait", "kafka")
    shop.in_kafka("kafka-console-producer", *topic, stdin="before\n")
    shop.docker_compose("stop", "kafka")
    (shop.directory / "override.yaml").write_text(shop.kafkalab("compose", "override"), encoding="utf-8")
    with running_lab(shop.directory, "cluster", "--headless", ready="READY") as lab:
        shop.docker_compose("-f", "compose.yaml", "-f", "override.yaml", "up", "--detach")
        wait_for(lambda: "order-1" in shop.docker_compose("logs", "billing"), "billing's first record")
        lab.terminate()
        assert lab.wait(WAIT_S) == 0
    # A down would remove the relay, and with it the link to the anonymous volume.
    shop.docker_compose("-f", "compose.yaml", "-f", "override.yaml", "stop", "--timeout", "0")
    shop.docker_compose("up", "--detach", "--wait", "kafka")
    assert shop.in_kafka("kafka-console-consumer", *topic, "--from-beginning", "--max-messages", "1", "--timeout-ms", "60000") == "before"
