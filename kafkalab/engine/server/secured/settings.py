"""Resolves a listener's security configs.

The order of precedence is ``listener.name.<listener>.<mechanism>.x``, ``listener.name.<listener>.x``, then ``x``.
"""

import os
from collections.abc import Mapping
from typing import Final

from kafkalab.common.endpoints import CONTROLLER_LISTENER
from kafkalab.engine.common.config import BROKER_CONFIGS, BrokerConfig, ConfigError, find_definition
from kafkalab.engine.security.jaas import JAAS_CONFIG, jaas_sections_of, module_of, parse_jaas
from kafkalab.engine.security.mechanism import MECHANISMS
from kafkalab.engine.security.protocols import protocol_of

SERVER_HANDLER: Final = "sasl.server.callback.handler.class"
_ENABLED: Final = "sasl.enabled.mechanisms"
_CLIENT_AUTH: Final = "ssl.client.auth"
_OF_STORES: Final = ("ssl.keystore.", "ssl.key.", "ssl.truststore.")
_PLUGINS: Final = (SERVER_HANDLER, "principal.builder.class", "ssl.engine.factory.class", "sasl.oauthbearer.jwt.validator.class")
"""The configs that name a Java class, which Kafka uses to authenticate clients or to determine their principals."""
_KAFKAS_CLASSES: Final = "org.apache.kafka.common.security."


class ListenerSettings:
    """One listener's view of the node's config. Its methods raise :class:`ConfigError` for invalid configs."""

    def __init__(self, config: BrokerConfig, name: str) -> None:
        self.name = name
        self.protocol = protocol_of(config, name)
        self._config = config
        self._prefix = f"listener.name.{name.lower()}."

    def resolved(self, mechanism: str = "") -> BrokerConfig:
        """Return the static configs that apply to the listener or to one of its SASL mechanisms, with the listener and mechanism prefixes
        removed.
        """
        given = self._config.overrides
        own = _with_prefix_removed(given, self._prefix) | _with_prefix_removed(given, f"{self._prefix}{mechanism.lower()}.")
        config = BrokerConfig(_with_prefix_removed(given, "") | own)
        for key in _PLUGINS:
            if (plugin := config.get_string(key)) and not plugin.startswith(_KAFKAS_CLASSES):
                raise ConfigError(key, plugin, f"{key} is {plugin}, but KafkaLab cannot run Java classes. Remove this config")
        return config

    def tls(self) -> dict[str, str]:
        """The ``ssl.*`` configs, including dynamically updated key stores and trust stores."""
        settings = {key: value for key, value in self.resolved().overrides.items() if key.startswith("ssl.")}
        if self.protocol.has_sasl and self._prefix + _CLIENT_AUTH not in self._config.overrides:
            # On a SASL_SSL listener, ssl.client.auth takes effect only if it is set with the listener prefix (KIP-684).
            settings.pop(_CLIENT_AUTH, None)
        dynamic = _with_prefix_removed(self._config.dynamic, self._prefix)
        return settings | {key: value for key, value in dynamic.items() if key.startswith(_OF_STORES)}

    def with_listener_name(self, error: ConfigError) -> ConfigError:
        """Add the listener's name to a config error."""
        return ConfigError(error.key, None, f"listener {self.name} ({self.protocol.name}): {error}")

    def check_change_from(self, old: BrokerConfig) -> None:
        """Reject dynamic changes to security configs other than the key store and trust store.

        If such changes were accepted, a password change could appear to succeed even though the old password still worked.
        """
        for key, value in self._config.dynamic.items():
            definition = find_definition(key) if key.startswith(self._prefix) else BROKER_CONFIGS.get(key)
            name = "" if definition is None else definition.name
            if name.startswith(("ssl.", "sasl.")) and not name.startswith(_OF_STORES) and value != old.dynamic.get(key):
                raise ConfigError(
                    key, None, f"{key} cannot be changed while listener {self.name} is running. Set it when you start the cluster."
                )

    def mechanisms(self) -> tuple[str, ...]:
        """Return the SASL mechanisms that the listener offers. GSSAPI is omitted if other mechanisms are enabled."""
        enabled = self.resolved().get_list(_ENABLED)
        offered = tuple(name for name in enabled if name != "GSSAPI")
        if not offered or not set(offered) <= set(MECHANISMS):
            raise ConfigError(
                _ENABLED, None, f"{_ENABLED} is {','.join(enabled) or 'empty'}. Set it to one or more of {', '.join(MECHANISMS)}"
            )
        return offered

    def inter_node_mechanism(self, *, is_served_here: bool) -> str:
        """Return the SASL mechanism that this node uses to authenticate to other nodes on this listener."""
        key = "sasl.mechanism.controller.protocol" if self.name == CONTROLLER_LISTENER else "sasl.mechanism.inter.broker.protocol"
        mechanism, allowed = self._config.get_string(key), self.mechanisms() if is_served_here else MECHANISMS
        if mechanism not in allowed:
            raise ConfigError(
                key, mechanism, f"nodes cannot authenticate on this listener with {key}={mechanism}. Set it to {' or '.join(allowed)}"
            )
        return mechanism

    def login_options(self, mechanism: str) -> tuple[Mapping[str, str], str]:
        """Return a mechanism's login module options, together with the config key or JAAS file that defines the options.

        If no options are defined, return the config key that the user should set in order to define them.
        """
        key = f"{self._prefix}{mechanism.lower()}.{JAAS_CONFIG}"
        if text := self._config.overrides.get(key, "").strip():
            module = parse_jaas(text, key)
            if not module.name.startswith(_KAFKAS_CLASSES):
                raise ConfigError(key, None, f"{key} must begin with {module_of(mechanism)}: KafkaLab cannot run other Java classes")
            return module.options, key
        path, sections = jaas_sections_of(os.environ.get("KAFKA_OPTS", ""))
        for module in sections.get(f"{self.name.lower()}.KafkaServer") or sections.get("KafkaServer") or ():
            if module.name == module_of(mechanism):
                return module.resolved_options(), path
        return {}, key


def _with_prefix_removed(settings: Mapping[str, str], prefix: str) -> dict[str, str]:
    return {key[len(prefix) :]: value for key, value in settings.items() if key.startswith(prefix) and key[len(prefix) :] in BROKER_CONFIGS}
