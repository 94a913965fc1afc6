"""Tests that past states are rebuilt exactly, within resource limits, and can be compared."""

import math
from dataclasses import asdict, replace
from functools import partial
from itertools import count

import pytest

from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.features.recordings.differences import differences, value_words
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.states import NodeState
from kafkalab.ui.model.rewind.history import (
    BACKGROUND_FACTOR,
    BURST_S,
    CHECKPOINT_TIME_SHARE,
    CHECKPOINTS_SHARE,
    DETAIL_AFTER_MS,
    ModelHistory,
    Replay,
)
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec


class Story:
    """A small sample cluster that feeds a history."""

    def __init__(self) -> None:
        self.cluster, self.history = SampleCluster(topics=[TopicSpec("orders", 2)], session_timeout_ms=1_000), ModelHistory(ClusterModel())
        self.run(500)

    def run(self, span_ms: float, *more: ev.Event, step_ms: float = 250) -> float:
        for _ in range(round(span_ms / step_ms)):
            self.cluster.advance(step_ms)
            events, levels, dropped = self.cluster.drain()
            self.history.apply([*events, *more], levels, dropped, self.cluster.now_ms)
            more = ()
        return self.history.end_ms


@pytest.fixture
def story(monkeypatch: pytest.MonkeyPatch) -> Story:
    # Prevent a slow frame from triggering a checkpoint.
    monkeypatch.setattr("kafkalab.ui.model.rewind.history.thread_time", float)
    return Story()


def facts(model: ClusterModel) -> object:
    lags = {name: (group.lag, list(group.lag_history.values)) for name, group in model.groups.items()}
    bands = {tp: list(map(asdict, row)) for tp, row in model.failover.bands.items()}
    return list(map(asdict, model.timeline)), model.health.text, model.produce_rate, lags, bands, model.now_ms


def test_an_election_within_one_frame_shows_each_role_at_its_time(story: Story) -> None:
    history, quorum = story.history, story.history.live.quorum
    begin_ms, epoch, winner = history.end_ms, quorum.epoch, next(voter_id for voter_id in (101, 102) if voter_id != quorum.leader_id)
    roles = [("prospective", epoch, -1), ("candidate", epoch + 1, -1), ("leader", epoch + 1, winner)]
    changed = partial(ev.RaftStateChanged, node_id=winner, old_state="", cause="")
    events: list[ev.Event] = [
        changed(at_ms=begin_ms + 10 * number, new_state=state, epoch=its_epoch, leader_id=leader_id)
        for number, (state, its_epoch, leader_id) in enumerate(roles, 1)
    ]
    events.append(ev.QuorumLeaderElected(at_ms=begin_ms + 40, node_id=winner, epoch=epoch + 1, votes=(winner, 103), cause=""))
    history.apply(events, {}, 0, begin_ms + 50)
    played = Replay(history, begin_ms)
    for event, role in zip(events, roles, strict=False):
        played.advance(event.at_ms + 5)
        member = played.model.quorum.members[winner]
        assert (member.state, member.epoch, member.leader_id) == role
    played.advance(history.end_ms)
    assert played.model.quorum.leader_id == quorum.leader_id == winner


def test_seeking_and_playback_give_the_same_state_without_changing_the_live_model(story: Story) -> None:
    history, seen = story.history, {}
    story.cluster.kill(2)
    for number in range(10):
        at_ms = story.run(250)
        seen[at_ms] = facts(history.live)
        if number == 4:
            history.take_checkpoint()
    played = Replay(history, history.start_ms)
    for at_ms, live in seen.items():
        played.advance(at_ms - 100)
        played.advance(at_ms)
        assert facts(Replay(history, at_ms).model) == facts(played.model) == live
    assert facts(history.live) == seen[history.end_ms]


