"""Tests for recognizing schemaless binary data and the framing of other registries."""

import io
import json
import random
import struct
import uuid
import zlib

import cramjam
import fastavro
import msgpack
import pytest
from fastavro.schema import fingerprint, to_parsing_canonical_form

from kafkalab.engine.record.batch import encode_varint
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind, decode_or_guess, open_format
from kafkalab.records.formats.frames import UNPACKED_BYTES_MAX

AUTOMATIC = open_format(FormatChoice())
PACK = open_format(FormatChoice(FormatKind.MESSAGE_PACK))
FIELDS = open_format(FormatChoice(FormatKind.PROTOBUF_FIELDS))
TICKET = {"type": "record", "name": "Ticket", "fields": [{"name": "seat", "type": "int"}]}
VERSION = uuid.UUID("b7b4a7f0-9c96-4e4a-a687-fb5de9ef0c63")
APICURIO, GLUE, GLUE_ZLIB = b"\0" + (300).to_bytes(8), b"\3\0" + VERSION.bytes, b"\3\5" + VERSION.bytes
CODECS = ["null", "deflate", "snappy", "zstandard", "bzip2", "xz"]


def container(records, codec="null", schema=TICKET):
    stream = io.BytesIO()
    fastavro.writer(stream, schema, records, codec, sync_interval=2, sync_marker=b"m" * 16)
    return stream.getvalue()


def file_format(tmp_path, kind, source):
    (tmp_path / "schema").write_text(source if isinstance(source, str) else json.dumps(source), encoding="utf-8")
    return open_format(FormatChoice(kind, str(tmp_path / "schema")))


@pytest.mark.parametrize("codec", CODECS)
def test_an_avro_container_is_shown_by_its_own_schema(tmp_path, codec):
    records = [{"seat": seat} for seat in range(5)]
    assert AUTOMATIC.decode(container(records, codec))[::4] == (records, "")
    assert file_format(tmp_path, FormatKind.AVRO, '"long"').decode(container(records[:1], codec)).data == records[0]


@pytest.mark.exhaustive
@pytest.mark.parametrize("codec", CODECS[1:])
def test_decompression_is_bounded(codec):
    zeros = bytes(UNPACKED_BYTES_MAX + 2)
    packers = {
        "deflate": lambda: zlib.compress(zeros, 1, -15),
        "snappy": lambda: bytes(cramjam.snappy.compress_raw(zeros)) + bytes(4),
        "zstandard": lambda: bytes(cramjam.zstd.compress(zeros)),
        "bzip2": lambda: bytes(cramjam.bzip2.compress(zeros)),
        "xz": lambda: bytes(cramjam.xz.compress(zeros, 0)),
    }
    block = packers[codec]()
    decoded = AUTOMATIC.decode(container([], codec) + b"\2" + encode_varint(len(block)) + block + b"m" * 16)
    assert decoded.label == "hex" and "exceeds 16 MB" in decoded.problem


def test_a_container_cannot_claim_endless_records():
    assert "too large to display" in AUTOMATIC.decode(container([], schema="null") + encode_varint(2**50) + b"\0" + b"m" * 16).problem


@pytest.mark.parametrize("codec", CODECS)
def test_a_damaged_container_gives_a_reason(codec):
    content, chance = container([{"seat": 1}, {"seat": 2}], codec), random.Random(2)
    damaged = [content[:at] + chance.randbytes(chance.randrange(3)) + content[at + 1 :] for at in range(4, len(content))]
    assert sum(bool(AUTOMATIC.decode(bad).problem) for bad in damaged) > len(damaged) / 2


def test_message_pack_is_shown_and_written():
    data = {"id": 2**64 - 1, "tags": ["é", None, True], "price": 10.5}
    decoded = AUTOMATIC.decode(msgpack.packb(data))
    assert (decoded.data, decoded.label) == (data, "MessagePack")
    assert open_format(decoded.choice).encode(decoded.text) == msgpack.packb(data)
    assert AUTOMATIC.decode(msgpack.packb([7, "seven"])).data == [7, "seven"]
    assert PACK.decode(b"\x92\x01\x02").data == [1, 2]
    for number in ("99999999999999.99", str(2**64), str(2**70), "1e400"):
        with pytest.raises(FormatError, match=r"cannot represent .* exactly"):
            PACK.encode(number)


@pytest.mark.parametrize(
    ("packed", "shown"),
    [
        (msgpack.packb(b"hi"), "aGk="),
        (msgpack.packb(msgpack.Timestamp(1, 1)), "1970-01-01T00:00:01.000000001Z"),
        (msgpack.packb(msgpack.Timestamp(2**60)), {"seconds": 2**60, "nanos": 0}),
        (msgpack.packb(msgpack.ExtType(5, b"hi")), {"extension": 5, "bytes": "aGk="}),
        (msgpack.packb({1: 2}), {"1": 2}),
        (msgpack.packb({1: 2, "1": 3}), [{"key": 1, "value": 2}, {"key": "1", "value": 3}]),
        (msgpack.packb(float("nan")), "NaN"),
        (b"\xa2a\xff", "a�"),
    ],
)
def test_non_json_values_are_shown_but_edited_as_hex(packed, shown):
    decoded = AUTOMATIC.decode(b"\x81\xa3odd" + packed)
    assert (decoded.data, decoded.choice.kind) == ({"odd": shown}, FormatKind.HEX)


@pytest.mark.parametrize(
    "content", [b"", b"\xdd\xff\xff\xff\xff", b"\x91" * 5000 + b"\0", b"\x91" * 200 + b"\0", b"\xc1", b"\1\2"], ids=len
)
def test_invalid_or_oversized_message_pack_is_rejected(content):
    with pytest.raises(FormatError, match=r"not valid MessagePack|nested more than"):
        PACK.decode(content)


