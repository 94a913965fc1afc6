"""Asks for consent to an irreversible change of an attached cluster."""

from collections.abc import Callable

from PySide6.QtWidgets import QCheckBox, QWidget

from kafkalab.ui.bridge.calls import Call, Several
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import short_name
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import label, set_role
from kafkalab.ui.widgets.form import FormDialog


class ConsentBox(QCheckBox):
    """Names the attached cluster. A dialog submits only once it is checked, which Return cannot do."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        attachment = context.cluster.attachment
        address = "" if attachment is None else attachment.address
        switcher = context.services.clusters
        name = address if switcher is None else switcher.current.name
        cluster = short_name(address, 48) if name == address else f"{short_name(name)} ({short_name(address)})"
        self.setText(caption(tr("Yes, change the attached cluster {cluster}").format(cluster=cluster)))


class ConsentDialog(FormDialog):
    """Asks about a change that has no dialog of its own."""

    def __init__(self, context: WindowContext, title: str, warning: str, parent: QWidget | None = None) -> None:
        super().__init__(parent or context.window, title, tr("Apply"), width=560)
        self.effect = label(warning, "warn", wrap=True)
        self.consent_box = ConsentBox(context)
        for widget in (label(title, "heading", wrap=True), self.effect, self.consent_box):
            self.body.addWidget(widget)
        set_role(self.submit_button, "danger")
        self.consent_box.toggled.connect(self.check)
        self.consent_box.setFocus()
        self.check()

    def read(self) -> None:
        if not self.consent_box.isChecked():
            raise ValueError

    def execute(self, asked: None) -> None:
        self.accept()


def ask_for_consent(context: WindowContext, asked: Call | Several, decide: Callable[[bool], object]) -> None:
    """Tell ``decide`` whether a command may run. The user is asked, unless the command needs no consent or already has it."""
    if context.consent.take(asked):
        decide(True)
        return
    dialog = ConsentDialog(context, tr_message(asked.text(context.cluster.node_name)), f"▲ {context.consent.warning_of(asked)}")
    dialog.finished.connect(lambda result: decide(result == ConsentDialog.DialogCode.Accepted))
    dialog.open()


def with_consent(context: WindowContext, title: str, warning: str, change: Callable[[], object], parent: QWidget | None = None) -> None:
    """Run a change that is not one command, such as a write. On an attached cluster, it runs only if the user agrees.

    :param parent: the dialog that asks for the change, if any.
    """
    if not context.consent.applies:
        change()
        return
    dialog = ConsentDialog(context, title, f"▲ {warning}", parent)
    dialog.accepted.connect(lambda: context.consent.act(change))
    dialog.open()


def with_consent_to_write(context: WindowContext, topic: str, write: Callable[[], object], parent: QWidget | None = None) -> None:
    """Like :func:`with_consent`, for writing records."""
    warning = tr("The topic's consumers receive what you write. A record cannot be taken back.")
    with_consent(context, tr("Write to {topic}").format(topic=topic), warning, write, parent)
