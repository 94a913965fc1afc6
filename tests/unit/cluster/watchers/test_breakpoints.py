"""Tests for waiting at breakpoints, with a real process."""

import os
import subprocess
import sys
from contextlib import closing

import psutil
import pytest
from confluent_kafka import Producer

from kafkalab import HostError, Lab
from kafkalab.engine.telemetry.levels import TransactionKey
from kafkalab.runner.python_hook import PythonHook
from tests.support.clients.consumer_process import CONSUMER, LONG_SESSIONS, consumer_process, members, wait_for_owner
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

SESSION_MS = 4_000
SHORT_SESSIONS = {**LONG_SESSIONS, "group.consumer.min.session.timeout.ms": SESSION_MS, "group.consumer.session.timeout.ms": SESSION_MS}


@pytest.mark.real_timeouts
@pytest.mark.parametrize("isolation", ["thread", pytest.param("process", marks=pytest.mark.thorough)])
def test_a_suspended_member_outlasts_its_session_until_the_switch_is_turned_off(isolation):
    with Lab(1, 1, combined=True, isolation=isolation, config=SHORT_SESSIONS, wait_at_breakpoints=True) as lab:
        lab.create_topic("billing", partitions=1)
        lab.create_topic("shipping", partitions=1)
        with consumer_process(lab, "billing", CONSUMER) as process:
            member_id = wait_for_owner(lab, "billing")
            psutil.Process(process.pid).suspend()
            # A session that starts later and expires shows that enough time has passed.
            with consumer_process(lab, "shipping", CONSUMER):
                wait_for_owner(lab, "shipping")
            wait_for(lambda: not members(lab, "shipping"), "the session of the killed member has expired")
            assert [member.member_id for member in members(lab, "billing")] == [member_id]
            wait_for(lambda: any(application.is_held for application in lab.applications()), "the summary shows the hold")
            lab.wait_at_breakpoints(on=False)
            wait_for(lambda: not members(lab, "billing"), "the session of the suspended member has expired")
            wait_for(lambda: bool(lab.findings(kind="timed-out-while-paused")), "the hint")


AT_BREAKPOINT = """
import sys
from confluent_kafka import Consumer, Producer
consumer = Consumer({"bootstrap.servers": sys.argv[1], "group.id": "billing", "heartbeat.interval.ms": 200})
consumer.subscribe(["billing"])
producer = Producer({"bootstrap.servers": sys.argv[1], "transactional.id": "billing", "transaction.timeout.ms": int(sys.argv[2])})
producer.init_transactions()
while not consumer.assignment():
    consumer.poll(0.1)
producer.begin_transaction()
producer.produce("billing", b"invoice")
producer.flush()
breakpoint()
producer.commit_transaction()
sys.stdin.read()
"""


@pytest.mark.real_timeouts
def test_a_plain_breakpoint_keeps_its_transaction_while_heartbeats_continue(tmp_path):
    def billing():
        return next(iter(lab.applications("billing.py")), None)

    def states():
        return {key.transactional_id: level.state for key, level in lab.hub.view().of(TransactionKey).items()}

    (tmp_path / "billing.py").write_text(AT_BREAKPOINT, encoding="utf-8")
    config = {
        **LONG_SESSIONS,
        "transaction.abort.timed.out.transaction.cleanup.interval.ms": 200,
        "transaction.state.log.num.partitions": 1,
    }
    with Lab(1, 1, combined=True, config=config, wait_at_breakpoints=True) as lab, closing(PythonHook(str(tmp_path))) as hook:
        lab.create_topic("billing", partitions=1)
        command = [sys.executable, "billing.py", lab.bootstrap_servers, str(SESSION_MS)]
        environment = os.environ | hook.environment(os.environ) | {"PYTHONBREAKPOINT": ""}
        with subprocess.Popen(command, cwd=tmp_path, env=environment, stdin=subprocess.PIPE, bufsize=0) as process:
            try:
                wait_for(lambda: billing() is not None and billing().is_held, "the summary shows the hold")
                assert billing().status == "waiting"
                assert billing().is_certain
                # A transaction that starts later and times out shows that enough time has passed.
                settings = {"bootstrap.servers": lab.bootstrap_servers, "transactional.id": "later", "transaction.timeout.ms": SESSION_MS}
                later = Producer(settings)
                later.init_transactions()
                later.begin_transaction()
                later.produce("billing", b"abandoned")
                later.flush()
                del later
                wait_for(lambda: states().get("later") == "CompleteAbort", "the later transaction has timed out")
                process.stdin.write(b"continue\n")
                wait_for(lambda: states()["billing"] == "CompleteCommit", "the held transaction is committed")
                wait_for(lambda: billing().process_state is None, "the pause has ended")
            finally:
                process.kill()


def test_waiting_needs_process_identification():
    with pytest.raises(HostError, match="process identification"):
        Lab(identify_processes=False).wait_at_breakpoints()
