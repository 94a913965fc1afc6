"""Tests for what a replay shows of a verdict at one moment."""

from dataclasses import replace
from itertools import combinations, product

import pytest

from kafkalab.learn.exercises.exercise import find_exercise
from kafkalab.learn.exercises.results import CaseResult, Cause, Failure, MarkedRecord
from kafkalab.ui.features.write_it.replay_partition import HEIGHT, partition_card
from kafkalab.ui.features.write_it.replay_scene import FailedRun, PartitionScene, scene_of
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.widgets.figures.shapes import Box, Text
from tests.support.window.log_samples import ORDERS, quiet, tell_log


def record(topic, offset, number, mark="ok", partition=0):
    return MarkedRecord(topic, partition, offset, f"A-{number}", mark)


def run_of(name, kind, inputs, outputs):
    failure = Failure(kind=kind, problem="", cause=Cause("", ""), inputs=tuple(inputs), outputs=tuple(outputs))
    return FailedRun(find_exercise(name).spec, CaseResult(name="no-fault", title="", failure=failure), 0)


SKIPPED = run_of(
    "bill-every-order",
    "missing",
    [record("orders", 0, 0), record("orders", 1, 1, "missing"), record("orders", 2, 2)],
    [record("invoices", 0, 0), record("invoices", 1, 2), record("invoices", None, 1, "missing")],
)


def scene(run, *, has_struck=True):
    return scene_of(run, ClusterModel(), ClusterModel(), has_struck=has_struck)


def texts_of(partition, width=600):
    figures = partition_card(partition, Box(0, 0, width, HEIGHT), lambda text, font: 6 * len(text))
    return [figure for figure in figures if isinstance(figure, Text)]


def test_a_missing_record_is_placed_where_it_belongs():
    (output,) = scene(SKIPPED).outputs
    cells = sorted(text for text in texts_of(replace(output, end=2)) if text.text.startswith("A-"))
    assert [cell.text for cell in cells] == ["A-0", "A-1", "A-2"]


def test_nothing_is_missing_before_the_fault():
    before = scene(SKIPPED, has_struck=False)
    assert not before.outputs[0].missing
    assert before.source.records[1].mark == "ok"


def test_the_end_of_a_log_comes_from_the_recording():
    model = ClusterModel()
    quiet(model)
    tell_log(model, 2)
    source = scene_of(SKIPPED, model, model, has_struck=True).source
    assert [text.text for text in texts_of(source) if text.text.startswith("A-")] == ["A-0", "A-1"]


def test_only_affected_partitions_are_shown():
    inputs = [record("orders", 0, 0), record("orders", 0, 1, "wrong", partition=1)]
    outputs = [record("invoices", 0, 0), record("invoices", 0, 1, "wrong", partition=2)]
    shown = scene(run_of("share-the-work", "wrong", inputs, outputs))
    assert shown.source.partition == ("orders", 1)
    assert [output.partition for output in shown.outputs] == [("invoices", 2)]


def test_a_split_key_shows_all_partitions():
    shown = scene(run_of("send-orders", "split", [], [record("orders", 0, 0), record("orders", 0, 8, "split", partition=1)]))
    assert shown.source is None
    assert len(shown.outputs) == 3


@pytest.mark.parametrize("end", [1, 2], ids=["before", "after"])
@pytest.mark.parametrize("mark", ["duplicate", "out-of-order", "wrong", "split"])
def test_a_mark_is_put_into_words(mark, end, snapshot):
    records = {0: record("orders", 0, 0), 1: record("orders", 1, 0, mark)}
    assert " | ".join(text.text for text in texts_of(PartitionScene(partition=ORDERS, records=records, end=end, focus=1))) == snapshot


@pytest.mark.parametrize("width", [380, 600, 1500])
def test_cells_stay_in_their_card_and_apart(width):
    for end, share, missing in product((0, 1, 7, 12, 200), (0, 0.5, 1), (0, 1, 40)):
        records = {offset: record("orders", offset, offset) for offset in range(end)}
        partition = PartitionScene(partition=ORDERS, records=records, end=end, focus=int(end * share), missing=("A-x",) * missing)
        boxes = [text.box for text in texts_of(partition, width) if text.text.startswith("A-")]
        assert all(box.right <= width for box in boxes)
        assert not any(first.overlaps(second) for first, second in combinations(boxes, 2))
