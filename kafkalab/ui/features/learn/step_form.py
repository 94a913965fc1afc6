"""The input fields shown in a lesson step. They let the learner perform an action without opening a dialog that would cover the diagram."""

from collections.abc import Callable, Mapping
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFormLayout, QLineEdit, QWidget

from kafkalab.learn.lessons.view import FormField, FormView
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.widgets.basic import Chooser, label


def submit_caption(form: FormView, node_name: Callable[[int], str]) -> str:
    """Return the caption of the form's button. Editable values are left out, so that the caption stays correct when the learner changes
    them.
    """
    if form.command.name in ("write", "write_dated"):
        return tr("Send record")
    if form.command.name in ("change_program", "alter_topic", "create_connector"):
        return tr("Apply")
    return tr_message(form.command.command.title if form.fields else form.command.text(node_name))


class StepForm(QWidget):
    """The input form for a lesson step, with one row per field. Values in ``edits`` override the values in ``form``."""

    edited = Signal(str, str)  # field name and value
    submitted = Signal()

    def __init__(self, form: FormView, edits: Mapping[str, str]) -> None:
        super().__init__()
        rows = QFormLayout(self)
        rows.setContentsMargins(0, 0, 0, 0)
        rows.setSpacing(6)
        rows.setRowWrapPolicy(QFormLayout.RowWrapPolicy.WrapLongRows)
        rows.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        titles = {
            "name": tr("Name"),
            "partitions": tr("Partitions"),
            "key": tr("Key"),
            "value": tr("Value"),
            "partition": tr("Partition"),
            "total": tr("Partitions"),
            "replication_factor": tr("Replication factor"),
            "topic": tr("Topic"),
            "dated": tr("Timestamp"),
            "operation": tr("Operation"),
            "resource_type": tr("Resource type"),
            "resource": tr("Resource"),
            "tombstone": tr("Null value"),
        }
        for field in form.fields:
            title = str(tr_message(field.label) if field.label else titles.get(field.name, field.name))
            editor = self._editor(field, edits.get(field.name, field.value))
            editor.setObjectName(f"field.{field.name}")
            editor.setAccessibleName(title)
            rows.addRow(label(title, "muted"), editor)

    def _editor(self, field: FormField, value: str) -> QWidget:
        if value in field.choices:
            box = Chooser(field.name)
            box.addItems(field.choices)
            box.setCurrentText(value)
            box.currentTextChanged.connect(partial(self.edited.emit, field.name))
            return box
        line = QLineEdit(value)
        line.textChanged.connect(partial(self.edited.emit, field.name))
        line.returnPressed.connect(self.submitted)
        return line
