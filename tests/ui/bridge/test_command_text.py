"""Tests for the text of a command and of its variables."""

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from kafkalab.ui.bridge.command_text import format_variables, join_command, parse_variables, split_command


@pytest.mark.parametrize(
    ("text", "is_windows", "words"),
    [
        ("python 'my app.py' --to={bootstrap}", False, ("python", "my app.py", "--to={bootstrap}")),
        ("java \\\n  -jar a\\ b.jar", False, ("java", "-jar", "a b.jar")),
        ("sh -c 'a | b'", False, ("sh", "-c", "a | b")),
        (r'"C:\Program Files\java.exe" -cp a;b\c', True, (r"C:\Program Files\java.exe", "-cp", r"a;b\c")),
        (r'''node it's "" "a \"b\"" "c:\d\\"''', True, ("node", "it's", "", 'a "b"', "c:\\d\\")),
        ("  ", False, ()),
    ],
)
def test_a_command_is_split_as_the_shell_would(text: str, is_windows: bool, words: tuple[str, ...]) -> None:
    assert split_command(text, is_windows=is_windows) == words


@pytest.mark.parametrize("is_windows", [False, True])
def test_a_joined_command_is_split_into_the_same_words(is_windows: bool) -> None:
    words = ("C:\\my dir\\", "", "it's", 'a "b"', "a&b", "a|b\\", "$HOME", "한글")
    assert split_command(join_command(words, is_windows=is_windows), is_windows=is_windows) == words


@pytest.mark.parametrize("is_windows", [False, True])
@pytest.mark.parametrize("text", ["make && ./app", "app > log", "app|less", 'app "open', "DEBUG=1 app"])
def test_what_needs_a_shell_is_rejected(text: str, is_windows: bool, snapshot: object) -> None:
    with pytest.raises(ValueError, match=r".") as error:
        split_command(text, is_windows=is_windows)
    assert str(error.value) == snapshot


def test_variables_are_read_like_a_dotenv_file() -> None:
    assert parse_variables('# brokers\nexport A={bootstrap}\n\nB="x = y"\nC=') == (("A", "{bootstrap}"), ("B", "x = y"), ("C", ""))


def test_formatted_variables_are_read_back() -> None:
    variables = (("A", '"quoted"'), ("B", " padded "), ("spring.kafka.client-id", "a"))
    assert parse_variables(format_variables(variables)) == variables


def test_a_bad_line_is_named_by_its_number() -> None:
    with pytest.raises(ValueError, match="2"):
        parse_variables("A=1\nsecret")


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("{bootstrap}  # the cluster", "{bootstrap}"),
        ("1\t#one # two", "1"),
        (" # empty", ""),
        ('"a # b" # comment', "a # b"),
        ("'a' # it's short", "a"),
        ('"earliest" # or "latest"', "earliest"),
        ("#fff", "#fff"),
        ("pass#word", "pass#word"),
        (r'"C:\new\$HOME\" # literal', "C:\\new\\$HOME\\"),
        ('"{"a": "b"}"', '{"a": "b"}'),
    ],
)
def test_a_comment_is_not_part_of_the_value(text: str, value: str) -> None:
    assert parse_variables(f"A={text}") == (("A", value),)


@pytest.mark.integration
@settings(max_examples=2_000)
@given(st.lists(st.sampled_from([*"\"' \t#\\$=", '" #', "' #"]) | st.characters(exclude_characters="\n")).map("".join))
@example("""a" # b' # c""")
def test_every_value_of_one_line_survives_editing(value: str) -> None:
    variables = (("A", value), ("B", value))
    assert parse_variables(format_variables(variables)) == variables
