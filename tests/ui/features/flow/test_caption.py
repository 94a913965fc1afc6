"""Tests the rules of the Flow tab's caption, and the strip of controllers."""

from collections.abc import Callable
from dataclasses import replace

import pytest
from syrupy.assertion import SnapshotAssertion

from kafkalab.analysis.telemetry.applications import ApplicationSummary, PartitionReads, TopicReads
from kafkalab.analysis.telemetry.ledger import GroupCounts, LedgerKey, LedgerLevel
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.storage import DeletedSegment
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.features.flow.caption import Caption, CaptionKind, Subject
from kafkalab.ui.features.flow.caption_order import captions_of, lesson_caption
from kafkalab.ui.features.flow.controller_strip import CONTROLLERS_HEIGHT, add_controllers, controllers_of
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.changes import ChangeSet
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import REPLAY_ELECTION
from kafkalab.ui.model.listings.failover_outlook import RECENT_MS
from kafkalab.ui.model.ranking.of_records import ledger_entries
from kafkalab.ui.widgets.figures.shapes import Box, Drawing, Text
from tests.support.window import telemetry_samples as samples
from tests.support.window.flow_samples import rough_width
from tests.support.window.log_samples import even_segments
from tests.support.window.zookeeper_samples import SampleZooKeeperCluster

pytestmark = pytest.mark.integration

TOPICS = (samples.TopicSpec("orders", 3), samples.TopicSpec("notes", 1, 1), samples.TopicSpec("__consumer_offsets", 6, internal=True))
ORDERS_0 = TopicPartition("orders", 0)


class Scene:
    """A sample cluster, with a method for each situation that the caption explains."""

    def __init__(self) -> None:
        self.model = ClusterModel()
        self.cluster = samples.running(self.model, topics=TOPICS, elr=True)

    def run(self, span_ms: float) -> None:
        self.cluster.run(self.model, span_ms)

    def captions(self, topic: str = "orders", *diagnoses: Caption) -> list[Caption]:
        return captions_of(Subject(self.model, [topic], self.model.now_ms), diagnoses)

    def strip(self, width: int) -> Drawing:
        drawing = Drawing()
        controllers = controllers_of(self.model, self.model.now_ms)
        add_controllers(drawing, controllers, Box(0, 0, width, CONTROLLERS_HEIGHT), rough_width, "", has_buttons=True)
        return drawing

    def healthy(self) -> None:
        self.run(500)

    def silent_broker(self) -> None:
        self.cluster.kill(2)
        self.run(4_000)

    def failed_over(self) -> None:
        self.silent_broker()
        self.run(6_000)

    def catching_up(self) -> None:
        self.failed_over()
        self.cluster.restart(2)
        self.run(200)

    def broker_back(self) -> None:
        self.catching_up()
        self.run(8_000)

    def too_few_in_sync(self) -> None:
        self.failed_over()
        self.cluster.kill(3)
        self.run(10_000)

    def no_leader(self) -> None:
        self.too_few_in_sync()
        self.cluster.kill(1)
        self.run(10_000)

    def stale_broker(self) -> None:
        self.no_leader()
        self.cluster.restart(2)
        self.run(1_000)

    def controller_election(self) -> None:
        self.cluster.kill_controller(102)
        self.run(500)

    def controller_elected(self) -> None:
        self.controller_election()
        self.cluster.elect(101)
        self.run(500)

    def controller_down(self) -> None:
        self.controller_elected()
        self.run(RECENT_MS)

    def no_quorum(self) -> None:
        self.cluster.kill_controller(101)
        self.controller_election()

    def cluster_notice(self) -> None:
        self.cluster.isolate(1, 2)
        self.run(500)

    def rebalance(self) -> None:
        self.model.groups["billing"].state = "PreparingRebalance"

    def silent_member(self) -> None:
        group = self.model.groups["billing"]
        key = lv.MemberSessionKey(group.coordinator_id, "billing", group.members[0].member_id)
        self.model.apply([], {key: lv.MemberSessionLevel(renewed_at_ms=self.model.now_ms - 7_000, timeout_ms=10_000)}, 0, self.model.now_ms)

    def slow_group(self) -> None:
        self.join(0, committed=0)
        self.report_reader(0, 1, "falling-behind")

    def partition_added(self) -> None:
        self.model.events.add(ev.PartitionsAdded(at_ms=self.model.now_ms, node_id=102, topic="orders", old_count=2, new_count=3))

    def compacted(self) -> None:
        sizes = {"bytes_before": 9, "bytes_after": 5, "first_dirty_offset": 9, "duration_ms": 1}
        self.model.events.add(ev.LogCompacted(at_ms=self.model.now_ms, node_id=1, topic="orders", partition=0, records_dropped=4, **sizes))

    def segment_deleted(self) -> None:
        leader = self.model.partition(*ORDERS_0).leader_replica
        leader.deleted_segments = (DeletedSegment(0, 20, int(self.model.now_ms), "retention.ms"),)
        leader.log_start_offset = 20

    def segment_rolled(self) -> None:
        for count in (1, 2):
            level = lv.SegmentsLevel(segments=even_segments(40, count), omitted=0, first_dirty_offset=-1)
            self.model.apply([], {lv.SegmentsKey(1, *ORDERS_0): level}, 0, self.model.now_ms)
        self.model.now_ms += 1_000

    def idle_consumer(self) -> None:
        group = self.model.groups["billing"]
        group.members += (replace(group.members[0], member_id="spare", assignment=()),)

    def stopped_group(self) -> None:
        self.model.groups["billing"].members = ()

    def behind_log_start(self) -> None:
        self.stopped_group()
        self.model.partition(*ORDERS_0).leader_replica.log_start_offset = self.model.groups["billing"].partitions[ORDERS_0].committed + 5

    def started_at_end(self) -> None:
        self.join(self.model.partition(*ORDERS_0).high_watermark)

    def join(self, first_offset: int, committed: int = -1) -> None:
        """Let the group audit join on partition 0, and fetch from the given offset."""
        member = lv.GroupMemberLevel(member_id="a", instance_id=None, client_id="audit", client_host="", assignment=(("orders", 0),))
        group = lv.GroupLevel(
            coordinator_id=1, state="Stable", generation=1, protocol_type="consumer", protocol="range", leader_id="a", members=(member,)
        )
        levels: dict[LevelKey, Level] = {lv.GroupKey("audit"): group}
        if committed >= 0:
            levels[lv.GroupOffsetKey("audit", *ORDERS_0)] = lv.GroupOffsetLevel(offset=committed, leader_epoch=0, metadata="", commit_ms=1)
        self.model.apply([], levels, 0, self.model.now_ms)
        self.run(500)
        self.report_reader(first_offset, first_offset)

    def report_reader(self, first_offset: int, position: int, status: str = "ok") -> None:
        entry = PartitionReads(0, first_offset, position, end_offset=self.model.partition(*ORDERS_0).high_watermark)
        reads = TopicReads(topic="orders", group="audit", partitions=(entry,))
        summary = ApplicationSummary(name="audit", status=status, reads=(reads,))
        self.model.applications["audit"] = Application("audit", summary=summary, instances=("1",), groups=("audit",))


