"""Generates small, complete producer and consumer examples in several languages. The templates are in ``resources/snippets``."""

import json
import re
import shlex
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from functools import partial
from string import Template
from typing import Final

from kafkalab.client import powershell
from kafkalab.client.login import CODE_LINES, CodeLines, languages_for
from kafkalab.client.security import PLAINTEXT, ClusterAccess
from kafkalab.common.resources import resources_dir
from kafkalab.ui.language import tr


@dataclass(frozen=True, slots=True)
class Sample:
    """The parameters of a code sample."""

    bootstrap_servers: str
    topic: str
    produces: bool = True
    group_id: str = "my-group"
    acks: int = -1
    on_windows: bool = False
    access: ClusterAccess = field(default_factory=ClusterAccess)


_GO_ACKS: Final = {-1: "AllISRAcks", 0: "NoAck", 1: "LeaderAck"}
_literal: Final = partial(json.dumps, ensure_ascii=False)
"""Formats a string literal for generated code. JSON string syntax is also valid in Python, Java, Go and JavaScript."""


def _acks(sample: Sample) -> str:
    return "all" if sample.acks == -1 else str(sample.acks)


def lacks_login(sample: Sample, language: str) -> bool:
    """Whether the cluster requires security configs that KafkaLab cannot generate for the given programming language."""
    access = sample.access
    if access.login is not None:
        return language not in languages_for(access.protocol)
    return access.protocol != PLAINTEXT.protocol and not (language == "Kafka CLI" and access.properties_file)


def _with_login(template: str, lines: CodeLines) -> str:
    """Fill in a template's ``$imports``, ``$setup`` and ``$settings`` placeholder lines, preserving their indentation."""
    parts: dict[str, Iterable[str]] = {**lines._asdict(), "imports": [line for line in lines.imports if line not in template]}

    def indented(place: re.Match[str]) -> str:
        return "".join(f"{place[1]}{line}\n" for line in parts[place[2]]).replace("$", "$$")

    return re.sub(r"(?m)^([ \t]*)\$(imports|setup|settings)\n", indented, template)


def _source(language: str, extension: str, sample: Sample) -> str:
    resources = resources_dir()
    if resources is None:
        return tr("This copy of KafkaLab was installed without its examples.")
    path = resources / "snippets" / f"{'produce' if sample.produces else 'consume'}.{extension}.txt"
    is_idempotent = sample.acks == -1
    login = sample.access.login
    lines = CodeLines() if login is None or lacks_login(sample, language) else CODE_LINES[language](login)
    return Template(_with_login(path.read_text(encoding="utf-8"), lines)).substitute(
        servers=_literal(sample.bootstrap_servers),
        server_list=", ".join(_literal(address.strip()) for address in sample.bootstrap_servers.split(",")),
        topic=_literal(sample.topic),
        group=_literal(sample.group_id),
        acks=_literal(_acks(sample)),
        acks_number=sample.acks,
        go_acks=f"kgo.RequiredAcks(kgo.{_GO_ACKS[sample.acks]}())" + ("" if is_idempotent else ",\n\t\tkgo.DisableIdempotentWrite()"),
    )


def _command(sample: Sample, *words: str) -> str:
    if sample.on_windows:
        return powershell.command(words, "'key-1:hello'" if sample.produces else "") + "\n"
    line = shlex.join(words)
    return f"echo 'key-1:hello' | {line}\n" if sample.produces else f"{line}\n"


def _kcat(sample: Sample) -> str:
    kcat = ["kcat"] if sample.access.login is None else ["kcat", "-F", str(sample.access.login.librdkafka_file)]
    if sample.produces:
        return _command(sample, *kcat, "-b", sample.bootstrap_servers, "-P", "-t", sample.topic, "-K", ":", "-X", f"acks={_acks(sample)}")
    options = ("-X", "auto.offset.reset=earliest", "-u", "-f", r"%p %o %k %s\n")
    return _command(sample, *kcat, "-b", sample.bootstrap_servers, *options, "-G", sample.group_id, sample.topic)


def _kafka_tool(sample: Sample) -> str:
    tool = f"kafka-console-{'producer' if sample.produces else 'consumer'}.sh"
    if sample.produces:
        options = ["--request-required-acks", _acks(sample), "--reader-property", "parse.key=true", "--reader-property", "key.separator=:"]
    else:
        options = ["--group", sample.group_id, "--from-beginning", "--formatter-property", "print.key=true"]
    if sample.access.properties_file is not None:
        options += ["--command-config", str(sample.access.properties_file)]
    return _command(sample, tool, "--bootstrap-server", sample.bootstrap_servers, "--topic", sample.topic, *options)


LANGUAGES: Final[dict[str, Callable[[Sample], str]]] = {
    "Python": partial(_source, "Python", "py"),
    "Java": partial(_source, "Java", "java"),
    "Go": partial(_source, "Go", "go"),
    "JavaScript": partial(_source, "JavaScript", "mjs"),
    "kcat": _kcat,
    "Kafka CLI": _kafka_tool,
}
