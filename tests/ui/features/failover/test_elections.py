"""Tests for the election diagram. The controller elections are run by real quorum members on a simulated network."""

from collections.abc import Collection, Iterable
from itertools import combinations
from pathlib import Path
from unittest.mock import Mock

import pytest
from PySide6.QtCore import QLineF, QRectF
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot
from syrupy.assertion import SnapshotAssertion

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.elections import ElectionTimerChanged, VoteCounted, VotesRequested
from kafkalab.ui.features.failover import election_view, quorum_drawing
from kafkalab.ui.features.failover.election_view import ElectionView
from kafkalab.ui.features.failover.election_words import step_sentence, tally_caption
from kafkalab.ui.features.failover.quorum_drawing import LABELLED_FROM, REACH
from kafkalab.ui.features.failover.replica_choice import verdicts
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.election_steps import ElectionStepKind, Step
from kafkalab.ui.model.core.elections import Candidates, LeaderElection
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.parts.stage import CLUSTER
from kafkalab.ui.theme.tokens import LIGHT
from tests.support.window import telemetry_samples as samples
from tests.support.window.rewinding import feed, hand_fed_window
from tests.ui.features.map.shown import shown
from tests.ui.window.fakes import NotingHost
from tests.unit.engine.raft.simulation import World

NEW_EVENTS = (ElectionTimerChanged, VotesRequested, VoteCounted)


class Watched:
    """A quorum that has elected its first leader, and the model that follows it."""

    def __init__(self, voters: int = 3, seed: int = 0, without: Collection[type] = ()) -> None:
        self.world, self.model, self._without, self._taken = World(voters=voters, seed=seed), ClusterModel(), without, 0
        self.world.start()
        self.leader = self.world.elect().node_id
        self.model.apply([], self.world.sink.levels, 0, self.world.clock.wall_ms())
        self.run(1_000)

    def run(self, span_ms: float) -> None:
        self.world.run(span_ms)
        events, self._taken = self.world.sink.events[self._taken :], len(self.world.sink.events)
        self._apply(event for event in events if type(event) not in self._without)

    def kill(self, node_id: int) -> None:
        self.world.kill(node_id)
        self._apply([ev.NodeKilled(at_ms=self.world.clock.wall_ms(), node_id=node_id, cause="")])

    def _apply(self, events: Iterable[ev.Event]) -> None:
        self.model.apply(list(events), self.world.sink.levels, 0, self.world.clock.wall_ms())

    @property
    def election(self) -> list[Step]:
        steps = self.model.election_steps.steps
        return [step for step in steps if step.election == steps[-1].election]


def failed_over(voters: int = 3, seed: int = 0, without: Collection[type] = ()) -> Watched:
    quorum = Watched(voters, seed, without)
    quorum.kill(quorum.leader)
    quorum.run(8_000)
    return quorum


def test_a_healthy_quorum_reports_nothing() -> None:
    quorum = Watched()
    reported = len(quorum.world.sink.events)
    quorum.run(30_000)
    assert len(quorum.world.sink.events) == reported
    assert quorum.model.election_steps.is_settled and not any(seat.timer for seat in quorum.model.election_steps.seats().values())


def test_a_failover_is_told_event_by_event(snapshot: SnapshotAssertion) -> None:
    assert [step_sentence(step) for step in failed_over().election] == snapshot


