"""Lists the problems that a pause causes in a correct application, so that it is not blamed for them."""

from typing import Final

from kafkalab.analysis.applications.pauses import SETTLES_WITHIN_MS
from kafkalab.analysis.error_catalog import MEMBERSHIP_ERRORS
from kafkalab.analysis.findings.view import ClusterMirror

ERRORS_FADE_WITHIN_MS: Final = SETTLES_WITHIN_MS + 60_000
"""A rejected request can be reported for a minute after it was sent."""

_TIMEOUTS: Final = frozenset({"locks-expire", "max-poll-interval", "missed-heartbeats", "rebalance-blocked", "transaction-timeout"})
_EFFECTS: Final = _TIMEOUTS | {"commits-backwards", "rebalance-loop", "same-offset", "stopped-writing"}
_ERRORS: Final = MEMBERSHIP_ERRORS | {
    "INVALID_PRODUCER_EPOCH",
    "INVALID_RECORD_STATE",
    "INVALID_TXN_STATE",
    "PRODUCER_FENCED",
    "REBALANCE_IN_PROGRESS",
    "TRANSACTION_ABORTABLE",
}


def follows_from_pause(cluster: ClusterMirror, application: str, kind: str, error: str, *, rests_on_timing: bool) -> bool:
    """Whether an application was paused lately, or the computer slept, and that explains a finding."""
    pauses = cluster.faults.pauses
    if error in _ERRORS:
        return pauses.was_interrupted(application, cluster.now_ms - ERRORS_FADE_WITHIN_MS)
    return (rests_on_timing or kind in _EFFECTS) and pauses.was_interrupted(application, cluster.now_ms - SETTLES_WITHIN_MS)


def may_follow_from_breakpoint(cluster: ClusterMirror, application: str, kind: str) -> bool:
    """Whether a finding is a timeout under a debugger. A breakpoint that stops only one thread causes it without silencing the process."""
    tracked = cluster.applications.by_name.get(application)
    return kind in _TIMEOUTS and tracked is not None and cluster.faults.pauses.has_debugger(tracked)
