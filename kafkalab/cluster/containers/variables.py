"""Translates a Kafka container's environment variables into configs for a local cluster.

The Apache and Confluent images use variable names like ``KAFKA_NUM_PARTITIONS``. The Bitnami image uses ``KAFKA_CFG_NUM_PARTITIONS``, and
the wurstmeister image adds ``KAFKA_CREATE_TOPICS``. Hosts and paths in the values refer to the container, not to this machine.
"""

import logging
import os
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.client.config_providers import has_variable
from kafkalab.cluster.containers.env_file import read_variables
from kafkalab.cluster.new_topics import NewTopic, parse_topics
from kafkalab.cluster.plan.listeners import (
    ADVERTISED,
    AUTHORIZER,
    DEFAULT_PORT,
    LISTENER_KEYS,
    LISTENERS,
    PLAINTEXT,
    controller_names,
    listener_prefix,
    protocol_map,
)
from kafkalab.cluster.plan.settings import OWNED_KEYS, OWNED_ON_ZOOKEEPER, settings_in
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ZOOKEEPER_CONFIGS, ConfigError, Property
from kafkalab.engine.common.config.broker_definitions import ACL_AUTHORIZER, STANDARD_AUTHORIZER
from kafkalab.engine.common.config.properties import parse_pasted_value
from kafkalab.engine.security.jaas import JAAS_CONFIG, LoginModule, module_of

_log = logging.getLogger(__name__)

_CLUSTER_ID: Final = ("CLUSTER_ID", "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID")
_TOPICS: Final = "KAFKA_CREATE_TOPICS"
_BETWEEN_TOPICS: Final = re.compile(r",(?![\w.]+=|(?<=[:=]compact,)delete(?![^,\s])|(?<=[:=]delete,)compact(?![^,\s]))")
"""Matches a comma that separates topics, but not a comma between a topic's configs or cleanup policies."""
_USERS: Final = "KAFKA_CLIENT_USERS"
_PASSWORDS: Final = "KAFKA_CLIENT_PASSWORDS"
_BITNAMI_PASSWORD: Final = re.compile(r"KAFKA_(CLIENT|BROKER|INTER_BROKER)_PASSWORDS?")
_OLD_HOSTS: Final = ("KAFKA_ADVERTISED_HOST_NAME", "KAFKA_ADVERTISED_HOST")
_OLD_PORTS: Final = ("KAFKA_ADVERTISED_PORT", "KAFKA_PORT")
_READ_HERE: Final = frozenset({*_CLUSTER_ID, _TOPICS, f"{_TOPICS}_SEPARATOR", _USERS, _PASSWORDS, *_OLD_HOSTS, *_OLD_PORTS})
_CONTAINER_ONLY_VARIABLES: Final = re.compile(
    r"KAFKA_(CFG_)?(\w*OPTS|(TOOLS_)?LOG4J\w*|JMX\w*|ZOOKEEPER\w*|CONFLUENT\w*|VERSION|HOME|DEBUG|ENABLE_KRAFT|KRAFT_MODE"
    r"|(INTER_BROKER|CONTROLLER)_(USER|PASSWORD)|CLIENT_LISTENER_NAME|INITIAL_CONTROLLERS)"
)
"""Matches variables that only apply to the JVM, ZooKeeper, Confluent Server or a container image's scripts."""
_ZOOKEEPER_AUTHORIZERS: Final = ("kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer")
OUTSIDE_SUFFIXES: Final = (".location", ".file", ".url", ".path")
"""The endings of the configs that refer to a file or a host."""
_WINDOWS_PROVIDER_PATH: Final = re.compile(r"\$\{\w+:(?:[A-Za-z]:|\.\.?)\\")
_STORE_FILE: Final = re.compile(r"KAFKA_SSL_(KEYSTORE|TRUSTSTORE)_FILENAME")
SECRETS_DIRECTORY: Final = "/etc/kafka/secrets"
"""The directory in which the Apache and Confluent images look for secrets."""

Source = tuple[Path | str, Sequence[Property]]
"""A list of environment variables and where they came from, such as a file. The origin is shown in messages to the user."""


class Container(NamedTuple):
    """The result of parsing a container's environment variables. At this stage, ``settings`` still includes the container's listener
    configs.
    """

    settings: dict[str, str]
    cluster_id: str | None
    topics: tuple[NewTopic, ...]


def setting_name(variable: str) -> str:
    """Convert an environment variable name to a config name: ``_`` becomes a dot, ``__`` becomes an underscore, and ``___`` becomes a
    hyphen.
    """
    name = variable.removeprefix("KAFKA_").removeprefix("CFG_").lower()
    return re.sub("_{1,3}", lambda run: "._-"[len(run[0]) - 1], name)


