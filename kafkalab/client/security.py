"""Builds a client's TLS and SASL configuration from Java client properties. Common librdkafka property names are also accepted.

A plaintext client does not import the TLS and SASL modules.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Final, Self

from kafkalab.client.login import Login

if TYPE_CHECKING:
    import ssl

    from kafkalab.client.sasl import SaslLogin

PROTOCOLS: Final = ("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")
NEEDS_AUTHORITY: Final = (
    "The trust store contains the broker's certificate but not its CA certificate. Java accepts this, but this client uses "
    "librdkafka, which does not. Add the CA certificate to the trust store."
)
_PROTOCOL: Final = "security.protocol"
_SYSTEM_CERTIFICATES: Final = "probe"
"""The ``ssl.ca.location`` with which librdkafka looks for the system's CA certificates."""
_LIBRDKAFKA_FILES: Final = {
    "ssl.ca.location": ("ssl.truststore.type", "ssl.truststore.certificates"),
    "ssl.certificate.location": ("ssl.keystore.type", "ssl.keystore.certificate.chain"),
    "ssl.key.location": ("ssl.keystore.type", "ssl.keystore.key"),
}


def is_security_setting(key: str) -> bool:
    """Whether a client config is handled by :class:`ClientSecurity`."""
    return key.startswith(("security.", "ssl.", "sasl."))


class ClientSecurity:
    """A client's security configs. Instances can be passed to a child process.

    :raises ConfigError: if a config or a referenced file is invalid.
    """

    def __init__(self, properties: Mapping[str, str]) -> None:
        self._properties = {key: value for key, value in properties.items() if is_security_setting(key)}
        if self.protocol not in PROTOCOLS:
            from kafkalab.engine.common.config import ConfigError

            raise ConfigError(_PROTOCOL, properties[_PROTOCOL], f"{_PROTOCOL} cannot be {self.protocol}", ", ".join(PROTOCOLS))
        _ = self.tls, self.sasl  # Validate now, instead of on the first connection.

    @classmethod
    def of_file(cls, path: str) -> Self:
        """Load a properties file and substitute its variables. An empty path means plaintext."""
        from kafkalab.client.config_providers import fill_variables, is_provider_setting
        from kafkalab.engine.common.config import read_properties

        settings = read_properties(Path(path)) if path else ()
        used = {key: value for key, value, _ in settings if is_security_setting(key) or is_provider_setting(key)}
        return cls({key: value.strip() for key, value in fill_variables(used).items()})

    def __getstate__(self) -> object:
        return {"_properties": self._properties}

    def __eq__(self, other: object) -> bool:
        return isinstance(other, ClientSecurity) and self._properties == other._properties

    def __hash__(self) -> int:
        return hash(frozenset(self._properties.items()))

    @property
    def properties(self) -> dict[str, str]:
        """A copy of the security configs, including secrets."""
        return dict(self._properties)

    @property
    def protocol(self) -> str:
        """One of :data:`PROTOCOLS`."""
        return self._properties.get(_PROTOCOL, "").strip().upper() or PROTOCOLS[0]

    @cached_property
    def tls(self) -> ssl.SSLContext | None:
        """The TLS context, or None if connections are not encrypted."""
        if not self.protocol.endswith("SSL"):
            return None
        from kafkalab.engine.tls.contexts import client_context

        return client_context(self._tls_settings())

    @cached_property
    def sasl(self) -> SaslLogin | None:
        """The SASL login, or None if the client does not use SASL."""
        if not self.protocol.startswith("SASL"):
            return None
        from kafkalab.client.sasl import SaslLogin

        return SaslLogin(self._properties)

    def librdkafka(self) -> dict[str, str]:
        """The equivalent librdkafka config, including secrets. Empty for plaintext.

        :raises ConfigError: when librdkafka does not support this configuration.
        """
        settings = {} if self.sasl is None else self.sasl.librdkafka()
        if self.tls is not None:
            from kafkalab.engine.common.config import ConfigError
            from kafkalab.engine.tls.anchors import as_roots
            from kafkalab.engine.tls.certificates import to_pem
            from kafkalab.engine.tls.contexts import ALLOW_WEAK_KEYS
            from kafkalab.engine.tls.stores import read_key, read_trusted

            # librdkafka cannot read JKS files, so the contents of all keystores and truststores are passed as PEM.
            stores = self._tls_settings()
            settings["ssl.endpoint.identification.algorithm"] = "https" if self.tls.check_hostname else "none"
            if trusted := read_trusted(stores):
                if not (roots := as_roots(trusted)):
                    raise ConfigError("ssl.truststore.location", None, " ".join([NEEDS_AUTHORITY, *self.trust_warnings()]))
                settings["ssl.ca.pem"] = to_pem(roots)
            elif self._properties.get("ssl.ca.location") == _SYSTEM_CERTIFICATES:
                settings["ssl.ca.location"] = _SYSTEM_CERTIFICATES
            if (entry := read_key(stores)) is not None:
                settings |= {"ssl.key.pem": entry.key_pem(), "ssl.certificate.pem": to_pem(entry.chain)}
                if entry.weakness:
                    settings["ssl.cipher.suites"] = f"DEFAULT:{ALLOW_WEAK_KEYS}"
        return {_PROTOCOL: self.protocol, **settings} if settings else {}

    def trust_warnings(self) -> list[str]:
        """Warnings that may explain why a broker's certificate is not trusted."""
        from kafkalab.engine.common.config import ConfigError
        from kafkalab.engine.tls.stores import trust_warnings

        try:
            return trust_warnings(self._tls_settings())
        except ConfigError as e:  # The file has changed since it was read.
            return [str(e)]

    def _tls_settings(self) -> dict[str, str]:
        from kafkalab.engine.tls.stores import read_file

        settings = dict(self._properties)
        if settings.get("ssl.ca.location") == _SYSTEM_CERTIFICATES:
            del settings["ssl.ca.location"]
        for name, (kind, content) in _LIBRDKAFKA_FILES.items():
            if settings.get(name):
                settings |= {kind: "PEM", content: read_file(name, settings[name]).decode("latin-1")}
        return settings


PLAINTEXT: Final = ClientSecurity({})


@dataclass(frozen=True, slots=True)
class ClusterAccess:
    """The settings for connecting to a cluster. This includes both the settings used by KafkaLab's own clients and the settings shown to
    the user.
    """

    bootstrap_servers: str = ""
    security: ClientSecurity = PLAINTEXT
    protocol: str = PROTOCOLS[0]
    """The security protocol for the address that users are told to connect to. KafkaLab's own clients may use a different listener."""
    properties_file: Path | None = None
    """The config file that lets Kafka's tools connect to the address that is shown to users."""
    login: Login | None = None
    """The admin user's credentials, if KafkaLab created the cluster's users."""
    own_properties_file: Path | None = None
    """The client config file for Kafka's tools. It is needed when :attr:`bootstrap_servers` points to the listener that is reserved for
    KafkaLab's own clients.
    """
    users_bootstrap_servers: str = ""
    """The address at which the users of :attr:`login` connect."""
