"""Tests for removing group members whose process has exited."""

import os
import subprocess
import sys
from collections.abc import Iterator

import pytest
from typer.testing import CliRunner

from kafkalab import HostError, Lab
from kafkalab.analysis.findings.diagnoses.membership import MissedHeartbeats
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.exited_members import ExitedMemberRemoved, MemberRemovalKey
from kafkalab.analysis.wording import words_of
from kafkalab.cli.main import commands
from kafkalab.cluster.watchers import exited_members
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server.applications import owners
from kafkalab.engine.telemetry.levels import ConnectionKey, GroupKey
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.testing.pool import discard, start_lab
from tests.support.clients.consumer_process import CLASSIC, CONSUMER, LONG_SESSIONS, SESSION_MS, consumer_process, members, wait_for_owner
from tests.support.clients.raw_client import RawClient
from tests.support.clients.stream_thread import StreamThread, word_count
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

STATIC = {"group.instance.id": "billing-1"}


@pytest.fixture
def lab() -> Iterator[Lab]:
    with Lab(1, 1, combined=True, config=LONG_SESSIONS) as lab:
        lab.create_topic("billing", partitions=1)
        yield lab


def wait_for_disconnect(lab: Lab, pid: int) -> None:
    wait_for(lambda: all(level.instance != str(pid) for level in lab.hub.view().of(ConnectionKey).values()), "its connections have closed")


def crash(lab: Lab, config: dict[str, object], kind: str = "Consumer") -> str:
    """Kill a consumer once it has its partition, and return its member id."""
    with consumer_process(lab, "billing", config, kind) as process:
        member_id = wait_for_owner(lab, "billing")
    wait_for_disconnect(lab, process.pid)
    return member_id


def removals(lab: Lab) -> list[ExitedMemberRemoved]:
    return list(lab._events.find(ExitedMemberRemoved, 0, float("inf"), lambda event: True))


@pytest.mark.parametrize(
    ("config", "kind"), [pytest.param(CLASSIC, "Consumer", marks=pytest.mark.thorough), (CONSUMER, "Consumer"), ({}, "ShareConsumer")]
)
def test_a_successor_does_not_wait(lab, config, kind):
    lab.auto_remove_members(on=True)
    old = crash(lab, config, kind)
    with consumer_process(lab, "billing", config, kind):
        new = wait_for_owner(lab, "billing", other_than=old)
        wait_for(lambda: [member.member_id for member in members(lab, "billing")] == [new], "only the successor is left")
        wait_for(lambda: bool(removals(lab)), "the removal is reported")
        assert [(event.member_id, event.session_timeout_ms) for event in removals(lab)] == [(old, SESSION_MS)]
        assert lab.remove_exited_members("billing") == []


def test_a_share_member_can_be_removed_only_by_kafkalab(lab, snapshot):
    old = crash(lab, {}, "ShareConsumer")
    with pytest.raises(HostError) as refusal:
        lab.remove_members("billing")
    assert str(refusal.value) == snapshot
    assert wait_for(lambda: lab.remove_exited_members("billing") or None, "its connections have closed") == [old]


@pytest.mark.parametrize("isolation", ["thread", pytest.param("process", marks=pytest.mark.thorough)])
def test_the_option_reports_how_long_kafka_would_have_waited(isolation, snapshot):
    with Lab(1, 1, combined=True, isolation=isolation, config=LONG_SESSIONS, remove_exited_members=True) as lab:
        lab.create_topic("billing", partitions=1)
        crash(lab, CLASSIC)
        wait_for(lambda: bool(lab.findings(kind="missed-heartbeats")), "the finding")
        (finding,), (event,) = lab.findings(kind="missed-heartbeats"), removals(lab)
    words = words_of(event, Voice())
    text = "\n".join([finding.text, words.headline, *words.details])
    assert text.replace(event.application, "APP").replace(event.instance, "PID") == snapshot
    assert finding.action is None


@pytest.mark.parametrize("config", [pytest.param(CLASSIC, marks=pytest.mark.thorough), CONSUMER])
def test_by_default_the_finding_offers_the_removal(lab, config, monkeypatch):
    monkeypatch.setattr(MissedHeartbeats, "SILENT_MS_MIN", 0)
    monkeypatch.setattr(ClusterMirror, "excuses", lambda *arguments: False)

    def actions():
        return [finding.action for finding in lab.findings(kind="missed-heartbeats") if finding.action]

    old = crash(lab, config)
    with consumer_process(lab, "billing", config):
        (action,) = wait_for(lambda: actions() or None, "the finding has an action")
        assert not removals(lab)
        assert getattr(lab, action.command)(**dict(action.arguments)) == [old]
        wait_for_owner(lab, "billing", other_than=old)
        assert not actions()


def test_a_member_that_is_killed_while_it_waits_to_join_is_removed(lab):
    first = crash(lab, CLASSIC)
    with consumer_process(lab, "billing", CLASSIC):
        wait_for(lambda: len(members(lab, "billing")) == 2, "the second member waits")
    lab.auto_remove_members(on=True)
    wait_for(lambda: len(removals(lab)) == 2, "both are removed")
    assert first in {event.member_id for event in removals(lab)}
    assert not members(lab, "billing")


