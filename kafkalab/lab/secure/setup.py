"""Sets up security when a cluster starts, by generating additional node configs and client credentials.

KafkaLab's own clients need neither the user's credentials nor an unsecured port. They use an additional loopback listener that requires a
certificate from the cluster's CA.
"""

from __future__ import annotations

import logging
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Final

from kafkalab.client.login import ADMIN, MECHANISM, USERS, Login
from kafkalab.client.security import ClientSecurity, ClusterAccess
from kafkalab.compat.modules import logger_name
from kafkalab.engine.common.config import BrokerConfig, ConfigError
from kafkalab.engine.common.config.broker_definitions import STANDARD_AUTHORIZER
from kafkalab.engine.common.endpoints import CONTROLLER_LISTENER, LOCALHOST, LOOPBACK, is_wildcard
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.security.authorizer import authorizer_of
from kafkalab.engine.security.jaas import JAAS_CONFIG, LoginModule, module_of, parse_jaas
from kafkalab.engine.security.principal import ANONYMOUS, USER
from kafkalab.engine.server.secured.keys import ListenerKeys
from kafkalab.engine.server.secured.settings import ListenerSettings
from kafkalab.engine.tls.stores import key_warnings, trust_warnings
from kafkalab.lab.errors import HostError
from kafkalab.lab.plan.listeners import (
    AUTHORIZER,
    OWN_TLS_LISTENER,
    PLAINTEXT,
    PROTOCOLS,
    ListenerPlans,
    listener_prefix,
    with_controller_prefix,
)
from kafkalab.lab.secure.folder import MARKER_FILE, NODE_USER, write_file
from kafkalab.lab.secure.keys import Keys, java_settings, librdkafka_settings, password_of, write_client_files

_log = logging.getLogger(logger_name(__name__))

_MECHANISMS: Final = (MECHANISM, "SCRAM-SHA-256", "PLAIN")
_COMMON_NAME: Final = "RULE:^CN=([^,]*)$/$1/,DEFAULT"
_HOST_CHECK: Final = "ssl.endpoint.identification.algorithm"
_NOT_INHERITED: Final = (
    "ssl.keystore.key",
    "ssl.keystore.certificate.chain",
    "ssl.truststore.certificates",
    "ssl.truststore.password",
    "ssl.cipher.suites",
)
"""The SSL configs that apply only to user-supplied keys. Listeners that use generated keys must not inherit these configs."""


