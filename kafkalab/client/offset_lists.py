"""Parses offset CSV files from ``kafka-consumer-groups --export``, including files re-saved by a spreadsheet."""

import csv
import re
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition

_ENTRY: Final = re.compile(r"([\w.-]+),(\d{1,9}),(\d{1,18})", re.ASCII)


def parse_offsets(text: str, group: str, *, needs_group: bool = False) -> dict[TopicPartition, int]:
    """Parse a group's offsets from ``[group,]topic,partition,offset`` lines. Invalid input raises ValueError with a user-facing message.

    :param needs_group: whether to ignore lines that do not specify a group.
    """
    offsets: dict[TopicPartition, int] = {}
    for number, line in enumerate(text.splitlines(), 1):
        cells = _cells(line)
        if not cells or [cell.lower() for cell in cells[-3:-1]] == ["topic", "partition"] or re.fullmatch("sep=.", line):
            continue
        if len(cells) not in (3, 4) or (entry := _ENTRY.fullmatch(",".join(cells[-3:]))) is None:
            raise ValueError(translatable("Line {line} is invalid. Use topic,partition,offset, such as orders,0,500.").format(line=number))
        partition, offset = TopicPartition(entry[1], int(entry[2])), int(entry[3])
        counts = cells[0] == group if len(cells) == 4 else not needs_group
        if counts and offsets.setdefault(partition, offset) != offset:
            raise ValueError(translatable("Line {line} is a duplicate entry for {partition}.").format(line=number, partition=partition))
    return offsets


def _cells(line: str) -> list[str]:
    try:
        cells = [cell.strip() for cell in next(csv.reader([line], delimiter=max(",;\t", key=line.count), skipinitialspace=True))]
    except csv.Error:
        return [line]
    while cells and not cells[-1]:
        cells.pop()
    return cells
