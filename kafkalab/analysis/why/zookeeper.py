"""Reconstructs a controller failover in ZooKeeper mode from recorded events."""

from math import inf
from typing import Final, NamedTuple

from kafkalab.analysis.why.history import EventHistory
from kafkalab.engine.telemetry.zookeeper import ControllerElectionStepped, ZkSessionEnded

_RACE_MS: Final = 1_000.0
"""The maximum duration of a controller election. If a broker tries to become the controller after this period, it is assumed to have just
started and is not counted as a candidate.
"""


class Succession(NamedTuple):
    """The steps of a controller failover.

    A step is None if it has not happened yet or was skipped. For example, if a client deletes ``/controller`` directly, the failover
    happens without the old controller's ZooKeeper session ending.
    """

    former: ControllerElectionStepped | None  # The event in which the previous controller was elected
    ended: ZkSessionEnded | None
    vacant: ControllerElectionStepped | None
    won: ControllerElectionStepped | None
    lost: list[ControllerElectionStepped]
    read: ControllerElectionStepped | None
    pushed: ControllerElectionStepped | None


def succession(history: EventHistory, former_epoch: int) -> Succession:
    """Return the steps in the controller failover that ended ``former_epoch``."""
    steps = history.find(ControllerElectionStepped)
    wins = [step for step in steps if step.step == "won"]
    former = next((win for win in reversed(wins) if win.controller_epoch <= former_epoch), None)
    won, later = [*(win for win in wins if win.controller_epoch > former_epoch), None, None][:2]
    since_ms, won_ms = -inf if former is None else former.at_ms, inf if won is None else won.at_ms
    until_ms = inf if later is None else later.at_ms
    vacant = next((step for step in steps if step.step == "vacant" and since_ms < step.at_ms <= won_ms), None)
    of_winner = {event.step: event for event in steps if won is not None and event.controller_epoch == won.controller_epoch}
    # Allow the watch event to have an earlier timestamp than the end of the session. Each ZooKeeper server timestamps a commit
    # independently, so a watch may fire before the leader reports that the session has ended.
    ends = history.find(ZkSessionEnded, since_ms, until_ms, lambda event: "/controller" in event.ephemerals)
    ended = next((end for end in ends if won is None or end.broker_id != won.node_id or end.at_ms <= won_ms), None)
    raced_ms = won_ms if vacant is None else vacant.at_ms
    lost = [step for step in steps if step.step == "lost" and won is not None and step.winner_id == won.node_id]
    lost = [step for step in lost if raced_ms <= step.at_ms <= min(until_ms, won_ms + _RACE_MS)]
    return Succession(former, ended, vacant, won, lost, of_winner.get("read"), of_winner.get("pushed"))