def read_container(
    paths: Sequence[Path], replaced: Collection[str], environment: Mapping[str, str], *, on_zookeeper: bool = False
) -> Container:
    """Read container variables from env files. Later files take precedence.

    :param replaced: the configs set on the command line. These override the values in the files.
    :raises ConfigError: if a file cannot be read or a value is invalid.
    """
    sources = [(path, read_variables(path, environment)) for path in paths]
    for path, found in sources:
        if not any(variable.key.startswith("KAFKA_") or variable.key in _READ_HERE for variable in found):
            _log.warning("%s does not define any KAFKA_* variables", path)
    _warn_ignored_nodes(sources, on_zookeeper)
    return translate(sources, replaced, environment, on_zookeeper=on_zookeeper)


def _warn_ignored_nodes(sources: Sequence[Source], on_zookeeper: bool) -> None:
    """Warn if the env files describe a ZooKeeper setup or several brokers. Env files cannot change the cluster's topology. They can only
    set configs that all brokers share.
    """
    node_ids: dict[str, None] = {}
    for path, found in sources:
        settings = [(setting_name(key), value.strip()) for key, value, _ in found if key.startswith("KAFKA_") and value.strip()]
        node_ids |= {value: None for key, value in settings if key in ("broker.id", "node.id")}
        if not on_zookeeper and "zookeeper.connect" in dict(settings):
            _log.warning(
                "%s describes a broker that uses ZooKeeper, but the cluster runs in KRaft mode, where some clients behave differently. "
                "Add --zookeeper 1, or start from the Compose file with --compose",
                path,
            )
    if len(node_ids) > 1:
        _log.warning(
            "the env files describe different brokers (ids %s), but only the last value of each variable is used. "
            "To give each broker its own id, port and configs, start from the Compose file with --compose",
            ", ".join(node_ids),
        )


def translate(
    sources: Sequence[Source], replaced: Collection[str], environment: Mapping[str, str], *, on_zookeeper: bool = False
) -> Container:
    """Translate container variables, and log the variables that are ignored. Later sources take precedence.

    :param replaced: the configs set on the command line. These override the values in ``sources``.
    :raises ConfigError: if a value is invalid.
    """
    settings: dict[str, str] = {}
    variables: dict[str, str] = {}
    owned_keys = OWNED_KEYS | OWNED_ON_ZOOKEEPER if on_zookeeper else OWNED_KEYS
    zookeeper_keys = ZOOKEEPER_CONFIGS if on_zookeeper else ()
    for path, found in sources:
        variables |= {variable.key: variable.value.strip() for variable in found}
        settings |= settings_in(Path(path), _settings_of(path, found, on_zookeeper), replaced, owned_keys, zookeeper_keys)
    if settings.get(AUTHORIZER) in _ZOOKEEPER_AUTHORIZERS and not on_zookeeper:
        _log.info("%s requires ZooKeeper; using its successor %s instead", settings[AUTHORIZER], STANDARD_AUTHORIZER)
    _check_files({key: value for key, value in settings.items() if key not in replaced and not has_variable(value)})
    if "java.security.auth.login.config" in variables.get("KAFKA_OPTS", "") and "KAFKA_OPTS" not in environment:
        _log.warning("ignoring the JAAS file in KAFKA_OPTS. To use it, set KAFKA_OPTS in your shell with the file's path on this machine")
    for warning in password_warnings(variables):
        _log.warning("%s", warning)
    settings = _users(variables, settings) | settings
    return Container(complete_settings(variables, settings, on_zookeeper), cluster_id_of(variables), _topics(variables, on_zookeeper))


def complete_settings(variables: Mapping[str, str], settings: Mapping[str, str], on_zookeeper: bool) -> dict[str, str]:
    """Add the listener that Kafka container images derive from other variables, and select the correct authorizer for the metadata mode."""
    result = {**_old_listener(variables, settings), **settings}
    if result.get(AUTHORIZER) in _ZOOKEEPER_AUTHORIZERS:
        result[AUTHORIZER] = ACL_AUTHORIZER if on_zookeeper else STANDARD_AUTHORIZER
    return result


def cluster_id_of(variables: Mapping[str, str]) -> str | None:
    """Return the cluster id that the variables specify, if any."""
    return first_value(variables, _CLUSTER_ID)


def is_image_option(variable: str) -> bool:
    """Whether a variable is a supported container image option, such as ``KAFKA_CREATE_TOPICS``, rather than a broker config."""
    return variable in _READ_HERE


def setting_of(variable: str, value: str, on_zookeeper: bool) -> tuple[str, str] | None:
    """Return the name and value of the broker config that a variable sets, or None if it does not set one."""
    if store := _STORE_FILE.fullmatch(variable):
        return f"ssl.{store[1].lower()}.location", f"{SECRETS_DIRECTORY}/{value}"
    key = setting_name(variable)
    is_for_container = _CONTAINER_ONLY_VARIABLES.fullmatch(variable) and not (on_zookeeper and key.startswith("zookeeper."))
    if is_for_container or is_image_option(variable) or not variable.startswith("KAFKA_"):
        return None
    value = value.strip()
    # The images paste the values into a properties file. Paths are left alone, because an env file may name files on Windows.
    if not key.endswith(OUTSIDE_SUFFIXES) and not _WINDOWS_PROVIDER_PATH.search(value):
        value = parse_pasted_value(value, variable)
    # Kafka 3 accepts a trailing comma in these lists.
    return key, value.rstrip(",") if key in LISTENER_KEYS else value


