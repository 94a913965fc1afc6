"""Tests for ``kafkalab audit``, run as a subprocess against applications that use real clients."""

import json
import re
import shlex
import signal
import sys
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest

from tests.support.audits import audited, auditing
from tests.support.processes import has_ended
from tests.support.waiting import WAIT_S, wait_for

HERE = Path(__file__).parent
SENDS_ONE = """
import os, sys
from confluent_kafka import Consumer, Producer, TopicPartition
servers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer({**servers, "socket.timeout.ms": 5000})
producer.produce("orders", b"first")
producer.flush()
"""
COMMITS_TOO = f"""{SENDS_ONE}
sys.stdout.buffer.write(b"sent \\x00\\x1b[31m\\xff\\n")
consumer = Consumer({{**servers, "group.id": "billing"}})
consumer.commit(offsets=[TopicPartition("orders", 0, 1)], asynchronous=False)
"""
AFTER_SLEEP = """
import time
from kafkalab.__main__ import main
from kafkalab.engine.telemetry import running_clock
real_monotonic = time.monotonic
with running_clock.kept_running():
    time.monotonic = lambda: real_monotonic() + 3_600
    running_clock.running_s()
main()
"""
KEEPS_STATE = f"""{SENDS_ONE}
with open("runs", "a") as runs:
    for _ in range(runs.tell()):
        producer.produce("orders", b"again")
    runs.write("x")
producer.flush()
"""
SLOWS_DOWN = f"""{SENDS_ONE}
import time
for number in range(20):
    time.sleep(0 if os.environ["KAFKALAB_AUDIT_CASE"] == "no-fault" else 1)
    producer.produce("orders", str(number))
    producer.flush()
"""
COPIES_BACKLOG = """
import os
from confluent_kafka import Consumer, Producer, TopicPartition
servers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
config = {"group.id": "job", "auto.offset.reset": "earliest", "enable.auto.commit": False, "enable.partition.eof": True}
producer, consumer = Producer(servers), Consumer(servers | config)
consumer.assign([TopicPartition("orders", 0)])
while not (order := consumer.poll()).error():
    producer.produce("invoices", order.value().upper())
    producer.flush()
    consumer.commit(order, asynchronous=False)
"""
REPORTS_HEALTH = """
import os, sys
from confluent_kafka import Consumer, Producer
servers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
config = {"group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False}
producer, consumer = Producer(servers), Consumer(servers | config)
consumer.subscribe(["orders"])
while True:
    orders = consumer.consume(10, 0.5)
    if orders and sys.argv[1] == "commits early":
        consumer.commit(asynchronous=False)
    for order in orders:
        producer.produce("invoices", order.value(), order.key() + dict(order.headers())["region"])
    producer.produce("health", b"alive")
    producer.flush()
    if orders and sys.argv[1] == "correct":
        consumer.commit(asynchronous=False)
"""
NEEDS_MANY_RECORDS_WITHOUT_KEYS = """
import os
from confluent_kafka import Consumer
consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "group.id": "job", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
for _ in range(150):
    assert consumer.poll().key() is None
"""
HANDLES_A_FAILED_WRITE = """
import os, sys
from confluent_kafka import Producer
producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "retries": 0})
errors = []
producer.produce("orders", b"first", on_delivery=lambda error, _: errors.append(error))
producer.flush()
if any(errors) and sys.argv[1] == "dead letter":
    producer.produce("failed-orders", b"first")
    producer.flush()
sys.exit(any(errors) and sys.argv[1] == "exits")
"""
HANGS_OR_FILTERS = """
import os, sys, time
from confluent_kafka import Consumer, Producer
servers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
config = {"group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False}
producer, consumer = Producer(servers), Consumer(servers | config)
consumer.subscribe(["orders"])
while True:
    order = consumer.poll()
    if sys.argv[1] == "hangs" and order.key() == b"4":
        time.sleep(300)
    if order.key() in (b"0", b"1", b"2", b"3", b"30"):
        producer.produce("invoices", b"invoice", order.key())
        producer.flush()
"""
SLEEPS = """
import os, pathlib, signal, subprocess, sys, time
signal.signal(signal.SIGTERM, signal.SIG_IGN)
child = subprocess.Popen([sys.executable, "-S", "-c", "import time; time.sleep(300)"])
pathlib.Path("pids").write_text(f"{os.getpid()} {child.pid} ")
time.sleep(300)
"""
SERVICE = ("--topic", "orders:3", "--topic", "invoices:3:3:min.insync.replicas=2", "--feed", "orders", "--jobs", "4")


