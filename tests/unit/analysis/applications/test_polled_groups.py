"""Judges simulated groups with a fake clock, at several polling intervals."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field
from itertools import cycle

import pytest

from kafkalab.analysis.applications.arrivals import LOG_ENDS_MAX, Arrivals
from kafkalab.analysis.applications.polled.sampling import GroupSample, PartitionSample, TopicSample
from kafkalab.analysis.applications.polled.state import Lookup, Position
from kafkalab.analysis.applications.polled.watch import STALE_MS, GroupWatch
from kafkalab.analysis.telemetry.group_statuses import GroupStatus, WaitingRecord
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.telemetry.levels import GroupLevel, GroupMemberLevel

START_MS = 1_800_000_000_000
BREAKS_S = 300
every_interval = pytest.mark.parametrize("intervals_s", [(4,), (10,), (18,), (61,), (4, 4, 60, 17, 5, 31)], ids=str)


@dataclass
class Group:
    """A group that reads two partitions. A log entry is a record's timestamp, or None for an offset without a record."""

    logs: list[list[int | None]] = field(default_factory=lambda: [[], []])
    done: list[int] = field(default_factory=lambda: [0, 0])
    committed: list[int | None] = field(default_factory=lambda: [0, 0])
    state: str = "Stable"
    member: str = "a"
    second: int = 0
    disturbed_ms: float = 0.0
    is_denied: bool = False
    odd: Position | None = None
    open_from: int | None = None
    """The first offset of an open transaction in the first partition."""
    lookups: int = 0
    kept: int = 1_000_000
    """How many of a partition's latest records retention keeps."""
    starts: list[int] = field(default_factory=lambda: [0, 0])
    start_read_s: Collection[int] = range(20)
    """In which of each 20 seconds the log start offsets are read."""
    members_interval_s: int = 0
    reads_wanted_members: bool = False
    level: GroupLevel | None = None
    members_ms: int = 0
    watch: GroupWatch = field(default_factory=GroupWatch)
    statuses: dict[int, GroupStatus] = field(default_factory=dict)

    @property
    def now_ms(self) -> int:
        return START_MS + self.second * 1000

    @property
    def verdicts(self) -> list[str]:
        """The verdicts in the order in which they first appeared. An uncertain problem ends with a question mark."""
        return list(dict.fromkeys(map(verdict_of, self.statuses.values())))

    def certainly_ok_after(self, start_s: int) -> set[bool]:
        return {status == GroupStatus() for second, status in self.statuses.items() if second >= start_s}

    @property
    def last(self) -> GroupStatus:
        return self.watch.statuses["billing"]

    def write(self, count: int, age_s: int = 0) -> None:
        for log in self.logs:
            log += [self.now_ms - age_s * 1000] * count

    def work(self, rate: int = 10_000, partitions: Sequence[int] = (0, 1), commit_s: int = 5) -> None:
        for number in partitions:
            self.done[number] = min(len(self.logs[number]), self.done[number] + rate)
        if self.second % commit_s == 0:
            self.committed = list(self.done)

    def run(self, behave: Callable[[Group], None], intervals_s: Sequence[int], until_s: int = 1_200) -> Group:
        intervals = cycle(intervals_s)
        due_s = 0
        while self.second <= until_s:
            behave(self)
            if self.second % 20 in self.start_read_s:
                self.starts = [max(0, len(log) - self.kept) for log in self.logs]
            if self.second >= due_s:
                self._poll()
                due_s = self.second + next(intervals)
            self.second += 1
        return self

    def _read_members(self) -> None:
        assignment = (("orders", 0), ("orders", 1))
        member = GroupMemberLevel(member_id=self.member, instance_id=None, client_id="c", client_host="", assignment=assignment)
        members = (member,) if self.member else ()
        self.members_ms = self.now_ms
        self.level = GroupLevel(
            coordinator_id=1, state=self.state, generation=-1, protocol_type="consumer", protocol="", leader_id="", members=members
        )

    def _poll(self) -> None:
        if (self.reads_wanted_members and self.watch.wanted_members) or self.now_ms - self.members_ms >= self.members_interval_s * 1000:
            self._read_members()
        assert self.level is not None
        readable = [range(start, len(log)) for start, log in zip(self.starts, self.logs, strict=True)]
        partitions = {number: PartitionSample(self.committed[number], offsets) for number, offsets in enumerate(readable)}
        if self.open_from is not None:
            partitions[0] = PartitionSample(self.committed[0], range(self.open_from), has_open_transaction=True)
        topics = {"orders": TopicSample("id", partitions)}
        self.watch.observe("billing", GroupSample(self.now_ms, self.level, topics, self.disturbed_ms, self.members_ms))
        self.watch.take_lookups({position: self._look_up(position) for position in self.watch.wanted_positions()})
        self.statuses[self.second] = self.last

    def _look_up(self, position: Position) -> Lookup:
        self.lookups += 1
        if self.is_denied:
            return Lookup(position.offset, error=Errors.TOPIC_AUTHORIZATION_FAILED)
        log = self.logs[position.partition][: self.open_from]
        offset = next((offset for offset in range(position.offset, len(log)) if log[offset] is not None), None)
        if offset is None:
            return Lookup(len(log))
        if self.odd is not None and self.odd.partition == position.partition:
            return Lookup(offset, WaitingRecord(offset, log[offset], "It is odd.", self.odd.offset))
        return Lookup(offset, WaitingRecord(offset, log[offset]))


