"""The request detail view. It shows the request, the response, their raw bytes and a timing breakdown. Selecting a field highlights its
bytes, and vice versa.
"""

from functools import partial
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.wording import duration, fate, time_spent
from kafkalab.engine.capture.field_nodes import FieldNode, path_at
from kafkalab.records.decoding import Decoder
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.requests.fields import ShownMessage, messages_of
from kafkalab.ui.features.requests.wording import RowWording
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.theme.formats import format_bytes
from kafkalab.ui.widgets.basic import ElidedLabel, label, set_role
from kafkalab.ui.widgets.boxes import vbox
from kafkalab.ui.widgets.cards import card, card_head, splitter
from kafkalab.ui.widgets.hex_view import HexView
from kafkalab.ui.widgets.message_tree import MessageTree

REQUEST, RESPONSE = range(2)
TOPICS_DECODED_MAX: Final = 100


class RequestDetail(QWidget):
    """The request detail view. The hex view shows the request or the response, whichever contains the most recently selected field."""

    record_changed = Signal()

    def __init__(self, context: WindowContext, wording: RowWording) -> None:
        super().__init__()
        self.row: Row | None = None
        self.record: FieldNode | None = None
        """The record that is selected in the request or response tree, if any."""
        self.messages = ShownMessage(), ShownMessage()
        self._context = context
        self._wording = wording
        self._side = REQUEST
        self._job: Job | None = None
        self.trees = MessageTree(tr("Request")), MessageTree(tr("Response"))
        self.bytes = HexView()
        self.time_spent, self.delivery = label("", "muted", wrap=True, selectable=True), label(wrap=True, selectable=True)
        self._remarks = [ElidedLabel("", "muted") for _ in range(3)]
        foot = QWidget()
        vbox(self.time_spent, self.delivery, on=foot, margins=(8, 4, 8, 4), spacing=2)
        for line in (self.time_spent, self.delivery):
            line.setMinimumWidth(1)
            line.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self.bytes.setViewportMargins(8, 0, 0, 0)
        heads = [
            card_head(title, remark) for title, remark in zip((tr("Request"), tr("Response"), tr("Bytes")), self._remarks, strict=True)
        ]
        cards = (
            (card(heads[0], self.trees[REQUEST]), 39),
            (card(heads[1], self.trees[RESPONSE], foot), 34),
            (card(heads[2], self.bytes), 27),
        )
        vbox(splitter(Qt.Orientation.Horizontal, *cards), on=self, margins=0)
        for side, tree in enumerate(self.trees):
            tree.field_chosen.connect(partial(self._highlight_bytes, side))
        self.bytes.position_chosen.connect(self._highlight_field)
        formats_of(context).changed.connect(self._decode)
        self.show_row(None)

    def show_row(self, row: Row | None) -> None:
        """Show a captured request, or clear the view if ``row`` is None. While the response is pending, only the timing is updated."""
        before, self.row, say = self.row, row, self._wording.say
        if row is None or before is None or row.id != before.id:
            self.record = None
        parts = [f"{name} {duration(spent_ms, say)}" for name, spent_ms in ([] if row is None else time_spent(row, say))]
        self.time_spent.setText(" · ".join(part.replace(" ", "\N{NO-BREAK SPACE}") for part in parts))
        if row is None or not row.api:
            self.delivery.setText("" if row is None else self._wording.of(row).answered)
        else:
            self.delivery.setText("; ".join([*fate(row, say), *([tr("delivered")] if row.is_delivered else [])]))
        is_calm = row is None or (row.is_delivered and row.rule is None) or self._wording.of(row).tone in (Tone.TEXT, Tone.MUTED)
        set_role(self.delivery, "muted" if is_calm else "warn")
        if row is None or before is None or (row.id, row.response_size) != (before.id, before.response_size):
            self._decode()

    def _decode(self) -> None:
        if self._job is not None:
            self._job.cancel()
        row, say, store = self.row, self._wording.say, formats_of(self._context)
        if row is None:
            self._show_messages((ShownMessage(), ShownMessage()))
            return
        topics = dict.fromkeys([*row.topics, *(topic for topic, _, _ in row.session)][:TOPICS_DECODED_MAX])
        choices = {topic: (store.choice(topic, "key"), store.choice(topic, "value")) for topic in topics}

        def work(job: Job) -> tuple[ShownMessage, ShownMessage]:
            if any(choice.may_block for pair in choices.values() for choice in pair):
                job.send(messages_of(row, say, {}))
            return messages_of(row, say, {topic: Decoder(topic, *pair) for topic, pair in choices.items()})

        self._job = self._context.jobs.start(work, owner=self, on_result=self._show_messages, on_item=self._show_messages)

    def _show_messages(self, messages: tuple[ShownMessage, ShownMessage]) -> None:
        self.messages = messages
        for tree, remark, message in zip(self.trees, self._remarks, messages, strict=False):
            tree.show_fields(message.fields)
            remark.set_text(format_bytes(len(message.data)) if message.data else "")
        if self.row is None:
            self._remarks[REQUEST].set_text(tr("Select a row above to see its fields."))
        self._show_bytes(REQUEST)
        self._choose_record(None)

    def _choose_record(self, record: FieldNode | None) -> None:
        if record is not self.record:
            self.record = record
            self.record_changed.emit()

    def _show_bytes(self, side: int) -> None:
        self._side, message = side, self.messages[side]
        self.bytes.set_data(message.data, message.gaps)
        self._remarks[-1].set_text("" if not message.data else tr("(request)") if side == REQUEST else tr("(response)"))

    def _highlight_bytes(self, side: int, node: FieldNode) -> None:
        self.trees[1 - side].clearSelection()
        if side != self._side:
            self._show_bytes(side)
        self.bytes.light(range(node.start, node.end))
        self._choose_record(self.trees[side].chosen_record())

    def _highlight_field(self, position: int) -> None:
        path = path_at(self.messages[self._side].fields, position)
        # Select the entire record key or value. Its decoded fields all map to the same byte range, so the byte position does not tell them
        # apart.
        depth = next((at + 1 for at, node in enumerate(path) if node.record is not None and node.name in ("key", "value")), len(path))
        self.trees[self._side].choose(path[:depth])