@pytest.mark.parametrize(("config", "is_released"), [(CLASSIC, False), (CONSUMER, True)])
def test_a_static_member_is_replaced_without_a_rebalance(lab, config, is_released):
    old = crash(lab, config | STATIC)
    generation = lab.hub.view().get(GroupKey("billing")).generation
    assert lab.remove_exited_members("billing") == ([old] if is_released else [])
    assert lab.remove_exited_members("billing") == []
    with consumer_process(lab, "billing", config | STATIC):
        wait_for_owner(lab, "billing", other_than=old)
        assert lab.hub.view().get(GroupKey("billing")).generation == generation


def test_a_member_stays_if_its_process_is_unknown_or_its_pid_is_in_use(lab, monkeypatch):
    crash(lab, CLASSIC)
    with monkeypatch.context() as patch:
        patch.setattr(owners, "is_process_alive", lambda pid: True)
        assert lab.remove_exited_members("billing") == []
    assert lab.remove_exited_members("another") == []
    assert len(lab.remove_exited_members("billing")) == 1
    monkeypatch.setattr(owners.ProcessDescriber, "describe", lambda describer, pid: None)
    crash(lab, CLASSIC)
    wait_for(lambda: all(level.group_id != "billing" for level in lab.hub.view().of(ConnectionKey).values()), "it has disconnected")
    assert lab.remove_exited_members("billing") == []
    assert len(members(lab, "billing")) == 1


@pytest.mark.parametrize("instance_id", [None, "billing-1"])
def test_a_streams_member_stays_until_its_process_has_exited(lab, monkeypatch, instance_id):
    def join(client, name):
        thread = StreamThread(client.ask, name, group="billing", topology=word_count("billing", "billing"), instance_id=instance_id)
        return thread.join().error_code

    with RawClient(lab.bootstrap_servers) as client:
        client.ask(ApiKey.FIND_COORDINATOR, 4, {"coordinator_keys": ["billing"]})
        wait_for(lambda: not join(client, "old") and bool(members(lab, "billing")), "the thread has joined")
    wait_for_disconnect(lab, os.getpid())
    assert lab.remove_exited_members("billing") == []
    monkeypatch.setattr(owners, "is_process_alive", lambda pid: False)
    assert lab.remove_exited_members("billing") == ["old"]
    with RawClient(lab.bootstrap_servers) as client:
        assert not join(client, "new")
        assert [member.member_id for member in members(lab, "billing")] == ["new"]


LAUNCHER = """
import os, sys
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clients.raw_client import RawClient
client = RawClient(sys.argv[1])
join = {"group_id": "billing", "member_id": "child", "member_epoch": 0, "subscribed_topic_names": ["billing"]}
client.ask(ApiKey.FIND_COORDINATOR, 4, {"coordinator_keys": ["billing"]})
while client.ask(ApiKey.SHARE_GROUP_HEARTBEAT, 1, join).error_code:
    pass
if not os.fork():
    sys.stdin.read()
os._exit(0)
"""


@pytest.mark.skipif(not hasattr(os, "fork"), reason="Needs fork")
def test_a_member_stays_if_a_child_has_inherited_its_connection(lab, monkeypatch, pytestconfig):
    monkeypatch.setattr(exited_members, "INHERITED_AFTER_S", 0)
    with subprocess.Popen(
        [sys.executable, "-c", LAUNCHER, lab.bootstrap_servers], stdin=subprocess.PIPE, cwd=pytestconfig.rootpath
    ) as launcher:
        assert launcher.wait() == 0
        wait_for(lambda: bool(members(lab, "billing")), "the member has joined")
        assert lab.hub.view().get(GroupKey("billing")).members[0].instance == str(launcher.pid)
        assert [lab.remove_exited_members("billing") for _ in range(2)] == [[], []]
    wait_for_disconnect(lab, launcher.pid)
    assert lab.remove_exited_members("billing") == [], "the child may be reconnecting"


def test_removal_needs_process_identification():
    with pytest.raises(HostError, match="identification"):
        Lab(remove_exited_members=True, identify_processes=False)
    with pytest.raises(HostError, match="identification"):
        Lab(identify_processes=False).auto_remove_members(on=True)
    result = CliRunner().invoke(commands, ["serve", "--port", "0", "--remove-exited-members", "--no-identify"])
    assert (result.exit_code, "identification" in result.output) == (2, True)


def test_a_reset_restores_the_option():
    lab = start_lab({"brokers": 1, "controllers": 1, "remove_exited_members": True})
    try:
        lab.auto_remove_members(on=False)
        assert lab.hub.view().get(MemberRemovalKey()) is None
        assert lab.reset()
        assert lab.hub.view().get(MemberRemovalKey()).is_on
    finally:
        discard(lab)
