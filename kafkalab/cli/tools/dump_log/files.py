"""Prints the content of Kafka's files, for ``kafka-dump-log.sh`` and ``kafkalab dump-log``.

For segments, indexes, producer snapshots and metadata snapshots the output matches ``kafka-dump-log`` in Kafka 4.4, so that scripts work
with both. In addition, this command reads checkpoints, ``meta.properties``, ``partition.metadata``, ``quorum-state`` and whole directories,
and exits with status 1 when a file is damaged.
"""

import json
import re
import sys
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Final, TextIO

from kafkalab.cli.tools.dump_log.decoders import DECODERS, DECODERS_BY_TOPIC, Decode, class_decoder, control_record_text
from kafkalab.cli.tools.frame.java import show
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.log import reader
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.log.files.checkpoint import LEADER_EPOCH_FILE
from kafkalab.engine.log.reader import StoredBatch
from kafkalab.engine.log.segments.segment import (
    INDEX_SUFFIX,
    LOG_SUFFIX,
    SNAPSHOT_SUFFIX,
    TIME_INDEX_SUFFIX,
    TRANSACTION_INDEX_SUFFIX,
)
from kafkalab.engine.record.batch import NO_SEQUENCE, SEQUENCE_MAX, Record
from kafkalab.engine.record.compression import Codec

Fields = dict[str, object]
"""The values in one output line, keyed by Kafka's field names."""

EXIT_OK: Final = 0
EXIT_BROKEN: Final = 1
EXIT_USAGE: Final = 2

CHECKPOINT_SUFFIX: Final = ".checkpoint"
BOOTSTRAP_SNAPSHOT_FILE: Final = "bootstrap.checkpoint"
_SEGMENT_SUFFIXES: Final = (LOG_SUFFIX, INDEX_SUFFIX, TIME_INDEX_SUFFIX, TRANSACTION_INDEX_SUFFIX, SNAPSHOT_SUFFIX)
_TEXT_FILES: Final = ("meta.properties", "partition.metadata", "quorum-state", reader.CLEAN_SHUTDOWN_FILE)
_DELETE_HORIZON_BIT: Final = 0x40


@dataclass(frozen=True, slots=True, kw_only=True)
class DumpOptions:
    """The parsed command-line options."""

    files: tuple[Path, ...]
    print_data: bool = False
    deep: bool = False
    skip_record_metadata: bool = False
    verify_indexes_only: bool = False
    sanity_check_only: bool = False
    max_bytes: int | None = None
    decoder: str | None = None
    """``metadata``, ``offsets``, ``transactions``, ``share`` or ``remote``. If None, the decoder is inferred from the directory name."""
    classes: tuple[str | None, str | None] = (None, None)
    """The names of the Java decoder classes to use for keys and for values."""
    as_json: bool = False
    fails_on_damage: bool = True
    """Whether corrupt data causes a non-zero exit status. Kafka's tool fails only when it cannot read a file."""


@dataclass(slots=True)
class _DumpErrors:
    """Collects the errors found in each file. They are printed at the end, as in Kafka's tool."""

    index_mismatches: dict[Path, list[tuple[int, int]]] = field(default_factory=lambda: defaultdict(list))
    time_mismatches: dict[Path, list[tuple[int, int]]] = field(default_factory=lambda: defaultdict(list))
    times_out_of_order: dict[Path, list[tuple[int, int]]] = field(default_factory=lambda: defaultdict(list))
    times_not_in_log: dict[Path, list[tuple[int, int]]] = field(default_factory=lambda: defaultdict(list))
    gaps: dict[Path, list[tuple[int, int]]] = field(default_factory=lambda: defaultdict(list))
    broken: bool = False
    unreadable: bool = False


def run(options: DumpOptions, out: TextIO | None = None, errors: TextIO | None = None) -> int:
    """Dump the files, print any errors found in them, and return the exit status."""
    return _Dump(options, out or sys.stdout, errors or sys.stderr).run()


