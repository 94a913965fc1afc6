"""Additional faults for ``--wide`` runs. Some are timed to trigger race conditions, and others are administrative operations on topics and
brokers.

Some bugs appear only when two events coincide. For example, a voter may die between sending its response and writing to disk. Similarly, a
partition may change while its leader's AlterPartition request is in flight. Such races rarely happen by chance, so these faults trigger
them deliberately.

This module uses its own random generator, so enabling its faults does not change the plan for the other faults.
"""

from collections.abc import Callable, Mapping, Sequence
from itertools import combinations
from random import Random
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.metadata.image import CONFIG_BROKER, CONFIG_TOPIC
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import Event, VoteAnswered
from kafkalab.simulator.checks.invariants import Invariants
from kafkalab.simulator.clients.member import SimMember
from kafkalab.simulator.faults.nemesis import TRY_AGAIN, Episode, Nemesis, beginnings
from kafkalab.simulator.faults.newcomer import NEWCOMER_ID, Newcomer
from kafkalab.simulator.faults.random_rules import random_rule
from kafkalab.simulator.world.node import SimNode
from kafkalab.simulator.world.world import SimWorld

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DeleteRecordsRequest, DeleteRecordsResponse

WIDE_KINDS: Final[Mapping[str, float]] = {
    "kill_voter": 1.0,
    "race_votes": 1.0,
    "race_isr": 1.0,
    "stall_member": 0.7,
    "outlive": 1.0,
    "delete_records": 1.0,
    "throttle": 0.7,
    "newcomer": 1.0,
    "kill_newcomer": 1.0,
    "rule": 3.0,
    "rule_for_nodes": 1.5,
}
"""The kinds of faults, with their relative frequencies."""

LOOK_MS: Final = 100.0
"""The polling interval for a fault that is waiting for its trigger condition."""
MAJORITY_WITHOUT_TWO: Final = 4
"""If a quorum has more than this many voters, it keeps a majority even after losing the leader and one other voter."""
SLOW_MS: Final = 400.0
MAJORITY_WITHOUT_ONE: Final = 3
"""The number of running voters needed for a contested election. Two are candidates, and they compete for the vote of the third. A quorum
larger than this still has enough voters after it loses its leader.
"""
BACK_TO_VOTE_MS: Final = 2_000.0
VOTES_LATE_MAX_MS: Final = 400.0
"""The maximum network delay to inject between quorum voters. Even with this delay in both directions, a vote response still reaches the
candidate in time.
"""
STALL_MIN_MS: Final = 9_000.0
STALL_MAX_MS: Final = 25_000.0
RATES: Final = (5_000, 20_000, 100_000)
"""Replication throttle rates in bytes per second. They exceed the write rate, so replicas eventually catch up."""


def plan_wide_faults(rng: Random, *, for_ms: float, kinds: Sequence[str] = ()) -> list[Episode]:
    """Schedule the faults defined in this module for one simulation run. The result is sorted by start time.

    :param kinds: the kinds to use; by default a random subset.
    """
    chosen = list(kinds) or [kind for kind in WIDE_KINDS if rng.random() < 0.5] or ["delete_records"]
    if "kill_newcomer" in chosen and "newcomer" not in chosen:
        chosen.append("newcomer")
    weights = [WIDE_KINDS[kind] * rng.uniform(0.3, 1.0) for kind in chosen]
    mean_gap_ms = rng.choice((3_000.0, 8_000.0, 15_000.0))
    episodes: list[Episode] = []
    for at_ms, kind in beginnings(rng, chosen, weights, mean_gap_ms=mean_gap_ms, for_ms=for_ms):
        lasting_ms = rng.uniform(STALL_MIN_MS, STALL_MAX_MS) if kind == "stall_member" else rng.uniform(3_000.0, 20_000.0)
        episodes.append(Episode(kind, round(at_ms, 3), round(lasting_ms, 3), (), float(rng.randrange(1 << 30))))
    return episodes


