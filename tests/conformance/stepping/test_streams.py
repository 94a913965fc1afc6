"""Steps a real Kafka Streams application that has lost its state directory."""

import re
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final, NamedTuple

import pytest

from kafkalab import Lab
from tests.support.apache import apache_kafka
from tests.support.clients.program import Program
from tests.support.waiting import WAIT_S, wait_for

pytestmark = [pytest.mark.oracle, pytest.mark.needs_java, pytest.mark.timeout(900)]

SOURCE: Final = Path(__file__).parents[1] / "java" / "StreamsRestore.java"
START_S: Final = 180
"""A start includes compiling the program."""


class Variant(NamedTuple):
    topology: str
    config: tuple[str, ...]
    invoices: tuple[str, ...]
    """The results for the orders 1 to 5."""
    restored: int = 2
    """The records in its state after two orders."""
    java_options: tuple[str, ...] = ()


LISTS: Final = ("1", "1 2", "1 2 3", "1 2 3 4", "1 2 3 4 5")
PRICED: Final = tuple(f"{order} at 10" for order in range(1, 6))
VARIANTS: Final = {
    "classic": Variant("aggregate", (), LISTS),
    "streams-protocol": Variant("aggregate", ("group.protocol=streams",), LISTS),
    "client-id": Variant("aggregate", ("client.id=mine",), LISTS, java_options=("-Dkafkalab.application=billing",)),
    "repartition-exactly-once": Variant("repartition", ("processing.guarantee=exactly_once_v2",), LISTS),
    "source-table": Variant("table", ("topology.optimization=all",), PRICED, restored=1),
    "global-table": Variant("global", (), PRICED, restored=1),
}
RELEASES: Final[dict[str, Callable[[Lab], object]]] = {
    "stop": lambda lab: lab.stop_stepping("billing"),
    "step-to": lambda lab: lab.step_to("billing", "orders", 0, 3),
    "continue": lambda lab: lab.continue_stepping("billing", 'value = "30"'),
}


class Billing:
    """The application, and what it has done since its latest start."""

    def __init__(self, lab: Lab, program: Program, state_dir: Path) -> None:
        self.lab = lab
        self._program = program
        self._state_dir = state_dir
        self._earlier_length = 0

    @property
    def output(self) -> str:
        return self._program.said[self._earlier_length :]

    @property
    def restored(self) -> int:
        return sum(map(int, re.findall(r"^restored (\d+)", self.output, re.MULTILINE)))

    @property
    def received(self) -> list[str]:
        return re.findall(r"^received (\w+)", self.output, re.MULTILINE)

    def write(self, topic: str, *values: object) -> None:
        for value in values:
            self.lab.produce(topic, str(value), key="alice")

    def invoices(self, count: int) -> tuple[str, ...]:
        """Wait for this many invoices, and return all that there are."""
        self.lab.wait_for_records("invoices", count=count, timeout=WAIT_S)
        return tuple(record.value.decode() for record in self.lab.find_records("invoices"))

    def lose_state(self) -> None:
        self._program.stop()
        shutil.rmtree(self._state_dir)
        self._earlier_length = len(self._program.said)

    def restore(self) -> None:
        self._program.start()
        self.wait_until_running()

    def wait_until_running(self) -> None:
        wait_for(lambda: "state RUNNING" in self.output, "the state is restored", START_S)

    def waiting(self, count: int) -> list[str | None]:
        wait_for(lambda: self.lab.steps("billing").waiting_count == count, f"{count} records wait")
        return [record.value for record in self.lab.steps("billing").waiting]


@contextmanager
def billing_without_state(variant: Variant, folder: Path, brokers: int = 1) -> Iterator[Billing]:
    """Yield the stopped application, which has processed a price of 10 and the orders 1 and 2."""
    jars = apache_kafka.classpath(apache_kafka.FOLLOWED_VERSION, "streams-tests")
    with Lab(brokers=brokers, controllers=1, fast=True) as lab:
        for topic in ("orders", "prices", "invoices"):
            lab.create_topic(topic, partitions=1, replication_factor=1)
        arguments = (lab.bootstrap_servers, str(folder / "state"), variant.topology, *variant.config)
        command = apache_kafka.java_client(str(SOURCE), *arguments, jars=jars)
        command[1:1] = (f"-Djava.io.tmpdir={folder}", *variant.java_options)
        program = Program(command, folder / "billing.log")
        billing = Billing(lab, program, folder / "state")
        billing.write("prices", 10)
        billing.write("orders", 1, 2)
        with program:
            billing.wait_until_running()
            assert billing.invoices(2) == variant.invoices[:2]
            lab.wait_for_no_lag("billing")
            billing.lose_state()
            yield billing