SITUATIONS = [kind for kind in CaptionKind if hasattr(Scene, kind.name.lower())]


@pytest.fixture
def scene() -> Scene:
    return Scene()


@pytest.mark.parametrize("kind", SITUATIONS, ids=lambda kind: kind.name.lower())
def test_each_situation_has_its_caption(scene: Scene, kind: CaptionKind, snapshot: SnapshotAssertion) -> None:
    getattr(scene, kind.name.lower())()
    caption = scene.captions()[0]
    assert caption.kind is kind
    assert caption.text == snapshot


@pytest.mark.parametrize(
    ("situation", "node_id"),
    [(Scene.silent_broker, 2), (Scene.failed_over, 2), (Scene.stale_broker, 1), (Scene.controller_elected, 102), (Scene.no_quorum, 101)],
)
def test_the_button_restarts_the_node_that_helps(scene: Scene, situation: Callable[[Scene], None], node_id: int) -> None:
    situation(scene)
    button = scene.captions()[0].actions[0]
    assert (button.action, button.link) == ("restart", Link.node(node_id))


def test_each_new_leader_is_paired_with_its_partitions(scene: Scene, snapshot: SnapshotAssertion) -> None:
    scene.cluster.kill(1)
    scene.run(10_000)
    scene.cluster.restart(1)
    scene.run(8_000)
    scene.silent_broker()
    before = scene.captions()[0].text
    scene.run(6_000)
    leaders = {each.partition: each.leader for each in scene.model.topics["orders"].sorted_partitions}
    assert (before, scene.captions()[0].text, leaders) == snapshot


def test_the_healthy_caption_does_not_change_with_the_traffic(scene: Scene) -> None:
    before = scene.captions()
    scene.run(3_000)
    assert scene.captions() == before


def test_an_earlier_election_is_not_put_down_to_a_kill(scene: Scene) -> None:
    scene.broker_back()
    scene.failed_over()
    assert scene.captions()[0].kind is CaptionKind.BROKER_OFFLINE


