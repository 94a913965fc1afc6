"""Uses an allowlist to restrict the lesson commands that run Java processes. This prevents a lesson from triggering downloads or specifying
its own directories, addresses or code.
"""

import re
from pathlib import Path
from typing import Annotated, Final

from kafkalab.analysis.telemetry.java import JavaKind, JavaProgramKey
from kafkalab.cluster.command import NONE_WORD, Call, command, commands_of
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.learn.lessons.facts import Facts

KINDS_BY_VERB: Final = {
    "start-connect": JavaKind.CONNECT,
    "start-word-count": JavaKind.WORD_COUNT,
    "start-streams-demo": JavaKind.WORD_COUNT,
}
FILES: Final = ("test.txt", "test.sink.txt", "copy.txt", "notes.txt")
"""The files that lessons may use. They are in the Connect workers' directory, which is inside the lesson's directory.

The first two names match Kafka's quickstart and the connector form in the UI.
"""
LINES_MAX: Final = 10_000
TAIL_BYTES: Final = 16_384
LessonFile = Annotated[str, FILES]
_NUMBER, _NAMES = "[0-9]{1,9}", "[A-Za-z0-9._,-]+"
_SESSION: Final = ("session.timeout.ms", "consumer.session.timeout.ms", "consumer.heartbeat.interval.ms")
_SETTINGS: Final = {
    "start_connect": dict.fromkeys(("offset.flush.interval.ms", "scheduled.rebalance.max.delay.ms", *_SESSION), _NUMBER),
    "start_word_count": {
        **dict.fromkeys(("commit.interval.ms", "num.standby.replicas", "num.stream.threads", *_SESSION), _NUMBER),
        "restore.consumer.max.partition.fetch.bytes": _NUMBER,
        "group.protocol": "classic|streams",
        "processing.guarantee": "at_least_once|exactly_once_v2",
    },
    "start_streams_demo": {"commit.interval.ms": _NUMBER},
    "create_connector": {
        "connector.class": "FileStreamSource|FileStreamSink",
        "file": "|".join(map(re.escape, FILES)),
        "topic": _NAMES,
        "topics": _NAMES,
        **dict.fromkeys(("key.converter", "value.converter"), "JsonConverter|StringConverter"),
        "value.converter.schemas.enable": "true|false",
        "errors.tolerance": "none|all",
        "transforms": "mask",
        "transforms.mask.type": re.escape("org.apache.kafka.connect.transforms.MaskField$Value"),
        "transforms.mask.fields": _NAMES,
        "transforms.mask.replacement": _NAMES,
    },
}
"""The allowed configs and their value formats, keyed by command."""


def check_java_order(order: Call) -> None:
    """Check a lesson's Java-related command against the allowlist. Other commands are ignored.

    :raises ValueError: for an argument or config that lessons may not use.
    """
    if (forms := _SETTINGS.get(order.name)) is None:
        return
    values = order.values
    # Make the ``file`` config mandatory. Without it, a file connector would use the worker's stdin or stdout.
    config = {**({"file": ""} if "file" in forms else {}), **(values["config"] or {})}
    refused = [name for name in order.named if name not in ("config", "connector", "demo", "program", "timeout")]
    texts = {name: NONE_WORD if value is None else str(value) for name, value in config.items()}
    refused += [name for name, text in texts.items() if name not in forms or not re.fullmatch(forms[name], text)]
    if "file" in refused and "file" in forms:
        raise ValueError(translatable("Expected syntax: {usage}").format(usage=f"file={'/'.join(FILES)}"))
    if not re.fullmatch(_NAMES, values.get("connector", "-")):
        refused.append("name")
    if refused:
        raise ValueError(
            translatable("A lesson cannot set {setting}, because it could give access to resources outside the lesson's cluster.").format(
                setting=refused[0]
            )
        )


def path_of(facts: Facts, file: str) -> Path | None:
    """Return the path of a file listed in :data:`FILES`, or None if no Connect worker has started yet."""
    folder = next((level.folder for level in facts.view.of(JavaProgramKey).values() if level.folder), None)
    return None if folder is None or file not in FILES else Path(folder, file)


def lines_in(path: Path) -> int:
    """Return the number of complete lines in a file, or 0 if the file does not exist."""
    try:
        return path.read_bytes().count(b"\n")
    except OSError:
        return 0


def last_lines(path: Path) -> tuple[str, ...]:
    """Return the lines at the end of a file, or none if the file does not exist."""
    try:
        with path.open("rb") as file:
            file.seek(max(0, path.stat().st_size - TAIL_BYTES))
            return tuple(file.read(TAIL_BYTES).decode(errors="replace").splitlines())
    except OSError:
        return ()


class FileOrders:
    """Commands that operate on the Connect workers' files. Each raises :class:`HostError` on failure."""

    def __init__(self, facts: Facts) -> None:
        self._facts = facts

    @command(
        translatable("Append lines to {file}"), title=translatable("Append lines"), tip=translatable("Appends numbered lines to a file.")
    )
    def append_lines(self, file: LessonFile, count: int) -> None:
        """Append numbered lines, such as ``line 7``, to a file."""
        if (path := path_of(self._facts, file)) is None:
            raise HostError(translatable("No Connect worker is running. Start one first."))
        first = lines_in(path) + 1
        try:
            with path.open("ab") as lines:
                lines.write(b"".join(b"line %d\n" % number for number in range(first, first + min(count, LINES_MAX))))
        except OSError as e:
            raise HostError(str(e)) from e


FILE_ORDERS: Final = commands_of(FileOrders)
