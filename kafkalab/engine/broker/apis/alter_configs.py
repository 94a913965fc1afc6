"""AlterConfigs, versions 0 to 2: replaces all configs of a resource; configs that are not listed are removed.

v1 sends the response before throttling the client. v2 is flexible. Current clients use IncrementalAlterConfigs instead.
"""

from collections.abc import Mapping
from functools import partial
from typing import TYPE_CHECKING

from kafkalab.engine.broker import config_changes
from kafkalab.engine.broker.access import Access, anyone
from kafkalab.engine.broker.config_access import sift_resources
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.controller import configs
from kafkalab.engine.controller.configs import Changes
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices, ControllerServices
    from kafkalab.engine.protocol.messages import AlterConfigsRequest, AlterConfigsResponse

authorize = anyone
"""Brokers only validate and forward the request. The controller authorizes it."""


def authorize_on_controller(access: Access, request: AlterConfigsRequest) -> None:
    """Require AlterConfigs on each topic or group. For other resource types, require AlterConfigs on the cluster."""
    sift_resources(access, request, request.resources, AclOperation.ALTER_CONFIGS)


def handle(services: BrokerServices, ctx: RequestContext, request: AlterConfigsRequest) -> None:
    """Handle the broker-local parts of the request, and forward the rest to the active controller."""
    config_changes.handle(services, ctx, request, is_incremental=False)


def handle_on_controller(
    services: ControllerServices, ctx: RequestContext[AlterConfigsResponse.Body], request: AlterConfigsRequest
) -> None:
    """Handle the whole request on the controller."""
    services.submit(ctx, request, partial(_plan, ctx.is_forwarded), error_response)


def _plan(is_forwarded: bool, controller: QuorumController, request: AlterConfigsRequest) -> Plan[AlterConfigsResponse.Body]:
    return controller.plan_config_changes(request, _changes, is_forwarded=is_forwarded)


def _changes(resource: AlterConfigsRequest.Resource, current: Mapping[str, str]) -> Changes:
    given = {config.name: config.value for config in resource.configs}
    return {**given, **{name: None for name in current if name not in given}}


def error_response(request: AlterConfigsRequest, error: Errors, message: str | None, version: int) -> AlterConfigsResponse.Body:
    """Build a response with the error set on each resource."""
    return configs.error_response(request, error, message, version)