def test_protobuf_is_shown_by_field_number():
    content = b"\x08" + b"\xff" * 9 + b"\x01" + b"\x12\x02hi\x12\x02ho" + b"\x1a\x0c\x0a\x0aten letter" + b"\x25" + struct.pack("<f", 0.1)
    content += b"\x29" + struct.pack("<q", 12) + b"\x32\x02\xff\xfe"
    decoded = AUTOMATIC.decode(content)
    assert decoded.data == {"1": -1, "2": ["hi", "ho"], "3": {"1": "ten letter"}, "4": 0.1, "5": 12, "6": "//4="}
    assert decoded.choice.kind is FormatKind.HEX
    assert AUTOMATIC.decode(b"\x08\x07").label == "hex" and FIELDS.decode(b"\x08\x07").data == {"1": 7}
    assert FIELDS.decode(b"\x0b\x10\x01\x0c").data == {"1": {"2": 1}}
    assert FIELDS.decode(b"\0\0\0\0\x09\x02\x02\x08\x07")[:4:3] == ({"1": 7}, "Protobuf fields #9")


@pytest.mark.integration
@pytest.mark.parametrize("content", [b"\x0b" * 5000, b"\x0c", b"\x00\x01", b"\x08\x01" * 200_000], ids=len)
def test_invalid_or_oversized_protobuf_is_rejected(content):
    with pytest.raises(FormatError, match=r"not a valid Protobuf message|more than 100,000 fields"):
        FIELDS.decode(content)


def test_text_numbers_and_random_bytes_are_not_mistaken():
    chance = random.Random(3)
    samples = [chance.randbytes(size) for size in (2, 3, 5, 6, 12, 16, 20, 32) for _ in range(500)]
    samples += [struct.pack(layout, number, number % 7) for layout in ("<ii", ">qq", ">dd") for number in range(300)]
    texts = ("hi", "(a) 1 (b) 2", "\n\nten letter", "Objects", "Größe 8", "주문 7", "ご注文は")
    samples += [text.encode(encoding, "replace") for text in texts for encoding in ("utf-8", "utf-16", "cp1252", "cp949", "shift_jis")]
    assert {AUTOMATIC.decode(sample).label for sample in samples} <= {"hex", "UTF-8", "int32", "int64"}


@pytest.mark.integration
@pytest.mark.parametrize(
    ("header", "label"), [(APICURIO, "Apicurio #300"), (GLUE, "AWS Glue #b7b4a7f0"), (GLUE_ZLIB, "AWS Glue #b7b4a7f0")]
)
@pytest.mark.parametrize("kind", [FormatKind.AVRO, FormatKind.JSON_SCHEMA, FormatKind.PROTOBUF])
def test_a_schema_file_reads_behind_other_frames_and_an_edit_keeps_the_frame(tmp_path, header, label, kind):
    source, payload = {
        FormatKind.AVRO: (TICKET, b"\x0e"),
        FormatKind.JSON_SCHEMA: ({"type": "object"}, b'{"seat": 7}'),
        # Glue numbers the messages in name order, whereas Apicurio includes the message name.
        FormatKind.PROTOBUF: (
            "package p; message Zone {} message Ticket { optional int32 seat = 1; } message Act {}",
            (b"\x08\x0a\x06Ticket" if header == APICURIO else b"\x01") + b"\x08\x07",
        ),
    }[kind]
    content = header + (zlib.compress(payload) if header == GLUE_ZLIB else payload)
    decoded = file_format(tmp_path, kind, source).decode(content)
    assert (decoded.data, decoded.problem) == ({"seat": 7}, "") and decoded.label.endswith(label)
    assert open_format(decoded.choice).encode(decoded.text) == content


def test_a_single_object_of_another_schema_is_pointed_out(tmp_path):
    chosen = file_format(tmp_path, FormatKind.AVRO, TICKET)
    content = b"\xc3\x01" + bytes.fromhex(fingerprint(to_parsing_canonical_form(TICKET), "CRC-64-AVRO")) + b"\x0e"
    decoded = chosen.decode(content)
    assert (decoded.data, decoded.problem) == ({"seat": 7}, "")
    assert open_format(decoded.choice).encode(decoded.text) == content
    assert "a different schema" in chosen.decode(b"\xc3\x01" + bytes(8) + b"\x0e").problem
    assert "Avro single object" in AUTOMATIC.decode(content).problem


def test_without_a_schema_a_frame_is_named_and_json_or_protobuf_behind_it_is_shown():
    assert f"AWS Glue data written with schema {VERSION}" in AUTOMATIC.decode(GLUE + b"\x0e").problem
    assert "Apicurio data written with schema 300" in AUTOMATIC.decode(APICURIO + b"\x0e").problem
    assert AUTOMATIC.decode(GLUE_ZLIB + zlib.compress(b'{"seat": 7}')).data == {"seat": 7}
    for prefix in (GLUE + b"\0", APICURIO + b"\x03\x0a\x01M", b"\0\0\0\0\1\0"):
        assert AUTOMATIC.decode(prefix + b"\x08\x07\x12\x04text").data == {"1": 7, "2": "text"}


def test_glues_decompression_is_bounded(tmp_path):
    chosen = file_format(tmp_path, FormatKind.AVRO, TICKET)
    assert "exceeds 16 MB" in decode_or_guess(chosen, GLUE_ZLIB + zlib.compress(bytes(UNPACKED_BYTES_MAX + 1))).problem
    assert "corrupt" in decode_or_guess(chosen, GLUE_ZLIB + zlib.compress(b"\x0e")[:-2]).problem