class WideNemesis(Nemesis):
    """A fault injector that adds this module's faults to the standard faults.

    :param short_lived: the topics from which records may be deleted.
    :param unclean: topics that allow unclean leader election.
    """

    def __init__(
        self,
        world: SimWorld,
        episodes: Sequence[Episode],
        topics: Sequence[str],
        tell: Callable[[str], None],
        *,
        invariants: Invariants,
        members: Sequence[SimMember] = (),
        short_lived: Sequence[str] = (),
        unclean: Sequence[str] = (),
    ) -> None:
        super().__init__(world, episodes, topics, tell)
        self._invariants = invariants
        self._members = members
        self._short_lived = short_lived
        self._unclean = unclean
        self._newcomer = Newcomer(world, topics, tell)
        self._throttles = 0

    def finish(self) -> None:
        """End all faults. This also resumes paused group members and removes replication throttles."""
        self._world.clear_rules()
        super().finish()
        self._newcomer.finish()
        for member in self._members:
            member.loop.resume()
        if self._throttles:
            self._throttle_all(None)

    def _when(self, is_time: Callable[[], bool], action: Callable[[], None], within_ms: float) -> None:
        """Run an action as soon as a condition holds, unless the timeout expires first."""
        world, due_ms = self._world, self._world.now_ms + within_ms

        def look() -> None:
            if self._is_over or world.now_ms >= due_ms:
                return
            if is_time():
                action()
            else:
                world.at(world.now_ms + LOOK_MS, look)

        look()

    def _partition(self, rng: Random, topics: Sequence[str]) -> tuple[str, int, Any] | None:
        """A random partition of a random topic."""
        image = self._world.image()
        topic = None if image is None or not topics else image.topics_by_name.get(rng.choice(topics))
        if topic is None:
            return None
        index = rng.choice(sorted(topic.partitions))
        return topic.name, index, topic.partitions[index]

    # --- requests --------------------------------------------------------------------------------------

    def _rule(self, episode: Episode) -> Callable[[], None]:
        rule = random_rule(Random(int(episode.amount)), self._topics, from_nodes=episode.kind == "rule_for_nodes")
        added = self._world.add_rule(**rule.arguments)
        return lambda: self._world.remove_rule(added.id)

    _rule_for_nodes = _rule

    # --- the quorum ------------------------------------------------------------------------------------

    def _are_all_voters_running(self, voters: frozenset[int]) -> bool:
        """Whether the voter set is non-empty, all voters are running, and none of them is also a broker."""
        world = self._world
        return bool(voters) and voters.isdisjoint(world.broker_ids) and all(world.nodes[voter_id].is_running for voter_id in voters)

    def _kill_voter(self, episode: Episode) -> Callable[[], None] | None:
        """Kill the quorum leader, then kill each voter right after it grants a vote. After restarting, the voters hold an election without
        the candidate that they voted for.

        In a five-voter quorum, one voter is isolated first so that it stays in the previous epoch. That voter can later become a candidate
        for an epoch in which the others have already voted.
        """
        world, rng = self._world, Random(int(episode.amount))
        leader, voters = world.active_controller(), world.voter_ids()
        if leader is None or not self._are_all_voters_running(voters):
            return None
        has_power = rng.random() < 0.5
        back_ms = rng.uniform(50.0, 1_000.0)
        outsider = rng.choice(sorted(voters - {leader})) if len(voters) > MAJORITY_WITHOUT_TWO else None
        ups = [self._down(leader)] if outsider is None else []
        end = _nothing if outsider is None else self._down(leader)
        elected: list[int] = []
        world.kill(leader)
        if outsider is not None:
            world.isolate(outsider)

        def heard(event: Event) -> None:
            if isinstance(event, VoteAnswered) and event.granted and not event.pre_vote and event.candidate_id != outsider:
                if not elected:
                    elected.append(event.candidate_id)
                    world.at(world.now_ms + back_ms, meet)
                world.at(world.now_ms, lambda: strike(event.node_id))

        def strike(voter_id: int) -> None:
            if self._is_over:
                return
            if has_power:
                world.kill(voter_id)
            else:
                world.power_loss(voter_id, torn_tail=None)
            ups.append(self._down(voter_id))
            world.isolate(elected[0])

        def meet() -> None:
            deaf()
            if not self._is_over:
                restart()
                if outsider is not None:
                    world.heal(outsider)
                    world.isolate(elected[0])

        def deaf() -> None:
            if heard in world.sink.watchers:
                world.sink.watchers.remove(heard)

        def restart() -> None:
            waiting, ups[:] = list(ups), []
            for up in waiting:
                up()

        def undo() -> None:
            deaf()
            for isolated_id in (*elected, *(() if outsider is None else (outsider,))):
                world.heal(isolated_id)
            restart()
            end()

        world.sink.watchers.append(heard)
        return undo

    def _race_votes(self, episode: Episode) -> Callable[[], None] | None:
        """Take down the leader while messages between voters are delayed, so that several voters become candidates concurrently."""
        world, rng = self._world, Random(int(episode.amount))
        leader, voters = world.active_controller(), world.voter_ids()
        if leader is None or not self._are_all_voters_running(voters):
            return None
        links = list(combinations(sorted(voters), 2))
        for voter_id, other in links:
            world.delay(voter_id, other, rng.uniform(0.0, VOTES_LATE_MAX_MS), one_way=True)
            world.delay(other, voter_id, rng.uniform(0.0, VOTES_LATE_MAX_MS), one_way=True)
        if len(voters) <= MAJORITY_WITHOUT_ONE:
            # With only three voters, restart the old leader quickly. The other two voters become candidates and compete for its vote.
            world.kill(leader)
            world.at(world.now_ms + rng.uniform(0.0, BACK_TO_VOTE_MS), self._down(leader))
            up = _nothing
        else:
            if rng.random() < 0.5:
                world.stop(leader, wait=False)
            else:
                world.kill(leader)
            up = self._down(leader)

        def undo() -> None:
            for voter_id, other in links:
                world.heal(voter_id, other)
            up()

        return undo

    # --- replication -----------------------------------------------------------------------------------

    def _race_isr(self, episode: Episode) -> Callable[[], None] | None:
        """Change a partition's state while an ISR expansion request from its leader is in flight."""
        world, rng = self._world, Random(int(episode.amount))
        found = self._partition(rng, self._topics)
        controller = world.active_controller()
        if found is None or controller is None or controller == found[2].leader:
            return None
        name, index, registration = found
        leader = registration.leader
        others = [replica for replica in registration.isr if replica != leader]
        if leader < 0 or not others:
            return None
        follower = rng.choice(others)
        watching: list[Callable[[SimNode], None]] = []

        def wishes(sim: SimNode) -> None:
            manager = None if sim.node_id != leader or sim.node is None else sim.node.replica_manager
            partition = None if manager is None else manager.partition((name, index))
            if partition is None or partition.isr.pending is None or partition.isr.pending.joining != follower:
                return
            unwatch()
            # Schedule the change as a separate event, so that it does not run while the node's code is executing.
            world.at(world.now_ms, change)

        def change() -> None:
            image = world.image()
            topic = None if image is None or self._is_over else image.topics_by_name.get(name)
            if topic is not None:
                self._request_reassignment(name, index, list(reversed(topic.partitions[index].replicas)))

        def unwatch() -> None:
            for check in watching:
                world.checks.remove(check)
            watching.clear()

        def let_in() -> None:
            world.delay(leader, controller, SLOW_MS, one_way=True)
            world.heal(leader, follower)
            world.checks.append(wishes)
            watching.append(wishes)

        def undo() -> None:
            unwatch()
            world.heal(leader, follower)
            world.heal(leader, controller)

        world.isolate(leader, follower)
        self._when(lambda: follower not in world.isr(name, index), let_in, episode.for_ms)
        return undo

    def _outlive(self, episode: Episode) -> Callable[[], None] | None:
        """Make a replica fall behind, then kill all in-sync replicas. The lagging replica becomes leader if unclean election is enabled."""
        world, rng = self._world, Random(int(episode.amount))
        found = self._partition(rng, self._unclean)
        if found is None or len(found[2].isr) < 2:
            return None
        name, index, registration = found
        straggler = rng.choice([replica for replica in registration.isr if replica != registration.leader] or list(registration.isr))
        ups: list[Callable[[], None]] = []

        def strike() -> None:
            isr = world.isr(name, index)
            if all(world.nodes[replica].is_alive and not self.is_protected(replica) for replica in isr):
                for broker_id in isr:
                    world.kill(broker_id)
                    ups.append(self._down(broker_id))
            world.heal(straggler)

        def undo() -> None:
            world.heal(straggler)
            for up in ups:
                up()

        for other in registration.replicas:
            if other != straggler:
                world.isolate(straggler, other)
        self._when(lambda: straggler not in world.isr(name, index), strike, episode.for_ms / 2)
        return undo

    # --- clients ---------------------------------------------------------------------------------------

    def _stall_member(self, episode: Episode) -> Callable[[], None] | None:
        """Pause a group member until the group rebalances without it."""
        running = [member for member in self._members if not member.loop.is_paused]
        if not running:
            return None
        member = Random(int(episode.amount)).choice(running)
        member.loop.pause()
        return member.loop.resume

    # --- administration --------------------------------------------------------------------------------

    def _request_reassignment(self, topic: str, index: int, replicas: list[int]) -> None:
        self._newcomer.ask_reassignment(topic, index, replicas)

    def _delete_records(self, episode: Episode) -> Callable[[], None] | None:
        world, rng = self._world, Random(int(episode.amount))
        found = self._partition(rng, self._short_lived)
        image = world.image()
        if found is None or image is None:
            return None
        name, index, _ = found
        offset = int(world.high_watermark(name, index) * rng.random())
        if offset <= 0:
            return None
        self._invariants.retention.may_delete(image.topics_by_name[name].topic_id, index, offset)

        def answered(response: DeleteRecordsResponse) -> bool:
            row = response.topics[0].partitions[0]
            error = Errors(row.error_code)
            if error is Errors.NONE and row.low_watermark < offset:
                world.fail(
                    "deleted too little",
                    f"{name}-{index}: records before {offset} were deleted, but a replica still starts at {row.low_watermark}",
                )
            # Some errors are expected, because a new leader does not know the high watermark yet.
            if error not in _DELETE_EXPECTED:
                world.fail("unexpected refusal", f"DELETE_RECORDS: {error.name}")
            return error is Errors.NONE

        body: DeleteRecordsRequest.Body = {
            "topics": [{"name": name, "partitions": [{"partition_index": index, "offset": offset}]}],
            "timeout": 10_000,
        }
        world.admin.request(ApiKey.DELETE_RECORDS, body, answered, within_ms=20_000.0)
        return _nothing

    def _throttle(self, episode: Episode) -> Callable[[], None]:
        rate = Random(int(episode.amount)).choice(RATES)
        self._throttles += 1
        self._throttle_all(rate)
        return lambda: self._throttle_all(None)

    def _throttle_all(self, rate: int | None) -> None:
        """Set the replication throttle for all replicas; None removes it."""
        admin = self._world.admin
        rates = {"leader.replication.throttled.rate": rate, "follower.replication.throttled.rate": rate}
        admin.alter_config(CONFIG_BROKER, "", rates)
        replicas = None if rate is None else "*"
        for topic in self._topics:
            config = {"leader.replication.throttled.replicas": replicas, "follower.replication.throttled.replicas": replicas}
            admin.alter_config(CONFIG_TOPIC, topic, config)

    # --- an additional broker -------------------------------------------------------------------------

    def _act(self, episode: Episode) -> Callable[[], None] | None:
        if episode.kind == "newcomer":
            return self._newcomer.come(Random(int(episode.amount)))
        return super()._act(episode)

    def _kill_newcomer(self, episode: Episode) -> Callable[[], None] | None:
        if not self._newcomer.is_here or self.is_protected(NEWCOMER_ID) or not self._world.nodes[NEWCOMER_ID].is_alive:
            return None
        self._world.kill(NEWCOMER_ID)
        return self._newcomer.restart


def _nothing() -> None:
    pass


_DELETE_EXPECTED: Final = TRY_AGAIN | {
    Errors.NONE,
    Errors.NOT_LEADER_OR_FOLLOWER,
    Errors.UNKNOWN_TOPIC_OR_PARTITION,
    Errors.OFFSET_OUT_OF_RANGE,
    Errors.KAFKA_STORAGE_ERROR,
}