@pytest.mark.integration
def test_old_rows_of_the_timeline_are_shared_and_recent_ones_are_not(story: Story) -> None:
    story.run(80_000, step_ms=20_000)
    story.cluster.kill(2)
    story.run(250)
    story.history.take_checkpoint()
    past, live = Replay(story.history, story.history.end_ms).model.timeline, story.history.live.timeline
    assert list(past) == list(live) and past is not live
    assert past[0] is live[0] and past[-1] is not live[-1]


def test_steps_pass_the_events_of_one_frame_one_by_one_also_those_that_came_late(story: Story) -> None:
    before_ms, history = story.history.end_ms, story.history
    kills = [ev.NodeKilled(at_ms=before_ms + after_ms, node_id=node, cause="you") for node, after_ms in ((3, 40), (1, -20), (2, -10))]
    story.run(250, *kills)
    at_ms: float | None = before_ms
    killed = []
    for _ in range(4):
        assert at_ms is not None
        killed.append([broker.node_id for broker in Replay(history, at_ms).model.brokers if broker.state is NodeState.KILLED])
        at_ms = history.adjacent_event(at_ms, 1)
    assert killed == [[], [1], [1, 2], [1, 2, 3]]
    assert history.adjacent_event(before_ms + 40, -1) == history.moment_of(before_ms - 10)


def test_an_edit_is_repeated_after_its_frame(story: Story) -> None:
    before_ms = story.run(250)
    story.history.edit(partial(ClusterModel.expect_node, node_id=9, is_broker=True, is_controller=False))
    after_ms = story.run(250)
    assert [9 in Replay(story.history, at_ms).model.nodes for at_ms in (before_ms, after_ms)] == [False, True]


@pytest.mark.integration
def test_evicted_history_is_folded_into_the_oldest_remaining_state(story: Story) -> None:
    history = story.history
    history.set_bounds(1, 200)
    story.cluster.kill(2)
    story.run(200_000, step_ms=4_000)
    assert 30_000 <= history.end_ms - history.start_ms <= 60_000
    assert Replay(history, history.start_ms).model.nodes[2].state is NodeState.KILLED


def test_checkpoints_keep_to_their_share_of_the_size(story: Story) -> None:
    history, start_ms = story.history, story.history.start_ms
    assert history.checkpoints[0].pack(math.inf)
    history.set_bounds(30, 5 * history.checkpoints[0].size_bytes / 1e6 / CHECKPOINTS_SHARE)
    for _ in range(8):
        history.take_checkpoint()
        history.checkpoints[-1].pack(math.inf)
        story.run(250)
    assert 2 <= len(history.checkpoints) <= 5
    assert history.start_ms == start_ms and history.checkpoints[-1].at_ms == history.end_ms - 250


