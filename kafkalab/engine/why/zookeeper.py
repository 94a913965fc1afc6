"""The recorded steps by which one broker followed another as the controller."""

from __future__ import annotations

from math import inf
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.zookeeper import ControllerElectionStepped, ZkSessionEnded
from kafkalab.engine.why.history import EventHistory

_RACE_MS: Final = 1_000.0
"""A broker that tries later than this after the winner was not in the race: it has just started."""


class Succession(NamedTuple):
    """A step is None if it has not happened yet, or was not needed: a client can delete ``/controller`` while its session lasts."""

    former: ControllerElectionStepped | None  # how the last controller had won
    ended: ZkSessionEnded | None
    vacant: ControllerElectionStepped | None
    won: ControllerElectionStepped | None
    lost: list[ControllerElectionStepped]
    read: ControllerElectionStepped | None
    pushed: ControllerElectionStepped | None


def succession(history: EventHistory, former_epoch: int) -> Succession:
    """The steps from the controller of an epoch to the next one."""
    steps = history.find(ControllerElectionStepped)
    wins = [one for one in steps if one.step == "won"]
    former = next((one for one in reversed(wins) if one.controller_epoch <= former_epoch), None)
    won, later = [*(one for one in wins if one.controller_epoch > former_epoch), None, None][:2]
    since_ms, won_ms = -inf if former is None else former.at_ms, inf if won is None else won.at_ms
    until_ms = inf if later is None else later.at_ms
    vacant = next((one for one in steps if one.step == "vacant" and since_ms < one.at_ms <= won_ms), None)
    of_winner = {one.step: one for one in steps if won is not None and one.controller_epoch == won.controller_epoch}
    # Each server stamps a commit by itself, so a watch may fire before the leader reports the end of the session.
    ends = history.find(ZkSessionEnded, since_ms, until_ms, lambda one: "/controller" in one.ephemerals)
    ended = next((one for one in ends if won is None or one.broker_id != won.node_id or one.at_ms <= won_ms), None)
    raced_ms = won_ms if vacant is None else vacant.at_ms
    lost = [one for one in steps if one.step == "lost" and won is not None and one.winner_id == won.node_id]
    lost = [one for one in lost if raced_ms <= one.at_ms <= min(until_ms, won_ms + _RACE_MS)]
    return Succession(former, ended, vacant, won, lost, of_winner.get("read"), of_winner.get("pushed"))
