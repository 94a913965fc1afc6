"""A one-minute guided tour of the topic diagram, on the user's own cluster.

The tour kills a broker only if the user asks it to, and always restarts that broker afterward.
"""

from collections.abc import Callable
from enum import IntEnum
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QDockWidget, QPushButton, QWidget

from kafkalab.learn.puzzles.catalogue import PUZZLES
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.bridge.programs import ClientProgram, RecentRecord
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.states import HealthLevel, NodeState
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.flow import Column, FlowButton, flow_page, show_flow
from kafkalab.ui.shell.services.lessons import lessons_of
from kafkalab.ui.theme.formats import format_offset
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import DOCK_PADDING, LinkLabel, announce, label, set_role
from kafkalab.ui.widgets.boxes import STRETCH, hbox, set_background, vbox
from kafkalab.ui.widgets.ring import FOLLOW_MS, Ring

WIDTH: Final = 300
PROSE_HEIGHT: Final = 320
"""The height of the tour's text area. The area is tall enough for the longest text, so that the buttons do not move between steps."""


class TourStop(IntEnum):
    """The steps of the tour, in order."""

    PRODUCERS = 1
    BROKERS = 2
    SEGMENTS = 3
    CONSUMERS = 4
    GROUPS = 5
    KILL = 6
    CLIENTS = 7


_COLUMNS: Final[dict[TourStop, Column]] = {TourStop.PRODUCERS: "producers", TourStop.BROKERS: "brokers", TourStop.SEGMENTS: "brokers"}


class TourWords(NamedTuple):
    """The current content of the tour panel."""

    title: str
    text: str
    button: str = ""
    on_click: Callable[[], object] = str
    remark: str = ""


def spare_broker(cluster: ClusterModel, preferred_id: int = -1) -> Node | None:
    """Find a broker that can be killed to demonstrate failover. The broker must be the leader of at least one partition. After the kill, at
    least one other broker and a majority of the controllers must still be running.
    """
    brokers, controllers = cluster.brokers, sum(node.is_controller for node in cluster.nodes.values())
    if cluster.health.level is not HealthLevel.HEALTHY or len(brokers) < 2:
        return None
    middle = len(brokers) // 2
    candidates = sorted((*brokers[middle:], *brokers[:middle]), key=lambda broker: broker.node_id != preferred_id)
    return next((broker for broker in candidates if broker.leads and (controllers > 2 or not broker.is_controller)), None)


def _largest_topic(cluster: ClusterModel) -> str:
    """Return the name of the user topic with the most records, or an empty string if there are no topics."""
    sizes = {
        name: sum(partition.high_watermark - partition.log_start_offset for partition in topic.partitions.values())
        for name, topic in cluster.topics.items()
        if not topic.internal
    }
    return max(sizes, key=sizes.__getitem__, default="")


