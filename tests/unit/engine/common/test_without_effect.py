"""Tests that the lists of no-op settings match the engine's source code."""

import ast
from dataclasses import fields
from functools import cache
from pathlib import Path

import pytest

import kafkalab.engine
from kafkalab.cluster.plan.listeners import LISTENER_KEYS
from kafkalab.cluster.plan.settings import OWNED_KEYS
from kafkalab.engine.common.config import (
    BROKER_CONFIGS,
    GROUP_CONFIGS,
    GROUP_SETTINGS_WITHOUT_EFFECT,
    RACK_AWARE_SELECTOR,
    TOPIC_CONFIGS,
    TOPIC_SETTINGS_WITHOUT_EFFECT,
    TOPIC_SYNONYMS,
    ZOOKEEPER_CONFIGS,
    ConfigError,
    refuse_promises_of_safety,
    settings_without_effect,
)
from kafkalab.engine.common.config.without_effect import FAMILIES_WITHOUT_EFFECT, SETTINGS_WITHOUT_EFFECT, has_effect
from kafkalab.engine.log.config import LogConfig

pytestmark = pytest.mark.integration

ENGINE = Path(kafkalab.engine.__file__).parent
# These modules define settings, pass them on or change them at random, but do not use their values.
NOT_READERS = ("common/config", "cluster", "simulation")
# The code builds these setting names dynamically.
COMPOSED = {
    "controller.quota.window.num",
    "controller.quota.window.size.seconds",
    "ssl.keystore.password",
    "ssl.truststore.password",
    "ssl.truststore.type",
}


@cache
def names_in_the_engine() -> frozenset[str]:
    """Return all string literals in the engine's source code. They include the name of every setting that the engine reads."""
    found = set()
    for path in ENGINE.rglob("*.py"):
        if not path.relative_to(ENGINE).as_posix().startswith(NOT_READERS):
            found |= {node.value for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))) if isinstance(node, ast.Constant)}
    return frozenset(text for text in found if isinstance(text, str))


@cache
def topic_settings_read() -> frozenset[str]:
    of_logs = {field.name.replace("_", ".") for field in fields(LogConfig)}
    return frozenset(of_logs | (TOPIC_CONFIGS.keys() & names_in_the_engine()))


def broker_settings_read() -> frozenset[str]:
    defaults_of_topics = {
        synonym.broker_name for name, chain in TOPIC_SYNONYMS.items() if name in topic_settings_read() for synonym in chain
    }
    of_groups = [name.partition(".") for name in GROUP_CONFIGS.keys() & names_in_the_engine()]
    defaults_and_bounds = {f"group.{kind}.{bound}{rest}" for kind, _, rest in of_groups for bound in ("", "min.", "max.")}
    return frozenset(
        (BROKER_CONFIGS.keys() & (names_in_the_engine() | defaults_and_bounds)) | defaults_of_topics | OWNED_KEYS | LISTENER_KEYS | COMPOSED
    )


def test_each_broker_setting_is_used_or_marked_as_without_effect() -> None:
    read = broker_settings_read()
    swallowed = sorted(name for name in BROKER_CONFIGS if has_effect(name) and name not in read)
    assert not swallowed, f"nothing reads these: make them work, or name them in {has_effect.__module__}"
    working = sorted(name for name in BROKER_CONFIGS if not has_effect(name) and name in read)
    assert not working, f"these are read: take them out of {has_effect.__module__}"


def test_each_topic_and_group_setting_is_used_or_marked_as_without_effect() -> None:
    assert TOPIC_CONFIGS.keys() - topic_settings_read() == TOPIC_SETTINGS_WITHOUT_EFFECT
    assert GROUP_CONFIGS.keys() - names_in_the_engine() == GROUP_SETTINGS_WITHOUT_EFFECT


def test_every_marked_setting_exists() -> None:
    assert BROKER_CONFIGS.keys() | ZOOKEEPER_CONFIGS.keys() >= SETTINGS_WITHOUT_EFFECT
    assert all(any(name.startswith(family) for name in BROKER_CONFIGS) for family in FAMILIES_WITHOUT_EFFECT)
    assert not [name for name in SETTINGS_WITHOUT_EFFECT if name.startswith(FAMILIES_WITHOUT_EFFECT)]


def test_given_settings_without_effect_are_found() -> None:
    given = {
        "num.partitions": "4",
        "num.io.threads": "8",
        "listener.name.internal.ssl.keystore.type": "PKCS12",
        "listener.name.internal.max.connections": "5",
        "listener.name.internal.ssl.provider": "BC",
        "of.a.plugin": "1",
        "replica.selector.class": RACK_AWARE_SELECTOR,
    }
    assert settings_without_effect(given) == ["listener.name.internal.ssl.provider", "num.io.threads"]
    assert settings_without_effect({"replica.selector.class": "org.acme.Nearest"}) == ["replica.selector.class"]
    assert settings_without_effect({"group.consumer.assignors": "range, uniform"}) == []
    assert settings_without_effect({"group.consumer.assignors": "range,org.acme.Own"}) == ["group.consumer.assignors"]


def test_security_settings_are_rejected_with_the_reason() -> None:
    given = {
        "ssl.keystore.location": "/k.jks",
        "authorizer.class.name": "org.acme.Authorizer",
        "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config": "x required;",
    }
    with pytest.raises(ConfigError) as refused:
        refuse_promises_of_safety(given)
    assert str(refused.value) == (
        "These security configs would not be enforced: authorizer.class.name (all clients have full access), "
        "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config (no listener has SASL: set listeners), "
        "ssl.keystore.location (no listener has TLS: set listeners). "
        "To start without them, remove them or leave them empty, as in authorizer.class.name=. "
        "For ACLs, set authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer"
    )
    refuse_promises_of_safety({**dict.fromkeys(given, ""), "ssl.client.auth": "none", "num.partitions": "1"})


def test_key_stores_are_accepted_if_all_listeners_are_plaintext() -> None:
    keys = {"ssl.keystore.location": "/k.jks", "sasl.enabled.mechanisms": "PLAIN"}
    refuse_promises_of_safety(keys, names_listeners=True)
    with pytest.raises(ConfigError, match=r"not be enforced: authorizer\.class\.name \(all clients have full access\)\. "):
        refuse_promises_of_safety({**keys, "authorizer.class.name": "org.acme.Authorizer"}, names_listeners=True)


def test_no_default_of_kafka_is_rejected() -> None:
    refuse_promises_of_safety({name: definition.default or "" for name, definition in BROKER_CONFIGS.items()})
    refuse_promises_of_safety({"sasl.enabled.mechanisms": " GSSAPI", "sasl.jaas.config": "null", "ssl.keystore.location": "None"})
    with pytest.raises(ConfigError, match=r"sasl\.enabled\.mechanisms"):
        refuse_promises_of_safety({"sasl.enabled.mechanisms": "GSSAPI,PLAIN"})
