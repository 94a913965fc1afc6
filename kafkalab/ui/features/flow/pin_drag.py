"""Resets a stopped group's committed offset when the user drags its pin in the topic diagram."""

from PySide6.QtCore import QObject, Signal

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.flow.playground import Playground
from kafkalab.ui.features.flow.view_state import DraggedPin
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.changes.change_dialog import confirm
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.lessons import lessons_of
from kafkalab.ui.theme.formats import format_offset


class PinDrag(QObject):
    """The state of a drag. The pin shows the new offset until the button is released."""

    changed = Signal()

    def __init__(self, context: WindowContext, playground: Playground) -> None:
        super().__init__(playground)
        self.pin: DraggedPin | None = None
        self._grabbed: DraggedPin | None = None
        self._context = context
        self._playground = playground

    @property
    def partition(self) -> TopicPartition | None:
        """The partition of the pin that the user holds."""
        return None if self._grabbed is None else self._grabbed.partition

    def is_offered(self, topic: str) -> bool:
        """Whether the diagram may change the offsets in a topic, now or after *Edit*."""
        return bool(self._playground.verbs(topic)) or (self._playground.limit is None and self._playground.offers_edit_mode)

    def grab(self, pin: DraggedPin) -> None:
        self._grabbed = pin

    def move_to(self, offset: int) -> None:
        """Move the pin that the user holds, or say why it cannot move."""
        grabbed = self._grabbed
        if grabbed is None:
            return
        partition = self._context.cluster.partition(*grabbed.partition)
        if partition is None or not self.is_offered(partition.topic):
            self.cancel()
        elif refusal := self._why_not(grabbed):
            self.cancel()
            self._context.tell(refusal)
        else:
            self.pin = grabbed._replace(offset=max(min(offset, partition.high_watermark), partition.log_start_offset))
            self.changed.emit()

    def cancel(self) -> None:
        self._grabbed = None
        self.pin = None
        self.changed.emit()

    def drop(self) -> None:
        pin = self.pin
        self.cancel()
        if pin is None:
            return
        group = self._context.cluster.groups.get(pin.group_id)
        place = None if group is None else group.partitions.get(pin.partition)
        if group is None or place is None or place.committed == pin.offset:
            return
        reset = call("set_offsets", pin.group_id, {str(pin.partition): pin.offset})
        undo = call("set_offsets", pin.group_id, {str(pin.partition): (place.committed, place.metadata)})
        is_harmless = lessons_of(self._context).current is not None or self._context.services.is_disposable_group(group)
        if self._playground.is_editing or not is_harmless:
            confirm(self._context, reset, tr("Reset offset"), _effect(pin, place.committed), undo=undo)
        else:
            self._context.undo.do(reset, undo)

    def _why_not(self, pin: DraggedPin) -> str:
        group = self._context.cluster.groups.get(pin.group_id)
        if not self._playground.verbs(pin.partition.topic):
            return tr("Click Edit to change a group's offsets on the diagram.")
        if group is not None and group.members:
            return tr("Stop the consumers of {group} first. Kafka resets offsets only while a group has no members.").format(
                group=pin.group_id
            )
        return self._context.gateway.why_not()


def _effect(pin: DraggedPin, committed: int) -> str:
    move = tr("Moves {partition} from offset {old} to {new}.")
    move = move.format(partition=pin.partition, old=format_offset(committed), new=format_offset(pin.offset))
    count = abs(pin.offset - committed)
    if pin.offset > committed:
        return f"{move} {trn('The group skips up to {n} record.', 'The group skips up to {n} records.', count)}"
    return f"{move} {trn('The group reads up to {n} record again.', 'The group reads up to {n} records again.', count)}"