def verdict_of(status: GroupStatus) -> str:
    """Return a status as it marks a group. An uncertain ``ok`` marks nothing."""
    return status.status + ("" if status.is_certain or status.status == "ok" else "?")


def healthy(group: Group) -> None:
    group.work()
    group.write(3)


def rarely_committing(group: Group) -> None:
    group.work(commit_s=20)
    group.write(3)


def idle(group: Group) -> None:
    group.write(0 if group.second else 10, age_s=9_000)
    group.work()


def bursty(group: Group) -> None:
    group.write(0 if group.second % 90 else 400)
    group.work(rate=20)


def transactional(group: Group) -> None:
    """Each commit leaves a marker and an aborted transaction behind."""
    if group.second % 200 == 3:
        group.write(4)
    if group.second % 200 == 5:
        group.work()
        for log in group.logs:
            log += [None] * 5


def off_by_one(group: Group) -> None:
    group.write(0 if group.second % 200 else 4)
    group.committed = [len(log) - 1 for log in group.logs]


def batch(group: Group) -> None:
    group.write(1)
    group.member = "a" if group.second % 300 >= 280 else ""
    if group.member:
        group.work(rate=30)


def slow(group: Group) -> None:
    group.write(3)
    group.work(rate=1)


def hung(group: Group) -> None:
    group.work(rate=10_000 if group.second < BREAKS_S else 0)
    group.write(3)


def hung_on_one(group: Group) -> None:
    group.work(partitions=(0, 1) if group.second < BREAKS_S else (0,))
    group.write(3)


def dead(group: Group) -> None:
    hung(group)
    group.member = "a" if group.second < BREAKS_S else ""


def rewound(group: Group) -> None:
    if group.second == BREAKS_S:
        group.done = [0, 0]
    group.work(rate=6)
    group.write(3)


def rebalancing(group: Group) -> None:
    hung(group)
    group.state = "Stable" if group.second < BREAKS_S else "PreparingRebalance"


def restarted_brokers(group: Group) -> None:
    """The group makes no progress for 25 s after each of three restarts."""
    is_restarting = BREAKS_S <= group.second < BREAKS_S + 120
    if is_restarting and (group.second - BREAKS_S) % 40 == 0:
        group.disturbed_ms = group.now_ms
    is_held = group.now_ms - group.disturbed_ms < 25_000
    group.state = "PreparingRebalance" if is_held else "Stable"
    group.work(rate=0 if is_held else 20)
    group.write(3)


def with_old_records(age_s: int, member: str = "a") -> Group:
    group = Group(member=member)
    group.write(50, age_s)
    return group


@pytest.mark.exhaustive
@every_interval
@pytest.mark.parametrize("behave", [healthy, rarely_committing, idle, bursty, transactional, off_by_one, restarted_brokers])
def test_a_working_group_is_never_marked(behave: Callable[[Group], None], intervals_s: Sequence[int]) -> None:
    assert Group().run(behave, intervals_s).verdicts == ["ok"]


@pytest.mark.parametrize("intervals_s", [(4,), (18,), (61,)], ids=str)
@pytest.mark.parametrize("behave", [healthy, rarely_committing, idle, transactional, off_by_one])
def test_a_working_group_is_certainly_ok_once_its_rhythm_is_known(behave: Callable[[Group], None], intervals_s: Sequence[int]) -> None:
    assert Group().run(behave, intervals_s, until_s=600).certainly_ok_after(120) == {True}


