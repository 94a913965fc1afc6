"""Tests that the code for the user's interpreter works on the oldest Python that the manual promises."""

import subprocess
from pathlib import Path

import pytest

from kafkalab.learn.exercises.runtimes import Invocation
from kafkalab.ui.features.clients.snippets import LANGUAGES, Sample
from tests.support.other_pythons import OLDEST_USER_PYTHON, require_python

pytestmark = pytest.mark.integration

RESOURCES = Path(__file__).parents[4] / "resources"
STAND_IN_CLIENT = """
class Producer:
    def __init__(self, config):
        print(config["queue.buffering.max.messages"])

SerializingProducer = Producer
"""


def test_the_manual_promises_the_version_that_is_tested() -> None:
    assert f"Python {OLDEST_USER_PYTHON} or later" in (RESOURCES / "manual" / "exceptions-and-stack-samples.md").read_text(encoding="utf-8")


def test_starters_examples_and_snippets_compile() -> None:
    command = [require_python(OLDEST_USER_PYTHON), "-c", "import sys; compile(sys.stdin.buffer.read(), 'program', 'exec')"]
    files = [path.read_bytes() for folder in ("exercises", "examples") for path in (RESOURCES / folder).rglob("*.py")]
    snippets = [LANGUAGES["Python"](Sample("127.0.0.1:1", "orders", produces=produces)).encode() for produces in (True, False)]

    assert files
    for source in files + snippets:
        subprocess.run(command, input=source, check=True)


def test_a_script_gets_a_short_queue(tmp_path: Path) -> None:
    (tmp_path / "confluent_kafka.py").write_text(STAND_IN_CLIENT, encoding="utf-8")
    (tmp_path / "orders.py").write_text("from confluent_kafka import Producer; Producer({})", encoding="utf-8")
    invocation = Invocation([require_python(OLDEST_USER_PYTHON), "orders.py"], {}, script_index=1).with_queue_of(5)

    done = subprocess.run(invocation.command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert (done.stdout, done.stderr) == ("5\n", "")
