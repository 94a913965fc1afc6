"""Faults for the ledger checker. Each function injects a fault while the producers are writing, and returns once the fault has ended."""

import time
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import dataclass
from random import Random
from typing import Any, Final

from kafkalab import Lab, PartitionSnapshot, RequestRejected
from tests.support.waiting import wait_for

REQUEST_FAULTS: Final[Mapping[str, tuple[Mapping[str, Any], ...]]] = {
    "lost answer": ({"drop": "response"},),
    "closed connection": ({"close": True, "after_work": True}, {"close": True, "after_work": True}, {"close": True}),
    "error after the append": (
        {"error": "REQUEST_TIMED_OUT", "after_work": True},
        {"error": "NOT_ENOUGH_REPLICAS_AFTER_APPEND", "after_work": True},
        {"error": "NOT_LEADER_OR_FOLLOWER", "after_work": True},
    ),
}
"""Rule effects for Produce requests. One is chosen at random."""


@dataclass
class Target:
    """A partition with two replicas."""

    lab: Lab
    topic: str
    partition: int
    random: Random
    writing: Callable[[], AbstractContextManager[None]] = nullcontext
    """Makes the producers write, unless they already write continuously."""

    def state(self) -> PartitionSnapshot:
        return self.lab.describe().partition(self.topic, self.partition)

    def roles(self) -> tuple[int, int]:
        """The leader and the follower."""
        state = wait_for(lambda: state if (state := self.state()).leader >= 0 else None, "a leader")
        return state.leader, next(node_id for node_id in state.replicas if node_id != state.leader)

    def await_writes(self) -> None:
        """Wait until more records are written or the partition has no leader. On a busy machine, the leader's session can expire even
        without an injected fault.
        """

        def end_offset() -> int:
            return max(self.state().log_end_offsets.values(), default=0)

        before = end_offset()
        with self.writing():
            wait_for(lambda: end_offset() > before or self.state().leader < 0, "more records")

    def await_successor(self, leader: int) -> None:
        wait_for(lambda: self.state().leader != leader, f"the end of broker {leader}'s leadership")

    def maybe_lag(self) -> tuple[int, int]:
        """Return the leader and the follower. Half of the time, make the follower lag as it would on a real network."""
        leader, follower = self.roles()
        if self.random.random() < 0.5:
            self.lab.delay(leader, follower, 200, one_way=True)
            self.await_writes()
        return leader, follower


def kill(target: Target) -> None:
    leader, _ = target.maybe_lag()
    target.lab.kill(leader)
    target.lab.heal()
    target.lab.restart(leader)


def power_loss(target: Target) -> None:
    leader, _ = target.maybe_lag()
    target.lab.power_loss(leader, torn_tail=target.random.choice((0, 30, 1000)))
    target.lab.heal()
    target.lab.restart(leader)


def controlled_stop(target: Target) -> None:
    leader, _ = target.maybe_lag()
    target.lab.stop(leader)
    target.lab.heal()
    target.lab.restart(leader)


def isolation(target: Target) -> None:
    """Isolate the leader. It still receives client requests, but its responses are sometimes dropped."""
    leader, _ = target.roles()
    target.lab.isolate(leader)
    if target.random.random() < 0.3:
        target.lab.cut(leader, "clients")
    target.await_successor(leader)
    target.lab.heal()


def pause(target: Target) -> None:
    """Pause the leader for one of three durations: shorter than the client timeout, longer than the client timeout, or longer than the
    broker session timeout.
    """
    leader, _ = target.roles()
    target.lab.pause(leader)
    time.sleep(target.random.uniform(0.1, 1.3))
    target.lab.resume(leader)


def unclean_election(target: Target) -> None:
    lab = target.lab
    leader, follower = target.roles()
    lab.stop(follower)
    target.await_writes()
    lab.stop(leader)
    lab.restart(follower)

    def elect() -> bool:
        with suppress(RequestRejected):
            lab.elect_leaders(target.topic, target.partition, unclean=True)
        return target.state().leader == follower

    wait_for(elect, "the unclean election")
    lab.restart(leader)


NODE_FAULTS: Final[Mapping[str, Callable[[Target], None]]] = {
    fault.__name__.replace("_", " "): fault for fault in (kill, power_loss, controlled_stop, isolation, pause, unclean_election)
}
