"""Unpacks the tests' own archives."""

import tarfile
from pathlib import Path


def unpack(archive: Path, folder: Path) -> None:
    with tarfile.open(archive) as tar:
        # Python 3.12 warns without a filter, and Debian 12's 3.11.2 has none.
        tar.extraction_filter = getattr(tarfile, "data_filter", None)
        tar.extractall(folder)
