"""Declares what each kind of finding explains: states of its application, other findings, and errors.

This is a table, and not a part of each diagnosis, so that the app can rank findings without importing the diagnoses.
"""

from collections.abc import Collection, Mapping
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.error_catalog import MEMBERSHIP_ERRORS

State = Literal["failing", "stuck", "stopped", "waiting", "falling-behind", "unproven", "crashed", "turned-away", "vanished", "gone"]
"""A status that is a problem.

``unproven`` is an uncertain ``ok`` while records wait. ``waiting`` is a problem only if a finding explains it. These are forms of
``exited``:

- ``crashed``: there is a sign of an error.
- ``turned-away``: it ended after a rejection, before it had begun to work.
- ``vanished``: it did not leave its group, and records wait.
- ``gone``: it was a service, and nothing shows that it was meant to end.
"""
EXITS: Final[tuple[State, ...]] = ("crashed", "turned-away", "vanished", "gone")
EXPIRED_ON_ARRIVAL: Final = "expired-on-arrival"
"""The kind of finding that also explains an empty list of records."""


class Explains(NamedTuple):
    """What one kind of finding explains."""

    states: tuple[State, ...] = ()
    """The finding shares one entry with these states of its application."""
    symptoms: Collection[str] = ()
    """The kinds of finding and the error names that it hides for the same client, group and topic. A hint hides only errors and hints."""
    at_exit: Literal["crash", "rejection", "sequel"] | None = None
    """What it says about an exit. As a warning, a ``crash`` shows that the application failed. A ``rejection`` does so if the application
    had not begun to work. A ``sequel`` follows from an unclean exit, and says nothing about its cause.
    """
    joins: str = ""
    """The kind of finding that has the same cause, and whose entry it shares."""
    is_provoked: bool = False
    """Whether it is only a hint because tests cause it on purpose. It is ranked like a warning."""
    guesses_cause: bool = False
    """Whether its advice only guesses why the consumer has halted. An exception that the application has printed then replaces it."""
    may_be_habit: bool = False
    """Whether a working application can have it all along. Only an exception just before the finding then explains it."""
    is_outage: bool = False
    """Whether it stops the work of all applications that it concerns. It is ranked as an error."""


_HALTS: Final[tuple[State, ...]] = ("stuck", "stopped", *EXITS)
_HALTS_AND_FAILING: Final[tuple[State, ...]] = (*_HALTS, "failing")
_HALTS_AND_LAG: Final[tuple[State, ...]] = (*_HALTS, "falling-behind")

_LACK_OF_PROGRESS: Final = ("no-progress", "falling-behind", "lag-at-exit")
_STOPS_AT_RECORD: Final = ("quits-after-batch", "same-records-each-start", "stopped-consuming")
_UNDONE_WORK: Final = (
    *_LACK_OF_PROGRESS,
    *_STOPS_AT_RECORD,
    "crash-skips-record",
    "failed-in-client",
    "never-fetched",
    "never-left",
    "never-sent",
    "slow-send",
    "stopped-writing",
    "unacknowledged-at-exit",
    "unread-records",
)
_UNSTABLE_GROUP: Final = (*_LACK_OF_PROGRESS, "client-per-task", "never-fetched", "never-left")
_EVICTION: Final = (*_UNSTABLE_GROUP, *MEMBERSHIP_ERRORS, "never-commits", "rebalance-blocked", "rebalance-loop", "same-offset")
_FENCING: Final = ("PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH", "failed-in-client", "unacknowledged-at-exit")


def _rejection(*symptoms: str) -> Explains:
    return Explains(_HALTS_AND_FAILING, symptoms, at_exit="rejection")


