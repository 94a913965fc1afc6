"""Inspector content for a selected record. Does not depend on Qt."""

from kafkalab.analysis.log_cells import Cells, RecordCell
from kafkalab.analysis.trace.results import TracedRecord
from kafkalab.records.times import format_time
from kafkalab.ui.itemmodels.inspected import Fact
from kafkalab.ui.itemmodels.traced_records import shown_readers, why_no_readers, writer_link
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.log_view.lanes import KIND_TONES, KIND_WORDS, LogLane, text_of
from kafkalab.ui.theme.formats import format_bytes, format_offset


def cell_at(cells: Cells | None, offset: int) -> RecordCell | None:
    """Return the record at an offset, or None if it has not been read."""
    return None if cells is None else next((cell for cell in cells.cells if cell.offset == offset), None)


def record_facts(lane: LogLane, offset: int, cells: Cells | None) -> list[Fact]:
    """Return the inspector rows for an offset, based on telemetry. The record's details are included if the record is in ``cells``."""
    cell, segment = cell_at(cells, offset), lane.segment_at(offset)
    kind = lane.kind_at(offset, cell, is_read=cells is not None and cells.first_offset <= offset < cells.end_offset)
    state = tr("no longer in this log") if kind is None else tr(KIND_WORDS[kind])
    facts = [
        Fact(tr("state"), state, Tone.TEXT if kind is None else KIND_TONES.get(kind, Tone.TEXT), prose=True),
        Fact(tr("broker"), format_offset(lane.node_id)),
    ]
    if segment is not None:
        facts.append(Fact(tr("segment"), f"{format_offset(segment.base_offset)} · {format_bytes(segment.size_bytes)}"))
    if cell is None:
        return facts
    if cell.is_marker:
        ending = tr("commits a transaction") if cell.transaction_status == "commit" else tr("aborts a transaction")
        facts.append(Fact(tr("marker"), ending, prose=True))
    else:
        facts += [_content(tr("key"), cell.key, cell.key_bytes), _content(tr("value"), cell.value, cell.value_bytes)]
    if cell.replaced_by >= 0:
        facts.append(Fact(tr("replaced by"), format_offset(cell.replaced_by), action=NoticeAction(tr("Show"), "replacement", lane.link)))
    facts += [Fact(tr("timestamp"), format_time(cell.timestamp)), Fact(tr("leader epoch"), format_offset(cell.leader_epoch))]
    if cell.producer_id >= 0:
        facts += [Fact(tr("producer id"), str(cell.producer_id)), Fact(tr("sequence"), format_offset(cell.sequence))]
    return facts


def writer_fact(cluster: ClusterModel, record: TracedRecord) -> Fact:
    """Return the row for the application that wrote a record."""
    if not record.writer:
        unknown = tr("unknown") if cluster.can("see_requests") else tr("unknown on an attached cluster")
        return Fact(tr("written by"), unknown, Tone.MUTED, prose=True)
    link = writer_link(cluster, record)
    return Fact(tr("written by"), cluster.label_of(record.writer), Tone.TEXT if link is None else Tone.ACCENT, link, prose=True)


def reader_facts(cluster: ClusterModel, record: TracedRecord, *, hides_status: bool) -> list[Fact]:
    """Return a row for each application or group that reads a record's topic."""
    readers = shown_readers(cluster, record, hides_status=hides_status)
    facts = [Fact(f"→ {shown.label}", shown.words, shown.tone, shown.link, shown.tip, prose=True) for shown in readers]
    return facts or [Fact(tr("read by"), why_no_readers(record), Tone.MUTED, prose=True)]


def _content(name: str, data: bytes | None, size: int) -> Fact:
    if data is None:
        return Fact(name, "null", Tone.MUTED)
    return Fact(name, text_of(data) + (f"… ({format_bytes(size)})" if size > len(data) else ""), prose=True)
