import errno
import random
from dataclasses import replace
from pathlib import Path
from typing import Any

import msgspec
import pytest

from kafkalab.analysis.recording import file, growing_file
from kafkalab.analysis.recording.about import About
from kafkalab.analysis.recording.blocks import BLOCK_BYTES_MAX, Block, BlockKind, make_block, write_block
from kafkalab.analysis.recording.classes import type_of
from kafkalab.analysis.recording.file import FIRST_LINE, RecordingError, is_recording, open_recording, save_recording
from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.analysis.recording.growing_file import GrowingFile
from kafkalab.analysis.recording.recorder import Recorder
from kafkalab.analysis.recording.recording import Recording
from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.telemetry.findings import Finding, FindingsKey, FindingsLevel
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.capture.packing import Rare, pack, unpack
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.events import NodeKilled
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import HeldKey
from kafkalab.engine.telemetry.ring import CapturedBatch, ConnectionMatch, Cursor, FetchMatch, RequestRing, RowChunk
from kafkalab.engine.telemetry.rules import HeldEnded, HeldField, HeldRequest
from tests.support.clients.wire import METADATA, fetch, produce
from tests.unit.analysis.recording.samples import (
    START_MS,
    blocks_of,
    frame_of_everything,
    last_levels,
    offsets,
    recording_of,
    rows_of,
    sample,
)
from tests.unit.analysis.requests.rows import chunk_of, fetched, produced

KILLED = NodeKilled(at_ms=START_MS, node_id=1, cause="you")


def ring_of(*chunks: RowChunk, capacity_bytes: int = 32_000_000) -> RequestRing:
    ring = RequestRing()
    ring.configure(capacity_bytes, of_nodes=False)
    ring.add(CapturedBatch(1, chunks, {}, {}))
    return ring


def write(path: Path, *blocks: Block) -> None:
    with path.open("wb") as written:
        written.write(FIRST_LINE)
        for block in blocks:
            write_block(written, block)


def test_a_saved_recording_opens_whole_and_can_be_saved_again(path: Path) -> None:
    recording = recording_of(frame_of_everything(), RecordedFrame([], offsets(1), 3, START_MS + 9))
    recording.about = About(source="window", title="Lesson", failure_ms=START_MS + 9)
    save_recording(path, recording, ring_of(chunk_of(produce("orders", b"paid"), produced("orders", 4))).read(Cursor()))
    save_recording(path, open_recording(path))
    opened = open_recording(path)
    assert (list(opened.frames()), opened.about, opened.warning) == (list(recording.frames()), recording.about, "")
    ((part,),) = map(partitions_of, rows_of(opened))
    assert (part.offset, [record.value for record in part.records()]) == (4, [b"paid"])


def test_without_contents_no_key_value_or_header_is_in_the_file(path: Path) -> None:
    batch = build_batch([Record(0, 1, b"private-key", b"private-value" * size, (("h", b"private-header"),)) for size in (1, 9)])
    old_format = bytes(8) + (80).to_bytes(4) + bytes(4) + b"\x01" + b"private" * 11
    ring = ring_of(
        chunk_of(produce("orders", b"private"), produced("orders", 4)),
        chunk_of(produce("orders", b"private" * 20_000), produced("orders", 5)),
        chunk_of(fetch("orders"), fetched("orders", batch * 2 + batch[:-5])),
        chunk_of(fetch("orders"), fetched("orders", old_format)),
    )
    text = joined(("A hot partition.", translatable("The key is {key}.").format(key="'private'")), " ")
    fields = (HeldField("acks", "int16", 1), HeldField("topic_data[0].partition_data[0].records[0].value", "string", "private"))
    levels: Any = {
        FindingsKey(): FindingsLevel(findings=(replace(sample(type_of(Finding)), text=text),)),
        HeldKey(1, 1): replace(sample(type_of(HeldRequest)), fields=fields),
    }
    ended = replace(sample(type_of(HeldEnded)), outcome="released", detail=f"{fields[1].path}=private")
    save_recording(path, recording_of(RecordedFrame([ended], levels, 0, START_MS)), ring.read(Cursor()), contents=False)

    data = b"".join(block.unpack() for block in blocks_of(path))
    assert b"private" not in data and b"card-17" not in data
    opened = open_recording(path)
    assert not opened.about.has_contents and last_levels(opened)[HeldKey(1, 1)].fields == fields[:1]
    assert last_levels(opened)[FindingsKey()].findings[0].text == "A hot partition. The key is …."
    parts = [part for row in rows_of(opened) for part in partitions_of(row)]
    assert [(part.offset, part.record_count, list(part.records())) for part in parts] == [(4, 1, []), (5, 1, []), (9, 4, []), (9, 0, [])]


