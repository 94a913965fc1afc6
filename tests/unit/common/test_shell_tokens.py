"""Tests the tokens of shell text, and how the dialects differ."""

import pytest

from kafkalab.common.shell_tokens import ON_WINDOWS, POSIX, POSIX_IN_YAML, Token, next_token, tokenize, words_in


@pytest.mark.parametrize("dialect", [POSIX, POSIX_IN_YAML, ON_WINDOWS], ids=["POSIX", "YAML", "Windows"])
def test_quoted_syntax_stays_in_its_word(dialect):
    tokens = tokenize("""a#b "|"'>'${C:-d e} | f 2>g # h""", dialect)
    assert [(token.kind, token.text) for token in tokens] == [
        ("word", "a#b"),
        ("word", """"|"'>'${C:-d e}"""),
        ("operator", "|"),
        ("word", "f"),
        ("redirection", "2>"),
        ("word", "g"),
        ("comment", "# h"),
    ]


@pytest.mark.parametrize(
    ("text", "posix", "in_yaml", "on_windows"),
    [
        ("a;b", ["a", ";", "b"], ["a", ";", "b"], ["a;b"]),
        ("a \\ b", ["a", "\\ b"], ["a", "b"], ["a", "\\", "b"]),
        ("a\n --b", ["a", "\n", "--b"], ["a", "--b"], ["a", "--b"]),
        ("$(a b)", ["$(a b)"], ["$(a b)"], ["$(", "a", "b", ")"]),
        ("'a b", ["'a b"], ["'a b"], ["'", "a", "b"]),
    ],
)
def test_the_dialects_differ(text, posix, in_yaml, on_windows):
    assert [token.text for token in tokenize(text, POSIX)] == posix
    assert [token.text for token in tokenize(text, POSIX_IN_YAML)] == in_yaml
    assert [token.text for token in tokenize(text, ON_WINDOWS)] == on_windows


def test_reading_can_continue_at_any_position():
    assert next_token("a  b ", 1, POSIX) == Token("word", "b", end=4)
    assert next_token("a  b ", 4, POSIX) is None


def test_the_words_of_an_array_are_found():
    assert words_in("a 'b c'\n$(d e)", POSIX) == ["a", "'b c'", "$(d e)"]
