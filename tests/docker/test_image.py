"""Tests the container image, on its own and through Testcontainers."""

import json
import re
import shutil
import sys
from pathlib import Path
from typing import NamedTuple
from urllib.request import Request, urlopen

import pytest
from real_engine import BUILD_S, IMAGE, ROOT, WAIT_S, attempt, free_port, own_name, run, wait_for

pytestmark = pytest.mark.usefixtures("_image")

JAVA = Path(__file__).with_name("java")
TOPIC = ("--bootstrap-server", "localhost:9092", "--topic", "orders")


class Container(NamedTuple):
    name: str
    registry_port: int
    control_port: int


@pytest.fixture(scope="class")
def kafka():
    container = Container(own_name(), free_port(), free_port())
    ports = (f"--publish=127.0.0.1:{container.registry_port}:8081", f"--publish=127.0.0.1:{container.control_port}:9900")
    variables = ("--env=KAFKALAB_SCHEMA_REGISTRY_PORT=8081", "--env=KAFKALAB_CONTROL_PORT=9900")
    run("docker", "run", "--detach", "--name", container.name, *ports, *variables, IMAGE)
    try:
        wait_for(lambda: run("docker", "inspect", "--format", "{{.State.Health.Status}}", container.name) == "healthy", "health")
        yield container
    finally:
        sys.stdout.write(run("docker", "logs", container.name))
        run("docker", "rm", "--force", "--volumes", container.name)


def get(port, path, **headers):
    with urlopen(Request(f"http://127.0.0.1:{port}{path}", headers=headers), timeout=WAIT_S) as response:
        return json.load(response)


class TestRunningContainer:
    def test_it_does_not_run_as_root(self, kafka):
        assert run("docker", "exec", kafka.name, "id", "-u") == "1000"

    def test_a_health_check_with_nc_passes(self, kafka):
        run("docker", "exec", kafka.name, "nc", "-z", "localhost", "9092")

    def test_the_tools_write_a_record_that_the_control_api_shows(self, kafka):
        run("docker", "exec", kafka.name, "/opt/kafka/bin/kafka-topics.sh", *TOPIC, "--create")
        run("docker", "exec", "--interactive", kafka.name, "kafka-console-producer", *TOPIC, stdin="first\n")
        assert run("docker", "exec", kafka.name, "kafka-console-consumer", *TOPIC, "--from-beginning", "--max-messages", "1") == "first"
        token = json.loads(run("docker", "exec", kafka.name, "kafkalab", "ctl", "env", "--json"))["KAFKALAB_TOKEN"]
        assert get(kafka.control_port, "/v1/ledger/orders", Authorization=f"Bearer {token}")["acknowledged"]["records"] == 1

    def test_a_filter_finds_a_record(self, kafka):
        ctl = ("docker", "exec", kafka.name, "kafkalab", "ctl")
        run(*ctl, "create-topic", "payments")
        run(*ctl, "produce", "payments", '{"amount": 5}', "key=small")
        run(*ctl, "produce", "payments", '{"amount": 500}', "key=large")
        found = json.loads(run(*ctl, "find-records", "payments", "value.amount > 100", "--json"))
        assert [record["key"] for record in found] == ["large"]

    def test_the_schema_registry_answers(self, kafka):
        assert get(kafka.registry_port, "/subjects") == []


class TestStop:
    def test_it_shuts_down_cleanly(self, kafka):
        run("docker", "stop", "-t", str(round(WAIT_S / 2)), kafka.name)
        assert run("docker", "wait", kafka.name) == "0"


@pytest.mark.skipif(not (shutil.which("java") and shutil.which("mvn")), reason="needs a JDK and Maven")
def test_testcontainers_for_java_takes_it_for_apache_kafka(tmp_path):
    class_path = tmp_path / "class-path"
    run("mvn", "--batch-mode", "--quiet", "dependency:build-classpath", f"-Dmdep.outputFile={class_path}", cwd=JAVA, timeout_s=BUILD_S)
    command = ("java", "--class-path", class_path.read_text(encoding="utf-8"), "RoundTrip.java", IMAGE)
    done = attempt(*command, cwd=JAVA)
    # With any image, Testcontainers can run its start script before the engine has finished copying it.
    if "testcontainers_start.sh: Text file busy" in done.stdout:
        done = attempt(*command, cwd=JAVA)
    assert done.returncode == 0, f"{done.stdout}\n{done.stderr}"


def test_the_manuals_generic_container_works(tmp_path):
    page = (ROOT / "resources" / "manual" / "run-in-a-container.md").read_text(encoding="utf-8")
    (example,) = re.findall(r"```python\n(.*?)```", page, re.DOTALL)
    (tmp_path / "test_example.py").write_text(example.replace('"kafkalab"', f'"{IMAGE}"'), encoding="utf-8")
    assert "1 passed" in run(sys.executable, "-m", "pytest", "-p", "no:kafkalab", cwd=tmp_path)
