"""Maps each API to its handler on broker and controller listeners.

Each API has a module in :mod:`~kafkalab.engine.broker.apis` named after it, such as ``create_partitions.py`` for
``ApiKey.CREATE_PARTITIONS``, with these functions:

- ``handle`` processes a request.
- ``error_response`` builds the response for a request that fails as a whole, including when there is no active controller to forward it to.
- ``authorize`` checks the client's permissions: see :mod:`~kafkalab.engine.broker.access`.
- Variants with the suffix ``_on_controller`` override these functions on controllers.

:mod:`~kafkalab.engine.protocol.apis` defines each API's supported versions, which listeners serve it, and whether brokers forward it.
"""

from collections.abc import Iterator, Mapping
from importlib import import_module
from typing import Final

from kafkalab.engine.broker import apis
from kafkalab.engine.broker.access import Rule, guarded, on_cluster
from kafkalab.engine.broker.router import ErrorResponse, Handler
from kafkalab.engine.broker.services import ControllerServices, Services
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.protocol.apis import ONLY_ON_ZOOKEEPER, ApiKey, served
from kafkalab.engine.security.audit import Audit
from kafkalab.engine.telemetry.levels import RefusalsKey


class _Handlers(Mapping[ApiKey, tuple[Handler, ErrorResponse]]):
    """Imports each API module on first use, because only a few of the modules are needed at startup."""

    def __init__(self, *, on_controller: bool) -> None:
        self._on_controller = on_controller
        keys = [*(spec.key for spec in served(on_controller=on_controller)), *(() if on_controller else ONLY_ON_ZOOKEEPER)]
        self._loaded: dict[ApiKey, tuple[Handler, ErrorResponse] | None] = dict.fromkeys(keys)

    def __getitem__(self, key: ApiKey) -> tuple[Handler, ErrorResponse]:
        return self._loaded[key] or self._load(key)

    def __contains__(self, key: object) -> bool:
        return key in self._loaded

    def __iter__(self) -> Iterator[ApiKey]:
        return iter(self._loaded)

    def __len__(self) -> int:
        return len(self._loaded)

    def _load(self, key: ApiKey) -> tuple[Handler, ErrorResponse]:
        api = import_module(f"{apis.__name__}.{ApiKey(key).name.lower()}")
        handle, error_response = api.handle, api.error_response
        if self._on_controller:
            handle = getattr(api, "handle_on_controller", handle)
            error_response = getattr(api, "error_response_on_controller", error_response)
        self._loaded[key] = (handle, error_response)
        return handle, error_response


BROKER_HANDLERS: Final = _Handlers(on_controller=False)
CONTROLLER_HANDLERS: Final = _Handlers(on_controller=True)


def handlers_of(services: Services) -> Mapping[ApiKey, tuple[Handler, ErrorResponse]]:
    """Return the request handlers for a broker or controller. If the node has an authorizer, each handler is wrapped with a permission
    check.
    """
    on_controller = isinstance(services, ControllerServices)
    handlers = CONTROLLER_HANDLERS if on_controller else BROKER_HANDLERS
    if services.authorizer is None:
        return handlers
    audit = Audit(RefusalsKey(services.node_id, on_controller), services.clock, services.sink)
    return {
        key: (guarded(_rule(key, on_controller=on_controller), handle, error_response, services.authorizer, audit), error_response)
        for key, (handle, error_response) in handlers.items()
    }


def _rule(key: ApiKey, *, on_controller: bool) -> Rule:
    api = import_module(f"{apis.__name__}.{key.name.lower()}")
    # Fail closed: an API without an authorization rule must not be open to every client.
    rule: Rule = getattr(api, "authorize", on_cluster(AclOperation.CLUSTER_ACTION))
    return getattr(api, "authorize_on_controller", rule) if on_controller else rule
