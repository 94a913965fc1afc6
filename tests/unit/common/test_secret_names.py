"""Tests that a name is a secret's name wherever it appears."""

import pytest

from kafkalab.cluster.containers.compose.exec_scripts import exec_advice
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.passwords import MASK, find_passwords
from kafkalab.engine.common.config.secrets import SOUNDS_SECRET

VALUE = "made-up"


def as_variable(name):
    secrets = KnownSecrets()
    secrets.add_variables({name: VALUE})
    return secrets.mask(f"KeyError: '{VALUE}'")


def as_option(name):
    secrets = KnownSecrets()
    secrets.add_arguments(["billing", option(name), VALUE])
    return secrets.mask(f"KeyError: '{VALUE}'")


def in_output(name):
    return KnownSecrets().mask(f"{name}={VALUE}")


def in_printed_command(name):
    return KnownSecrets().mask(f"billing {option(name)} {VALUE}")


def in_config_value(name):
    return KnownSecrets().mask(f"https://db/orders?{name}={VALUE}")


def as_config(name):
    return MASK if SOUNDS_SECRET.search(config(name)) else VALUE


def in_script(name):
    words = ["kafka", "kafka-configs", "--add-config", f"{config(name)}={VALUE}"]
    return "\n".join(exec_advice(words, ["kafka"], "localhost:9092", has_tools=False))


def option(name):
    return "--" + name.lower().replace("_", "-")


def config(name):
    return name.lower().replace("_", ".")


everywhere = pytest.mark.parametrize(
    "shown", [as_variable, as_option, in_output, in_printed_command, in_config_value, as_config, in_script]
)


@everywhere
@pytest.mark.parametrize(
    "name",
    [
        *("PGPASSWORD", "DB_PASSWD", "SSL_PASSPHRASE", "CLIENT_SECRET", "API_TOKEN", "APIKEY", "ACCESSKEY", "SECRET_KEY_BASE", "DB_PASS"),
        *("DB_PW", "MYSQL_PWD", "STRIPE_KEY", "ROUTING_KEY", "RESORT_KEY", "GITHUB_PAT", "AWS_CREDENTIALS", "BASIC_AUTH_USER_INFO"),
        "SENTRY_DSN",
    ],
)
def test_a_secret_is_hidden(shown, name):
    assert VALUE not in shown(name)


@everywhere
@pytest.mark.parametrize(
    "name", ["PARTITION_KEY", "KAFKA_MESSAGE_KEY", "RECORD_KEY", "SHARD_KEY", "SORT_KEY", "IDEMPOTENCY_KEY", "KEY", "COMPAT"]
)
def test_another_value_is_shown(shown, name):
    assert VALUE in shown(name)


@pytest.mark.parametrize("text", ["order_key=17", "--property parse.key=true", "key: 17"])
def test_the_key_of_a_record_stays_in_the_output(text):
    assert find_passwords(text) == []


@pytest.mark.parametrize("template", ["second_pass: password: %s", 'set_credentials("token", "%s")'])
def test_a_name_inside_another_value_is_found(template):
    assert VALUE not in KnownSecrets().mask(template % VALUE)


def test_the_end_of_a_password_is_not_a_name():
    assert KnownSecrets().mask('{"password": "alice-secret", "user": "alice"}') == f'{{"password": "{MASK}", "user": "alice"}}'
