"""The Connect REST API calls that the UI uses, and their response types."""

import json
from collections.abc import Mapping
from typing import Any, Literal
from urllib.parse import quote

import msgspec

from kafkalab.cluster.java.rest import WorkerError, WorkerRest, connector_path, parse_url
from kafkalab.cluster.plan.own_addresses import is_own_address
from kafkalab.common.texts import translatable
from kafkalab.lab.connect.connectors import PAUSED, STOPPED, Connector, RunStatus
from kafkalab.lab.connect.masking import PLUGIN_SETTING


class WorkerIdentity(msgspec.Struct, frozen=True):
    version: str
    kafka_cluster_id: str | None


class ConnectorPlugin(msgspec.Struct, frozen=True, rename={"name": "class"}):
    name: str
    type: str = ""
    version: str | None = None


class SettingDefinition(msgspec.Struct, frozen=True):
    """The definition of one config in a plug-in's ConfigDef."""

    name: str
    type: str = "STRING"
    required: bool = False
    default_value: str | None = None
    importance: str = "LOW"
    documentation: str | None = None


class SettingVerdict(msgspec.Struct, frozen=True):
    name: str
    errors: tuple[str | None, ...] = ()
    recommended_values: tuple[str | None, ...] = ()
    visible: bool = True


class ValidatedSetting(msgspec.Struct, frozen=True):
    """The validation result for one config. Either field can be None, because a plug-in may validate a config without defining it, or
    define a config without validating it.
    """

    definition: SettingDefinition | None = None
    value: SettingVerdict | None = None


class _Validation(msgspec.Struct):
    configs: list[ValidatedSetting]


class _Statuses(msgspec.Struct):
    connector: RunStatus = msgspec.field(default_factory=RunStatus)
    tasks: list[RunStatus] = []


class _Info(msgspec.Struct):
    config: dict[str, str | None]


class _Expanded(msgspec.Struct):
    info: _Info
    status: _Statuses = msgspec.field(default_factory=_Statuses)


class _Offset(msgspec.Struct):
    partition: Any
    offset: Any


def as_json(value: object) -> str:
    """Format a source connector's partition or offset as single-line JSON."""
    return json.dumps(value, ensure_ascii=False, sort_keys=True)


def is_on_this_machine(url: str) -> bool:
    """Whether a URL is local and may be contacted without asking the user. No DNS lookup is performed."""
    return (parts := parse_url(url)) is not None and is_own_address(parts.hostname or "")


class WorkerApi(WorkerRest):
    """A Connect REST client. It can call any worker in a group, because workers forward requests to each other as needed."""

    def identity(self) -> WorkerIdentity:
        """The worker's version and Kafka cluster id."""
        return self._ask("GET", "/", WorkerIdentity)

    def plugins(self) -> list[ConnectorPlugin]:
        """The source and sink plug-ins that the worker has loaded."""
        return self._ask("GET", "/connector-plugins", list[ConnectorPlugin])

    def definitions(self, plugin: str) -> list[SettingDefinition]:
        """Return a plug-in's config definitions. Unlike :meth:`validate`, this never causes the plug-in to connect to an external
        system.
        """
        return self._ask("GET", f"/connector-plugins/{quote(plugin, safe='')}/config", list[SettingDefinition])

    def validate(self, settings: Mapping[str, str]) -> list[ValidatedSetting]:
        """Validate a connector config, and return the applicable definitions with their errors."""
        path = f"/connector-plugins/{quote(settings[PLUGIN_SETTING], safe='')}/config/validate"
        return self._ask("PUT", path, _Validation, settings).configs

    def connectors(self) -> list[Connector]:
        """List the connectors, without topics or offsets. Passwords are not masked."""
        listed = self._ask("GET", "/connectors?expand=status&expand=info", dict[str, _Expanded])
        return [
            Connector(name, _given(entry.info.config), entry.status.connector, {task.id: task for task in entry.status.tasks})
            for name, entry in sorted(listed.items())
        ]

    def settings(self, name: str) -> dict[str, str]:
        """A connector's config, with passwords unmasked."""
        return _given(self._ask("GET", connector_path(name, "config"), dict[str, str | None]))

    def topics(self, name: str) -> tuple[str, ...]:
        """The topics that a connector has used."""
        used = self._ask("GET", connector_path(name, "topics"), dict[str, dict[str, list[str]]])
        return tuple(sorted(used.get(name, {}).get("topics", ())))

    def offsets(self, name: str) -> tuple[tuple[str, str], ...]:
        """Return a connector's (partition, offset) pairs."""
        offsets = self._ask("GET", connector_path(name, "offsets"), dict[str, list[_Offset]]).get("offsets", [])
        return tuple(sorted((as_json(entry.partition), as_json(entry.offset)) for entry in offsets))

    def create(self, settings: Mapping[str, str]) -> None:
        """Create a connector. Fails if the name is taken."""
        self._change("POST", "/connectors", {"name": settings["name"], "config": settings}, creates=settings["name"])

    def set_target(self, name: str, target: Literal["pause", "resume", "stop"]) -> None:
        """Set a connector's target state. Workers apply it asynchronously."""
        self._change("PUT", connector_path(name, target))

    def restart(self, name: str, *, only_failed: bool = False) -> None:
        """Restart a connector and its tasks."""
        self._change("POST", connector_path(name, f"restart?includeTasks=true&onlyFailed={str(only_failed).lower()}"))

    def delete(self, name: str) -> None:
        """Delete a connector. Its offsets and topics are kept."""
        self._change("DELETE", connector_path(name))

    def reset_offsets(self, name: str) -> None:
        """Reset a connector's offsets.

        Connect requires the connector to be stopped first. Afterwards, the connector is returned to its previous state.
        """

        def statuses() -> _Statuses:
            return self._ask("GET", connector_path(name, "status"), _Statuses)

        before = statuses().connector.state
        self.set_target(name, "stop")
        # Wait until all tasks have stopped, because each task commits its offsets one last time while it stops.
        if not self._soon(lambda: (now := statuses()).connector.state == STOPPED and not now.tasks):
            raise WorkerError(translatable("{name} has not stopped yet, so its offsets were not reset. Try again.").format(name=name))
        self._change("DELETE", connector_path(name, "offsets"))
        if before != STOPPED:
            self.set_target(name, "pause" if before == PAUSED else "resume")


def _given(settings: Mapping[str, str | None]) -> dict[str, str]:
    return {name: value for name, value in settings.items() if value is not None}