class _Dump:
    def __init__(self, options: DumpOptions, out: TextIO, errors: TextIO) -> None:
        self._options = options
        self._out = out
        self._errors = errors
        self._found = _DumpErrors()
        self._file = ""

    def run(self) -> int:
        if not self._options.files:
            self._print_error("--files requires at least one file")
            return EXIT_USAGE
        for path in self._options.files:
            if path.is_dir() and not any(_expand([path])):
                self._found.unreadable = True
                self._print_error(f"{path}: this directory contains no Kafka files")
        for path in _expand(self._options.files):
            self._file = str(path)
            self._say(f"Dumping {path}")
            try:
                self._dump(path)
            except (OSError, StorageError) as error:
                self._found.unreadable = True
                self._print_error(f"{path}: {error.strerror or error}" if isinstance(error, OSError) else str(error))
        self._report_errors()
        found = self._found
        # Offset gaps are printed but do not count as errors, because compaction creates them.
        is_broken = found.broken or found.index_mismatches or found.time_mismatches or found.times_out_of_order or found.times_not_in_log
        return EXIT_BROKEN if found.unreadable or (is_broken and self._options.fails_on_damage) else EXIT_OK

    def _say(self, line: str) -> None:
        if self._options.as_json:
            self._row("text", {"text": line})
        else:
            self._out.write(line + "\n")

    def _row(self, kind: str, fields: Fields, indent: str = "") -> None:
        if self._options.as_json:
            line = json.dumps({"file": self._file, "type": kind, **{_json_name(name): value for name, value in fields.items()}})
        else:
            line = indent + " ".join(map(_format_field, fields, fields.values(), strict=True)) if fields else ""
        self._out.write(line + "\n")

    def _print_error(self, line: str) -> None:
        self._errors.write(line + "\n")

    def _dump(self, path: Path) -> None:
        name = path.name
        if name in reader.OFFSET_CHECKPOINT_FILES:
            self._dump_offset_checkpoint(path)
        elif name == LEADER_EPOCH_FILE:
            self._dump_leader_epochs(path)
        elif name in _TEXT_FILES:
            for line in path.read_text(encoding="utf-8", errors="replace").splitlines():
                self._say(line)
        elif path.suffix in (LOG_SUFFIX, CHECKPOINT_SUFFIX):
            self._dump_batches(path)
        elif path.suffix == INDEX_SUFFIX:
            self._dump_index(path)
        elif path.suffix == TIME_INDEX_SUFFIX:
            self._dump_time_index(path)
        elif path.suffix == TRANSACTION_INDEX_SUFFIX:
            for entry in reader.read_transaction_index(path):
                offsets = {"firstOffset": entry.first_offset, "lastOffset": entry.last_offset, "lastStableOffset": entry.last_stable_offset}
                self._row("aborted", {"version": entry.version, "producerId": entry.producer_id, **offsets})
        elif path.suffix == SNAPSHOT_SUFFIX:
            self._dump_producers(path)
        else:
            _must_exist(path)
            self._print_error(f"Ignoring unknown file {path}")

    # --- small files --------------------------------------------------------------------------------

    def _dump_offset_checkpoint(self, path: Path) -> None:
        _must_exist(path)
        for tp, offset in reader.read_offset_checkpoint(path).items():
            self._row("checkpoint", {"topic": tp.topic, "partition": tp.partition, "offset": offset})

    def _dump_leader_epochs(self, path: Path) -> None:
        _must_exist(path)
        for epoch, start_offset in reader.read_leader_epoch_checkpoint(path):
            self._row("epoch", {"epoch": epoch, "startOffset": start_offset})

    def _dump_producers(self, path: Path) -> None:
        for entry in reader.read_producer_snapshot(path):
            transaction = entry.transaction_first_offset
            fields: Fields = {
                "producerId": entry.producer_id,
                "producerEpoch": entry.epoch,
                "coordinatorEpoch": entry.coordinator_epoch,
                "currentTxnFirstOffset": transaction if transaction >= 0 else None,
                "lastTimestamp": entry.last_timestamp,
            }
            if entry.batches:
                last = entry.batches[-1]
                fields |= {"firstSequence": last.first_sequence, "lastSequence": last.last_sequence, "lastOffset": last.last_offset}
                fields |= {"offsetDelta": last.last_offset - last.first_offset, "timestamp": last.timestamp}
            self._row("producer", fields)

    # --- indexes ------------------------------------------------------------------------------------

    def _dump_index(self, path: Path) -> None:
        if self._options.sanity_check_only:
            self._say(f"{path} {'passed sanity check' if reader.check_offset_index(path) else 'is empty'}.")
            return
        entries = reader.read_offset_index(path)
        if not entries:
            self._say(f"{path} is empty.")
            return
        log = path.with_suffix(LOG_SUFFIX)
        for entry in entries:
            batch = next(reader.read_batches(log, entry.position), None)
            last_offset = batch.header.last_offset if batch is not None else -1
            if last_offset != entry.offset:
                self._found.index_mismatches[path].append((entry.offset, last_offset))
            if not self._options.verify_indexes_only:
                self._row("index", {"offset": entry.offset, "position": entry.position})

    def _dump_time_index(self, path: Path) -> None:
        if self._options.sanity_check_only:
            reader.check_time_index(path)
            self._say(f"{path} passed sanity check.")
            return
        entries = reader.read_time_index(path)
        log = path.with_suffix(LOG_SUFFIX)
        try:
            offsets = reader.read_offset_index(path.with_suffix(INDEX_SUFFIX))
        except FileNotFoundError:
            offsets = []
        before = -1
        at = position = 0
        for entry in entries:
            while at < len(offsets) and offsets[at].offset <= entry.offset:
                position = offsets[at].position
                at += 1
            batch = next((batch for batch in reader.read_batches(log, position) if batch.header.last_offset >= entry.offset), None)
            last_offset = batch.header.last_offset if batch is not None else -1
            if batch is None or last_offset != entry.offset:
                self._found.times_not_in_log[path].append((entry.offset, last_offset))
            else:
                newest = batch.header.max_timestamp
                if newest != entry.timestamp:
                    self._found.time_mismatches[path].append((entry.timestamp, newest))
                if before >= entry.timestamp:
                    self._found.times_out_of_order[path].append((entry.timestamp, before))
            if not self._options.verify_indexes_only:
                self._row("time_index", {"timestamp": entry.timestamp, "offset": entry.offset})
            before = entry.timestamp

    # --- batches ------------------------------------------------------------------------------------

    def _dump_batches(self, path: Path) -> None:
        _must_exist(path)
        options = self._options
        last_offset = -1
        if path.suffix == LOG_SUFFIX:
            # Start checking for offset gaps at the segment's base offset.
            last_offset = reader.base_offset_of(path) - 1
            self._say(f"Log starting offset: {last_offset + 1}")
        elif path.name == BOOTSTRAP_SNAPSHOT_FILE:
            self._say("KRaft bootstrap snapshot")
        else:
            end_offset, _, epoch = path.name.removesuffix(CHECKPOINT_SUFFIX).partition("-")
            if not (end_offset.isdecimal() and epoch.isdecimal()):
                raise StorageError(f"{path}: a snapshot's file name must consist of its end offset and epoch")
            self._say(f"Snapshot end offset: {int(end_offset)}, epoch: {int(epoch)}")
        decode = self._decoder(path)
        prints = options.print_data or options.decoder is not None
        deep = options.deep or prints
        end = 0
        for batch in reader.read_batches(path, end=options.max_bytes):
            self._row("batch", _batch_fields(batch))
            end = batch.position + batch.header.size_bytes
            if not batch.is_valid:
                self._found.broken = True
            if not deep:
                continue
            try:
                for record in batch.records():
                    if record.offset != last_offset + 1:
                        self._found.gaps[path].append((last_offset, record.offset))
                    last_offset = record.offset
                    self._row("record", self._record_fields(batch, record, decode if prints else None), "| ")
            except ApiError as error:
                self._found.unreadable = True
                self._print_error(f"{path}, position {batch.position}: {error.message}")
        trailing = path.stat().st_size - end
        if trailing > 0 and options.max_bytes is None:
            self._found.broken = True
            self._say(f"Found {trailing} invalid bytes at the end of {path.name}")

    def _record_fields(self, batch: StoredBatch, record: Record, decode: Decode | None) -> Fields:
        header = batch.header
        fields: Fields = {}
        if not self._options.skip_record_metadata:
            delta = record.offset - header.base_offset
            fields = {
                "offset": record.offset,
                _time_name(batch): record.timestamp,
                "keySize": _size(record.key),
                "valueSize": _size(record.value),
                "sequence": NO_SEQUENCE if header.base_sequence == NO_SEQUENCE else (header.base_sequence + delta) & SEQUENCE_MAX,
                "headerKeys": [name for name, _ in record.headers],
            }
            if header.is_control:
                fields["control"] = control_record_text(record)
        if decode is not None and not header.is_control:
            fields |= {name: text for name, text in zip(("key", "payload"), decode(record), strict=True) if text is not None}
        return fields

    def _decoder(self, path: Path) -> Decode:
        """Return the decoder selected by the options. If none is selected, choose one based on the topic name, which is part of the
        directory name.
        """
        name = self._options.decoder
        if name is None and not any(self._options.classes):
            tp = reader.parse_partition_name(path.absolute().parent.name)
            name = DECODERS_BY_TOPIC.get(tp.topic) if tp is not None else None
            if name is None and path.suffix == CHECKPOINT_SUFFIX:
                name = "metadata"
        return DECODERS[name] if name is not None else class_decoder(*self._options.classes)

    # --- the end ------------------------------------------------------------------------------------

    def _report_errors(self) -> None:
        found = self._found
        self._tell("Mismatches in :{}", "  Index offset: {}, log offset: {}", found.index_mismatches)
        self._tell("Found timestamp mismatch in :{}", "  Index timestamp: {}, log timestamp: {}", found.time_mismatches)
        self._tell(
            "Found out of order timestamp in :{}", "  Index timestamp: {}, Previously indexed timestamp: {}", found.times_out_of_order
        )
        self._tell("The following indexed offsets are not found in :{}", "Indexed offset: {}, found log offset: {}", found.times_not_in_log)
        self._tell("Non-consecutive offsets in {}", "  {} is followed by {}", found.gaps)

    def _tell(self, headline: str, line: str, pairs_by_path: dict[Path, list[tuple[int, int]]]) -> None:
        for path, pairs in pairs_by_path.items():
            self._print_error(headline.format(path.absolute()))
            for pair in pairs:
                self._print_error(line.format(*pair))


