"""Tests for one program that runs as several services."""

from dataclasses import replace
from itertools import count

import pytest

from kafkalab.analysis.applications import tracker
from kafkalab.analysis.applications.subcommands import subcommand_of
from kafkalab.analysis.findings.diagnoses.exceptions import ExceptionInOutput
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.ranking import ranked_problems
from kafkalab.analysis.telemetry.applications import LedgerUpdate
from kafkalab.analysis.telemetry.evidence import ExceptionPrinted
from kafkalab.analysis.telemetry.runs import Run, RunKey
from kafkalab.cluster.queries.application_names import summaries_named
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.ledger_reports import Given, LogPlace, NodeReport, WrittenRuns
from kafkalab.engine.telemetry.levels import HeldKey
from kafkalab.engine.telemetry.rules import HeldRequest
from tests.unit.analysis.applications.evidence.test_exceptions import CHF
from tests.unit.analysis.applications.hidden_clients import closing_of
from tests.unit.analysis.requests.rows import row_of

NAME = "manage.py"
BILLING = "manage.py [billing]"
SHIPPING = "manage.py [shipping]"
PRODUCER = "manage.py [orders-producer]"
ORDERS = LogPlace(7, "orders", 0)


class Project:
    """The processes of ``manage.py`` on a simulated clock."""

    def __init__(self):
        self.cluster = ClusterMirror()
        self.cluster.now_ms = 1_000_000
        self.diagnosis = ExceptionInOutput(self.cluster)
        self.pids = count(100)
        self.alive = set()

    @property
    def summaries(self):
        return self.cluster.applications.summaries

    @property
    def statuses(self):
        return {key: summary.status for key, summary in self.summaries.items()}

    def publish(self, run):
        self.cluster.take_levels({RunKey(run.id): run})

    def start_script(self, origin="exec"):
        """Start a command that all later processes belong to."""
        self.publish(Run(id="script", name="sh", origin=origin, state="running", started_ms=0.0, pid=99, pids=tuple(range(99, 110))))

    def settle(self, seconds=1):
        self.cluster.now_ms += seconds * 1_000
        self.cluster.applications.settle(self.cluster.now_ms)
        self.diagnosis.review()


class Process:
    """A process with a run of its own, or one of the script's if it has no arguments."""

    def __init__(self, project, arguments=""):
        self.project = project
        self.cluster = project.cluster
        self.pid = next(project.pids)
        self.who = {"application": NAME, "instance": str(self.pid)}
        self.row = None
        self.run = None
        project.alive.add(self.pid)
        if arguments:
            run = Run(id=arguments, name=NAME, origin="run", state="running", started_ms=self.cluster.now_ms)
            self.run = replace(run, command=("python", NAME, *arguments.split()), pid=self.pid, pids=(self.pid,))
            project.publish(self.run)

    def consume(self, group):
        self._request((ApiKey.HEARTBEAT, 2, {"group_id": group, "member_id": "a", "generation_id": 1}))
        now_ms = self.cluster.now_ms
        return self._report(given=[Given(now_ms, (1, self.pid, 0), ORDERS, "rdkafka", 0, 0, 1, 0, now_ms, now_ms, **self.who)])

    def write(self, records=1):
        self._request((ApiKey.API_VERSIONS, 0, {}))
        now_ms = self.cluster.now_ms
        return self._report(written=[WrittenRuns(ORDERS, 0, "rdkafka", 0, False, (0, records, now_ms), now_ms, **self.who)])

    def crash(self):
        run_id = "script" if self.run is None else self.run.id
        self.cluster.take_event(ExceptionPrinted(at_ms=self.cluster.now_ms, node_id=-1, run_id=run_id, exception=CHF))
        self.exit(1)

    def exit(self, status=0):
        self.project.alive.remove(self.pid)
        if self.row is not None:
            self._send(closing_of(self.row))
        if self.run is not None:
            self.project.publish(replace(self.run, state="exited", exit_status=status, ended_ms=self.cluster.now_ms + 100))
        self.project.settle(3)

    def _request(self, request):
        self.row = row_of(request, {}, connection={"id": self.pid, "client_id": "rdkafka", **self.who})
        self._send(self.row)

    def _send(self, row):
        seen = Seen(row)
        seen.at_ms = self.cluster.now_ms
        self.cluster.take_row(seen)

    def _report(self, **facts):
        self.cluster.applications.take_ledger(LedgerUpdate([NodeReport(1, self.cluster.now_ms, **facts)], {}))
        self.project.settle()
        return self


@pytest.fixture
def project(monkeypatch):
    project = Project()
    monkeypatch.setattr(tracker, "is_process_alive", lambda pid: pid in project.alive)
    return project


@pytest.fixture
def billing(project):
    return Process(project, "billing").consume("billing")


@pytest.fixture
def shipping(project, billing):
    return Process(project, "shipping").consume("shipping")


def test_a_crash_concerns_only_its_service(project, billing, shipping):
    billing.crash()
    assert project.statuses == {BILLING: "exited", SHIPPING: "ok"}
    assert project.summaries[SHIPPING].exceptions == ()
    (problem,) = ranked_problems(project.summaries.values(), project.diagnosis.findings.values())
    assert problem.application == BILLING
    assert problem.state == "crashed"
    assert [finding.application for finding in problem.findings] == [NAME]


def test_a_service_keeps_the_name_and_has_its_own_label_and_run(project, shipping):
    summary = project.summaries[SHIPPING]
    assert summary.name == NAME
    assert summary.label == "manage shipping"
    assert summary.run_ids == ("shipping",)


