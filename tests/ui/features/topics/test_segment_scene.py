"""Tests for the content and layout of the segment diagram."""

from itertools import pairwise, product
from typing import Any

import pytest
from syrupy.assertion import SnapshotAssertion

from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.storage import DeletedSegment, SendPath, SentFetch
from kafkalab.ui.features.topics.segment_layout import BOX_WIDTH_MIN, SegmentStack, lay_out
from kafkalab.ui.features.topics.segment_scene import SegmentScene, segment_scene
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.states import ReplicaRole, Tone
from tests.support.window.log_samples import ORDERS, even_segments, quiet, tell_log


@pytest.fixture
def model() -> ClusterModel:
    quiet(made := ClusterModel())
    tell_log(made, 30, start=10)
    return made


def scene_with(model: ClusterModel, *, is_down: bool = False, retention_ms: int = 60_000, **fields: Any) -> SegmentScene:
    now_ms = int(model.now_ms)
    segments = (lv.SegmentFacts(10, 20, 1_000, now_ms - 34_500, False), lv.SegmentFacts(20, 30, 700, now_ms - 500, True))
    retention = lv.RetentionFacts(retention_ms=retention_ms, segment_bytes=1_000)
    level = lv.SegmentsLevel(segments=segments, omitted=0, first_dirty_offset=-1, retention=retention, **fields)
    model.apply([], {lv.SegmentsKey(1, *ORDERS): level}, 0, model.now_ms)
    partition = model.topics[ORDERS.topic].partitions[0]
    if is_down:
        partition.replicas[1].role = ReplicaRole.OFFLINE
    return segment_scene(model, partition, partition.replicas[1], 1, 900)


def stretches(scene: SegmentScene) -> dict[Tone, tuple[int, int]]:
    return {stretch.tone: (stretch.first, stretch.end) for stretch in scene.stretches}


@pytest.mark.parametrize("width", [360, 640, 1_100, 2_400])
def test_boxes_fit_and_account_for_every_file(width: int) -> None:
    traces = [DeletedSegment(offset, offset + 1, 0, "retention.ms") for offset in range(3)]
    for count, records, deleted, omitted in product((1, 2, 4, 5, 9, 300), (3, 1_000_000), (0, 1, 3), (0, 7)):
        segments = even_segments(count * records, count)
        for last in {0, count // 2, count - 1}:
            boxes = lay_out(segments, traces[:deleted], range(omitted), omitted, last, width)
            files = [box for box in boxes if isinstance(box.content, lv.SegmentFacts)]
            stacks = [box.content.files for box in boxes if isinstance(box.content, SegmentStack)]
            assert len(files) + sum(stacks) == count + omitted and all(stacks)
            assert files[-1].content == segments[last] and min(box.width for box in files) >= BOX_WIDTH_MIN
            assert all(before.left + before.width < after.left for before, after in pairwise(boxes))
            assert boxes[-1].left + boxes[-1].width == pytest.approx(width)


@pytest.mark.parametrize("width", [640, 1_100, 2_400])
@pytest.mark.parametrize("records", [3, 10, 1_000])
def test_files_of_equal_size_are_equally_wide(width: int, records: int) -> None:
    boxes = lay_out(even_segments(3 * records, 3), [DeletedSegment(0, 1, 0, "retention.ms")], range(0), 0, 2, width)
    assert len({box.width for box in boxes if isinstance(box.content, lv.SegmentFacts)}) == 1


@pytest.mark.integration
def test_files_fill_expire_and_leave_a_trace(model: ClusterModel, snapshot: SnapshotAssertion) -> None:
    scene = scene_with(model, deleted=(DeletedSegment(0, 10, int(model.now_ms) - 4_500, "retention.ms"),))
    assert [file.filled for file in scene.files] == [None, None, 0.7]
    assert [file.lines for file in scene.files] == snapshot


def test_an_expired_file_is_marked_until_it_is_deleted(model: ClusterModel) -> None:
    assert [file.is_expired for file in scene_with(model).files] == [False, False]
    assert [file.is_expired for file in scene_with(model, retention_ms=10_000).files] == [True, False]


def test_only_what_the_broker_knows_is_said_about_the_disk(model: ClusterModel) -> None:
    assert stretches(scene_with(model, flushed_offset=24)) == {Tone.OK: (10, 24), Tone.WARN: (24, 30)}
    assert stretches(scene_with(model, flushed_offset=30)) == {Tone.OK: (10, 30)}
    assert stretches(scene_with(model, flushed_offset=0, recovered_offset=25)) == {Tone.MUTED: (10, 25), Tone.WARN: (25, 30)}
    old_recording = scene_with(model)
    assert not old_recording.stretches and old_recording.fetch is None
    assert stretches(scene_with(model, flushed_offset=24, is_down=True)) == {Tone.OK: (10, 24)}


@pytest.mark.parametrize("path", SendPath)
def test_only_sendfile_bypasses_the_brokers_memory(model: ClusterModel, path: SendPath, snapshot: SnapshotAssertion) -> None:
    fetch = scene_with(model, last_fetch=SentFetch(12, 800, "billing", path, int(model.now_ms))).fetch
    assert len(fetch.stops) == (2 if path is SendPath.SENDFILE else 3)
    assert fetch.lines == snapshot


def test_a_fetch_is_named_after_its_application_unless_several_share_the_client_id(model: ClusterModel) -> None:
    fetch, names = SentFetch(12, 800, "rdkafka", SendPath.SMALL, int(model.now_ms)), []
    for name in ("billing", "shipping"):
        scene_with(model, last_fetch=fetch)
        model.applications[name] = Application(name, client_ids=frozenset({"rdkafka"}))
        partition = model.partition(*ORDERS)
        names.append(segment_scene(model, partition, partition.replicas[1], 1, 900).fetch.lines[0].split()[0])
    assert names == ["billing", "rdkafka"]
