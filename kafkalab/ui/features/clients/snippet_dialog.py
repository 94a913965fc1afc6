"""The dialog that shows sample client code for this cluster."""

import sys
from dataclasses import replace
from typing import Final

from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QButtonGroup, QHBoxLayout, QLineEdit

from kafkalab.ui.features.clients.code_view import CodeView
from kafkalab.ui.features.clients.snippets import LANGUAGES, Sample, lacks_login
from kafkalab.ui.language import tr
from kafkalab.ui.model.connecting import OWN_SECURITY_TIP
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.listings.client_entries import ClientEntry
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.widgets.basic import Chooser, label, segment_button
from kafkalab.ui.widgets.boxes import hbox
from kafkalab.ui.widgets.form import FormDialog

LANGUAGE_KEY: Final = "clients/language"


def sample_for(context: WindowContext, entry: ClientEntry | None) -> Sample:
    """Choose the code sample to show. If a topic is selected, the sample produces to that topic. Otherwise, the sample is modeled on the
    selected client.
    """
    sample = Sample(
        context.gateway.bootstrap_servers(),
        context.topic or "my-topic",
        on_windows=sys.platform == "win32",
        access=context.gateway.access(),
    )
    link = context.selection.link
    if link is not None and link.kind in TOPIC_KINDS:
        return sample
    if entry is None:
        return replace(sample, produces=False, group_id=link.name) if link is not None and link.kind is LinkKind.GROUP else sample
    if entry.writes and entry.written is not None:
        return replace(sample, topic=entry.writes[0], acks=entry.written.acks if entry.written.acks in (0, 1) else -1)
    topic = entry.reads[0][0] if entry.reads else sample.topic
    return replace(sample, topic=topic, produces=False, group_id=entry.group_id or sample.group_id)


class SnippetDialog(FormDialog):
    """The sample code dialog. The code is regenerated whenever a field changes."""

    def __init__(self, context: WindowContext, sample: Sample) -> None:
        super().__init__(context.window, tr("Copy client code"), tr("Copy"))
        self.close_button.setText(tr("Close"))
        self._context = context
        self._sample = sample
        self.code = CodeView()
        self.body.addLayout(self._language_row())
        self.body.addLayout(self._field_row())
        self.body.addWidget(self.code, 1)
        self.languages[self._language].setFocus()
        self.resize(820, 580)
        self._show_code()

    def _language_row(self) -> QHBoxLayout:
        row = hbox(spacing=4)
        self.languages = {name: segment_button(name) for name in LANGUAGES}
        group = QButtonGroup(self)
        for button in self.languages.values():
            button.setAutoDefault(False)
            group.addButton(button)
            row.addWidget(button)
        self.languages.get(self._context.settings.text(LANGUAGE_KEY, ""), self.languages["Python"]).setChecked(True)
        group.buttonToggled.connect(self._show_code)
        self.origin = Chooser(tr("Where the client runs"))
        for way in self._context.gateway.ways_in():
            if way.address:
                self.origin.addItem(way.origin, way.address)
        self.origin.currentIndexChanged.connect(self._show_code)
        row.addStretch(1)
        row.addWidget(self.origin)
        if self.origin.count() < 2:
            self.origin.hide()
        return row

    def _field_row(self) -> QHBoxLayout:
        self.kind = Chooser(tr("Client type"))
        self.kind.addItems([tr("Producer"), tr("Consumer")])
        self.kind.setCurrentIndex(0 if self._sample.produces else 1)
        self.kind.currentIndexChanged.connect(self._show_code)
        self.topic = QLineEdit(self._sample.topic)
        self.group = QLineEdit(self._sample.group_id)
        self._group_label = label(tr("Group"), "muted")
        row = hbox(self.kind)
        for name, field in ((label(tr("Topic"), "muted"), self.topic), (self._group_label, self.group)):
            field.setAccessibleName(name.text())
            field.setPlaceholderText(field.text())
            field.textChanged.connect(self._show_code)
            row.addWidget(name)
            row.addWidget(field, 1)
        return row

    @property
    def _language(self) -> str:
        return next(name for name, button in self.languages.items() if button.isChecked())

    def _show_code(self) -> None:
        sample = replace(
            self._sample,
            bootstrap_servers=self.origin.currentData() or self._sample.bootstrap_servers,
            topic=self.topic.text().strip() or self._sample.topic,
            group_id=self.group.text() or self._sample.group_id,
            produces=self.kind.currentIndex() == 0,
        )
        self.group.setHidden(sample.produces)
        self._group_label.setHidden(sample.produces)
        self.code.setPlainText(LANGUAGES[self._language](sample))
        if lacks_login(sample, self._language):
            self.say(tr(OWN_SECURITY_TIP).format(protocol=sample.access.protocol), "warn")
        elif sample.topic not in self._context.cluster.topics:
            self.say(tr("This topic does not exist."), "warn")
        elif not sample.produces and sample.group_id in self._context.cluster.groups:
            self.say(
                tr(
                    "This group already exists. The new consumer will take over partitions from its members and change its committed "
                    "offsets."
                ),
                "warn",
            )
        else:
            self.say("")

    def submit(self) -> None:
        QGuiApplication.clipboard().setText(self.code.toPlainText())
        self._context.settings.put(LANGUAGE_KEY, self._language)
        self.accept()
