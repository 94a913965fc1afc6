"""Tests for the cluster view's layout, regions and partial redraws."""

from dataclasses import replace

import pytest
from PySide6.QtCore import QEvent, QPoint, QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QContextMenuEvent, QImage, QKeyEvent, QMouseEvent
from pytestqt.qtbot import QtBot

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.features.map.cluster_view import ClusterView
from kafkalab.ui.features.map.layout import RowMode, lay_out, region_of
from kafkalab.ui.features.map.traffic_wires import client_wires, peer_wires
from kafkalab.ui.features.map.wires import DOT_PX, Wire, draw_dots, straight, wire_width
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.entities import PeerLink
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.tokens import DARK, LIGHT, TOPIC_COLOURS, Theme
from kafkalab.ui.widgets.painting import text_width, two_lines
from tests.support.window import telemetry_samples as samples
from tests.ui.features.map.shown import shown

pytestmark = pytest.mark.integration

SIZES = [(927, 605), (770, 430), (1400, 780), (560, 420)]


def rendered(view: ClusterView, scale: float) -> QImage:
    image = QImage(view.size() * scale, QImage.Format.Format_ARGB32_Premultiplied)
    image.setDevicePixelRatio(scale)
    with Painter(image) as painter:
        view.render_to(painter)
    return image


def count_colour(image: QImage, colour: str) -> int:
    wanted = QColor(colour).rgb()
    return sum(1 for y in range(0, image.height(), 2) for x in range(0, image.width(), 2) if image.pixel(x, y) == wanted)


# --- layout --------------------------------------------------------------------------------------


@pytest.mark.parametrize("size", SIZES)
@pytest.mark.parametrize("broken", [False, True])
def test_cards_do_not_overlap_and_stay_within_the_view(size: tuple[int, int], broken: bool) -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    if broken:
        cluster.kill(2)
        cluster.run(model, 1_000)
    layout = lay_out(model, *size)
    rects = [card.rect for card in layout.cards] + [place.rect for place in layout.clients]
    for at, rect in enumerate(rects):
        assert rect.left() >= 0 and rect.right() <= size[0] and rect.bottom() <= size[1]
        assert not any(rect.intersects(other) for other in rects[at + 1 :])
    for card in layout.cards:
        bottoms = [row.top + row.height for row in card.rows]
        assert all(bottom <= card.rect.bottom() for bottom in bottoms)
        for row in card.rows:
            for _, chip in row.chips:
                assert card.rect.contains(chip)


def test_a_long_topic_name_gets_the_room_that_is_left() -> None:
    model, name = ClusterModel(), "customer-address-changes"
    cluster = samples.running(model)
    cluster.create_topic(replace(cluster.topics["orders"], name=name, partitions=3))
    cluster.run(model, 1_000)
    for card in lay_out(model, 1400, 780).cards:
        (row,) = (row for row in card.rows if row.topic.name == name)
        assert row.chips[0][1].left() - card.rect.left() > 170 and card.rect.contains(row.chips[-1][1])
        starts = {other.chips[0][1].left() for other in card.rows if 0 < len(other.chips) <= len(row.chips)}
        assert starts == {row.chips[0][1].left()}, "the replicas of all topics line up"


def with_many_clients(model: ClusterModel) -> None:
    """A healthy cluster to which 40 more producers are connected."""
    cluster = samples.running(model)
    level = next(connection.level for connection in model.connections.values() if connection.level.client_id == "order-producer")
    more = {lv.ConnectionKey(1 + at % 3, 1_000 + at): replace(level, client_id=f"service-{at:02}") for at in range(40)}
    model.apply([], more, 0, cluster.now_ms)


@pytest.mark.parametrize("size", [*SIZES, (630, 325)])
def test_many_clients_do_not_overlap_brokers(size: tuple[int, int]) -> None:
    model = ClusterModel()
    with_many_clients(model)
    layout = lay_out(model, *size)
    assert layout.more_clients + len(layout.clients) == 42
    for rect in [*(place.rect for place in layout.clients), layout.more_rect]:
        assert not any(rect.intersects(card.rect) for card in layout.cards)


