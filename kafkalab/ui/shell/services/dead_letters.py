"""What any feature that shows records can do with a dead letter: explain it, find its original, and note that it was resent."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import Signal

from kafkalab.analysis.dead_letters import Origin, dead_letter_of
from kafkalab.records.record import ListedRecord
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.itemmodels.inspected_dead_letters import dead_letter_facts, original_warning
from kafkalab.ui.language import tr
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.inspection.inspector import FactList
from kafkalab.ui.widgets.form import reason_of

if TYPE_CHECKING:
    from kafkalab.records.writing.lookups import Candidate


def candidate_lookup(context: WindowContext, record: ListedRecord) -> Callable[[Job], Candidate | None]:
    """Return the work for a job that reads and checks the record at the position that a dead letter names."""
    access = context.gateway.access()

    def find(job: Job) -> Candidate | None:
        # Import lazily: the client would slow down the app's startup.
        from kafkalab.client.client import KafkaClient
        from kafkalab.records.writing.lookups import find_candidate
        from kafkalab.records.writing.sending import CLIENT_ID, RETRY_S

        with KafkaClient(access.bootstrap_servers, CLIENT_ID, timeout_s=RETRY_S, cancel=job.cancelled, security=access.security) as client:
            return find_candidate(client, record)

    return find


def note_resent(context: WindowContext, records: Sequence[ListedRecord]) -> None:
    """Let the findings account for records that were resent."""
    cluster = context.player.history.live
    for name in {record.topic for record in records} & cluster.topics.keys():
        positions = ((record.partition, record.offset) for record in records if record.topic == name)
        context.findings.memory.resent.add(cluster.topics[name], positions, cluster.now_ms)
    context.findings.memory.on_change()
    context.findings.invalidate()


class DeadLetterFacts(FactList):
    """Hidden unless the record is a dead letter or a retry record."""

    recognized = Signal(bool)
    """Emitted for each record shown, with whether it is one."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context.selection, self._show_original)
        self._context = context
        self._record: ListedRecord | None = None

    def show_record(self, record: ListedRecord) -> None:
        self._record = record
        letter = dead_letter_of(record.topic, record.headers)
        self.show_facts([] if letter is None else dead_letter_facts(letter, self._context.cluster))
        self.setVisible(letter is not None)
        self.recognized.emit(letter is not None)

    def _show_original(self, action: NoticeAction) -> None:
        context = self._context
        origin = action.subject
        if self._record is not None and isinstance(origin, Origin) and origin.offset is not None and context.has_cluster:
            # The context owns the job, because showing another topic may close these details.
            context.jobs.start(
                candidate_lookup(context, self._record),
                owner=context,
                on_result=partial(_warn, context, origin),
                on_error=lambda error: context.tell(tr("The original could not be read: {reason}").format(reason=reason_of(error))),
            )
        context.take_notice_action(action)


def _warn(context: WindowContext, origin: Origin, candidate: Candidate | None) -> None:
    if warning := original_warning(origin, None if candidate is None else candidate.match):
        context.tell(f"▲ {warning}")
