"""Tests that a list says what it leaves out, in Python, over HTTP and in ``ctl``."""

import json
import pickle

import pytest
from confluent_kafka import Producer
from typer.testing import CliRunner

from kafkalab import Lab
from kafkalab.cli.main import commands
from kafkalab.cluster.queries import findings
from kafkalab.cluster.watchers.findings import FindingsWatch
from kafkalab.lab.control.contract import TOKEN_VARIABLE, URL_VARIABLE
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.clients.consuming import take
from tests.support.clients.patients import Patients

pytestmark = pytest.mark.integration


def ctl(lab, query):
    return CliRunner().invoke(commands, ["ctl", query, "--json"], env={URL_VARIABLE: lab.control_url, TOKEN_VARIABLE: lab.control_token})


@pytest.fixture
def cut_off(lab, monkeypatch):
    read = lab.hub.requests.read
    monkeypatch.setattr(lab.hub.requests, "read", lambda cursor: read(cursor)._replace(dropped=7))
    monkeypatch.setattr(FindingsWatch, "dropped_applications", lambda watch: 3)
    monkeypatch.setattr(FindingsWatch, "cut_kinds", lambda watch: ["max-poll-interval"])


@pytest.mark.parametrize("query", ["applications", "findings", "requests"])
def test_a_complete_list_has_no_notice(lab, query):
    assert getattr(lab, query)().is_complete
    assert ctl(lab, query).stderr == ""


@pytest.mark.parametrize(("query", "json_type"), [("applications", list), ("findings", list), ("requests", dict)])
def test_a_list_that_was_cut_off_has_a_notice(lab, cut_off, snapshot, query, json_type):
    result = pickle.loads(pickle.dumps(getattr(lab, query)()))
    assert not result.is_complete
    assert result.notice == snapshot
    printed = ctl(lab, query)
    assert result.notice in printed.stderr
    assert isinstance(json.loads(printed.stdout), json_type)


def test_the_findings_of_another_kind_are_complete(lab, cut_off):
    assert lab.findings(kind="former-leader").is_complete


@pytest.fixture(scope="module")
def skipped():
    """A cluster in which the application and group ``billing`` has skipped two records, and ``shipping`` has skipped none."""
    with Lab(brokers=1, controllers=1, combined=True, control=True, config=TEST_SETTINGS, identify_processes=False) as lab:
        lab.create_topic("orders", 1)
        with Patients(lab, "orders") as patients:
            patients.write(1)
            for name in ("billing", "shipping"):
                consumer = patients.consumer(name, group_id=name, enable_auto_commit=False)
                take(consumer, 1)
                consumer.commit(asynchronous=False)
                patients.leave(consumer)
            patients.write(2)
        lab.reset_offsets("billing", "orders", offset=3)
        yield lab


def test_the_findings_mention_skipped_records_and_stay_complete(skipped, snapshot):
    result = pickle.loads(pickle.dumps(skipped.findings()))
    assert result.is_complete
    assert result.remark == snapshot
    printed = ctl(skipped, "findings")
    assert result.remark in printed.stderr
    assert "skipped" not in [finding["kind"] for finding in json.loads(printed.stdout)]


@pytest.mark.parametrize(
    ("selection", "is_mentioned"),
    [
        ({"group": "billing"}, True),
        ({"app": "billing"}, True),
        ({"group": "shipping"}, False),
        ({"app": "shipping"}, False),
        ({"kind": "same-offset"}, False),
    ],
    ids=str,
)
def test_selected_findings_mention_only_their_own_skipped_records(skipped, selection, is_mentioned):
    assert bool(skipped.findings(**selection).remark) is is_mentioned


def test_further_skips_are_only_counted(skipped, monkeypatch, snapshot):
    monkeypatch.setattr(findings, "SKIPS_TOLD_MAX", 0)
    assert skipped.findings().remark == snapshot


def ctl_words(lab, *words):
    return CliRunner().invoke(commands, ["ctl", *words], env={URL_VARIABLE: lab.control_url, TOKEN_VARIABLE: lab.control_token})


@pytest.fixture
def replicated():
    with Lab(brokers=2, controllers=1, control=True, config={"broker.session.timeout.ms": "60000"}) as lab:
        lab.create_topic("orders", 1, 2, config={"min.insync.replicas": "2"})
        yield lab


def test_a_search_names_the_offsets_above_the_high_watermark(replicated):
    replicated.produce("orders", "visible")
    assert ctl_words(replicated, "find-records", "orders").stderr == ""
    replicated.stop(replicated.describe().partition("orders", 0).replicas[1])
    producer = Producer({"bootstrap.servers": replicated.bootstrap_servers, "acks": 1})
    producer.produce("orders", b"hidden")
    assert producer.flush(30) == 0
    printed = ctl_words(replicated, "find-records", "orders")
    assert printed.stdout == "orders-0 offset 0: key null, value visible\n"
    assert "Not searched: orders-0 offset 1." in printed.stderr
    assert "orders-0 offset 1" in ctl_words(replicated, "find-records", "orders", "with-warnings=true").stderr


def test_a_description_explains_a_leader_that_is_down(replicated):
    assert ctl_words(replicated, "describe").stderr == ""
    leader = replicated.wait_for_leader("orders")
    replicated.kill(leader)
    printed = ctl_words(replicated, "describe")
    assert f"Broker {leader} is down" in printed.stderr
    assert "is down" not in printed.stdout


@pytest.mark.parametrize("words", [("produce", "ordrs", "x"), ("find-records", "ordrs")], ids=" ".join)
def test_a_missing_topic_gets_a_suggestion(lab, words):
    printed = ctl_words(lab, *words)
    assert printed.exit_code == 1
    assert printed.stderr.endswith(" Did you mean orders?\n")


@pytest.mark.parametrize("words", [["dry-run"], []], ids=["dry", "real"])
def test_only_a_dry_run_says_that_nothing_was_deleted(words):
    with Lab(brokers=1, controllers=1, control=True) as lab:
        variables = {URL_VARIABLE: lab.control_url, TOKEN_VARIABLE: lab.control_token}
        printed = CliRunner().invoke(commands, ["ctl", "delete-all-records", *words], env=variables)
    assert printed.exit_code == 0
    assert ("nothing was deleted" in printed.stderr) == bool(words)