@pytest.mark.parametrize("voters", [3, 5])
@pytest.mark.parametrize("seed", range(3))
def test_the_first_timer_to_expire_starts_the_election_and_a_majority_ends_it(voters: int, seed: int) -> None:
    quorum = failed_over(voters, seed)
    killed, asked, *others = quorum.election
    deadlines = {node_id: seat.timer.deadline_ms for node_id, seat in killed.seats.items() if seat.timer}
    assert deadlines.keys() == killed.seats.keys() - {quorum.leader}
    assert asked.actor == min(deadlines, key=deadlines.__getitem__) and asked.at_ms == pytest.approx(deadlines[asked.actor], abs=2)
    assert [message.pre_vote for message in asked.messages] == [True] * (voters - 1)
    (won,) = (step for step in others if step.happening is ElectionStepKind.ELECTED)
    counted = next(step for step in reversed(others) if step.happening is ElectionStepKind.COUNTED).seats[won.actor].tally
    assert counted is not None and not counted.pre_vote and len(counted.granted) == counted.needed == voters // 2 + 1
    assert won.actor == quorum.world.elect().node_id and quorum.model.election_steps.is_settled


def test_an_isolated_leader_leaves_a_timer_to_replay() -> None:
    quorum = Watched()
    quorum.world.isolate(quorum.leader)
    quorum.run(8_000)
    first, *others = quorum.election
    timer = first.seats[first.actor].timer
    assert first.happening is ElectionStepKind.SILENCE and timer is not None and timer.share_left(first.at_ms) == 1
    assert ElectionStepKind.RESIGNED in {step.happening for step in others}
    assert others[0].at_ms == pytest.approx(timer.deadline_ms, abs=2)


@pytest.mark.integration
def test_a_split_vote_leaves_both_candidates_short_of_a_majority() -> None:
    def is_split(step: Step) -> bool:
        tallies = [seat.tally for seat in step.seats.values() if seat.tally and not seat.tally.pre_vote]
        return [(len(tally.granted), len(tally.rejected)) for tally in tallies] == [(1, 1), (1, 1)]

    quorum, split = next(
        (quorum, step) for seed in range(200) for quorum in [failed_over(seed=seed)] for step in quorum.election if is_split(step)
    )
    assert "split" in step_sentence(split)
    assert [seat.timer.kind for seat in split.seats.values() if seat.timer] == ["backoff", "backoff"]
    refusals = [answer.refusal for answer in quorum.world.sink.of(ev.VoteAnswered) if answer.at_ms <= split.at_ms and not answer.pre_vote]
    assert refusals[-2:] == ["voted", "voted"]


def test_a_lost_majority_does_not_fill_the_list(qtbot: QtBot, snapshot: SnapshotAssertion) -> None:
    quorum = Watched()
    for node_id in sorted(quorum.model.election_steps.seats().keys() - {quorum.leader}):
        quorum.kill(node_id)
    quorum.run(60_000)
    assert [step.happening for step in quorum.election] == [
        ElectionStepKind.AWAY,
        ElectionStepKind.RESIGNED,
        ElectionStepKind.ASKED,
        ElectionStepKind.ASKED_AGAIN,
    ]
    assert shown(qtbot, ElectionView(quorum.model)).sentence == snapshot


def test_a_single_controller_elects_itself(qtbot: QtBot, snapshot: SnapshotAssertion) -> None:
    quorum = Watched(1)
    assert [*map(step_sentence, quorum.election), shown(qtbot, ElectionView(quorum.model)).sentence] == snapshot


@pytest.mark.integration
@pytest.mark.qt_log_ignore("This plugin does not support")
def test_five_controllers_keep_their_size_and_distance_in_a_small_window(qtbot: QtBot, tmp_path: Path) -> None:
    with hand_fed_window(NotingHost(), tmp_path) as window:
        window.resize(1280, 720)
        feed(window, cluster := samples.SampleCluster(controllers=5), 1_000)
        cluster.kill_controller(window.cluster.quorum.leader_id)
        feed(window, cluster, 500)
        window.context.show_page(CLUSTER, "failover")
        window.grab()
        # The page gets its final height once the banner has been laid out.
        QApplication.processEvents()
        view = window.findChild(ElectionView)
        qtbot.waitUntil(lambda: bool(view.grab()) and view.magnification > 0.9, timeout=60_000)
        centers = [region.rect.center() for region in view.regions]
        assert len(centers) == 5 and min(QLineF(*pair).length() for pair in combinations(centers, 2)) > 2 * REACH + LABELLED_FROM