def test_a_file_that_is_cut_or_damaged_anywhere_opens_up_to_there_and_says_so(path: Path) -> None:
    frames = [RecordedFrame([], offsets(step), 0, START_MS + step * 61_000) for step in range(4)]
    save_recording(path, recording_of(*frames))
    whole, counts = path.read_bytes(), set()
    for at in range(len(whole) - 1, len(FIRST_LINE), -37):
        for damaged in (whole[:at], whole[:at] + bytes([whole[at] ^ 0x40]) + whole[at + 1 :]):
            path.write_bytes(damaged)
            try:
                opened = open_recording(path)
            except RecordingError as e:
                assert "does not contain any readable recorded data" in str(e)
                continue
            found = list(opened.frames())
            assert found == frames[: len(found)] and "truncated" in opened.warning
            counts.add(len(found))
    assert counts == {2, 3, 4}


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (b"", "is not a KafkaLab recording"),
        (b"\x80\x04pickle", "is not a KafkaLab recording"),
        (b"KafkaLab recording, format 2\n", "uses format 2"),
    ],
)
def test_other_files_are_rejected_with_a_sentence(path: Path, content: bytes, said: str) -> None:
    with pytest.raises(RecordingError, match="cannot be read: "):
        open_recording(path)
    with pytest.raises(RecordingError, match="is not a KafkaLab recording"):
        open_recording(path.parent)
    path.write_bytes(content)
    with pytest.raises(RecordingError, match=said):
        open_recording(path)


@pytest.mark.parametrize(
    ("kind", "size_bytes", "count", "said"),
    [(b"F", BLOCK_BYTES_MAX + 1, 1, "64 MB"), (b"F", BLOCK_BYTES_MAX, 32, "2,000 MB"), (b"R", BLOCK_BYTES_MAX, 5, "256 MB")],
)
def test_a_file_that_unpacks_to_too_much_is_rejected(path: Path, kind: bytes, size_bytes: int, count: int, said: str) -> None:
    write(path, *[Block(kind, 1, 1, size_bytes, b"")] * count)
    with pytest.raises(RecordingError, match=f"decompressed data exceeds the limit of {said}"):
        open_recording(path)


def test_a_block_is_not_unpacked_beyond_the_size_that_it_states() -> None:
    assert make_block(BlockKind.FRAMES, bytes(1_000_000))._replace(unpacked_bytes=1_000).unpack() == b""


def test_corrupt_data_with_valid_checksums_raises_no_exception(path: Path) -> None:
    ring = ring_of(chunk_of(produce("orders", b"paid"), produced("orders", 4)), chunk_of(fetch("orders"), fetched("orders", b"")))
    save_recording(path, recording_of(frame_of_everything()), ring.read(Cursor()))
    blocks, rng, opened_count = blocks_of(path)[:-1], random.Random(1), 0
    for _ in range(30):
        at = rng.randrange(len(blocks))
        data = bytearray(blocks[at].unpack())
        data[rng.randrange(len(data))] = rng.randrange(256)
        write(path, *blocks[:at], make_block(blocks[at].kind, bytes(data), *blocks[at][1:3]), *blocks[at + 1 :])
        try:
            opened = open_recording(path)
        except RecordingError:
            continue
        opened_count += len(list(opened.frames()))
        for row in rows_of(opened):
            partitions_of(row)
    assert opened_count > 10


@pytest.mark.parametrize(
    ("at", "wrong"),
    [(2, 999), (2, -1), (3, -1), (3, 99), (4, float("nan")), (8, "text"), (12, tuple(Rare(request_gaps=((4, 2**40, False),))))],
)
def test_impossible_capture_rows_are_skipped(path: Path, at: int, wrong: object) -> None:
    sound = chunk_of(METADATA, {})
    connection, (row,) = unpack(sound)
    unsound = pack(connection, sound.kind, sound.delivery, sound.cause, [(*row[:at], wrong, *row[at + 1 :])])
    save_recording(path, recording_of(RecordedFrame([], {}, 0, START_MS)), ring_of(*unsound, sound).read(Cursor()))
    assert [row.api for row in rows_of(open_recording(path))] == ["Metadata"]


