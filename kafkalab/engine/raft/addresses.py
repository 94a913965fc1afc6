"""Tracks the addresses of quorum members, and the nodes to contact while the leader is unknown.

Addresses come from three sources, which may disagree:

* The address that the leader announces.
* The voter set, which is stored in the log or, for static voters, in the config.
* The bootstrap servers, whose node ids are initially unknown.
"""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.engine.raft import messages
from kafkalab.engine.raft.voter_history import VoterHistory
from kafkalab.engine.raft.voters import Address, Voter

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import BeginQuorumEpochRequest

BOOTSTRAP_ID_FIRST: Final = -2
"""Bootstrap servers get negative ids until their real ones are known, as in Kafka."""


class AddressBook:
    """A quorum member's view of the other nodes' addresses."""

    def __init__(
        self,
        *,
        local: Voter,
        history: VoterHistory,
        listener_name: str,
        bootstrap_servers: Sequence[Address],
    ) -> None:
        self._local = local
        self._history = history
        self._listener_name = listener_name
        self._bootstrap = {BOOTSTRAP_ID_FIRST - index: address for index, address in enumerate(bootstrap_servers)}
        # The leader's announced address. It is stored separately because the voter set may not contain it yet.
        self._announced_leader: tuple[int, Address] | None = None
        # The address of the controller that is being added as a voter.
        self._joining: dict[int, Address] = {}

    def note_leader(self, leader_id: int, address: Address) -> None:
        """Store a leader's address, which was either announced by the leader or reported by another member."""
        self._announced_leader = (leader_id, address)

    def note_joining(self, node_id: int, address: Address) -> None:
        """Remember the address of a controller that is being added to the voter set."""
        self._joining = {node_id: address}

    def forget_joining(self) -> None:
        """Drop the address of the controller that was being added as a voter. Called when the voter change completes, whether or not it
        succeeded.
        """
        self._joining = {}

    def of(self, node_id: int, leader_id: int) -> Address | None:
        """Look up a member's address. The possible sources are the address announced by the current leader, the voter set and the bootstrap
        servers.
        """
        announced = self._announced_leader
        if announced is not None and announced[0] == node_id == leader_id:
            return announced[1]
        return self._voter_address(node_id) or self._joining.get(node_id) or self._bootstrap.get(node_id)

    def of_leader(self, leader_id: int) -> Address | None:
        """Return the leader's address, or None if it is unknown. If this member is the leader, return its own address."""
        if leader_id == self._local.key.id:
            return self._local_address or self._voter_address(leader_id)
        return self.of(leader_id, leader_id)

    def _voter_address(self, node_id: int) -> Address | None:
        return self._history.voters.address(node_id, self._listener_name)

    @property
    def _local_address(self) -> Address | None:
        return self._local.endpoints.get(self._listener_name)

    @property
    def other_voters(self) -> list[int]:
        """The ids of all voters except this member."""
        return [voter.key.id for voter in self._history.voters if voter.key.id != self._local.key.id]

    def nodes_to_ask(self) -> list[int]:
        """The nodes to ask for the current leader: the bootstrap servers and all other voters."""
        return [*(node_id for node_id, address in self._bootstrap.items() if address != self._local_address), *self.other_voters]

    def own_endpoints(self) -> list[BeginQuorumEpochRequest.LeaderEndpoint.Body]:
        """This member's listeners, in the format used in requests."""
        voter = self._history.voters.get(self._local.key.id)
        known = {} if voter is None else voter.endpoints
        return messages.listeners(self._local.endpoints or known)
