"""Tests for JAAS configuration in settings and in files."""

import pytest

from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.security.jaas import LoginModule, parse_jaas, parse_jaas_file


def test_quotes_comments_and_sections() -> None:
    text = """// users\r\nKafkaServer { a.B REQUIRED /* x=1 */ user_a-b = "p;\\"//" n=3 s='' ; c.D optional; };"""
    assert parse_jaas_file(text, "file") == {
        "KafkaServer": [LoginModule("a.B", {"user_a-b": 'p;"//', "n": "3", "s": ""}), LoginModule("c.D", {})]
    }


def test_a_written_module_is_read_back_and_not_shown() -> None:
    module = LoginModule("a.B", {"user_a b": 'hidden\\n"\n가'})
    assert parse_jaas(module.text()) == module and "hidden" not in repr(module)


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("", "the class of a login module at the end"),
        ('a.B password="hidden";', "the word required at line 1, character 5"),
        ("a.B required password=“hidden”;", "straight quotes"),
        ('a.B required password="hidden;', "straight quotes"),
        ("a.B required password=very hidden;", "an equals sign"),
        ("a.B required; hidden required;", "one login module"),
    ],
)
def test_an_error_tells_the_place_and_not_the_text(text: str, words: str) -> None:
    with pytest.raises(ConfigError, match=words) as refusal:
        parse_jaas(text)
    assert "hidden" not in str(refusal.value)
