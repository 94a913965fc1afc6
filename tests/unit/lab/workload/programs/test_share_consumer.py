"""Tests for the built-in share consumer on real brokers."""

from contextlib import closing

import pytest

from kafkalab import Lab
from kafkalab.analysis.telemetry.membership import ContactMade
from kafkalab.cluster.attached.poller import Poller
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import GroupKey, GroupOffsetKey
from kafkalab.lab.workload.orders import ClientCommands
from kafkalab.lab.workload.programs.program import ProgramState
from kafkalab.lab.workload.programs.roster import ProgramRoster
from tests.support.waiting import wait_for

CONFIG = {
    "broker.session.timeout.ms": 3_000,
    "broker.heartbeat.interval.ms": 300,
    "offsets.topic.num.partitions": 1,
    "share.coordinator.state.topic.num.partitions": 1,
    "group.share.min.heartbeat.interval.ms": 500,
    "group.share.heartbeat.interval.ms": 500,
}
COOK = {"group.id": "cooks", "group.protocol": "share"}
JOBS = TopicPartition("jobs", 0)


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_it_finishes_its_records_through_a_kill_of_the_leader() -> None:
    with Lab(brokers=3, controllers=1, config=CONFIG) as lab, closing(ProgramRoster(lab._own_access)) as roster:
        orders = ClientCommands(roster)
        lab.create_topic("jobs", partitions=1, replication_factor=3)
        orders.start_consumer("cook", "jobs", {**COOK, "work_ms": 10, "fails_on": "bad", "on_failure": "reject"})
        cook = roster.named("cook")

        def start_offset() -> int | None:
            return group.committed.get(JOBS) if (group := lab.describe().groups.get("cooks")) else None

        wait_for(lambda: start_offset() == 0, "the group's start")
        lab.add_rule("ShareAcknowledge", hold=True, after=3, times=1)
        orders.write("jobs", "bad")
        orders.write("jobs", "good", count=40)
        wait_for(lambda: lab.rules()[0].hits > 0, "the acceptance that is held")
        lab.kill(lab.describe().topics["jobs"].partitions[0].leader)
        wait_for(lambda: start_offset() == 41, "the last acceptance")
        assert lab.ledger("jobs").groups["cooks"].fetched_again > 0 == lab.ledger("jobs").groups["cooks"].skipped

        # Check what the app can learn about the group on an attached cluster.
        hub = TelemetryHub()
        reader = hub.open_reader()
        with closing(Poller(lab.bootstrap_servers, hub)) as poller:
            wait_for(lambda: poller.poll() or GroupOffsetKey("cooks", *JOBS) in hub.levels(), "the polled offset")
        polled = hub.levels()
        assert [(member.client_id, member.assignment) for member in polled[GroupKey("cooks")].members] == [("cook", (JOBS,))]
        assert polled[GroupOffsetKey("cooks", *JOBS)].offset == 41
        assert [event for event in reader.drain()[0] if isinstance(event, ContactMade)][-1].gaps == ()

        orders.stop_program("cook")
        # The broker's confirmation for one accepted record may have been lost when the leader failed.
        assert cook.state is ProgramState.STOPPED and cook.report.done in (39, 40) and cook.report.failed >= 1


@pytest.mark.thorough
def test_it_fails_with_the_reason_if_the_id_is_that_of_a_consumer_group() -> None:
    with Lab(brokers=1, controllers=1, combined=True, config=CONFIG) as lab, closing(ProgramRoster(lab._own_access)) as roster:
        orders = ClientCommands(roster)
        lab.create_topic("jobs", partitions=1, replication_factor=1)
        orders.start_consumer("reader", "jobs", {"group.id": "cooks"})
        wait_for(lambda: roster.named("reader").report.is_joined, "the consumer group")
        orders.start_consumer("cook", "jobs", COOK, stopped=True)
        roster.start(cook := roster.named("cook"))
        roster.advance()
        wait_for(lambda: cook.state is ProgramState.FAILED, "the failure")
        assert "not a share group" in cook.failure
