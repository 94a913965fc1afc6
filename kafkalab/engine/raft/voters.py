"""The quorum's voters, each identified by node id and directory id (KIP-853).

The directory id reveals when a node's disk has been replaced. Static voters have no directory id and are identified by node id alone. Voter
sets are immutable, so each change creates a new set.
"""

import uuid
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from types import MappingProxyType
from typing import Final, NamedTuple, Self

from kafkalab.engine.common.ids import ZERO_UUID, uuid_to_text

Address = tuple[str, int]
KRAFT_VERSION_MIN: Final = 0
KRAFT_VERSION_MAX: Final = 1
"""The highest supported kraft.version. Version 1 stores the voters in the log and allows them to change."""


class VoterKey(NamedTuple):
    """Identifies a quorum member by its node id and its metadata log directory id (None if unknown)."""

    id: int
    directory_id: uuid.UUID | None = None

    @classmethod
    def of(cls, node_id: int, directory_id: uuid.UUID | None) -> Self:
        """Build a key from request or record fields. The zero UUID means that there is no directory id."""
        return cls(node_id, None if directory_id == ZERO_UUID else directory_id)

    def __str__(self) -> str:
        directory = "<undefined>" if self.directory_id is None else uuid_to_text(self.directory_id)
        return f"ReplicaKey(id={self.id}, directoryId={directory})"


@dataclass(frozen=True, slots=True, kw_only=True)
class Voter:
    """A voter, including its listeners and the kraft.version levels that it supports."""

    key: VoterKey
    endpoints: Mapping[str, Address] = field(default_factory=dict)
    """The voter's addresses, keyed by listener name. Other members connect to the first listener."""
    min_version: int = KRAFT_VERSION_MIN
    max_version: int = KRAFT_VERSION_MIN

    def is_voter(self, key: VoterKey) -> bool:
        """Whether the key identifies this voter. A voter without a directory id matches on node id alone."""
        if key.id != self.key.id:
            return False
        return self.key.directory_id is None or self.key.directory_id == key.directory_id

    def supports(self, kraft_version: int) -> bool:
        return self.min_version <= kraft_version <= self.max_version


class VoterSet:
    """An immutable set of voters, at most one for each node id."""

    __slots__ = ("_voters", "ids")

    def __init__(self, voters: Iterable[Voter] = ()) -> None:
        self._voters: Final = {voter.key.id: voter for voter in sorted(voters, key=lambda voter: voter.key.id)}
        self.ids: Final = frozenset(self._voters)

    @classmethod
    def static(cls, addresses: Mapping[int, Address], listener_name: str) -> Self:
        """The voters in ``controller.quorum.voters``."""
        return cls(Voter(key=VoterKey(node_id), endpoints={listener_name: address}) for node_id, address in addresses.items())

    def __len__(self) -> int:
        return len(self._voters)

    def __iter__(self) -> Iterator[Voter]:
        return iter(self._voters.values())

    def __contains__(self, node_id: object) -> bool:
        return node_id in self._voters

    def __eq__(self, other: object) -> bool:
        return isinstance(other, VoterSet) and self._voters == other._voters

    def __hash__(self) -> int:
        return hash(self.ids)

    def __str__(self) -> str:
        return f"[{', '.join(str(voter.key) for voter in self)}]"

    def get(self, node_id: int) -> Voter | None:
        return self._voters.get(node_id)

    def is_voter(self, key: VoterKey) -> bool:
        """Whether the key identifies a voter."""
        voter = self._voters.get(key.id)
        return voter is not None and voter.is_voter(key)

    def address(self, node_id: int, listener_name: str) -> Address | None:
        """Return a voter's address for the given listener, or None if there is no such address."""
        voter = self._voters.get(node_id)
        return None if voter is None else voter.endpoints.get(listener_name)

    def addresses(self, listener_name: str) -> Mapping[int, Address]:
        """Return each voter's address for the given listener, omitting voters that do not have that listener."""
        return MappingProxyType({voter.key.id: voter.endpoints[listener_name] for voter in self if listener_name in voter.endpoints})

    def with_voter(self, voter: Voter) -> VoterSet | None:
        """Return a new set with the voter added, or None if its node id is already present."""
        return None if voter.key.id in self._voters else VoterSet((*self, voter))

    def without_voter(self, key: VoterKey) -> VoterSet | None:
        """Return a new set with the voter removed, or None if the voter is absent or is the only voter."""
        voter = self._voters.get(key.id)
        if voter is None or voter.key != key or len(self) == 1:
            return None
        return VoterSet(other for other in self if other is not voter)

    def with_changed(self, voter: Voter, *, ignore_directory: bool = False) -> VoterSet | None:
        """Return a new set with the voter's entry updated, or None if the voter is absent."""
        old = self._voters.get(voter.key.id)
        if old is None or not (ignore_directory or old.is_voter(voter.key)):
            return None
        return VoterSet((*(other for other in self if other is not old), voter))

    def needs_change(self, voter: Voter) -> bool:
        """Whether the set has an entry for ``voter`` that needs updating."""
        old = self._voters.get(voter.key.id)
        return old is not None and old.is_voter(voter.key) and old != voter
