"""Asks for confirmation before the user quits or switches clusters, if doing so would disconnect clients or interrupt a job such as an
import.
"""

from collections.abc import Callable, Sequence
from typing import Final

from PySide6.QtWidgets import QMessageBox

from kafkalab.ui.bridge.saved_clusters import is_lab
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import join_names
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.basic import warning_box

_NAME: Final = "leaving"


def ask_to_leave(context: WindowContext, leave: Callable[[], object], programs: Sequence[str] = ()) -> None:
    """Ask the user for confirmation, and then call ``leave``. The prompt is skipped if no job is running and ``programs`` is empty."""
    for earlier in context.window.findChildren(QMessageBox, _NAME):
        earlier.reject()
    texts, details = [], []
    if running := [visible(job.text) for job in context.jobs.running if job.text and not job.cancelled.is_set()]:
        texts += [tr("These tasks are still running:"), *running]
        details.append(tr("If you leave now, the remaining records will not be sent and unfinished exports will be discarded."))
    if programs:
        texts.append(tr("These clients are using the cluster: {programs}").format(programs=visible(join_names(list(programs)))))
        switcher = context.services.clusters
        is_other_lab = switcher is not None and is_lab(switcher.current)
        if context.cluster.can("manage") and not is_other_lab:
            details.append(tr("This stops the cluster and disconnects these clients. No records are deleted."))
        else:
            details.append(tr("If you leave, these clients will be stopped. Their settings are kept."))
        runs = (run for application in context.cluster.applications.values() for run in application.tracked_runs)
        if any(run.container and run.is_running for run in runs) and not is_other_lab:
            details.append(tr("The containers that KafkaLab has started are stopped."))
        if any(saved.run_id and not saved.is_log for saved in context.services.launcher.saved):
            details.append(tr("The programs that KafkaLab has started are stopped."))
    if not texts:
        leave()
        return
    box = warning_box(context.window, "\n".join(texts), "\n".join(details))
    box.setObjectName(_NAME)
    box.addButton(tr("Stop and leave"), QMessageBox.ButtonRole.DestructiveRole).clicked.connect(lambda: leave())
    box.setDefaultButton(box.addButton(tr("Keep working"), QMessageBox.ButtonRole.RejectRole))
    context.closing.connect(box.hide)
    box.open()
