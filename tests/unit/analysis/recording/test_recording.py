import pytest

from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.analysis.recording.recording import Recording
from kafkalab.engine.telemetry.events import BrokerFenced, NodeKilled, NodeStarted, TopicDeleted
from kafkalab.engine.telemetry.levels import ClockKey, ClockLevel
from tests.unit.analysis.recording.samples import START_MS, last_levels, offsets, recording_of


def test_frames_come_back_as_they_were_added_across_blocks_and_states() -> None:
    frames = [
        RecordedFrame([TopicDeleted(at_ms=step, node_id=1, topic="t")] * (step % 2), offsets(step, 100), step, START_MS + step * 1_000)
        for step in range(130)
    ]
    recording = recording_of(*frames)
    assert (recording.start_ms, recording.end_ms, recording.has_lost_start) == (START_MS, frames[-1].at_ms, False)
    assert list(recording.frames()) == frames
    assert list(recording.frames(frames[58].at_ms, frames[125].at_ms)) == frames[59:126]
    assert [event.at_ms for event in recording.events(frames[1].at_ms, frames[5].at_ms)] == [3, 5]


def test_times_increase_when_the_clock_stands_or_goes_back() -> None:
    recording = recording_of(*(RecordedFrame([], offsets(step), 0, START_MS - step // 2) for step in range(4)))
    first, *others = recording.frames()
    assert [frame.levels for frame in recording.frames(first.at_ms)] == [frame.levels for frame in others] != []


def test_what_is_older_than_the_bound_is_folded_into_the_first_frame() -> None:
    started = [NodeStarted(at_ms=at, node_id=1, role="broker", address="a:1", pid=at) for at in (1, 3)]
    killed = NodeKilled(at_ms=2, node_id=1, cause="you")
    fenced = [BrokerFenced(at_ms=4, node_id=101, broker_id=broker_id, cause="", silent_ms=0) for broker_id in (1, 2)]
    clocks = {ClockKey(1): ClockLevel(offset_seconds=1), ClockKey(2): ClockLevel(offset_seconds=2)}
    recording = Recording(minutes=1)
    recording.add([started[0], killed, started[1], *fenced, TopicDeleted(at_ms=5, node_id=1, topic="t")], clocks, 7, START_MS)
    recording.add([], {ClockKey(2): None}, 7, START_MS + 1)
    for step in range(1, 200):
        recording.add([], offsets(step), 7, START_MS + step * 1_000)
    first, second, *_ = recording.frames()
    step = round((first.at_ms - START_MS) / 1_000)
    assert recording.has_lost_start and 58_000 <= recording.end_ms - recording.start_ms <= 60_000
    assert first == ([killed, started[1], *fenced], {ClockKey(1): clocks[ClockKey(1)], **offsets(step)}, 7, recording.start_ms)
    assert second.levels == offsets(step + 1)


@pytest.mark.integration
def test_the_size_stays_within_its_bound_and_a_copy_does_not_change() -> None:
    recording = Recording(size_mb=0.5)
    recording.add([], offsets(0), 0, START_MS)
    early = recording.copy()
    for step in range(1, 400):
        recording.add([], offsets(step, 300), 0, START_MS + step)
        assert recording.size_bytes <= 500_000
    assert recording.has_lost_start and last_levels(recording) == offsets(399, 300)
    assert list(early.frames()) == [([], offsets(0), 0, START_MS)]


def test_forgetting_the_past_keeps_the_state() -> None:
    recording = recording_of(RecordedFrame([], offsets(1, 2), 0, START_MS), RecordedFrame([], offsets(2), 0, START_MS + 5))
    recording.forget_past()
    assert list(recording.frames()) == [([], {**offsets(1, 2), **offsets(2)}, 0, START_MS + 5)]
