"""Finds and deletes the files that nodes have written, without touching any other files.

The data directory may also contain the user's files. A file belongs to a node only if its name and location match Kafka's layout. Symbolic
links are not followed and never count as node files.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from kafkalab.engine.log.files.damaged_files import DAMAGED_SUFFIX_PATTERN
from kafkalab.engine.log.files.partition_files import PARTITION_FILE

_LOG_DIRECTORY: Final = re.compile(r"dir-\d+")
_PARTITION_DIRECTORY: Final = re.compile(r"[\w.-]+-\d+(\.[0-9a-f]+-(delete|future|stray))?")
_OF_LOG_DIRECTORY: Final = re.compile(
    r"(meta\.properties|bootstrap\.checkpoint|\.lock|\.kafka_cleanshutdown|(recovery-point|log-start|cleaner|replication)-offset-checkpoint)"
    r"(\.tmp|\.part)?"
)
_ZOOKEEPER_DIRECTORY: Final = "zab-1"
_ZOOKEEPER_FILE_NAME: Final = re.compile(rf"(epochs|(log|snapshot)\.[0-9a-f]{{16}}({DAMAGED_SUFFIX_PATTERN})?)(\.tmp|\.part)?")
"""Matches the names of the files that ``zookeeper/ensemble/zab/history.py`` writes. The names are duplicated here, so that KRaft clusters
do not have to import that module.
"""


def paths_of_node(folder: Path) -> Iterator[Path]:
    """Yield a node's files and directories. Each directory is yielded after its contents.

    :raises OSError: if a directory cannot be read.
    """
    if not _is_real_directory(folder):
        return
    for path in sorted(folder.iterdir()):
        if _is_file(path, _OF_LOG_DIRECTORY):
            yield path
        elif _PARTITION_DIRECTORY.fullmatch(path.name) and _is_real_directory(path):
            is_of_zookeeper = path.name == _ZOOKEEPER_DIRECTORY and folder.name.startswith("zookeeper-")
            yield from (
                file for file in sorted(path.iterdir()) if _is_file(file, _ZOOKEEPER_FILE_NAME if is_of_zookeeper else PARTITION_FILE)
            )
            # The name "dir-1" is ambiguous: it can be a log directory, or partition 1 of a topic named "dir".
            yield from paths_of_node(path) if _LOG_DIRECTORY.fullmatch(path.name) else (path,)
    yield folder


def delete_node_files(folder: Path) -> None:
    """Delete the files of a stopped node. Its directories are also deleted, unless they contain unrelated files.

    :raises OSError: if a file cannot be deleted.
    """
    for path in paths_of_node(folder):
        if path.is_file():
            path.unlink()
        elif not any(path.iterdir()):
            path.rmdir()


def _is_file(path: Path, names: re.Pattern[str]) -> bool:
    return names.fullmatch(path.name) is not None and path.is_file() and not path.is_symlink()


def _is_real_directory(path: Path) -> bool:
    # Unlike is_symlink(), this also detects Windows junctions.
    return path.is_dir() and path.resolve() == path.parent.resolve() / path.name
