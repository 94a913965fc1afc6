"""Runs the ``console`` blocks of the README and the manual, and updates their output: ``python packaging/generators/guides.py``.

A block holds commands after ``$``, each followed by its stdout, and then by any lines of its stderr. Long lines may be wrapped. ``…``
stands for any text, and for any number of lines if it is alone on its line. An output that no longer matches is replaced in full, so
shorten it again afterward.

A file that a command names is the first code block in its language after that name, on the same page or on a page that it links to.
"""

import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from itertools import chain
from pathlib import Path
from typing import Any, Final, NamedTuple
from unittest.mock import patch

from confluent_kafka import Consumer, Producer, TopicPartition

from kafkalab import Lab
from kafkalab.cli.tools.table import tool_of_program
from kafkalab.lab.control.discovery import DIRECTORY_VARIABLE

ROOT: Final = Path(__file__).parents[2]
PAGES: Final = (ROOT / "README.md", *sorted((ROOT / "resources" / "manual").glob("*.md")))
NOT_RUN: Final = {"debug-a-spring-boot-application.md": "It needs Java, so tests/conformance/status/test_spring_guide.py runs it."}
FAILING: Final = re.compile(r"billing\.py|log\.retention\.hours|^kafkalab lesson \w")
"""The commands that are meant to exit with status 1. A lesson does so because its input ends at the first step."""
TIMEOUT_S: Final = 120

_CONSOLE_BLOCK: Final = re.compile(r"(?<=```console\n).*?(?=```)", re.DOTALL)
_EXAMPLE: Final = re.compile(r"^\$ (.+)\n((?:(?!\$ ).*\n)*)", re.MULTILINE)
_LANGUAGES: Final = {"py": "python", "csv": "text", "avsc": "json"}
_USES_CLUSTER: Final = re.compile(r"localhost:\d+|^kafkalab (ctl|ps|dump-log)")
_VARIABLE: Final = re.compile(
    "|".join(
        (
            r'(?<=TopicId: )\S+|(?<="topic_id": ")[\w-]+',
            r'("timestamp"|"producer_id"|CreateTime|producerId): \d+',
            r'([Bb]rokers?|leader|Leader:|Replicas:|Isr:|in sync|ISR) \d((, ?| → )\d)*|"(leader|replicas|isr)": ?\[?\d(, ?\d)*',
            r"(pid|seconds)=[\d.]+|(?<=127\.0\.0\.1:)\d+|\d+ +\d+:\d\d:\d\d",
            r"\d+\.\d+\.\d+(?![\d.])|[\d.,]+ m?s\b",
        )
    )
)
"""IDs, timestamps, replica placement, ports, versions and durations differ between runs."""


class Example(NamedTuple):
    command: str
    output: str


def examples_in(text: str) -> list[Example]:
    return [Example(*found) for block in _CONSOLE_BLOCK.findall(text) for found in _EXAMPLE.findall(block)]


def runnable_pages() -> list[Path]:
    return [page for page in PAGES if page.name not in NOT_RUN and examples_in(page.read_text(encoding="utf-8"))]


def matches(shown: str, stdout: str, stderr: str = "") -> bool:
    """Whether a page shows what a command printed, apart from omissions, spacing and values that vary."""

    def lines(text: str) -> list[str]:
        return [" ".join(_VARIABLE.sub("#", line).split()) for line in text.splitlines() if line.strip()]

    # A leading tab marks a line of stderr, which the page may leave out.
    printed = "".join([*(f"{line}\n" for line in lines(stdout)), *(f"\t{line}\n" for line in lines(stderr))])
    left_out = r"(?:\t.*\n)*"
    parts = [r"(?:.*\n)*" if line == "…" else rf"{left_out}\t?{re.escape(line).replace('…', '.*')}[ \n]" for line in lines(shown)]
    return bool(parts) and re.fullmatch("".join(parts) + left_out, printed) is not None


@contextmanager
def example_cluster(**options: Any) -> Iterator[Lab]:
    """Start a cluster in which the ``billing`` group is stuck on a malformed order record."""
    with Lab(brokers=3, controllers=1, config={"offsets.topic.num.partitions": 1}, **options) as lab:
        lab.create_topic("orders", partitions=3, replication_factor=3)
        config = {"bootstrap.servers": lab.bootstrap_servers, "log_level": 0}
        with Producer({**config, "client.id": "shop", "enable.idempotence": True}) as producer:
            for number in range(300):
                partition, offset = divmod(number, 100)
                amount = "12,50" if (partition, offset) == (1, 42) else number
                producer.produce("orders", json.dumps({"amount": amount}), f"order-{number}", partition=partition)
        with closing(Consumer({**config, "group.id": "billing"})) as consumer:
            offsets = [TopicPartition("orders", partition, offset) for partition, offset in enumerate((100, 42, 100))]
            consumer.committed(offsets, timeout=60)  # Waits for the coordinator to load.
            consumer.commit(offsets=offsets, asynchronous=False)
        lab.flush_telemetry()
        yield lab


