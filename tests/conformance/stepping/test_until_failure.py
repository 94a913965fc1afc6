"""Tests stepping until a real program fails, from ``Lab``, ``ctl``, ``run`` and ``exec``."""

import os
import re
import shlex
import signal
import subprocess
import sys

import pytest

from kafkalab import HostError, Lab
from kafkalab.analysis.telemetry.evidence import OffsetRange, RecordPosition
from kafkalab.lab.control.contract import TOKEN_VARIABLE, URL_VARIABLE
from tests.conformance.stepping.test_stepping import write
from tests.support.waiting import wait_for

KAFKALAB = [sys.executable, "-m", "kafkalab"]
PROGRAM = """
import json, logging, os, sys, time
from confluent_kafka import Consumer, Producer
servers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
topic, mode = sys.argv[1:]
if mode == "seeds":
    with Producer(servers) as producer:
        for quantity in (1, 2, 0, 4):
            producer.produce(topic, json.dumps({"quantity": quantity}), partition=0)
consumer = Consumer({**servers, "group.id": topic, "auto.offset.reset": "earliest", "enable.auto.commit": False})
consumer.subscribe([topic])
while True:
    if (message := consumer.poll(0.1)) is not None:
        quantity = json.loads(message.value())["quantity"]
        if mode == "crashes":
            100 // quantity
        elif mode == "crashes-late" and not quantity:
            time.sleep(0.2)
            100 // quantity
        elif mode == "hangs" and not quantity:
            time.sleep(1000)
        elif mode == "quits" and not quantity:
            consumer.close()
            break
        elif not quantity:
            logging.error("no price")
        consumer.commit(message, asynchronous=False)
        if mode == "seeds" and message.offset() == 3:
            break
"""
STATEFUL_PROGRAM = """
import json, logging, os, sys
from confluent_kafka import Consumer
settings = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "auto.offset.reset": "earliest", "enable.auto.commit": False}
consumer = Consumer({**settings, "group.id": sys.argv[1]})
consumer.subscribe([sys.argv[1]])
seen = []
while True:
    if (message := consumer.poll(0.1)) is not None:
        seen.append(order := json.loads(message.value())["quantity"])
        if seen.count(order) > 2:
            logging.error("order %s was already closed", order)
        consumer.commit(message, asynchronous=False)
"""


@pytest.fixture(scope="module")
def lab():
    with Lab(brokers=1, controllers=1, fast=True, control=True) as running:
        yield running


