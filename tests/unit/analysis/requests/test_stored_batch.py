"""Tests for decoding a stored batch into fields and their bytes."""

import struct
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from kafkalab.analysis.requests.stored_batch import NEIGHBOURS_MAX, ShownBatch, stored_batch
from kafkalab.engine.capture.field_nodes import FieldNode
from kafkalab.engine.log.pieces import LogPiece, read_piece
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.record.control import ControlType
from kafkalab.engine.telemetry.voice import Voice
from tests.unit.engine.log.compaction.test_cleaner import House, house

__all__ = ["house"]


def piece_at(house: House, offset: int) -> LogPiece:
    return read_piece(house.log, house.log.log_end_offset, offset, 0)


def shown(house: House, offset: int) -> ShownBatch:
    return stored_batch(piece_at(house, offset), offset, Voice())


def leaves(nodes: Sequence[FieldNode]) -> Iterator[FieldNode]:
    for node in nodes:
        yield from leaves(node.children) if node.children else [node]


def parts(node: FieldNode | None) -> dict[str, FieldNode]:
    assert node is not None
    return {child.name: child for child in node.children}


@pytest.mark.parametrize("codec", list(Codec))
def test_each_byte_belongs_to_one_field_and_is_the_byte_in_the_file(house: House, codec: Codec) -> None:
    for number in range(12):
        house.put((f"k{number}", "v" * 70), (None, ""), ("gone", None), codec=codec)
    house.log.roll()
    batch, place = shown(house, 27), piece_at(house, 27).place
    everything = b"".join(run.data for run in batch.runs)
    assert sorted(at for leaf in leaves(batch.fields) for at in range(leaf.start, leaf.end)) == list(range(len(everything)))
    fields = {name: everything[field.start : field.end] for name, field in parts(batch.chosen).items()}
    assert (fields["key_length"], fields["key"], fields["value_length"]) == (b"\x04", b"k9", b"\x8c\x01")
    assert parts(batch.chosen)["value_length"].note == "varint, zigzag-encoded as 140"
    assert parts(batch.fields[1])["crc"].note.startswith("valid")
    assert place is not None and place.index_entry is not None
    for run, suffix in zip(batch.runs, (".log", ".index"), strict=False):
        assert Path(place.path).with_suffix(suffix).read_bytes()[run.origin :].startswith(run.data)
    relative_offset, position = struct.unpack(">ii", batch.runs[1].data)
    assert relative_offset <= 27 and 0 < position <= place.position
    assert len(batch.runs) == (3 if codec else 2)


def test_tombstones_markers_and_what_compaction_has_left(house: House) -> None:
    house.put(("a", "1"), ("a", None), producer_id=7, producer_epoch=0, base_sequence=0, transactional=True)
    house.marker(ControlType.COMMIT, 7)
    house.clean()
    assert [getattr(shown(house, offset).chosen, "note", None) for offset in range(3)] == [None, "tombstone", "COMMIT"]
    header = parts(shown(house, 0).fields[1])
    assert header["attributes"].note == "CreateTime, transactional, delete horizon"
    assert header["record_count"].note == "the other records were removed by compaction"


def test_a_large_batch_lists_only_neighboring_records(house: House) -> None:
    house.put(*[("k", "v")] * 400)
    records = shown(house, 150).fields[2:]
    assert (records[0].text, len(records), records[-1].text) == ("50 records", 2 * NEIGHBOURS_MAX + 3, "149 records")


@pytest.mark.parametrize("codec", [Codec.NONE, Codec.GZIP])
def test_a_damaged_batch_is_shown_as_far_as_it_can_be_read(house: House, codec: Codec) -> None:
    house.put(("a", "1"), ("b", "2"), codec=codec)
    piece = piece_at(house, 0)
    for at in range(17, len(piece.data)):
        damaged = piece.data[:at] + bytes([piece.data[at] ^ 0xFF]) + piece.data[at + 1 :]
        assert stored_batch(piece._replace(data=damaged), 0, Voice()).fields[1].note == "crc: does not match"
