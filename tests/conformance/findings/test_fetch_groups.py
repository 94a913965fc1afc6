"""Tests that the summary, the ledger, the request filter and the app agree on which group sent a real client's fetches."""

import time

import pytest
from confluent_kafka import Consumer, ShareConsumer, TopicPartition

from kafkalab.analysis.telemetry.ledger import FetchMatchesKey
from kafkalab.testing.pool import discard, start_lab
from kafkalab.ui.model.cluster import ClusterModel
from tests.conformance.findings.conftest import QUICK_GROUPS
from tests.support.clients.patients import Patients
from tests.support.waiting import WAIT_S, wait_for

SHARE_GROUPS = {"group.share.min.heartbeat.interval.ms": 100, "group.share.heartbeat.interval.ms": 100}


@pytest.fixture
def one_broker():
    lab = start_lab({"brokers": 1, "controllers": 1, "identify_processes": True, "config": {**QUICK_GROUPS, **SHARE_GROUPS}})
    yield lab
    discard(lab)


def drawn(lab):
    """The groups in whose boxes the app draws the connections that fetch. An empty name stands for a box of its own."""
    model = ClusterModel()
    model.apply([], lab.hub.levels(), 0, time.time() * 1000)
    return sorted(model.clients[each.client_key].group_id for each in model.connections.values() if each.level.reads and each.client_key)


def matched(lab):
    return {group for level in lab.hub.view().of(FetchMatchesKey).values() for match in level.matches for group in match.groups}


def counted(lab):
    return {reads.group: reads.records for summary in lab.applications() for reads in summary.reads}


def join(patients, group, **settings):
    consumer = patients.consumer("rdkafka", group_id=group, **settings)
    wait_for(lambda: patients.poll() or group in matched(patients.lab), f"the fetches of {group}")
    return consumer


def assign(patients, group):
    settings = {"bootstrap.servers": patients.lab.bootstrap_servers, "group.id": group, "enable.auto.commit": False}
    consumer = patients.enter_context(Consumer({**settings, "fetch.wait.max.ms": 50}))
    consumer.assign([TopicPartition(patients.topic, 0, 0)])
    return consumer


def receive(patients, count, *consumers):
    patients.write(count)
    assert [len(consumer.consume(count, WAIT_S)) for consumer in consumers] == [count] * len(consumers)


def test_two_groups_in_one_process_are_told_apart_on_an_empty_topic(lab, patients, topic):
    consumers = [join(patients, "billing"), join(patients, "audit", group_protocol="consumer")]
    wait_for(lambda: drawn(lab) == ["audit", "billing"], "a box for each group")
    receive(patients, 5, *consumers)
    wait_for(lambda: counted(lab) == {"audit": 5, "billing": 5}, "a count for each group")
    assert not any(counts.skipped.is_lower_bound for counts in lab.ledger(topic).groups.values())
    assert lab.requests(api="Fetch", group="billing")
    patients.close()
    wait_for(lambda: not matched(lab), "the matches to go with their connections")


@pytest.mark.thorough
def test_a_consumer_next_to_a_member_has_no_group_until_it_commits(lab, patients):
    consumers = [join(patients, "billing"), assign(patients, "replay")]
    wait_for(lambda: drawn(lab) == ["", "billing"], "a box of its own")
    receive(patients, 5, *consumers)
    wait_for(lambda: counted(lab) == {"": 5, "billing": 5}, "separate counts")
    consumers[1].commit(asynchronous=False)
    wait_for(lambda: counted(lab) == {"replay": 5, "billing": 5}, "the group of the commit")
    assert drawn(lab) == ["", "billing"], "it is not a member"


@pytest.mark.thorough
def test_a_share_consumer_next_to_a_member(lab, patients, topic):
    member = join(patients, "billing")
    sharing = ShareConsumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": "cooks"})
    patients.callback(sharing.close)
    sharing.subscribe([topic])
    wait_for(lambda: sharing.poll(0.1) or any(row.is_delivered for row in lab.requests(api="ShareFetch")), "the first fetch")
    receive(patients, 1, member)
    wait_for(lambda: bool(sharing.poll(0.1)), "the record")
    wait_for(lambda: counted(lab) == {"billing": 1, "cooks": 1} and drawn(lab) == ["billing", "cooks"], "both groups")


@pytest.mark.thorough
@pytest.mark.parametrize("protocol", ["classic", "consumer"])
def test_a_member_stays_in_its_group_through_a_leader_change_and_restarts(topic, protocol):
    lab = start_lab({"brokers": 3, "controllers": 1, "identify_processes": True, "config": QUICK_GROUPS})
    try:
        lab.create_topic(topic, partitions=1, replication_factor=3)
        with Patients(lab, topic) as patients:
            member = join(patients, "billing", group_protocol=protocol)
            receive(patients, 5, member)
            member.commit(asynchronous=False)
            for count, broker_id in enumerate(lab.broker_ids, 2):
                lab.restart(broker_id)
                receive(patients, 5, member)
                member.commit(asynchronous=False)
                wait_for(lambda count=count: counted(lab) == {"billing": 5 * count} and set(drawn(lab)) == {"billing"}, "the member")
    finally:
        discard(lab)