@pytest.mark.integration
def test_the_timeline_follows_the_history(story: Story, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.ui.model.timeline.rows.ROWS_OF_ANY_AGE", 2)
    history = story.history
    history.set_bounds(2, 200)
    for number in range(30):
        story.run(20_000, ev.NodePaused(at_ms=history.end_ms, node_id=90 + number, cause=""), step_ms=20_000)
    live = [(row.number, row.node_id) for row in history.live.timeline]
    assert 6 <= len(live) <= 9
    rewound = Replay(history, history.end_ms - 30_000).model
    assert [(row.number, row.node_id) for row in rewound.timeline][-4:] == live[-5:-1]
    assert rewound.timeline_removed == rewound.timeline[0].number
    story.run(600_000, step_ms=60_000)
    assert [(row.number, row.node_id) for row in history.live.timeline] == live[-2:]


def test_two_moments_differ_in_leaders_assignments_settings_and_offsets(story: Story) -> None:
    before = Replay(story.history, story.history.end_ms).model
    assert not differences(before, story.history.live)
    leader = before.topics["orders"].partitions[0].leader
    story.cluster.kill(leader)
    story.cluster.leave("billing-3")
    story.cluster.leave("billing-2")
    changes = (ev.SettingChange("retention.ms", "1000"), ev.SettingChange("secret", "", is_sensitive=True))
    story.run(2_000, ev.SettingsChanged(at_ms=story.cluster.now_ms, node_id=101, kind="topic", name="orders", changes=changes))
    found = {(difference.fact.thing, difference.fact.name): difference for difference in differences(before, story.history.live)}
    assert str(found["orders-0", "leader"].before).startswith(f"{leader} in epoch")
    assert str(leader) not in str(found["orders-0", "ISR"].after)
    assert str(found["billing · orders-1", "assigned to"].after).startswith("billing-1")
    assert [value_words(found["orders", name].after) for name in ("retention.ms", "secret")] == ["1000", "hidden"]
    assert found["orders-0", "high watermark"].step_words.startswith("+")
    assert ("orders-0", "replicas") not in found


def test_a_comparison_names_a_member_by_its_application(story: Story) -> None:
    after = story.history.live
    group = after.groups["billing"]
    group.members = tuple(replace(member, client_id="rdkafka", application="till") for member in group.members)
    owners = [str(difference.after) for difference in differences(ClusterModel(), after) if difference.fact.name == "assigned to"]
    assert owners
    assert not any("rdkafka" in owner for owner in owners)


@pytest.mark.parametrize(("is_resting", "expected"), [(False, 2 * BACKGROUND_FACTOR), (True, 2)])
def test_a_resting_window_takes_fewer_checkpoints(story: Story, monkeypatch: pytest.MonkeyPatch, is_resting: bool, expected: int) -> None:
    monkeypatch.setattr("kafkalab.ui.model.rewind.history.thread_time", partial(next, count(step=1.01 * BURST_S)))
    monkeypatch.setattr("kafkalab.ui.model.rewind.history.CHECKPOINT_TIME_SHARE", float("inf"))
    story.history.is_resting, before = is_resting, len(story.history.checkpoints)
    story.run(2 * BACKGROUND_FACTOR * 50, step_ms=50)
    assert len(story.history.checkpoints) - before == expected


@pytest.mark.parametrize(("is_near_opening", "expected"), [(True, 2 * BACKGROUND_FACTOR), (False, 2)])
def test_a_file_takes_fewer_checkpoints_away_from_where_it_opens(
    story: Story, monkeypatch: pytest.MonkeyPatch, is_near_opening: bool, expected: int
) -> None:
    after_ms = story.history.end_ms
    end_ms = story.run(2 * BACKGROUND_FACTOR * 50, step_ms=50)
    recording = story.history.recording
    assert recording is not None
    loaded = ModelHistory(ClusterModel())
    loaded.read_from(recording, end_ms if is_near_opening else recording.start_ms)
    for frame in recording.frames(until_ms=after_ms):
        loaded.apply(*frame)
    loaded.take_checkpoint()
    before = len(loaded.checkpoints)
    monkeypatch.setattr("kafkalab.ui.model.rewind.history.thread_time", partial(next, count(step=1.01 * BURST_S)))
    monkeypatch.setattr("kafkalab.ui.model.rewind.history.CHECKPOINT_TIME_SHARE", float("inf"))
    for frame in recording.frames(after_ms):
        loaded.apply(*frame)
    assert len(loaded.checkpoints) - before == expected


def samples_in(story: Story, span_ms: float) -> int:
    times = story.history.live.groups["billing"].sample_times
    before = times.length
    story.run(span_ms)
    return times.length - before


@pytest.mark.integration
def test_a_resting_window_skims_only_while_nothing_happens(story: Story) -> None:
    story.run(2 * DETAIL_AFTER_MS)
    assert samples_in(story, 2_000) == 8
    story.history.is_resting = True
    assert samples_in(story, 2_000) == 2
    story.cluster.kill(2)
    assert samples_in(story, 2 * DETAIL_AFTER_MS) == 2 * DETAIL_AFTER_MS / 250


@pytest.mark.integration
def test_a_skimmed_file_has_the_timeline_offsets_and_chart_spans_of_the_live_model(story: Story) -> None:
    story.run(5_000)
    story.cluster.kill(2)
    story.run(2_000)
    story.cluster.restart(2)
    calm_ms = story.run(30_000)
    end_ms = story.run(40_000)
    recording, loaded = story.history.recording, ModelHistory(ClusterModel())
    assert recording is not None
    loaded.read_from(recording, end_ms)
    changes = {frame.at_ms: loaded.apply(*frame) for frame in recording.frames()}
    assert sum(Part.RATES in change for at_ms, change in changes.items() if calm_ms - 10_000 < at_ms <= calm_ms) == 10
    for at_ms in (calm_ms - 250, calm_ms, end_ms):
        live, skimmed = (Replay(history, at_ms).model for history in (story.history, loaded))
        assert list(map(asdict, skimmed.timeline)) == list(map(asdict, live.timeline))
        assert skimmed.groups["billing"].lag == live.groups["billing"].lag
        assert skimmed.produce_history.times_ms == live.produce_history.times_ms
        assert skimmed.groups["billing"].lag_history.times_ms == live.groups["billing"].lag_history.times_ms
    assert skimmed.produce_history.values == live.produce_history.values


@pytest.mark.integration
def test_expensive_checkpoints_are_taken_less_often(story: Story, monkeypatch: pytest.MonkeyPatch) -> None:
    cost_s, span_s = 2 * BURST_S, 15
    monkeypatch.setattr("kafkalab.ui.model.rewind.history.thread_time", partial(next, count(step=cost_s)))
    before = len(story.history.checkpoints)
    story.run(span_s * 1000)
    assert 1 < len(story.history.checkpoints) - before <= 1 + span_s * CHECKPOINT_TIME_SHARE / cost_s


@pytest.mark.integration
def test_a_rested_period_can_be_rewound_and_its_charts_keep_their_spacing(story: Story) -> None:
    story.run(2 * DETAIL_AFTER_MS)
    story.history.is_resting = True
    at_ms = story.run(4_000, step_ms=1_000)
    seen = facts(story.history.live)
    story.run(4_000, step_ms=1_000)
    model = Replay(story.history, at_ms).model
    assert facts(model) == seen
    assert list(model.produce_history.times_ms[-16:]) == [at_ms - 250 * age for age in reversed(range(16))]


HOUR_MS = 3_600_000


def jump(story, jump_ms):
    """Move the wall clock, and go on for two seconds."""
    for step in range(8):
        story.history.apply(
            [ev.NodePaused(at_ms=story.cluster.now_ms + jump_ms, node_id=1, cause="")] * (step == 0),
            {},
            0,
            story.cluster.now_ms + jump_ms + 250 * step,
        )


def test_the_history_survives_a_night_of_sleep(story):
    story.history.set_bounds(minutes=1, size_mb=200)
    start_ms = story.history.start_ms
    before_ms = story.run(10_000)
    jump(story, 10 * HOUR_MS)
    assert story.history.start_ms == start_ms
    assert Replay(story.history, before_ms).model.nodes[1].state is NodeState.IN_SERVICE


def test_the_history_starts_over_when_the_clock_is_set_back(story):
    story.run(10_000)
    jump(story, -HOUR_MS)
    history = story.history
    assert history.start_ms == story.cluster.now_ms - HOUR_MS
    assert history.end_ms == history.start_ms + 1_750
    assert [row.kind for row in history.rows] == ["NodePaused"]


def test_rates_are_still_sampled_after_the_clock_was_set_back(story):
    story.run(10_000)
    jump(story, -HOUR_MS)
    times_ms = list(story.history.live.produce_history.times_ms)
    assert times_ms[-1] == pytest.approx(story.history.end_ms, abs=500)
    assert times_ms == sorted(times_ms)


def test_the_history_goes_on_slowly_after_a_small_correction_of_the_clock(story):
    start_ms = story.history.start_ms
    end_ms = story.run(10_000)
    jump(story, -5_000)
    assert story.history.start_ms == start_ms
    assert story.history.end_ms == pytest.approx(end_ms + 1_750 / 2, abs=1)
