"""Validates fault rules and determines which APIs they apply to. A rule that could never fire is rejected."""

from dataclasses import replace
from functools import lru_cache
from typing import Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.faults.api_errors import errors_of
from kafkalab.engine.faults.subjects import conditions_of
from kafkalab.engine.protocol.apis import API_SPECS, ONLY_ON_ZOOKEEPER, ApiKey, ApiRole, apis_with
from kafkalab.engine.protocol.names import UnknownName, api_named, error_named, nearest
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES
from kafkalab.engine.telemetry.rules import Effect, Rule

INT32_MAX: Final = 2**31 - 1
CONDITIONS: Final = ("topic", "partition", "group", "transactional_id")
DROPS: Final = ("request", "response")

_LOGIN: Final = frozenset({ApiKey.SASL_HANDSHAKE, ApiKey.SASL_AUTHENTICATE})
APIS: Final = tuple(spec.key for spec in API_SPECS.values() if (spec.on_broker or spec.on_controller) and spec.key not in _LOGIN)
"""The APIs that fault rules can target."""
_APIS_OF_EFFECT: Final = {
    Effect.CORRUPT: (ApiKey.FETCH,),
    Effect.EXPIRE: apis_with(ApiRole.HEARTBEAT),
    Effect.FENCE: (ApiKey.END_TXN,),
}
_BEFORE_OR_AFTER: Final = frozenset({Effect.ERROR, Effect.DELAY, Effect.CLOSE})
_RANGES: Final = {
    "partition": (0, INT32_MAX),
    "node": (0, INT32_MAX),
    "times": (1, INT32_MAX),
    "after": (0, INT32_MAX),
    "seed": (0, 2**64 - 1),
    "throttle_ms": (0, INT32_MAX),
    "delay_ms": (0.0, float(INT32_MAX)),
    "probability": (0.0, 1.0),
}


class InvalidRule(ValueError):
    """Raised when a fault rule or an operation on a held request is invalid. The message explains the valid options."""


def checked(rule: Rule) -> Rule:
    """Validate a fault rule. Return the rule with its API and error names normalized to Kafka's spelling.

    :raises InvalidRule: if the rule is invalid.
    """
    _check_values(rule)
    if len(rule.effects) != 1:
        text = translatable("A rule must specify exactly one of: error, delay_ms, throttle_ms, drop, close, corrupt, hold, expire, fence.")
        raise InvalidRule(text)
    if rule.after_work and rule.effect not in _BEFORE_OR_AFTER:
        raise InvalidRule(translatable("after_work can only be used with error, delay_ms or close."))
    if rule.client is not None and rule.client.startswith(OWN_CLIENT_PREFIXES):
        raise InvalidRule(translatable("Rules do not apply to KafkaLab's internal client {client}.").format(client=rule.client))
    try:
        key = None if rule.api is None else api_named(rule.api)
        if key is not None:
            _check_api(key, rule)
            rule = replace(rule, api=API_SPECS[key].name)
        if rule.error is not None:
            rule = replace(rule, error=checked_error(key, rule.error).name)
    except UnknownName as e:
        raise InvalidRule(*e.args) from None
    if not apis_of(rule):
        raise InvalidRule(translatable("No API supports this combination of effect and conditions."))
    return rule


def checked_error(api_key: ApiKey | None, name: str | int) -> Errors:
    """Look up an error by name or code, and check that the API can return that error. If ``api_key`` is None, the error must be valid for
    at least one API.

    :raises InvalidRule: if the error is unknown or is not valid for the API.
    """
    possible = errors_of(api_key) if api_key is not None else tuple(dict.fromkeys(error for key in APIS for error in errors_of(key)))
    try:
        error = error_named(name, possible)
    except UnknownName as e:
        raise InvalidRule(*e.args) from None
    if error in possible:
        return error
    near = nearest(error.name, (candidate.name for candidate in possible))
    if api_key is None:
        raise InvalidRule(translatable("A rule cannot return {error}. Did you mean {nearest}?").format(error=error.name, nearest=near))
    text = translatable("{api} cannot return {error}. Did you mean {nearest}? Valid errors: {errors}.")
    raise InvalidRule(text.format(api=API_SPECS[api_key].name, error=error.name, nearest=near, errors=", ".join(e.name for e in possible)))


