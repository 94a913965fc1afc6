"""Tests for the cluster's side of runs."""

import threading
from dataclasses import replace
from typing import Any

import pytest

from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, PrintedException, RecordPosition
from kafkalab.analysis.telemetry.runs import LINE_LENGTH_MAX, OUTPUT_LINES_MAX, OutputLine, OutputPrinted, Run, RunKey, RunStateChanged
from kafkalab.cluster.commands.runs import RunCommands
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.runs import book as book_module
from kafkalab.cluster.runs.book import RUNS_MAX, SILENCE_MS_MAX, RunBook
from kafkalab.cluster.runs.names import runs_named
from kafkalab.cluster.runs.reports import ReportedException, RunReply, RunReport
from kafkalab.engine.telemetry.hub import TelemetryHub

RUNNING = Run(id="a", name="billing.py", origin="run", state="running", started_ms=1.0, pid=7, pids=(7,), can_restart=True)
EXITED = replace(RUNNING, state="exited", exit_status=1)
ERROR = PrintedException("KeyError", "'CHF'", "python")


class Cluster(RunCommands):
    def __init__(self) -> None:
        self.now_ms = 1_000.0
        self.slept_ms = 0.0
        self.hub = TelemetryHub()
        self.events: list[Any] = []
        self.hub.on_event = self.events.append
        self.book = self._runs = RunBook(
            self.hub, threading.Event(), clock_ms=lambda: self.now_ms + self.slept_ms, running_ms=lambda: self.now_ms
        )
        self._runs_named = lambda name: runs_named(name, self.book.runs(), ())
        self._number = 0

    def report(self, run: Run, *texts: str, runner: str = "first", **fields: Any) -> RunReply:
        self._number += 1
        return self.book.report(RunReport(runner, self._number, run, tuple(OutputLine(self.now_ms, text) for text in texts), **fields))

    def texts(self, run_id: str = "a") -> list[str]:
        return [line.text for line in self.book.output([run_id])]

    def gauge(self) -> Run | None:
        return self.hub.view().get(RunKey("a"))


@pytest.fixture
def cluster() -> Cluster:
    return Cluster()


def test_output_comes_after_the_start_and_before_the_exit(cluster: Cluster) -> None:
    cluster.report(RUNNING, "hello")
    cluster.report(EXITED, "bye", exceptions=(ReportedException(900.0, ERROR),))
    assert list(map(type, cluster.events)) == [RunStateChanged, OutputPrinted, OutputPrinted, ExceptionPrinted, RunStateChanged]
    assert cluster.gauge() == EXITED


def test_the_output_of_a_run_that_is_first_reported_after_its_exit_comes_before_that_exit(cluster: Cluster) -> None:
    cluster.report(EXITED, "bye")
    assert list(map(type, cluster.events)) == [OutputPrinted, RunStateChanged]


def test_a_repeated_report_counts_once(cluster: Cluster) -> None:
    for _ in range(2):
        cluster.book.report(RunReport("first", 1, RUNNING, (OutputLine(0.0, "once"),)))
    assert cluster.texts() == ["once"]


def test_a_new_runner_continues_a_run_that_has_ended(cluster: Cluster) -> None:
    cluster.report(EXITED, "before", is_last=True)
    assert cluster.report(RUNNING, "after", runner="second").run_id == "a"
    assert cluster.texts() == ["before", "after"]


@pytest.mark.parametrize("run", [RUNNING, EXITED])
def test_a_run_that_has_a_runner_is_not_taken_over(cluster: Cluster, run: Run) -> None:
    cluster.report(run)
    assert cluster.report(RUNNING, runner="second").run_id == "a-2"


@pytest.mark.parametrize(("is_alive", "state"), [(True, "running"), (False, "exited")])
def test_a_silent_runner_cannot_restart(cluster: Cluster, is_alive: bool, state: str) -> None:
    cluster.report(RUNNING)
    cluster.now_ms += SILENCE_MS_MAX + 1
    cluster.book.expire(lambda pid: is_alive)
    assert cluster.gauge().state == state
    assert not cluster.gauge().can_restart
    cluster.report(RUNNING)
    assert cluster.gauge() == RUNNING


