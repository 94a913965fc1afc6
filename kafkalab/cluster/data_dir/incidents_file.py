"""Defines the file in which the app keeps a cluster's resolved problems, skipped records and resent dead letters."""

import json
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Final

import msgspec

from kafkalab.analysis.incidents import StoredIncidents, StoredResend
from kafkalab.cluster.data_dir.json_file import UnusableFile, read_json_file
from kafkalab.cluster.secure.folder import write_file

FILE_NAME: Final = "kafkalab-incidents.json"
FILE_VERSION: Final = 1
ITEMS_MAX: Final = 100
"""The limit for each list, apart from the resent records."""
RESENT_OFFSETS_MAX: Final = 100_000
SIZE_MAX_BYTES: Final = 4 << 20


def read_incidents(path: Path) -> StoredIncidents | None:
    """Return what the file holds, or None if there is no file.

    :raises UnusableFile: if there is a file that cannot be used.
    """
    incidents = read_json_file(path, StoredIncidents, FILE_VERSION, SIZE_MAX_BYTES)
    return None if incidents is None else _limited(incidents, ITEMS_MAX, RESENT_OFFSETS_MAX)


def encode_incidents(incidents: StoredIncidents) -> bytes:
    """Return the file's content. To stay within the limits, the end of each list is left out."""
    items_max = ITEMS_MAX
    offsets_max = RESENT_OFFSETS_MAX
    while len(content := _encoded(_limited(incidents, items_max, offsets_max))) > SIZE_MAX_BYTES:
        items_max //= 2
        offsets_max //= 2
    return content


def _limited(incidents: StoredIncidents, items_max: int, offsets_max: int) -> StoredIncidents:
    resends: list[StoredResend] = []
    for resend in incidents.resends:
        if offsets := resend.offsets[:offsets_max]:
            resends.append(replace(resend, offsets=offsets))
            offsets_max -= len(offsets)
    return StoredIncidents(
        resolved=incidents.resolved[:items_max],
        skips=incidents.skips[:items_max],
        resends=tuple(resends),
        dismissals=incidents.dismissals[:items_max],
        blockers=incidents.blockers[:items_max],
    )


def _encoded(incidents: StoredIncidents) -> bytes:
    text = json.dumps({"version": FILE_VERSION, **msgspec.to_builtins(incidents)}, ensure_ascii=False)
    # A name from a command line can hold a lone surrogate, which would make the file unusable.
    return text.encode(errors="replace") + b"\n"


def copy_incidents(source: Path, target: Path) -> None:
    """Copy the file to the data directory of a copy of the cluster, if the file is usable."""
    with suppress(UnusableFile):
        if (incidents := read_incidents(source / FILE_NAME)) is not None:
            write_file(target / FILE_NAME, encode_incidents(incidents))


def delete_incidents(path: Path) -> None:
    """Delete the file, but only if KafkaLab is known to have written it."""
    with suppress(UnusableFile):
        if read_incidents(path) is not None:
            path.unlink()
