"""Reads broker configs from the Kafka services in a Compose file."""

import re
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.client.config_providers import PROVIDERS, has_variable
from kafkalab.cluster.containers.compose.document import ComposeError
from kafkalab.cluster.containers.compose.mounts import UNKNOWN
from kafkalab.cluster.containers.compose.report import NAMES_SHOWN_MAX, Report
from kafkalab.cluster.containers.compose.sasl import SERVER_HANDLER, Logins
from kafkalab.cluster.containers.compose.selection import Member
from kafkalab.cluster.containers.compose.tls import STORE_KEY, Stores
from kafkalab.cluster.containers.variables import OUTSIDE_SUFFIXES, complete_settings, is_image_option, password_warnings, setting_of
from kafkalab.cluster.plan.listeners import (
    ADVERTISED,
    BETWEEN_BROKERS,
    KNOWN_PROTOCOLS,
    LISTENER_KEYS,
    LISTENERS,
    PLAINTEXT,
    PROTOCOL_BETWEEN_BROKERS,
    listener_prefix,
    protocol_map,
)
from kafkalab.cluster.plan.settings import OWNED_KEYS, OWNED_ON_ZOOKEEPER, TYPO_SIMILARITY_MIN
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ZOOKEEPER_CONFIGS, ConfigError, find_definition, nearest_names
from kafkalab.engine.common.config.broker_config import check_kraft_bounds
from kafkalab.engine.common.config.without_effect import settings_without_effect
from kafkalab.engine.security.jaas import JAAS_CONFIG

_TOPOLOGY_KEYS: Final = (
    "broker.id",
    "node.id",
    "process.roles",
    "zookeeper.connect",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
)
_INTERNAL_KEYS: Final = (
    OWNED_KEYS | OWNED_ON_ZOOKEEPER | {BETWEEN_BROKERS, PROTOCOL_BETWEEN_BROKERS, "early.start.listeners", "control.plane.listener.name"}
)
_SECURITY_KEY: Final = re.compile(r"(ssl|sasl|listener\.name|authorizer|principal)\..*|super\.users|.*\.policy\.class\.name")
_SECURITY_VARIABLE: Final = re.compile(
    r"KAFKA_(SSL_\w+_(FILENAME|CREDENTIALS)|TLS_\w+|CERTIFICATE_\w+|(CLIENT|BROKER)_(USER|PASSWORD|SASL)\w*)"
)
"""Matches the variables from which an image derives its security configs."""
_WITHOUT_CONSEQUENCE: Final = re.compile(
    r".*(threads|buffer\.(bytes|size)|purgatory).*|num\.recovery.*|metric.*|(listener\.name\..*)?security\.protocol|auto\.include\.jmx.*"
    r"|zookeeper\.(ssl|tls|sasl|set\.acl|client\.?cnxn|protocol|user|password).*"
    r"|(advertised\.)?host\.name|confluent\.(.*(replication\.factor|replicas|min\.isr)|(metrics|support|license|reporters)\..*)"
)
"""Matches the configs that KafkaLab ignores without any effect on clients. They are left out of the report."""
_IGNORED_BY_KAFKA: Final = (JAAS_CONFIG, SERVER_HANDLER)
"""Brokers use these configs only with the prefix of a listener and a mechanism."""


class NodeConfigs(NamedTuple):
    """The Kafka configs for a single Compose service."""

    settings: dict[str, str]
    """The configs to apply, apart from the secret ones. The container's listener configs are included too."""
    secrets: dict[str, str]
    """The key store, trust store and JAAS configs, and all other passwords."""
    scram_users: dict[tuple[str, str], str]
    """The passwords that the image would create, keyed by user and mechanism."""
    closed: dict[str, str]
    """The reason why a listener cannot be opened, keyed by its name. KafkaLab never opens such a listener with weaker security instead."""
    warnings: dict[str, list[str]]
    """The warnings to report if a listener is opened, keyed by its name."""


def read_configs(
    member: Member, given: Mapping[str, str], on_zookeeper: bool, environment: Mapping[str, str], report: Report
) -> NodeConfigs:
    """Convert a service's environment variables and mounted files to configs and validate them. Ignored variables are added to the report.

    :param given: the configs set on the command line. These override the values in the file.
    :raises ComposeError: if a value is invalid.
    """
    settings, unavailable = _valid_settings(member, given, on_zookeeper, report)
    for warning in password_warnings(member.variables):
        report.warn(warning)
    stores = Stores(member, settings, given, unavailable)
    logins = Logins(member, {**settings, **given}, unavailable, environment)
    closed, warnings = dict[str, str](), dict[str, list[str]]()
    protocols = {name: name for name in KNOWN_PROTOCOLS} | protocol_map(settings)
    settings = {key: value for key, value in settings.items() if not STORE_KEY.fullmatch(key)}
    has_tls = False
    for name in _listener_names(member):
        protocol, reason = protocols.get(name, ""), ""
        if protocol.endswith("SSL"):
            has_tls, reason = True, stores.obstacle(name, protocol, settings)
        if protocol.startswith("SASL") and not reason:
            has_mechanism, reasons = logins.configure(name)
            reason = "" if has_mechanism else next(iter(reasons.values()), "")
            text = translatable("Listener {listener} does not offer {mechanism}. {reason}")
            warnings[name] = [text.format(listener=name, mechanism=mechanism, reason=why) for mechanism, why in reasons.items()]
            warnings[name] += logins.warnings
        if reason:
            closed[name] = translatable("Listener {listener} cannot be opened. {reason}").format(listener=name, reason=reason)
    settings |= {key: value for key, value in ((stores.settings if has_tls else {}) | logins.settings).items() if key not in given}
    secrets = {key: settings.pop(key) for key in list(settings) if STORE_KEY.fullmatch(key) or _is_password(key)}
    return NodeConfigs(settings, secrets, logins.scram_users, closed, warnings)