def test_an_old_recording_shows_only_what_it_holds() -> None:
    steps = failed_over(without=NEW_EVENTS).election
    assert {ElectionStepKind.ASKED, ElectionStepKind.ANSWERED, ElectionStepKind.ELECTED} <= {step.happening for step in steps}
    assert not any(seat.timer for step in steps for seat in step.seats.values())
    assert not any(message.granted is None or message.has_arrived for step in steps for message in step.messages)


@pytest.mark.integration
def test_the_replay_visits_every_step_and_returns_to_the_present(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("WAIT_MS", "TRAVEL_MS", "READING_MS"):
        monkeypatch.setattr(election_view, name, 1)
    quorum = failed_over()
    view, visited = shown(qtbot, ElectionView(quorum.model)), []
    view.moved.connect(lambda: visited.append((view.step, view.grab().toImage())))
    view.play_or_pause()
    qtbot.waitUntil(lambda: not view.is_playing, timeout=60_000)
    assert [step for step, _ in visited] == [*quorum.election, None]
    assert visited[0][1] != visited[2][1]
    view.go(-1)
    view.go(-1)
    assert view.step == quorum.election[-2]


@pytest.mark.integration
def test_the_latest_partition_election_is_shown_until_the_quorum_is_selected(qtbot: QtBot) -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    view = shown(qtbot, ElectionView(model))
    cluster.kill(2)
    cluster.run(model, 12_000)
    view.refresh()
    view.grab()
    assert view.partition is not None and view.partition.election is not None and view.partition.election.old_leader == 2
    assert [region.link.node_id for region in view.regions] == list(view.partition.replica_ids)
    view.set_selection(Link.quorum())
    assert view.partition is None


@pytest.mark.parametrize(
    ("method", "leader", "candidates", "ruled_out"),
    [
        ("isr", 3, Candidates((1, 2, 3, 4), (1, 4, 3), (4, 3)), [1, 2]),
        ("preferred", 2, Candidates((2, 1, 3), (1, 2, 3), (1, 2, 3)), []),
        ("elr", 3, Candidates((1, 2, 3, 4), (1,), (3,), (2, 3, 4)), [1, 2]),
        ("unclean", 2, Candidates((1, 2, 3), (1,), (2,)), [1, 3]),
        ("none", -1, Candidates((1, 2), (1,), ()), [1, 2]),
        ("", 2, Candidates((1, 2), (1, 2), (2,)), []),
    ],
)
def test_each_replica_gets_a_reason(
    method: str, leader: int, candidates: Candidates, ruled_out: list[int], snapshot: SnapshotAssertion
) -> None:
    judged = verdicts(LeaderElection(0.0, leader, 1, 1, method, "", candidates=candidates))
    assert [verdict.node_id for verdict in judged if verdict.is_ruled_out] == ruled_out
    assert [verdict.reason for verdict in judged] == snapshot


def test_no_arrow_crosses_a_vote_count(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    step = next(step for step in failed_over().election if any(seat.tally for seat in step.seats.values()))
    seat = next(seat for seat in step.seats.values() if seat.tally)
    rows, area = {}, QRectF(0, 0, 700, 177)
    monkeypatch.setattr(quorum_drawing, "draw_text", lambda _painter, row, words, *_, **__: rows.update({words: row}))
    centers = list(quorum_drawing.place_seats([1, 2, 3], area).values())
    for center in centers:
        quorum_drawing.draw_seat(Mock(), seat, center, area.center(), step.at_ms, LIGHT, is_crowded=False)
        reach = rows[tally_caption(seat.tally)].adjusted(0, -quorum_drawing.LANE, 0, quorum_drawing.LANE)
        assert not any(reach.contains(QLineF(*pair).pointAt(at / 50)) for pair in combinations(centers, 2) for at in range(51))
