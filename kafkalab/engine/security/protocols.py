"""The security protocols that a listener can use."""

from enum import IntEnum

from kafkalab.engine.common.config import BrokerConfig


class SecurityProtocol(IntEnum):
    """A security protocol. The enum value is the protocol id used in node registrations."""

    PLAINTEXT = 0
    SSL = 1
    SASL_PLAINTEXT = 2
    SASL_SSL = 3

    @property
    def has_tls(self) -> bool:
        """Whether connections are encrypted."""
        return self in (SecurityProtocol.SSL, SecurityProtocol.SASL_SSL)

    @property
    def has_sasl(self) -> bool:
        """Whether clients must authenticate with SASL."""
        return self in (SecurityProtocol.SASL_PLAINTEXT, SecurityProtocol.SASL_SSL)


def protocol_in(protocol_map: str, listener_name: str) -> SecurityProtocol:
    """Look up a listener's protocol in a valid ``listener.security.protocol.map``.

    If the listener is not in the map, treat its name as a protocol name. Fall back to PLAINTEXT if there is no such protocol.
    """
    for pair in protocol_map.upper().split(","):
        name, _, protocol = pair.partition(":")
        if name.strip() == listener_name:
            return SecurityProtocol[protocol.strip()]
    return SecurityProtocol.__members__.get(listener_name, SecurityProtocol.PLAINTEXT)


def protocol_of(config: BrokerConfig, listener_name: str) -> SecurityProtocol:
    """The security protocol that a listener was started with."""
    return protocol_in(config.overrides.get("listener.security.protocol.map", ""), listener_name)