@pytest.mark.parametrize("name", VARIANTS)
def test_state_is_restored_without_steps_and_input_waits(name: str, tmp_path: Path) -> None:
    variant = VARIANTS[name]
    with billing_without_state(variant, tmp_path) as billing:
        lab = billing.lab
        billing.write("orders", 3, 4, 5)
        lab.start_stepping("billing")
        billing.restore()
        assert billing.restored == variant.restored
        assert billing.waiting(3) == ["3", "4", "5"]
        assert billing.received == []

        lab.step("billing")
        if variant.topology == "repartition":
            wait_for(lambda: lab.steps("billing").waiting[0].topic == "billing-upper-repartition", "the order waits again")
            lab.step("billing")
        assert billing.invoices(3) == variant.invoices[:3]
        assert billing.waiting(2) == ["4", "5"]
        assert billing.received == ["3"]

        billing.lose_state()
        billing.restore()
        assert billing.waiting(2) == ["4", "5"]
        assert billing.received == []
        lab.wait_for_status("billing", "waiting")

        lab.stop_stepping("billing")
        lab.wait_for_no_lag("billing")
        assert billing.invoices(5) == variant.invoices
        assert billing.received == ["4", "5"]
        assert lab.ledger("orders").groups["billing"].skipped == 0
        assert lab.ledger("orders").groups["billing"].fetched_again == 0
        assert lab.ledger("invoices").lost == 0
        assert lab.ledger("invoices").duplicated == 0
        assert [finding.kind for finding in lab.findings(app="billing")] == []


def test_a_join_processes_a_step_while_its_other_input_waits(tmp_path: Path) -> None:
    with billing_without_state(VARIANTS["source-table"], tmp_path) as billing:
        billing.write("orders", 3)
        billing.write("prices", 20)
        billing.write("orders", 4)
        billing.lab.start_stepping("billing")
        billing.restore()
        assert billing.waiting(3) == ["3", "20", "4"]
        billing.lab.step("billing")
        assert billing.invoices(3)[2:] == ("3 at 10",)
        billing.lab.step("billing")
        billing.lab.step("billing")
        assert billing.invoices(4)[2:] == ("3 at 10", "4 at 20")


@pytest.mark.parametrize("release", RELEASES)
def test_records_that_are_released_together_are_joined_by_timestamp(release: str, tmp_path: Path) -> None:
    with billing_without_state(VARIANTS["source-table"], tmp_path, brokers=2) as billing:
        lab = billing.lab
        lab.reassign("orders", 0, [1])
        lab.reassign("prices", 0, [2])
        billing.write("orders", 3)
        billing.write("prices", 20)
        billing.write("orders", 4)
        billing.write("prices", 30)
        billing.write("orders", 5)
        lab.start_stepping("billing")
        billing.restore()
        billing.waiting(5)
        lab.step("billing")
        billing.invoices(3)
        # Without the true lag, Streams would not wait for the slower broker.
        rule = lab.add_rule("Fetch", app="billing", node=2, delay_ms=300, after_work=True)
        lab.wait_for_hits(rule.id, 2)
        RELEASES[release](lab)
        assert billing.invoices(4)[2:4] == ("3 at 10", "4 at 20")


@pytest.mark.parametrize("started", [("worker",), ("billing", "worker")], ids=["own name", "both names"])
def test_a_named_program_is_also_stepped_by_its_application_id(
    started: tuple[str, ...], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """``kafkalab run --step`` names a program after its command."""
    monkeypatch.setenv("KAFKALAB_APPLICATION", "worker")
    with billing_without_state(VARIANTS["classic"], tmp_path) as billing:
        billing.write("orders", 3, 4)
        billing.lab.wait_for_status("worker", "exited")
        for name in started:
            billing.lab.start_stepping(name)
        billing.restore()
        assert billing.waiting(2) == ["3", "4"]
        assert billing.lab.step("billing").record.value == "3"
        assert billing.lab.step("worker").record.value == "4"
