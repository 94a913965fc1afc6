"""Enforces the authorizer's decisions on requests.

Each API module defines an authorization rule, ``authorize(access, request)``, which runs before the handler. The rule can deny the whole
request. It can also remove just the denied parts and report errors for them in the response. Either way, the handler sees only authorized
operations. Rules are skipped for super users, and also if the node has no authorizer.
"""

from collections.abc import Callable, Mapping
from copy import copy
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import CLUSTER_NAME, AclAction, AclOperation, ResourceType, acl_host
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.protocol.apis import API_SPECS

if TYPE_CHECKING:
    from kafkalab.engine.broker.router import ErrorResponse, Handler
    from kafkalab.engine.broker.services import Services
    from kafkalab.engine.security.audit import Audit
    from kafkalab.engine.security.authorizer import Authorizer

Body = Mapping[str, Any]
Rule = Callable[["Access", Any], Body | None]
"""An authorization rule. It can raise :class:`ApiError` or return a response to prevent the handler from running."""

ERRORS: Final = {
    ResourceType.TOPIC: Errors.TOPIC_AUTHORIZATION_FAILED,
    ResourceType.GROUP: Errors.GROUP_AUTHORIZATION_FAILED,
    ResourceType.CLUSTER: Errors.CLUSTER_AUTHORIZATION_FAILED,
    ResourceType.TRANSACTIONAL_ID: Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
}
MESSAGES: Final = {
    ResourceType.TOPIC: "Topic authorization failed.",
    ResourceType.GROUP: "Group authorization failed.",
    ResourceType.CLUSTER: "Cluster authorization failed.",
    ResourceType.TRANSACTIONAL_ID: "Transactional Id authorization failed.",
}
"""Kafka's error messages for failed authorization. Not all response types include a message."""


class Access:
    """Authorization checks for a single request."""

    __slots__ = ("_audit", "_authorizer", "_error_response", "_host", "_principal", "ctx", "denied_items", "services")

    def __init__(
        self, authorizer: Authorizer, audit: Audit, services: Services, ctx: RequestContext, error_response: ErrorResponse
    ) -> None:
        self._authorizer = authorizer
        self._audit = audit
        self._error_response = error_response
        self._principal = str(ctx.principal)
        self._host = acl_host(ctx.connection.client_host)
        self.services = services
        self.ctx = ctx
        self.denied_items: tuple[Any, ...] = ()

    def allows(self, operation: AclOperation, resource_type: ResourceType, name: str = CLUSTER_NAME, *, audit: bool = True) -> bool:
        """Whether the operation is authorized. Pass ``audit=False`` if the client did not explicitly request this resource.

        :raises ApiError: if the ACLs are not loaded yet. As in Kafka, this is not reported as an authorization error, because clients do
        not retry authorization errors.
        """
        action = AclAction(self._principal, self._host, operation, resource_type, name)
        denial = self._authorizer.denial(action)
        if denial is None:
            return True
        if audit:
            self._audit.refused(action, denial, API_SPECS[self.ctx.api_key].name, self.ctx.client_id)
        if denial.cause == "not_loaded":
            raise ApiError(
                Errors.UNKNOWN_SERVER_ERROR,
                "This node has not loaded the ACLs yet. Until it does, it only accepts requests from super.users.",
            )
        return False

    def allows_on_any(self, operation: AclOperation, resource_type: ResourceType) -> bool:
        """Whether the operation is authorized on at least one resource of this type."""
        return self._authorizer.allows_on_any(AclAction(self._principal, self._host, operation, resource_type, ""))

    def sees_topic(self, name: str) -> bool:
        """Whether a topic that the client did not explicitly request may appear in a response."""
        return self.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name, audit=False)

    def require(self, operation: AclOperation, resource_type: ResourceType, name: str = CLUSTER_NAME) -> None:
        """Deny the whole request unless the operation is authorized."""
        if not self.allows(operation, resource_type, name):
            message = f"Request {API_SPECS[self.ctx.api_key].name} of {self._principal} needs {operation.name} permission."
            raise ApiError(ERRORS[resource_type], message if resource_type is ResourceType.CLUSTER else None)

    def topic_name(self, topic: Any) -> str | None:
        """Resolve a requested topic, given by name or id, to its name. Return None for an unknown id."""
        if getattr(topic, "topic_id", None) is None:
            return getattr(topic, "name", None)
        return self.services.image.topic_name(topic.topic_id)

    def sift(
        self,
        request: Any,
        field: str,
        operation: AclOperation,
        resource_type: ResourceType,
        name_of: Callable[[Any], str | None] = str,
        *,
        message: str | None = None,
    ) -> None:
        """Reject the unauthorized items in one of the request's list fields. Items that have no resource name are passed on to the handler
        unchecked.
        """
        refused = [
            item
            for item in getattr(request, field)
            if (name := name_of(item)) is not None and not self.allows(operation, resource_type, name)
        ]
        self.refuse(request, field, refused, ERRORS[resource_type], message)

    def deny_unauthorized_topics(self, request: Any, operation: AclOperation, *, message: str | None = None) -> None:
        """Reject each topic in the request's ``topics`` field for which the client is not authorized. See :meth:`sift`."""
        self.sift(request, "topics", operation, ResourceType.TOPIC, self.topic_name, message=message)

    def refuse(self, request: Any, field: str, items: list[Any], error: Errors, message: str | None = None) -> None:
        """Reject individual items in a request by removing them from it. Each removed item gets an error result, which the API's
        ``error_response`` builds.
        """
        if not items:
            return
        self.denied_items += tuple(items)
        refused = copy(request)
        setattr(refused, field, items)
        taken = set(map(id, items))
        setattr(request, field, [item for item in getattr(request, field) if id(item) not in taken])
        response = self._error_response(refused, error, message, self.ctx.version)
        rows = {key: value for key, value in response.items() if isinstance(value, list)}
        self.ctx.connection.stats.last_error = error.name
        self.amend(lambda body: {**body, **{key: [*body[key], *more] for key, more in rows.items()}})

    def keep(self, field: str, is_visible: Callable[[Body], bool]) -> None:
        """Filter a list field of the response with ``is_visible``."""
        self.amend(lambda body: {**body, field: [row for row in body.get(field, ()) if is_visible(row)]})

    def amend(self, change: Callable[[Body], Body]) -> None:
        """Register a function that modifies the response before it is sent. The functions run in reverse order of registration."""
        self.ctx.channel = _AmendingChannel(self.ctx, change)


