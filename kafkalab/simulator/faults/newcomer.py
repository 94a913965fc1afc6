"""Simulates a broker that joins a running cluster, takes over replicas, and is then decommissioned using the recommended procedure.

The broker starts with empty disks and receives replicas through reassignment. Decommissioning first moves all replicas off the broker, then
stops and unregisters it. The replicas must be moved first, because the controller would unregister the broker even if it still hosted some.

A stopped broker can still be assigned replicas until it is unregistered. This happens if a topic is created while too few other brokers are
unfenced. Those replicas are moved away as the final step, after the broker has been unregistered.
"""

from collections.abc import Callable, Sequence
from enum import Enum
from random import Random
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.metadata.image import PartitionRegistration
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.simulator.faults.nemesis import ASK_WITHIN_MS, REASSIGN_EXPECTED, TRY_AGAIN
from kafkalab.simulator.world.world import SimWorld

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import UnregisterBrokerResponse

NEWCOMER_ID: Final = 4
LOOK_MS: Final = 500.0
MOVES_MAX: Final = 6


class _Stage(Enum):
    AWAY = "away"
    HERE = "here"
    LEAVING = "leaving"
    STOPPING = "stopping"
    LEFT = "left, and still registered or named as a replica"


class Newcomer:
    """A temporary broker that joins the cluster and later leaves it.

    :param topics: the topics whose replicas the broker takes over.
    :param tell: called with a description of each step.
    """

    def __init__(self, world: SimWorld, topics: Sequence[str], tell: Callable[[str], None]) -> None:
        self._world = world
        self._topics = topics
        self._tell = tell
        self._founders = world.broker_ids
        self._stage = _Stage.AWAY
        self._is_over = False
        self._asking = 0

    @property
    def is_here(self) -> bool:
        """Whether the broker is currently part of the cluster."""
        return self._stage in (_Stage.HERE, _Stage.LEAVING)

    def come(self, rng: Random) -> Callable[[], None] | None:
        """Add the broker to the cluster and move some replicas to it.

        Returns a function that decommissions the broker, or None if the broker cannot join right now.
        """
        if self._stage is not _Stage.AWAY or NEWCOMER_ID in self._founders:
            return None
        self._stage = _Stage.HERE
        self._world.admit_broker(NEWCOMER_ID)
        self._repeat(lambda: self._move_replicas_here(rng))

        def leave() -> None:
            if self._stage is _Stage.HERE:
                self._stage = _Stage.LEAVING
                self._repeat(self._decommission_step)

        return leave

    def restart(self) -> None:
        """Restart the broker after it has been killed."""
        if self.is_here and not self._world.nodes[NEWCOMER_ID].is_alive:
            self._world.restart(NEWCOMER_ID)

    def finish(self) -> None:
        """Stop the cycle of adding and removing the broker. If the broker is currently in the cluster, it stays there."""
        self._is_over = True
        if self._stage in (_Stage.LEAVING, _Stage.STOPPING):
            self._stage = _Stage.HERE

    # --- what it does ----------------------------------------------------------------------------------

    def _repeat(self, step: Callable[[], bool]) -> None:
        """Repeat a step until it returns True."""

        def again() -> None:
            if not step():
                self._world.at(self._world.now_ms + LOOK_MS, again)

        again()

    def _move_replicas_here(self, rng: Random) -> bool:
        image = self._world.image()
        broker = None if image is None else image.brokers.get(NEWCOMER_ID)
        if self._is_over or self._stage is not _Stage.HERE:
            return True
        if image is None or broker is None or broker.fenced:
            return False
        topic = image.topics_by_name.get(rng.choice(list(self._topics)))
        if topic is not None:
            for index in rng.sample(sorted(topic.partitions), min(MOVES_MAX, len(topic.partitions))):
                replicas = list(topic.partitions[index].replicas)
                replicas[rng.randrange(len(replicas))] = NEWCOMER_ID
                self.ask_reassignment(topic.name, index, list(dict.fromkeys(replicas)))
        return True

    def _decommission_step(self) -> bool:
        """Perform one step of decommissioning the broker. Returns True when finished."""
        world = self._world
        if self._stage is _Stage.LEAVING:
            if not self._asking and not self._move_away() and world.nodes[NEWCOMER_ID].is_running:
                self._stage = _Stage.STOPPING
                world.stop(NEWCOMER_ID, wait=False)
        elif self._stage is _Stage.STOPPING:
            if not world.nodes[NEWCOMER_ID].is_alive:
                if self._replicas():
                    # A replica of a new topic was assigned to the broker while it was stopping.
                    self._stage = _Stage.LEAVING
                    world.restart(NEWCOMER_ID)
                else:
                    self._stage = _Stage.LEFT
                    world.dismiss_broker(NEWCOMER_ID)
                    self._unregister()
        return self._stage in (_Stage.AWAY, _Stage.HERE, _Stage.LEFT)

    def _replicas(self) -> list[tuple[str, int, PartitionRegistration]]:
        """Return the partitions that have, or will have, a replica on this broker."""
        image = self._world.image()
        return [
            (topic.name, index, registration)
            for topic in (() if image is None else image.topics_by_id.values())
            for index, registration in sorted(topic.partitions.items())
            if NEWCOMER_ID in registration.replicas
        ]

    def _move_away(self) -> int:
        """Request reassignments that move all replicas off this broker. Returns the number of replicas."""
        found = self._replicas()
        for name, index, registration in found:
            size = len(set(registration.replicas) - set(registration.adding_replicas)) or 1
            others = [replica for replica in registration.replicas if replica != NEWCOMER_ID]
            others += [node_id for node_id in self._founders if node_id not in others]
            self.ask_reassignment(name, index, others[: min(size, len(self._founders))])
        return len(found)

    def _unregister(self) -> None:
        if self._world.ensemble_ids:
            # In ZooKeeper mode, no request is needed, because a broker is unregistered when its session ends.
            self._repeat(self._move_remaining_replicas)
            return

        def answered(response: UnregisterBrokerResponse) -> bool:
            error = Errors(response.error_code)
            if error in (Errors.NONE, Errors.BROKER_ID_NOT_REGISTERED):
                self._tell(f"broker {NEWCOMER_ID} is unregistered")
                self._repeat(self._move_remaining_replicas)
                return True
            if error not in TRY_AGAIN:
                self._world.fail("unexpected refusal", f"UNREGISTER_BROKER: {error.name}")
            return False

        self._world.admin.request(ApiKey.UNREGISTER_BROKER, {"broker_id": NEWCOMER_ID}, answered, within_ms=600_000.0)

    def _move_remaining_replicas(self) -> bool:
        """Reassign any replicas that were placed on the broker after it had stopped. Returns True once the broker has no replicas left."""
        if self._asking or self._move_away():
            return False
        self._stage = _Stage.AWAY
        return True

    def ask_reassignment(self, topic: str, index: int, replicas: list[int]) -> None:
        """Request a partition reassignment, and fail the simulation if it returns an unexpected error."""
        self._asking += 1

        def settled() -> None:
            self._asking -= 1

        def answered(error: Errors) -> bool:
            if error in TRY_AGAIN:
                return False
            if error not in REASSIGN_EXPECTED:
                self._world.fail("unexpected refusal", f"ALTER_PARTITION_REASSIGNMENTS: {error.name}")
            settled()
            return True

        self._world.admin.reassign(topic, index, replicas, answered, within_ms=ASK_WITHIN_MS, on_given_up=settled)
