"""Displays one subject, and compares any two of its versions."""

from typing import NamedTuple

from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QPushButton, QWidget

from kafkalab.records.formats import RegistryAddress
from kafkalab.ui.features.schemas.catalog import Report, Subject, Version, compare, load_subject, load_version
from kafkalab.ui.features.schemas.report_view import ReportView
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.eliding import FACT_SEPARATOR, fit_name
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import Chooser, ElidedLabel, LinkLabel, label
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox
from kafkalab.ui.widgets.form import LatestCheck, reason_of


class Loaded(NamedTuple):
    subject: Subject
    version: Version
    other: Version
    report: Report


def topic_of(subject: str) -> str:
    """Extract the topic name from a subject named TOPIC-key, TOPIC-value or TOPIC-RECORD. The topic does not necessarily exist."""
    return subject.rpartition("-")[0]


def _load(address: RegistryAddress, name: str, number: int | None, other: int | None) -> Loaded:
    subject = load_subject(address, name)
    if number is None or number not in subject.versions:
        number = subject.active[0]
    if other is None or other not in subject.versions:
        other = next((earlier for earlier in subject.active if earlier < number), number)
    first, second = load_version(subject, number), load_version(subject, other)
    return Loaded(subject, first, second, compare(subject, first, second))


class SubjectPanel(QWidget):
    """Compares two versions of a subject. By default, these are the latest version and the one before it."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._address: RegistryAddress | None = None
        self._number: int | None = None
        self._other: int | None = None
        self._query = LatestCheck(self, context.jobs, self.reload)
        self.name = ""
        self.loaded: Loaded | None = None
        self.is_loading = False
        self.title, self.facts = ElidedLabel("", "heading", fit_name), ElidedLabel("", "muted")
        self.topic_link = LinkLabel(tr("Show topic"))
        self.topic_link.clicked.connect(lambda: context.show_link(Link.topic(topic_of(self.name))))
        self.version, self.other = Chooser(tr("Version")), Chooser(tr("Compare with"))
        self.version.currentIndexChanged.connect(self._choose_version)
        self.other.currentIndexChanged.connect(self._choose_other)
        self.copy_button = QPushButton(tr("Copy schema"))
        self.copy_button.clicked.connect(self._copy)
        self.view = ReportView()
        context.adopt(self.view)
        self.level_button = ActionButton(context.registry["schemas.level"])
        self.delete_button = ActionButton(context.registry["schemas.delete"], text=tr("Delete…"))
        for button in (self.level_button, self.delete_button):
            button.setProperty("role", "link")
        head = hbox((self.title, 1), self.topic_link, self.level_button, self.delete_button, spacing=14)
        controls = hbox(label(tr("Version")), self.version, label(tr("Compare with")), self.other, STRETCH, self.copy_button, spacing=8)
        vbox(head, self.facts, controls, (self.view, 1), on=self, margins=(0, 10, DOCK_PADDING, 10), spacing=6)
        self.show_subject(None, "")

    def show_subject(self, address: RegistryAddress | None, name: str) -> None:
        """Switch to a subject. An empty name clears the panel."""
        if name and (address, name) == (self._address, self.name):
            return
        self._address, self.name, self._number, self._other = address, name, None, None
        self._query.cancel()
        self.title.set_text(name or tr("No subject selected"))
        self._clear(tr("Loading…") if name else "")
        self.update_topic_link()
        self.reload()

    def update_topic_link(self) -> None:
        self.topic_link.setVisible(topic_of(self.name) in self._context.cluster.topics)

    def reload(self) -> None:
        if self._address is not None and self.name:
            arguments = self._address, self.name, self._number, self._other
            self.is_loading = True
            self._query.run(lambda job: _load(*arguments), self._show, lambda error: self._clear("", reason_of(error)))

    def _clear(self, status: str, failure: str = "") -> None:
        self.facts.set_text(status)
        self.version.offer((), "")
        self.other.offer((), "")
        self.view.show_report(Report([], failure=failure))
        self._set_loaded(None)

    def _set_loaded(self, loaded: Loaded | None) -> None:
        self.loaded, self.is_loading = loaded, False
        for control in (self.version, self.other, self.copy_button):
            control.setEnabled(loaded is not None)
        self._context.registry.refresh()

    def _show(self, loaded: Loaded) -> None:
        subject, version, other, report = loaded
        names = {number: tr("{version} (deleted)").format(version=number) for number in subject.versions}
        names |= {number: str(number) for number in subject.active}
        names[subject.active[0]] = tr("{version} (latest)").format(version=subject.active[0])
        self.version.offer(list(names.values()), names[version.number])
        self.other.offer(list(names.values()), names[other.number])
        facts = [
            version.schema_type,
            tr("schema ID {id}").format(id=version.schema_id),
            trn("{n} version", "{n} versions", len(subject.active)),
            tr("compatibility level {level}").format(level=subject.level),
        ]
        if version.references:
            facts.append(tr("references {names}").format(names=", ".join(name for name, _ in version.references)))
        self.facts.set_text(FACT_SEPARATOR.join(facts))
        self.view.show_report(report)
        self._set_loaded(loaded)

    def _choose_version(self, index: int) -> None:
        if self.loaded is not None:
            number = self.loaded.subject.versions[index]
            self._number = None if number == self.loaded.subject.active[0] else number
            self.reload()

    def _choose_other(self, index: int) -> None:
        if self.loaded is not None:
            self._other = self.loaded.subject.versions[index]
            self.reload()

    def _copy(self) -> None:
        if self.loaded is not None:
            QGuiApplication.clipboard().setText(self.loaded.version.text)
