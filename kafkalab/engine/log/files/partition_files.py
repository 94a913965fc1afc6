"""Distinguishes Kafka's own files from any other files in a log directory or partition directory, such as files that a user put there."""

import logging
import re
from contextlib import suppress
from pathlib import Path
from typing import Final

from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.log.files.damaged_files import DAMAGED_SUFFIX_PATTERN
from kafkalab.engine.log.files.partition_metadata import PARTITION_METADATA_FILE

_log: Final = logging.getLogger(__name__)

PARTITION_FILE: Final = re.compile(
    r"(\d{20}\.(log|index|timeindex|txnindex|snapshot)|\d{20}-\d{10}\.checkpoint|partition\.metadata|leader-epoch-checkpoint|quorum-state)"
    rf"(\.(tmp|part|cleaned|swap|deleted|corrupt))*({DAMAGED_SUFFIX_PATTERN})?"
)
"""Matches the file names that a broker creates."""


def is_foreign_directory(storage: Storage, directory: Path) -> bool:
    """Whether a directory contains only non-Kafka files. Return False for an empty directory, because a crash can leave a new partition's
    directory empty.
    """
    # Ignore read errors here. They are reported when the log is opened.
    with suppress(OSError):
        if not storage.exists(directory / PARTITION_METADATA_FILE) and (names := storage.list_dir(directory)):
            return not any(map(PARTITION_FILE.fullmatch, names))
    return False


def remove_partition(storage: Storage, directory: Path) -> None:
    """Remove a partition's files. Also remove its directory if no other files remain. For a symbolic link, only the link is removed.

    :raises OSError: when the disk fails.
    """
    if storage.is_link(directory):
        storage.remove(directory)
        _log.warning("%s was a symbolic link, so the files in its target were not deleted.", directory)
        return
    names = storage.list_dir(directory)
    own = list(filter(PARTITION_FILE.fullmatch, names))
    if len(own) == len(names):
        storage.remove_tree(directory)
        return
    for name in own:
        storage.remove(directory / name)
    if own:
        _log.warning("%s was not deleted, because it contains files that the broker did not create.", directory)
