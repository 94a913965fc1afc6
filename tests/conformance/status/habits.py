"""What the matrix must know about each correct program, to run it and to tell true statements about it from false ones."""

from collections.abc import Mapping
from typing import Final, NamedTuple


class Habits(NamedTuple):
    is_member: bool = True
    """Whether it stays in its group, so that a second instance causes a rebalance."""
    processes_orders: bool = True
    """False for a tool, for which no order waits."""
    rereads_invoices: bool = False
    """Whether each of its consumers starts at the beginning of the invoices."""
    pause_s: float = 0.0
    """How long it lets records wait on purpose."""
    commit_s: float = 5.0
    stages: int = 1
    """The number of topics from which it reads each order."""
    is_hidden: bool = False
    """Whether it connects through a proxy, so that its process is unknown."""
    true_hints: frozenset[str] = frozenset()


_RETRIES: Final = frozenset({"retries-without-idempotence"})
"""A producer that is not idempotent can really write a record twice when a broker is killed."""
_NEW_CLIENTS: Final = _RETRIES | {"client-per-task"}
_FAUST: Final = Habits(commit_s=2.8, stages=2, true_hints=_RETRIES)
_PROXIED: Final = Habits(is_hidden=True, true_hints=_RETRIES)
_HANDLING: Final = Habits(true_hints=frozenset({"commits-each-record"}))
_SPARK: Final = Habits(is_member=False, pause_s=10.0, commit_s=0.0)
_TOOL: Final = Habits(is_member=False, processes_orders=False, commit_s=0.0)

HABITS: Final[Mapping[str, Habits]] = {
    "faust": _FAUST,
    "like-faust": _FAUST,
    "quix-streams": Habits(),
    "like-quix": Habits(),
    "manual-commits": Habits(true_hints=frozenset({"commits-each-record"})),
    "kafka-streams": Habits(commit_s=30.0, stages=2),
    "spark": _SPARK,
    "like-spark": _SPARK,
    "test-suite": _TOOL._replace(rereads_invoices=True, true_hints=_NEW_CLIENTS),
    "batch-job": Habits(is_member=False, pause_s=10.0, true_hints=_NEW_CLIENTS),
    "web-ui": _TOOL._replace(true_hints=frozenset({"rejected-request"})),
    "lag-monitor": _TOOL,
    "proxied-billing": _PROXIED,
    "proxied-shipping": _PROXIED,
    "handling-confluent": _HANDLING,
    "handling-kafka-python": _HANDLING,
}


def habits_of(library: str) -> Habits:
    return HABITS.get(library, Habits())