@pytest.mark.parametrize("behave", [hung, hung_on_one, dead, rebalancing])
def test_a_group_is_not_certainly_ok_once_its_records_have_waited_longer_than_usual(behave: Callable[[Group], None]) -> None:
    assert Group().run(behave, (4,), until_s=BREAKS_S + 60).certainly_ok_after(BREAKS_S + 12) == {False}


@pytest.mark.parametrize(("records", "is_certain"), [(5, False), (0, True)])
def test_a_group_without_offsets_is_certainly_ok_only_without_records(records: int, is_certain: bool) -> None:
    group = Group(committed=[None, None])
    group.write(records)
    assert group.run(lambda group: None, (4,), until_s=60).certainly_ok_after(0) == {is_certain}


@every_interval
def test_a_batch_job_is_never_an_alarm_and_is_not_doubted_once_it_has_come_back(intervals_s: Sequence[int]) -> None:
    group = Group().run(batch, intervals_s, until_s=3_000)
    assert set(group.verdicts) <= {"ok", "stopped?"}
    assert group.certainly_ok_after(701) == {True}


@pytest.mark.parametrize("intervals_s", [(4,), (18,)], ids=str)
def test_a_consumer_that_never_joins_is_marked_only_once_its_commits_end(intervals_s: Sequence[int]) -> None:
    def checkpointing(group: Group) -> None:
        group.write(1)
        if group.second % 60 == 30 and group.second < 600:
            group.work(commit_s=1)

    group = Group(member="").run(checkpointing, intervals_s, until_s=600)
    assert group.verdicts == ["ok"]
    assert group.run(checkpointing, intervals_s, until_s=900).last.status == "stopped"


def test_a_job_that_has_left_since_its_members_were_read_is_not_stuck() -> None:
    def short_job(group: Group) -> None:
        group.write(1)
        group.member = "a" if group.second % 60 <= 5 else ""
        if group.member:
            group.work()

    assert set(Group(members_interval_s=60).run(short_job, (4,)).verdicts) <= {"ok", "stopped?"}


@pytest.mark.parametrize("members_interval_s", [44, 56, 80])
def test_a_service_whose_exit_is_noticed_late_is_not_stuck_first(members_interval_s):
    group = Group(members_interval_s=members_interval_s).run(dead, (4,))
    assert [each for each in group.verdicts if each != "stopped?"] == ["ok", "stopped"]


def test_a_hung_group_does_not_wait_for_the_next_regular_read_of_its_members() -> None:
    group = Group(members_interval_s=1_000, reads_wanted_members=True)
    assert verdict_of(group.run(hung, (4,), until_s=BREAKS_S + 40).last) == "stuck"


@pytest.mark.parametrize(("rebalance_s", "verdicts"), [(50, ["ok"]), (80, ["ok", "rebalancing"])])
def test_a_rebalance_may_wait_for_a_session_to_expire(rebalance_s: int, verdicts: list[str]) -> None:
    def replacing_a_member(group: Group) -> None:
        is_held = BREAKS_S <= group.second < BREAKS_S + rebalance_s
        group.state = "PreparingRebalance" if is_held else "Stable"
        group.work(rate=0 if is_held else 10_000)
        group.write(3)

    group = Group().run(replacing_a_member, (4,), until_s=BREAKS_S + rebalance_s - 1)
    assert [each for each in group.verdicts if each != "rebalancing?"] == verdicts
    assert verdict_of(group.last) == verdicts[-1]


def test_one_read_that_catches_a_rebalance_marks_nothing() -> None:
    def starting(group: Group) -> None:
        group.state = "PreparingRebalance" if group.second == 100 else "Stable"
        healthy(group)

    assert Group(members_interval_s=100).run(starting, (4,)).verdicts == ["ok"]


@every_interval
def test_an_abandoned_group_is_not_an_alarm_and_is_read_once(intervals_s: Sequence[int]) -> None:
    group = with_old_records(3 * 86_400, member="").run(lambda group: group.write(1), intervals_s)
    assert group.verdicts == ["abandoned"]
    assert group.lookups == 1


