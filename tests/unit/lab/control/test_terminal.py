"""Tests for the directory of running labs, ``kafkalab ps`` and ``kafkalab ctl``."""

import json
import stat
import subprocess
import sys
from contextlib import closing
from dataclasses import replace

import pytest
from typer.testing import CliRunner

from kafkalab import Lab
from kafkalab.analysis.ledger.statement import GroupLedger, LedgerCount, TopicLedger
from kafkalab.analysis.telemetry.applications import ApplicationSummary, TopicReads
from kafkalab.cli.cluster_options import NOTHING_GIVEN, read_options
from kafkalab.cli.main import commands
from kafkalab.cluster.queries.serialization import encode
from kafkalab.lab.control.discovery import DIRECTORY_VARIABLE, Registration, running_labs
from kafkalab.lab.control.text import result_text
from kafkalab.testing.environment import variables_of
from kafkalab.testing.report import application_lines

pytestmark = pytest.mark.usefixtures("restored_clusters")


def run(line, **environment):
    return CliRunner().invoke(commands, line, env=environment)


@pytest.fixture
def directory(tmp_path, monkeypatch):
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(tmp_path / "labs"))
    return tmp_path / "labs"


@pytest.fixture(scope="module")
def entry(lab):
    return next(entry for entry in running_labs() if entry.url == lab.control_url)


@pytest.mark.integration
@pytest.mark.parametrize(
    ("line", "status", "output"),
    [
        ("describe", 0, "orders-0   1"),
        ("ledger orders", 0, "orders: 0 acknowledged"),
        ("ledger orders --json", 0, '"lost":{"records":0'),
        ("break-client lost-response", 0, "rule 1: "),
        ("jump-clock 1 -1", 0, "OK"),
        ("capture 8 nodes", 0, "OK"),
        ("wait-for-leader orders 0 other-than=1 timeout=0", 1, "still the leader"),
        ("wait-for-status nobody falling-behind timeout=0", 1, "No application has"),
        ("wait-for-status nobody healthy", 2, "healthy"),
        ("kil 1", 2, "Did you mean kill?"),
        ("latency 1", 2, "Unknown command 'latency'. Run"),
        ("seed orders a b", 2, "Use POST /v1/seed"),
        ("help seed", 2, "Use POST /v1/seed"),
        ("kill", 2, "Usage: kill NODE"),
        ("add-rule Produce tims=1", 2, "Did you mean 'times'?"),
        ("find-records orders key=c-2", 2, "About 'where': a filter"),
        ("wait-for-records orders count=2000", 2, "About 'count': at most 1,000"),
        ("findings --app shop", 0, "(none)"),
        ("client-config spring", 0, "'spring' was ignored"),
        ("rules extra", 2, "Usage: rules"),
        ("delay clients 1 -5", 2, "0 ms or more"),
        ("lose clients 1 2", 2, "between 0 and 1"),
        ("slow clients 1 -1", 2, "at least 1 byte"),
        ("--help", 0, "Cluster to control"),
        ("kill --help", 0, "kafkalab ctl kill NODE"),
        ("--lab serve kill 2 --help", 0, "kafkalab ctl kill NODE"),
        ("help delay", 0, "a: a node ID, `clients`"),
        ("help", 0, "wait-for-no-lag"),
        ("help wait-for-group", 0, "wait-for-group GROUP [members=MEMBERS]"),
    ],
)
def test_ctl_uses_the_variables_of_a_child_command(lab, line, status, output):
    result = run(f"ctl {line}", **variables_of(lab, {}))
    assert result.exit_code == status and output in result.output, result.output


def test_an_application_is_printed_with_its_status_label_framework_and_lag(snapshot):
    status = {"status": "stuck", "status_reason": "It has stopped fetching.", "reads": (TopicReads("orders", lag=3),)}
    summary = ApplicationSummary(name="node notifier/index.js", label="notifier", framework="NestJS", lines=("running",), **status)
    assert result_text([summary]) == snapshot


@pytest.mark.parametrize("lag", [0, 3])
def test_an_uncertain_status_and_an_unknown_lag_are_marked(lag, snapshot):
    reads = (TopicReads("orders", lag=lag),)
    reason = "It may be hung, or it may commit rarely."
    summary = ApplicationSummary(name="billing", status="stuck", status_reason=reason, is_certain=False, is_lag_known=False, reads=reads)
    assert result_text([summary]) == snapshot
    assert application_lines([summary], [])[-2:] == result_text([summary]).splitlines()[-2:]
    fields = json.loads(encode(summary))
    assert (fields["is_certain"], fields["is_lag_known"], fields["lag"]) == (False, False, lag)


