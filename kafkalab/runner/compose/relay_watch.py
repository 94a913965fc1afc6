"""Keeps the cluster's nodes in step with the containers that stand for them."""

import logging
from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

from kafkalab.cluster.containers.docker.docker_cli import Container, DockerError, is_project_down, query
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.containers.docker.up import UpPlan
from kafkalab.runner.compose.events import Events
from kafkalab.runner.compose.node_mirror import CallCluster, NodeMirror
from kafkalab.runner.compose.relay_run import RelayRun
from kafkalab.runner.compose.relay_states import STOPPED_S, NodeAction, RelayFollower, RelayState

_log = logging.getLogger(__name__)

STOP_WAIT_S: Final = 60.0
"""How long ``down`` is expected to wait for a container that it has asked to stop."""


class RelayWatch:
    """Takes the listings of a project's containers, from one thread at a time.

    :param options: the project, with its override.
    :param refresh: lists the containers, and passes them to :meth:`take` before it returns.
    """

    def __init__(self, plan: UpPlan, options: ProjectOptions, events: Events, call: CallCluster, refresh: Callable[[], object]) -> None:
        self.is_down = False
        """Whether the relays have run, and ``docker compose down`` has removed the project since."""
        self.is_settled = True
        """False while only a later listing can tell what the user has done."""
        self._project = plan.project
        self._options = options
        self._events = events
        self._followers = {relay.service: RelayFollower(relay.service, events.ending_of) for relay in plan.relays}
        self._mirrors = {
            relay.service: NodeMirror(relay.node_id, call, partial(self._bring_back, relay.service))
            for relay in plan.relays
            if relay.node_id is not None
        }
        self._containers: set[Container] = set()
        self._changed_at_s = 0.0
        self.run: Final = RelayRun(options, list(self._followers), partial(call, "report_run"), refresh)

    def take(self, containers: Sequence[Container], now_s: float) -> None:
        if set(containers) != self._containers:
            self._containers = set(containers)
            self._changed_at_s = now_s
        unchanged_s = now_s - self._changed_at_s
        is_stopping = any(each.is_running and self._events.ending_of(each).was_stopped for each in containers)
        quiet_s = unchanged_s - STOP_WAIT_S if is_stopping else unchanged_s
        has_run = any(follower.state != "unused" for follower in self._followers.values())
        is_gone = has_run and is_project_down(self._project, self._followers, containers)
        self.is_down = is_gone and (self.is_down or unchanged_s >= STOPPED_S)
        for service, follower in self._followers.items():
            if self.is_down:
                follower.take_down()
            elif (actions := follower.take(containers, now_s, quiet_s)) and service in self._mirrors:
                self._mirrors[service].add(actions)
        states = {service: self._state_of(service) for service in self._followers}
        self.is_settled = is_gone == self.is_down and "changing" not in states.values()
        self.run.take(states, containers, now_s)

    def close(self) -> None:
        """Leave the nodes and the containers as they are."""
        for mirror in self._mirrors.values():
            mirror.close()
        self.run.close()

    def _state_of(self, service: str) -> RelayState:
        state = self._followers[service].state
        if state == "stopped" and service not in self._mirrors and not self.is_down and any(each.is_running for each in self._containers):
            # The schema registry still runs, and only the containers miss it.
            return "lost"
        return state

    def _bring_back(self, service: str, fault: NodeAction) -> None:
        """Undo what the user has done to a relay, whose node runs again. Otherwise the containers could not reach that node."""
        if self.is_down:
            return
        words = ("unpause",) if fault == "pause" else ("up", "--detach", "--no-deps")
        try:
            query("compose", *self._options.arguments(), *words, service)
        except DockerError as e:
            _log.warning("containers cannot reach the node of %s until its container runs again: %s", service, e)
