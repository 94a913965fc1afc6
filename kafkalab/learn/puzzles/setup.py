"""What a puzzle starts with: the cluster's and the clients' configs, and the faults that the learner may cause."""

from dataclasses import dataclass
from enum import StrEnum
from typing import Final, NamedTuple

ACKS_ALL: Final = -1


class Budget(NamedTuple):
    """How often the learner may cause each fault."""

    drops: int = 0
    broker_kills: int = 0
    power_cuts: int = 0
    client_kills: int = 0


class OnFailure(StrEnum):
    """What the consumer does when a commit gets no response."""

    RETRY = "retry"
    REREAD = "reread"
    """Continue from the committed offset."""
    REFUND = "refund"
    """Cancel the bill, and continue from the committed offset."""


class ConsumerCode(NamedTuple):
    """How the consumer bills an order."""

    bills_first: bool = True
    skips_billed: bool = False
    on_failure: OnFailure = OnFailure.RETRY


@dataclass(frozen=True, slots=True, kw_only=True)
class Setup:
    """One partition with a replica on every broker, a producer, and possibly a consumer."""

    budget: Budget
    brokers: int = 1
    min_insync_replicas: int = 1
    allows_unclean_election: bool = False
    flushes_every_record: bool = False
    acks: int = ACKS_ALL
    retries: bool = True
    is_idempotent: bool = False
    in_flight_max: int = 5
    has_key: bool = False
    orders: int = 1
    has_earlier_order: bool = False
    """Whether the producer has already written order 0. A broker cannot check the sequence number of a producer's first batch."""
    consumer: ConsumerCode | None = None
    """With a consumer, the orders are written before the puzzle starts."""
    down_brokers: tuple[int, ...] = ()
    holds_copies: bool = False
    """Whether replication waits for the learner too."""
    can_restart_brokers: bool = True
