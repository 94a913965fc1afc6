"""The fixtures in ``tests/data/golden``. Apache Kafka wrote them: see ``tests/support/apache/make_golden.py``."""

from pathlib import Path
from typing import Final

import msgspec

GOLDEN: Final = Path(__file__).parents[1] / "data" / "golden"
ARCHIVES: Final = {kind: GOLDEN / f"{kind}.tar.gz" for kind in ("clean", "killed")}
"""The log directory of a combined node after ``kill -9``, and the same directory after a restart and a clean shutdown."""
BOOTSTRAP_CHECKPOINT: Final = GOLDEN / "bootstrap.checkpoint"
"""Written by Kafka 4.3. Kafka 4.4 no longer creates this file."""
MANIFEST: Final = GOLDEN / "manifest.json"


class Manifest(msgspec.Struct, frozen=True):
    """How the node was started, and what Apache Kafka reported about its data."""

    kafka_version: str
    server_properties: dict[str, str]
    end_offsets: dict[str, int]
    """Keyed by partition directory name."""
    metadata_end_offsets: dict[str, int]
    """Keyed by archive."""
    clean_shutdown_epoch: int


def read_manifest() -> Manifest:
    return msgspec.json.decode(MANIFEST.read_bytes(), type=Manifest)
