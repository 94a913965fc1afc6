"""The state of a share group's in-flight records, as reported by the partition leader (KIP-932)."""

from dataclasses import dataclass
from typing import Final, Literal, NamedTuple

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime

RANGES_REPORTED_MAX: Final = 256
"""The maximum number of in-flight offset ranges reported per share-partition.

If there are too many ranges, only the earliest are reported. These are the ranges that prevent the start offset from advancing.
"""
SETBACKS_REPORTED_MAX: Final = 16
GIVEN_UP_RANGES_MAX: Final = 128

DeliveryStateName = Literal["available", "acquired", "acknowledged", "archiving", "archived"]
SetbackCause = Literal["released", "rejected", "expired", "closed"]
"""The reason a delivery failed.

``expired`` means that the acquisition lock timed out. ``closed`` means that the lock holder's share session ended.
"""


class InFlightKey(NamedTuple):
    """The telemetry key for a share-partition's in-flight state.

    Two brokers can report the same partition if a former leader is isolated. In that case, readers use the state with the highest leader
    epoch.
    """

    node_id: int
    group_id: str
    topic: str
    partition: int
    kind: str = "in flight"

    @staticmethod
    def spec() -> KeySpec[InFlightLevel]:
        return KeySpec(InFlightLevel, Lifetime.NODE)


class RangeInFlight(NamedTuple):
    """A range of consecutive offsets that have the same state, lock holder and delivery count."""

    first_offset: int
    last_offset: int
    state: DeliveryStateName
    delivery_count: int
    member_id: str = ""  # the member that holds the acquisition lock; set only while the records are acquired
    client_id: str = ""
    lock_ends_ms: int = -1  # when the acquisition lock expires, according to the leader's wall clock


class Setback(NamedTuple):
    """A delivery attempt in which the consumer did not accept the records."""

    at_ms: int
    first_offset: int
    last_offset: int
    cause: SetbackCause
    delivery_count: int
    client_id: str
    is_final: bool  # True if the records will not be redelivered, because they were rejected or reached the delivery limit


class DeliveryCounts(NamedTuple):
    """The number of offsets with each delivery outcome, counted since the leader loaded the share-partition."""

    acquired: int = 0
    accepted: int = 0
    released: int = 0
    rejected: int = 0
    expired: int = 0
    late: int = 0  # records that a member acknowledged without holding the lock, usually because the lock had expired
    exhausted: int = 0  # records that were archived after reaching the delivery limit
    dead_lettered: int = 0


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class InFlightLevel(ByFields):
    """A share group's progress in a partition. It is not reported until the group has fetched from the partition in the current leader
    epoch.
    """

    leader_epoch: int
    start_offset: int  # all records below this offset have been acknowledged or archived
    end_offset: int  # no record at or above this offset has been delivered
    lock_duration_ms: int
    delivery_limit: int
    ranges: tuple[RangeInFlight, ...] = ()  # sorted by offset; offsets between the ranges have never been delivered
    omitted: int = 0  # the number of ranges omitted because of RANGES_REPORTED_MAX
    counts: DeliveryCounts = DeliveryCounts()  # noqa: RUF009
    setbacks: tuple[Setback, ...] = ()  # the latest failed deliveries, newest last
    dead_letter_topic: str = ""
    dead_letter_error: str = ""  # why the last write to the dead-letter topic failed
    given_up: tuple[Setback, ...] = ()  # the most recent records that could not be delivered and will not be retried
    outcomes_from: int = -1  # ``given_up`` is complete from this offset onwards; -1 if not reported
    has_complete_counts: bool = False  # True if the group had no earlier state for this partition, so the counts cover all deliveries

    def count(self, *states: DeliveryStateName) -> int:
        """Return the number of reported offsets that are in any of the given states."""
        return sum(span.last_offset + 1 - span.first_offset for span in self.ranges if span.state in states)
