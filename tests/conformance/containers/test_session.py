"""A session of ``kafkalab compose up``, with the real relay and a stand-in for ``docker``, through two rebuilds and a crash."""

import json
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import Any, Final

import pytest
from confluent_kafka import Producer

from kafkalab.lab.control.client import ControlClient
from kafkalab.lab.control.discovery import running_labs
from tests.support.namespaces.docker.commands import install
from tests.support.namespaces.isolation import isolated
from tests.support.waiting import WAIT_S, wait_for

pytestmark = [
    pytest.mark.thorough,
    pytest.mark.timeout(900),
    pytest.mark.skipif(not shutil.which("docker-compose"), reason="needs docker-compose on the PATH; conda-forge has it"),
]

KAFKALAB: Final = (sys.executable, "-m", "kafkalab")
CONSUMERS: Final = ("billing", "shipping")
ORDER_INTERVAL_S: Final = 0.25
OUTAGE_ORDERS: Final = 60
"""Sending these takes longer than the consumers' session timeout."""


class Shop:
    """The user's view of the project."""

    def __init__(self, directory: Path, session_timeout_ms: int = 10_000) -> None:
        os.environ["SESSION_TIMEOUT_MS"] = str(session_timeout_ms)
        install(directory)
        os.chdir(shutil.copytree(Path(__file__).with_name("shop"), directory / "shop"))
        self.sent = 0
        self.start()

    def start(self) -> None:
        self.session = subprocess.Popen([*KAFKALAB, "compose", "up", "--headless", "--data-dir", "../data"])
        (lab,) = wait_for(lambda: running_labs() or None, "the cluster")
        self._client = ControlClient(lab.url, lab.token)
        wait_for(lambda: {run["name"] for run in self.ask("runs")} >= set(CONSUMERS), "the containers", 2 * WAIT_S)
        self._producer = Producer({"bootstrap.servers": "127.0.0.1:29092", "enable.idempotence": True})

    def ask(self, name: str, **arguments: object) -> Any:
        with self._client.open(name, json.dumps(arguments).encode(), timeout_s=WAIT_S) as response:
            return json.load(response)

    def order(self, currency: str = "EUR") -> bool:
        self._producer.produce("orders", json.dumps({"id": self.sent, "currency": currency}))
        self._producer.flush()
        self.sent += 1
        time.sleep(ORDER_INTERVAL_S)
        return True

    def rebuild(self, *program: str) -> None:
        command = subprocess.Popen([*program, "compose", "up", "-d", "--build", "billing"])
        wait_for(lambda: self.order() and command.poll() is not None, "the rebuild")
        assert command.returncode == 0

    def handled(self, service: str) -> set[int]:
        return {int(line["text"].split()[1]) for line in self.ask("output", app=service) if line["text"].startswith("handled")}

    def catch_up(self) -> None:
        self.order()
        wait_for(lambda: all(self.sent - 1 in self.handled(service) for service in CONSUMERS), "the last order", 2 * WAIT_S)

    def warnings(self) -> list[dict[str, Any]]:
        return [each for each in self.ask("findings") if each["severity"] == "warning" and not each["is_resolved"]]

    def named(self, query: str, name: str) -> dict[str, Any]:
        return next(each for each in self.ask(query) if each["name"] == name)

    def crash(self) -> dict[str, Any]:
        self.order("CHF")
        return wait_for(lambda: self.named("applications", "billing")["exceptions"] or None, "the exception")[0]


def docker(*words: str) -> list[str]:
    return subprocess.check_output(["docker", "compose", *words], text=True).split()


