"""The BROKER_LOGGER config resource: the Python loggers of a node's process, with Kafka's level names (KIP-412).

A change applies immediately and is lost when the process exits. Nodes that run as threads in one process share their loggers, so a change
on one node applies to all of them.
"""

import logging
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.config_resources import broker_id_of
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.configs import Operation

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import IncrementalAlterConfigsRequest

log = logging.getLogger(__name__)

ROOT: Final = "root"
LEVELS: Final[Mapping[str, int]] = {
    "FATAL": logging.CRITICAL,
    "ERROR": logging.ERROR,
    "WARN": logging.WARNING,
    "INFO": logging.INFO,
    "DEBUG": logging.DEBUG,
    # Python has no TRACE level, so use an arbitrary level below DEBUG.
    "TRACE": 5,
}


def logger_levels() -> dict[str, str]:
    """The effective level of each logger."""
    names = [ROOT, *sorted(logging.Logger.manager.loggerDict)]
    return {name: _name_of(_logger(name).getEffectiveLevel()) for name in names}


def change_levels(node_id: int, resource: IncrementalAlterConfigsRequest.Resource, *, validate_only: bool) -> None:
    """Apply the changes in an IncrementalAlterConfigs request to a node's loggers.

    :raises ApiError: with Kafka's error message if any change is invalid. In that case, no changes are applied.
    """
    if (asked := broker_id_of(resource.resource_name, "Node id")) != node_id:
        raise ApiError(Errors.INVALID_REQUEST, f"Unexpected node id. Expected {node_id}, but received {asked}")
    _check(resource.configs)
    if validate_only:
        return
    for config in resource.configs:
        level = LEVELS[config.value or ""] if config.config_operation == Operation.SET else logging.NOTSET
        _logger(config.name).setLevel(level)
        log.info("node %d: set logger %s to %s", node_id, config.name, config.value or "the level of its parent logger")


def _check(configs: Iterable[IncrementalAlterConfigsRequest.Config]) -> None:
    known = {ROOT, *logging.Logger.manager.loggerDict}
    for config in configs:
        name, operation = config.name, config.config_operation
        if operation in (Operation.APPEND, Operation.SUBTRACT):
            word = Operation(operation).name
            raise ApiError(Errors.INVALID_REQUEST, f"{word} operation is not allowed for the BROKER_LOGGER resource")
        if operation not in (Operation.SET, Operation.DELETE):
            raise ApiError(Errors.INVALID_REQUEST, f"Unknown operations type {operation}")
        if name not in known:
            raise ApiError(Errors.INVALID_CONFIG, f"Logger {name} does not exist!")
        if operation == Operation.DELETE:
            if name == ROOT:
                raise ApiError(Errors.INVALID_REQUEST, f"Removing the log level of the {ROOT} logger is not allowed")
        elif config.value not in LEVELS:
            raise ApiError(
                Errors.INVALID_CONFIG,
                f"Cannot set the log level of {name} to {config.value} as it is not a supported log level. "
                f"Valid log levels are {', '.join(sorted(LEVELS))}",
            )


def _logger(name: str) -> logging.Logger:
    return logging.getLogger(None if name == ROOT else name)


def _name_of(level: int) -> str:
    if level > logging.CRITICAL:
        return "OFF"
    return next((name for name, number in LEVELS.items() if level >= number), "TRACE")
