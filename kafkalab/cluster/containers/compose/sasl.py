"""Finds a broker container's SASL users, in its JAAS file and in the variables of Bitnami's image."""

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Final

from kafkalab.cluster.containers.compose.mounts import Unreadable
from kafkalab.cluster.containers.compose.selection import Member
from kafkalab.cluster.containers.variables import users_in
from kafkalab.cluster.plan.listeners import BETWEEN_BROKERS, listener_prefix
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.security.jaas import (
    JAAS_CONFIG,
    LoginModule,
    jaas_sections_of,
    module_of,
    parse_jaas,
    parse_jaas_file,
    system_properties,
)
from kafkalab.engine.security.mechanism import MECHANISMS, PLAIN

ENABLED: Final = "sasl.enabled.mechanisms"
SERVER_HANDLER: Final = "sasl.server.callback.handler.class"
SCRAM: Final = ("SCRAM-SHA-256", "SCRAM-SHA-512")
_SERVER: Final = "KafkaServer"
_JAAS_OPTION: Final = re.compile(r"""-Djava\.security\.auth\.login\.config==?["']?(?:file:)?([^\s"']+)""")
_JAVA_VARIABLES: Final = (
    "JAVA_TOOL_OPTIONS",
    "JDK_JAVA_OPTIONS",
    "KAFKA_HEAP_OPTS",
    "KAFKA_JVM_PERFORMANCE_OPTS",
    "KAFKA_JMX_OPTS",
    "KAFKA_LOG4J_OPTS",
    "KAFKA_OPTS",
    "EXTRA_ARGS",
    "_JAVA_OPTIONS",
)
_QUOTED: Final = r""""[^"]*"|'[^']*'"""
_BITNAMI_FILE: Final = "/opt/bitnami/kafka/config/kafka_jaas.conf"
_KAFKAS_CLASSES: Final = "org.apache.kafka.common.security."


