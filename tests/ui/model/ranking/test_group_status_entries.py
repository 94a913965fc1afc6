"""Follows an attached cluster's groups from the poller's rounds and the fetched batches to the ranked list and the top bar."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from types import SimpleNamespace
from typing import Any, cast

from kafkalab.analysis.ranking import Rank
from kafkalab.analysis.telemetry.group_statuses import GroupStatusKey
from kafkalab.analysis.telemetry.membership import ContactLost, ContactMade
from kafkalab.client.client import KafkaClient
from kafkalab.client.metadata import ClusterMetadata
from kafkalab.cluster.attached.rounds import Round
from kafkalab.cluster.attached.statuses import SAMPLE_MS_MIN, StatusKeeper
from kafkalab.cluster.attached.waiting_records import RecordFinder
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.ui.features.clients.group_notes import group_note
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.lag import Lag, offset_lag_of
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HealthLevel
from kafkalab.ui.model.diagnoses.health import Health
from kafkalab.ui.model.ranking.health import shown_health
from kafkalab.ui.model.ranking.of_group_statuses import status_entries
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.model.state.groups import group_words

START_MS = 1_700_000_000_000
WRITTEN_MS = START_MS - 600_000
LONG_AGO_MS = START_MS - 2 * 86_400_000


def batch(offsets: Sequence[int], written_ms: int = WRITTEN_MS, malformed: int | None = None, **options: Any) -> bytes:
    records = [Record(offset, written_ms, None, b"<order/>" if offset == malformed else b"{}", ()) for offset in offsets]
    return bytes(build_batch(records, base_offset=offsets[0], **options))


class Attached:
    """The group ``billing`` has committed offset 3 of 10. Every Fetch request gets ``data``."""

    def __init__(self, data: bytes, aborted_from: int | None = None, error: int = 0) -> None:
        self.committed: int | None = 3
        self.end = 10
        self.stable_offset = -1
        self.cleanup_policy = "delete"
        self.member_id = "a"
        self.interval_ms = 10_000
        self.requests: list[Any] = []
        self.model = AttachedModel(Attachment("kafka:9092"))
        self.findings = RankedList(self.model)
        aborted = [] if aborted_from is None else [SimpleNamespace(first_offset=aborted_from, producer_id=7)]
        self._result = SimpleNamespace(
            partition_index=0, error_code=error, records=data, aborted_transactions=aborted, last_stable_offset=10
        )
        self._now_ms = START_MS
        self._hub = TelemetryHub()
        self._reader = self._hub.open_reader()
        self.keeper = StatusKeeper(self._hub)
        self._finder = RecordFinder(cast(KafkaClient, self))

    def retry(self, attempt: Callable[[], Any]) -> Any:
        return attempt()

    def send(self, node_id: int, api_key: Any, body: Any) -> Any:
        self.requests.append(api_key)
        if api_key == ApiKey.DESCRIBE_CONFIGS:
            policy = SimpleNamespace(name="cleanup.policy", value=self.cleanup_policy)
            return SimpleNamespace(results=[SimpleNamespace(resource_name="orders", error_code=0, configs=[policy])])
        return SimpleNamespace(error_code=0, responses=[SimpleNamespace(topic="orders", partitions=[self._result])])

    def poll(self, rounds: int = 1, *, is_read: bool = True) -> Attached:
        member = lv.GroupMemberLevel(member_id=self.member_id, instance_id=None, client_id="c", client_host="", assignment=(("orders", 0),))
        levels: dict[LevelKey, Level] = {
            lv.TopicKey("orders"): lv.TopicLevel(
                topic_id="x", partitions=1, replication_factor=1, internal=False, min_insync_replicas=1, order=0
            ),
            lv.PartitionKey("orders", 0): lv.PartitionLevel(1, 0, 0, (1,), (1,)),
            lv.ReplicaKey(1, "orders", 0): lv.ReplicaLevel(True, 0, 0, self.end, self.end, 0, 1, last_stable_offset=self.stable_offset),
            lv.GroupKey("billing"): lv.GroupLevel(
                coordinator_id=1,
                state="Stable",
                generation=-1,
                protocol_type="consumer",
                protocol="",
                leader_id="",
                members=(member,) if self.member_id else (),
            ),
        }
        if self.committed is not None:
            offset = lv.GroupOffsetLevel(offset=self.committed, leader_epoch=0, metadata="", commit_ms=-1)
            levels[lv.GroupOffsetKey("billing", "orders", 0)] = offset
        for _ in range(rounds):
            self._hub.take_in((), levels, 0)
            read = {"billing": self._now_ms} if is_read else {}
            self.keeper.take_round(Round(self._now_ms, ClusterMetadata("id", 1, {}, {}), levels, read, read, {}))
            self.keeper.fetch_once(self._finder)
            self.model.apply(*self._reader.drain(), self._now_ms)
            self._now_ms += self.interval_ms
        self.model.health = Health(HealthLevel.HEALTHY, "Healthy")
        return self

    @property
    def ranks(self) -> list[Rank]:
        return [entry.rank for entry in self.findings.about([Link.group("billing")])]


def test_a_stuck_group_is_marked_and_leads_to_its_record_with_one_fetch() -> None:
    attached = Attached(batch(range(10), LONG_AGO_MS))
    assert attached.poll().ranks == [Rank.UNCERTAIN]
    assert attached.poll(20).ranks == [Rank.ERROR]
    entry = attached.findings.marks[Link.group("billing")]
    assert (entry.actions[0].action, entry.actions[0].subject) == ("record", ("orders", 0, 3))
    assert entry.since_ms == LONG_AGO_MS
    assert shown_health(attached.model, attached.findings).link == Link.group("billing")
    assert attached.requests == [ApiKey.FETCH]


def test_an_uncertain_ok_is_a_note_on_the_page_of_its_group_and_no_entry() -> None:
    attached = Attached(b"")
    attached.committed = None
    assert attached.poll().ranks == []
    group = attached.model.groups["billing"]
    assert group_note(attached.model, group).headline == group.status.doubt


def test_a_malformed_record_behind_the_committed_offset_is_the_one_that_is_shown() -> None:
    entry = Attached(batch(range(10), malformed=5)).poll(20).findings.marks[Link.group("billing")]
    assert entry.actions[0].subject == ("orders", 0, 5)
    assert entry.rank is Rank.UNCERTAIN


def test_a_group_that_an_open_transaction_blocks_has_one_warning(snapshot) -> None:
    attached = Attached(b"")
    attached.stable_offset = 3
    assert attached.poll().ranks == []
    assert attached.poll(2).ranks == [Rank.WARNING]
    entry = attached.findings.marks[Link.group("billing")]
    assert entry.since_ms == START_MS
    assert entry.headline == snapshot


def test_a_member_that_has_never_committed_is_doubted_at_the_first_new_record() -> None:
    attached = Attached(batch(range(20), START_MS))
    attached.committed = None
    assert attached.poll(10).ranks == []
    attached.end = 20
    assert attached.poll(10).ranks == [Rank.UNCERTAIN]
    assert attached.findings.marks[Link.group("billing")].actions[0].subject == ("orders", 0, 10)


def test_rounds_that_did_not_read_the_group_are_no_evidence() -> None:
    assert Attached(batch(range(10), LONG_AGO_MS)).poll().poll(17, is_read=False).ranks == [Rank.UNCERTAIN]


def test_a_crash_loop_is_seen_although_each_member_is_gone_by_the_next_regular_sample() -> None:
    attached = Attached(batch(range(10)))
    attached.interval_ms = SAMPLE_MS_MIN / 2
    for number in range(4):
        attached.member_id = ""
        attached.poll()
        attached.member_id = f"member-{number}"
        attached.poll()
    assert attached.model.groups["billing"].status.is_restarting


def test_a_group_that_recovers_is_listed_as_resolved() -> None:
    attached = Attached(batch(range(10), LONG_AGO_MS)).poll(20)
    attached.committed = 10
    assert attached.poll().ranks == []
    assert [entry.rank for entry in attached.findings.resolved()] == [Rank.ERROR]


def test_a_resolved_group_keeps_the_record_at_which_it_was_stuck() -> None:
    attached = Attached(batch(range(10), LONG_AGO_MS)).poll(20)
    stuck = attached.model.groups["billing"].status
    for status in (replace(stuck, status="falling-behind", record=None), None):
        attached.model.apply([], {GroupStatusKey("billing"): status}, 0, attached.model.now_ms + 1)
    assert [past.status for past in attached.model.group_tracker.statuses.past] == [stuck]


def test_a_rewind_is_a_warning() -> None:
    attached = Attached(batch(range(10))).poll()
    attached.committed = 1
    assert attached.poll().ranks[0] is Rank.WARNING


def test_the_record_after_a_compacted_gap_is_named() -> None:
    entry = Attached(batch([8, 9])).poll().findings.marks[Link.group("billing")]
    assert entry.actions[0].subject == ("orders", 0, 8)


def test_offsets_that_compaction_has_emptied_are_no_alarm() -> None:
    attached = Attached(b"")
    attached.cleanup_policy = "compact"
    assert attached.poll(30).ranks == []
    assert attached.model.groups["billing"].status is None


def test_a_stalled_group_is_doubted_although_the_broker_does_not_return_its_records() -> None:
    attached = Attached(b"").poll(30)
    assert attached.ranks == [Rank.UNCERTAIN]
    assert attached.model.groups["billing"].status.status == "stuck"
    assert attached.keeper.gaps() == {"Fetch": "OFFSET_NOT_AVAILABLE"}


def test_a_lag_is_unknown_until_the_end_of_the_partition_has_been_read(snapshot) -> None:
    attached = Attached(batch(range(10)))
    attached.end = -1
    group = attached.poll(3).model.groups["billing"]
    assert offset_lag_of(group.partitions.values()) == Lag(0, is_offset_lag=True, is_known=False)
    assert not group.status.is_certain
    assert [group_words(group), group.status.doubt] == snapshot
    attached.end = 10
    attached.poll()
    assert offset_lag_of(group.partitions.values()) == Lag(7, is_offset_lag=True)
    assert group.status.status == "stuck"


def test_aborted_records_are_no_alarm() -> None:
    data = batch(range(3, 10), producer_id=7, transactional=True)
    assert Attached(data, aborted_from=3).poll(30).ranks == []


def test_a_topic_that_may_not_be_read_is_tried_once_and_stays_uncertain() -> None:
    attached = Attached(b"", error=Errors.TOPIC_AUTHORIZATION_FAILED).poll(30)
    assert attached.ranks == [Rank.UNCERTAIN]
    assert attached.requests == [ApiKey.FETCH]
    assert attached.keeper.gaps() == {"Fetch": "TOPIC_AUTHORIZATION_FAILED"}


def test_a_wait_stops_growing_while_the_cluster_is_unreachable() -> None:
    attached = Attached(batch(range(10))).poll(20)
    model = attached.model
    model.apply([ContactMade(at_ms=model.now_ms, node_id=-1, cluster_id="id", gaps=())], {}, 0, model.now_ms)
    (before,) = status_entries(model)
    model.apply([ContactLost(at_ms=model.now_ms + 1_000, node_id=-1, cause="refused")], {}, 0, model.now_ms + 600_000)
    assert status_entries(model) == [before]