def verdicts(cases: dict[str, Any], verdict: str) -> set[str]:
    return {name for name, case in cases.items() if case["verdict"] == verdict}


def pids_in(folder: Path) -> list[int]:
    wait_for(lambda: (folder / "pids").exists() and (folder / "pids").read_text(encoding="utf-8").endswith(" "), "the program has started")
    return [int(pid) for pid in (folder / "pids").read_text(encoding="utf-8").split()]


def test_a_quick_program_survives_a_moved_leader_and_not_a_failed_commit(tmp_path: Path) -> None:
    options = ("--brokers", "1", "--topic", "orders", "--watch", "100", "--fault", "moved-leader,fenced-producer,failed-commit")
    text, cases = audited(tmp_path, 1, *options, "--", sys.executable, "-c", COMMITS_TOO)
    assert [case["verdict"] for case in cases.values()] == ["passed", "failed", "not applicable", "recovered"]
    assert "OffsetCommit (billing) got REBALANCE_IN_PROGRESS. The application exited with status 1" in text
    assert "| sent \\x00\\x1b[31m\\xff" in text
    assert not cases["moved-leader"]["output"]
    junit = ElementTree.parse(tmp_path / "out" / "audit.xml")
    assert "sent \\x00" in junit.findtext(".//testcase[failure]/system-err")
    counts = cases["moved-leader"]["ledger"]
    assert counts["acknowledged"] > 0 and counts["lost"] == counts["duplicated"] == 0
    assert f"by the brokers: {counts['acknowledged']} acknowledged\n" in text
    assert junit.find(".//testcase[@name='moved-leader']/properties/property[@name='lost']").get("value") == "0"


def test_an_earlier_sleep_does_not_change_the_recovery_time(tmp_path: Path) -> None:
    options = ("--topic", "orders", "--watch", "100", "--fault", "killed-leader")
    with auditing(tmp_path, *options, "--", sys.executable, "-c", SENDS_ONE, program=("-c", AFTER_SLEEP)) as process:
        process.communicate()
    case = json.loads((tmp_path / "audit.json").read_text(encoding="utf-8"))["cases"][-1]
    assert 0 < case["recovery_s"] < case["duration_s"]


@pytest.mark.thorough
@pytest.mark.timeout(600)
def test_every_fault_that_can_apply_reaches_a_program_that_sends_one_record(tmp_path: Path) -> None:
    _, cases = audited(tmp_path, 0, "--topic", "orders", "--watch", "100", "--", sys.executable, "-c", SENDS_ONE)
    assert verdicts(cases, "recovered") == {"lost-response", "moved-leader", "killed-leader", "rolling-restart", "crash-during-write"}
    assert verdicts(cases, "not applicable") == {
        "failed-commit",
        "expired-session",
        "fenced-producer",
        "moved-coordinator",
        "crash-after-commit",
        "crash-before-commit",
        "second-instance",
        "duplicate-record",
        "unreplicated-write",
    }
    assert 0 < cases["killed-leader"]["recovery_s"] < cases["killed-leader"]["duration_s"]


@pytest.mark.thorough
@pytest.mark.timeout(900)
def test_a_careful_service_recovers_from_every_fault(tmp_path: Path) -> None:
    _, cases = audited(tmp_path, 0, *SERVICE, "--", sys.executable, str(HERE / "careful.py"))
    assert verdicts(cases, "not applicable") == {"failed-commit", "second-instance", "unreplicated-write"}
    assert "Both instances use the same transactional.id" in cases["second-instance"]["text"]
    assert len(verdicts(cases, "recovered")) == 11


@pytest.mark.thorough
@pytest.mark.timeout(900)
def test_a_careless_service_fails(tmp_path: Path) -> None:
    _, cases = audited(tmp_path, 1, *SERVICE, "--expect", "recovery", "--", sys.executable, str(HERE / "careless.py"))
    assert verdicts(cases, "failed") >= {"lost-response", "failed-commit", "killed-leader"}
    assert "REBALANCE_IN_PROGRESS" in cases["failed-commit"]["output"]
    assert "commits-each-record" in {finding["kind"] for finding in cases["no-fault"]["findings"]}


