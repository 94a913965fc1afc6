"""The command that deletes all records and offsets, and the rules for what it keeps."""

from collections.abc import Collection
from typing import Final

from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.command import command
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.ids import INTERNAL_TOPICS
from kafkalab.engine.telemetry.frameworks import connect_topics

TIMEOUT_S: Final = 60.0
_SCHEMAS_TOPIC: Final = "_schemas"
_OWN_PREFIX: Final = "__kafkalab"
_PROTOCOLS_WITH_OFFSETS: Final = frozenset({"", "consumer", "share", "streams", "connect"})
"""Connect workers count, because they keep the offsets of source connectors in memory."""


def connector_topics(names: Collection[str]) -> set[str]:
    """Return the topics that hold the configs and states of connectors, as opposed to their offsets."""
    return {name for name in connect_topics(names) if not name.endswith(("offset", "offsets"))}


def topics_to_empty(names: Collection[str]) -> list[str]:
    """Return the topics that may hold data, by their names. The others hold schemas, connectors or the cluster's own state."""
    kept = {*INTERNAL_TOPICS, _SCHEMAS_TOPIC, *connector_topics(names)}
    return sorted(name for name in names if name not in kept and not name.startswith(_OWN_PREFIX))


def tracks_offsets(protocol_type: str) -> bool:
    """Whether a group tracks offsets. Other groups, such as that of Confluent's schema registry, only elect a leader."""
    return protocol_type in _PROTOCOLS_WITH_OFFSETS


class FreshStartCommands:
    """The command that gives a local cluster a fresh start."""

    def _delete_all_records(self, *, dry_run: bool, timeout: float) -> dict[str, int]:
        raise NotImplementedError

    @command("Delete all records and offsets", tip="Empties all topics and deletes all groups. Topics, schemas and ACLs are kept.")
    def delete_all_records(self, *, dry_run: bool = False, timeout: float = TIMEOUT_S) -> dict[str, int]:
        """Empty all topics, delete all groups with their offsets, and abort open transactions. Topics, configs, schemas, connectors, ACLs,
        users and quotas are kept. Nothing is deleted if a group has members or a broker is unavailable.

        Returns the numbers of ``records``, ``topics`` that had records, ``groups`` and ``transactions``. ``records`` is an upper bound,
        because it includes transaction markers and offsets that compaction has emptied.

        :param dry_run: only return the numbers. Groups may have members.
        """
        check_types(HostError, bool, dry_run=dry_run)
        check_types(HostError, int | float, timeout=timeout)
        return self._delete_all_records(dry_run=dry_run, timeout=timeout)
