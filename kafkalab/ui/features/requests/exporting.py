"""Exports the request list to a file, using a background job. Also exports the sequence diagram as an image."""

from pathlib import Path
from typing import Final

from PySide6.QtWidgets import QWidget

from kafkalab.analysis.requests.export import export_rows
from kafkalab.analysis.requests.row import Row
from kafkalab.ui.bridge.give_way import GiveWay
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.requests.picking import Paced
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.form import reason_of
from kafkalab.ui.widgets.pictures import PICTURE_FILTERS, write_picture
from kafkalab.ui.widgets.saving import ask_path, write_failure

FILTERS: Final = "JSON Lines (*.jsonl);;Wireshark (*.pcapng)"


def export_requests(context: WindowContext, rows: list[Row]) -> None:
    """Prompt for a file name and export the requests. The export contains the rows that were listed when this function was called."""

    def write(path: Path) -> None:
        give_way = GiveWay()

        def work(job: Job) -> None:
            export_rows(Paced(rows, job, give_way), path)

        context.jobs.start(
            work,
            text=tr("Saving {path}").format(path=path),
            only_reads=True,
            on_result=lambda _: context.tell(trn("Saved {n} row to {path}", "Saved {n} rows to {path}", len(rows), path=path)),
            on_error=lambda error: context.tell(write_failure(path, error) if isinstance(error, OSError) else reason_of(error), error=True),
        )

    # If the file name has no extension, the extension of the selected file type is added.
    ask_path(context.window, "kafkalab-requests", FILTERS, write)


def export_picture(context: WindowContext, picture: QWidget) -> None:
    """Ask for a file, and save the sequence diagram as displayed."""

    def write(path: Path) -> None:
        try:
            write_picture(picture, path, tr("Requests"))
        except OSError as error:
            context.tell(write_failure(path, error), error=True)
        else:
            context.tell(tr("Saved to {path}").format(path=path))

    ask_path(context.window, "kafkalab-lanes", PICTURE_FILTERS, write)
