"""Tests that passwords are masked based on config type, config name or position within a value. Editing the rest of the config must
preserve the passwords.
"""

import pytest

from kafkalab.common.passwords import MASK
from kafkalab.lab.connect.masking import PasswordMasker, unmasked


@pytest.mark.parametrize(
    ("name", "value", "shown"),
    [
        ("login", "typed-secret", "*"),
        ("database.password", "x", "*"),
        ("producer.override.sasl.jaas.config", 'PlainLoginModule required username="a" password="b";', "*"),
        ("database.password", "${file:/etc/db.properties:password}", "${file:/etc/db.properties:password}"),
        ("connection.uri", "mongodb://app:p@ss:w0rd@db:27017/shop", "mongodb://app:*@db:27017/shop"),
        ("connection.url", "jdbc:postgresql://db:5432/shop?user=a&password=b%20c&ssl=true", "jdbc:postgresql://db:5432/shop?user=a&password=*&ssl=true"),
        ("connection.url", "jdbc:sqlserver://db;PWD={a;b};user=c", "jdbc:sqlserver://db;PWD=*;user=c"),
        ("connection.url", "jdbc:oracle:thin:scott/tiger@db:1521:x", "jdbc:oracle:thin:scott/*@db:1521:x"),
        ("http.body", '{"user": "a", "password": "b c"}', '{"user": "a", "password": "*"}'),
        ("key.converter", "org.apache.kafka.connect.json.JsonConverter", "org.apache.kafka.connect.json.JsonConverter"),
    ],
)  # fmt: skip
def test_secret_parts_of_configs_are_masked(name: str, value: str, shown: str) -> None:
    masker = PasswordMasker()
    masker.typed["Plugin"] = {"login"}
    assert masker.settings("Plugin", {name: value}) == {name: shown.replace("*", MASK)}


def test_a_trace_loses_the_passwords_of_the_settings_and_those_in_urls() -> None:
    masker = PasswordMasker()
    masker.settings("Plugin", {"db.password": "hunter22", "url": "http://a:letmein@h/", "token": "is"})
    assert masker.text("hunter22 is wrong, letmein too; see ftp://u:v@h") == f"{MASK} is wrong, {MASK} too; see ftp://u:{MASK}@h"


def test_a_mask_that_stays_in_an_edited_value_is_the_old_password() -> None:
    assert unmasked(f"mysql://a:{MASK}@new/db", "mysql://a:b@old/db") == "mysql://a:b@new/db"
    assert unmasked("mysql://a:c@old/db", "mysql://a:b@old/db") == "mysql://a:c@old/db"
    with pytest.raises(ValueError, match="Enter the password again"):
        unmasked(f"x?token={MASK}", "x?password=a&token=b")