def test_a_runner_is_not_silent_while_the_computer_sleeps(cluster):
    cluster.report(RUNNING)
    cluster.slept_ms += 3_600_000
    cluster.book.expire(lambda pid: False)
    assert cluster.gauge() == RUNNING


def test_a_silent_runner_is_noticed_after_the_clock_was_set_back(cluster):
    cluster.report(RUNNING)
    cluster.slept_ms -= 3_600_000
    cluster.now_ms += SILENCE_MS_MAX + 1
    cluster.book.expire(lambda pid: False)
    assert cluster.gauge().state == "exited"


@pytest.mark.parametrize(
    ("run", "is_last", "is_kept", "texts"), [(RUNNING, False, True, ["x"]), (EXITED, False, True, []), (EXITED, True, False, [])]
)
def test_clearing_drops_what_has_ended(cluster: Cluster, run: Run, is_last: bool, is_kept: bool, texts: list[str]) -> None:
    cluster.report(run, "x", is_last=is_last)
    cluster.book.clear()
    assert (cluster.gauge() is not None) is is_kept
    assert cluster.texts() == texts


def test_ended_runs_make_room_but_live_ones_do_not(cluster: Cluster) -> None:
    cluster.report(EXITED, is_last=True)
    for number in range(RUNS_MAX):
        cluster.report(replace(RUNNING, id=str(number)), runner=str(number))
    assert cluster.gauge() is None
    with pytest.raises(HostError, match="limit"):
        cluster.report(RUNNING, runner="one too many")


def test_the_largest_output_is_cut_first(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(book_module, "OUTPUT_SIZE_MAX", 10_000)
    cluster.report(replace(RUNNING, id="quiet"), "kept", runner="second")
    cluster.report(RUNNING, *map(str, range(1_000)))
    assert cluster.texts("quiet") == ["kept"]
    assert len(cluster.texts()) < 100
    assert cluster.texts()[-1] == "999"


def test_a_report_is_limited(cluster: Cluster) -> None:
    exception = ERROR._replace(named_record=RecordPosition("orders", 0, 2**70))
    texts = [*[""] * OUTPUT_LINES_MAX, "\ud800" * 9_000]
    cluster.report(replace(RUNNING, pid=-1, pids=(0, 7, 2**40)), *texts, exceptions=(ReportedException(9e99, exception, -5),))
    _, printed, found = cluster.events
    assert cluster.gauge() == replace(RUNNING, pid=None)
    assert len(printed.lines) == OUTPUT_LINES_MAX
    assert len(printed.lines[-1].text.encode().decode()) == LINE_LENGTH_MAX
    assert found == ExceptionPrinted(at_ms=cluster.now_ms, node_id=-1, run_id="a", exception=ERROR)


def test_a_stack_is_requested_until_it_has_been_sampled(cluster: Cluster) -> None:
    hooked = replace(RUNNING, has_python_hook=True)
    cluster.report(hooked)
    assert [cluster.book.request_stack(pid) for pid in (7, 7, 8)] == [True, True, False]
    (request,) = cluster.report(hooked).requests
    assert request.pid == 7
    assert cluster.report(hooked, finished_request=request.number).requests == ()


def test_a_stack_needs_the_hook(cluster: Cluster) -> None:
    cluster.report(RUNNING)
    assert not cluster.book.request_stack(7)


def test_a_request_that_timed_out_is_withdrawn(cluster: Cluster) -> None:
    cluster.report(RUNNING)
    with pytest.raises(HostError, match="Timed out"):
        cluster.stop_application("billing.py", timeout=0)
    assert cluster.report(RUNNING).requests == ()


@pytest.mark.parametrize(("name", "origin"), [("python evil.py", "run"), ("a", "run"), ("billing.py", "exec"), ("billing.py", "log")])
def test_only_a_live_runner_starts_a_program(cluster: Cluster, name: str, origin: Any, snapshot: Any) -> None:
    cluster.report(replace(EXITED, origin=origin), is_last=True)
    with pytest.raises(HostError) as raised:
        cluster.start_application(name)
    assert str(raised.value) == snapshot
