"""Rejects stale gauge updates from a former controller, coordinator or ZooKeeper leader.

Such updates can arrive if a node was replaced while it was paused or slow.
"""

from collections import OrderedDict
from functools import cache
from typing import Any, Final

from kafkalab.engine.telemetry.keys import Level, LevelKey, Lifetime, spec_of

TOMBSTONES_MAX: Final = 10_000
_TERM_FIELDS: Final = {
    Lifetime.COORDINATOR: "coordinator_epoch",
    Lifetime.CONTROLLER: "controller_since_ms",
    Lifetime.ZOOKEEPER_LEADER: "epoch",
}


@cache
def is_fenced(key_class: type[LevelKey]) -> bool:
    """Whether a gauge is reported by a role that can pass to another node."""
    return spec_of(key_class).lifetime in _TERM_FIELDS


class GaugeFence:
    """Rejects stale telemetry from a former leader by comparing leadership terms, such as coordinator epochs.

    Each reported value includes the node's leadership term. An update that removes a value has no term, so it is assumed to have the last
    term that the same node reported.
    """

    def __init__(self) -> None:
        self._node_terms: dict[tuple[int | None, Lifetime], float] = {}
        self._tombstones: OrderedDict[LevelKey, float] = OrderedDict()

    def accepts(self, key: LevelKey, value: Level | None, current: Level | None, node_id: int | None) -> bool:
        """Return whether ``value`` may replace the ``current`` telemetry value. The key's class must be fenced."""
        lifetime = spec_of(type(key)).lifetime
        if lifetime is Lifetime.COORDINATOR:
            # Always allow a coordinator to remove a telemetry value. The removal cannot be checked for staleness, because the broker has a
            # separate epoch for each partition that it coordinates and we cannot tell which epoch applies.
            return value is None or current is None or _term(value, lifetime) >= _term(current, lifetime)

        if value is None:
            term = self._node_terms.get((node_id, lifetime), 0)
        else:
            term = _term(value, lifetime)
            if node_id is not None:
                self._node_terms[node_id, lifetime] = term
        current_term = self._tombstones.get(key, 0) if current is None else _term(current, lifetime)
        if 0 < term < current_term:  # 0 means that the term is unknown
            return False

        self._tombstones.pop(key, None)
        if value is None:
            self._tombstones[key] = term
            if len(self._tombstones) > TOMBSTONES_MAX:
                self._tombstones.popitem(last=False)
        return True


def _term(value: Any, lifetime: Lifetime) -> float:
    return float(getattr(value, _TERM_FIELDS[lifetime]))