@pytest.mark.exhaustive
@every_interval
@pytest.mark.parametrize(
    ("behave", "verdict"),
    [(slow, "falling-behind"), (hung, "stuck"), (hung_on_one, "stuck"), (dead, "stopped"), (rebalancing, "rebalancing")],
)
def test_a_group_in_trouble_gets_one_certain_verdict(behave: Callable[[Group], None], verdict: str, intervals_s: Sequence[int]) -> None:
    group = Group().run(behave, intervals_s, until_s=BREAKS_S + 360)
    assert [each for each in group.verdicts if each != f"{verdict}?"] == ["ok", verdict]
    assert verdict_of(group.last) == verdict


@every_interval
def test_a_stuck_partition_is_named_with_its_record_and_time(intervals_s: Sequence[int]) -> None:
    group = Group().run(hung_on_one, intervals_s)
    assert group.last.record is not None
    assert (group.last.partition, group.last.record.offset, group.last.other_partitions) == (1, group.committed[1], 0)
    assert 0 <= (group.last.since_ms - START_MS) / 1000 - BREAKS_S <= max(intervals_s)


def behind(halts_s: int, arrivals: int = 1) -> Callable[[Group], None]:
    """The first partition starts 40 records behind, and does one each second. The second keeps up until it halts."""

    def behave(group: Group) -> None:
        group.logs[0] += [group.now_ms] * (arrivals if group.second else 40)
        group.logs[1].append(group.now_ms)
        group.work(rate=1, partitions=(0, 1) if group.second < halts_s else (0,), commit_s=1)

    return behave


@every_interval
@pytest.mark.parametrize("halts_s", [20, BREAKS_S])
def test_a_backlog_in_one_partition_does_not_hide_another_that_has_stopped(halts_s: int, intervals_s: Sequence[int]) -> None:
    group = Group().run(behind(halts_s), intervals_s, until_s=halts_s + 50 + 4 * max(intervals_s))
    assert group.last.status == "stuck"
    assert group.last.partition == 1
    assert group.last.record.offset == halts_s


def test_a_growing_backlog_does_not_hide_a_partition_that_has_stopped() -> None:
    group = Group().run(behind(100, arrivals=2), (4,), until_s=900)
    assert group.verdicts == ["ok", "falling-behind", "stuck?"]
    assert group.last.partition == 1


@every_interval
def test_a_backlog_beside_a_partition_that_keeps_up_is_not_marked(intervals_s: Sequence[int]) -> None:
    assert Group().run(behind(halts_s=10_000), intervals_s).verdicts == ["ok"]


def test_a_member_that_works_through_an_older_backlog_first_is_not_stuck() -> None:
    def oldest_first(group: Group) -> None:
        group.logs[0] += [] if group.second else [group.now_ms] * 200
        group.logs[1] += [group.now_ms] * (5 if group.second == 10 else 0)
        group.work(rate=1, partitions=(0,) if group.done[0] < 200 else (1,), commit_s=1)

    assert Group().run(oldest_first, (4,), until_s=300).verdicts == ["ok"]


def test_a_slow_member_that_takes_each_fetch_partition_by_partition_is_only_falling_behind() -> None:
    fetched = [0, 0]

    def in_turn(group: Group) -> None:
        group.write(2)
        if group.done == fetched:
            fetched[:] = map(len, group.logs)
        number = 0 if group.done[0] < fetched[0] else 1
        group.done[number] = min(fetched[number], group.done[number] + 3)
        group.committed = list(group.done)

    assert Group().run(in_turn, (4,)).verdicts == ["ok", "falling-behind"]


def test_a_long_backlog_is_dated_with_few_samples_and_never_too_late() -> None:
    arrivals = Arrivals()
    for second in range(1_000):
        arrivals.add(second * 1000, end=second)
    dates_ms = {offset: arrivals.take_commit(offset) for offset in range(1, 1_001)}
    assert all(at_ms < offset * 1000 for offset, at_ms in dates_ms.items())
    assert 1 < len(set(dates_ms.values())) <= LOG_ENDS_MAX + 1


@pytest.mark.parametrize("intervals_s", [(4,), (18,)], ids=str)
@pytest.mark.parametrize(
    ("restarts_s", "is_restarting"),
    [(range(BREAKS_S, 1_200, 11), True), ((BREAKS_S + 50,), False), (range(0, BREAKS_S - 90, 40), False)],
    ids=["loop", "once", "earlier"],
)
def test_a_crash_loop_is_told_from_a_hang(restarts_s: Sequence[int], is_restarting: bool, intervals_s: Sequence[int]) -> None:
    def restarting(group: Group) -> None:
        hung(group)
        if group.second in restarts_s:
            group.member = f"a{group.second}"

    assert Group().run(restarting, intervals_s, until_s=BREAKS_S + 200).last.is_restarting == is_restarting