@pytest.mark.thorough
@pytest.mark.timeout(300)
def test_a_service_that_hangs_after_an_exception_has_not_recovered(tmp_path: Path) -> None:
    hangs = f"import runpy, time\ntry: runpy.run_path({str(HERE / 'careless.py')!r})\nexcept Exception: time.sleep(300)"
    _, cases = audited(tmp_path, 1, *SERVICE, "--fault", "failed-commit", "--time-limit", "15", "--", sys.executable, "-c", hangs)
    assert "did not commit offsets again, and was terminated" in cases["failed-commit"]["text"]


@pytest.mark.thorough
def test_a_program_that_never_connects_is_ended_with_its_child(tmp_path: Path) -> None:
    text, cases = audited(tmp_path, 3, "--brokers", "1", "--time-limit", "10", "--", sys.executable, "-c", SLEEPS)
    assert "never connected" in text and list(cases) == ["no-fault"]
    wait_for(lambda: all(map(has_ended, pids_in(tmp_path))), "the program and its child have ended")


@pytest.mark.thorough
@pytest.mark.skipif(sys.platform == "win32", reason="POSIX signals")
@pytest.mark.parametrize(("name", "status"), [("SIGINT", 130), ("SIGKILL", -9)])
def test_a_signal_leaves_nothing_behind(tmp_path: Path, name: str, status: int) -> None:
    with auditing(tmp_path, "--brokers", "1", "--", sys.executable, "-c", SLEEPS) as process:
        pids = pids_in(tmp_path)
        process.send_signal(getattr(signal, name))
        assert process.wait(WAIT_S) == status
        wait_for(lambda: all(map(has_ended, pids)) and not list((tmp_path / "tmp").iterdir()), "the processes and the folder are gone")
    if name == "SIGINT":
        assert json.loads((tmp_path / "audit.json").read_text(encoding="utf-8"))["error"] == "The audit was interrupted."


@pytest.mark.thorough
@pytest.mark.timeout(600)
def test_a_job_that_stops_at_the_end_of_the_log_gets_its_feed_in_advance(tmp_path: Path) -> None:
    (tmp_path / "orders.txt").write_text("first\nsecond\nthird\n", encoding="utf-8")
    options = ("--brokers", "1", "--topic", "invoices", "--feed", "orders=orders.txt", "--fault", "crash-after-commit,tombstone")
    text, cases = audited(tmp_path, 1, *options, "--", sys.executable, "-c", COPIES_BACKLOG)
    assert [case["verdict"] for case in cases.values()] == ["passed", "recovered", "failed"], text
    assert "2 missing (e.g. value THIRD, SECOND)" in text


@pytest.mark.thorough
@pytest.mark.timeout(600)
def test_state_between_runs_is_inconclusive_until_it_is_reset(tmp_path: Path) -> None:
    arguments = (
        "--expect",
        "at-least-once",
        "--brokers",
        "1",
        "--topic",
        "orders",
        "--watch",
        "100",
        "--fault",
        "moved-leader",
        "--",
        sys.executable,
        "-c",
        KEEPS_STATE,
    )
    text, cases = audited(tmp_path / "kept", 3, *arguments)
    assert verdicts(cases, "inconclusive") == set(cases) and "Two fault-free runs wrote 1 and 2 records" in text
    audited(tmp_path / "not requested", 0, *arguments[2:])
    audited(tmp_path / "reset", 0, "--reset", "echo x> runs", *arguments)
    text, cases = audited(tmp_path / "broken", 3, "--reset", "exit 7", *arguments)
    assert "The --reset command exited with status 7." in text and not cases