@pytest.fixture
def program(lab, topic, tmp_path, monkeypatch):
    """The command without its mode. It cannot handle offset 2."""
    lab.create_topic(topic, partitions=1)
    write(lab, topic, [1, 2, 0, 4])
    (tmp_path / "billing.py").write_text(PROGRAM, encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    for name, value in {URL_VARIABLE: lab.control_url, TOKEN_VARIABLE: lab.control_token, "KAFKALAB_APPLICATION": topic}.items():
        monkeypatch.setenv(name, value)
    yield [sys.executable, "billing.py", topic]
    lab.stop_stepping(topic)


def printed_by(*words):
    done = subprocess.run([*KAFKALAB, *words], stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", check=False)
    return done.stdout + done.stderr


def names_offset_2(failure, topic):
    """On a busy machine, the failure can be seen after further steps."""
    (records,) = failure.records
    return records.topic == topic and records.start_offset <= 2 < records.end_offset


def step_observations(lab, topic):
    return [each for summary in lab.applications(topic) for each in summary.observations if each.kind == "step"]


@pytest.mark.skipif(os.name == "nt", reason="The advice is split as a POSIX shell would")
def test_the_summary_advises_a_command_that_finds_the_record(lab, topic, program):
    (advice,) = re.findall("run: (kafkalab .*)", printed_by("run", "--", *program, "crashes"))
    for command in advice.split(" && "):
        printed = printed_by(*shlex.split(command)[1:])
    assert names_offset_2(lab.steps(topic).failure, topic)
    (observation,) = step_observations(lab, topic)
    assert observation.text in printed
    assert "To find the record" not in printed


def test_an_error_line_stops_it_and_a_slower_pass_finds_it_again(lab, topic, program):
    lab.start_stepping(topic)
    with subprocess.Popen([*KAFKALAB, "run", "--", *program, "logs"], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
        try:
            with pytest.raises(HostError):
                lab.step_through(topic, slower=True)
            failure = lab.step_until_failure(topic, pause=0.05).failure
            assert failure.fact.is_error and names_offset_2(failure, topic)
            assert failure.slower_pause > 0.05
            wait_for(lambda: step_observations(lab, topic) or None, "the observation")
            printed = printed_by("ctl", "--lab", lab.control_url, "steps", topic)
            assert f"step {failure.step.number}: " in printed
            assert f"kafkalab ctl --lab {lab.control_url} step-through" in printed

            lab.step_through(topic, slower=True)
            steps = lab.step_until_failure(topic)
            assert steps.steps[0].record.offset == 0
            assert steps.steps[1].delivered_ms - steps.steps[0].delivered_ms >= failure.slower_pause * 1000
            assert names_offset_2(steps.failure, topic)
        finally:
            run.terminate()


def test_a_slower_pass_rebuilds_the_state_of_the_program(lab, topic, program, tmp_path, monkeypatch):
    # Then the slow steps cover only the last few records, as in a long topic.
    monkeypatch.setattr("kafkalab.records.stepping.session.PASS_S", 1.0)
    monkeypatch.setattr("kafkalab.records.stepping.pacing.PASS_S", 1.0)
    write(lab, topic, [*range(10, 40), 1, 1, 40])
    (tmp_path / "billing.py").write_text(STATEFUL_PROGRAM, encoding="utf-8")
    lab.start_stepping(topic)
    with subprocess.Popen([*KAFKALAB, "run", "--", *program], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
        try:
            first = lab.step_until_failure(topic).failure
            lab.step_through(topic, slower=True)
            slower = lab.step_until_failure(topic).failure
            assert slower.fact.text == first.fact.text == "order 1 was already closed"
            assert any(each.holds(RecordPosition(topic, 0, 35)) for each in slower.records)
        finally:
            run.terminate()


def test_its_own_messages_in_a_redirected_file_are_not_the_programs(lab, topic, program, tmp_path):
    with (tmp_path / "output.log").open("wb") as file:
        command = [*KAFKALAB, "run", "--step-until-failure", "--", *program, "logs"]
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=file, stderr=file) as run:
            try:
                wait_for(lambda: b"next failure" in (tmp_path / "output.log").read_bytes(), "the hint")
            finally:
                run.terminate()
    printed = [fact.text for step in lab.steps(topic).steps for fact in step.facts if fact.kind == "printed"]
    assert printed == ["no price"]


def test_the_summary_repeats_what_stepping_has_found(lab, topic, program):
    printed = printed_by("run", "--step-until-failure", "--", *program, "crashes-late")
    while_stepping, in_summary = re.findall("The error appeared .*", printed)
    assert in_summary == while_stepping


def test_each_failure_is_printed_with_the_hint(lab, topic, program, tmp_path):
    write(lab, topic, [0, 6])
    log = tmp_path / "output.log"
    with log.open("wb") as file:
        command = [*KAFKALAB, "run", "--step-until-failure", "--", *program, "logs"]
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=file, stderr=file) as run:
            try:
                wait_for(lambda: b"next failure" in log.read_bytes(), "the first hint")
                lab.step_until_failure(topic)
                wait_for(lambda: log.read_bytes().count(b"next failure") == 2, "the second hint")
            finally:
                run.terminate()
    assert log.read_bytes().count(b"kafkalab run: An error line appeared") == 2


def test_without_a_failure_it_returns_after_the_last_record(lab, topic, program):
    lab.set_offsets(topic, {f"{topic}-0": 3})
    with subprocess.Popen([*KAFKALAB, "run", "--step", "--", *program, "logs"], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
        try:
            wait_for(lambda: lab.steps(topic).waiting or None, "the record waits")
            steps = lab.step_until_failure(topic)
            assert (steps.stepped_count, steps.failure, steps.is_stepping_until_failure) == (1, None, True)
            assert [OffsetRange(topic, 0, 3, 4)] == [step.record.position.as_range() for step in steps.steps]
        finally:
            run.terminate()


@pytest.mark.skipif(os.name == "nt", reason="Sends SIGINT")
def test_a_clean_exit_after_an_interrupt_is_no_failure(lab, topic, program, tmp_path):
    lab.set_offsets(topic, {f"{topic}-0": 3})
    (tmp_path / "billing.py").write_text("import signal; signal.signal(signal.SIGINT, lambda *_: exit())" + PROGRAM, encoding="utf-8")
    command = [*KAFKALAB, "run", "--step-until-failure", "--", *program, "logs"]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, start_new_session=True) as run:
        try:
            wait_for(lambda: any(step.facts for step in lab.steps(topic).steps), "the step")
        finally:
            run.send_signal(signal.SIGINT)
        assert b"after the step" not in run.communicate()[1]
    assert lab.steps(topic).failure is None


def test_an_early_exit_with_status_0_gets_a_command_that_finds_the_record(lab, topic, program):
    (advice,) = re.findall("run: (kafkalab .*)", printed_by("run", "--", *program, "quits"))
    assert "--step-until-failure" in advice
    lab.step_through(topic)
    printed_by("run", "--step-until-failure", "--", *program, "quits")
    failure = lab.steps(topic).failure
    assert failure.fact.exit_status == 0 and names_offset_2(failure, topic)


@pytest.mark.skipif(os.name == "nt", reason="Sends SIGINT")
def test_a_clean_exit_after_an_interrupt_gets_no_advice(lab, topic, program, tmp_path):
    (tmp_path / "billing.py").write_text("import signal; signal.signal(signal.SIGINT, lambda *_: exit())" + PROGRAM, encoding="utf-8")
    command = [*KAFKALAB, "run", "--", *program, "hangs"]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, start_new_session=True) as run:
        try:
            wait_for(lambda: any(each.partitions[0].committed == 2 for app in lab.applications(topic) for each in app.reads), "the commit")
        finally:
            run.send_signal(signal.SIGINT)
        assert b"read on" not in run.communicate()[1]


def step_until_it_hangs(lab, topic, program, log, end_signal):
    write(lab, topic, [5, 6, 7, 0, 8])
    lab.set_offsets(topic, {f"{topic}-0": 3})
    with log.open("wb") as file:
        command = [*KAFKALAB, "run", "--step-until-failure", "--", *program, "hangs"]
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=file, stderr=file, start_new_session=True) as run:
            try:
                wait_for(lambda: b"stayed that way" in log.read_bytes(), "the note")
            finally:
                run.send_signal(end_signal)
    return log.read_text(encoding="utf-8")


