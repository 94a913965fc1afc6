"""Extracts a recording's contents so that tests can search it for passwords."""

from pathlib import Path

from kafkalab.analysis.recording.blocks import read_blocks


def bytes_in(recording: Path) -> bytes:
    """Return all blocks of the recording, decompressed."""
    with recording.open("rb") as file:
        file.readline()
        return b"".join(block.unpack() for block in read_blocks(file))
