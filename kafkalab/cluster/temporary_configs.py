"""Changes topic and broker configs temporarily, so that their original values can be restored even after a kill.

An original value is saved before the config changes, and forgotten only after it has been restored.
"""

import logging
import threading
from collections.abc import Collection, Mapping
from functools import partial
from pathlib import Path
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import Changes, alter_broker, alter_topics, own_values
from kafkalab.cluster.overrides_file import Override, Owner, read_overrides, write_overrides
from kafkalab.engine.common.ids import uuid_to_text

_log = logging.getLogger(__name__)

VALUES_KEPT_MAX: Final = 2
"""How many temporary values are kept for a config. After a kill, the cluster has the last value or the one before it."""


class TemporaryConfigs:
    """A cluster's temporarily changed configs. Thread-safe, as long as only one thread at a time works on a config name."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._path: Path | None = None
        self._overrides: dict[tuple[Owner, str], Override] = {}

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to restore."""
        return not self._overrides

    def open(self, path: Path) -> None:
        """Load what an earlier run has left in a file, and keep the file up to date from now on."""
        with self._lock:
            self._path = path
            self._overrides = {(override.owner, override.name): override for override in read_overrides(path) or ()}

    def originals(self, names: Collection[str]) -> dict[Owner, dict[str, str | None]]:
        """Return the changes that would restore the named configs."""
        changes: dict[Owner, dict[str, str | None]] = {}
        for override in self._named(names):
            changes.setdefault(override.owner, {})[override.name] = override.original
        return changes

    def change(self, client: KafkaClient, changes: Mapping[Owner, Changes], originals: Mapping[Owner, Changes]) -> None:
        """Save the original values, and then change the configs. A config that is already changed keeps its saved original."""
        topics = {owner: values for owner, values in changes.items() if isinstance(owner, str)}
        topic_ids = _topic_ids(client, topics)
        with self._lock:
            for owner, values in changes.items():
                for name, value in values.items():
                    known = self._overrides.get((owner, name))
                    original = originals[owner][name] if known is None else known.original
                    temporary = (value,) if known is None else (*known.temporary, value)[-VALUES_KEPT_MAX:]
                    self._overrides[owner, name] = Override(owner, topic_ids.get(owner, ""), name, original, temporary)
            self._save()
        for owner, values in changes.items():
            if isinstance(owner, int):
                client.retry(partial(alter_broker, client, owner, values))
        client.retry(partial(alter_topics, client, topics))

    def forget(self, owners: Collection[Owner], names: Collection[str]) -> None:
        """Forget configs that have been restored."""
        self._drop([override for override in self._named(names) if override.owner in owners])

    def forget_outdated(self, client: KafkaClient, owners: Collection[Owner], names: Collection[str]) -> None:
        """Forget the configs that someone else has changed since, and those of topics that were deleted or recreated."""
        topic_ids = _topic_ids(client, [owner for owner in owners if isinstance(owner, str)])

        def is_outdated(override: Override) -> bool:
            if isinstance(override.owner, str):
                topic_id = topic_ids.get(override.owner)
                if topic_id is None or override.topic_id not in ("", topic_id):
                    return True
            # The original value counts as ours, because the broker that responds may not have applied the change yet.
            current = own_values(client, override.owner, [override.name]).get(override.name)
            return current not in (override.original, *override.temporary)

        self._drop([override for override in self._named(names) if override.owner in owners and is_outdated(override)])

    def _named(self, names: Collection[str]) -> list[Override]:
        with self._lock:
            return [override for override in self._overrides.values() if override.name in names]

    def _drop(self, overrides: Collection[Override]) -> None:
        with self._lock:
            for override in overrides:
                self._overrides.pop((override.owner, override.name), None)
            if overrides:
                self._save()

    def _save(self) -> None:
        if self._path is None:
            return
        try:
            write_overrides(self._path, list(self._overrides.values()))
        except OSError as e:
            # Continue, because deleting records or moving replicas is how a user frees a full disk.
            _log.warning("could not save the original values of temporary configs: %s", e)


def _topic_ids(client: KafkaClient, names: Collection[str]) -> dict[Owner, str]:
    """Return the ids of the topics that exist. The ids are empty before Kafka 2.8."""
    topics = client.retry(lambda: client.metadata(names)).topics.values() if names else ()
    return {topic.name: uuid_to_text(topic.topic_id) if topic.topic_id else "" for topic in topics if topic.partitions}
