"""Runs KafkaLab's command-line tools in the test process, and compares their output with that of Apache Kafka's tools."""

import io
import json
import re
import shlex
from collections.abc import Callable, Sequence
from typing import Any
from unittest.mock import patch

from kafkalab.cli.tools import launch
from tests.support.apache.apache_tools import Said, Tools


def run_tool(name: str, *arguments: str, stdin: str | bytes = "") -> Said:
    """Run one of our tools to completion."""
    given = io.TextIOWrapper(io.BytesIO(stdin.encode() if isinstance(stdin, str) else stdin), "utf-8")
    out, err = (io.TextIOWrapper(io.BytesIO(), "utf-8", newline="\n", write_through=True) for _ in range(2))
    with patch.multiple("sys", stdin=given, stdout=out, stderr=err):
        code = launch.run(name, arguments)
    return Said(code, out.buffer.getvalue().decode(errors="replace"), err.buffer.getvalue().decode())


def json_lines(said: Said) -> list[Any]:
    """The results of a run with ``--json``."""
    return [json.loads(line) for line in said.out.splitlines()]


def compare(
    kafka: Tools,
    name: str,
    arguments: str | Sequence[str],
    *,
    stdin: str = "",
    mask: str | None = None,
    omit: str | None = None,
    any_order: bool = False,
    same_complaint: bool = True,
    prepare: Callable[[], object] = lambda: None,
) -> Said:
    """Run Kafka's tool and ours, assert that the exit status and stdout match, and return our tool's result.

    Java stack frames are ignored. ``@@`` in an argument becomes ``AaAa`` for Kafka's tool and ``BBBB`` for ours, so that each creates or
    deletes its own resource. The two strings have the same Java hash code.

    :param mask: a regular expression for output that varies between runs.
    :param omit: a regular expression for output that only one side may print.
    :param same_complaint: on failure, our first stderr line (excluding hints) must appear in the output of Kafka's tool.
    :param prepare: called before each of the two runs.
    """
    words = shlex.split(arguments) if isinstance(arguments, str) else arguments

    def lines(text: str) -> list[str]:
        text = re.sub(r"AaAa|BBBB", "@@", re.sub(r"(?m)^\t(at |\.\.\. \d+ more).*\n", "", text))
        text = re.sub(omit, "", text) if omit else text
        return (re.sub(mask, "…", text) if mask else text).split("\n")

    prepare()
    theirs = kafka.run(name, *(word.replace("@@", "AaAa") for word in words), stdin=stdin)
    prepare()
    ours = run_tool(name, *(word.replace("@@", "BBBB") for word in words), stdin=stdin)
    report = f"{name} {shlex.join(words)}"
    for whose, said in (("Kafka's", theirs), ("ours", ours)):
        shown = [*map(repr, lines(said.out)), *(f"stderr: {line}" for line in lines(said.err)[:5] if line)]
        report += f"\n{whose} ended with {said.code}:\n  " + "\n  ".join(shown)
    order = sorted if any_order else list
    assert (ours.code, order(lines(ours.out))) == (theirs.code, order(lines(theirs.out))), report
    if ours.code and same_complaint:
        complaint = next(line for line in lines(ours.err) if not line.startswith("Hint: ")).split(": error: ")[-1]
        # argparse4j wraps and justifies its messages, and adds an option's short name.
        assert "".join(complaint.split()) in re.sub(r"/-\w\b|\s", "", " ".join([*lines(theirs.out), *lines(theirs.err)])), report
    return ours
