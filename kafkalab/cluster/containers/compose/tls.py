"""Finds a broker container's key stores, trust stores and their passwords, following the conventions of its image."""

import re
from collections.abc import Iterable, Mapping
from typing import Final

from kafkalab.cluster.containers.compose.mounts import Unreadable
from kafkalab.cluster.containers.compose.selection import Member
from kafkalab.cluster.containers.variables import SECRETS_DIRECTORY
from kafkalab.cluster.plan.listeners import listener_prefix
from kafkalab.common.missing_parts import explain_missing
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import BrokerConfig, ConfigError
from kafkalab.engine.common.config.properties import parse_pasted_value

STORE_KEY: Final = re.compile(r"(listener\.name\..+\.)?ssl\.(keystore|key|truststore)\.[a-z.]+")
_CLIENT_AUTH: Final = "ssl.client.auth"
_KEYSTORE: Final = "ssl.keystore.location"
_BITNAMI_CERTS: Final = "/opt/bitnami/kafka/config/certs"


class Stores:
    """The TLS configs of one broker, with local paths.

    :param settings: the configs from the Compose file.
    :param given: the configs from the command line, which take precedence.
    :param unavailable: the configs that were left out because their values are known only in the container.
    """

    def __init__(self, member: Member, settings: Mapping[str, str], given: Mapping[str, str], unavailable: Iterable[str]) -> None:
        self._member, self._files, self._given = member, member.service.files, given
        self.settings = {key: value for key, value in settings.items() if STORE_KEY.fullmatch(key) or key.endswith(_CLIENT_AUTH)}
        text = translatable("It depends on files or hosts that are only available in the containers. Set {keys} with --config.")
        self._missing = {key: text.format(keys=key) for key in unavailable if "ssl." in key}
        """The reason why a config has no value, keyed by config name."""
        if _KEYSTORE not in given:
            self._add_from_secrets_directory("keystore", "key")
            if member.is_bitnami and not member.properties:
                if not settings.keys() & {_KEYSTORE, "ssl.keystore.key"}:
                    self._add_bitnami_keystore()
                self._add_bitnami_options(has_own_keystore=_KEYSTORE in settings)
        asks_for_certificates = any(key.endswith(_CLIENT_AUTH) and value != "none" for key, value in {**self.settings, **given}.items())
        if asks_for_certificates and "ssl.truststore.location" not in given:
            self._add_from_secrets_directory("truststore")
        for key in [key for key in self.settings if key.endswith(".location") and key not in given]:
            try:
                self.settings[key] = str(self._files.local_path(self.settings[key]))
            except Unreadable as e:
                del self.settings[key]
                self._missing[key] = str(e)

    def _add_from_secrets_directory(self, store: str, *others: str) -> None:
        """Apply the ``KAFKA_SSL_*_FILENAME`` and ``KAFKA_SSL_*_CREDENTIALS`` variables of the Confluent and Apache images."""
        location = f"ssl.{store}.location"
        if name := self._member.variables.get(f"KAFKA_SSL_{store.upper()}_FILENAME"):
            if location not in self.settings or self._files.has(f"{SECRETS_DIRECTORY}/{name}"):
                self.settings[location] = f"{SECRETS_DIRECTORY}/{name}"
        for kind in (store, *others):
            if name := self._member.variables.get(f"KAFKA_SSL_{kind.upper()}_CREDENTIALS"):
                self._read(f"ssl.{kind}.password", f"{SECRETS_DIRECTORY}/{name}")

    def _read(self, key: str, path: str) -> None:
        try:
            self.settings[key] = parse_pasted_value(self._files.text(path), path)
        except (Unreadable, ConfigError) as e:
            if key not in self.settings and key not in self._given:
                self._missing[key] = str(e)

    @property
    def _is_pem(self) -> bool:
        return self._member.variables.get("KAFKA_TLS_TYPE", "").upper() == "PEM"

    def _add_bitnami_keystore(self) -> None:
        if self._is_pem:
            self._read("ssl.keystore.key", f"{_BITNAMI_CERTS}/kafka.keystore.key")
            self._read("ssl.keystore.certificate.chain", f"{_BITNAMI_CERTS}/kafka.keystore.pem")
        else:
            self.settings[_KEYSTORE] = f"{_BITNAMI_CERTS}/kafka.keystore.jks"

    def _add_bitnami_options(self, *, has_own_keystore: bool) -> None:
        variables, defaults = self._member.variables, {}
        # Older images apply their default only to the key stores that they configure themselves.
        if "KAFKA_TLS_CLIENT_AUTH" in variables or not has_own_keystore or (self._member.image.kafka_release or (4, 0)) >= (3, 5):
            defaults[_CLIENT_AUTH] = variables.get("KAFKA_TLS_CLIENT_AUTH", "required")
        for name, value in variables.items():
            if listener := re.fullmatch(r"KAFKA_TLS_(\w+)_CLIENT_AUTH", name):
                defaults[listener_prefix(listener[1]) + _CLIENT_AUTH] = value
        if not any(key.endswith(("truststore.location", "truststore.certificates")) for key in self.settings):
            name = "kafka.truststore.pem" if self._is_pem else "kafka.truststore.jks"
            defaults["ssl.truststore.location"] = variables.get("KAFKA_TLS_TRUSTSTORE_FILE") or f"{_BITNAMI_CERTS}/{name}"
        if self._is_pem:
            defaults |= {"ssl.keystore.type": "PEM", "ssl.truststore.type": "PEM"}
        try:
            if password := parse_pasted_value(self._member.secret("KAFKA_CERTIFICATE_PASSWORD"), "KAFKA_CERTIFICATE_PASSWORD"):
                defaults |= {f"ssl.{kind}.password": password for kind in ("keystore", "key", "truststore")}
        except (Unreadable, ConfigError) as e:
            self._missing["ssl.key.password"] = str(e)
        self.settings = defaults | self.settings

    def obstacle(self, listener: str, protocol: str, other_settings: Mapping[str, str]) -> str:
        """Explain why a TLS listener cannot be opened, or return an empty string if it can."""
        from kafkalab.engine.server.secured.settings import ListenerSettings

        prefix, config = listener_prefix(listener), {**other_settings, **self.settings, **self._given}
        # On a SASL_SSL listener, ssl.client.auth takes effect only with the listener prefix.
        client_auth = config.get(prefix + _CLIENT_AUTH, config.get(_CLIENT_AUTH, "none") if protocol == "SSL" else "none")
        for key, reason in sorted(self._missing.items(), key=lambda item: not item[0].endswith(".location")):
            is_used = key.startswith(prefix) or (
                key.startswith("ssl.") and not config.keys() & {prefix + key, _sibling_location(prefix, key)}
            )
            if is_used and key not in self._given and ("truststore" not in key or client_auth.lower() != "none"):
                return reason
        if any(map(STORE_KEY.fullmatch, self._given)):
            return ""  # The user's own stores are checked when the cluster starts.
        try:
            from kafkalab.engine.tls.contexts import server_context

            own = {key: value for key, value in config.items() if "ssl." in key and key not in self._given}
            server_context(
                ListenerSettings(BrokerConfig({**own, "listener.security.protocol.map": f"{listener}:{protocol}"}), listener).tls()
            )
        except ModuleNotFoundError as e:
            return explain_missing(e)
        except ConfigError as e:
            return str(e)
        return ""


def _sibling_location(prefix: str, key: str) -> str:
    """Return the config with which a listener replaces the store that ``key`` belongs to."""
    return f"{prefix}ssl.{'truststore' if 'truststore' in key else 'keystore'}.location"