@lru_cache(maxsize=256)
def apis_of(rule: Rule) -> frozenset[ApiKey]:
    """Return the APIs that a fault injection rule applies to. If the rule does not specify an API, return every API that is compatible with
    its fault type and conditions.
    """
    keys = _APIS_OF_EFFECT.get(rule.effect, APIS) if rule.api is None else (api_named(rule.api),)
    asked = {name for name in CONDITIONS if getattr(rule, name) is not None}
    return frozenset(
        key for key in keys if (rule.error is None or Errors[rule.error] in errors_of(key)) and (not asked or asked <= conditions_of(key))
    )


def check_number(name: str, value: Any, low: float, high: float) -> None:
    """Check a value's type and range. If the bounds are integers, the value must be an integer.

    :raises InvalidRule: if the value is invalid. The message suggests the closest allowed value.
    """
    is_whole = isinstance(low, int)
    if isinstance(value, bool) or not isinstance(value, int if is_whole else int | float) or value != value:
        whole, other = translatable("{name} must be a whole number, not {value}."), translatable("{name} must be a number, not {value}.")
        raise InvalidRule((whole if is_whole else other).format(name=name, value=repr(value)))
    if not low <= value <= high:
        shown = {"low": low, "high": high, "value": value, "nearest": low if value < low else high}
        text = translatable("{name} must be between {low} and {high}, but got {value}. The closest valid value is {nearest}.")
        raise InvalidRule(text.format(name=name, **{key: str(number).removesuffix(".0") for key, number in shown.items()}))


def _check_values(rule: Rule) -> None:
    for name, value in rule.arguments.items():
        if name in _RANGES:
            check_number(name, value, *_RANGES[name])
        elif isinstance(getattr(Rule(), name), bool):
            if value is not True:
                raise InvalidRule(translatable("{name} must be true or false, not {value}.").format(name=name, value=repr(value)))
        elif not isinstance(value, str | int if name in ("api", "error") else str):
            raise InvalidRule(translatable("{name} must be a string, not {value}.").format(name=name, value=repr(value)))
    if rule.drop not in (None, *DROPS):
        text = translatable("drop must be 'request' or 'response', not '{value}'. Did you mean {nearest}?")
        raise InvalidRule(text.format(value=rule.drop, nearest=nearest(rule.drop, DROPS)))


def _check_api(key: ApiKey, rule: Rule) -> None:
    spec = API_SPECS[key]
    if key in ONLY_ON_ZOOKEEPER:
        raise InvalidRule(
            translatable("Rules do not apply to {api}. Inject a network fault on the link to the controller instead.").format(api=spec.name)
        )
    if key not in APIS:
        text = (
            translatable("Rules do not apply to authentication requests.")
            if key in _LOGIN
            else translatable("KafkaLab does not support {api}.")
        )
        raise InvalidRule(text.format(api=spec.name))
    if not spec.on_broker and not rule.from_nodes:
        raise InvalidRule(
            translatable("Only cluster nodes send {api} requests. Set from_nodes to apply the rule to requests from nodes.").format(
                api=spec.name
            )
        )
    if key not in (fitting := _APIS_OF_EFFECT.get(rule.effect, APIS)):
        text = translatable("{effect} only applies to {apis}, not to {api}.")
        raise InvalidRule(text.format(effect=rule.effect, apis=", ".join(API_SPECS[key].name for key in fitting), api=spec.name))
    has = conditions_of(key)
    for name in CONDITIONS:
        if getattr(rule, name) is not None and name not in has:
            text = translatable("{api} requests cannot be matched by {name}. Use one of: {choices}.")
            choices = ", ".join(("client", "node", *(condition for condition in CONDITIONS if condition in has)))
            raise InvalidRule(text.format(api=spec.name, name=name, choices=choices))
