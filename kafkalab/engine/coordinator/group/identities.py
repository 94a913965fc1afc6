"""Tracks which client application each group member belongs to. Kafka's group records have no field for this information, so it is kept in
memory.
"""

from collections import OrderedDict
from typing import Final

from kafkalab.engine.telemetry.identity import UNIDENTIFIED, ClientIdentity

MEMBERS_MAX: Final = 4_096


class MemberIdentities:
    """A bounded cache that maps each group member in a shard to its client application and instance.

    An entry may be evicted, or lost when the coordinator changes. The member's next heartbeat restores it.
    """

    def __init__(self) -> None:
        # Key by a hash of (group id, member id) to bound memory use, because clients can send very long ids.
        self._identities: OrderedDict[int, ClientIdentity] = OrderedDict()

    def add(self, group_id: str, member_id: str, identity: ClientIdentity) -> bool:
        """Store a member's client identity. Return whether the identity has changed."""
        key = hash((group_id, member_id))
        previous = self._identities.pop(key, UNIDENTIFIED)
        self._identities[key] = identity
        if len(self._identities) > MEMBERS_MAX:
            self._identities.popitem(last=False)
        return identity != previous

    def remove(self, group_id: str, member_id: str) -> None:
        """Drop the identity of a member that is gone."""
        self._identities.pop(hash((group_id, member_id)), None)

    def of(self, group_id: str, member_id: str) -> ClientIdentity:
        """Return a member's client identity. The identity is empty if the member has not contacted this coordinator yet."""
        return self._identities.get(hash((group_id, member_id)), UNIDENTIFIED)
