"""A real program prints its secrets, and no file that KafkaLab writes has them."""

import json
import os
import subprocess
import sys
from contextlib import closing
from pathlib import Path
from xml.etree import ElementTree

import pytest

from kafkalab import Lab
from kafkalab.analysis.recording.about import About
from kafkalab.analysis.recording.file import open_recording, save_recording
from kafkalab.analysis.recording.recorder import Recorder
from kafkalab.common.passwords import MASK
from kafkalab.lab.control.discovery import running_labs
from kafkalab.lab.control.mirror import LabMirror
from kafkalab.testing.report import failure_report
from tests.support.audits import ROOT
from tests.support.waiting import wait_for
from tests.unit.analysis.recording.samples import content_of

pytestmark = pytest.mark.integration

PROGRAM = """
import os, sys
from confluent_kafka import Producer
producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})
producer.produce("orders", b"password=in-a-record")
producer.flush()
own = [os.environ.get(name, "") for name in ("KAFKALAB_TOKEN", "KAFKALAB_PYTHON_HOOK")]
print(*own, file=open("own", "w"))
print("starting with", *own, sys.argv[2], flush=True)
config = {"sasl.password": "made-up-in-source"}
raise ValueError("denied for " + os.environ["DB_PASSWORD"])
"""
COMMAND = ("--", sys.executable, "billing.py", "--password", "made-up-argument")
PASSWORD = 'made-up-<"&>-' + "long" * 80
RECORDING = Path("run.kafkalab")


@pytest.fixture(autouse=True)
def program(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("billing.py").write_text(PROGRAM, encoding="utf-8")


def start(*words, **variables):
    command = [sys.executable, "-m", "kafkalab", *words, *COMMAND]
    environment = {**os.environ, "PYTHONPATH": str(ROOT), **variables}
    return subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def run(*words, **variables):
    with start(*words, **variables) as process:
        return process.communicate()[0].decode()


def assert_masked(text):
    assert f"denied for {MASK}" in text
    assert [secret for secret in ("made-up", "longlong", *Path("own").read_text(encoding="utf-8").split()) if secret in text] == []


def text_of(recording):
    return content_of(recording).decode(errors="replace")


def assert_masked_reports():
    assert_masked(str(json.loads(Path("report.json").read_text("utf-8"))))
    assert_masked(ElementTree.tostring(ElementTree.parse("report.xml").getroot(), "unicode"))


def test_exec_masks_its_recording_and_summary_but_not_the_output_or_the_records():
    output = run("exec", "--stacks", "--record", str(RECORDING), "--env", f"DB_PASSWORD={PASSWORD}")
    assert PASSWORD in output
    assert_masked(output.partition("kafkalab exec: summary")[2])
    assert_masked(text_of(RECORDING))
    assert "password=in-a-record" in text_of(RECORDING)


def test_exec_can_leave_out_output_and_keep_the_records():
    run("exec", "--record", str(RECORDING), "--no-record-output", DB_PASSWORD=PASSWORD)
    text = text_of(RECORDING)
    assert [part for part in ("starting with", "denied for", "config = ") if part in text] == []
    assert "ValueError" in text
    assert "password=in-a-record" in text


def test_an_audit_masks_its_reports_and_recordings():
    output = run("audit", "--json", "report.json", "--junit", "report.xml", "--record", str(RECORDING), "--env", f"DB_PASSWORD={PASSWORD}")
    assert_masked(output)
    assert_masked_reports()
    assert_masked(text_of(Path("run-no-fault.kafkalab")))


def test_an_exercise_masks_its_reports_and_recording():
    output = run("exercise", "check", "--exercise", "send-orders", "--json", "report.json", "--junit", "report.xml", DB_PASSWORD=PASSWORD)
    assert_masked(output)
    assert_masked_reports()
    (recording,) = Path("last-check").iterdir()
    assert_masked(text_of(recording))


def test_a_viewer_that_connects_later_masks_what_it_saves():
    with Lab(1, 1, control=True) as lab:
        variables = {"KAFKALAB_URL": lab.control_url, "KAFKALAB_TOKEN": lab.control_token, "API_TOKEN": "never-printed"}
        with start("run", DB_PASSWORD=PASSWORD, **variables) as process:
            try:
                wait_for(lambda: any(finding.exception for finding in lab.findings()), "the exception")
            finally:
                process.terminate()
        assert_masked(failure_report(lab, 0))
        (running,) = (each for each in running_labs() if each.url == lab.control_url)
        with closing(LabMirror(running)) as mirror, closing(Recorder(mirror.hub, About())) as recorder:
            mirror.start()
            wait_for(lambda: "denied for" in repr(list(recorder.snapshot().frames())), "the cluster's state")
            recording = recorder.snapshot()
    save_recording(RECORDING, recording)
    assert_masked(text_of(RECORDING))
    live = repr(list(recording.frames()))
    assert PASSWORD in live
    assert "never-printed" not in live


def test_a_recording_in_memory_follows_the_options_and_has_no_token():
    with Lab(1, 1, control=True, record_contents=False, record_output=False) as lab:
        lab.start_recording()
        lab.note_failure("failed", f"with {lab.control_token}")
        lab.save_recording(RECORDING)
    assert f"with {MASK}" in text_of(RECORDING)
    assert not open_recording(RECORDING).about.has_contents
    assert not open_recording(RECORDING).about.has_output


def test_the_recording_of_a_failed_test_masks_its_parameters():
    Path("test_db.py").write_text(
        "import pytest\n@pytest.mark.parametrize('url', ['pg://shop:madeup@db'])\ndef test_db(kafkalab, url): assert False",
        encoding="utf-8",
    )
    command = [sys.executable, "-m", "pytest", "-o", "kafkalab_recordings=recordings", "test_db.py"]
    subprocess.run(command, env={**os.environ, "PYTHONPATH": str(ROOT)}, capture_output=True, check=False)
    (recording,) = Path("recordings").iterdir()
    assert "madeup" not in recording.name
    assert "madeup" not in text_of(recording)