def test_only_a_recording_or_an_empty_file_is_replaced(path: Path) -> None:
    path.write_text("a thesis", encoding="utf-8")
    for target in (path, path.parent):
        with pytest.raises(RecordingError, match="exists and is not a recording"):
            save_recording(target, Recording())
        with pytest.raises(RecordingError, match="exists and is not a recording"):
            GrowingFile(target, About())
    with pytest.raises(RecordingError, match="cannot be written"):
        save_recording(path / "below", Recording())
    assert path.read_text(encoding="utf-8") == "a thesis" and list(path.parent.iterdir()) == [path]
    path.write_text("", encoding="utf-8")
    save_recording(path, Recording())
    assert is_recording(path)


# --- written as it goes ------------------------------------------------------------------------------


def test_a_recording_is_not_replaced_while_it_is_written(path: Path) -> None:
    first = Recorder(TelemetryHub(), About(title="first"), path)
    for write in (lambda: GrowingFile(path, About()), lambda: save_recording(path, Recording())):
        with pytest.raises(RecordingError, match=r"A running cluster is already recording to|cannot be written"):
            write()
    first.close()
    assert (open_recording(path).about.title, open_recording(path).warning) == ("first", "")
    Recorder(TelemetryHub(), About(title="second"), path).close()
    assert open_recording(path).about.title == "second"


def test_a_failure_is_recorded_regardless_of_its_name(path: Path) -> None:
    recorder = Recorder(TelemetryHub(), About(), path)
    recorder.note_failure("\udcff.sh", ValueError("too late"))
    recorder.close()
    assert [(event.title, event.detail) for event in open_recording(path).events()] == [("?.sh", "too late")]


def test_a_failure_stays_translatable(path: Path) -> None:
    recorder = Recorder(TelemetryHub(), About(), path)
    recorder.note_failure(translatable("{name} failed").format(name="\udcff.sh"), "")
    recorder.close()
    (event,) = open_recording(path).events()
    assert event.title.template == "{name} failed"
    assert event.title == "?.sh failed"


def test_a_file_opens_before_it_is_closed(path: Path) -> None:
    hub, now_ms = TelemetryHub(), START_MS
    recorder = Recorder(hub, About(), path, lambda: now_ms)
    recorder.poll()
    hub.emit(KILLED)
    now_ms += 1_000
    recorder.poll()
    early = open_recording(path)
    recorder.note_failure("test_pay", "AssertionError")
    recorder.close()
    closed = open_recording(path)
    assert list(early.events()) == [KILLED] and "still being written" in early.warning
    assert (closed.warning, list(closed.events())[-1].title, closed.about.failure_ms) == ("", "test_pay", pytest.approx(now_ms, abs=0.01))