@pytest.mark.parametrize(
    ("name", "keys"), [(NAME, {BILLING, SHIPPING}), ("manage", {BILLING, SHIPPING}), (BILLING, {BILLING}), ("manage billing", {BILLING})]
)
def test_a_name_selects_services(project, shipping, name, keys):
    assert summaries_named(name, project.summaries) & project.summaries.keys() == keys


def test_services_that_fail_at_the_same_line_each_have_the_exception(project, billing, shipping):
    billing.crash()
    shipping.crash()
    problems = ranked_problems(project.summaries.values(), project.diagnosis.findings.values())
    assert {problem.application: problem.findings[0].exception.occurrences for problem in problems} == {BILLING: 1, SHIPPING: 1}


def test_a_restart_continues_its_service(project, billing, shipping):
    billing.crash()
    restarted = Process(project, "billing")
    project.settle()
    assert project.statuses == {BILLING: "ok", SHIPPING: "ok"}
    restarted.consume("billing")
    assert {key: summary.runs for key, summary in project.summaries.items()} == {BILLING: 2, SHIPPING: 1}


@pytest.mark.parametrize("groups", [("workers", "workers"), ("cache-3fa85f64-5717", "cache-b3fc2c96-3f66")])
def test_arguments_alone_do_not_split_consumers(project, groups):
    Process(project, "east").consume(groups[0])
    Process(project, "west").consume(groups[1])
    assert project.summaries.keys() == {NAME}


def test_arguments_alone_do_not_split_producers(project):
    Process(project, "alice").write()
    Process(project, "bob").write()
    assert project.summaries.keys() == {NAME}


def test_a_command_that_changes_its_group_stays_one_application(project, billing):
    billing.exit()
    Process(project, "billing").consume("invoicing")
    assert project.summaries.keys() == {NAME}


def test_a_corrected_option_stays_one_application(project):
    Process(project, "--prot 1").crash()
    Process(project, "--port 1").consume("billing")
    assert project.statuses == {NAME: "ok"}


def test_a_crash_before_connecting_is_not_hidden_by_a_consumer(project, billing):
    Process(project, "shipping").crash()
    assert project.statuses == {BILLING: "ok", "manage.py [no-group]": "exited"}
    Process(project, "shipping").consume("shipping")
    assert project.statuses == {BILLING: "ok", SHIPPING: "ok"}


def test_a_crash_before_connecting_is_not_hidden_by_a_producer(project):
    Process(project, "producer").write()
    Process(project, "consumer").crash()
    assert project.statuses == {PRODUCER: "ok", "manage.py [no-group]": "exited"}


def test_a_repeated_script_is_one_service_and_displaces_no_other(project, billing):
    billing.write(3).crash()
    for number in range(25):
        Process(project, f"seed {number}").write(2).exit()
    assert {key: summary.writes[0].records for key, summary in project.summaries.items()} == {BILLING: 3, PRODUCER: 50}
    assert project.summaries[PRODUCER].runs == 25
    assert project.summaries[BILLING].exceptions[0].may_be_cause


def test_the_lost_records_of_a_shared_topic_are_counted_once(project, billing, shipping):
    billing.write()
    shipping.write()
    project.cluster.applications.by_name[NAME].writings["orders"].counts["lost"] = 2
    project.settle()
    assert {key: summary.writes[0].lost for key, summary in project.summaries.items()} == {BILLING: 2, SHIPPING: 0}


def test_a_rule_holds_up_only_the_service_that_it_hits(project, shipping):
    ids = {"id": 1, "rule_id": 1, "node_id": 1, "connection_id": 1, "correlation_id": 1, "client_id": "rdkafka"}
    times = {"since_ms": project.cluster.now_ms, "gives_up_ms": 0.0, "timeout_setting": ""}
    held = HeldRequest(api="OffsetCommit", version=8, subject="shipping", fields=(), **ids, **times, **shipping.who)
    project.cluster.take_levels({HeldKey(1, 1): held})
    project.settle()
    assert project.statuses == {BILLING: "ok", SHIPPING: "waiting"}


def test_services_of_one_command_are_split_by_group(project):
    project.start_script()
    billing = Process(project).consume("billing")
    Process(project).consume("shipping")
    billing.crash()
    assert project.statuses == {BILLING: "exited", SHIPPING: "ok"}
    assert [key for key, summary in project.summaries.items() if summary.exceptions] == [BILLING]


def test_a_producer_of_the_same_command_is_a_service_once_it_keeps_writing(project):
    project.start_script()
    Process(project).consume("billing")
    producer = Process(project).write()
    assert project.summaries.keys() == {NAME}
    project.settle(10)
    producer.write()
    assert project.summaries.keys() == {BILLING, PRODUCER}


def test_an_audited_program_is_not_split(project):
    project.start_script("audit")
    Process(project).consume("billing")
    Process(project).consume("shipping")
    assert project.summaries.keys() == {NAME}


@pytest.mark.parametrize(("name", "keys"), [(NAME, {BILLING, SHIPPING}), (BILLING, {BILLING})])
def test_a_log_file_belongs_to_the_services_that_it_names(project, shipping, name, keys):
    project.publish(Run(id="log", name=name, origin="log", state="running", started_ms=0.0))
    project.settle()
    assert {key for key, summary in project.summaries.items() if "log" in summary.run_ids} == keys


@pytest.mark.parametrize(
    ("command", "subcommand"),
    [
        ("python manage.py seed 10", "seed"),
        ("uv run python -m shop billing", "billing"),
        ("java -Xmx1g -jar shop.jar producer", "producer"),
        ("python worker.py 2 --log debug", ""),
    ],
)
def test_the_subcommand_is_the_first_plain_word(command, subcommand):
    assert subcommand_of(command.split()) == subcommand
