"""Converts ``redpanda start`` options to the equivalent Kafka broker environment variables."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Final

from kafkalab.lab.containers.compose.commands import options_of, script_of
from kafkalab.lab.containers.compose.images import Image
from kafkalab.lab.containers.compose.project import Service
from kafkalab.lab.plan.listeners import DEFAULT_PORT, PLAINTEXT

_SECURITY: Final = re.compile(
    r"(enable_sasl|enable_authorization)[=:\s]+true|kafka_api_tls|authentication_method|RP_BOOTSTRAP_USER", re.IGNORECASE
)


def is_redpanda_broker(service: Service) -> bool:
    """Whether a service runs a Redpanda broker. Checking the image is not enough, because the same image is also used to run ``rpk``
    commands.
    """
    script = script_of(service).strip()
    return Image.parse(service.image).is_redpanda and (not script or bool(re.search(r"(^|redpanda\s+|rpk\s+)start\b", script)))


def as_kafka(service: Service) -> Service:
    """Convert a Redpanda broker service to use the equivalent Kafka environment variables. Other services are returned unchanged."""
    if not is_redpanda_broker(service):
        return service
    variables = {
        "KAFKA_PROCESS_ROLES": "broker,controller",
        "KAFKA_NODE_ID": ",".join(_values(service, "node-id")),
        "KAFKA_CONTROLLER_QUORUM_VOTERS": ",".join(_values(service, "seeds")),
        "KAFKA_LISTENERS": ",".join(map(_listener, _values(service, "kafka-addr"))),
        "KAFKA_ADVERTISED_LISTENERS": ",".join(map(_listener, _values(service, "advertise-kafka-addr"))),
    }
    errors = list(service.errors)
    if _SECURITY.search(" ".join([script_of(service), *service.variables])):
        errors.append(
            f"Service {service.name} uses Redpanda's TLS or SASL options, which KafkaLab cannot read. "
            "Use --port and --config instead of --compose."
        )
    return replace(
        service,
        variables=service.variables | {name: value for name, value in variables.items() if value},
        errors=errors,
        fields=tuple(name for name in service.fields if name != "command"),
    )


def registry_addresses(service: Service) -> list[str]:
    """Return the addresses of Redpanda's schema registry. The order is reversed so that the external address, which is usually listed last,
    comes first.
    """
    return _values(service, "schema-registry-addr")[::-1]


def _values(service: Service, name: str) -> list[str]:
    return [part for option, value in options_of(service) if option == name for part in value.split(",") if part]


def _listener(address: str) -> str:
    """Add the listener name and port to an address if they are missing. Both are optional in Redpanda."""
    name, _, host = address.rpartition("://")
    return f"{name or PLAINTEXT}://{host}" + ("" if ":" in host else f":{DEFAULT_PORT}")
