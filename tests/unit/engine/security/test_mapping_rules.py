"""Tests for mapping a certificate subject to a user."""

import pytest

from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.security.mapping_rules import MappingRules

SUBJECT = "CN=Ann,OU=a/b,O=Lab"


@pytest.mark.parametrize(
    ("rules", "user"),
    [
        ("", SUBJECT),
        ("RULE:CN=(Ann)/$1/, DEFAULT,", SUBJECT),
        ("RULE:^CN=(.*?),OU=(.*?),.*$/$1@$2/L,DEFAULT", "ann@a/b"),
        ("RULE:x/y/ ,\n RULE:CN=(?<name>\\p{Alpha}{1,9}),OU=a\\/b.*/${name}\\/\\$/U", "ANN/$"),
        ("RULE:CN=(\\w+).*/$12$3/", "Ann2$3"),
    ],
)
def test_the_first_rule_that_matches_the_whole_subject_applies(rules: str, user: str) -> None:
    assert MappingRules(rules).user_of(SUBJECT) == user


@pytest.mark.parametrize("rules", ["default", "RULE:CN=(.*)/$1", "RULE:(/x/"])
def test_a_broken_rule_is_rejected(rules: str) -> None:
    with pytest.raises(ConfigError, match=r"ssl\.principal\.mapping\.rules"):
        MappingRules(rules)
