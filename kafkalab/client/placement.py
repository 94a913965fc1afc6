"""Plans partition reassignments that balance the replicas with little data movement."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from kafkalab.client.errors import ClientError
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition

Plan = Mapping[TopicPartition, Sequence[int]]
"""The ids of the brokers that host each partition's replicas, with the preferred leader first."""


def balance(current: Plan, racks: Mapping[int, str | None], replication_factor: int | None = None) -> dict[TopicPartition, tuple[int, ...]]:
    """Return new replica lists for the partitions that need to change.

    The goals, in order of priority, are to spread each partition across racks, to balance replicas across brokers, and to balance leaders
    across brokers.

    :param racks: maps each usable broker to its rack. Replicas are moved off any broker that is not listed.
    :param replication_factor: the new replication factor, or None to keep each partition's current factor.
    """
    # Sort by partition number first, so that the moves are spread across topics.
    order = sorted(current, key=lambda partition: (partition.partition, partition.topic))
    plan = {partition: [broker for broker in current[partition] if broker in racks] for partition in order}
    spread = Spread(list(plan.values()), racks, racks.keys())
    for partition, replicas in plan.items():
        wanted = len(current[partition]) if replication_factor is None else replication_factor
        if not 1 <= wanted <= len(racks):
            text = translatable(
                "Cannot place {replicas} replicas on {brokers} brokers. Change the replication factor or the number of brokers."
            )
            raise ClientError(text.format(replicas=wanted, brokers=len(racks)))
        spread.resize(replicas, wanted)
    spread.even_out_replicas()
    spread.even_out_leaders()
    return {partition: tuple(replicas) for partition, replicas in sorted(plan.items()) if replicas != list(current[partition])}


class Spread:
    """Balances replicas across brokers and racks by modifying replica lists in place.

    :param usable: the brokers that replicas may be assigned to.
    """

    def __init__(self, partitions: list[list[int]], racks: Mapping[int, str | None], usable: Collection[int]) -> None:
        self._partitions = partitions
        self._racks = racks
        self._usable = usable
        self._load = Counter(broker for replicas in partitions for broker in replicas)

    def replace(self, replicas: list[int], broker: int) -> None:
        """Replace a broker in a replica list with the best candidate among the eligible brokers."""
        place = replicas.index(broker)
        self._remove(replicas, broker)
        self._add(replicas, place)

    def resize(self, replicas: list[int], wanted: int) -> None:
        """Resize a replica list. To shrink it, remove the brokers with the highest placement cost. To grow it, add the brokers with the
        lowest cost.
        """
        while len(replicas) > wanted:
            self._remove(replicas, max(reversed(replicas), key=lambda candidate: self._cost(candidate, replicas)))
        while len(replicas) < wanted:
            self._add(replicas, len(replicas))

    def even_out_replicas(self) -> None:
        """Keep moving replicas until the placement can no longer be improved."""
        while sum(map(self._improve, self._partitions)):
            pass

    def even_out_leaders(self) -> None:
        """Reorder the replica lists to balance preferred leaders across brokers."""
        leads = Counter(replicas[0] for replicas in self._partitions)
        has_changed = True
        while has_changed:
            has_changed = False
            for replicas in self._partitions:
                idlest = min(replicas, key=leads.__getitem__)
                if leads[idlest] + 1 < leads[replicas[0]]:
                    leads.update({idlest: 1, replicas[0]: -1})
                    replicas.insert(0, replicas.pop(replicas.index(idlest)))
                    has_changed = True

    def _improve(self, replicas: list[int]) -> bool:
        """Move one of a partition's replicas to another broker if that improves the placement.

        If several moves are equally good, move the last replica in the list, so that the preferred leader stays the same.
        """
        for broker in sorted(replicas, key=lambda candidate: (self._cost(candidate, replicas), replicas.index(candidate)), reverse=True):
            others = [replica for replica in replicas if replica != broker]
            self._load[broker] -= 1
            best = min(broker, self._best(others), key=lambda candidate: self._cost(candidate, others))
            self._load[best] += 1
            if best != broker:
                replicas[replicas.index(broker)] = best
                return True
        return False

    def _cost(self, broker: int, replicas: Sequence[int]) -> tuple[int, int]:
        rack = self._racks[broker]
        return 0 if rack is None else sum(self._racks.get(replica) == rack for replica in replicas if replica != broker), self._load[broker]

    def _best(self, replicas: Sequence[int]) -> int:
        return min(
            (broker for broker in self._usable if broker not in replicas),
            key=lambda candidate: (self._cost(candidate, replicas), candidate),
        )

    def _add(self, replicas: list[int], place: int) -> None:
        replicas.insert(place, self._best(replicas))
        self._load[replicas[place]] += 1

    def _remove(self, replicas: list[int], broker: int) -> None:
        replicas.remove(broker)
        self._load[broker] -= 1