class Logins:
    """The SASL configs of one broker. Each listener gets its own JAAS configs, so the nodes never read the JAAS file.

    :param config: the configs from the Compose file and the command line.
    :param unavailable: the configs that were left out because they refer to a file or a host.
    """

    def __init__(self, member: Member, config: Mapping[str, str], unavailable: Collection[str], environment: Mapping[str, str]) -> None:
        self._member, self._config, self._unavailable = member, config, unavailable
        self.settings: dict[str, str] = {}
        self.scram_users: dict[tuple[str, str], str] = {}
        """The passwords that the image would create, keyed by user and mechanism."""
        self.warnings: list[str] = []
        """The problems that affect every SASL listener."""
        self._sections: dict[str, list[LoginModule]] = {}
        self._users: dict[str, str] = {}
        self._no_users = translatable("No JAAS file or config defines its users.")
        try:
            self._sections = self._read_sections(environment)
        except (Unreadable, ConfigError) as e:
            self._no_users = translatable("The JAAS file cannot be read. {reason}").format(reason=e)
        try:
            self._users = self._read_users()
        except (Unreadable, ConfigError) as e:
            self._no_users = str(e)

    def _read_sections(self, environment: Mapping[str, str]) -> dict[str, list[LoginModule]]:
        """Read the JAAS file. A broker's file in the user's own ``KAFKA_OPTS`` takes precedence over the container's."""
        variables, files = self._member.variables, self._member.service.files
        java_options = [value for name, value in variables.items() if name.endswith(("_OPTS", "_OPTIONS", "EXTRA_ARGS"))]
        paths = _JAAS_OPTION.findall(" ".join([*java_options, variables.get("KAFKA_OPTS", "")]))
        if self._member.is_bitnami and not paths and files.has(_BITNAMI_FILE):
            paths = [_BITNAMI_FILE]
        _, sections = jaas_sections_of(environment.get("KAFKA_OPTS", ""))
        if any(name.endswith(_SERVER) for name in sections):
            return sections
        properties = system_properties(_java_arguments(variables), "/")
        return parse_jaas_file(files.text(paths[-1]), paths[-1], properties) if paths else {}

    def _read_users(self) -> dict[str, str]:
        member = self._member
        users = member.secret("KAFKA_CLIENT_USERS") or member.secret("KAFKA_CLIENT_USER") or member.secret("KAFKA_BROKER_USER")
        passwords = (
            member.secret("KAFKA_CLIENT_PASSWORDS") or member.secret("KAFKA_CLIENT_PASSWORD") or member.secret("KAFKA_BROKER_PASSWORD")
        )
        has_jaas = self._sections or any(
            "jaas" in text.lower() for text in (member.variables.get("KAFKA_OPTS", ""), *member.service.mounts)
        )
        if member.is_bitnami and (users or passwords or not (has_jaas or member.properties)):
            return self._paired(users or "user", passwords or "bitnami")
        return self._paired(users, passwords) if "KAFKA_CLIENT_USERS" in member.variables else {}

    def _paired(self, users: str, passwords: str) -> dict[str, str]:
        try:
            return users_in(users, passwords)
        except ConfigError:
            text = translatable(
                "The users in KAFKA_CLIENT_USERS cannot log in, because KAFKA_CLIENT_PASSWORDS does not have one password for each. "
                "Bitnami's image splits both at spaces, commas and semicolons, and does not start if the counts differ."
            )
            self._no_users = text
            self.warnings.append(text)
            return {}

    def configure(self, listener: str) -> tuple[bool, dict[str, str]]:
        """Add a listener's configs to :attr:`settings`. Return whether it offers any mechanism, and why it omits the others."""
        prefix = listener_prefix(listener)
        default = ",".join((PLAIN, *SCRAM)) if self._member.is_bitnami or self._users else "GSSAPI"
        listed = self._config.get(prefix + ENABLED) or self._config.get(ENABLED) or default
        enabled = list(dict.fromkeys(filter(None, map(str.strip, listed.split(",")))))
        reasons = {mechanism: reason for mechanism in enabled if (reason := self._add_mechanism(listener, mechanism))}
        if offered := [mechanism for mechanism in enabled if mechanism not in reasons]:
            if reasons or listed is default:
                self.settings[prefix + ENABLED] = ",".join(offered)
        elif listed is default and not self._sections:
            reasons = dict.fromkeys(reasons, self._no_users)
        return bool(offered), reasons

    def _add_mechanism(self, listener: str, mechanism: str) -> str:
        """Add the JAAS config of a mechanism. Return the reason if it cannot be offered."""
        if mechanism not in MECHANISMS:
            return translatable("KafkaLab does not support {mechanism}.").format(mechanism=mechanism)
        prefix = listener_prefix(listener)
        own = f"{prefix}{mechanism.lower()}."
        key = own + JAAS_CONFIG
        scopes = (f"{own}sasl.", *((f"{prefix}sasl.oauthbearer.", "sasl.oauthbearer.") if mechanism == "OAUTHBEARER" else ()))
        if needed := [name for name in self._unavailable if name.startswith(scopes)]:
            text = translatable("It depends on files or hosts that are only available in the containers. Set {keys} with --config.")
            return text.format(keys=", ".join(needed))
        classes = [self._config.get(scope + name) for scope in ("", prefix, own) for name in (SERVER_HANDLER, "principal.builder.class")]
        if custom := [name for name in classes if name and not name.startswith(_KAFKAS_CLASSES)]:
            return translatable("KafkaLab cannot run the Java class {name}.").format(name=custom[0])
        users = self._users_of(listener)
        if mechanism in SCRAM:
            self.scram_users |= {(user, mechanism): password for user, password in users.items()}
        if self._config.get(key):
            return self._check_jaas_config(key, self._config[key], mechanism)
        section = self._sections.get(f"{listener.lower()}.{_SERVER}") or self._sections.get(_SERVER) or []
        modules = [module for module in section if module.name == module_of(mechanism)]
        options = {f"user_{user}": password for user, password in users.items() if mechanism == PLAIN}
        try:
            for module in reversed(modules):
                options |= module.resolved_options()
        except ConfigError as e:
            return str(e)
        if mechanism not in SCRAM and not (_has_users(options) if mechanism == PLAIN else modules):
            return self._no_users
        self.settings[key] = LoginModule(module_of(mechanism), options).text()
        return ""

    def _check_jaas_config(self, key: str, text: str, mechanism: str) -> str:
        if "${" in text:
            return ""  # A config provider supplies a part of it when the cluster starts.
        try:
            module = parse_jaas(text, key)
        except ConfigError as e:
            return str(e)
        if not module.name.startswith(_KAFKAS_CLASSES):
            return translatable("KafkaLab cannot run the login module in {key}.").format(key=key)
        return self._no_users if mechanism == PLAIN and not _has_users(module.options) else ""

    def _users_of(self, listener: str) -> dict[str, str]:
        variables = self._member.variables
        user, password = variables.get("KAFKA_INTER_BROKER_USER"), variables.get("KAFKA_INTER_BROKER_PASSWORD")
        is_between_brokers = listener == self._member.values.get(BETWEEN_BROKERS, "INTERNAL").upper()
        return {user: password, **self._users} if user and password and is_between_brokers and self._member.is_bitnami else self._users


def _java_arguments(variables: Mapping[str, str]) -> Iterator[str]:
    """Yield the options of the broker's JVM, from lowest to highest precedence."""
    for name in _JAVA_VARIABLES:
        text = variables.get(name, "")
        if name.endswith("_OPTIONS"):
            # The JVM splits these variables itself, and removes quotes.
            for word in re.findall(rf"""(?:{_QUOTED}|[^\s"'])+""", text):
                yield re.sub(_QUOTED, lambda quoted: quoted[0][1:-1], word)
        else:
            # Kafka's scripts leave the splitting to the shell, for which quotes in a variable are ordinary characters.
            yield from text.split()


def _has_users(options: Mapping[str, str]) -> bool:
    return any(name.startswith("user_") for name in options)