def test_a_crash_loop_whose_members_are_missed_is_not_called_stopped_for_certain() -> None:
    def crashing(group: Group) -> None:
        hung(group)
        if group.second >= BREAKS_S:
            is_seen = group.second % 20 < 10 and group.second < BREAKS_S + 120
            group.member = f"a{group.second // 20}" if is_seen else ""

    group = Group().run(crashing, (4,), until_s=BREAKS_S + 600)
    assert verdict_of(group.last) == "stopped?"
    assert "stopped" not in group.verdicts


@every_interval
def test_offsets_that_move_backward_are_reported_for_a_while(intervals_s: Sequence[int]) -> None:
    group = Group().run(rewound, intervals_s, until_s=BREAKS_S + 100)
    assert group.last.rewind is not None
    assert group.last.rewind.new_offset < group.last.rewind.old_offset
    assert group.run(rewound, intervals_s, until_s=1_500).last.rewind is None
    assert group.verdicts == ["ok"]


@every_interval
def test_an_old_record_gives_an_uncertain_first_answer(intervals_s: Sequence[int]) -> None:
    group = with_old_records(600).run(lambda group: group.write(1), intervals_s)
    assert group.verdicts == ["stuck?"]
    assert group.last.since_ms == START_MS - 600_000


@every_interval
def test_a_record_that_is_older_than_any_commit_interval_makes_a_stall_certain(intervals_s: Sequence[int]) -> None:
    assert with_old_records(86_400).run(lambda group: group.write(1), intervals_s).verdicts == ["stuck?", "stuck"]


@pytest.mark.exhaustive
@pytest.mark.parametrize("attached_s", range(315, 600, 60))
def test_a_sink_that_commits_every_five_minutes_is_never_certainly_stuck(attached_s: int) -> None:
    def archiving(group: Group) -> None:
        group.work(commit_s=300)
        group.write(1)

    group = Group()
    while group.second < attached_s:
        archiving(group)
        group.second += 1
    assert "stuck" not in group.run(archiving, (5,), until_s=1_800).verdicts
    assert group.last == GroupStatus()


@pytest.mark.parametrize(("odd_offset", "verdicts"), [(0, ["ok", "stuck"]), (5, ["ok", "stuck?"])])
def test_the_partition_with_an_unusual_record_is_named(odd_offset: int, verdicts: list[str]) -> None:
    group = Group(odd=Position("orders", 1, odd_offset))
    group.write(10)
    assert group.run(lambda group: None, (4,), until_s=100).verdicts == verdicts
    assert (group.last.partition, group.last.record.odd_offset) == (1, odd_offset)


@pytest.mark.parametrize(("committed", "verdicts"), [(10, ["ok", "waiting"]), (9, ["ok", "waiting"]), (12, ["ok"])])
def test_an_open_transaction_blocks_a_group_at_the_last_stable_offset(committed: int, verdicts: list[str]) -> None:
    """Offset 9 holds the marker of an earlier transaction. A group that is at offset 12 reads uncommitted records."""
    group = Group(committed=[committed, 10], open_from=10)
    group.write(10)
    group.logs[0][9] = None
    assert group.run(lambda group: group.logs[0].append(group.now_ms), (4,), until_s=60).verdicts == verdicts


def test_a_short_transaction_blocks_nobody() -> None:
    def transacting(group: Group) -> None:
        if group.second % 10 == 0:
            group.open_from = len(group.logs[0])
            group.committed = [group.open_from, 0]
        group.logs[0].append(group.now_ms)

    assert Group().run(transacting, (4,), until_s=120).verdicts == ["ok"]


@pytest.mark.parametrize(("arrivals", "verdicts"), [(1, ["ok", "stuck?"]), (0, ["ok"])])
def test_a_member_without_a_committed_offset_is_doubted_once_new_records_wait(arrivals: int, verdicts: list[str]) -> None:
    group = Group(committed=[None, None])
    group.write(50)
    assert group.run(lambda group: group.write(arrivals), (4,), until_s=600).verdicts == verdicts


