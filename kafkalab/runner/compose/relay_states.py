"""Works out from the listings of a project's containers what the user has done to its relays.

``docker stop``, ``docker compose down`` and a replacement all begin by stopping a relay. Only what follows tells them apart, so a stop
counts once it has lasted.
"""

from collections.abc import Callable, Sequence
from typing import Final, Literal

from kafkalab.analysis.telemetry.runs import ENDED_FROM_OUTSIDE
from kafkalab.cluster.containers.docker.docker_cli import Container
from kafkalab.runner.compose.events import KILLED, Ending

STOPPED_S: Final = 1.0
"""``down`` removes a container within this time after its exit."""
REMOVED_S: Final = 5.0
"""``down`` goes on to the next container within this time."""
REPLACED_S: Final = 30.0
"""``up`` starts a new relay within this time after it has created the last container."""

NodeAction = Literal["start", "stop", "kill", "pause", "resume"]
RelayState = Literal["unused", "running", "changing", "stopped", "lost"]
"""``stopped`` is the user's wish. ``lost`` means that the relay has failed, or that the original image has taken its place."""


class RelayFollower:
    """Follows the containers of one replaced service."""

    def __init__(self, service: str, ending_of: Callable[[Container], Ending]) -> None:
        self.state: RelayState = "unused"
        self._service = service
        self._ending_of = ending_of
        self._latest: Container | None = None
        """The relay as it was last seen running."""
        self._exited_at_s: float | None = None

    def take(self, containers: Sequence[Container], now_s: float, quiet_s: float) -> list[NodeAction]:
        """Take a listing, and return what to do to the service's node.

        :param quiet_s: for how long no container of the project has changed, or been on its way to a stop.
        """
        own = [each for each in containers if each.service == self._service]
        if running := next((each for each in own if each.is_relay and each.is_running), None):
            return self._take_running(running)
        if self._latest is None:
            return []
        if not all(each.is_relay for each in own):
            self.state = "lost"
        elif self.state in ("running", "changing"):
            return self._take_exit(self._latest, own, now_s, quiet_s)
        return []

    def take_down(self) -> None:
        """Note that the whole project has been removed, which is no fault of any node."""
        self.state = "stopped"

    def _take_running(self, relay: Container) -> list[NodeAction]:
        before = self._latest
        actions: list[NodeAction] = []
        was_paused = False
        if before is not None and (before.id, before.started_at) == (relay.id, relay.started_at) and self.state == "running":
            was_paused = before.is_paused
        elif before is not None:
            is_restart = before.id == relay.id and self.state in ("running", "changing")
            if is_restart and (action := _action_for(self._ending_of(before))):
                actions.append(action)
            actions.append("start")
        if relay.is_paused != was_paused:
            actions.append("pause" if relay.is_paused else "resume")
        self.state = "running"
        self._latest = relay
        self._exited_at_s = None
        return actions

    def _take_exit(self, latest: Container, own: Sequence[Container], now_s: float, quiet_s: float) -> list[NodeAction]:
        exited = next((each for each in own if each.id == latest.id), None)
        ending = self._ending_of(exited or latest)
        action = _action_for(ending)
        if action is None:
            self.state = "lost"
            return []
        if self._exited_at_s is None:
            self._exited_at_s = now_s
        if any(each.id != latest.id for each in own):
            is_settled = quiet_s >= REPLACED_S
        elif action == "kill":
            is_settled = True
        elif exited is None:
            is_settled = quiet_s >= REMOVED_S
        else:
            is_settled = now_s - self._exited_at_s >= STOPPED_S
        self.state = "stopped" if is_settled else "changing"
        return [action] if is_settled else []


def _action_for(ending: Ending) -> NodeAction | None:
    """Return None if the relay has failed by itself, which Kafka would not have."""
    if ending.ran_out_of_memory or ending.exit_status not in (None, 0, *ENDED_FROM_OUTSIDE):
        return None
    # A relay that is still starting misses SIGTERM, so a stop can end in a kill.
    return "kill" if ending.exit_status == KILLED and not ending.was_stopped else "stop"