@pytest.mark.integration
def test_describe_lists_network_faults_until_they_are_healed(lab):
    variables = variables_of(lab, {})
    lab.delay("clients", 1, 30, one_way=True)
    lab.slow("clients", 1, 50_000)
    output = run("ctl describe", **variables).output
    snapshot = json.loads(run("ctl describe --json", **variables).output)
    lab.heal()
    assert "clients  1        30 ms delay, limited to 50,000 B/s" in output
    assert "1        clients  limited to 50,000 B/s" in output
    assert {link["delay_ms"] for link in snapshot["network_faults"]} == {0, 30}
    assert "NETWORK-FAULT" not in run("ctl describe", **variables).output


@pytest.mark.integration
def test_ctl_needs_a_name_only_if_several_labs_are_running(entry, directory):
    assert "No cluster is running" in run("ctl info").output
    with closing(Registration(entry)):
        assert f"KAFKALAB_TOKEN={entry.token}" in run("ctl env").output
        with closing(Registration(replace(entry, name="newer", version="9.0", api_version=2))):
            assert "Several clusters" in run("ctl info").output
            assert entry.cluster_id in run("ctl --lab python info").output
            assert "runs KafkaLab 9.0" in run("ctl --lab newer info").output
            assert "No cluster matches" in run("ctl --lab other info").output
    assert not list(directory.iterdir())


@pytest.mark.integration
def test_the_token_is_private(entry, directory):
    with closing(Registration(entry)):
        for output in (run("ps").output, run("ps --json").output, repr(entry)):
            assert entry.url in output and entry.token not in output
        (path,) = directory.glob("*.kafkalab-lab")
        assert sys.platform == "win32" or stat.S_IMODE(path.stat().st_mode) == 0o600
        path.write_text("{", encoding="utf-8")
        assert running_labs() == []


@pytest.mark.integration
def test_the_api_is_off_by_default_in_python_and_can_be_turned_off_elsewhere(directory, monkeypatch):
    assert read_options("serve", {**NOTHING_GIVEN, "control": False}).control is None
    monkeypatch.setenv("KAFKALAB_URL", "inherited")
    with Lab(brokers=1, controllers=1, combined=True) as lab:
        assert variables_of(lab, {})["KAFKALAB_URL"] == "" and not directory.exists()


@pytest.mark.integration
def test_serve_loads_the_server_on_first_use_and_its_entry_is_removed_after_a_kill(directory, tmp_path):
    imports = tmp_path / "imports.txt"
    options = ["--brokers=1", "--controllers=1", "--combined", "--port=0", "--name=shop", f"--data-dir={tmp_path / 'data'}"]
    command = [sys.executable, "-X", "importtime", "-m", "kafkalab", "serve", *options]
    with imports.open("w", encoding="utf-8") as log, subprocess.Popen(command, stdout=subprocess.PIPE, stderr=log, text=True) as serve:
        try:
            assert [serve.stdout.readline().split()[0] for _ in range(2)] == ["NODE", "READY"]
            assert [lab["name"] for lab in json.loads(run("ps --json").output)] == ["shop"]
            assert "starlette" not in imports.read_text(encoding="utf-8") and "uvicorn" not in imports.read_text(encoding="utf-8")
            assert "capture is now on" in run("ctl findings").output
            assert run("ctl --wait 60 findings").output == "(none)\n"
            assert "uvicorn" in imports.read_text(encoding="utf-8")
        finally:
            serve.kill()
    (directory / "notes.json").touch()
    assert running_labs() == [] and [path.name for path in directory.iterdir()] == ["notes.json"]


def test_a_lower_bound_of_zero_is_shown_as_none_known():
    counts = [LedgerCount(records, is_lower_bound=True) for records in (10, 0, 0, 0, 2)]
    assert "0 known to be reordered, at least 2 in doubt" in result_text(TopicLedger(*counts, "orders", {}, {}))


def test_a_name_in_the_ledger_is_not_reworded():
    counts = [LedgerCount(0)] * 5
    assert "group at least 0 left:" in result_text(TopicLedger(*counts, "orders", {}, {"at least 0 left": GroupLedger(*counts[:2])}))
