"""Crashes real consumers beside an unusual record that they handle, and checks which record KafkaLab names. Pass -rP to see the counts."""

import json
import os
import shutil
import time
from contextlib import closing
from itertools import product
from typing import NamedTuple

import pytest

from kafkalab import Lab
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.runner.background import BackgroundRuns
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.conformance.status.builds import TOOLCHAINS, build, program
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(1800)

RECORDS = 12
AT_ONCE = 4
WATCHED_S = 25
"""Longer than it takes to call a consumer stuck."""
SERVICES = {
    "confluent-kafka": "crashing-python",
    "kafka-python": "crashing-python",
    "kafkajs": "crashing-kafkajs",
    "kafka-go": "crashing-kafka-go",
    "spring": "crashing-spring",
}
PYTHON_COMMITS = ("after-each", "before-each", "after-batch", "auto", "auto-batch", "auto-without-close")
COMMITS = {
    "confluent-kafka": PYTHON_COMMITS,
    "kafka-python": PYTHON_COMMITS,
    "kafkajs": ("after-each", "before-each", "auto"),
    "kafka-go": ("after-each", "before-each", "auto"),
    "spring": ("after-each", "after-batch", "auto"),
}
QUICK = {("confluent-kafka", "auto"), ("kafka-python", "after-each")}
CULPRITS = {"quoted": {"customer": 1, "currency": "CHF"}, "ordinary": {"customer": 13, "currency": "EUR"}}
"""The exception for an ordinary culprit is a JSON error about something else."""
DECOYS = {"tombstone": None, "malformed": "{oops"}


class Cell(NamedTuple):
    culprit: str
    culprit_offset: int
    decoy: str
    decoy_offset: int

    def values(self):
        values = [json.dumps({"customer": 1, "currency": "EUR"})] * RECORDS
        values[self.culprit_offset] = json.dumps(CULPRITS[self.culprit])
        values[self.decoy_offset] = DECOYS[self.decoy]
        return values


def cells():
    places = ((6, 5), (6, 1), (RECORDS - 1, RECORDS - 2), (2, 3))
    for culprit, decoy, (culprit_offset, decoy_offset) in product(CULPRITS, DECOYS, places):
        yield Cell(culprit, culprit_offset, decoy, decoy_offset)


def rows():
    for library, ways in COMMITS.items():
        for commits in ways:
            marks = [] if (library, commits) in QUICK else [pytest.mark.oracle]
            yield pytest.param(library, commits, marks=[*marks, pytest.mark.needs_java] if library == "spring" else marks)


def start(lab, runs, library, commits, values, directory, **variables):
    toolchain = TOOLCHAINS[SERVICES[library]]
    topic = directory.name
    lab.create_topic(topic, 1)
    for value in values:
        lab.produce(topic, value)
    directory.mkdir()
    file = shutil.copy(program(SERVICES[library]), directory / toolchain.installed_as.format(name=topic))
    environment = os.environ | variables
    if toolchain.search_path is not None:
        variable, path = toolchain.search_path
        environment[variable] = str(build(SERVICES[library]) / path)
    launcher = [word.format(scratch=directory) for word in toolchain.launcher]
    return runs.start([*launcher, str(file), library, commits, topic], str(directory), {}, inherited=environment)


def after_crash(lab, run_id):
    def summary():
        found = (each for each in lab.applications() if run_id in each.run_ids and each.status in ("exited", "stopped"))
        return next((each for each in found if each.exceptions and not each.is_running), None)

    wait_for(lambda: any(run.id == run_id and run.state == "exited" for run in lab.runs()), "the crash", timeout=180)
    return wait_for(summary, "the exception")


def statements(summary, topic):
    """Return the records that are named, and the lists of ranges that are given instead."""
    exception = summary.exceptions[0]
    named = {*exception.records, *(RecordPosition(topic, each.partition, each.offset) for each in summary.findings if each.offset >= 0)}
    return named, [exception.fetched, *(each.candidates for each in summary.findings if each.candidates)]


@pytest.mark.parametrize(("library", "commits"), list(rows()))
def test_the_culprit_is_named_or_in_the_range(library, commits, tmp_path):
    build(SERVICES[library])
    table = {f"orders{number}": cell for number, cell in enumerate(cells())}
    summaries = {}
    with (
        Lab(brokers=1, controllers=1, combined=True, control=True, config=TEST_SETTINGS) as lab,
        closing(BackgroundRuns(lab.control_url, lab.control_token)) as runs,
    ):
        lab.capture()
        topics = list(table)
        for first in range(0, len(topics), AT_ONCE):
            run_ids = {
                each: start(lab, runs, library, commits, table[each].values(), tmp_path / each) for each in topics[first : first + AT_ONCE]
            }
            summaries |= {topic: after_crash(lab, run_id) for topic, run_id in run_ids.items()}
    wrong = {}
    named_count = 0
    for topic, cell in table.items():
        culprit = RecordPosition(topic, 0, cell.culprit_offset)
        named, ranges = statements(summaries[topic], topic)
        named_count += named == {culprit}
        if named - {culprit}:
            wrong[cell] = f"another record is named:\n{summaries[topic]}"
        elif not all(any(offsets.holds(culprit) for offsets in each) for each in ranges):
            wrong[cell] = f"a range lacks the culprit: {ranges}\n{summaries[topic]}"
        elif cell.culprit == "quoted" and not named:
            wrong[cell] = f"the record is not named, although the exception quotes it:\n{summaries[topic]}"
    print(f"{library}, {commits}: one record is named in {named_count} of {len(table)} crashes")  # noqa: T201
    assert not wrong, "\n\n".join(f"{cell}: {problem}" for cell, problem in wrong.items())


@pytest.mark.oracle
@pytest.mark.parametrize("library", [pytest.param(name, marks=[pytest.mark.needs_java] * (name == "spring")) for name in COMMITS])
def test_a_program_that_handles_unusual_records_gets_no_warning(library, tmp_path):
    """Each unusual record follows an ordinary one, and a malformed one is the last that arrives."""
    ordinary = json.dumps({"customer": 1, "currency": "EUR"})
    unusual = [*map(json.dumps, CULPRITS.values()), *DECOYS.values()]
    values = [ordinary] * RECORDS + [value for each in unusual for value in (ordinary, each)]
    warnings = set()

    def look():
        warnings.update(str(finding) for finding in lab.findings() if finding.is_warning)

    def have_finished():
        look()
        return sum(group.committed.get((name, 0)) == len(values) for name, group in lab.describe().groups.items()) == len(run_ids)

    with (
        Lab(brokers=1, controllers=1, combined=True, control=True, config=TEST_SETTINGS) as lab,
        closing(BackgroundRuns(lab.control_url, lab.control_token)) as runs,
    ):
        lab.capture()
        run_ids = [start(lab, runs, library, commits, values, tmp_path / commits, SURVIVES="1") for commits in COMMITS[library]]
        wait_for(have_finished, "all records are committed", timeout=180)
        deadline = time.monotonic() + WATCHED_S
        while time.monotonic() < deadline:
            look()
            time.sleep(1)
        for run_id in run_ids:
            lab.stop_application(run_id)
        look()
    assert not warnings
