"""Tests that a recording with valid checksums and arbitrary data is opened or rejected within the memory cap."""

import math
import random
from pathlib import Path
from typing import Any

import pytest
from msgspec import Raw
from msgspec.msgpack import Ext, decode, encode

from kafkalab.analysis.recording.blocks import Block, BlockKind, make_block, write_block
from kafkalab.analysis.recording.file import FIRST_LINE, RecordingError, open_recording, save_recording
from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.analysis.recording.requests import StoredRequests, request_blocks
from kafkalab.analysis.requests.tree import request_tree, response_tree
from kafkalab.analysis.requests.wording import line_of
from kafkalab.engine.capture.packing import Rare, pack, unpack
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import ReplicaKey, ReplicaLevel
from kafkalab.engine.telemetry.voice import Voice
from tests.support.clients.wire import METADATA, fetch, produce
from tests.support.fuzzing import RUNS, fuzz, memory_cap, mutated_bytes
from tests.unit.analysis.recording.samples import START_MS, blocks_of, frame_of_everything, last_levels, recording_of, rows_of
from tests.unit.analysis.requests.rows import chunk_of, fetched, produced

ODD_VALUES = (
    None,
    True,
    -1,
    0,
    1_004,
    2**63,
    math.nan,
    math.inf,
    "",
    "{a}",
    b"",
    [],
    {},
    [[]],
    [[20, 70_000, False]],
    [[20, 9, True]],
    Ext(1, b""),
)


def empty_maps(count: int) -> Raw:
    return Raw(b"\xdd" + count.to_bytes(4) + b"\x80" * count)


def frames_block(*events: Any) -> Block:
    return make_block(BlockKind.FRAMES, encode([[START_MS, 0, events, []]]), START_MS, START_MS)


def written(path: Path, *blocks: Block) -> Path:
    with path.open("wb") as file:
        file.write(FIRST_LINE)
        for block in blocks:
            write_block(file, block)
    return path


def mutated_value(rng: random.Random, value: Any) -> Any:
    """Plain data with one value replaced, at any depth."""
    if isinstance(value, list | dict) and value and rng.random() < 0.93:
        key = rng.choice(list(value)) if isinstance(value, dict) else rng.randrange(len(value))
        value[key] = mutated_value(rng, value[key])
        return value
    if isinstance(value, Ext):
        return Ext(value.code, mutated(rng, bytes(value.data)))
    if isinstance(value, bytes):
        return mutated_bytes(rng, value)
    if rng.random() < 0.01:
        return rng.choice((empty_maps(10_000_000), Raw(b"\x91" * 5_000 + b"\0")))
    return rng.choice(ODD_VALUES)


def mutated(rng: random.Random, data: bytes) -> bytes:
    return mutated_bytes(rng, data) if rng.random() < 0.2 else encode(mutated_value(rng, decode(data)))


@pytest.mark.parametrize(("seed", "factor"), RUNS)
def test_mutated_recordings(seed: int, factor: int, tmp_path: Path) -> None:
    path = tmp_path / "run.kafkalab"
    save_recording(path, recording_of(frame_of_everything()))
    valid = blocks_of(path)[:-1]
    chunks = [
        chunk_of(produce("orders", b"paid"), produced("orders", 4)),
        chunk_of(fetch("orders"), fetched("orders", b"")),
        chunk_of(METADATA, {}),
    ]

    def read(number: int) -> None:
        rng = random.Random(f"{seed}/{number}")
        changed = [chunk._replace(packed=mutated(rng, chunk.packed)) for chunk in chunks * 3]
        blocks = [*valid, *request_blocks(StoredRequests(changed, {}, 0))]
        at = rng.randrange(len(blocks))
        blocks[at] = make_block(blocks[at].kind, mutated(rng, blocks[at].unpack()), *blocks[at][1:3])
        opened = open_recording(written(path, *blocks))
        list(opened.frames())
        for row in rows_of(opened):
            assert line_of(row)
            request_tree(row, Voice())
            response_tree(row, Voice())
        save_recording(path, opened, contents=False)

    fuzz(read, range(20 * factor), RecordingError)


