"""IncrementalAlterConfigs, versions 0 and 1: sets or deletes configs, and adds or removes items in list-valued configs (KIP-339).

v1 is flexible. The changes to each resource are applied atomically. Brokers validate changes to their own configs and forward the request
to the active controller. Log level changes are always applied locally, even on a standby controller.
"""

from collections.abc import Mapping
from copy import copy
from functools import partial
from typing import TYPE_CHECKING

from kafkalab.engine.broker import config_changes
from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.config_access import sift_resources
from kafkalab.engine.broker.config_resources import ConfigResourceType
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.loggers import change_levels
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.config import ConfigDefinition, ConfigType
from kafkalab.engine.common.config.lists import edited_list
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller import configs
from kafkalab.engine.controller.configs import DEFINITIONS, Changes, Operation, result_row
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices, ControllerServices
    from kafkalab.engine.protocol.messages import IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse


def authorize(access: Access, request: IncrementalAlterConfigsRequest) -> None:
    """Changing a broker's log levels requires AlterConfigs on the cluster. The controller checks permissions for all other resources."""
    sift_resources(access, request, _loggers(request), AclOperation.ALTER_CONFIGS)


def authorize_on_controller(access: Access, request: IncrementalAlterConfigsRequest) -> None:
    """Require AlterConfigs on each topic or group. Controller loggers require ClusterAction, and all other resources require AlterConfigs
    on the cluster.
    """
    stored = [resource for resource in request.resources if resource.resource_type != ConfigResourceType.BROKER_LOGGER]
    sift_resources(access, request, _loggers(request), AclOperation.CLUSTER_ACTION)
    sift_resources(access, request, stored, AclOperation.ALTER_CONFIGS)


def handle(services: BrokerServices, ctx: RequestContext, request: IncrementalAlterConfigsRequest) -> None:
    """Handle the broker-local parts of the request, and forward the rest to the active controller."""
    config_changes.handle(services, ctx, request, is_incremental=True)


def handle_on_controller(
    services: ControllerServices, ctx: RequestContext[IncrementalAlterConfigsResponse.Body], request: IncrementalAlterConfigsRequest
) -> None:
    """Handle the whole request on the controller."""
    loggers = _loggers(request)
    if not loggers:
        services.submit(ctx, request, partial(_plan, ctx.is_forwarded), error_response)
        return
    rows = [_change_levels(services, resource, validate_only=request.validate_only) for resource in loggers]
    others = tuple(resource for resource in request.resources if resource not in loggers)

    def respond(body: IncrementalAlterConfigsResponse.Body) -> None:
        ctx.respond({**body, "responses": [*body["responses"], *rows]})

    if others:
        rest = copy(request)
        rest.resources = others
        services.submit(ctx, rest, partial(_plan, ctx.is_forwarded), error_response, respond=respond)
    else:
        respond({"throttle_time": 0, "responses": ()})


def _loggers(request: IncrementalAlterConfigsRequest) -> list[IncrementalAlterConfigsRequest.Resource]:
    return [resource for resource in request.resources if resource.resource_type == ConfigResourceType.BROKER_LOGGER]


def _change_levels(
    services: ControllerServices, resource: IncrementalAlterConfigsRequest.Resource, *, validate_only: bool
) -> IncrementalAlterConfigsResponse.Response.Body:
    refusal: ApiError | None = None
    try:
        change_levels(services.node_id, resource, validate_only=validate_only)
    except ApiError as error:
        refusal = error
    return result_row(resource.resource_type, resource.resource_name, refusal)


def _plan(
    is_forwarded: bool, controller: QuorumController, request: IncrementalAlterConfigsRequest
) -> Plan[IncrementalAlterConfigsResponse.Body]:
    return controller.plan_config_changes(request, _changes, is_forwarded=is_forwarded)


def _changes(resource: IncrementalAlterConfigsRequest.Resource, current: Mapping[str, str]) -> Changes:
    definitions = DEFINITIONS[resource.resource_type]
    return {
        config.name: _changed_value(
            definitions.get(config.name), config.name, config.config_operation, config.value, current.get(config.name)
        )
        for config in resource.configs
    }


def _changed_value(definition: ConfigDefinition | None, name: str, operation: int, value: str | None, current: str | None) -> str | None:
    """The new value of a config after one IncrementalAlterConfigs operation.

    :raises ApiError: INVALID_CONFIG for a list operation on a non-list config, INVALID_REQUEST for an unknown operation.
    """
    if operation == Operation.SET:
        return value
    if operation == Operation.DELETE:
        return None
    if operation not in (Operation.APPEND, Operation.SUBTRACT):
        raise ApiError(Errors.INVALID_REQUEST, f"Unknown operations type {operation}")
    if definition is None or definition.type is not ConfigType.LIST:
        raise ApiError(Errors.INVALID_CONFIG, f"Can't {Operation(operation).name} to key {name} because its type is not LIST.")
    base = definition.default if current is None else current
    return edited_list(base, value or "", appends=operation == Operation.APPEND)


def error_response(
    request: IncrementalAlterConfigsRequest, error: Errors, message: str | None, version: int
) -> IncrementalAlterConfigsResponse.Body:
    """Build a response with the error set on each resource."""
    return configs.error_response(request, error, message, version)
