"""Tests that a container's config values, topics and ports are either applied unchanged or rejected with an error that identifies the
invalid item.
"""

from pathlib import Path

import pytest

from kafkalab.cluster.containers.env_file import read_variables
from kafkalab.cluster.containers.variables import read_container
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.new_topics import NewTopic, parse_topics
from kafkalab.cluster.plan.layout import remembered_plan
from kafkalab.cluster.plan.listeners import plan_listeners
from kafkalab.engine.common.config import ConfigError, read_properties


def written(folder: Path, text: str) -> Path:
    path = folder / "kafka.env"
    path.write_text(text, encoding="utf-8")
    return path


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("A: 'pa$$word'", "pa$word"),
        ("- 'A=pa$$word'", "pa$word"),
        ("A: '$SET'", "yes"),
        ("A: 'it''s' # why", "it's"),
        (r"A: 'a\\b\n'", r"a\\b\n"),
        ("A: C:\\new\\", "C:\\new\\"),
        ('A: "say \\"b\\""', 'say "b"'),
        ('A: >-\n  Module required\n  password="a #b  c";', 'Module required password="a #b  c";'),
        ("A: > # why\n  b", "b"),
        ("A: |\n  one\n  - two\n\n  three: 3", "one\n- two\n\nthree: 3"),
        ('A: "Module required \\\n    user=\\"a\\";"', 'Module required user="a";'),
        ("A: 'one\n  two'", "one two"),
        ('A: Module required\n  user="a";', 'Module required user="a";'),
        ("A:\n  true", "true"),
        ("A:\n  'X:Y,Z:Y'", "X:Y,Z:Y"),
        ("A: 1\n      B: 2\n      # why\n      - C=3", "1"),
        ("- A=b\n      - B=2", "b"),
        ('- A="b c"', "b c"),
        ("A: *.example", "*.example"),
        ('A: ""', ""),
        ('A="one\n- two\nthree: 3"', "one\n- two\nthree: 3"),
    ],
)
def test_values_keep_their_characters_and_line_numbers_stay_correct(tmp_path: Path, text: str, value: str) -> None:
    first, *_, last = read_variables(written(tmp_path, f'{text}\nZ: "end"\n'), {"SET": "yes"})
    assert (first, last) == (("A", value, 1), ("Z", "end", text.count("\n") + 2))


def test_a_name_without_a_value_takes_that_of_the_environment(tmp_path: Path) -> None:
    assert read_variables(written(tmp_path, "environment: # why\n  SET:\n  UNSET:\n  OTHER: null"), {"SET": "yes"}) == [("SET", "yes", 2)]


@pytest.mark.parametrize(
    ("text", "words"),
    [("<<: *common", "anchors"), ("A: *hosts", "anchors"), ("A: &size 3", "anchors"), ("A=${B:-${C}}", "nested in a default value")],
)
def test_unsupported_syntax_is_rejected(tmp_path: Path, text: str, words: str) -> None:
    with pytest.raises(ConfigError, match=f"line 2: .*{words}"):
        read_variables(written(tmp_path, f"Z: 1\n{text}"), {"C": "c"})


@pytest.mark.parametrize(("style", "gap"), [("|", " "), ("", "  ")])
def test_a_backslash_joins_the_lines_of_a_setting_as_in_the_images(tmp_path: Path, style: str, gap: str) -> None:
    file = written(tmp_path, f'KAFKA_SASL_JAAS_CONFIG: {style}\n  Module required \\\n    user_a="b";')
    assert read_container([file], (), {}).settings == {"sasl.jaas.config": f'Module required{gap}user_a="b";'}


def test_a_comma_in_the_settings_of_a_topic_starts_no_topic(tmp_path: Path) -> None:
    listed = "a:1:1:compact,delete,b:1:1:cleanup.policy=delete,compact,retention.ms=5,c:compact,deleted"
    assert read_container([written(tmp_path, f"KAFKA_CREATE_TOPICS={listed}")], (), {}).topics == (
        NewTopic("a", 1, 1, {"cleanup.policy": "compact,delete"}),
        NewTopic("b", 1, 1, {"cleanup.policy": "delete,compact", "retention.ms": "5"}),
        NewTopic("c", config={"cleanup.policy": "compact"}),
        NewTopic("deleted"),
    )


@pytest.mark.parametrize(
    ("texts", "words"), [(["a:1", "a:3"], "two conflicting definitions"), ([".."], "not allowed"), (["a" * 250], "longer")]
)
def test_topics_that_cannot_be_made_are_rejected_before_the_start(texts: list[str], words: str) -> None:
    with pytest.raises(ValueError, match=words):
        parse_topics(texts)


def test_a_repeated_topic_is_deduplicated() -> None:
    assert parse_topics(["a:3", "a:3"]) == [NewTopic("a", 3)]


def test_the_port_option_never_puts_two_listeners_on_one_port() -> None:
    config = {"listeners": "IN://localhost:29092,OUT://localhost:9092", "listener.security.protocol.map": "IN:PLAINTEXT,OUT:PLAINTEXT"}
    assert [(listener.name, listener.port) for listener in plan_listeners(config, port=9092).brokers] == [("OUT", 9092), ("IN", 29092)]
    with pytest.raises(HostError, match="listener IN already uses it"):
        plan_listeners({**config, "advertised.listeners": "IN://kafka.invalid:29092,OUT://localhost:9092"}, port=29092)


@pytest.mark.parametrize(
    ("content", "words"),
    [(b'{"mine": 1}', "field version is missing"), (b"[]", "wrong type"), (b"{", "invalid JSON at line 1"), (b"\xff", "not UTF-8")],
)
def test_a_foreign_cluster_file_is_described_in_plain_words(tmp_path: Path, content: bytes, words: str) -> None:
    (tmp_path / "cluster.json").write_bytes(content)
    with pytest.raises(HostError, match=words):
        remembered_plan(tmp_path)


def test_unreadable_properties_are_described_in_plain_words(tmp_path: Path) -> None:
    path = tmp_path / "server.properties"
    with pytest.raises(ConfigError, match=r"cannot be read: No such file or directory\.$"):
        list(read_properties(path))
    path.write_bytes("a=1".encode("utf-16") + b"x")
    with pytest.raises(ConfigError, match="it mixes UTF-16"):
        list(read_properties(path))