@contextmanager
def _addresses_for(commands: list[str], directory: Path) -> Iterator[dict[str, str]]:
    """Start the example cluster if a command needs it, and yield what replaces each fixed address."""
    if not any(map(_USES_CLUSTER.search, commands)):
        yield {"--port 9092": "--port 0"}
        return
    text = " ".join(commands)
    options = {"zookeeper": 1} if ":2181" in text else {}
    with example_cluster(
        data_dir=directory / "data", control=True, schema_registry=":8081" in text, identify_processes=False, **options
    ) as lab:
        yield {
            "localhost:9092": lab.bootstrap_servers.split(",")[0],
            "localhost:2181": lab.zookeeper_connect,
            "localhost:8081": lab.schema_registry_url,
        }


def _write_files(command: str, page: Path, directory: Path) -> None:
    text = page.read_text(encoding="utf-8")
    linked = [(page.parent / link).read_text(encoding="utf-8") for link in re.findall(r"\]\(([\w/-]+\.md)", text)]
    for name, extension in re.findall(r"\b(\w+\.(py|csv|avsc))\b", command):
        definition = re.compile(rf"`{re.escape(name)}`.*?```{_LANGUAGES[extension]}\n(.*?)```", re.DOTALL)
        block = next(filter(None, map(definition.search, (text, *linked))))
        (directory / name).write_text(block[1], encoding="utf-8")


def _arguments(command: str) -> list[str]:
    """Split a command. Neither kafkalab, Kafka's tools nor python is guaranteed to be on the PATH."""
    python = [sys.executable, "-X", "utf8"]
    words = shlex.split(command)
    if tool := tool_of_program(words[0]):
        words[:1] = ["kafkalab", tool]
    programs = {"kafkalab": [*python, "-m", "kafkalab"], "python": python, "curl": ["curl", "--silent", "--noproxy", "*"]}
    return list(chain.from_iterable(programs.get(word, [word]) for word in words))


def _run(command: str, directory: Path) -> tuple[str, str]:
    """Return a command's stdout and stderr. A server is stopped once it is ready."""
    pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "encoding": "utf-8"}
    with (
        tempfile.TemporaryFile("w+", encoding="utf-8") as errors,
        subprocess.Popen(_arguments(command), cwd=directory, stderr=errors, **pipes) as process,
    ):
        output = ""
        if command.startswith("kafkalab serve"):
            while (line := process.stdout.readline()) and not line.startswith("READY"):
                output += line
            output += line
            process.terminate()
            process.communicate(timeout=TIMEOUT_S)
        else:
            try:
                output = process.communicate(timeout=TIMEOUT_S)[0]
            finally:
                process.kill()
        errors.seek(0)
        stderr = errors.read()
    if process.returncode != (1 if FAILING.search(command) else 0):
        raise RuntimeError(f"{command} exited with status {process.returncode}:\n{output}{stderr}")
    return output, stderr


def follow_guide(page: Path, directory: Path) -> str:
    """Run the page's commands in ``directory``, and return the page with the actual output wherever it shows another."""
    text = page.read_text(encoding="utf-8")
    with ExitStack() as stack:
        # The commands must not find other clusters that are running on this machine.
        stack.enter_context(patch.dict(os.environ, {DIRECTORY_VARIABLE: str(directory / "labs")}))
        addresses = stack.enter_context(_addresses_for([example.command for example in examples_in(text)], directory))

        def with_output(found: re.Match[str]) -> str:
            example = Example(*found.groups())
            _write_files(example.command, page, directory)
            command = example.command
            for shown, actual in addresses.items():
                command = command.replace(shown, actual)
            stdout, stderr = _run(command, directory)
            if matches(example.output, stdout, stderr):
                return found[0]
            lines = f"{stdout}\n{stderr}".splitlines()
            return f"$ {example.command}\n" + "".join(line.expandtabs(4).rstrip() + "\n" for line in lines if line.strip())

        return _CONSOLE_BLOCK.sub(lambda block: _EXAMPLE.sub(with_output, block[0]), text)


def main() -> None:
    for page in runnable_pages():
        with tempfile.TemporaryDirectory() as directory:
            text = follow_guide(page, Path(directory))
        page.write_text(text, encoding="utf-8", newline="\n")


if __name__ == "__main__":
    main()
