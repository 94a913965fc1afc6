"""Completes or rolls back a compaction that was interrupted by a crash, as Kafka does.

Compaction writes the new segment's files with the suffix ``.cleaned``, and renames them to ``.swap`` once they are complete. It then
renames the old segments to ``.deleted``, and finally removes the ``.swap`` suffix. At the next startup:

- A ``.cleaned`` file may be incomplete, so it is removed. The ``.swap`` files for the same segment and all later segments are removed too.
  This is safe because the original segments still exist.
- Any other ``.log.swap`` file was fully written. The swap cannot be rolled back, because some of the original segments may already have
  been deleted. Instead, the compacted segment replaces the remaining original segments.
- If a ``.swap`` index has no matching ``.log.swap`` file, the segment's log file has already been renamed to its final name.
"""

from contextlib import closing, suppress
from pathlib import Path
from typing import Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.log.files.partition_files import PARTITION_FILE
from kafkalab.engine.log.segments.segment import CLEANED_SUFFIX, DELETED_SUFFIX, LOG_SUFFIX, SEGMENT_SUFFIXES, SWAP_SUFFIX, Segment
from kafkalab.engine.record.batch import validate

OFFSET_DIGITS: Final = 20
_LEFTOVER_SUFFIXES: Final = (DELETED_SUFFIX, ".tmp", ".part")
_UNFINISHED_SUFFIXES: Final = (CLEANED_SUFFIX, SWAP_SUFFIX, *_LEFTOVER_SUFFIXES)
_KEPT_PREFIX: Final = "quorum-state"


def clean_up_files(storage: Storage, directory: Path) -> list[str]:
    """Complete or roll back an interrupted compaction, and remove temporary files. Return the names of the remaining files.

    :raises OSError: if the disk fails.
    :raises ApiError: if a ``.log.swap`` file is invalid. The segments that it would replace are kept.
    """
    names = storage.list_dir(directory)
    remaining = []
    swaps = []
    least_cleaned: int | None = None
    for name in names:
        if name.endswith(_UNFINISHED_SUFFIXES) and (not PARTITION_FILE.fullmatch(name) or storage.is_dir(directory / name)):
            # This file was not created by a broker.
            continue
        if name.endswith(CLEANED_SUFFIX):
            offset = offset_of(name)
            if offset is not None:
                least_cleaned = offset if least_cleaned is None else min(least_cleaned, offset)
            storage.remove(directory / name)
        elif name.endswith(_LEFTOVER_SUFFIXES) and not name.startswith(_KEPT_PREFIX):
            storage.remove(directory / name)
        elif name.endswith(SWAP_SUFFIX):
            swaps.append(name)
        else:
            remaining.append(name)
    if not swaps:
        return remaining
    valid = []
    for name in swaps:
        offset = offset_of(name)
        if offset is None or (least_cleaned is not None and offset >= least_cleaned):
            storage.remove(directory / name)
        else:
            valid.append(name)
    for name in valid:
        if name.endswith(LOG_SUFFIX + SWAP_SUFFIX):
            start, end = _range_of(storage, directory, name)
            for old in [old for old in remaining if _is_replaced(old, start, end)]:
                storage.remove(directory / old)
                remaining.remove(old)
    for name in valid:
        target = name.removesuffix(SWAP_SUFFIX)
        storage.rename(directory / name, directory / target)
        if target not in remaining:
            remaining.append(target)
    return remaining


def offset_of(name: str) -> int | None:
    """Parse the base offset from a file name. Return None if the name does not contain an offset."""
    digits = name[:OFFSET_DIGITS]
    return int(digits) if len(digits) == OFFSET_DIGITS and digits.isascii() and digits.isdecimal() else None


def _is_replaced(name: str, start: int, end: int) -> bool:
    offset = offset_of(name)
    return offset is not None and start <= offset < end and name[OFFSET_DIGITS:] in SEGMENT_SUFFIXES


def _range_of(storage: Storage, directory: Path, name: str) -> tuple[int, int]:
    start = int(name[:OFFSET_DIGITS])
    segment = Segment(storage, directory, start, size=storage.size(directory / name), created_ms=0, suffix=SWAP_SUFFIX)
    # The range must include at least one offset, so that even an empty compacted segment replaces the original segment with the same base
    # offset.
    end = start + 1
    valid_bytes = 0
    with closing(segment), suppress(ApiError):
        for _, header, data in segment.batches():
            validate(data, 0, header)
            end = max(end, header.next_offset)
            valid_bytes += header.size_bytes
    if valid_bytes < segment.size:
        raise ApiError(Errors.CORRUPT_MESSAGE, f"{name} has no valid batch at position {valid_bytes}")
    return start, end
