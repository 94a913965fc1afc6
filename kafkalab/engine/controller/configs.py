"""Logic shared by AlterConfigs and IncrementalAlterConfigs for topic, broker, group and client metrics configs.

The changes to one resource succeed or fail together, independently of other resources. Validation covers the resource's complete config
after the change. A broker validates changes to its own configs before forwarding them.

A broker config is written even if its value is unchanged, because the broker may need to reload a file that the config refers to.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from enum import IntEnum
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.config import (
    BROKER_CONFIGS,
    GROUP_CONFIGS,
    GROUP_SETTINGS_WITHOUT_EFFECT,
    TOPIC_CONFIGS,
    TOPIC_SETTINGS_WITHOUT_EFFECT,
    BrokerConfig,
    ConfigDefinition,
    validate_client_metrics_configs,
    validate_group_configs,
    validate_topic_configs,
)
from kafkalab.engine.common.config.topic_definitions import RETIRED_TOPIC_CONFIGS
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.elections import MIN_ISR, PartitionElections
from kafkalab.engine.controller.levels import CORDONED_DIRECTORIES_SINCE, metadata_version_of
from kafkalab.engine.controller.names import validate_topic_name
from kafkalab.engine.controller.operation import RECORDS_PER_REQUEST_MAX, TOO_MANY_RECORDS, Plan
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.metadata_records import (
    CONFIG_BROKER,
    CONFIG_CLIENT_METRICS,
    CONFIG_GROUP,
    CONFIG_TOPIC,
    ClearElrRecord,
    ConfigRecord,
    MetadataRecord,
)

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterConfigsRequest, AlterConfigsResponse, IncrementalAlterConfigsRequest

VALUE_LENGTH_MAX: Final = 32_767
_CORDONED: Final = "cordoned.log.dirs"
DEFINITIONS: Final[Mapping[int, Mapping[str, ConfigDefinition]]] = {
    CONFIG_TOPIC: TOPIC_CONFIGS,
    CONFIG_BROKER: BROKER_CONFIGS,
    # Kafka does not support list operations (APPEND and SUBTRACT) on client metrics configs.
    CONFIG_CLIENT_METRICS: {},
    CONFIG_GROUP: GROUP_CONFIGS,
}
"""The config definitions for each resource type."""

_WITHOUT_EFFECT: Final[Mapping[int, tuple[str, frozenset[str]]]] = {
    CONFIG_TOPIC: ("topic", TOPIC_SETTINGS_WITHOUT_EFFECT.union(RETIRED_TOPIC_CONFIGS) - {"message.downconversion.enable"}),
    CONFIG_GROUP: ("group", GROUP_SETTINGS_WITHOUT_EFFECT),
}


class Operation(IntEnum):
    """An IncrementalAlterConfigs operation. The enum values are the protocol codes."""

    SET = 0
    DELETE = 1
    APPEND = 2
    SUBTRACT = 3


Changes = Mapping[str, str | None]
"""New values keyed by config name. A value of None removes the config."""


class ConfigChanges:
    """Computes the metadata records for config changes, based on the committed image."""

    def __init__(self, image: MetadataImage, config: BrokerConfig, elections: PartitionElections, controller_ids: frozenset[int]) -> None:
        """``controller_ids`` lists the controller nodes. A controller can have dynamic configs even if it is not registered."""
        self._image = image
        self._config = config
        self._elections = elections
        self._controller_ids = controller_ids

    def plan(
        self,
        request: AlterConfigsRequest | IncrementalAlterConfigsRequest,
        changes_of: Callable[[Any, Mapping[str, str]], Changes],
        *,
        is_forwarded: bool,
    ) -> Plan[AlterConfigsResponse.Body]:
        """Validate a request and compute the metadata records to write.

        :param changes_of: returns the changes for one resource in the request, given its current configs.
        :param is_forwarded: whether the request was forwarded by a broker, which has already validated any changes to its own configs.
        """
        counts = Counter((resource.resource_type, resource.resource_name) for resource in request.resources)
        rows: dict[tuple[int, str], AlterConfigsResponse.Response.Body] = {}
        records: list[ConfigRecord | ClearElrRecord] = []
        for resource in request.resources:
            kind, name = key = (resource.resource_type, resource.resource_name)
            if key in rows:
                continue
            refusal: ApiError | None = None
            try:
                if kind not in DEFINITIONS:
                    raise ApiError(Errors.UNSUPPORTED_VERSION, f"Unknown resource type {kind}.")
                if counts[key] > 1:
                    raise ApiError(Errors.INVALID_REQUEST, "Duplicate resource.")
                current = self._image.config(kind, name)
                changes = changes_of(resource, current)
                self._check(kind, name, changes, current, is_forwarded)
            except ApiError as error:
                refusal = error
            else:
                records += [
                    ConfigRecord(resource_type=kind, resource_name=name, name=key, value=value)
                    for key, value in changes.items()
                    if kind == CONFIG_BROKER or current.get(key) != value
                ]
            rows[key] = result_row(kind, name, refusal)
        records += self._cleared_elr(records)
        if len(records) > RECORDS_PER_REQUEST_MAX:
            raise ApiError(Errors.POLICY_VIOLATION, TOO_MANY_RECORDS)
        return Plan(
            response={"throttle_time": 0, "responses": list(rows.values())},
            records=() if request.validate_only else records,
        )

    def _cleared_elr(self, records: Iterable[ConfigRecord | ClearElrRecord]) -> list[ClearElrRecord]:
        """Build the records that clear the eligible leader replicas (ELR) when min.insync.replicas changes.

        The replicas in the ELR became eligible under the old value of min.insync.replicas. They may not be eligible under the new value
        (KIP-966).
        """
        if not self._elections.elr_enabled:
            return []
        return [
            ClearElrRecord(topic_name=record.resource_name if record.resource_type == CONFIG_TOPIC else "")
            for record in records
            if isinstance(record, ConfigRecord) and record.name == MIN_ISR
        ]

    def _check_min_isr(self, kind: int, name: str, changes: Changes) -> None:
        """Validate a change to min.insync.replicas.

        If eligible leader replicas are enabled, all controllers must use the same value. The config must then be set cluster-wide, and
        cannot be set per broker.
        """
        if kind != CONFIG_BROKER or MIN_ISR not in changes or not self._elections.elr_enabled:
            return
        if name:
            raise ApiError(Errors.INVALID_CONFIG, f"Broker-level {MIN_ISR} cannot be altered while ELR is enabled.")
        if changes[MIN_ISR] is None:
            raise ApiError(Errors.INVALID_CONFIG, f"Cluster-level {MIN_ISR} cannot be removed while ELR is enabled.")

    def _check_cordoned(self, changes: Changes, current: Mapping[str, str], is_forwarded: bool) -> None:
        """Validate a change to ``cordoned.log.dirs``.

        Only the broker knows which log directories it has. A request that adds a directory to the list must therefore go through that
        broker, which validates it. Removing a directory from the list is always allowed.
        """
        if metadata_version_of(self._image) < CORDONED_DIRECTORIES_SINCE:
            raise ApiError(
                Errors.INVALID_CONFIG,
                f"The {_CORDONED} configuration value cannot be set because it requires metadata.version >= 4.3-IV0",
            )
        if not is_forwarded and not _directories_in(changes[_CORDONED]) <= _directories_in(current.get(_CORDONED)):
            raise ApiError(
                Errors.INVALID_CONFIG,
                f"When updating {_CORDONED} via controllers,  the new value must be a subset of the current configuration value.",
            )

    def _check(self, kind: int, name: str, changes: Changes, current: Mapping[str, str], is_forwarded: bool) -> None:
        self._check_min_isr(kind, name, changes)
        if kind == CONFIG_BROKER and _CORDONED in changes:
            self._check_cordoned(changes, current, is_forwarded)
        resulting = dict(current)
        for config_name, value in changes.items():
            if value is None:
                resulting.pop(config_name, None)
            elif len(value) > VALUE_LENGTH_MAX:
                raise ApiError(
                    Errors.INVALID_CONFIG,
                    f"The configuration value cannot be added because it exceeds the maximum value size of {VALUE_LENGTH_MAX} bytes.",
                )
            else:
                resulting[config_name] = value
        if kind == CONFIG_TOPIC:
            if not name:
                raise ApiError(Errors.INVALID_REQUEST, "Default topic resources are not allowed.")
            validate_topic_name(name)
            # Check only the changed configs, so that a value set before the migration to KRaft does not block unrelated changes.
            changed = {key: value for key, value in resulting.items() if current.get(key) != value}
            validate_topic_configs(changed, self._config, resulting=resulting)
            if name not in self._image.topics_by_name:
                raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, f"The topic '{name}' does not exist.")
        elif kind == CONFIG_BROKER:
            self._check_node(name)
        elif kind == CONFIG_GROUP:
            if not name:
                raise ApiError(Errors.INVALID_REQUEST, "Default group resources are not allowed.")
            validate_group_configs(resulting, self._config)
        else:
            validate_client_metrics_configs(name, resulting)

    def _check_node(self, name: str) -> None:
        if not name:
            return
        digits = name[1:] if name[:1] in ("+", "-") else name
        if not (len(digits) <= 10 and digits.isascii() and digits.isdigit() and -(2**31) <= int(name) < 2**31):
            raise ApiError(Errors.INVALID_REQUEST, "Unable to parse broker name as a base 10 number.")
        node_id = int(name)
        if node_id < 0:
            raise ApiError(Errors.INVALID_REQUEST, "Invalid negative broker ID.")
        if not any(node_id in nodes for nodes in (self._image.brokers, self._image.controllers, self._controller_ids)):
            raise ApiError(Errors.BROKER_ID_NOT_REGISTERED, f"No node with id {node_id} found.")


def _directories_in(text: str | None) -> frozenset[str]:
    return frozenset(entry.strip() for entry in text.split(",")) if text and text.strip() else frozenset()


def ineffective_settings(records: Iterable[MetadataRecord]) -> list[tuple[str, list[str]]]:
    """Return the configs in these metadata records that KafkaLab does not implement, listed separately for each topic or group.

    Broker configs are excluded, because each broker logs its own warning.
    """
    found: dict[str, list[str]] = {}
    for record in records:
        if isinstance(record, ConfigRecord) and record.value is not None and record.resource_type in _WITHOUT_EFFECT:
            kind, names = _WITHOUT_EFFECT[record.resource_type]
            if record.name in names:
                found.setdefault(f"{kind} {record.resource_name}", []).append(record.name)
    return list(found.items())


def result_row(kind: int, name: str, refusal: ApiError | None) -> AlterConfigsResponse.Response.Body:
    """Build the response entry for one resource."""
    return {
        "error_code": 0 if refusal is None else int(refusal.error),
        "error_message": None if refusal is None else refusal.message,
        "resource_type": kind,
        "resource_name": name,
    }


def error_response(
    request: AlterConfigsRequest | IncrementalAlterConfigsRequest, error: Errors, message: str | None, version: int
) -> AlterConfigsResponse.Body:
    """Build a response with the same error for every resource."""
    refusal = ApiError(error, message)
    rows = [result_row(resource.resource_type, resource.resource_name, refusal) for resource in request.resources]
    return {"throttle_time": 0, "responses": rows}
