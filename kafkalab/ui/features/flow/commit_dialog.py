"""The dialog in which the user chooses an offset for *Your consumer* to commit."""

from collections.abc import Sequence

from PySide6.QtWidgets import QLineEdit, QWidget

from kafkalab.common.amounts import parse_integer
from kafkalab.common.texts import translatable
from kafkalab.ui.bridge.programs import ManualStep
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.theme.formats import format_offset
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.form import FormDialog


class CommitDialog(FormDialog):
    """Its result is the :class:`ManualStep` to take."""

    def __init__(self, parent: QWidget | None, cluster: ClusterModel, topic: str, partitions: Sequence[int]) -> None:
        note = tr("After a restart, the group reads this offset next. A commit does not move a consumer that is already reading.")
        super().__init__(parent, tr("Commit an offset"), tr("Commit"), note, width=380)
        self._cluster = cluster
        self._topic = topic
        self.partition = Chooser(tr("Partition"))
        self.partition.addItems([str(number) for number in partitions])
        self.offset = QLineEdit()
        self.add_field(tr("Partition"), self.partition)
        self.add_field(tr("Offset"), self.offset)
        self.offset.setFocus()
        self.check()

    def is_untouched(self) -> bool:
        return not self.offset.text()

    def read(self) -> ManualStep:
        number = int(self.partition.currentText() or -1)
        if (partition := self._cluster.partition(self._topic, number)) is None:
            raise ValueError(translatable("Your consumer has no partition to commit for."))
        offset = parse_integer(self.offset.text())
        first = max(partition.log_start_offset, 0)
        last = max(partition.high_watermark, first)
        if not first <= offset <= last:
            message = translatable("Enter an offset from {first} (the log start) to {last} (the high watermark).")
            raise ValueError(message.format(first=format_offset(first), last=format_offset(last)))
        return ManualStep("commit", {number: offset})

    def execute(self, asked: ManualStep) -> None:
        self.succeed(asked)