def test_in_a_low_view_clients_do_not_overlap_brokers() -> None:
    model = ClusterModel()
    samples.failover_story(model, after_kill_ms=4_000)
    layout = lay_out(model, 628, 325)
    assert all(place.rect.top() >= card.rect.bottom() for place in layout.clients for card in layout.cards)


def test_a_broker_that_opens_its_logs_shows_its_progress(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.failover_story(model)
    view = shown(qtbot, ClusterView(model))
    card = next(region for region in view.regions if region.link == Link.node(2))
    line = QRectF(card.rect.left() + 14, card.rect.top() + 47, card.rect.width() - 28, 2).toRect()

    def filled() -> float:
        picture = view.grab(line).toImage()
        accent = QColor(DARK.accent).rgb()
        return sum(picture.pixel(x, 0) == accent for x in range(picture.width())) / picture.width()

    assert filled() == 0
    view.apply_change(model.apply([], {lv.LogsKey(2): lv.LogsLevel(work="recovering", done=150, total=200)}, 0, model.now_ms))
    assert filled() == pytest.approx(0.75, abs=0.02)
    card = next(region for region in view.regions if region.link == Link.node(2))
    assert card.tip is not None and "150 of 200 logs recovered" in card.tip()


def test_clicking_the_clients_without_a_card_asks_for_all_clients(qtbot: QtBot) -> None:
    model = ClusterModel()
    with_many_clients(model)
    view = shown(qtbot, ClusterView(model))
    more = next(region for region in view.regions if region.action is not None and "more clients" in region.name)
    with qtbot.waitSignal(view.action_requested) as asked:
        qtbot.mouseClick(view, Qt.MouseButton.LeftButton, pos=more.rect.center().toPoint())
    assert asked.args is not None and asked.args[0].action == "clients"


def test_the_layout_has_the_sizes_of_the_design() -> None:
    model = ClusterModel()
    samples.picture(model)
    layout = lay_out(model, 927, 605)
    assert [(card.rect.width(), card.rect.height()) for card in layout.cards] == [(262, 193)] * 3
    assert layout.cards[1].rect.left() - layout.cards[0].rect.right() == 36
    chips = layout.cards[0].rows[0].chips
    assert [(rect.width(), rect.height()) for _, rect in chips] == [(52, 26)] * 3


def test_replicas_become_small_chips_then_squares_then_counts() -> None:
    model = ClusterModel()
    samples.running(model)
    modes = [max(row.mode for row in lay_out(model, 927, height).cards[0].rows if not row.topic.internal) for height in (700, 470, 360)]
    assert modes == sorted(modes)
    assert modes[0] is RowMode.CHIPS and modes[-1] > RowMode.SMALL
    many = ClusterModel()
    samples.big(many)
    assert {row.mode for row in lay_out(many, 927, 605).cards[0].rows} <= {RowMode.SQUARES, RowMode.COUNTS}


def test_many_brokers_are_laid_out_in_rows() -> None:
    model = ClusterModel()
    samples.SampleCluster(brokers=9, topics=(samples.TopicSpec("orders", 9),)).feed(model)
    layout = lay_out(model, 927, 605)
    assert len({card.rect.top() for card in layout.cards}) >= 2
    assert max(card.rect.right() for card in layout.cards) <= 927


@pytest.mark.parametrize("brokers", [9, 16, 25])
def test_many_brokers_are_laid_out_on_a_narrow_stage(brokers: int) -> None:
    model = ClusterModel()
    samples.SampleCluster(brokers=brokers, topics=(samples.TopicSpec("orders", 3),), members=0).feed(model)
    layout = lay_out(model, 560, 420)
    assert len(layout.cards) == brokers
    assert min(card.rect.left() for card in layout.cards) >= 0 and max(card.rect.right() for card in layout.cards) <= 560


# --- painting ------------------------------------------------------------------------------------


@pytest.mark.parametrize("theme", [DARK, LIGHT], ids=lambda theme: theme.name)
@pytest.mark.parametrize("size", SIZES)
def test_it_paints_in_every_size_and_theme(qtbot: QtBot, theme: Theme, size: tuple[int, int]) -> None:
    model = ClusterModel()
    samples.picture(model)
    image = shown(qtbot, ClusterView(model), size, theme).grab().toImage()
    assert image.pixelColor(2, 2).name() == theme.bg
    if size == (927, 605):
        assert count_colour(image, TOPIC_COLOURS[0]) > 300
        assert count_colour(image, theme.error) > 20


def test_an_empty_cluster_view_says_what_will_appear(qtbot: QtBot) -> None:
    view = shown(qtbot, ClusterView(ClusterModel()))
    assert count_colour(view.grab().toImage(), DARK.bg) < 927 * 605 / 4
    assert len(view.regions) == 0


@pytest.mark.parametrize("size", SIZES)
def test_a_broker_lists_only_the_topics_that_it_holds(size: tuple[int, int]) -> None:
    model = ClusterModel()
    samples.SampleCluster(brokers=5, topics=(samples.TopicSpec("orders", 1),), members=0).feed(model)
    orders = model.topics["orders"]
    cards = lay_out(model, *size).cards
    listing = {card.node.node_id for card in cards if orders in [*(row.topic for row in card.rows), *card.hidden_topics]}
    assert listing == set(orders.partitions[0].replica_ids)


def test_selecting_a_chip_rings_all_replicas_of_the_partition(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.picture(model)
    view = shown(qtbot, ClusterView(model))
    before = count_colour(view.grab().toImage(), DARK.accent)
    region = view.regions.of(Link.replica("orders", 1, 3))
    assert region is not None
    with qtbot.waitSignal(view.selected) as caught:
        qtbot.mouseClick(view, Qt.MouseButton.LeftButton, pos=region.rect.center().toPoint())
    assert caught.args == [Link.replica("orders", 1, 3)]
    assert len(view.regions.replicas_of(TopicPartition("orders", 1))) == 3
    assert count_colour(view.grab().toImage(), DARK.accent) > before + 100


def test_the_tooltip_of_a_chip_lists_all_replicas(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.picture(model)
    view = shown(qtbot, ClusterView(model))
    region = view.regions.of(Link.replica("orders", 1, 2))
    assert region is not None and region.tip is not None
    lines = region.tip().splitlines()
    assert lines[:2] == ["orders-1 · leader 3", "leader epoch: 4 → 5"]
    assert any(line.startswith("log end on broker 2: offline at offset ") for line in lines)
    with qtbot.waitSignal(view.hovered):
        qtbot.mouseMove(view, region.rect.center().toPoint())


def test_text_is_broken_once_and_between_words(qtbot: QtBot) -> None:
    font = ui_font()
    text = "one two three four five"
    width = text_width(text, font)
    assert two_lines(text, font, width) == (text, "")
    first, second = two_lines(text, font, width * 0.6)
    assert second and f"{first} {second}" == text and text_width(first, font) <= width * 0.6
    assert two_lines(text, font, 1.0) == ("one", "two three four five")


def test_arrow_keys_reach_nodes_and_replicas(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.picture(model)
    view = shown(qtbot, ClusterView(model))
    walked: list[Link] = []
    view.selected.connect(walked.append)
    for key in (Qt.Key.Key_Right, Qt.Key.Key_Right, Qt.Key.Key_Down, Qt.Key.Key_Down):
        view.keyPressEvent(QKeyEvent(QEvent.Type.KeyPress, key, Qt.KeyboardModifier.NoModifier))
    assert {link.kind for link in walked} >= {LinkKind.NODE, LinkKind.REPLICA}
    assert view.accessibleDescription()
    with qtbot.waitSignal(view.activated):
        view.keyPressEvent(QKeyEvent(QEvent.Type.KeyPress, Qt.Key.Key_Return, Qt.KeyboardModifier.NoModifier))


def test_the_facts_of_the_cluster_view_are_a_table(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.picture(model)
    view = shown(qtbot, ClusterView(model))
    headings, rows = view.facts()
    assert len(headings) == 4 and all(len(row) == 4 for row in rows)
    assert ["broker 2", "killed", "127.0.0.1:9093", "leader for 0 of 9 partitions"] in rows
    assert any(row[0] == "orders-1 on broker 2" and row[1] == "offline" for row in rows)
    assert any("broker 2 (disconnected)" in row[3] for row in rows)


# --- motion and cost -----------------------------------------------------------------------------


def test_dots_move_only_while_traffic_flows_and_the_view_is_visible(qtbot: QtBot) -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    view = shown(qtbot, ClusterView(model))
    assert view._timer.isActive()
    view.hide()
    assert not view._timer.isActive()
    view.show()
    assert view._timer.isActive()
    view.set_reduce_motion(True)
    assert not view._timer.isActive()
    view.set_reduce_motion(False)
    cluster.producing = False
    cluster.run(model, 3_000)
    assert model.produce_rate == 0
    view.apply_change(ChangeSet({Part.RATES}))
    assert not view._timer.isActive()


def test_offsets_and_rates_do_not_redraw_the_whole_picture(qtbot: QtBot) -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    view = shown(qtbot, ClusterView(model))
    picture = view._picture
    for _ in range(8):
        cluster.advance(50)
        view.apply_change(cluster.feed(model))
        view.grab()
    assert view._picture is picture
    cluster.kill(2)
    view.apply_change(cluster.feed(model))
    assert view._picture is None


def test_dots_keep_their_places_when_the_picture_is_redrawn(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.running(model)
    view = shown(qtbot, ClusterView(model))
    for wire in view.traffic.wires:
        wire.phase = 11.0
    view.invalidate()
    view.grab()
    assert {wire.phase for wire in view.traffic.wires if wire.moves} == {11.0}


def test_the_width_of_wires_grows_with_the_logarithm_of_their_rate() -> None:
    assert [wire_width(rate) for rate in (0, 1e4, 1e5, 1e6, 1e7, 1e12)] == [1, 1, 2, 3, 4, 6]


@pytest.mark.parametrize(("phase", "centers"), [(10, [10, 82, 154]), (30, [30, 102, 174])])
def test_dots_are_evenly_spaced_and_move_towards_the_end(qtbot: QtBot, phase: int, centers: list[int]) -> None:
    image = QImage(200, 20, QImage.Format.Format_RGB32)
    image.fill(0)
    with Painter(image) as painter:
        draw_dots(painter, Wire("produce", straight((0, 10), (200, 10)), rate=1e6, phase=phase), DARK)
    painted = [x for x in range(200) if image.pixelColor(x, 10).name() == DARK.accent]
    assert [x + DOT_PX / 2 for x in painted if x - 1 not in painted] == pytest.approx(centers, abs=1)


def points_of(wires: list[Wire]) -> list[QPointF]:
    return [QPointF(*wire.course.at(step / 100)) for wire in wires for step in range(101)]


def test_the_view_renders_to_an_image(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.picture(model)
    view = shown(qtbot, ClusterView(model))
    image = rendered(view, 2.0)
    assert (image.width(), image.height()) == (1854, 1210)
    assert image.pixelColor(4, 4).name() == DARK.bg


def test_a_context_menu_is_requested_for_the_resource_under_the_pointer(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.picture(model)
    view = shown(qtbot, ClusterView(model))
    region = view.regions.of(Link.node(1))
    assert region is not None
    asked: list[tuple[Link, QPoint]] = []
    view.context_requested.connect(lambda link, place: asked.append((link, place)))
    place = QPoint(int(region.rect.left()) + 30, int(region.rect.top()) + 8)
    view.contextMenuEvent(QContextMenuEvent(QContextMenuEvent.Reason.Mouse, place, view.mapToGlobal(place)))
    assert asked and asked[0][0] == Link.node(1)


def test_only_the_wires_are_redrawn_when_their_width_changes(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    model = ClusterModel()
    samples.running(model)
    view = shown(qtbot, ClusterView(model))
    drawn: list[str] = []
    monkeypatch.setattr(ClusterView, "draw_picture", lambda *_: drawn.append("everything"))
    for client in model.clients.values():
        for link in client.links.values():
            link.produce_rate, link.fetch_rate = link.produce_rate * 10_000, link.fetch_rate * 10_000
    before = {wire.course for wire in view.traffic.wires}
    view.apply_change(ChangeSet({Part.RATES}))
    view.grab()
    assert {wire.course for wire in view.traffic.wires} == before
    assert not drawn
    fresh = rendered(view, 1.0)
    assert drawn, "a picture for export is made anew"
    assert fresh.width() == view.width()


def test_wires_redrawn_alone_look_like_those_of_a_whole_picture(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.running(model)
    view = shown(qtbot, ClusterView(model))
    view.set_reduce_motion(True)
    for client in model.clients.values():
        for link in client.links.values():
            link.produce_rate, link.fetch_rate = link.produce_rate * 10_000, link.fetch_rate * 10_000
    view.apply_change(ChangeSet({Part.RATES}))
    alone = view.grab().toImage()
    view.invalidate()
    together = view.grab().toImage()
    differing = sum(alone.pixel(x, y) != together.pixel(x, y) for y in range(0, alone.height(), 2) for x in range(0, alone.width(), 2))
    assert differing < 40, "a hair at the edge of a card may differ"


@pytest.mark.parametrize("size", SIZES)
def test_frames_cover_all_dots(qtbot: QtBot, size: tuple[int, int]) -> None:
    model = ClusterModel()
    samples.running(model)
    view = shown(qtbot, ClusterView(model))
    view.resize(*size)
    view.grab()
    edges = [point.toPoint() + QPoint(edge, edge) for point in points_of(view.traffic.moving) for edge in (-4, 4)]
    brokers = region_of(view.places.cards)
    assert edges
    assert all(view.traffic.dot_region.contains(point) != brokers.contains(point) for point in edges)


def test_lag_bars_redrawn_alone_look_like_those_of_a_whole_picture(qtbot: QtBot) -> None:
    cluster = samples.running(model := ClusterModel())
    model.apply([], {lv.PartitionKey("orders", 0): lv.PartitionLevel(1, 9, 9, (1, 2, 3), (1, 3))}, 0, cluster.now_ms)
    view = shown(qtbot, ClusterView(model))
    view.set_reduce_motion(True)
    before = view.grab().toImage()
    model.partition("orders", 0).replicas[2].lag = 10**9
    view.apply_change(ChangeSet({Part.REPLICAS, Part.RATES}))
    alone = view.grab().toImage()
    view.invalidate()
    assert alone != before
    assert alone == view.grab().toImage()


@pytest.mark.parametrize("size", SIZES)
def test_high_watermarks_redrawn_alone_look_like_those_of_a_whole_picture(qtbot: QtBot, size: tuple[int, int]) -> None:
    model = ClusterModel()
    samples.running(model)
    view = shown(qtbot, ClusterView(model))
    view.set_reduce_motion(True)
    view.resize(*size)
    for high_watermark in (99, 99_999, 123_456_789, 7):
        before = view.grab().toImage()
        for member in model.quorum.members.values():
            member.high_watermark = high_watermark
        view.apply_change(ChangeSet({Part.QUORUM_OFFSETS, Part.RATES}))
        alone = view.grab().toImage()
        view.invalidate()
        assert before != alone == view.grab().toImage()


def test_each_frame_is_announced_and_reported(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.running(model)
    view = shown(qtbot, ClusterView(model))
    with qtbot.waitSignals([view.frame_due, view.painted], timeout=5_000):
        pass


def test_a_disconnected_client_does_not_count(qtbot: QtBot) -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    view = shown(qtbot, ClusterView(model))
    place = next(place for place in view.places.clients if place.client.kind == "producer")
    cluster.kill(1)
    cluster.kill(2)
    cluster.kill(3)
    cluster.run(model, 500)
    assert not place.client.connections and model.client_count == 0


def test_a_wrong_clock_is_shown_on_the_card(qtbot: QtBot) -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    view = shown(qtbot, ClusterView(model))
    before = count_colour(view.grab().toImage(), DARK.warn)
    cluster.jump_clock(1, 3_600)
    view.apply_change(cluster.feed(model))
    after = count_colour(view.grab().toImage(), DARK.warn)
    assert after > before


def test_a_closed_connection_has_no_wire(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.running(model)
    view = shown(qtbot, ClusterView(model))
    client = next(client for client in model.clients.values() if client.kind == "group")
    before = len(client_wires(view.places, model))
    closed = dict.fromkeys(client.connections)
    view.apply_change(model.apply([], closed, 0, model.now_ms + 10))
    assert client.links and not client.connections, "its card stays for a moment"
    assert len(client_wires(view.places, model)) == before - len(client.links)


def test_empty_fetches_of_followers_move_no_dots(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.running(model)
    view = shown(qtbot, ClusterView(model))
    assert any(wire.moves for wire in peer_wires(view.places, model))
    for link in model.peer_links.values():
        link.rate = 40.0
    assert not any(wire.moves for wire in peer_wires(view.places, model)), "empty answers are no data"


@pytest.mark.parametrize("size", SIZES)
@pytest.mark.parametrize("brokers", [3, 7])
def test_replication_wires_do_not_cross_cards(size: tuple[int, int], brokers: int) -> None:
    samples.running(model := ClusterModel(), brokers=brokers)
    layout = lay_out(model, *size)
    cards = [card.rect.adjusted(0.5, 0.5, -0.5, -0.5) for card in layout.cards]
    points = points_of(peer_wires(layout, model))
    assert points and not any(card.contains(point) for card in cards for point in points)


def test_a_crowded_map_shows_only_the_connections_of_the_hovered_or_selected_item(qtbot: QtBot) -> None:
    with_many_clients(model := ClusterModel())
    view = shown(qtbot, ClusterView(model))

    def wired() -> int:
        view.grab()
        return sum(wire.kind != "peer" for wire in view.traffic.wires)

    def move_to(point: QPointF) -> None:
        buttons = Qt.MouseButton.NoButton
        view.mouseMoveEvent(
            QMouseEvent(QEvent.Type.MouseMove, point, view.mapToGlobal(point), buttons, buttons, Qt.KeyboardModifier.NoModifier)
        )

    assert wired() == 0 and view.traffic.wires
    client, broker = view.places.clients[1], view.places.cards[0]
    view.set_selection(client.link)
    assert wired() == len(client.client.links) == 1
    move_to(broker.rect.center())
    assert wired() == sum(broker.node.node_id in place.client.links for place in view.places.clients) > 1
    move_to(QPointF(1, 1))
    assert wired() == 1


def test_a_broker_has_no_line_to_itself() -> None:
    samples.running(model := ClusterModel())
    layout = lay_out(model, 927, 605)
    courses = [wire.course for wire in peer_wires(layout, model)]
    model.peer_links[1, 1] = PeerLink(1, 1)
    assert [wire.course for wire in peer_wires(layout, model)] == courses