def test_a_hang_is_named_in_the_terminal(lab, topic, program, tmp_path):
    printed = step_until_it_hangs(lab, topic, program, tmp_path / "output.log", signal.SIGTERM)
    assert f"after the step that delivered offset 7 of {topic}-0. It has stayed" in printed
    assert re.search(f'{topic}-0 offset 7: .*"quantity": 0', printed)


@pytest.mark.skipif(os.name == "nt", reason="Sends SIGINT")
def test_ctrl_c_locates_a_hang_while_stepping(lab, topic, program, tmp_path):
    step_until_it_hangs(lab, topic, program, tmp_path / "output.log", signal.SIGINT)
    (summary,) = lab.applications(topic)
    assert PROGRAM.splitlines()[summary.stack.location.line - 1].strip() == "time.sleep(1000)"


def test_exec_names_the_step_and_lets_the_program_finish(program):
    done = subprocess.run([*KAFKALAB, "exec", "--fast", "--step-until-failure", "--", *program, "seeds"], capture_output=True, check=False)
    assert done.returncode == 0, done.stderr
    assert re.search(rb"^kafkalab exec: step [34]: .*\n(.*\n)*.*printed: no price", done.stderr.replace(b"\r", b""), re.MULTILINE), (
        done.stderr
    )


@pytest.mark.parametrize("pause", [0, -1, float("nan"), 1e9, "1"])
def test_a_bad_pause_starts_nothing(lab, topic, pause):
    with pytest.raises(HostError):
        lab.step_until_failure(topic, pause=pause)
    assert not lab.steps(topic).is_stepping
