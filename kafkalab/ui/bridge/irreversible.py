"""Says which commands change an attached cluster irreversibly, and how.

Only the command is examined. What the app knows about the cluster can be a minute old, so it cannot prove that a change is harmless.
"""

from collections.abc import Callable, Mapping
from typing import Any, Final

from kafkalab.cluster.commands.cluster import CLIENT_COMMANDS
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


def _moves_replicas(values: _Values) -> str:
    return tr("A replica that leaves a broker is deleted there. A partition with fewer replicas is lost sooner.")


_WARNINGS: Final[Mapping[str, Callable[[_Values], str]]] = {
    "abort_transaction": _aborts,
    "alter_brokers": _alters,
    "alter_topic": _alters,
    "delete_group": _moves_offsets,
    "delete_records": _deletes_records,
    "delete_topic": _deletes_records,
    "elect_leaders": _elects,
    "empty_topic": _deletes_records,
    "move_replicas": _moves_replicas,
    "reassign": _moves_replicas,
    "reset_offsets": _moves_offsets,
    "set_offsets": _moves_offsets,
}
_REVERSIBLE: Final = frozenset({"create_topic", "propose_plan", "throttle_moves"})
"""Any other command counts as irreversible, and its description is its warning. An ACL, for example, can lock its own author out."""


def warning_of(asked: Call | Several) -> str:
    """Return what a change does that cannot be taken back, or an empty string if it is harmless."""
    calls = asked.calls if isinstance(asked, Several) else [asked]
    return " ".join(dict.fromkeys(filter(None, map(_warning, calls))))


def _warning(asked: Call) -> str:
    if asked.name not in CLIENT_COMMANDS or asked.name in _REVERSIBLE:
        return ""
    if asked.name in _WARNINGS:
        return _WARNINGS[asked.name](asked.values)
    return tr(asked.command.marks.tip)