def _settings_of(path: Path | str, variables: Sequence[Property], on_zookeeper: bool) -> list[Property]:
    settings, unused = [], set()
    for variable, value, line_number in variables:
        if setting := setting_of(variable, value, on_zookeeper):
            settings.append(Property(*setting, line_number))
        elif _CONTAINER_ONLY_VARIABLES.fullmatch(variable):
            unused.add(variable)
    if unused:
        _log.info("%s: ignoring %s (only needed in a container)", path, ", ".join(sorted(unused)))
    return settings


def _check_files(settings: Mapping[str, str]) -> None:
    absent = {key: value for key, value in settings.items() if key.endswith("store.location") and value and not os.path.exists(value)}
    if absent:
        paths = ", ".join(dict.fromkeys(absent.values()))
        options = " ".join(f"--config {key}=FILE" for key in absent)
        raise ConfigError(
            "",
            None,
            f"These container files do not exist on this machine: {paths}. Specify local files with {options}, and set their "
            "passwords with --config.",
        )


def first_value(variables: Mapping[str, str], names: Sequence[str]) -> str | None:
    """Return the first non-empty value among the named variables."""
    return next((variables[name] for name in names if variables.get(name)), None)


def _old_listener(variables: Mapping[str, str], settings: Mapping[str, str]) -> dict[str, str]:
    """Convert the legacy host and port variables, which predate ``listeners``, to listener configs."""
    host, port = first_value(variables, _OLD_HOSTS), first_value(variables, _OLD_PORTS)
    if (host is None and port is None) or LISTENERS in settings:
        return {}
    return {ADVERTISED: f"{PLAINTEXT}://{host or ''}:{port or DEFAULT_PORT}"}


def _users(variables: Mapping[str, str], settings: Mapping[str, str]) -> dict[str, str]:
    """Convert Bitnami's user and password variables to JAAS configs for each SASL listener.

    The PLAIN config lists all users. The SCRAM configs contain only the first user's credentials, which the broker itself uses to log in.
    """
    if not variables.get(_USERS):
        return {}
    users = users_in(variables[_USERS], variables.get(_PASSWORDS, ""))
    first = next(iter(users))
    names = [name for name, protocol in protocol_map(settings).items() if "SASL" in protocol and name not in controller_names(settings)]
    in_use = [name for name in names if f"{name}://" in (settings.get(LISTENERS, "") + settings.get(ADVERTISED, "")).upper()]
    options = {
        "PLAIN": {f"user_{user}": password for user, password in users.items()},
        **{f"SCRAM-SHA-{bits}": {"username": first, "password": users[first]} for bits in (256, 512)},
    }
    logins = {
        f"{listener_prefix(name)}{mechanism.lower()}.{JAAS_CONFIG}": LoginModule(module_of(mechanism), own).text()
        for name in in_use
        for mechanism, own in options.items()
    }
    return {"sasl.enabled.mechanisms": ",".join(options), **logins} if logins else {}


def users_in(names: str, passwords: str) -> dict[str, str]:
    """Pair Bitnami's lists of users and passwords.

    :raises ConfigError: if the lists differ in length.
    """
    users, words = (re.findall(r"[^,;\s]+", text) for text in (names, passwords))
    if len(users) != len(words) or not users:
        raise ConfigError(_USERS, None, f"{_PASSWORDS} must have one password for each user in {_USERS}.")
    return dict(zip(users, words, strict=True))


def password_warnings(variables: Mapping[str, str]) -> Iterator[str]:
    """Warn about the passwords that a real broker does not read as they were probably meant."""
    for name, value in variables.items():
        if _BITNAMI_PASSWORD.fullmatch(name):
            if re.search(r'[\\"]', value) or not value.isascii():
                yield translatable(
                    "{name} contains a backslash, a double quote or a non-ASCII character, which the image may read differently. "
                    "KafkaLab uses the password as written."
                ).format(name=name)
        elif name.startswith("KAFKA_") and name.endswith(("_PASSWORD", "_JAAS_CONFIG")) and not value.isascii():
            yield translatable(
                "{name} contains non-ASCII characters. As in the image, their UTF-8 bytes are read as ISO-8859-1. "
                "Use Unicode escapes instead."
            ).format(name=name)


def topic_texts(variables: Mapping[str, str]) -> list[str]:
    """Split ``KAFKA_CREATE_TOPICS`` into topic definitions."""
    listed, separator = variables.get(_TOPICS, ""), variables.get(f"{_TOPICS}_SEPARATOR") or ","
    texts = _BETWEEN_TOPICS.split(listed) if separator == "," else listed.split(separator)
    return [text for part in texts for text in part.split()]


def _topics(variables: Mapping[str, str], on_zookeeper: bool) -> tuple[NewTopic, ...]:
    try:
        return tuple(parse_topics(topic_texts(variables), on_zookeeper=on_zookeeper))
    except ValueError as e:
        raise ConfigError(_TOPICS, None, f"{_TOPICS}: {e}") from None
