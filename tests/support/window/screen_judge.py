"""Compares the UI models of a live cluster with the observations of independent clients (witnesses).

A mismatch is a failure only if it persists, because updates take time to reach the UI and clients take time to find a new leader.
"""

import threading
import time
from collections import Counter
from collections.abc import Callable
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.lab.api import Lab
from kafkalab.ui.itemmodels.inspection import inspect
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.states import HealthLevel, NodeState
from kafkalab.ui.model.diagnoses.outlook import WriteAnswer
from tests.support.window.screen_witness import GROUP_ID, Place, Witnesses

ACKS: Final = ("all", "1")
BLOCKED_AFTER_S: Final = 1.5
"""A write that takes longer than this counts as blocked. The limit allows time for the client to discover a new leader."""
OFFSETS_APART_MAX: Final = 200
"""The number of records that the producers write in a few seconds."""
CLIENTS_SETTLE_S: Final = 3.0
"""Connections keep changing for a while after a fault."""
GOES_ON: Final = ("writes continue", "writes can continue", "Reads and writes continue")


class Doubts:
    """Tracks mismatches between the UI and the witnesses, and reports those that persist."""

    def __init__(self, lasting_s: float) -> None:
        self.lies: list[str] = []
        self.compared: Counter[str] = Counter()
        """How often each value was compared."""
        self._lasting_s = lasting_s
        self._since: dict[str, float] = {}

    def compare(self, about: str, screen: object, truth: object) -> None:
        """Compare a value in the UI with the value that a witness observed."""
        self.compared[about] += 1
        if screen == truth:
            self._since.pop(about, None)
            return
        now_s = time.monotonic()
        since_s = self._since.setdefault(about, now_s)
        if now_s - since_s > self._lasting_s:
            self.lies.append(f"{about}: the screen says {screen!r} for {now_s - since_s:.1f} s, and it is {truth!r}")
            # Report the mismatch once rather than on every check.
            self._since[about] = now_s + 3_600

    def forget(self, about: str) -> None:
        """Clear the mismatch for a value that no witness can currently observe."""
        self._since.pop(about, None)


