"""Rebuilds connector state and history by replaying Kafka Connect's config, status and offset topics.

The record formats follow Kafka's KafkaConfigBackingStore, KafkaStatusBackingStore and KafkaOffsetBackingStore, which write text and JSON.
Records in any other format are skipped.
"""

import json
from collections import defaultdict, deque
from collections.abc import Mapping
from contextlib import suppress
from typing import Any, Final, NamedTuple

import msgspec

from kafkalab.analysis.connect_records import CONFIG_KEY, MALFORMED, STATUS_KEY, Store, read_offset_key
from kafkalab.common.texts import translatable
from kafkalab.lab.connect.connectors import UNASSIGNED, Connector, RunStatus
from kafkalab.lab.connect.masking import PLUGIN_SETTING, PasswordMasker
from kafkalab.lab.connect.rest import as_json
from kafkalab.records.record import ListedRecord

CHANGES_KEPT: Final = 500
"""The number of history entries kept per internal topic. Each topic has its own limit, so that frequent offset commits do not evict other
changes.
"""
DETAIL_LENGTH_MAX: Final = 2_000


class ConnectChange(NamedTuple):
    """A human-readable description of an internal topic record."""

    at_ms: int
    topic: str
    partition: int
    offset: int
    connector: str
    what: str
    """A translatable description of the change, or the name of the new state."""
    detail: str = ""
    task: int = -1


class _Kept(NamedTuple):
    change: ConnectChange
    plugin: str = ""
    settings: Mapping[str, str] = {}
    """The connector configs to display with this change. Passwords are masked later, when the history is read, so that masking can use the
    latest plug-in definitions.
    """


class ConnectReplay:
    """The Kafka Connect state, rebuilt by replaying records. Passwords are held in plain text, and only :meth:`history` masks them."""

    def __init__(self) -> None:
        self.worker_ids: set[str] = set()
        """Every worker that has reported a status."""
        self.names: set[str] = set()
        """The names of all connectors seen in any record."""
        self._settings: dict[str, dict[str, str]] = {}
        self._task_counts: dict[str, int] = {}
        self._statuses: defaultdict[str, dict[int, RunStatus]] = defaultdict(dict)
        self._topics: defaultdict[str, set[str]] = defaultdict(set)
        self._offsets: defaultdict[str, dict[str, str]] = defaultdict(dict)
        self._kept: dict[Store, deque[_Kept]] = {store: deque(maxlen=CHANGES_KEPT) for store in Store}

    def replay(self, store: Store, record: ListedRecord) -> None:
        """Apply the next record from one of Connect's internal topics."""
        apply = {Store.CONFIGS: self._config, Store.STATUSES: self._apply_status, Store.OFFSETS: self._apply_offset}[store]
        place = ConnectChange(record.timestamp_ms, record.topic, record.partition, record.offset, "", "")
        with suppress(*MALFORMED):
            if kept := apply((record.key or b"").decode(), None if record.value is None else json.loads(record.value), place):
                self._kept[store].append(kept)
                self.names.add(kept.change.connector)

    def _config(self, key: str, value: Any, place: ConnectChange) -> _Kept | None:
        """Apply a record from Connect's config topic.

        Task configs are not stored, because they duplicate the connector config. The session key is not stored, because it is secret.
        """
        found = CONFIG_KEY.fullmatch(key)
        kind, name = found.groups() if found else ("", "")
        place = place._replace(connector=name)
        if kind == "connector":
            return self._apply_connector_config(name, value, place)
        if value is None:
            return None
        if kind == "commit":
            self._task_counts[name] = int(value["tasks"])
            return _Kept(place._replace(what=translatable("number of tasks"), detail=str(self._task_counts[name])))
        if kind == "target-state":
            return _Kept(place._replace(what=translatable("target state"), detail=str(value.get("state.v2") or value["state"])))
        return _Kept(place._replace(what=translatable("restart requested"))) if kind == "restart-connector" else None

    def _apply_connector_config(self, name: str, value: Any, place: ConnectChange) -> _Kept:
        if value is None:
            self._settings.pop(name, None)
            self._task_counts.pop(name, None)
            return _Kept(place._replace(what=translatable("deleted", "a connector")))
        before = self._settings.get(name)
        now = self._settings[name] = {setting: str(given) for setting, given in value["properties"].items() if given is not None}
        what = translatable("created", "a connector") if before is None else translatable("config changed")
        before = before or {}
        changed = {setting: now.get(setting, "") for setting in sorted({*before, *now}) if before.get(setting) != now.get(setting)}
        return _Kept(place._replace(what=what), now.get(PLUGIN_SETTING, ""), changed)

    def _apply_status(self, key: str, value: Any, place: ConnectChange) -> _Kept | None:
        if (found := STATUS_KEY.fullmatch(key)) is None:
            return None
        name, task, topic = found[1] or found[2] or found[5], int(found[3] or -1), found[4]
        if topic:
            (self._topics[name].discard if value is None else self._topics[name].add)(topic)
            return None if value is None else _Kept(place._replace(connector=name, what=translatable("started using topic"), detail=topic))
        if value is None:
            self._statuses[name].pop(task, None)
            return None
        status, before = msgspec.convert(value, RunStatus), self._statuses[name].get(task)
        self.worker_ids.add(status.worker_id)
        # Ignore an UNASSIGNED status from an older generation. A task's previous worker may report it after the new worker has started the
        # task.
        if status.state != UNASSIGNED or before is None or before.generation <= status.generation:
            self._statuses[name][task] = status
        detail = " · ".join(filter(None, (status.worker_id, status.root_cause)))
        return _Kept(place._replace(connector=name, task=task, what=status.state, detail=detail))

    def _apply_offset(self, key: str, value: Any, place: ConnectChange) -> _Kept:
        name, fields = read_offset_key(key)
        partition = as_json(fields)
        if value is None:
            self._offsets[name].pop(partition, None)
            return _Kept(place._replace(connector=name, what=translatable("offset reset"), detail=partition))
        offset = self._offsets[name][partition] = as_json(value)
        return _Kept(place._replace(connector=name, what=translatable("offset committed"), detail=f"{offset}  {partition}"))

    def connectors(self) -> list[Connector]:
        """The connectors sorted by name, with passwords unmasked."""
        listed = []
        for name, settings in sorted(self._settings.items()):
            statuses = self._statuses[name]
            # Ignore task numbers beyond the current task count. After the count is reduced, the topic can still contain stale statuses for
            # tasks that ran on a dead worker.
            tasks = {number: status for number, status in statuses.items() if 0 <= number < self._task_counts.get(name, 0)}
            topics, offsets = tuple(sorted(self._topics[name])), tuple(sorted(self._offsets[name].items()))
            listed.append(Connector(name, settings, statuses.get(-1, RunStatus()), tasks, topics, offsets))
        return listed

    def plugins(self) -> set[str]:
        """The plug-ins that appear in the config history."""
        return {change.plugin for change in self._kept[Store.CONFIGS] if change.plugin}

    def history(self, masker: PasswordMasker) -> list[ConnectChange]:
        """Return the history of connector changes, newest first, with passwords masked."""
        changes = []
        for change, plugin, settings in (kept for store in Store for kept in self._kept[store]):
            shown = "  ".join(f"{name}={value}" for name, value in masker.settings(plugin, settings).items())
            changes.append(change._replace(detail=(shown or masker.text(change.detail))[:DETAIL_LENGTH_MAX]))
        return sorted(changes, key=lambda change: (change.at_ms, change.offset), reverse=True)