def test_a_first_commit_below_the_end_of_the_log_is_not_a_rewind() -> None:
    group = Group(committed=[None, None], second=1)
    group.write(500)
    assert group.run(lambda group: group.work(rate=5), (4,), until_s=30).verdicts == ["ok"]
    assert group.last.rewind is None


@every_interval
def test_a_group_that_was_gone_before_the_first_look_stays_uncertain(intervals_s: Sequence[int]) -> None:
    assert with_old_records(600, member="").run(lambda group: group.write(1), intervals_s).verdicts == ["stopped?"]


def test_old_timestamps_are_forgiven_after_the_first_commit() -> None:
    group = with_old_records(600)
    group.second = 1
    assert group.run(healthy, (10,), until_s=11).verdicts == ["stuck?", "ok"]


@every_interval
def test_a_healthy_group_needs_hardly_any_lookups(intervals_s: Sequence[int]) -> None:
    assert Group().run(healthy, intervals_s).lookups <= 1


def test_offsets_that_may_not_be_read_stay_uncertain_unless_the_log_grows() -> None:
    group = Group(is_denied=True).run(healthy, (10,), until_s=100)
    group.work(commit_s=1)
    group.write(50)
    assert verdict_of(group.run(lambda group: None, (10,), until_s=400).last) == "stuck?"
    assert verdict_of(group.run(lambda group: group.write(1), (10,), until_s=500).last) == "stuck"


def test_a_verdict_without_fresh_samples_becomes_uncertain_and_goes_with_its_group() -> None:
    group = Group().run(hung, (10,))
    group.watch.expire({"billing"}, group.now_ms + STALE_MS)
    assert verdict_of(group.last) == "stuck?"
    group.watch.expire((), group.now_ms + STALE_MS)
    assert group.watch.take_changes() == {"billing": None}


@every_interval
def test_a_dead_group_stays_marked_after_its_offsets_are_moved_a_little(intervals_s: Sequence[int]) -> None:
    def moved(group: Group) -> None:
        if group.second == 900:
            group.done = [offset + 100 for offset in group.done]
        dead(group)

    assert verdict_of(Group().run(moved, intervals_s).last) == "stopped?"


def test_a_long_sleep_is_not_taken_for_the_usual_time_between_commits() -> None:
    group = Group().run(healthy, (4,), until_s=100)
    group.second += 3_600
    group.work(commit_s=1)
    group.run(healthy, (4,), until_s=group.second + 20)
    assert verdict_of(group.run(hung, (4,), until_s=group.second + 300).last) == "stuck"


def test_the_members_of_an_unsettled_group_are_read_often_but_not_with_every_sample() -> None:
    group = Group(members_interval_s=1_000, reads_wanted_members=True, state="PreparingRebalance")
    reads_ms = set()
    for second in range(0, 60, 4):
        reads_ms.add(group.run(lambda group: group.write(1), (4,), until_s=second).members_ms)
        group.second += 3
    assert len(reads_ms) == 5


def overtaken(group: Group) -> None:
    """Whenever its next record has been deleted, it continues at the start of the log."""
    group.write(10)
    group.done = [max(done, len(log) - group.kept) for done, log in zip(group.done, group.logs, strict=True)]
    group.work(rate=4)


@pytest.mark.parametrize("intervals_s", [(4,), (10,), (18,)], ids=str)
def test_a_group_that_retention_overtakes_stays_behind_although_its_lag_is_constant(intervals_s: Sequence[int]) -> None:
    group = Group(kept=1_000).run(overtaken, intervals_s)
    assert {status.status for second, status in group.statuses.items() if second > 400} == {"falling-behind"}
    assert group.last.is_overtaken


@pytest.mark.parametrize("read_s", [1, 5, 10])
def test_that_holds_whenever_the_log_start_is_read(read_s: int) -> None:
    def with_whole_segments(group: Group) -> None:
        group.kept = 1_000 + 10 * (group.second % 4)
        overtaken(group)

    group = Group(start_read_s=[read_s]).run(with_whole_segments, (10,))
    assert {status.status for second, status in group.statuses.items() if second > 400} == {"falling-behind"}


def test_an_overtaken_group_is_ok_once_it_has_caught_up() -> None:
    group = Group(kept=1_000).run(overtaken, (10,), until_s=600).run(healthy, (10,))
    assert group.certainly_ok_after(800) == {True}


def test_retention_behind_a_healthy_group_is_no_problem() -> None:
    assert Group(kept=100).run(healthy, (10,)).verdicts == ["ok"]
