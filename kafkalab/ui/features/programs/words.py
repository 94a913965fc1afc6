"""Describes the state of a built-in client."""

from collections.abc import Sequence
from typing import Final

from kafkalab.ui.bridge.programs import PRESETS, ProgramReport, ProgramState, ProgramStatus
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.error_rules import error_words
from kafkalab.ui.model.listings.client_entries import newest_error
from kafkalab.ui.model.listings.ledger_words import cause_words, trouble_words
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.theme.formats import format_bytes, format_clock_second

ERROR_SHOWN_MS: Final = 10_000.0


def batch_words(history: Sequence[ProgramReport]) -> str:
    """Format the average record count and size per batch, computed from the producer's status reports in ``history``. Returns an empty
    string if no batch was sent.
    """
    batches = sum(report.batches for report in history)
    if not batches:
        return ""
    records = sum(report.batched_records for report in history)
    size_bytes = sum(report.batched_bytes for report in history)
    return f"{records / batches:.1f} · {format_bytes(size_bytes / batches)}"


def _scope_of(program: ProgramStatus) -> Scope:
    return Scope(client_ids=frozenset({program.spec.name}))


def lost_of(program: ProgramStatus, cluster: ClusterModel) -> int:
    """Return how many of a producer's acknowledged records were lost. The count comes from the brokers, because the producer cannot detect
    that an acknowledged record was lost.
    """
    return sum(cluster.ledger.troubles(_scope_of(program), "lost").values())


def note_on(program: ProgramStatus, cluster: ClusterModel) -> tuple[str, Tone]:
    """Return a status message for a built-in client, such as its latest error. If there is nothing to report and the client uses an
    unmodified preset, return the preset's description.
    """
    report = program.report
    if program.state is ProgramState.CRASHED:
        return _crash_text(program), Tone.ERROR
    if program.failure:
        return tr_message(program.failure), Tone.ERROR
    # Prefer the broker's record of the error to the client's. The broker's version includes the relevant values, and the broker also sees
    # errors that the client library silently retries.
    given = newest_error(connection.level for connection in cluster.connections.values() if connection.level.client_id == program.spec.name)
    if given is not None and cluster.now_ms - given.last_ms < ERROR_SHOWN_MS:
        return f"{format_clock_second(given.last_ms)} {error_words(given)}", Tone.WARN
    if lost := lost_of(program, cluster):
        causes = [cause_words(cluster, entry) for entry in cluster.ledger.entries(_scope_of(program), "lost")[:1]]
        return " ".join((trouble_words("lost", lost), *causes)), Tone.ERROR
    if report.error and (not program.is_alive or cluster.now_ms - report.error_at_ms < ERROR_SHOWN_MS):
        return f"{format_clock_second(report.error_at_ms)} {report.error}", Tone.WARN
    return next((tr(preset.lesson) for preset in PRESETS.values() if preset.includes(program.spec)), ""), Tone.MUTED


def _crash_text(program: ProgramStatus) -> str:
    if program.spec.kind == "producer":
        return trn(
            "At its last report, the client had {n} record in its buffer. Any records that had not reached a broker are lost.",
            "At its last report, the client had {n} records in its buffer. Any records that had not reached a broker are lost.",
            program.report.buffered,
        )
    if program.spec.is_shared:
        return trn(
            "At its last report, the client held {n} record. When the connection closed, the record was released for redelivery to "
            "other members.",
            "At its last report, the client held {n} records. When the connection closed, they were released for redelivery to other "
            "members.",
            program.report.buffered,
        )
    return trn(
        "The group detects the crash only when the session times out. According to its last report, the client had {n} uncommitted "
        "record. That record will be read again.",
        "The group detects the crash only when the session times out. According to its last report, the client had {n} uncommitted "
        "records. Those records will be read again.",
        program.report.uncommitted,
    )