def test_a_controlled_shutdown_names_the_new_leaders(scene: Scene) -> None:
    scene.cluster.stop(2)
    scene.run(1_000)
    assert scene.captions()[0].kind is CaptionKind.FAILED_OVER


def test_a_topic_that_is_not_on_screen_does_not_change_the_caption(scene: Scene) -> None:
    scene.cluster.kill(scene.model.partition("notes", 0).leader)
    scene.run(10_000)
    assert scene.captions("notes")[0].kind is CaptionKind.NO_LEADER
    assert scene.captions("orders")[0].kind is CaptionKind.FAILED_OVER


def test_a_fault_comes_before_a_finding_and_a_finding_before_a_groups_state(scene: Scene) -> None:
    finding = Caption(CaptionKind.DIAGNOSIS, "A finding.", Tone.WARN)
    scene.stopped_group()
    assert [each.kind for each in scene.captions("orders", finding)] == [CaptionKind.DIAGNOSIS, CaptionKind.STOPPED_GROUP]
    scene.silent_broker()
    assert [each.kind for each in scene.captions("orders", finding)] == [CaptionKind.SILENT_BROKER, CaptionKind.DIAGNOSIS]


def test_the_project_graph_does_not_count_a_groups_state_among_its_findings(scene: Scene) -> None:
    finding = Caption(CaptionKind.DIAGNOSIS, "A finding.", Tone.WARN)
    scene.stopped_group()
    subject = Subject(scene.model, [], scene.model.now_ms)
    assert CaptionKind.STOPPED_GROUP in [each.kind for each in captions_of(subject)]
    assert CaptionKind.STOPPED_GROUP not in [each.kind for each in captions_of(subject, [finding])]


def test_an_attached_clusters_group_is_not_called_stopped_for_lack_of_members(scene: Scene) -> None:
    scene.stopped_group()
    scene.model.attachment = Attachment("localhost:1")
    assert scene.captions()[0].kind is CaptionKind.HEALTHY


@pytest.mark.parametrize(("protocol_type", "kind"), [("", CaptionKind.HEALTHY), ("consumer", CaptionKind.STOPPED_GROUP)])
def test_a_reader_that_never_joins_its_group_is_not_called_stopped(scene: Scene, protocol_type: str, kind: CaptionKind) -> None:
    scene.stopped_group()
    scene.model.groups["billing"].protocol_type = protocol_type
    scene.report_reader(0, 0)
    scene.model.applications["audit"].groups = ("billing",)
    assert scene.captions()[0].kind is kind


def test_a_new_group_that_reads_from_the_start_is_no_surprise(scene: Scene) -> None:
    scene.join(scene.model.partition(*ORDERS_0).log_start_offset)
    assert scene.captions()[0].kind is CaptionKind.HEALTHY


def test_a_group_that_resumes_at_the_end_is_not_called_new(scene: Scene) -> None:
    end = scene.model.partition(*ORDERS_0).high_watermark
    scene.join(end, committed=end)
    assert scene.captions()[0].kind is CaptionKind.HEALTHY


def test_a_stuck_member_that_does_not_fetch_is_stopped_but_one_that_does_not_commit_is_not(scene: Scene) -> None:
    end = scene.model.partition(*ORDERS_0).high_watermark
    scene.join(end, committed=end)
    scene.run(5_000)
    scene.report_reader(end, end)
    assert scene.captions()[0].kind is CaptionKind.HEALTHY
    scene.report_reader(end, end, "stuck")
    assert scene.captions()[0].kind is CaptionKind.STOPPED_GROUP
    scene.report_reader(end, scene.model.partition(*ORDERS_0).high_watermark, "stuck")
    assert scene.captions()[0].kind is CaptionKind.HEALTHY


STRIP_SITUATIONS = (
    Scene.healthy,
    Scene.silent_broker,
    Scene.failed_over,
    Scene.controller_election,
    Scene.controller_elected,
    Scene.no_quorum,
)


@pytest.mark.parametrize("width", [330, 450, 640])
@pytest.mark.parametrize("situation", STRIP_SITUATIONS)
def test_the_strip_keeps_its_places(scene: Scene, situation: Callable[[Scene], None], width: int, snapshot: SnapshotAssertion) -> None:
    def places(drawing: Drawing) -> list[Box]:
        return [target.box for target in (*drawing.targets[:3], drawing.targets[-1])]

    before = places(scene.strip(width))
    situation(scene)
    drawing = scene.strip(width)
    assert places(drawing) == before
    assert " | ".join(figure.text for figure in drawing.figures if isinstance(figure, Text)) == snapshot


