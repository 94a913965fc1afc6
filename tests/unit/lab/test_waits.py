import re
from contextlib import closing
from functools import partial
from pathlib import Path

import pytest
from confluent_kafka import Consumer, Producer

import kafkalab
from kafkalab import HostError, Lab
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

QUICK = {"broker.session.timeout.ms": 1_500, "broker.heartbeat.interval.ms": 300}
README = Path(kafkalab.__file__).parents[1] / "README.md"


@pytest.mark.real_timeouts
def test_the_readme_example_prints_a_new_leader(monkeypatch, capsys):
    monkeypatch.setattr(kafkalab, "Lab", partial(Lab, config=QUICK))
    example = re.search(r"```python\n(from kafkalab import Lab.*?)```", README.read_text(encoding="utf-8"), re.DOTALL)[1]
    exec(example, {})
    new_leader, old_leader = re.fullmatch(r"Broker (\d) took over from broker (\d)\n", capsys.readouterr().out).groups()
    assert new_leader != old_leader


def test_wait_for_leader_says_why_it_timed_out():
    with Lab(brokers=1, controllers=1) as lab:
        lab.create_topic("orders", partitions=1)
        assert lab.wait_for_leader("orders") == 1
        with pytest.raises(HostError, match="orders-7 to have a leader: the partition does not exist"):
            lab.wait_for_leader("orders", 7, timeout=0)
        with pytest.raises(HostError, match="broker 1 is still the leader"):
            lab.wait_for_leader("orders", other_than=1, timeout=0)
        lab.kill(1)
        with pytest.raises(HostError, match="broker 1 is not running"):
            lab.wait_for_leader("orders", timeout=0)


@pytest.fixture(scope="module")
def lab():
    with Lab(brokers=1, controllers=1, combined=True, config=TEST_SETTINGS) as lab:
        yield lab


def test_wait_for_group_counts_members(lab):
    lab.create_topic("members", 1)
    with pytest.raises(HostError, match="the group does not exist"):
        lab.wait_for_group("readers", timeout=0)
    with closing(Consumer({**lab.client_config(), "group.id": "readers", "group.protocol": "consumer"})) as consumer:
        consumer.subscribe(["members"])
        assert len(lab.wait_for_group("readers", 1).members) == 1
        with pytest.raises(HostError, match="members: 1"):
            lab.wait_for_group("readers", 2, timeout=0)
    assert lab.wait_for_group("readers", 0).state == "Empty"


def test_wait_for_no_lag_counts_uncommitted_partitions_but_not_markers_or_aborted_records(lab):
    lab.create_topic("payments", 2)
    lab.set_offsets("billing", {"payments-0": 0})
    with Producer({**lab.client_config(), "transactional.id": "shop", "log_level": 0}) as producer:
        producer.init_transactions(WAIT_S)
        for end_transaction in (producer.commit_transaction, producer.abort_transaction):
            producer.begin_transaction()
            producer.produce("payments", b"payment", partition=1)
            producer.flush(WAIT_S)
            end_transaction(WAIT_S)
    with pytest.raises(HostError, match=r"the group has an offset lag of \d+ on payments-1"):
        lab.wait_for_no_lag("billing", timeout=0)
    lab.set_offsets("billing", {"payments-1": 1})
    lab.wait_for_no_lag("billing")
    with pytest.raises(HostError, match="the topic does not exist"):
        lab.wait_for_no_lag("billing", "paymnets", timeout=0)


def test_wait_for_status_and_the_status_in_timeout_messages(lab, snapshot):
    lab.clear_applications()
    lab.create_topic("parcels", 1)
    with Producer(lab.client_config()) as producer:
        producer.produce("parcels", b"parcel")
        producer.flush(WAIT_S)
    config = {"group.id": "shipping", "group.protocol": "consumer", "auto.offset.reset": "earliest", "enable.auto.commit": False}
    with closing(Consumer({**lab.client_config(), **config})) as consumer:
        consumer.subscribe(["parcels"])
        assert consumer.poll(WAIT_S).value() == b"parcel"
        name = wait_for(lambda: next((found.name for found in lab.applications() if "shipping" in found.groups), None), "the consumer")
        summary = lab.wait_for_status(name, "ok")
        assert summary.status == "ok"
        status = rf"{re.escape(summary.label)} is ok( \(uncertain\))?\. It \w+"
        with pytest.raises(HostError, match=rf"to have the status failing\. The status of {status}"):
            lab.wait_for_status(name, "failing", timeout=0)
        with pytest.raises(HostError, match=rf"on parcels-0\. The status of {status}"):
            lab.wait_for_no_lag("shipping", timeout=0)
        with pytest.raises(HostError, match=f"No application has this name.*{re.escape(name)}"):
            lab.wait_for_status("nobody", "ok", timeout=0)
    with pytest.raises(HostError) as refused:
        lab.wait_for_status(name, "healthy")
    assert str(refused.value) == snapshot


def test_wait_for_hits_returns_the_state_of_the_rule(lab):
    lab.create_topic("hits", 1)
    with lab.add_rule("Produce", error="NOT_ENOUGH_REPLICAS", times=2) as rule, Producer(lab.client_config()) as producer:
        with pytest.raises(HostError, match="expected hits: 2, actual hits: 0"):
            lab.wait_for_hits(rule.id, 2, timeout=0)
        producer.produce("hits", b"value")
        assert lab.wait_for_hits(rule.id, 2).hits == 2
    with pytest.raises(HostError, match="does not exist"):
        lab.wait_for_hits(rule.id)