EXPLANATIONS: Final[Mapping[str, Explains]] = {
    "injected-fault": Explains(("waiting", "stuck", "stopped", "falling-behind", "unproven"), is_provoked=True),
    "out-of-memory": Explains(
        EXITS, (*_STOPS_AT_RECORD, "lag-at-exit", "missed-heartbeats", "never-commits", "never-left"), at_exit="crash"
    ),
    "exception": Explains(_HALTS_AND_FAILING),
    "relay-lost": Explains(is_outage=True),
    # A record that the consumer cannot get past
    "repeated-exception": Explains(_HALTS, (*_LACK_OF_PROGRESS, "never-commits")),
    "same-offset": Explains(
        _HALTS, (*_LACK_OF_PROGRESS, "never-commits", "quits-after-batch", "rebalance-loop"), at_exit="crash", guesses_cause=True
    ),
    "same-records-each-start": Explains(
        _HALTS, ("lag-at-exit", "never-commits", "never-left", "quits-after-batch"), at_exit="crash", guesses_cause=True
    ),
    "crash-skips-record": Explains(_HALTS, ("lag-at-exit", "never-left", "no-progress", "quits-after-batch"), at_exit="crash"),
    "quits-after-batch": Explains(_HALTS, ("lag-at-exit", "never-commits", "never-left"), at_exit="crash", guesses_cause=True),
    # Rejected connections and requests
    "rejected-connection": _rejection(*_UNDONE_WORK),
    "address-not-reached": _rejection(*_UNDONE_WORK, "metadata-storm", "reconnect-storm"),
    "removed-version": _rejection(*_UNDONE_WORK, "reconnect-storm", "rejected-connection"),
    "login-storm": _rejection(*_UNDONE_WORK, "reconnect-storm", "rejected-connection"),
    "unknown-topic": _rejection(*_UNDONE_WORK, "UNKNOWN_TOPIC_OR_PARTITION"),
    "rejected-request": _rejection(*_UNDONE_WORK, "client-per-task"),
    "rejected-schema": _rejection("never-sent"),
    "missing-source-topic": _rejection("UNKNOWN_TOPIC_OR_PARTITION", "never-fetched"),
    "not-copartitioned": _rejection("never-fetched"),
    # Slow responses
    "throttled": Explains(
        ("falling-behind",), (*_LACK_OF_PROGRESS, "THROTTLING_QUOTA_EXCEEDED", "slow-send", "stopped-writing", "waits-for-each-record")
    ),
    "slow-fetch": Explains(("falling-behind",), ("falling-behind",)),
    # Failures of the group
    "max-poll-interval": Explains(_HALTS_AND_LAG, (*_EVICTION, *_STOPS_AT_RECORD)),
    "missed-heartbeats": Explains(_HALTS_AND_LAG, _EVICTION, at_exit="sequel"),
    "same-instance-id": Explains(
        _HALTS_AND_LAG, (*_UNSTABLE_GROUP, *_STOPS_AT_RECORD, "FENCED_INSTANCE_ID", "UNRELEASED_INSTANCE_ID", "rebalance-loop")
    ),
    "different-subscriptions": Explains(_HALTS_AND_LAG, ("group-id-reused", "never-fetched")),
    "rebalance-loop": Explains(_HALTS_AND_LAG, _UNSTABLE_GROUP),
    # Findings that describe a state, and give no cause
    "stopped-consuming": Explains(
        _HALTS, ("crash-skips-record", "falling-behind", "never-commits", "no-progress", "quits-after-batch"), guesses_cause=True
    ),
    "no-progress": Explains(
        _HALTS, ("falling-behind", "lag-at-exit", "never-commits", "never-left", "quits-after-batch"), guesses_cause=True
    ),
    "locks-expire": Explains(("stuck",), ("INVALID_RECORD_STATE", "lag-at-exit", "no-progress", "unacknowledged-at-exit")),
    "falling-behind": Explains(("falling-behind",)),
    "lag-at-exit": Explains(EXITS, ("never-left",), at_exit="sequel"),
    "never-left": Explains(EXITS, at_exit="sequel"),
    # Other findings about consumers
    "began-at-end": Explains(symptoms=("unread-records",)),
    "commits-backwards": Explains(symptoms=("lag-at-exit",)),
    "commits-past-end": Explains(symptoms=("lag-at-exit",)),
    "dead-lettered": Explains(symptoms=("sent-to-retry-topic",), is_provoked=True),
    "never-commits": Explains(("unproven",), ("never-left",), guesses_cause=True, may_be_habit=True),
    "never-fetched": Explains(("stuck",), ("never-left",)),
    "no-partitions": Explains(symptoms=("group-id-reused", "never-fetched")),
    "offset-out-of-range": Explains(symptoms=("OFFSET_OUT_OF_RANGE", "unread-records")),
    "open-transaction": Explains(symptoms=("lag-at-exit", "no-progress", "stopped-writing", "unread-records")),
    "poison-record": Explains(symptoms=("unacknowledged-at-exit",)),
    "rebalance-blocked": Explains(symptoms=("never-commits", "never-fetched")),
    "restart-skips-records": Explains(symptoms=("began-at-end", "unread-records")),
    "timed-out-while-paused": Explains(symptoms=_EVICTION),
    # Other findings about producers
    EXPIRED_ON_ARRIVAL: Explains(joins="timestamps-in-seconds"),
    "failed-in-client": Explains(symptoms=("never-sent", "stopped-writing"), is_provoked=True),
    "fenced-by-twin": Explains(symptoms=_FENCING),
    "keys-ignored": Explains(symptoms=("key-in-two-partitions",)),
    "keys-not-copartitioned": Explains(joins="key-in-two-partitions"),
    "ordering-at-risk": Explains(symptoms=("tiny-batches",)),
    "producer-per-record": Explains(
        symptoms=("client-per-task", "login-storm", "reconnect-storm", "tiny-batches", "waits-for-each-record")
    ),
    "retries-without-idempotence": Explains(symptoms=("client-per-task", "ordering-at-risk")),
    "timestamps-in-seconds": Explains(symptoms=("INVALID_TIMESTAMP",)),
    "tiny-batches": Explains(symptoms=("waits-for-each-record",)),
    "transaction-timeout": Explains(symptoms=(*_FENCING, "INVALID_TXN_STATE")),
    # Other findings about connections
    "client-per-task": Explains(symptoms=("leaked-connections", "reconnect-storm", "waits-for-each-record")),
    "former-leader": Explains(symptoms=("NOT_LEADER_OR_FOLLOWER",)),
    "reconnect-storm": Explains(symptoms=("rejected-connection",)),
}
"""If several findings explain one state, its entry lists the warnings first, and otherwise follows the order of this table."""
_NOTHING: Final = Explains()


def explains(kind: str) -> Explains:
    """Return what a kind of finding explains."""
    return EXPLANATIONS.get(kind, _NOTHING)
