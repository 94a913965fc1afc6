"""Offsets in CSV files, as ``kafka-consumer-groups --export`` writes and ``--from-file`` reads them."""

from __future__ import annotations

import csv
import json
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.language import tr

SIZE_MAX: Final = 16_000_000
_ENTRY: Final = re.compile(r"([\w.-]+),(\d{1,9}),(\d{1,18})", re.ASCII)


def write_offsets(path: Path, offsets: Mapping[TopicPartition, int]) -> None:
    """Write a line ``topic,partition,offset`` for each partition."""
    path.write_text("".join(f"{topic},{partition},{offset}\n" for (topic, partition), offset in sorted(offsets.items())), "utf-8")


def read_offsets(path: Path, group: str) -> dict[TopicPartition, int]:
    """The offsets for a group. Lines may begin with a group's name. Raises ValueError with a message for the user."""
    offsets: dict[TopicPartition, int] = {}
    for number, line in enumerate(_text(path).splitlines(), 1):
        cells = _cells(line)
        if not any(cells) or [cell.lower() for cell in cells[-3:-1]] == ["topic", "partition"]:
            continue
        if len(cells) not in (3, 4) or (entry := _ENTRY.fullmatch(",".join(cells[-3:]))) is None:
            raise ValueError(tr("Line {line} is not topic,partition,offset, such as orders,0,500.").format(line=number))
        partition, offset = TopicPartition(entry[1], int(entry[2])), int(entry[3])
        if cells[:-3] in ([], [group]) and offsets.setdefault(partition, offset) != offset:
            raise ValueError(tr("Line {line} gives a second offset for {partition}.").format(line=number, partition=partition))
    if not offsets:
        raise ValueError(tr("The file has no offsets for group {group}.").format(group=group))
    return offsets


def _text(path: Path) -> str:
    if not path.is_file():
        raise ValueError(tr("There is no file {path}.").format(path=path))
    if path.stat().st_size > SIZE_MAX:
        raise ValueError(tr("The file is too large for a list of offsets."))
    data = path.read_bytes()
    try:
        # PowerShell redirects output as UTF-16, and spreadsheets add a byte order mark.
        return data.decode(json.detect_encoding(data))
    except UnicodeDecodeError as e:
        raise ValueError(tr("The file is not text in UTF-8 or UTF-16. Save it as CSV in UTF-8.")) from e


def _cells(line: str) -> list[str]:
    try:
        return [cell.strip() for cell in next(csv.reader([line], delimiter=max(",;\t", key=line.count), skipinitialspace=True))]
    except csv.Error:
        return [line]
