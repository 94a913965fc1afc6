"""Complete small producers and consumers for a cluster, in several languages. The code is in ``resources/snippets``."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from string import Template
from typing import Final

from kafkalab.ui.language import tr
from kafkalab.ui.resources import resources_dir


@dataclass(frozen=True, slots=True)
class Sample:
    """What the program shall do."""

    bootstrap_servers: str
    topic: str
    produces: bool = True
    group_id: str = "my-group"
    acks: int = -1
    on_windows: bool = False


_GO_ACKS: Final = {-1: "AllISRAcks", 0: "NoAck", 1: "LeaderAck"}
_literal: Final = partial(json.dumps, ensure_ascii=False)
"""A JSON string is a valid literal in Python, Java, Go and JavaScript."""


def _acks(sample: Sample) -> str:
    return "all" if sample.acks == -1 else str(sample.acks)


def _source(extension: str, sample: Sample) -> str:
    resources = resources_dir()
    if resources is None:
        return tr("This copy of KafkaLab was installed without its examples.")
    path = resources / "snippets" / f"{'produce' if sample.produces else 'consume'}.{extension}.txt"
    is_idempotent = sample.acks == -1
    return Template(path.read_text(encoding="utf-8")).substitute(
        servers=_literal(sample.bootstrap_servers),
        server_list=", ".join(_literal(one.strip()) for one in sample.bootstrap_servers.split(",")),
        topic=_literal(sample.topic),
        group=_literal(sample.group_id),
        acks=_literal(_acks(sample)),
        acks_number=sample.acks,
        go_acks=f"kgo.RequiredAcks(kgo.{_GO_ACKS[sample.acks]}())" + ("" if is_idempotent else ",\n\t\tkgo.DisableIdempotentWrite()"),
    )


def _command(sample: Sample, *words: str) -> str:
    quoted = " ".join(map(_for_powershell if sample.on_windows else shlex.quote, words))
    return f"echo 'key-1:hello' | {quoted}\n" if sample.produces else f"{quoted}\n"


def _for_powershell(word: str) -> str:
    # PowerShell takes typographic single quotes for plain ones.
    return word if re.fullmatch(r"[\w.:=-]+", word) else "'" + re.sub("(['‘’‚‛])", r"\1\1", word) + "'"


def _kcat(sample: Sample) -> str:
    if sample.produces:
        return _command(sample, "kcat", "-b", sample.bootstrap_servers, "-P", "-t", sample.topic, "-K", ":", "-X", f"acks={_acks(sample)}")
    options = ("-X", "auto.offset.reset=earliest", "-u", "-f", r"%p %o %k %s\n")
    return _command(sample, "kcat", "-b", sample.bootstrap_servers, *options, "-G", sample.group_id, sample.topic)


def _kafka_tool(sample: Sample) -> str:
    tool = f"kafka-console-{'producer' if sample.produces else 'consumer'}.{'bat' if sample.on_windows else 'sh'}"
    if sample.produces:
        options = ["--request-required-acks", _acks(sample), "--reader-property", "parse.key=true", "--reader-property", "key.separator=:"]
    else:
        options = ["--group", sample.group_id, "--from-beginning", "--formatter-property", "print.key=true"]
    return _command(sample, tool, "--bootstrap-server", sample.bootstrap_servers, "--topic", sample.topic, *options)


LANGUAGES: Final[dict[str, Callable[[Sample], str]]] = {
    "Python": partial(_source, "py"),
    "Java": partial(_source, "java"),
    "Go": partial(_source, "go"),
    "JavaScript": partial(_source, "mjs"),
    "kcat": _kcat,
    "Kafka CLI": _kafka_tool,
}