def _listener_names(member: Member) -> list[str]:
    names = re.findall(r"(?<![\w.-])([\w.-]+)://", f"{member.values.get(LISTENERS)},{member.values.get(ADVERTISED)}".upper())
    return list(dict.fromkeys(names)) or [PLAINTEXT]


def _is_password(key: str) -> bool:
    return (definition := find_definition(key)) is not None and definition.is_sensitive


def _valid_settings(member: Member, given: Mapping[str, str], on_zookeeper: bool, report: Report) -> tuple[dict[str, str], list[str]]:
    """Return the configs to apply, and the names of those that were left out because they refer to a file or a host."""
    if unread := list(filter(member.image.ignores, member.service.variables)):
        text = translatable("The image of service {service} does not read these variables, so KafkaLab ignores them too: {names}.")
        report.warn(text.format(service=member.service.name, names=", ".join(unread[:NAMES_SHOWN_MAX])))
    prefixes = tuple(map(listener_prefix, _listener_names(member)))
    settings, unavailable = {}, []
    for name, key, value in _candidates(member, on_zookeeper):
        definition = find_definition(key)
        if key in (*_TOPOLOGY_KEYS, *_INTERNAL_KEYS, *_IGNORED_BY_KAFKA) or (
            key.startswith("listener.name.") and not key.startswith(prefixes)
        ):
            continue
        if key in given:
            report.ignore(translatable("Overridden on the command line"), name)
        elif key in LISTENER_KEYS:
            settings[key] = value
        elif definition is None or (key in ZOOKEEPER_CONFIGS and not on_zookeeper):
            if not _WITHOUT_CONSEQUENCE.fullmatch(key):
                _report_unknown(name, key, report)
        elif _is_unavailable(member, key, value):
            unavailable.append(key)
            report.ignore(translatable("Configs that reference files or hosts"), name)
        elif settings_without_effect({key: value}) and not _SECURITY_KEY.fullmatch(key):
            if not _WITHOUT_CONSEQUENCE.fullmatch(key):
                report.ignore(translatable("Configs that have no effect in KafkaLab"), name)
        else:
            try:
                definition.parse(value)
            except ConfigError as e:
                raise ComposeError(f"Service {member.service.name}, {name}: {e}") from None
            if on_zookeeper or _is_within_kraft_bounds(key, value, report):
                settings[key] = value
    return complete_settings(member.variables, settings, on_zookeeper), unavailable


def _is_unavailable(member: Member, key: str, value: str) -> bool:
    """Whether a value is known only in the container, or refers to a file or a host there."""
    # Without a config provider, ${a:b} is an ordinary part of a password.
    is_literal = _is_password(key) and PROVIDERS not in member.values
    is_outside = key.endswith(OUTSIDE_SUFFIXES) and not STORE_KEY.fullmatch(key)
    return is_outside or UNKNOWN in value or (has_variable(value) and not is_literal)


def _candidates(member: Member, on_zookeeper: bool) -> list[tuple[str, str, str]]:
    """Return the name in the file, the config name and the value of each config. A later source replaces an earlier one."""
    found = {key: (key, value) for key, value in member.properties.items() if value}
    for name, text in member.variables.items():
        is_config = not is_image_option(name) and not _SECURITY_VARIABLE.fullmatch(name)
        if is_config and (setting := setting_of(name, text, on_zookeeper)):
            key, value = setting
            if member.is_bitnami:
                key = re.sub(r"(?<=^listener\.name\.sasl)\.(?=ssl\.|plaintext\.)", "_", key)
            found[key] = name, value
    found |= {key: (key, value) for key, value in member.overrides.items() if value}
    return [(name, key, value) for key, (name, value) in found.items()]


def _is_within_kraft_bounds(key: str, value: str, report: Report) -> bool:
    """Check a config value against Kafka 4's limits, which are stricter than Kafka 3's. Warn if the value is out of range."""
    try:
        check_kraft_bounds({key: value})
    except ConfigError as e:
        report.warn(
            translatable(
                "The value for {key} is not valid in Kafka 4, so it cannot be used in KRaft mode. The default is used instead. {reason}"
            ).format(key=key, reason=e)
        )
        return False
    return True


def _report_unknown(name: str, key: str, report: Report) -> None:
    category = translatable("Unknown or obsolete configs")
    is_shown = len(report.ignored.get(category, ())) < NAMES_SHOWN_MAX
    near = [other for other in nearest_names(key, likeness_min=TYPO_SIMILARITY_MIN) if other != key] if is_shown else []
    report.ignore(category, f"{name} ({near[0]}?)" if near else name)


def shared_configs(brokers: Sequence[Mapping[str, str]], report: Report) -> dict[str, str]:
    """Return the cluster-wide configs. These are the security configs, plus any configs that have the same value on all brokers."""
    shared: dict[str, str] = {}
    for settings in brokers:
        for key, value in settings.items():
            is_same = all(other.get(key) == value for other in brokers)
            if key not in LISTENER_KEYS and (is_same or _SECURITY_KEY.fullmatch(key)):
                shared.setdefault(key, value)
                if not is_same:
                    report.warn(
                        translatable("The brokers define different values for {key}. The first value is used for all brokers.").format(
                            key=key
                        )
                    )
    return shared


def own_configs(settings: Mapping[str, str], shared: Mapping[str, str]) -> dict[str, str]:
    """Return a node's own configs, i.e. those that differ from the cluster-wide configs."""
    return {
        key: value
        for key, value in settings.items()
        if shared.get(key) != value and key not in LISTENER_KEYS and not _SECURITY_KEY.fullmatch(key)
    }
