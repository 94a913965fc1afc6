"""Describes and alters the quotas for users, clients and IP addresses (KIP-546)."""

from typing import TYPE_CHECKING, Final

from kafkalab.cli.tools.configs.entities import Changes, Entities
from kafkalab.cli.tools.frame import java
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.client.errors import check
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterClientQuotasRequest, DescribeClientQuotasRequest

CLIENT_QUOTAS: Final = ("producer_byte_rate", "consumer_byte_rate", "request_percentage", "controller_mutation_rate")
IP_QUOTAS: Final = ("connection_creation_rate",)
_WIRE_TYPES: Final = {"users": "user", "clients": "client-id", "ips": "ip"}
_TITLES: Final = {**_WIRE_TYPES, "users": "user-principal"}
_MATCH_TYPES: Final = {"": 1, None: 2}
"""DescribeClientQuotas match types: 0 is an exact name, 1 the default entity, 2 any name."""

_Entity = tuple[tuple[str, str], ...]


def describe(call: ToolCall, entities: Entities) -> None:
    """Print the quotas for the matching users, clients or IP addresses."""
    found = _quotas(call, entities)
    for entity in java.hash_order(found, _hash_code, capacity=len(found)):
        title = ", ".join(f"{_TITLES[kind]} '{name}'" if name else f"the default {_TITLES[kind]}" for kind, name in entity)
        values = found[entity]
        listed = ", ".join(f"{key}={java.show(values[key])}" for key in java.hash_order(values, capacity=len(values)))
        call.print(f"Quota configs for {title} are {listed}", {"entity": dict(entity), "quotas": values})


def alter(call: ToolCall, entities: Entities, changes: Changes) -> None:
    """Set and remove quotas."""
    present = {key for values in _quotas(call, entities).values() for key in values} if changes.deleted else set()
    if absent := [key for key in changes.deleted if key not in present]:
        raise ToolError(f"Invalid config(s): {','.join(absent)}", hint="Only quotas set directly on this entity can be deleted.")
    ops: list[AlterClientQuotasRequest.Op.Body] = [
        {"key": key, "value": _number(key, text), "remove": False} for key, text in changes.added.items()
    ]
    ops += [{"key": key, "value": 0.0, "remove": True} for key in changes.deleted]
    entity: list[AlterClientQuotasRequest.Entity.Body] = [
        {"entity_type": _WIRE_TYPES[kind], "entity_name": name or None} for kind, name in entities.items()
    ]
    result = call.client.ask_controller(ApiKey.ALTER_CLIENT_QUOTAS, {"entries": [{"entity": entity, "ops": ops}]}, "entries").entries[0]
    check(result.error_code, result.error_message)


def _number(key: str, text: str) -> float:
    try:
        return float(text)
    except ValueError as e:
        hint = "A quota is a number without a unit; rates are per second."
        raise ToolError(f"Cannot parse quota configuration value for {key}: {text}", hint=hint) from e


def _quotas(call: ToolCall, entities: Entities) -> dict[_Entity, dict[str, float]]:
    components: list[DescribeClientQuotasRequest.Component.Body] = [
        {"entity_type": _WIRE_TYPES[kind], "match_type": _MATCH_TYPES.get(name, 0), "match": name or None}
        for kind, name in entities.items()
    ]
    response = call.client.ask(ApiKey.DESCRIBE_CLIENT_QUOTAS, {"components": components, "strict": True})
    check(response.error_code, response.error_message)
    found = {}
    for entry in response.entries or ():
        names = {component.entity_type: component.entity_name or "" for component in entry.entity}
        entity = tuple((kind, names[wire_type]) for kind, wire_type in _WIRE_TYPES.items() if wire_type in names)
        found[entity] = {quota.key: quota.value for quota in entry.values}
    return found


def _hash_code(entity: _Entity) -> int:
    return 31 + sum(java.string_hash(_WIRE_TYPES[kind]) ^ java.string_hash(name) for kind, name in entity)