class _AmendingChannel:
    def __init__(self, ctx: RequestContext, change: Callable[[Body], Body]) -> None:
        self._channel = ctx.channel
        self._change = change

    def send_response(self, ctx: RequestContext, body: Body | None) -> None:
        if body is None:
            # Closing the connection is the only way to signal an error to a producer with acks=0.
            self.close("produce_without_acks_failed", f"a produce request with acks=0: {ctx.connection.stats.last_error}")
        else:
            self._channel.send_response(ctx, self._change(body))

    def send_encoded(self, ctx: RequestContext, frame: bytes) -> None:
        raise AssertionError("forwarded requests are authorized by the controller, which encodes the response")

    def close(self, reason: str, detail: str) -> None:
        self._channel.close(reason, detail)


def guarded(rule: Rule, handle: Handler, error_response: ErrorResponse, authorizer: Authorizer, audit: Audit) -> Handler:
    """Wrap a handler so that the authorization rule runs first."""

    def handle_if_allowed(services: Services, ctx: RequestContext, request: Any) -> Body | None:
        if not authorizer.is_super_user(str(ctx.principal)):
            access = ctx.access = Access(authorizer, audit, services, ctx, error_response)
            if (refusal := rule(access, request)) is not None:
                return refusal
        return handle(services, ctx, request)

    return handle_if_allowed


def anyone(access: Access, request: Any) -> None:
    """The authorization rule for APIs that require no permissions."""


def in_handler(access: Access, request: Any) -> None:
    """An authorization rule that does nothing. For some APIs, the required permissions depend on the current state. Those APIs use this
    rule, and their handlers check ``ctx.access`` directly.
    """


def on_cluster(operation: AclOperation) -> Rule:
    """Return an authorization rule that requires permission for ``operation`` on the cluster."""
    return lambda access, request: access.require(operation, ResourceType.CLUSTER)


def on_group(operation: AclOperation) -> Rule:
    """Return an authorization rule that requires permission for ``operation`` on the request's group."""
    return lambda access, request: access.require(operation, ResourceType.GROUP, request.group_id)


def on_topics(operation: AclOperation, *, message: str | None = None) -> Rule:
    """Return an authorization rule that requires permission for ``operation`` on each topic in the request."""
    return lambda access, request: access.deny_unauthorized_topics(request, operation, message=message)
