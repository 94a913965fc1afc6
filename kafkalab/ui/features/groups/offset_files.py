"""Reads and writes offset CSV files in the format used by ``kafka-consumer-groups --export`` and ``--from-file``."""

from collections.abc import Mapping
from pathlib import Path
from typing import Final

from kafkalab.client.offset_lists import parse_offsets
from kafkalab.common.text_files import decode_text
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.language import tr, tr_message

SIZE_MAX: Final = 16_000_000


def write_offsets(path: Path, offsets: Mapping[TopicPartition, int]) -> None:
    """Write one ``topic,partition,offset`` line per partition."""
    replace_file(path, "".join(f"{topic},{partition},{offset}\n" for (topic, partition), offset in sorted(offsets.items())).encode())


def read_offsets(path: Path, group: str) -> dict[TopicPartition, int]:
    """Read a group's offsets from a CSV file, which may have the group name as its first column. Raises ValueError with a user-facing
    message if the file cannot be used.
    """
    text = _text(path)
    try:
        offsets = parse_offsets(text, group)
    except ValueError as e:
        raise ValueError(tr_message(str(e))) from e
    if not offsets:
        raise ValueError(tr("The file has no offsets for group {group}.").format(group=group))
    return offsets


def _text(path: Path) -> str:
    if not path.is_file():
        raise ValueError(tr("The file {path} does not exist.").format(path=path))
    if path.stat().st_size > SIZE_MAX:
        raise ValueError(tr("The file is too large to be an offsets file."))
    data = path.read_bytes()
    try:
        return decode_text(data)
    except UnicodeDecodeError as e:
        raise ValueError(tr("The file is not UTF-8 or UTF-16 text. Save it as a UTF-8 CSV file.")) from e
