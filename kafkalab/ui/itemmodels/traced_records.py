"""Describes the writer and the readers of a traced record. Does not depend on Qt."""

from typing import Final, NamedTuple

from kafkalab.analysis.applications.tool_names import is_tool_name
from kafkalab.analysis.trace.results import ReaderState, TracedReader, TracedRecord
from kafkalab.analysis.trace.wording import reader_words
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import MARKS, Tone
from kafkalab.ui.model.listings.tools import is_tool
from kafkalab.ui.theme.formats import format_clock

_TONES: Final[dict[ReaderState, Tone]] = {
    "not-fetched": Tone.MUTED,
    "uncommitted": Tone.MUTED,
    "fetched": Tone.ACCENT,
    "committed": Tone.OK,
    "skipped": Tone.WARN,
    "retried": Tone.WARN,
    "archived": Tone.ERROR,
    "dead-lettered": Tone.ERROR,
}
_GLYPHS: Final = {Tone.MUTED: "○", Tone.ACCENT: "●", Tone.OK: "✓", **MARKS}


class ShownReader(NamedTuple):
    """A reader as the Trace page and the inspector show it."""

    reader: TracedReader
    label: str
    link: Link | None
    words: str
    tone: Tone
    tip: str
    is_bystander: bool
    """Whether it is a tool or has no group. Such a reader may fetch a record long after the project has finished with it."""


def writer_link(cluster: ClusterModel, record: TracedRecord) -> Link | None:
    """Link to the application that wrote a record, if it has a page."""
    name = cluster.listed_name(record.writer, written_topic=record.topic)
    return Link.application(name) if name in cluster.applications else None


def shown_readers(cluster: ClusterModel, record: TracedRecord, *, hides_status: bool) -> list[ShownReader]:
    """Describe a record's readers. An application that reads the record with several groups is named by those groups."""
    applications, shown = [reader.application for reader in record.readers], []
    for reader in record.readers:
        name = cluster.listed_name(reader.name, reader.group)
        is_by_group = bool(reader.group) and (not reader.application or applications.count(reader.application) > 1)
        label, link = (reader.group, Link.group(reader.group)) if is_by_group else (cluster.label_of(name), Link.application(name))
        told = reader._replace(status=None, warning="", skip_reason="", exception=None, drop_reason="") if hides_status else reader
        tone = _tone(told)
        words = f"{_GLYPHS[tone]} {tr_message(reader_words(record, told))}"
        tip, is_bystander = _reader_tip(reader), not reader.group or is_tool_reader(cluster, reader)
        shown.append(ShownReader(reader, label, link if cluster.exists(link) else None, words, tone, tip, is_bystander))
    return shown


def is_tool_reader(cluster: ClusterModel, reader: TracedReader) -> bool:
    application = cluster.applications.get(reader.application)
    return is_tool_name(reader.name) if application is None else is_tool(application)


def _tone(reader: TracedReader) -> Tone:
    if reader.state == "not-fetched" and reader.status in ("stopped", "stuck"):
        return Tone.ERROR
    has_failed = reader.exception is not None and reader.exception.is_record_proven
    if has_failed and reader.state == "fetched" and reader.status in ("stopped", "stuck", "exited"):
        return Tone.ERROR
    if reader.drop_reason and reader.sent_to is None:
        return Tone.WARN
    return (
        Tone.WARN
        if (reader.warning or reader.skip_reason or reader.exception) and reader.state in ("fetched", "committed")
        else _TONES[reader.state]
    )


def _reader_tip(reader: TracedReader) -> str:
    times = (
        (tr("Fetched at {time}"), reader.fetched_ms),
        (tr("Failed at {time}"), reader.failed_ms),
        (tr("Committed at {time}"), reader.committed_ms),
    )
    lines = [str(Link.group(reader.group))] if reader.group else []
    return "\n".join([*lines, *(text.format(time=format_clock(at_ms)) for text, at_ms in times if at_ms is not None)])


def why_no_readers(record: TracedRecord) -> str:
    """Say what it means that a record has no readers."""
    if record.is_lost or record.transaction == "aborted":
        return tr("No fetch of this record is known")
    return tr("No group reads this topic")
