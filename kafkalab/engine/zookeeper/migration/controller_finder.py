"""Locates the active controller for a migrating broker.

The broker does not replicate the metadata log, so it cannot get the leader from Raft.
"""

from collections.abc import Callable, Collection
from typing import TYPE_CHECKING

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.messages import BodyT, DecodedT
from kafkalab.engine.protocol.network import Network

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor


class ControllerFinder:
    """Routes a migrating broker's controller requests to either a KRaft voter or the ZooKeeper-mode controller.

    The broker has to guess which voter is the quorum leader. If a request shows that the guess is wrong, the next voter is tried. A voter
    that sends metadata to this broker is assumed to be the leader.
    """

    def __init__(self, voters: Collection[int], *, to_voters: Network, to_brokers: Network, pushed_by: Callable[[], int]) -> None:
        self._voters = sorted(voters)
        self._to_voters = to_voters
        self._to_brokers = to_brokers
        self._pushed_by = pushed_by
        self._guess = self._voters[0]
        self._hint = -1

    @property
    def leader_id(self) -> int:
        """The id of the voter that is assumed to be the quorum leader. The next request is sent to this voter."""
        if (hint := self._pushed_by()) != self._hint:
            self._hint = hint
            self._guess = hint if hint in self._voters else self._guess
        return self._guess

    def send(
        self,
        node_id: int,
        api_key: Api[BodyT, DecodedT],
        body: BodyFor[BodyT],
        on_response: Callable[[DecodedT | None], None],
        *,
        timeout_ms: float,
        version: int | None = None,
    ) -> None:
        """Send a request. See :meth:`Network.send`."""

        def answered(response: DecodedT | None) -> None:
            if node_id == self._guess and (response is None or getattr(response, "error_code", None) == Errors.NOT_CONTROLLER):
                self._guess = self._voters[(self._voters.index(node_id) + 1) % len(self._voters)]
            on_response(response)

        network = self._to_voters if node_id in self._voters else self._to_brokers
        network.send(node_id, api_key, body, answered, timeout_ms=timeout_ms, version=version)