class SecuritySetup:
    """The security setup of a cluster. The constructor writes the files in the security directory.

    :param given: the node config before security configs are added.
    :raises OSError: if a file cannot be written.
    :raises ConfigError: if a user-supplied key store or trust store is unusable.
    """

    def __init__(self, folder: Path, listeners: ListenerPlans, given: Mapping[str, str]) -> None:
        self._listeners = listeners
        self._node = Login(folder, NODE_USER)
        self.login = Login(folder) if listeners.is_secure else None
        """The administrator's credentials. Set only if KafkaLab generates the users."""
        keys = Keys(folder)
        keys.certify(self._node, _hosts_of(listeners))
        write_client_files(self._node, "SSL")
        self.passwords: dict[str, str] = {}
        """The password of each user that KafkaLab generates."""
        if listeners.is_secure:
            write_file(folder / MARKER_FILE, b"")
            for login in (Login(folder, user) for user in USERS):
                self.passwords[login.user] = password = password_of(login)
                keys.certify(login)
                write_client_files(login, listeners.first_protocol, password)
        self.own_client = ClientSecurity(java_settings(self._node, "SSL"))
        self.node_settings = self._node_settings(given)
        if not listeners.is_secure:
            _check_stores(listeners, self.node_settings)
        self.scram_users = {**_scram_users_in(given), **self.passwords}
        """Maps each user who needs SCRAM credentials in the cluster to that user's password."""

    def access(self, own_bootstrap_servers: str) -> ClusterAccess:
        """The connection details for KafkaLab's built-in clients, and the files that the user's own clients need in order to connect."""
        users_file = None if self.login is None else self.login.properties_file
        protocol = self._listeners.first_protocol
        return ClusterAccess(own_bootstrap_servers, self.own_client, protocol, users_file, self.login, self._node.properties_file)

    def client_config(self, user: str) -> dict[str, str]:
        """Return the librdkafka config for a user. If KafkaLab does not generate the users, return the config for connecting to its
        internal listener instead.
        """
        if self.login is None and user == ADMIN:
            return librdkafka_settings(self._node, "SSL", "")
        if user not in self.passwords:
            raise HostError(
                translatable("User {user!r} was not created by KafkaLab. A secure cluster has these users: {users}.").format(
                    user=user, users=", ".join(USERS)
                )
            )
        return librdkafka_settings(Login(self._node.folder, user), self._listeners.first_protocol, self.passwords[user])

    def client_environment(self) -> dict[str, str]:
        """The administrator's config as environment variables, such as ``KAFKA_SASL_USERNAME`` for ``sasl.username``."""
        settings = {"security.protocol": self._listeners.first_protocol}
        if self.login is not None:
            settings |= java_settings(self.login, self._listeners.first_protocol, self.passwords[ADMIN])
            settings |= {**self.client_config(ADMIN), "command.config": str(self.login.properties_file)}
        return {f"KAFKA_{key.upper().replace('.', '_')}": value for key, value in settings.items()}

    def _node_settings(self, given: Mapping[str, str]) -> dict[str, str]:
        listeners = self._listeners
        given = with_controller_prefix(given, listeners.controller_alias)
        made: dict[str, str] = {}
        for endpoint in (*listeners.brokers, listeners.controller):
            is_quorum = endpoint is listeners.controller
            if listeners.is_secure or endpoint.name == OWN_TLS_LISTENER or (is_quorum and not listeners.controller_alias):
                own = self._listener_settings(listeners.protocols[endpoint.name], given)
                made |= {listener_prefix(endpoint.name) + key: value for key, value in own.items()}
            elif is_wildcard(endpoint.host) and listeners.protocols[endpoint.name].endswith("SSL"):
                if is_quorum or (endpoint.name == listeners.inter_broker and not endpoint.serves_this_machine):
                    # Disable hostname verification: nodes reach this listener at the loopback address, which the user's certificate may not
                    # list.
                    made[listener_prefix(endpoint.name) + _HOST_CHECK] = ""
        settings = {**made, **given, PROTOCOLS: ",".join(map(":".join, listeners.protocols.items()))}
        if listeners.is_secure:
            between_nodes = dict.fromkeys(("sasl.mechanism.inter.broker.protocol", "sasl.mechanism.controller.protocol"), "PLAIN")
            settings = {AUTHORIZER: STANDARD_AUTHORIZER, **between_nodes, **settings}
            _extend(settings, "sasl.enabled.mechanisms", ",", _MECHANISMS)
            _extend(settings, "super.users", ";", [f"User:{ADMIN}"])
        if settings.get(AUTHORIZER):
            _warn_invalid_principals(given.get("super.users", ""))
            _extend(settings, "super.users", ";", [f"User:{NODE_USER}"])
        return settings

    def _listener_settings(self, protocol: str, given: Mapping[str, str]) -> dict[str, str]:
        settings: dict[str, str] = {}
        if protocol.endswith("SSL"):
            settings |= {key: value for key, value in java_settings(self._node, "SSL").items() if key.startswith("ssl.")}
            settings |= {key: "" for key in _NOT_INHERITED if key in given and not self._listeners.is_secure}
        if protocol == "SSL":
            return settings | {"ssl.client.auth": "required", "ssl.principal.mapping.rules": _COMMON_NAME}
        plain = {
            "username": ADMIN,
            "password": self.passwords[ADMIN],
            **{f"user_{user}": password for user, password in self.passwords.items()},
        }
        for mechanism in _MECHANISMS:
            settings[f"{mechanism.lower()}.{JAAS_CONFIG}"] = LoginModule(module_of(mechanism), plain if mechanism == "PLAIN" else {}).text()
        return settings


