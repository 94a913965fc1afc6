"""Broker-side handling of AlterConfigs and IncrementalAlterConfigs.

Only the broker itself can validate changes to its dynamic configs and set its log levels. All other resources are forwarded to the active
controller. The response merges both sets of results in request order.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.broker.config_resources import ConfigResourceType, broker_id_of
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.loggers import change_levels
from kafkalab.engine.common.config import BROKER_CONFIGS, ConfigType, applicable, validate_dynamic_configs
from kafkalab.engine.common.config.lists import edited_list
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.configs import Operation, result_row

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import AlterConfigsRequest, AlterConfigsResponse, IncrementalAlterConfigsRequest

    _Request = AlterConfigsRequest | IncrementalAlterConfigsRequest
    _Resource = AlterConfigsRequest.Resource | IncrementalAlterConfigsRequest.Resource
    # Both APIs use the same response structure.
    _Row = AlterConfigsResponse.Response.Body

_STORED: Final = (ConfigResourceType.TOPIC, ConfigResourceType.CLIENT_METRICS, ConfigResourceType.GROUP)


def handle(services: BrokerServices, ctx: RequestContext[AlterConfigsResponse.Body], request: _Request, *, is_incremental: bool) -> None:
    """Validate every resource, and forward the changes that the controller must apply."""
    resources: Sequence[_Resource] = request.resources
    counts = Counter((resource.resource_type, resource.resource_name) for resource in resources)
    own_rows = [_local_result(services, request, resource, counts, is_incremental=is_incremental) for resource in resources]
    remaining = [resource for resource, row in zip(resources, own_rows, strict=True) if row is None]

    def respond(decided: Callable[[_Resource], _Row]) -> None:
        rows = [decided(resource) if row is None else row for resource, row in zip(resources, own_rows, strict=True)]
        ctx.respond({"throttle_time": 0, "responses": rows})

    if not remaining:
        respond(lambda resource: result_row(resource.resource_type, resource.resource_name, None))
        return

    def answered(response: AlterConfigsResponse) -> None:
        rows = {(row.resource_type, row.resource_name): row for row in response.responses}

        def decided(resource: _Resource) -> _Row:
            key = (resource.resource_type, resource.resource_name)
            row = rows.get(key)
            if row is None:
                return result_row(*key, ApiError(Errors.UNKNOWN_SERVER_ERROR))
            return {"error_code": row.error_code, "error_message": row.error_message, "resource_type": key[0], "resource_name": key[1]}

        respond(decided)

    def refused(error: Errors, message: str) -> None:
        respond(lambda resource: result_row(resource.resource_type, resource.resource_name, ApiError(error, message)))

    body = {"resources": [_copy(resource, is_incremental) for resource in remaining], "validate_only": request.validate_only}
    services.controller_channel.forward_body(ctx, body, on_response=answered, refuse=refused)


def _copy(resource: Any, is_incremental: bool) -> Mapping[str, Any]:
    configs = [
        {"name": config.name, "value": config.value} | ({"config_operation": config.config_operation} if is_incremental else {})
        for config in resource.configs
    ]
    return {"resource_type": resource.resource_type, "resource_name": resource.resource_name, "configs": configs}


def _local_result(
    services: BrokerServices, request: _Request, resource: Any, counts: Mapping[tuple[int, str], int], *, is_incremental: bool
) -> _Row | None:
    """Return the result of a resource's config change if this broker can reject or apply the change itself. Return None if the change must
    be forwarded.
    """
    key = (resource.resource_type, resource.resource_name)
    try:
        if counts[key] > 1:
            raise ApiError(Errors.INVALID_REQUEST, "Each resource must appear at most once.")
        _check(services, resource, is_incremental=is_incremental)
        if resource.resource_type != ConfigResourceType.BROKER_LOGGER:
            return None
        change_levels(services.node_id, resource, validate_only=request.validate_only)
    except ApiError as refusal:
        return result_row(*key, refusal)
    return result_row(*key, None)


def _check(services: BrokerServices, resource: Any, *, is_incremental: bool) -> None:
    names = [config.name for config in resource.configs]
    if len(set(names)) < len(names):
        raise ApiError(Errors.INVALID_REQUEST, "Error due to duplicate config keys")
    nulls = [
        config.name
        for config in resource.configs
        if config.value is None and not (is_incremental and config.config_operation == Operation.DELETE)
    ]
    if nulls:
        raise ApiError(Errors.INVALID_REQUEST, f"Null value not supported for : {', '.join(nulls)}")
    kind, name = resource.resource_type, resource.resource_name
    if kind == ConfigResourceType.BROKER:
        if name and (node_id := broker_id_of(name, "Node id")) != services.node_id:
            raise ApiError(Errors.INVALID_REQUEST, f"Unexpected broker id, expected {services.node_id}, but received {node_id}")
        if is_incremental:
            configs = applicable(services.image.config(kind, name), per_broker=bool(name))
            for config in resource.configs:
                _apply(configs, config)
        else:
            configs = {config.name: config.value for config in resource.configs}
        validate_dynamic_configs(configs, services.config, per_broker=bool(name))
    elif kind not in _STORED and not (kind == ConfigResourceType.BROKER_LOGGER and is_incremental):
        raise ApiError(Errors.INVALID_REQUEST, f"Unknown resource type {kind}")


def _apply(configs: dict[str, str], change: IncrementalAlterConfigsRequest.Config) -> None:
    """Apply one change to a copy of a broker's configs.

    :raises ApiError: if the change is invalid. Kafka's brokers and controllers word this error differently, and the message here uses the
        brokers' wording.
    """
    name, operation = change.name, change.config_operation
    if operation == Operation.DELETE:
        configs.pop(name, None)
        return
    assert change.value is not None, "null values are refused before"
    if operation == Operation.SET:
        configs[name] = change.value
        return
    if operation not in (Operation.APPEND, Operation.SUBTRACT):
        raise ApiError(Errors.INVALID_REQUEST, f"Unknown operations type {operation}")
    definition = BROKER_CONFIGS.get(name)
    if definition is None:
        raise ApiError(Errors.INVALID_CONFIG, f"Unknown config name: {name}")
    if definition.type is not ConfigType.LIST:
        word = Operation(operation).name.lower()
        raise ApiError(Errors.INVALID_CONFIG, f"Config value {word} is not allowed for config key: {name}")
    configs[name] = edited_list(configs.get(name, definition.default), change.value, appends=operation == Operation.APPEND)
