"""Tests the examples in the manual's pages about the Python and HTTP APIs."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.http_calls import call
from tests.support.timeouts import expire_session
from tests.support.waiting import WAIT_S

RESOURCES = Path(__file__).parents[2] / "resources"


def example(page, language, containing):
    text = (RESOURCES / "manual" / page).read_text(encoding="utf-8")
    (block,) = [block for block in re.findall(rf"```{language}\n(.*?)```", text, re.DOTALL) if containing in block]
    return block


@pytest.fixture
def lab():
    with Lab(brokers=1, controllers=1, combined=True, control=True, config=TEST_SETTINGS) as lab:
        lab.create_topic("orders", 1)
        yield lab


@pytest.mark.integration
@pytest.mark.expects_warnings
def test_a_record_survives_a_failover(monkeypatch):
    with Lab(brokers=3, controllers=1, config=TEST_SETTINGS) as lab:
        kill = lab.kill

        def kill_and_expire(node_id):
            kill(node_id)
            expire_session(lab, node_id)

        monkeypatch.setattr(lab, "kill", kill_and_expire)
        lab.create_topic("orders", partitions=1)
        names = {"lab": lab}
        exec(example("python-api.md", "python", "old_leader"), names)
    assert names["record"].value_decoded == {"id": "ORD-10212"}


@pytest.mark.integration
@pytest.mark.filterwarnings("ignore::pytest.PytestUnknownMarkWarning")
def test_a_misspelled_field(lab):
    names = {"pytest": pytest}
    exec(example("test-with-pytest.md", "python", "FilterWarning"), names)
    names["test_a_misspelled_field"](lab)


@pytest.mark.integration
@pytest.mark.skipif(shutil.which("node") is None, reason="needs Node.js")
def test_javascript_sends_and_receives_a_record(lab):
    lab.create_topic("invoices", 1)
    lab.produce("invoices", {"order": 7, "total": 12})
    environment = {**os.environ, "KAFKALAB_URL": lab.control_url, "KAFKALAB_TOKEN": lab.control_token}
    script = example("control-api.md", "js", "wait_for_records")
    done = subprocess.run(["node", "--input-type=module"], input=script, env=environment, text=True, capture_output=True, timeout=WAIT_S)
    assert done.stdout == "12\n", done.stderr
    assert [record.key for record in lab.find_records("orders")] == [b"o-7"]


@pytest.mark.integration
def test_a_returned_record_is_as_shown(lab):
    shown = json.loads(example("control-api.md", "json", "value_decoded"))
    arguments = {name: shown[name] for name in ("topic", "key", "value", "timestamp_ms")}
    assert call(lab, "/v1/produce", arguments).body == {**shown, "offset": 0}


def test_the_junit_example_is_from_the_example_project():
    source = (RESOURCES / "examples" / "junit" / "src" / "test" / "java" / "OrdersTest.java").read_text(encoding="utf-8")
    assert " ".join(example("test-in-ci.md", "java", "@Test").split()) in " ".join(source.split())