# --- text --------------------------------------------------------------------------------------------


def _batch_fields(batch: StoredBatch) -> Fields:
    header = batch.header
    codec = header.codec
    return {
        "baseOffset": header.base_offset,
        "lastOffset": header.last_offset,
        "count": header.record_count,
        "baseSequence": header.base_sequence,
        "lastSequence": header.last_sequence,
        "producerId": header.producer_id,
        "producerEpoch": header.producer_epoch,
        "partitionLeaderEpoch": header.partition_leader_epoch,
        "isTransactional": header.is_transactional,
        "isControl": header.is_control,
        "deleteHorizonMs": header.base_timestamp if header.attributes & _DELETE_HORIZON_BIT else None,
        "position": batch.position,
        _time_name(batch): header.max_timestamp,
        "size": header.size_bytes,
        "magic": header.magic,
        "compresscodec": Codec(codec).name.lower() if codec in Codec._value2member_map_ else str(codec),
        "crc": header.crc,
        "isvalid": batch.is_valid,
    }


def _time_name(batch: StoredBatch) -> str:
    return "LogAppendTime" if batch.header.is_log_append_time else "CreateTime"


def _format_field(name: str, value: object) -> str:
    """Format a field as in Kafka's output."""
    if name in ("deleteHorizonMs", "currentTxnFirstOffset"):
        return f"{name}: OptionalLong.empty" if value is None else f"{name}: OptionalLong[{value}]"
    if isinstance(value, list):
        return f"{name}: [{','.join(value)}]"
    return str(value) if name == "control" else f"{name}: {show(value)}"


@cache
def _json_name(name: str) -> str:
    return re.sub(r"(?<=.)(?=[A-Z])", "_", name).lower()


def _size(content: bytes | None) -> int:
    return -1 if content is None else len(content)


def _must_exist(path: Path) -> None:
    path.stat()


def _expand(paths: Iterable[Path]) -> Iterable[Path]:
    """Replace each directory with the Kafka files that it contains."""
    for path in paths:
        if path.is_dir():
            for below in sorted(path.rglob("*")):
                name = below.name
                if name in (*reader.OFFSET_CHECKPOINT_FILES, LEADER_EPOCH_FILE, *_TEXT_FILES) or below.suffix in (
                    *_SEGMENT_SUFFIXES,
                    CHECKPOINT_SUFFIX,
                ):
                    yield below
        else:
            yield path
