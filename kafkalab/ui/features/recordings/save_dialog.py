"""Asks where to save the recording and what to include, then writes the file in the background."""

from dataclasses import replace
from pathlib import Path

from PySide6.QtWidgets import QCheckBox

from kafkalab.analysis.recording.about import RecordedNode
from kafkalab.analysis.recording.file import SUFFIX, save_recording
from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.records.formats import FormatError
from kafkalab.records.formats.registry import SchemaRegistry
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.request_feed import all_requests
from kafkalab.ui.features.recordings.needed_schemas import needed_schemas
from kafkalab.ui.features.recordings.saved_view import current_view
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.attachment import ATTACHED_SOURCE
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.theme.formats import format_clock_second, format_date, format_span
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.form import FormDialog
from kafkalab.ui.widgets.saving import ask_path


class SaveDialog(FormDialog):
    """The dialog for saving a recording. The file includes everything recorded up to the moment the user chooses a file name."""

    def __init__(self, context: WindowContext) -> None:
        note = tr("The file always includes names, addresses and changed configs. It omits login credentials and sensitive configs.")
        super().__init__(context.window, tr("Save recording"), tr("Save…"), note)
        self._context = context
        history = context.player.history
        assert history.recording is not None, "the action is off until there is a recording"
        text = tr("The recording covers {span}, from {start} to {end}.").format(
            span=format_span(history.live.gaps.span_ms(history.start_ms, history.end_ms)),
            start=format_clock_second(history.start_ms),
            end=format_clock_second(history.end_ms),
        )
        self.form.addRow(label(text, wrap=True))
        self.contents = QCheckBox(tr("Include the keys, values, headers and schemas of captured records"))
        self.contents.setChecked(history.recording.about.has_contents)
        self.contents.setEnabled(history.recording.about.has_contents)
        self.form.addRow(self.contents)
        if context.cluster.zookeepers:
            self.form.addRow(label(tr("This option also saves the contents of any znodes that you created."), wrap=True))
        self._has_output = history.recording.about.has_output
        self._wants_output = True
        self.output = QCheckBox(tr("Include the output and source lines of programs"))
        self.output.setToolTip(tr("Output can quote records, so it is saved only together with them."))
        self.output.toggled.connect(self._choose_output)
        self.form.addRow(self.output)
        warning = tr(
            "Recognized passwords and tokens are masked in output and source lines, but others may remain. Records are not masked."
        )
        self.form.addRow(label(warning, "muted", wrap=True))
        self.contents.toggled.connect(self._offer_output)
        self._offer_output()

    def _choose_output(self, is_checked: bool) -> None:
        if self.output.isEnabled():
            self._wants_output = is_checked

    def _offer_output(self) -> None:
        is_possible = self._has_output and self.contents.isChecked()
        self.output.setEnabled(is_possible)
        self.output.setChecked(is_possible and self._wants_output)

    def execute(self, asked: object) -> None:
        context = self._context
        contents = self.contents.isChecked()
        output = self.output.isChecked()
        stamp = format_date(context.player.history.end_ms)[:16].replace(" ", "-").replace(":", "")
        self.accept()
        filters = tr("Recordings") + f" (*{SUFFIX})"
        ask_path(context.window, f"recording-{stamp}{SUFFIX}", filters, lambda path: save(context, path, contents=contents, output=output))


def save(context: WindowContext, path: Path, *, contents: bool, output: bool = True) -> None:
    """Save a snapshot of the current recording to ``path``."""
    history, gateway = context.player.history, context.gateway
    assert history.recording is not None
    recording, attachment = history.recording.copy(), history.live.attachment
    recording.about = replace(recording.about, view=current_view(context))
    if context.has_cluster:
        # Read the initial node list from the first checkpoint, because later checkpoints include changes from telemetry.
        nodes = history.checkpoints[0].restore().nodes.values()
        recording.about = replace(
            recording.about,
            source="window" if attachment is None else ATTACHED_SOURCE,
            bootstrap_servers=context.bootstrap if attachment is None else attachment.address,
            nodes=tuple(
                RecordedNode(
                    node_id=node.node_id, is_broker=node.is_broker, is_controller=node.is_controller, is_zookeeper=node.is_zookeeper
                )
                for node in nodes
            ),
        )

    registry = formats_of(context).registry if context.has_cluster and contents else None

    def work(_: Job) -> str:
        """Return why the schemas are missing, if they are."""
        requests = all_requests(gateway) if attachment is None else None
        failure = ""
        if registry is not None and requests is not None:
            captured = RequestHistory()
            captured.update(requests)
            try:
                recording.about = replace(recording.about, schemas=needed_schemas(captured.all_rows(), SchemaRegistry(registry)))
            except FormatError as error:
                failure = str(error)
        save_recording(path, recording, requests, contents=contents, output=output)
        return failure

    def report(failure: str) -> None:
        if failure:
            text = tr("Saved to {path} without schemas, so some records stay undecoded. {reason}")
            context.tell(text.format(path=path, reason=tr_message(failure)), error=True)
        else:
            context.tell(tr("Saved to {path}").format(path=path))

    context.jobs.start(
        work,
        text=tr("Saving {path}").format(path=path),
        only_reads=True,
        on_result=report,
        on_error=lambda error: context.tell(tr_message(str(error)), error=True),
    )
