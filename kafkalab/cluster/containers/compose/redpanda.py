"""Converts ``redpanda start`` options and Redpanda's SASL properties to the equivalent Kafka broker environment variables."""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

import yaml

from kafkalab.cluster.containers.compose.commands import calls_of, option_values, script_of
from kafkalab.cluster.containers.compose.images import Image
from kafkalab.cluster.containers.compose.mounts import Unreadable
from kafkalab.cluster.containers.compose.project import Service
from kafkalab.cluster.plan.listeners import DEFAULT_PORT, PLAINTEXT
from kafkalab.common.switches import switch_value
from kafkalab.engine.common.config.broker_definitions import STANDARD_AUTHORIZER

BOOTSTRAP_USER: Final = "RP_BOOTSTRAP_USER"
SECURITY_PROPERTIES: Final = ("enable_sasl", "kafka_enable_authorization", "superusers", "sasl_mechanisms")
_BOOTSTRAP_FILE: Final = "/etc/redpanda/.bootstrap.yaml"
_LISTENER_SECURITY: Final = re.compile(r"kafka_api_tls|authentication_method")


def is_redpanda_broker(service: Service) -> bool:
    """Whether a service runs a Redpanda broker. Checking the image is not enough, because the same image is also used to run ``rpk``
    commands.
    """
    script = script_of(service).strip()
    return Image.parse(service.image).is_redpanda and (not script or bool(re.search(r"(^|redpanda\s+|rpk\s+)start\b", script)))


def as_kafka(service: Service, services: Sequence[Service]) -> Service:
    """Convert a Redpanda broker service to use the equivalent Kafka environment variables. Other services are returned unchanged.

    :param services: the services whose ``rpk`` commands may set cluster properties.
    """
    if not is_redpanda_broker(service):
        return service
    variables = {
        "KAFKA_PROCESS_ROLES": "broker,controller",
        "KAFKA_NODE_ID": ",".join(_values(service, "node-id")),
        "KAFKA_CONTROLLER_QUORUM_VOTERS": ",".join(_values(service, "seeds")),
        "KAFKA_LISTENERS": ",".join(map(_listener, _values(service, "kafka-addr"))),
        "KAFKA_ADVERTISED_LISTENERS": ",".join(map(_listener, _values(service, "advertise-kafka-addr"))),
    }
    properties, errors = _properties(service, services), list(service.errors)

    def is_on(name: str, *, default: bool) -> bool:
        text = " ".join(properties.get(name, ()))
        if text in ("", "null", "~"):
            return default
        if (value := switch_value(text)) is None:
            errors.append(f"Service {service.name}: {name} must be true or false, not {text!r}.")
        return bool(value)

    has_sasl = is_on("enable_sasl", default=False)
    has_authorizer = is_on("kafka_enable_authorization", default=has_sasl)
    if has_sasl:
        names = re.findall(r"([\w.-]+)://", variables["KAFKA_LISTENERS"] + "," + variables["KAFKA_ADVERTISED_LISTENERS"])
        variables["KAFKA_LISTENER_SECURITY_PROTOCOL_MAP"] = ",".join(
            f"{name}:SASL_PLAINTEXT" for name in dict.fromkeys([PLAINTEXT, *names])
        )
        variables["KAFKA_SASL_ENABLED_MECHANISMS"] = "SCRAM-SHA-256,SCRAM-SHA-512"
    if has_authorizer:
        variables["KAFKA_AUTHORIZER_CLASS_NAME"] = STANDARD_AUTHORIZER
        variables["KAFKA_SUPER_USERS"] = ";".join(f"User:{name}" for name in properties.get("superusers", ()))
    if _LISTENER_SECURITY.search(script_of(service)) or (not has_sasl and (has_authorizer or BOOTSTRAP_USER in service.variables)):
        errors.append(
            f"Service {service.name} uses Redpanda's TLS or SASL options for single listeners, which KafkaLab cannot read. "
            "Use --port and --config instead of --compose."
        )
    return replace(service, variables=service.variables | {name: value for name, value in variables.items() if value}, errors=errors)


def _properties(service: Service, services: Sequence[Service]) -> dict[str, list[str]]:
    """Return the cluster properties that control SASL. Each value is a list of words."""
    found: dict[str, str] = {}
    with suppress(Unreadable, yaml.YAMLError, RecursionError):
        if isinstance(document := yaml.load(service.files.text(_BOOTSTRAP_FILE), yaml.BaseLoader), dict):
            for name in document.keys() & SECURITY_PROPERTIES:
                items = document[name] if isinstance(document[name], list) else [document[name]]
                found[name] = " ".join(item for item in items if isinstance(item, str))
    for word in (word for words in service.trace.commands for word in words):
        if setting := re.fullmatch(r"(?:--set[= ])?(?:redpanda\.)?(\w+)=(.*)", word):
            found[setting[1]] = setting[2]
    for call in (call for other in services for call in calls_of(other, "rpk")):
        match call.operands:
            case ["cluster" | "redpanda", "config", "set", name, *values]:
                found[name.removeprefix("redpanda.")] = " ".join(values)
    return {name: re.findall(r"""[^\s,'"[\]]+""", found[name]) for name in SECURITY_PROPERTIES if name in found}


def registry_addresses(service: Service) -> list[str]:
    """Return the addresses of Redpanda's schema registry. The order is reversed so that the external address, which is usually listed last,
    comes first.
    """
    return _values(service, "schema-registry-addr")[::-1]


def _values(service: Service, name: str) -> list[str]:
    # Redpanda's examples put an option and its value into one argument.
    joined = (word.split()[1:] for words in service.trace.commands for word in words if word.startswith(f"--{name} "))
    values = [*option_values(service, name), *map("".join, joined)]
    return [part for value in values for part in value.split(",") if part]


def _listener(address: str) -> str:
    """Add the listener name and port to an address if they are missing. Both are optional in Redpanda."""
    name, _, host = address.rpartition("://")
    return f"{name or PLAINTEXT}://{host}" + ("" if ":" in host else f":{DEFAULT_PORT}")