@pytest.mark.expects_warnings
def test_a_full_disk_ends_the_recording_with_one_message(
    path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    def full(*_: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    hub, now_ms = TelemetryHub(), START_MS
    recorder = Recorder(hub, About(), path, lambda: now_ms)
    recorder.note(KILLED)
    monkeypatch.setattr(growing_file, "write_block", full)
    for _ in range(3):
        now_ms += 1_000
        recorder.poll()
    recorder.note_failure("late", "")
    recorder.close()
    assert caplog.messages == [
        f"Recording has stopped, but the cluster is still running. {path} cannot be written: No space left on device."
    ]
    assert list(open_recording(path).events()) == [KILLED]


def test_a_growing_file_loses_its_oldest_frames_and_keeps_the_state(path: Path) -> None:
    recording, growing = Recording(size_mb=0.2), GrowingFile(path, About(title="long"), size_mb=0.2)
    recording.add([KILLED], {}, 0, START_MS)
    for step in range(1, 150):
        recording.add([], offsets(step, 300), 0, START_MS + step)
        growing.append(recording.take_blocks(), ring_of(chunk_of(METADATA)) if step == 1 else None, 0)
        assert path.stat().st_size < 220_000
    growing.close(None)
    opened = open_recording(path)
    assert (opened.has_lost_start, opened.warning, opened.about.title, len(rows_of(opened))) == (True, "", "long", 1)
    assert list(opened.events()) == [KILLED] and last_levels(opened) == offsets(149, 300)


def test_a_request_flood_evicts_only_its_own_rows_and_its_tail_is_written_last(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(growing_file, "BURST_BYTES", 20_000)
    monkeypatch.setattr(growing_file, "REQUESTS_BYTES", 300_000)
    recording, growing, ring = (
        recording_of(RecordedFrame([KILLED], {}, 0, START_MS)),
        GrowingFile(path, About()),
        ring_of(capacity_bytes=100_000),
    )
    flood, quiet = chunk_of(produce("orders", bytes(1_000)), client_id="flood"), chunk_of(METADATA, client_id="quiet")
    for step in range(30):
        ring.add(CapturedBatch(1, [quiet, *[flood] * 50], {}, {}))
        growing.append(recording.take_blocks(), ring, step * 1_000)
        if step == 9:
            clients = [row.client_id for row in rows_of(open_recording(path))]
            assert clients.count("quiet") == 10 and clients.count("flood") < 200
    before = len(rows_of(open_recording(path)))
    growing.close(ring)
    opened = open_recording(path)
    assert before < len(rows_of(opened)) == 30 * 51 - opened.read_requests(Cursor()).dropped < 400
    assert list(opened.events()) == [KILLED]


def test_the_printed_open_command_never_points_before_the_failure() -> None:
    assert file.open_command_line(Path("run.kafkalab"), 1.2341) == "kafkalab open run.kafkalab --at +1.235"


# --- what users have stored --------------------------------------------------------------------------


def test_a_file_of_format_1_opens_whole() -> None:
    """The file is a recording of a short lab run. An extra frame at the end contains one instance of each class that existed at the
    time.
    """
    opened = open_recording(Path(__file__).with_name("format-1.kafkalab"))
    *run, last = frames = list(opened.frames())
    assert (opened.warning, opened.about.source, [node.node_id for node in opened.about.nodes]) == ("", "Lab", [1, 101])
    assert (
        len(frames),
        sum(len(stored_frame.events) for stored_frame in frames),
        sum(len(stored_frame.levels) for stored_frame in frames),
    ) == (18, 74, 86)
    assert (len(set(map(type, last.events))), len(set(map(type, last.levels.values())))) == (54, 22)
    assert next(event for event in last.events if isinstance(event, NodeKilled)).cause.values["part0"].values["count"] == 12_345
    (failed,) = (frame for frame in run if frame.at_ms == opened.about.failure_ms)
    assert failed.events[-1].title == "test_pay"
    writes = [(row.error, record.value) for row in rows_of(opened) for part in partitions_of(row) for record in part.records()]
    assert writes == [("", b"paid"), ("", b"paid"), ("NOT_ENOUGH_REPLICAS", b"refused")]


@pytest.mark.parametrize("contents", [False, True])
def test_a_stored_connection_has_no_more_fields_than_version_1_1_accepts(path: Path, contents: bool) -> None:
    save_recording(path, recording_of(frame_of_everything()), ring_of(chunk_of(METADATA)).read(Cursor()), contents=contents)
    ((_, _, chunk),) = open_recording(path).requests.finished
    connection, _ = msgspec.msgpack.decode(chunk.packed)
    assert len(connection) == 17


@pytest.mark.parametrize("is_growing", [False, True])
def test_a_recording_keeps_the_groups_of_its_fetches(path: Path, is_growing: bool) -> None:
    hub = TelemetryHub()
    hub.requests.configure(1_000_000, of_nodes=False)
    recorder = Recorder(hub, About(), path if is_growing else None, lambda: START_MS)
    hub.requests.add(CapturedBatch(1, [chunk_of(fetch("orders"), fetched("orders", b""), connection={"id": 3})], {}, {}))
    hub.requests.add_matches([ConnectionMatch(1, 0.0, 3, FetchMatch("orders", ("billing",)))])
    recorder.poll()
    recorder.close()
    if not is_growing:
        save_recording(path, recording_of(frame_of_everything()), hub.requests.read(Cursor()))
    assert [row.concerned_groups for row in rows_of(open_recording(path))] == [("billing",)]