class Judge:
    """Feeds a model as the UI does, and checks it against the witnesses.

    :param places: the partitions to write to, each with acks=all and with acks=1.
    :param readers: the number of group members that read ``topic``.
    :param lasting_s: how long a mismatch must persist to count as a failure.
    """

    def __init__(self, lab: Lab, places: list[Place], topic: str, readers: int, lasting_s: float) -> None:
        self.model = ClusterModel()
        self.doubts = Doubts(lasting_s)
        self.away: dict[int, NodeState] = {}
        """The injected state of each node that is not running normally."""
        self._changing: set[int] = set()
        self._calm_since_s = time.monotonic()
        self._news = lab.hub.open_reader()
        self._places = places
        self._readers = readers
        self._witnesses = Witnesses(lab.bootstrap_servers, places, topic, readers)
        self._said: dict[tuple[Place, str], tuple[bool, float]] = {}  # Whether the UI says that writes succeed, and since when.

    def close(self) -> None:
        """Stop the witnesses."""
        self._witnesses.close()
        self._news.close()

    def watch(self, span_s: float) -> None:
        """Check repeatedly for the given duration."""
        until_s = time.monotonic() + span_s
        while time.monotonic() < until_s:
            self._news.wait_changed(0.05)
            self.look()

    def watch_while(self, action: Callable[[], None], node_id: int | None = None) -> None:
        """Keep checking while an action runs on the cluster or one of its nodes."""
        failures: list[BaseException] = []

        def act() -> None:
            try:
                action()
            except BaseException as error:  # Re-raised in the calling thread.
                failures.append(error)

        self._changing = set() if node_id is None else {node_id}
        thread = threading.Thread(target=act, name="troublemaker")
        thread.start()
        while thread.is_alive():
            self.watch(0.05)
        thread.join()
        self._changing = set()
        if failures:
            raise failures[0]

    def look(self) -> None:
        """Apply new telemetry and compare."""
        self.model.apply(*self._news.drain(), time.time() * 1000)
        if self.away or self._changing or self.model.faults or self.model.health.level is not HealthLevel.HEALTHY:
            self._calm_since_s = time.monotonic()
        self._compare_nodes()
        self._compare_cluster()
        self._compare_ends()
        self._compare_writes()
        self._compare_group()
        self._compare_clients()

    @property
    def is_well(self) -> bool:
        """Whether the UI shows that the cluster is healthy and that the group has all its members."""
        group = self.model.groups.get(GROUP_ID)
        return self.model.health.level is HealthLevel.HEALTHY and group is not None and len(group.members) == self._readers

    def evidence(self) -> list[str]:
        """Describe the displayed clients and their connections."""
        now_ms, lines = self.model.now_ms, [self.model.health.text, "" if self.model.notice is None else self.model.notice.text]
        for client in self.model.clients.values():
            lines.append(f"{client.title} [{client.kind}]")
            for connection in (self.model.connections[key] for key in sorted(client.connections)):
                level = connection.level
                ages = f"opened {now_ms - connection.opened_at_ms:.0f} ms ago, told {now_ms - connection.reported_at_ms:.0f}"
                lines.append(f"  {connection.key[:2]} {ages}, for {connection.reads_for!r}, reads {level.reads}, writes {level.writes}")
        group = self.model.groups.get(GROUP_ID)
        return lines + [f"member {member.member_id[-4:]} has {member.assignment}" for member in (() if group is None else group.members)]

    # --- one kind of statement each ------------------------------------------------------------

    def _compare_nodes(self) -> None:
        for node in self.model.nodes.values():
            if node.node_id in self._changing:
                continue
            away = self.away.get(node.node_id)
            if away is not None:
                self.doubts.compare(f"{node.name} is", node.state, away)
            else:
                self.doubts.compare(f"{node.name} is up", node.is_down or node.state is NodeState.PAUSED, False)

    def _compare_cluster(self) -> None:
        truth = self._witnesses.cluster()
        if truth is None or self._may_be_stale():
            return
        model, compare = self.model, self.doubts.compare
        compare("the quorum's leader and epoch", (model.quorum.leader_id, model.quorum.epoch), truth.controller)
        compare("brokers that are not fenced", {node.node_id for node in model.brokers if not node.fenced}, truth.brokers)
        for place, leader in truth.leaders.items():
            partition = model.partition(*place)
            if partition is None:
                compare(f"{place} exists", False, True)
                continue
            compare(f"{place} leader", partition.leader, leader)
            compare(f"{place} ISR", set(partition.isr), truth.isr[place])
            compare(f"{place} replicas", partition.replica_ids, truth.replicas[place])
        short = [place for place in truth.leaders if len(truth.isr[place]) < len(truth.replicas[place])]
        compare("under-replicated", len(model.under_replicated), len(short))
        counted = [place for place in short if not place[0].startswith("__")] or short
        compare("under-replicated in the status", model.health.under_replicated, len(counted))
        compare("partitions", model.partition_count, len(truth.leaders))

    def _compare_ends(self) -> None:
        truth = self._witnesses.ends()
        if truth is None or self._may_be_stale():
            return
        for place, end in truth.items():
            partition = self.model.partition(*place)
            if partition is not None:
                self._compare_offset(f"{place} high watermark", partition.high_watermark, end)

    def _compare_offset(self, about: str, screen: int, truth: int) -> None:
        """Compare with a tolerance, because offsets advance while they are being queried."""
        self.doubts.compare(about, screen, screen if abs(screen - truth) <= OFFSETS_APART_MAX else truth)

    def _may_be_stale(self) -> bool:
        """Whether the admin client may have queried a broker that receives no updates from the controllers."""
        model = self.model
        leader = model.quorum.leader_id
        return leader < 0 or any(model.faults.is_cut(node.node_id, leader) for node in model.brokers)

    def _compare_writes(self) -> None:
        model, doubts = self.model, self.doubts
        # A client might be talking only to a broker that does not know about the new leader.
        knows_no_better = any(model.is_superseded(node.node_id) for node in model.brokers)
        is_blocked = is_slow = False
        for place in self._places:
            partition = model.partition(*place)
            if partition is None:
                continue
            for answer in self._answers(partition):
                written = self._witnesses.written(answer.acks, place)
                if written is None:
                    continue
                waits = written.waits_s > BLOCKED_AFTER_S
                is_blocked |= waits
                said, said_since_s = self._said.get((place, answer.acks), (None, 0.0))
                if said is not answer.succeeds:
                    said_since_s = time.time()
                    self._said[place, answer.acks] = (answer.succeeds, said_since_s)
                yes, no = f"{place} acks={answer.acks} succeeds", f"{place} acks={answer.acks} does not succeed"
                doubts.forget(no if answer.succeeds else yes)
                if not answer.succeeds:
                    # Records sent after the UI reported that writes fail must not have been acknowledged.
                    went_on = written.latest_s > said_since_s + BLOCKED_AFTER_S
                    doubts.compare(no, answer.text, "acknowledged" if went_on else answer.text)
                # A client needs time to find a leader that has only just come back.
                elif knows_no_better or answer.text.startswith("yes, after") or (waits and time.time() < said_since_s + CLIENTS_SETTLE_S):
                    is_slow = True
                    doubts.forget(yes)
                else:
                    doubts.compare(yes, answer.text, "waiting" if waits else answer.text)
        notice = "" if model.notice is None else model.notice.text
        says_it_goes_on = model.health.level is HealthLevel.HEALTHY or any(words in notice for words in GOES_ON)
        if says_it_goes_on and not knows_no_better and not is_slow:
            doubts.compare("reads and writes go on", True, not is_blocked)
        else:
            doubts.forget("reads and writes go on")

    def _answers(self, partition: Partition) -> list[WriteAnswer]:
        said = inspect(self.model, partition.link, self.model.now_ms)
        assert said is not None and said.outlook is not None
        return [answer for answer in said.outlook.answers if answer.acks in ACKS]

    def _compare_group(self) -> None:
        truth = self._witnesses.group()
        group = self.model.groups.get(GROUP_ID)
        if truth is None or group is None or self._may_be_stale():
            return
        self.doubts.compare("the group's state", group.state_text, truth.state)
        self.doubts.compare("the group's members", {member.member_id for member in group.members}, set(truth.assigned))
        for place, offset in truth.committed.items():
            entry = group.partitions.get(TopicPartition(*place))
            self._compare_offset(f"{place} committed", -1 if entry is None else entry.committed, offset)
        if truth.state == "Stable":
            self.doubts.compare(
                "the group's partitions",
                {group_member.member_id: set(group_member.assignment) for group_member in group.members},
                truth.assigned,
            )

    def _compare_clients(self) -> None:
        """Expect two producers and a consumer group that all use the same client id. The admin client uses a different id."""
        group = self.model.groups.get(GROUP_ID)
        if group is None or len(group.members) != self._readers:
            # Consumers keep reading for a while after losing their membership, and the UI shows that.
            self._calm_since_s = time.monotonic()
        if time.monotonic() - self._calm_since_s < CLIENTS_SETTLE_S or time.time() - self._witnesses.started_s < CLIENTS_SETTLE_S:
            return
        cards = [client for client in self.model.clients.values() if client.connections]
        producers = [client for client in cards if client.kind == "producer"]
        may_be = range(sum(producer.count for producer in producers), sum(producer.most for producer in producers) + 1)
        self.doubts.compare("producers", len(ACKS) if len(ACKS) in may_be else may_be, len(ACKS))
        self.doubts.compare(
            "groups", [(listing.group_id, listing.count) for listing in cards if listing.kind == "group"], [(GROUP_ID, self._readers)]
        )
        self.doubts.compare("readers without a group", [client.title for client in cards if client.kind == "consumer"], [])
