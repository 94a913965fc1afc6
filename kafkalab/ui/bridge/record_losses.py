"""Says how a command can make an attached cluster skip or delete records.

Only the command is examined. What the app knows about the cluster can be a minute old, so it cannot prove that a change is harmless.
"""

from collections.abc import Callable, Mapping
from typing import Any, Final

from kafkalab.lab.commands.cluster import CLIENT_COMMANDS
from kafkalab.ui.bridge.calls import Call, Several
from kafkalab.ui.language import tr

_Values = Mapping[str, Any]

_LIMITS: Final = frozenset({"retention.ms", "retention.bytes", "retention.minutes", "retention.hours"})
_NO_LIMIT: Final = "-1"
_OTHER_DELETING_CONFIGS: Final = frozenset(
    {
        "cleanup.policy",
        "delete.retention.ms",
        "min.compaction.lag.ms",
        "max.compaction.lag.ms",
        "remote.storage.enable",
        "remote.log.delete.on.disable",
        "unclean.leader.election.enable",
    }
)
"""Like ``_LIMITS``, these are topic configs. A broker's default has the same name, after ``log.`` or ``log.cleaner.``."""


def _deletes_records(values: _Values) -> str:
    return tr("Deleted records cannot be recovered.")


def _moves_offsets(values: _Values) -> str:
    return "" if values.get("dry_run") else tr("If an offset moves forward or is deleted, the group can skip records.")


def _aborts(values: _Values) -> str:
    return tr("read_committed consumers skip the transaction's records.")


def _elects(values: _Values) -> str:
    return tr("Elects any live replica as leader. Records missing from that replica are lost.") if values["unclean"] else ""


def _alters(values: _Values) -> str:
    for config, value in values["config"].items():
        name = config.removeprefix("log.").removeprefix("cleaner.")
        if name in _OTHER_DELETING_CONFIGS or (name in _LIMITS and str(value) != _NO_LIMIT):
            return tr("Depending on its current value, changing {config} can delete records.").format(config=config)
    return ""


LOSSES: Final[Mapping[str, Callable[[_Values], str]]] = {
    "abort_transaction": _aborts,
    "alter_brokers": _alters,
    "alter_topic": _alters,
    "delete_group": _moves_offsets,
    "delete_records": _deletes_records,
    "delete_topic": _deletes_records,
    "elect_leaders": _elects,
    "empty_topic": _deletes_records,
    "reset_offsets": _moves_offsets,
    "set_offsets": _moves_offsets,
}
KEEP_RECORDS: Final = frozenset(
    {
        "add_acl",
        "add_partitions",
        "cancel_moves",
        "create_topic",
        "move_replicas",
        "propose_plan",
        "reassign",
        "remove_acl",
        "remove_members",
        "throttle_moves",
    }
)
"""Every command that an attached cluster accepts must be listed here or in ``LOSSES``."""


def loss_of(asked: Call | Several) -> str:
    """Return a sentence about the records that a change can skip or delete, or an empty string if it keeps them all."""
    calls = asked.calls if isinstance(asked, Several) else [asked]
    losses = (LOSSES[call.name](call.values) for call in calls if call.name in CLIENT_COMMANDS and call.name not in KEEP_RECORDS)
    return " ".join(dict.fromkeys(filter(None, losses)))
