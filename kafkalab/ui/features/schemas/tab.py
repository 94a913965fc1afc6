"""The tab that lists a schema registry's subjects and shows the details of the selected one. It queries the registry only while it is
visible.
"""

import time
from typing import Final

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QHideEvent, QShowEvent
from PySide6.QtWidgets import QPushButton, QWidget

from kafkalab.analysis.schema_ids import subject_of
from kafkalab.records.formats import RegistryAddress
from kafkalab.records.formats.registry import registry_at
from kafkalab.ui.features.schemas.sample import SUBJECT, register_sample
from kafkalab.ui.features.schemas.subject_panel import SubjectPanel
from kafkalab.ui.itemmodels.tables import Column, Order
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.shell.services.lessons import lesson_links
from kafkalab.ui.widgets.basic import EmptyState
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.cards import splitter
from kafkalab.ui.widgets.form import LatestCheck, reason_of

FILTER_WIDTH: Final = 140
CHECK_INTERVAL_MS: Final = 500
POLL_INTERVAL_S: Final = 10.0
"""The interval for retrying a failed request, and for polling an external registry. The cluster's own registry needs no polling, because it
sends change notifications.
"""


class SubjectsTab(QWidget):
    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context, self._formats = context, formats_of(context)
        self._address: RegistryAddress | None = None
        self._revision: int | None = None
        self._poll_at_s = 0.0
        self._is_loading = self._has_failed = self._is_updating = False
        self._names: list[str] = []
        self._wanted: tuple[str, ...] = ()
        """Candidate subjects, in order of preference. Once the list has been reloaded, the first one that exists is selected."""
        self._query = LatestCheck(self, context.jobs, self.follow)
        self._timer = QTimer(self, interval=CHECK_INTERVAL_MS)
        self._timer.timeout.connect(self.follow)
        columns: list[Column[str]] = [Column(translatable("Name"), str, name=True, initial_order=Order.ASCENDING)]
        self.subjects = TablePanel(context, "schemas.subjects", tr("Subjects"), columns, str)
        # The list is narrow, and the count beside the field needs room too.
        self.subjects.filter.setFixedWidth(FILTER_WIDTH)
        self.subjects.table.horizontalHeader().setStretchLastSection(True)
        self.panel = SubjectPanel(context)
        self._offers = self._build_offers()
        self.message = EmptyState("", extra=self._offers)
        if context.cluster.can("manage"):
            text = tr("The schema registry is off. Start it to use Avro, Protobuf or JSON Schema serializers.")
            self.off = EmptyState(text, context.registry["schemas.start"])
        else:
            self.off = EmptyState(
                tr("Enter the URL of this cluster's schema registry to browse its subjects."), context.registry["registry.address"]
            )
        self._browser = splitter(Qt.Orientation.Horizontal, (self.subjects, 1), (self.panel, 2))
        vbox(self.off, self.message, self._browser, on=self, margins=0)
        self._show_only(self.off)
        self.subjects.current_changed.connect(self._row_changed)
        self._formats.changed.connect(self.follow)
        context.selection.changed.connect(self._selected)
        self._selected(context.selection.link)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._timer.start()
        self.follow()

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        self._timer.stop()

    def show_topic(self, topic: str) -> None:
        """Filter the subjects by topic name, and select the subject for the topic's value or key schema."""
        self.subjects.filter.setText(f"{topic}-")
        self._request_subjects(subject_of(topic, "value"), subject_of(topic, "key"))

    def follow(self) -> None:
        """Reload if the registry may have changed."""
        if not self.isVisible():
            return
        address, level = self._formats.registry, self._context.player.history.live.schema_registry
        revision = level.revision if level is not None and address == self._formats.own_registry else None
        if address != self._address:
            self._query.cancel()
            self._address, self._revision, self._poll_at_s = address, None, 0.0
            self._show_message(tr("Loading…"))
        if address is None:
            self._show_only(self.off)
            return
        self.panel.update_topic_link()
        polls = revision is None or self._has_failed or bool(self.panel.name and self.panel.loaded is None)
        is_due = revision != self._revision or (polls and time.monotonic() >= self._poll_at_s)
        # Let in-flight requests finish. If every change restarted them, the tab would never finish loading while the registry keeps
        # changing.
        if is_due and not self._is_loading and not self.panel.is_loading:
            self._revision, self._poll_at_s, self._is_loading = revision, time.monotonic() + POLL_INTERVAL_S, True
            self._query.run(lambda job: registry_at(address).subjects(), self._show_subjects, self._fail)

    def _build_offers(self) -> QWidget:
        self.sample_button = QPushButton(tr("Add a sample schema"))
        self.sample_button.clicked.connect(self._add_sample)
        offers = QWidget()
        hbox(self.sample_button, *lesson_links(self._context, "schemas"), on=offers, margins=0, spacing=12)
        return offers

    def _add_sample(self) -> None:
        if (address := self._formats.own_registry) is not None:
            self._context.jobs.start(
                lambda job: register_sample(address),
                request=SUBJECT,
                owner=self,
                on_result=lambda _: self._request_subjects(SUBJECT),
                on_error=self._fail,
            )

    def _show_only(self, shown: QWidget) -> None:
        for widget in (self.off, self.message, self._browser):
            widget.setVisible(widget is shown)

    def _show_message(self, text: str) -> None:
        self._is_loading = False
        self.panel.show_subject(None, "")
        self.message.set_sentence(text)
        self._offers.hide()
        self._show_only(self.message)

    def _fail(self, error: Exception) -> None:
        self._has_failed = True
        self._show_message(reason_of(error))

    def _show_subjects(self, names: list[str]) -> None:
        self._is_loading = self._has_failed = False
        if names != self._names:
            self._names, self._is_updating = names, True
            self.subjects.set_rows(names, trn("{n} subject", "{n} subjects", len(names)))
            self._is_updating = False
        if not names:
            self._show_message(
                tr("No schemas yet. Set schema.registry.url to the URL above, and your serializers will register their schemas.")
            )
            # A sample does not belong in a registry that other people use.
            self._offers.setVisible(self._address == self._formats.own_registry)
            return
        self._show_only(self._browser)
        self._select_requested()
        if not self.panel.is_loading:
            self.panel.reload()

    def _request_subjects(self, *names: str) -> None:
        # Reload first, because the subject may have been registered a moment ago.
        self._query.cancel()
        self._wanted, self._revision, self._poll_at_s, self._is_loading = names, None, 0.0, False
        self.follow()

    def _select_requested(self) -> None:
        rows = self.subjects.model.rows
        name = next((name for name in (*self._wanted, self.subjects.current) if name and name in rows), rows[0] if rows else "")
        if self._wanted and name not in self._wanted:
            self._context.tell(tr("Subject {subject} has no versions.").format(subject=self._wanted[0]))
        self._wanted, self._is_updating = (), True
        self.subjects.select_key(name)
        self._is_updating = False
        self.panel.show_subject(self._address, name)

    def _row_changed(self, name: str | None) -> None:
        if not self._is_updating:
            self.panel.show_subject(self._address, name or "")
            if name and self.isVisible():
                self._context.selection.select(Link.schema_subject(name))

    def _selected(self, link: Link | None) -> None:
        if link is not None and link.row not in ("", self.panel.name) and link == Link.schema_subject(link.row):
            if link.row not in self.subjects.model.rows:
                self.subjects.filter.clear()
            self._request_subjects(link.row)
