"""Steps through the frames of a real cluster's diagram, and checks that nothing is drawn before its cause."""

from collections.abc import Callable, Iterator
from contextlib import closing
from itertools import combinations, pairwise
from typing import NamedTuple

import pytest
from confluent_kafka import Consumer, Producer

from kafkalab import Lab
from kafkalab.ui.features.flow.timetable import DELAY_MAX_MS
from kafkalab.ui.features.flow.topic_view import TopicView
from kafkalab.ui.model.log_view.lanes import RecordKind
from kafkalab.ui.shell.services.flow import show_flow
from kafkalab.ui.widgets.figures.shapes import Text
from tests.support.timeouts import expire_session
from tests.support.window.flow_samples import click_on, texts_of
from tests.support.window.live_window import LiveWindow, live
from tests.support.window.pictures import flow_of
from tests.ui.features.flow.test_live_flow import CONFIG, config_of, subscribe

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.expects_warnings]

TOPIC = "coffee"
FRAME_MS = 100
ORDERS = {
    "all": ["sent", "appended", "copying", "copied", "replicated", "acknowledging", "fetching", "fetched", "committed"],
    "1": ["sent", "appended", "acknowledging", "copying", "copied", "replicated", "fetching", "fetched", "committed"],
    "0": ["sent", "appended", "copying", "copied", "replicated", "fetching", "fetched", "committed"],
}
MOVEMENTS = {"sent", "copying", "acknowledging", "fetching"}


@pytest.fixture
def window_lab() -> Iterator[Lab]:
    with Lab(brokers=3, controllers=1, port=0, config=CONFIG, identify_processes=False) as lab:
        lab.create_topic(TOPIC, partitions=1, replication_factor=3)
        yield lab


class Stage(NamedTuple):
    live: LiveWindow
    view: TopicView
    consumer: Consumer

    def wait(self, condition: Callable[[], object]) -> None:
        self.live.wait(lambda: not self.consumer.poll(0) and condition())

    def shown(self, offset: int, key: str) -> set[str]:
        """Return what the current frame shows of the newest record."""
        scene = self.view.placed.scene
        moving = {(mark.route.kind, mark.is_reversed) for mark in self.view._traveling}
        leader = next(row for row in scene.rows if row.is_main)
        facts = {
            "sent": ("write", False) in moving,
            "appended": leader.log_end > offset,
            "copying": ("copy", False) in moving,
            "copied": all(row.log_end > offset for row in scene.rows if not row.is_offline),
            "replicated": leader.lane.kind_at(offset) is RecordKind.REPLICATED,
            "acknowledging": ("write", True) in moving,
            "fetching": ("read", False) in moving,
            "fetched": any(key in member.fetched for group in scene.groups for member in group.members),
            "committed": any(reader.offset > offset for reader in leader.readers),
        }
        return {name for name, is_shown in facts.items() if is_shown}

    def film(self, producer: Producer, offset: int, key: str) -> list[set[str]]:
        """Write a record, and then rewind through its frames. Unlike live frames, these do not depend on the machine's speed."""
        player = self.live.context.player
        start_ms = player.history.end_ms
        producer.produce(TOPIC, key=key, value="tea")
        self.wait(lambda: {"fetched", "committed"} <= self.shown(offset, key))
        end_ms = player.history.end_ms + DELAY_MAX_MS / 3
        self.wait(lambda: player.history.end_ms > end_ms)
        frames = []
        for at_ms in range(int(start_ms), int(end_ms), FRAME_MS):
            player.show(at_ms)
            self.view.refresh()
            frames.append(self.shown(offset, key))
            labels = [figure.box for figure in self.view.moving if isinstance(figure, Text)]
            assert not any(one.overlaps(other) for one, other in combinations(labels, 2))
        player.go_live()
        return frames


@pytest.fixture
def stage(live: LiveWindow) -> Iterator[Stage]:
    show_flow(live.context, TOPIC)
    with closing(subscribe(live.lab, TOPIC, "billing-1")) as consumer:
        stage = Stage(live, flow_of(live.window).topic_page.view, consumer)
        stage.wait(lambda: consumer.assignment() and "billing-1" in texts_of(stage.view))
        yield stage


def check_order(frames: list[set[str]], order: list[str]) -> None:
    assert set().union(*frames) == set(order)
    seen = {name: [index for index, frame in enumerate(frames) if name in frame] for name in order}
    for cause, effect in pairwise(order):
        done = seen[cause][-1] + 1 if cause in MOVEMENTS else seen[cause][0]
        assert done <= seen[effect][0], (cause, effect, frames)
    for name in set(order) - MOVEMENTS:
        assert seen[name] == list(range(seen[name][0], len(frames))), f"{name} was taken back"


@pytest.mark.parametrize("acks", ORDERS)
def test_each_step_follows_its_cause(stage: Stage, acks: str) -> None:
    with Producer(config_of(stage.live.lab, "shop") | {"acks": acks}) as producer:
        check_order(stage.film(producer, 0, "ann"), ORDERS[acks])


def test_a_kill_is_shown_with_all_that_came_before_it_and_the_new_leader_keeps_the_order(stage: Stage) -> None:
    lab = stage.live.lab
    partition = stage.live.context.cluster.partition(TOPIC, 0)
    leader = partition.leader
    with Producer(config_of(lab, "shop")) as producer:
        producer.produce(TOPIC, key="ann", value="tea")
        stage.wait(lambda: all(replica.log_end_offset == 1 for replica in partition.replicas.values()))
        lab.kill(leader)
        stage.wait(lambda: partition.is_leaderless)
        assert "Restart" in texts_of(stage.view)
        assert [row.log_end for row in stage.view.placed.scene.rows] == [1, 1, 1]
        assert not stage.view.moving
        expire_session(lab, leader)
        producer.produce(TOPIC, key="bob", value="tea")
        stage.wait(lambda: {"fetched", "committed"} <= stage.shown(1, "bob"))
        check_order(stage.film(producer, 2, "eve"), ORDERS["all"])


def test_reduced_motion_shows_a_record_as_soon_as_it_is_reported(stage: Stage) -> None:
    stage.live.context.appearance.set_reduced_motion(True)
    stage.live.lab.produce(TOPIC, "tea")
    stage.wait(lambda: stage.live.context.cluster.partition(TOPIC, 0).high_watermark == 1)
    stage.view.refresh()
    assert "replicated" in stage.shown(0, "tea")


def test_one_poll_moves_the_record_that_the_card_then_shows(live: LiveWindow, monkeypatch: pytest.MonkeyPatch) -> None:
    for key in ("ann", "bob", "eve"):
        live.lab.produce(TOPIC, "tea", key=key)
    show_flow(live.context, TOPIC)
    view = flow_of(live.window).topic_page.view
    live.wait(lambda: "2  eve" in texts_of(view))
    view.playground.set_editing(True)
    moved = set()
    update_marks = view._update_marks

    def note_marks() -> None:
        update_marks()
        moved.update((mark.label, view.placed.scene.manual.records) for mark in view.marks if mark.route.kind == "read")

    monkeypatch.setattr(view, "_update_marks", note_marks)
    click_on(view, "Your consumer: Poll")
    live.wait(lambda: view.placed.scene.manual.records)
    assert moved == {("ann", ())}
    assert [record.name for record in view.placed.scene.manual.records] == ["ann"]