class Tour(QDockWidget):
    """The tour panel, docked on the right. It is deleted when the tour ends."""

    ended = Signal()

    def __init__(self, context: WindowContext) -> None:
        super().__init__(tr("Tour"), context.window)
        self._context = context
        self._flow = flow_page(context)
        self.stop = TourStop.PRODUCERS
        self._has_topic = False
        self._killed: list[int] = []  # nodes that were killed during the guided tour and have not been restarted yet
        self._has_killed = self._is_over = False
        self._is_removed = False  # signals can still arrive until the tour has been deleted
        self._earlier_clients: set[str] = set()  # the built-in clients that existed before the step about groups
        self.ring = Ring(context.window)
        self._ring_timer = QTimer(self, interval=FOLLOW_MS)
        self._ring_timer.timeout.connect(self._move_ring)
        self._words = TourWords("", "")
        self._count, self.title = label("", "muted"), label("", "title", wrap=True)
        self.text, self.remark = label(wrap=True, selectable=True), label("", "muted", wrap=True)
        self.text.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self.button, self.next, self.leave = QPushButton(), QPushButton(), LinkLabel(tr("Exit tour"))
        self.button.setProperty("role", "primary")
        self.button.clicked.connect(lambda: self._words.on_click())
        self.back, self.connect_link = QPushButton(tr("Back", "the previous step")), LinkLabel(tr("Connect a client…"))
        self.connect_link.clicked.connect(context.registry["clients.connect"].trigger)
        self.puzzle_link = LinkLabel(tr("Or solve a puzzle: you are the network"))
        self.puzzle_link.clicked.connect(self._start_puzzle)
        self.back.clicked.connect(lambda: self._move(-1))
        self.next.clicked.connect(lambda: self._move(1))
        self.leave.clicked.connect(self.end)
        body = QWidget()
        set_background(body, "panel")
        head, buttons = hbox(self._count, STRETCH, self.leave), hbox(self.back, STRETCH, self.next)
        prose = QWidget(minimumHeight=PROSE_HEIGHT)
        offers = hbox(self.button, STRETCH, self.connect_link)
        vbox(self.title, self.text, self.remark, offers, self.puzzle_link, STRETCH, on=prose, margins=0, spacing=10)
        vbox(head, prose, buttons, STRETCH, on=body, margins=DOCK_PADDING, spacing=10)
        body.setFixedWidth(WIDTH)
        self.setWidget(body)
        self.setTitleBarWidget(QWidget())
        self.setFeatures(QDockWidget.DockWidgetFeature.NoDockWidgetFeatures)
        self.setObjectName("dock.tour")
        self.setAccessibleName(tr("Tour"))
        context.window.addDockWidget(Qt.DockWidgetArea.RightDockWidgetArea, self)
        context.changed.connect(self._refresh)
        context.services.programs.changed.connect(self._refresh)
        context.gateway.finished.connect(self._finished)
        context.closing.connect(self._remove)
        self.show()
        self._enter(TourStop.PRODUCERS)

    def end(self) -> None:
        """Exit the tour. If the tour is still in the process of killing a broker, that broker is restarted as soon as the kill
        completes.
        """
        if self._is_removed:
            return
        self._is_over = True
        self.hide()
        self._flow.highlight("")
        self._ring_timer.stop()
        self.ring.hide()
        self._restart()
        if not any(command.name == "kill" for command in self._context.gateway.under_way):
            self._remove()

    def _remove(self) -> None:
        self._is_over = True
        if self._is_removed:
            return
        self._is_removed = True
        self._ring_timer.stop()
        self.ring.deleteLater()
        self._context.window.removeDockWidget(self)
        self.ended.emit()
        self.deleteLater()

    def _restart(self) -> None:
        while self._killed:
            self._context.player.go_live()
            self._context.gateway.do(call("restart", self._killed.pop()))

    def _finished(self, result: CommandResult) -> None:
        """Track which nodes have been killed and restarted, even if the user did this from the menus or the command palette."""
        name, node_id = result.command.name, result.command.link.node_id
        if result.ok and name == "kill" and node_id not in self._killed:
            self._killed.append(node_id)
            self._has_killed = True
        elif result.ok and name == "restart" and node_id in self._killed:
            self._killed.remove(node_id)
        if self._is_over:
            self.end()
        else:
            self._refresh()

    def _move(self, direction: int) -> None:
        if self.stop + direction > len(TourStop):
            self.end()
        else:
            self._enter(TourStop(self.stop + direction))

    def _start_lesson(self) -> None:
        course = lessons_of(self._context)
        self.end()
        course.start_asked.emit(course.own[0])

    def _start_puzzle(self) -> None:
        self.end()
        lessons_of(self._context).puzzle_asked.emit(PUZZLES[0])

    def _enter(self, stop: TourStop) -> None:
        self.stop = stop
        self._context.player.go_live()
        show_flow(self._context, self._demo_topic() or self._flow.topic or _largest_topic(self._context.cluster))
        self._flow.highlight(_COLUMNS.get(stop, ""))
        if stop < TourStop.GROUPS:
            self._earlier_clients = {program.spec.name for program in self._context.services.programs.all}
        elif stop is TourStop.CLIENTS:
            self._restart()
        if stop in (TourStop.CONSUMERS, TourStop.GROUPS, TourStop.KILL):
            self._ring_timer.start()
        else:
            self._ring_timer.stop()
        self._refresh()
        self.next.setFocus(Qt.FocusReason.OtherFocusReason)

    def _demo_topic(self) -> str:
        """Return the name of the demo's topic, where Poll and Add affect none of the user's applications."""
        return self._context.gateway.find_demo_topic(self._context.cluster.topics)

    # --- what the user clicks on the diagram -----------------------------------------------------

    def _consumers(self) -> list[ClientProgram]:
        programs = self._context.services.programs.all
        return [program for program in programs if program.spec.kind == "consumer" and program.spec.topic == self._flow.topic]

    def _polled_record(self) -> RecentRecord | None:
        """Return the last record that *Your consumer* has received."""
        return max((record for each in self._consumers() if each.spec.is_manual for record in each.report.recent), default=None)

    def _added_consumer(self) -> ClientProgram | None:
        added = (each for each in self._consumers() if not each.spec.is_manual and each.spec.name not in self._earlier_clients)
        return next(added, None)

    def _victim(self) -> Node | None:
        """Choose a broker to kill, preferably one that leads a partition in the diagram."""
        cluster = self._context.cluster
        topic = cluster.topics.get(self._flow.topic)
        leaders = [] if topic is None else [partition.leader for partition in topic.sorted_partitions]
        broker = spare_broker(cluster)
        return spare_broker(cluster, leaders[0]) if broker is not None and leaders and broker.node_id not in leaders else broker

    def _awaited_button(self) -> FlowButton | None:
        """Find the button that the step asks the user to click, unless they have clicked it."""
        if self.stop is TourStop.CONSUMERS and self._polled_record() is None:
            return self._flow.find_button("poll", "")
        if self.stop is TourStop.GROUPS and self._added_consumer() is None:
            # In the smallest group, the new member is most likely to get a partition.
            groups = sorted(self._context.cluster.groups.values(), key=lambda group: (len(group.members), group.group_id))
            buttons = (self._flow.find_button("add-consumer", group.group_id) for group in groups if group.members)
            return next(filter(None, buttons), None) or self._flow.find_button("add-group", "")
        if self.stop is TourStop.KILL and not self._killed and (broker := self._victim()) is not None:
            return self._flow.find_button("kill", str(broker.node_id))
        return None

    def _move_ring(self) -> None:
        if (button := self._awaited_button()) is None:
            self.ring.hide()
        else:
            self.ring.surround_visible(button.widget, button.area)

    def _refresh(self) -> None:
        if self._is_over:
            return
        if not self._has_topic and (topic := self._flow.topic or _largest_topic(self._context.cluster)):
            # The tour may have started before the cluster had a topic.
            self._has_topic = True
            self._flow.show_topic(topic)
        before, words = self._words, self._current_text()
        self._words = words
        # A client's report can arrive at any moment. Moving the ring second keeps it from outlasting the request to click.
        self._move_ring()
        self._count.setText(tr("Tour · {number} of {total}").format(number=int(self.stop), total=len(TourStop)))
        self.title.setText(words.title)
        self.text.setText(words.text)
        self.remark.setText(words.remark)
        self.remark.setVisible(bool(words.remark))
        if not words.button and self.button.hasFocus():
            self.next.setFocus(Qt.FocusReason.OtherFocusReason)
        self.button.setText(caption(words.button))
        self.button.setVisible(bool(words.button))
        self.next.setText(tr("Finish") if self.stop is TourStop.CLIENTS else tr("Next"))
        set_role(self.next, "" if words.button or words.remark else "primary")
        self.back.setEnabled(self.stop is not TourStop.PRODUCERS)
        self.connect_link.setVisible(self.stop is TourStop.CLIENTS)
        self.puzzle_link.setVisible(self.stop is TourStop.CLIENTS)
        if words.text != before.text:
            announce(self, f"{words.title}. {words.text}")

    # --- words ---------------------------------------------------------------------------------

    def _current_text(self) -> TourWords:
        match self.stop:
            case TourStop.PRODUCERS:
                return self._producers_text()
            case TourStop.BROKERS:
                text = tr(
                    "A topic is split into partitions, and a record's key determines which partition it goes to. The partition's "
                    "leader (★) appends the record, and the followers on other brokers copy it.\n\nThe leader and the followers that "
                    "keep up with it are the in-sync replicas, or ISR."
                )
                return TourWords(tr("Partitions and replicas"), text)
            case TourStop.SEGMENTS:
                text = tr(
                    "Each strip is a partition's log. A record's number in it is its offset.\n\nThe boxes are segments, the files that "
                    "hold the log. New records go into the last one. Retention deletes old segments from the left, whether or not "
                    "they have been read."
                )
                return TourWords(tr("Offsets and segments"), text)
            case TourStop.CONSUMERS:
                return self._consumers_text()
            case TourStop.GROUPS:
                return self._groups_text()
            case TourStop.KILL:
                return self._kill_text()
        text = tr(
            "In lesson 1, you create a topic and write your own records. It takes five minutes and runs on a separate cluster.\n\n"
            "You can also connect any Kafka client to {address} to see it here."
        ).format(address=self._context.bootstrap.partition(",")[0])
        is_coming = any(broker.state is not NodeState.IN_SERVICE for broker in self._context.cluster.brokers)
        remark = tr("The broker is restarting and will catch up on the records it missed.") if self._has_killed and is_coming else ""
        button = tr("Start lesson 1") if lessons_of(self._context).own else ""
        return TourWords(tr("Try it yourself"), text, button, self._start_lesson, remark)

    def _consumers_text(self) -> TourWords:
        text = tr(
            "Consumers poll the leaders for records. Each pin marks a group's committed offset: the next record to read after a "
            "restart. The bar from the pin to the end of the log is the group's lag."
        )
        if (record := self._polled_record()) is None:
            return TourWords(tr("Consumers read records"), text, remark=self._request(tr("Click Poll to read a record yourself.")))
        outcome = tr("You read offset {offset} of partition {partition}. Reading does not remove it. The hollow pin is your position.")
        outcome = outcome.format(offset=format_offset(record.offset), partition=record.partition)
        return TourWords(tr("Consumers read records"), f"{text}\n\n{outcome}")

    def _groups_text(self) -> TourWords:
        title = tr("Groups share the work")
        text = tr("Every consumer group gets every record, but within a group, each partition is read by only one consumer.")
        if (added := self._added_consumer()) is None:
            return TourWords(title, text, remark=self._request(tr("Click the outlined button to add a consumer, and watch the arrows.")))
        group_id = added.spec.text("group.id")
        group = self._context.cluster.groups.get(group_id)
        if group is None or all(member.client_id != added.spec.name for member in group.members):
            return TourWords(title, text, remark=tr("{name} has not joined its group yet.").format(name=added.spec.name))
        outcome = tr("{name} has joined {group}. Whenever a member joins or leaves, its group reassigns the partitions in a rebalance.")
        return TourWords(title, f"{text}\n\n{outcome.format(name=added.spec.name, group=group_id)}")

    def _request(self, text: str) -> str:
        """Return the request to click a button, or else what the diagram needs to show that button."""
        if not self._flow.topic:
            return ""
        is_offered = self._flow.topic == self._demo_topic() or self._awaited_button() is not None
        return text if is_offered else tr("To try this, click Edit above the diagram.")

    def _producers_text(self) -> TourWords:
        text = tr(
            "Kafka stores events, such as orders, as records in a topic. Producers, on the left, send the records to servers called "
            "brokers.\n\nEach moving dot or label is a real record. A label shows its key."
        )
        words, start = TourWords(tr("Producers write records"), text), self._context.registry["traffic.start"]
        if self._flow.topic or not start.isEnabled():
            return words
        return words._replace(button=tr("Start demo traffic"), on_click=start.trigger, remark=tr("There are no topics yet."))

    def _kill_text(self) -> TourWords:
        cluster, gateway = self._context.cluster, self._context.gateway
        killed = next((node for node_id in self._killed if (node := cluster.nodes.get(node_id)) is not None and node.is_broker), None)
        if killed is not None:
            return self._killed_text(killed)
        if (broker := self._victim()) is None:
            text = tr("This step is skipped because a failover requires a healthy cluster with a topic and a spare broker.")
            return TourWords(tr("Kill a broker"), text)
        text = tr(
            "The controller, shown above the brokers, elects the leaders. Kill {node} to simulate a crash, and watch leadership (★) "
            "move. The tour restarts the broker afterward."
        )
        is_asked = any(command.name == "kill" for command in gateway.under_way)
        button = "" if is_asked else tr("Kill {node}").format(node=broker.name)
        kill = partial(gateway.do, call("kill", broker.node_id))
        return TourWords(tr("Kill a broker"), text.format(node=broker.name), button, kill)

    def _killed_text(self, node: Node) -> TourWords:
        if not (node.is_down and node.fenced_at_ms >= node.since_ms):
            text = tr(
                "The partitions that this broker led are unavailable for reads and writes. The controller does not know yet: it acts "
                "when the broker's session expires."
            )
            return TourWords(tr("The broker is down"), text, remark=tr("The countdown is above the brokers."))
        topic = self._context.cluster.topics.get(self._flow.topic)
        if topic is not None and any(partition.leader < 0 for partition in topic.partitions.values()):
            text = tr("The session of {node} expired. A partition without another in-sync replica has no leader until the broker returns.")
            return TourWords(tr("The broker is down"), text.format(node=node.name))
        text = tr(
            "The session of {node} expired, so the controller removed it from the ISR. Its partitions got new leaders (★) from the "
            "remaining in-sync replicas, and clients switch to them automatically.\n\nClick Next to restart the broker."
        )
        return TourWords(tr("New leaders were elected"), text.format(node=node.name))
