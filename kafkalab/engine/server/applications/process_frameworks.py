"""Recognizes a local process's framework from its command line and the program's files."""

import os
import re
from collections.abc import Sequence
from contextlib import suppress
from itertools import pairwise
from pathlib import Path
from typing import Final

from kafkalab.engine.server.applications.programs import Program
from kafkalab.engine.telemetry.frameworks import FASTSTREAM, NESTJS, QUARKUS, SPRING

JAR_TAIL_BYTES: Final = 4 << 20
"""How much of a JAR to search. The names of its entries are listed at its end, uncompressed."""

_IN_COMMAND_LINE: Final = {
    QUARKUS: re.compile(r"quarkus-run\.jar$|^io\.quarkus\.|^-Dquarkus[.-]|quarkus-(messaging-kafka|core)-\d"),
    SPRING: re.compile(r"spring-kafka-\d[^/\\]*\.jar"),
}
_IN_JAR: Final = {
    QUARKUS: (b"io/quarkus/runner/",),
    SPRING: (b"-INF/lib/spring-kafka-", b"org/springframework/kafka/"),
}


def framework_of(program: Program, command_line: Sequence[str], directory: str) -> str:
    """Return the framework through which a process uses Kafka, or an empty string if there is no evidence of one."""
    if "faststream" in (program.tool, program.path[-1]):
        return FASTSTREAM
    runtime = Path(command_line[0]).stem.lower()
    if runtime.startswith("java"):
        return _java_framework(command_line, directory)
    is_nest = runtime.startswith("node") and Path(program.path[-1]).stem == "main"
    return NESTJS if is_nest and os.path.isdir(os.path.join(directory, "node_modules", "@nestjs", "microservices")) else ""


def _java_framework(command_line: Sequence[str], directory: str) -> str:
    for framework, pattern in _IN_COMMAND_LINE.items():
        if any(map(pattern.search, command_line)):
            return framework
    jar = next((Path(directory, value) for option, value in pairwise(command_line) if option == "-jar"), None)
    with suppress(OSError):
        if jar is not None and jar.is_file():
            with jar.open("rb") as file:
                file.seek(max(0, jar.stat().st_size - JAR_TAIL_BYTES))
                entries = file.read(JAR_TAIL_BYTES)
            return next((framework for framework, marks in _IN_JAR.items() if any(mark in entries for mark in marks)), "")
    return ""