@pytest.mark.thorough
@pytest.mark.timeout(600)
@pytest.mark.parametrize(("behavior", "status"), [("correct", 0), ("commits early", 1)])
def test_a_health_topic_neither_fails_a_service_nor_hides_its_losses(tmp_path: Path, behavior: str, status: int) -> None:
    exported = [{"partition": 0, "offset": n, "key": f"order-{n}", "value": "paid", "headers": {"region": "-eu"}} for n in range(30)]
    (tmp_path / "orders.json").write_text(json.dumps(exported, indent=2), encoding="utf-8")
    options = ("--brokers", "1", "--topic", "orders:3", "--topic", "invoices", "--topic", "health", "--feed", "orders=orders.json")
    limits = ("--fault", "crash-after-commit", "--watch", "8", "--time-limit", "25")
    text, cases = audited(tmp_path, status, *options, *limits, "--", sys.executable, "-c", REPORTS_HEALTH, behavior)
    (written,) = (comparison for comparison in cases["crash-after-commit"]["comparisons"] if comparison["action"] == "wrote")
    assert (written["topic"], written["expected"], bool(written["missing"])) == ("invoices", 30, bool(status)), text
    assert all(re.fullmatch(r"order-\d+-eu", key) for key in written["missing_examples"])


@pytest.mark.thorough
@pytest.mark.timeout(600)
def test_a_job_that_was_written_for_an_endless_feed_passes(tmp_path: Path) -> None:
    options = ("--brokers", "1", "--feed", "orders", "--fault", "moved-leader", "--watch", "60")
    _, cases = audited(tmp_path, 0, *options, "--", sys.executable, "-c", NEEDS_MANY_RECORDS_WITHOUT_KEYS)
    assert [case["verdict"] for case in cases.values()] == ["passed", "recovered"]


@pytest.mark.thorough
@pytest.mark.timeout(600)
def test_the_guide_finds_the_bug_and_fixes_it(tmp_path: Path) -> None:
    page = (HERE.parents[2] / "resources" / "manual" / "audit-your-application.md").read_text(encoding="utf-8")
    script, command, report = (re.search(rf"```{kind}\n(.*?)```", page, re.DOTALL)[1] for kind in ("python", "sh", "text"))
    arguments = [*shlex.split(command)[2:-2], sys.executable, "-c"]
    assert report in audited(tmp_path / "buggy", 1, *arguments, script)[0]
    commit = "        consumer.commit(asynchronous=False)\n"
    more_faults = ("--fault", "failed-commit,crash-before-commit", "--jobs", "3")
    _, cases = audited(tmp_path / "fixed", 1, *more_faults, *arguments, script.replace(commit, "") + commit)
    assert verdicts(cases, "recovered") == {"crash-after-commit", "crash-before-commit"} and verdicts(cases, "failed") == {"failed-commit"}


@pytest.mark.thorough
@pytest.mark.timeout(300)
@pytest.mark.parametrize(
    ("behavior", "status", "verdict"), [("exits", 0, "recovered"), ("ignores", 1, "failed"), ("dead letter", 3, "not applicable")]
)
def test_a_job_must_not_claim_success_after_a_rejected_write(tmp_path: Path, behavior: str, status: int, verdict: str) -> None:
    options = ("--brokers", "1", "--topic", "orders:6", "--topic", "failed-orders", "--watch", "100", "--fault", "rejected-write")
    text, cases = audited(tmp_path, status, *options, "--", sys.executable, "-c", HANDLES_A_FAILED_WRITE, behavior)
    assert cases["rejected-write"]["verdict"] == verdict, text


@pytest.mark.thorough
@pytest.mark.timeout(300)
@pytest.mark.parametrize(("behavior", "status", "verdict"), [("hangs", 3, "inconclusive"), ("filters", 0, "passed")])
def test_a_baseline_that_stalled_is_inconclusive(tmp_path: Path, behavior: str, status: int, verdict: str) -> None:
    options = ("--brokers", "2", "--topic", "invoices:1:2", "--feed", "orders", "--expect", "at-least-once", "--watch", "6")
    text, cases = audited(tmp_path, status, *options, "--fault", "moved-leader", "--", sys.executable, "-c", HANGS_OR_FILTERS, behavior)
    assert cases["no-fault"]["verdict"] == verdict, text
    assert "acks-all-one-replica" not in text


@pytest.mark.thorough
@pytest.mark.timeout(300)
def test_a_slow_application_may_catch_up_after_the_time_limit(tmp_path: Path) -> None:
    options = ("--brokers", "1", "--topic", "orders", "--watch", "100", "--time-limit", "12", "--fault", "moved-leader")
    _, cases = audited(tmp_path, 0, *options, "--", sys.executable, "-c", SLOWS_DOWN)
    assert cases["moved-leader"]["verdict"] == "recovered"
