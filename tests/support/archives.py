"""Unpacks the tests' own archives."""

import re
import tarfile
from collections import defaultdict
from pathlib import Path

from tests.support.ports import free_port


def unpack(archive: Path, folder: Path) -> None:
    with tarfile.open(archive) as tar:
        tar.extractall(folder)


def unpack_cluster(archive: Path, empty_folder: Path) -> Path:
    """Unpack a data directory, and return its path.

    A cluster reuses the ports in its ``cluster.json``. They are replaced, because another test process may open the same archive.
    """
    unpack(archive, empty_folder)
    (folder,) = empty_folder.iterdir()
    stored, ports = folder / "cluster.json", defaultdict(free_port)
    stored.write_text(re.sub(r"(?<=\s)\d{5}\b", lambda old: str(ports[old[0]]), stored.read_text(encoding="utf-8")), encoding="utf-8")
    return folder