def check_rights_of_controllers(listeners: ListenerPlans, settings: Mapping[str, str], controllers: int) -> None:
    """Check for an authorizer combined with a plaintext controller listener. This combination is common in single-node configs.

    On a plaintext listener, nodes connect as the anonymous user. Until a controller has been elected, the authorizer allows requests only
    from super users.

    :raises HostError: if this would prevent the controllers from electing a leader.
    """
    config = BrokerConfig(settings)
    authorizer = authorizer_of(config, lambda: False)
    if authorizer is None or listeners.protocols[CONTROLLER_LISTENER] != PLAINTEXT or authorizer.is_super_user(str(ANONYMOUS)):
        return
    cause = translatable("On the plaintext listener {listener}, nodes connect as {principal}, which is not in super.users").format(
        listener=listeners.controller_alias, principal=ANONYMOUS
    )
    remedy = translatable(
        "Add {principal} to super.users. Alternatively, remove this listener from the listeners and advertised.listeners configs so "
        "that KafkaLab can secure it."
    ).format(principal=ANONYMOUS)
    if controllers > 1:
        raise HostError(
            translatable("{cause}, so the {count} controllers would be unable to elect a leader. {advice}").format(
                cause=cause, count=controllers, advice=remedy
            )
        )
    if not config.get_boolean("allow.everyone.if.no.acl.found"):
        _log.warning("%s: brokers cannot register unless an ACL allows it. %s", cause, remedy)


def _check_stores(listeners: ListenerPlans, settings: Mapping[str, str]) -> None:
    """Validate the key and trust stores once, since all nodes share them."""
    config, warnings = BrokerConfig(settings), list[str]()
    for endpoint in (*listeners.brokers, listeners.controller):
        listener = ListenerSettings(config, endpoint.name)
        if listener.protocol.has_tls and endpoint.name != OWN_TLS_LISTENER:
            try:
                stores = listener.tls()
                for warning in (*key_warnings(stores), *trust_warnings(stores)):
                    if warning not in warnings:
                        warnings.append(warning)
                        _log.warning("listener %s: %s", listener.name, warning)
                ListenerKeys(stores, endpoint, dials=endpoint.name in (listeners.inter_broker, CONTROLLER_LISTENER))
            except ConfigError as e:
                raise listener.with_listener_name(e) from None


def _warn_invalid_principals(super_users: str) -> None:
    for name in filter(None, map(str.strip, super_users.split(";"))):
        if not name.startswith(f"{USER}:") or name.count(f"{USER}:") > 1:
            _log.warning("super.users: %r matches no user. Use User:NAME, and separate entries with semicolons.", name)


def _extend(settings: dict[str, str], key: str, separator: str, more: Iterable[str]) -> None:
    values = [*more, *map(str.strip, settings.get(key, "").split(separator))]
    settings[key] = separator.join(dict.fromkeys(filter(None, values)))


def _hosts_of(listeners: ListenerPlans) -> set[str]:
    """Return the host names for the node certificate. All nodes use the same names, so one certificate also covers nodes added later."""
    endpoints = (*listeners.brokers, listeners.controller)
    hosts = {endpoint.local_address[0] for endpoint in endpoints} | {
        endpoint.advertised[0] for endpoint in endpoints if endpoint.advertised is not None
    }
    return hosts | {LOCALHOST, LOOPBACK, "::1"}


def _scram_users_in(settings: Mapping[str, str]) -> dict[str, str]:
    """Return the SCRAM users that the brokers themselves use to log in. In Apache Kafka, ``kafka-storage format --add-scram`` creates these
    users.
    """
    logins = [parse_jaas(text, key).options for key, text in settings.items() if text and ".scram-" in key and key.endswith(JAAS_CONFIG)]
    return {login["username"]: login["password"] for login in logins if login.get("username") and login.get("password")}
