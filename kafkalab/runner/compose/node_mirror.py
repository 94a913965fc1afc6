"""Does to a node what the user has done to its container."""

import logging
import threading
from collections import deque
from collections.abc import Callable, Sequence
from typing import Any, Final

from kafkalab.cluster.errors import HostError
from kafkalab.runner.compose.relay_states import NodeAction

_log = logging.getLogger(__name__)

STOP_TIMEOUT_S: Final = 10.0
"""What ``docker stop`` allows by default. A node needs all of it only if it cannot hand over its partitions."""
POLL_S: Final = 0.5
ACTIONS_MAX: Final = 20

CallCluster = Callable[..., Any]
"""Calls the cluster's method with the given name and arguments. It raises :class:`HostError` on failure."""


class NodeMirror:
    """Applies actions to one node in order, on its own thread, so that a slow shutdown holds up no other node.

    :param on_return: called with the action that took the node out, if the user then brings the node back through KafkaLab.
    """

    def __init__(self, node_id: int, call: CallCluster, on_return: Callable[[NodeAction], None]) -> None:
        self._node_id = node_id
        self._call = call
        self._on_return = on_return
        self._changed = threading.Condition()
        self._actions: deque[NodeAction] = deque(maxlen=ACTIONS_MAX)
        self._is_closed = False
        threading.Thread(target=self._work, name=f"kafkalab-compose-node-{node_id}", daemon=True).start()

    def add(self, actions: Sequence[NodeAction]) -> None:
        with self._changed:
            self._actions.extend(actions)
            self._changed.notify_all()

    def close(self) -> None:
        """Drop the actions that have not begun."""
        with self._changed:
            self._is_closed = True
            self._changed.notify_all()

    def _work(self) -> None:
        fault: NodeAction | None = None
        while True:
            with self._changed:
                self._changed.wait_for(lambda: self._actions or self._is_closed, POLL_S if fault else None)
                if self._is_closed:
                    return
                action = self._actions.popleft() if self._actions else None
            if action is not None:
                is_applied = self._apply(action)
                fault = action if is_applied and action in ("stop", "kill", "pause") else None
            elif fault is not None and self._state() == "running":
                self._on_return(fault)
                fault = None

    def _apply(self, action: NodeAction) -> bool:
        state = self._state()
        while state in ("starting", "stopping") and action != "kill":
            with self._changed:
                if self._changed.wait_for(lambda: self._is_closed, POLL_S):
                    return False
            state = self._state()
        try:
            match action, state:
                case "start", "stopped" | "killed" | "crashed":
                    self._call("restart", self._node_id)
                case "start" | "resume", "paused":
                    self._call("resume", self._node_id)
                case "pause", "running":
                    self._call("pause", self._node_id)
                case "stop", "running" | "paused":
                    self._call("stop", self._node_id, STOP_TIMEOUT_S)
                case "kill", "starting" | "running" | "paused" | "stopping":
                    self._call("kill", self._node_id)
        except HostError as e:
            if not self._is_closed:
                _log.warning("cannot %s node %d with its container: %s", action, self._node_id, e)
            return False
        return True

    def _state(self) -> str:
        """Return an empty string if the node was removed, or the cluster is not running."""
        try:
            nodes = self._call("describe", sync=False).nodes
        except HostError:
            return ""
        return next((node.state for node in nodes if node.node_id == self._node_id), "")
