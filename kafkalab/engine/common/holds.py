"""The group members and producers whose timeouts a broker postpones, because their process is at a breakpoint. Kafka has no equivalent."""

from typing import Final, NamedTuple

HOLD_CHECK_MS: Final = 250
"""A timeout that is due, but held, is checked again after this long."""


class HeldMember(NamedTuple):
    group_id: str
    member_id: str


class HeldClients(NamedTuple):
    """The members and producers of the held processes. Unlike a process id, these ids are still known after a coordinator failover."""

    members: frozenset[HeldMember] = frozenset()
    producer_ids: frozenset[int] = frozenset()


class Holds:
    """What one broker holds. The cluster's host replaces ``clients``, and the cores only read it."""

    def __init__(self) -> None:
        self.clients = HeldClients()

    def has_member(self, group_id: str, member_id: str) -> bool:
        return HeldMember(group_id, member_id) in self.clients.members

    def has_producer(self, producer_id: int) -> bool:
        return producer_id in self.clients.producer_ids
