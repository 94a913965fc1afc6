"""Tests that every page is exported as vector shapes and text."""

from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

import pytest
from PySide6.QtCore import QCoreApplication, QRect
from PySide6.QtGui import QPaintEvent
from PySide6.QtWidgets import QWidget

from kafkalab.analysis.trace.results import TracedRecord, TraceSubject
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.streams import InstanceTasks, ProcessorFacts, StreamsFacts, SubtopologyFacts
from kafkalab.learn.exercises.exercise import find_exercise
from kafkalab.learn.exercises.results import CaseResult, Cause, Failure
from kafkalab.records.streams.results import StoreEntry, StorePartition
from kafkalab.ui.features.flow.topic_view import TopicView
from kafkalab.ui.features.streams.gap_picture import GapPicture, GapScene, Lane
from kafkalab.ui.features.streams.store.picture import WindowsPicture
from kafkalab.ui.features.write_it.replay_page import REPLAY, add_replay_page
from kafkalab.ui.features.write_it.replay_scene import FailedRun
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import TRACE, Link
from kafkalab.ui.shell.parts.stage import CLUSTER, GROUP, TOPIC
from kafkalab.ui.shell.services.flow import show_flow
from kafkalab.ui.shell.services.log import show_log
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.widgets.painted_view import PaintedView
from kafkalab.ui.widgets.pictures import write_picture
from kafkalab.ui.widgets.svg import shapes_of, widget_svg
from tests.support.window.log_samples import even_segments
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.fakes import NotingHost

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")
SVG = "{http://www.w3.org/2000/svg}"
GAP_SCENE = GapScene(Lane("orders", 10_000, (10_000,)), Lane("payments", 130_000, (130_000,)), 60_000)


def streams_group() -> lv.GroupLevel:
    member = lv.GroupMemberLevel(member_id="a", instance_id=None, client_id="a", client_host="127.0.0.1", assignment=(("orders", 0),))
    facts = StreamsFacts(
        0,
        (SubtopologyFacts("0", ("orders",), tasks=1),),
        (ProcessorFacts("in", "source", "0", ("orders",)),),
        (InstanceTasks("a", "process-a", active=(("0", 0),)),),
    )
    return lv.GroupLevel(
        coordinator_id=1,
        state="Stable",
        generation=1,
        protocol_type="streams",
        protocol="sticky",
        leader_id="",
        members=(member,),
        group_type="streams",
        streams=facts,
    )


def visit_diagrams(window: MainWindow) -> Iterator[str]:
    """Show each diagram in turn, and yield its name."""
    context = window.context
    for topic in ("orders", ""):
        show_flow(context, topic)
        yield f"flow {topic}"
    for link, page, tab in (
        (Link.cluster(), CLUSTER, "main"),
        (Link.cluster(), CLUSTER, "failover"),
        (Link.topic("orders"), TOPIC, "partitions"),
        (Link.group("billing"), GROUP, "summary"),
        (Link.group("billing"), GROUP, "rebalances"),
        (Link.group("app"), GROUP, "topology"),
    ):
        context.show_link(link)
        context.show_page(page, tab)
        yield tab
    context.content(GROUP, "topology").tasks_link.click()
    yield "tasks"
    # A store is read from a live cluster, so its diagram is added by hand.
    windows = WindowsPicture(context.cluster)
    windows.show_partition(StorePartition(0, (StoreEntry("door", "1", 0, 0, 60_000),)), 60_000)
    context.content(GROUP, "topology").layout().addLayout(windows.with_bars)
    yield "store"
    gaps = GapPicture(context.cluster)
    gaps.show_scene(GAP_SCENE)
    context.content(GROUP, "topology").layout().addLayout(gaps.with_bars)
    yield "gaps"
    show_log(context, "orders", 0)
    window.refresh()
    context.content(TOPIC, "partitions").segments.picture_button.setChecked(True)
    yield "segments"
    context.show_page(TRACE)
    context.content(TRACE).feed.reset(TraceSubject("x"), [TracedRecord("orders", 0, 0, key="x")])
    yield "trace"
    failure = Failure(kind="missing", problem="A-0 is missing.", cause=Cause("no-flush", ""))
    add_replay_page(context, FailedRun(find_exercise("send-orders").spec, CaseResult(name="no-fault", title="", failure=failure), 0))
    context.show_page(REPLAY)
    yield "replay"


def leaf_classes(base: type) -> set[type]:
    own = [each for each in base.__subclasses__() if each.__module__.startswith("kafkalab.")]
    return {leaf for each in own for leaf in leaf_classes(each)} or {base}


@pytest.mark.integration
def test_every_diagram_is_exported_without_bitmaps(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "view.svg"
    monkeypatch.setattr("kafkalab.ui.shell.actions.exports.ask_path", lambda _window, _name, _filters, write: write(path))
    rendered: set[type] = set()
    render_to = PaintedView.render_to
    monkeypatch.setattr(PaintedView, "render_to", lambda view, painter: (rendered.add(type(view)), render_to(view, painter)))
    cluster = SampleCluster(topics=[TopicSpec("orders", 3)], session_timeout_ms=1_000)
    with hand_fed_window(NotingHost(), tmp_path) as window:
        feed(window, cluster, 1_000)
        cluster.kill(2)
        cluster.kill_controller(102)
        cluster.elect(101)
        segments = lv.SegmentsLevel(segments=even_segments(4_000, 2), omitted=0, first_dirty_offset=-1)
        levels = {lv.GroupKey("app"): streams_group(), **{lv.SegmentsKey(node_id, "orders", 0): segments for node_id in (1, 3)}}
        window.apply(window.history.apply([], levels, 0, cluster.now_ms))
        feed(window, cluster, 2_000)
        bitmaps = []
        for name in visit_diagrams(window):
            window.refresh()
            QCoreApplication.processEvents()
            window.registry["export.picture"].trigger()
            image = ElementTree.parse(path)
            path.unlink()
            assert image.find(f".//{SVG}text") is not None, name
            bitmaps += [name for _ in image.iter(f"{SVG}image")]
    assert bitmaps == []
    # The topic diagram is laid out again for the file.
    assert leaf_classes(PaintedView) - rendered == {TopicView}


class Clipping(QWidget):
    def paintEvent(self, event: QPaintEvent) -> None:
        with Painter(self) as painter:
            painter.setClipRect(QRect(0, 0, 40, 20))
            painter.drawText(2, 15, "inside")


def test_a_child_is_drawn_in_its_place_together_with_its_clip_area() -> None:
    parent = QWidget()
    parent.resize(200, 200)
    Clipping(parent).setGeometry(100, 120, 60, 30)
    Clipping(parent).hide()
    image = widget_svg(parent, "")
    (placed,) = image.findall("g[@transform='translate(100,120)']")
    (text,) = (shape for shape in shapes_of(image) if shape.element.tag == "text")
    assert text.element in placed.iter()
    assert text.attributes["transform"] == "matrix(1,0,0,1,0,0)"
    assert text.attributes["clip-path"] in {f"url(#{clip.get('id')})" for clip in placed.iter("clipPath")} | {placed.get("clip-path")}


def test_any_title_gives_a_valid_file(tmp_path: Path) -> None:
    write_picture(QWidget(), tmp_path / "view.svg", "<a>&\x01\uffff")
    assert ElementTree.parse(tmp_path / "view.svg").findtext(f"{SVG}title") == "<a>&\\x01\ufffd"
