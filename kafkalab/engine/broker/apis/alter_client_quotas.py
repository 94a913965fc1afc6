"""AlterClientQuotas, versions 0 and 1: changes the quotas of users, client ids and addresses (KIP-546, KIP-612).

v1 is flexible. User and client id quotas are enforced by :mod:`~kafkalab.engine.broker.quotas`.
"""

import math
from collections.abc import Mapping
from ipaddress import ip_address
from types import MappingProxyType
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.quotas.accounts import CLIENT_ID, FETCH, MUTATION, PRODUCE, REQUEST, USER
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import RECORDS_PER_REQUEST_MAX, TOO_MANY_RECORDS, Plan
from kafkalab.engine.metadata.image import QuotaEntityKey
from kafkalab.engine.protocol.metadata_records import ClientQuotaRecord, QuotaEntity

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterClientQuotasRequest, AlterClientQuotasResponse

IP: Final = "ip"
ENTITY_TYPES: Final = (USER, CLIENT_ID, IP)

_INT_MAX: Final = 2**31 - 1
_LONG_MAX: Final = 2**63 - 1
_FRACTION_MAX: Final = 1e-6
# The maximum value and type name of each integer quota. Quotas that allow fractional values map to None.
_CLIENT_LIMITS: Final[Mapping[str, tuple[int, str] | None]] = MappingProxyType(
    {
        PRODUCE: (_LONG_MAX, "a LONG"),
        FETCH: (_LONG_MAX, "a LONG"),
        REQUEST: None,
        MUTATION: None,
    }
)
_IP_LIMITS: Final[Mapping[str, tuple[int, str] | None]] = MappingProxyType({"connection_creation_rate": (_INT_MAX, "an INT")})

authorize = on_cluster(AclOperation.ALTER_CONFIGS)


def handle(services: ControllerServices, ctx: RequestContext[AlterClientQuotasResponse.Body], request: AlterClientQuotasRequest) -> None:
    """Apply the quota changes. All changes for one entity succeed or fail together."""
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: AlterClientQuotasRequest) -> Plan[AlterClientQuotasResponse.Body]:
    results: dict[QuotaEntityKey, ApiError | None] = {}
    records: list[ClientQuotaRecord] = []
    for entry in request.entries:
        entity = tuple(sorted({part.entity_type: part.entity_name for part in entry.entity}.items()))
        changes = {op.key: None if op.remove else op.value for op in entry.ops}
        if entity in results or len(changes) < len(entry.ops):
            results[entity] = ApiError(Errors.INVALID_REQUEST, f"Ignoring duplicate entity {_format_entity(entity)}")
            continue
        try:
            records += _alter_one(controller, entity, changes)
            results[entity] = None
        except ApiError as refusal:
            results[entity] = refusal
    if len(records) > RECORDS_PER_REQUEST_MAX:
        raise ApiError(Errors.POLICY_VIOLATION, TOO_MANY_RECORDS)
    rows = [quota_row(entity, refusal) for entity, refusal in results.items()]
    return Plan(response={"throttle_time": 0, "entries": rows}, records=() if request.validate_only else records)


def _alter_one(controller: QuorumController, entity: QuotaEntityKey, changes: Mapping[str, float | None]) -> list[ClientQuotaRecord]:
    limits = _limits_of(entity)
    current = controller.image.client_quotas.get(entity, {})
    parts = tuple(QuotaEntity(entity_type=kind, entity_name=name) for kind, name in entity)
    records = []
    for key, value in changes.items():
        if value is None:
            if key in current:
                records.append(ClientQuotaRecord(entity=parts, key=key, value=0.0, remove=True))
            continue
        _check_value(limits, key, value)
        if current.get(key) != value:
            records.append(ClientQuotaRecord(entity=parts, key=key, value=value, remove=False))
    return records


def _limits_of(entity: QuotaEntityKey) -> Mapping[str, tuple[int, str] | None]:
    """Return the quotas that can be set on an entity. Raise an error if the entity is invalid."""
    if not entity:
        raise ApiError(Errors.INVALID_REQUEST, "Invalid empty client quota entity")
    for kind, name in entity:
        if kind not in ENTITY_TYPES:
            raise ApiError(Errors.INVALID_REQUEST, f"Unhandled client quota entity type: {kind}")
        if name == "":
            raise ApiError(Errors.INVALID_REQUEST, f"Empty {kind} not supported")
    names = dict(entity)
    if IP not in names:
        return _CLIENT_LIMITS
    if len(names) > 1:
        raise ApiError(Errors.INVALID_REQUEST, "Invalid quota entity combination, IP entity shouldnot be combined with User or ClientId")
    address = names[IP]
    if address is not None and not _is_address(address):
        raise ApiError(Errors.INVALID_REQUEST, f"{address} is not a valid IP or resolvable host.")
    return _IP_LIMITS


def _is_address(text: str) -> bool:
    # Accept only "localhost" and IP addresses. Resolving other host names would block the controller on DNS.
    if text == "localhost":
        return True
    try:
        ip_address(text)
    except ValueError:
        return False
    return True


def _check_value(limits: Mapping[str, tuple[int, str] | None], key: str, value: float) -> None:
    if key not in limits:
        raise ApiError(Errors.INVALID_REQUEST, f"Invalid configuration key {key}")
    if not math.isfinite(value):
        raise ApiError(Errors.INVALID_REQUEST, f"Quota {key} must be a finite number")
    if value <= 0.0:
        raise ApiError(Errors.INVALID_REQUEST, f"Quota {key} must be greater than 0")
    whole = limits[key]
    if whole is None:
        return
    greatest, type_name = whole
    if value > greatest:
        raise ApiError(Errors.INVALID_REQUEST, f"Proposed value for {key} is too large for {type_name}.")
    if not abs(value % 1.0) <= _FRACTION_MAX:
        raise ApiError(Errors.INVALID_REQUEST, f"{key} cannot be a fractional value.")


def quota_row(entity: QuotaEntityKey, refusal: ApiError | None) -> AlterClientQuotasResponse.Entry.Body:
    """Build the response entry for one quota entity."""
    return {
        "error_code": 0 if refusal is None else int(refusal.error),
        "error_message": None if refusal is None else refusal.message,
        "entity": [{"entity_type": kind, "entity_name": name} for kind, name in entity],
    }


def _format_entity(entity: QuotaEntityKey) -> str:
    """Format an entity as it appears in Kafka's error messages."""
    parts = ", ".join(f"{kind}={'null' if name is None else name}" for kind, name in entity)
    return f"ClientQuotaEntity(entries={{{parts}}})"


def error_response(request: AlterClientQuotasRequest, error: Errors, message: str | None, version: int) -> AlterClientQuotasResponse.Body:
    """Build a response with the error set on each entity."""
    rows: list[AlterClientQuotasResponse.Entry.Body] = [
        {
            "error_code": int(error),
            "error_message": message,
            "entity": [{"entity_type": part.entity_type, "entity_name": part.entity_name} for part in entry.entity],
        }
        for entry in request.entries
    ]
    return {"throttle_time": 0, "entries": rows}