@pytest.mark.parametrize("place", ["event", "text", "layouts", "chunk", "many blocks"])
def test_a_small_file_that_would_need_gigabytes_is_rejected(place: str, tmp_path: Path) -> None:
    maps = empty_maps(15_000_000)
    blocks = {
        "event": lambda: [frames_block(["NodeCrashed", maps])],
        "text": lambda: [frames_block(["NodeKilled", {"cause": Ext(1, bytes(maps))}])],
        "layouts": lambda: [make_block(BlockKind.LAYOUTS, encode({"NodeKilled": maps}))],
        "chunk": lambda: request_blocks(StoredRequests([chunk_of(METADATA)._replace(packed=bytes(maps))], {}, 0)),
        "many blocks": lambda: [frames_block(["NodeKilled", {"cause": "x" * 10_000_000}])] * 150,
    }[place]()
    path = written(tmp_path / "run.kafkalab", frames_block(), *blocks)
    with memory_cap(), pytest.raises(RecordingError, match="unexpectedly large amount of memory"):
        open_recording(path)


def row_with_gap(path: Path, api_key: int, version: int, response: bytes, gap_at: int, gap_bytes: int) -> Any:
    chunk = chunk_of(METADATA, {})
    connection, (row,) = unpack(chunk)
    rare = tuple(Rare(response_gaps=((gap_at, gap_bytes, False),)))
    changed = (*row[:2], api_key, version, *row[4:9], response, 0, (), rare)
    chunks = list(pack(connection, api_key, chunk.delivery, chunk.cause, [changed]))
    return rows_of(open_recording(written(path, frames_block(), *request_blocks(StoredRequests(chunks, {}, 0)))))[0]


def test_a_gap_is_not_decoded_as_millions_of_array_elements(tmp_path: Path) -> None:
    response = bytes(8) + (30_000_000).to_bytes(4)
    with memory_cap():
        assert row_with_gap(tmp_path / "run.kafkalab", ApiKey.PRODUCE, 3, response, len(response), 200_000_000).decoded_response is None


@pytest.mark.parametrize("version", [4, 12, 17])
def test_a_large_gap_in_records_is_decoded(version: int, tmp_path: Path) -> None:
    records = b"r" * 2_000_000
    partitions = [{"partition_index": 0, "records": records, "current_leader": {"leader_id": 2, "leader_epoch": 3}}, {"partition_index": 7}]
    frame = b"".join(codec.encode_response(ApiKey.FETCH, version, 1, {"responses": [{"topic": "t", "partitions": partitions}]}))
    row = row_with_gap(tmp_path / "run.kafkalab", ApiKey.FETCH, version, frame.replace(records, b""), frame.index(records), len(records))
    assert [part.partition_index for part in row.decoded_response.responses[0].partitions] == [0, 7]


def test_a_template_is_not_expanded_beyond_the_stored_text(tmp_path: Path) -> None:
    cause = Ext(1, encode(["you", "{a:f}" * 1_000, "", {"a": 1e308}]))
    path = written(tmp_path / "run.kafkalab", frames_block(["NodeKilled", {"at_ms": START_MS, "node_id": 1, "cause": cause}]))
    assert [event.cause for event in open_recording(path).events()] == ["you"]


def test_a_large_uniform_cluster_opens_without_the_base_allowance(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.analysis.recording.memory_budget.BASE_BYTES", 0)
    keys = [ReplicaKey(node, f"topic-{topic}", index) for topic in range(100) for node in (1, 2, 3) for index in range(50)]
    levels = dict.fromkeys(keys, ReplicaLevel(True, 0, 0, 0, 0, 0, 1))
    path = tmp_path / "run.kafkalab"
    save_recording(path, recording_of(RecordedFrame([], levels, 0, START_MS)))
    assert last_levels(open_recording(path)) == levels