def test_the_strips_button_kills_the_active_controller_and_an_election_has_a_replay(scene: Scene) -> None:
    def actions() -> list[tuple[str, Link]]:
        return [(target.action.action, target.action.link) for target in scene.strip(640).targets if target.action and target.is_enabled]

    assert actions() == [("kill", Link.node(102))]
    scene.controller_election()
    assert actions() == []
    scene.cluster.elect(101)
    scene.run(500)
    assert actions() == [(REPLAY_ELECTION, Link.quorum()), ("kill", Link.node(101))]


def test_heartbeats_do_not_change_the_strip(scene: Scene) -> None:
    before = controllers_of(scene.model, scene.model.now_ms)
    scene.run(3_000)
    assert {controllers_of(scene.model, scene.model.now_ms)} == {before}


def test_in_zookeeper_mode_the_brokers_are_the_candidates_for_controller(scene: Scene) -> None:
    scene.model = ClusterModel()
    SampleZooKeeperCluster(topics=TOPICS).run(scene.model, 2_000)
    chips = [target.link.node_id for target in scene.strip(640).targets if target.link.kind is LinkKind.NODE and target.action is None]
    assert chips == [1, 2, 3]


def test_a_healthy_caption_does_not_list_the_partitions() -> None:
    scene = Scene()
    scene.run(RECENT_MS)
    subject = Subject(scene.model, ["orders"], scene.model.now_ms)
    assert captions_of(subject)[0].kind is CaptionKind.HEALTHY
    assert "partitions" not in vars(subject)


@pytest.mark.parametrize(
    ("situation", "kind"),
    [(Scene.compacted, CaptionKind.COMPACTED), (Scene.silent_broker, CaptionKind.WITHHELD), (Scene.no_leader, CaptionKind.WITHHELD)],
)
def test_a_lesson_is_told_what_happened_but_no_answer(scene: Scene, situation: Callable[[Scene], None], kind: CaptionKind) -> None:
    situation(scene)
    assert lesson_caption(Subject(scene.model, ["orders"], scene.model.now_ms)).kind is kind


@pytest.mark.parametrize(("name", "is_warned"), [("audit", True), ("demo-analytics", False), ("your-consumer", False)])
def test_only_the_users_own_applications_get_warnings(scene: Scene, name: str, is_warned: bool) -> None:
    scene.slow_group()
    skipped = LedgerLevel(producers=(), groups=(GroupCounts("audit", skipped=29),))
    scene.model.ledger.apply_levels(LevelChanges({LedgerKey("orders"): skipped}), ChangeSet())
    scene.model.applications["audit"].name = name
    finding = Caption(CaptionKind.DIAGNOSIS, "A finding.", Tone.WARN, about=frozenset({Link.application(name)}))
    assert (finding in scene.captions("orders", finding)) is is_warned
    assert bool(list(ledger_entries(scene.model))) is is_warned


def test_a_silent_member_need_not_have_a_partition(scene: Scene) -> None:
    group = scene.model.groups["billing"]
    group.members = (replace(group.members[0], assignment=()), *group.members[1:])
    scene.silent_member()
    assert scene.captions()[0].kind is CaptionKind.SILENT_MEMBER


def test_a_member_is_silent_only_once_all_of_its_connections_have_closed(scene: Scene) -> None:
    model = scene.model
    group = model.groups["billing"]
    member = group.members[0]
    own = [key for key, connection in model.connections.items() if connection.level.client_id == member.client_id]
    coordinators = lv.ConnectionKey(group.coordinator_id, 9_999)
    levels = {
        coordinators: replace(model.connections[own[0]].level, group_id="billing", member_id=member.member_id),
        lv.MemberSessionKey(group.coordinator_id, "billing", member.member_id): lv.MemberSessionLevel(
            renewed_at_ms=model.now_ms, timeout_ms=45_000
        ),
    }
    model.apply([], levels, 0, model.now_ms)
    for closed, kind in (([coordinators], CaptionKind.HEALTHY), (own, CaptionKind.SILENT_MEMBER)):
        model.apply([], dict.fromkeys(closed), 0, model.now_ms)
        model.now_ms += 500
        assert scene.captions()[0].kind is kind


def test_reads_are_not_promised_during_a_rebalance(scene: Scene, snapshot: SnapshotAssertion) -> None:
    scene.broker_back()
    scene.failed_over()
    scene.rebalance()
    assert scene.captions()[0].text == snapshot