def run_session(directory: Path) -> dict[str, Any]:
    shop = Shop(directory)
    seen: dict[str, Any] = {}
    shop.catch_up()
    before = {service: docker("ps", "--quiet", service) for service in ("kafka", *CONSUMERS)}
    shop.rebuild(*KAFKALAB)
    shop.catch_up()
    seen["recreated"] = [service for service, ids in before.items() if docker("ps", "--quiet", service) != ids]

    shop.rebuild("docker")
    wait_for(lambda: bool(shop.warnings()), "the finding")
    wait_for(lambda: shop.order() and shop.named("applications", "shipping")["lag"] > OUTAGE_ORDERS, "a long outage")
    seen["warnings"] = shop.warnings()
    seen["statuses"] = [shop.named("applications", service)["status"] for service in CONSUMERS]
    action = seen["warnings"][0]["action"]
    shop.ask("commands/" + action["command"], **dict(action["arguments"]))
    shop.catch_up()
    wait_for(lambda: not shop.warnings(), "the end of the finding")

    seen["bad_offset"] = shop.sent
    seen["exception"] = shop.crash()
    seen["exit_status"] = wait_for(lambda: shop.named("applications", "billing")["instances"][-1]["exit_status"], "the exit")
    source = Path("consumer.py")
    source.write_text(source.read_text(encoding="utf-8").replace('{"EUR"', '{"CHF": 1.1, "EUR"'), encoding="utf-8")
    source.write_text(f"print('login with made$up-value', flush=True)\n{source.read_text(encoding='utf-8')}", encoding="utf-8")
    shop.rebuild(*KAFKALAB)
    shop.catch_up()
    shop.ask("commands/stop_application", app="shipping")
    seen["stopped"] = shop.named("runs", "shipping")["state"]
    shop.ask("commands/start_application", app="shipping")
    shop.catch_up()
    seen["missing"] = {service: set(range(shop.sent)) - shop.handled(service) for service in CONSUMERS}
    seen["login"] = next(line for line in shop.ask("output", app="billing") if line["text"].startswith("login"))
    shop.session.terminate()
    assert shop.session.wait(WAIT_S) == 0
    seen["left_running"] = docker("ps", "--services")
    return seen


@pytest.fixture(scope="module")
def seen(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    return isolated(run_session, tmp_path_factory.mktemp("session"))


def test_a_forwarded_rebuild_recreates_only_its_service(seen: dict[str, Any]) -> None:
    assert seen["recreated"] == ["billing"]


def test_a_plain_rebuild_is_one_finding(seen: dict[str, Any]) -> None:
    assert [finding["kind"] for finding in seen["warnings"]] == ["relay-lost"]
    assert seen["statuses"] == ["waiting", "waiting"]


def test_no_record_is_lost(seen: dict[str, Any]) -> None:
    assert seen["missing"] == {"billing": set(), "shipping": set()}


def test_a_crash_has_its_status_record_and_source(seen: dict[str, Any]) -> None:
    assert seen["exit_status"] == 1
    assert seen["exception"]["record"]["offset"] == seen["bad_offset"]
    assert seen["exception"]["latest"]["location"]["source_path"].endswith("shop/consumer.py")


def test_a_printed_variable_is_marked_as_secret(seen: dict[str, Any]) -> None:
    line = seen["login"]
    assert [line["text"][mark["start"] : mark["end"]] for mark in line["secret_marks"]] == ["made$up-value"]


def test_a_stop_is_no_crash(seen: dict[str, Any]) -> None:
    assert seen["stopped"] == "stopped"


def test_the_containers_end_with_the_session(seen: dict[str, Any]) -> None:
    assert seen["left_running"] == []


def crash_under_restart_policy(directory: Path) -> dict[str, Any]:
    os.environ["RESTART"] = "always"
    shop = Shop(directory)
    shop.catch_up()
    return shop.crash()


def test_a_restart_policy_does_not_hide_the_exception(tmp_path: Path) -> None:
    assert isolated(crash_under_restart_policy, tmp_path)["record"]["offset"] == 1


def run_twice(directory: Path) -> set[int]:
    shop = Shop(directory, session_timeout_ms=300_000)
    shop.catch_up()
    shop.session.terminate()
    shop.session.wait(WAIT_S)
    shop.start()
    shop.catch_up()
    handled = shop.handled("billing")
    shop.session.terminate()
    shop.session.wait(WAIT_S)
    return handled


def test_the_next_session_does_not_wait_for_the_members_of_stopped_containers(tmp_path: Path) -> None:
    assert 1 in isolated(run_twice, tmp_path)
