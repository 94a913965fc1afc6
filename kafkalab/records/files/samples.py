"""Reads a file of sample records for which there are no import options, such as the feed of an audit.

Each line is a value, byte for byte, because a sample may be malformed on purpose. Only an export and a JSON array or formatted JSON are
parsed, since their lines make no sense as values.
"""

import re
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Any, Final, NamedTuple

from kafkalab.common.texts import joined
from kafkalab.records.exact_json import JsonError, read_json
from kafkalab.records.files.entries import EntryReader
from kafkalab.records.files.fields import describes_record, field_name
from kafkalab.records.files.importing import RecordFile
from kafkalab.records.files.limits import Limits
from kafkalab.records.files.options import FileRejected, ImportOptions, RowLayout
from kafkalab.records.files.origins import origin_of
from kafkalab.records.formats import FormatError
from kafkalab.records.writing.producer import NewRecord

_ARRAY_OR_BARE_BRACE: Final = re.compile(rb"\[\s*(\{.*)?|\{")
_CONVERT: Final = "To choose how the file is read, convert it with kafkalab import --dry-run."
_NOT_UNWRAPPED: Final = (
    "Each line is used as a value, although it looks like a record. To unwrap it, convert the file with kafkalab import --dry-run."
)
_TEXT_BEFORE_JSON: Final = "Each line is used as a value. The file contains JSON, but starts with other text."


class Samples(NamedTuple):
    records: list[NewRecord]
    notes: list[str]
    """Messages for the user, if the file was not simply read as lines, or perhaps should not have been."""


def read_samples(path: Path) -> Samples:
    """Read all records in a file or pipe.

    :raises OSError: if the file cannot be read.
    :raises FormatError: if the file is an archive, or an invalid export or JSON document.
    """
    if path.is_file():
        return _read(path)
    # The file is read several times, which a pipe does not allow.
    with tempfile.TemporaryDirectory(prefix="kafkalab-samples-") as directory:
        copy = Path(directory, "input")
        copy.write_bytes(path.read_bytes())
        return _read(copy)


def _read(path: Path) -> Samples:
    with EntryReader(ImportOptions(path), keeps_invalid_bytes=True) as reader:
        lines = list(reader.exact_lines())
    filled = [line.strip() for line in lines if not line.isspace()]
    names = _first_field_names(path)
    if _is_export(names):
        return _imported(path, RowLayout.RECORDS)
    if filled and _starts_document(filled):
        return _imported(path, RowLayout.AUTO)
    if filled and filled[0].startswith(b"{") and not filled[0].endswith(b"}"):
        # This is either formatted JSON or a line that is malformed on purpose.
        with suppress(FormatError):
            return _imported(path, RowLayout.AUTO)
    return Samples([NewRecord(None, line) for line in lines], _doubts_about_lines(filled, names))


def _doubts_about_lines(lines: list[bytes], names: tuple[str, ...]) -> list[str]:
    if len(names) > 1 and describes_record(names):
        return [_NOT_UNWRAPPED]
    # For example, a comment or a Markdown code fence comes first.
    if lines and not lines[0].startswith((b"{", b"[")) and any(line.startswith((b'{"', b"[{")) or line in (b"{", b"[") for line in lines):
        return [_TEXT_BEFORE_JSON]
    return []


def _first_field_names(path: Path) -> tuple[str, ...]:
    data: Any = None
    with suppress(FormatError, StopIteration), EntryReader(ImportOptions(path), keeps_invalid_bytes=True) as reader:
        data = next(reader.entries()).data
    return tuple(data) if isinstance(data, dict) else ()


def _is_export(names: tuple[str, ...]) -> bool:
    """Whether a tool wrote these fields. An application's own JSON may have a key and a value too, so those are not enough."""
    fields = set(map(field_name, names))
    is_complete = fields >= {"partition", "offset", "value"} or fields >= {"key", "value", "headers"}
    return origin_of(names) is not None or (is_complete and "" not in fields)


def _starts_document(lines: list[bytes]) -> bool:
    """Whether the lines form a JSON array of objects or formatted JSON, as opposed to holding one array each."""
    return _ARRAY_OR_BARE_BRACE.fullmatch(lines[0]) is not None and (len(lines) == 1 or not _is_json(lines[0]))


def _is_json(line: bytes) -> bool:
    try:
        read_json(line.decode(errors="replace"))
    except JsonError:
        return False
    return True


def _imported(path: Path, layout: RowLayout) -> Samples:
    file = RecordFile(ImportOptions(path, layout, keep_partitions=False, keep_timestamps=False))
    try:
        file.check(limits=Limits(batch_bytes_max=None))
    except FileRejected as error:
        raise FormatError(joined((error, _CONVERT), " ")) from None
    survey = file.survey
    return Samples(list(file.records()), [" ".join(survey.description()), *(text for _, text in survey.doubts), *survey.notes])
