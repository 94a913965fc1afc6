"""The dialog for copying data between clusters. It shows the options, a preview of what will be copied, the progress and the results. The
dialog is not modal, and copying continues while it is hidden.
"""

import re
import time
from collections.abc import Iterable
from typing import Final

from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QSpinBox

from kafkalab.client.security import ClientSecurity
from kafkalab.copy import CopyOptions, CopyPlan, CopyProgress, CopyReport, CopySide, plan_copy, run_copy
from kafkalab.copy.sides import registry_address
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.config.properties import parse_key_value
from kafkalab.records.times import parse_time
from kafkalab.ui.bridge.give_way import GiveWay
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.saved_clusters import SavedCluster, bootstrap_address
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.basic import Chooser, completer
from kafkalab.ui.widgets.file_field import FileField
from kafkalab.ui.widgets.form import FormDialog

NO_RECORDS, ALL_RECORDS, LAST_RECORDS, RECORDS_SINCE = range(4)
_COUNT_MAX: Final = 2**31 - 1
_CONFIG_SEPARATOR: Final = re.compile(r"[,\s]+(?=[\w.]+\s*=)")
"""Matches the separator between ``key=value`` pairs. A comma counts as a separator only if a key follows, because a value such as
``compact,delete`` can contain commas.
"""


class CopyDialog(FormDialog):
    def __init__(self, context: WindowContext, *, is_outgoing: bool) -> None:
        title = tr("Copy to another cluster") if is_outgoing else tr("Copy from another cluster")
        super().__init__(context.window, title, tr("Show plan"), width=640, is_kept=True)
        self.is_outgoing = is_outgoing
        self.plan: CopyPlan | None = None
        """The displayed preview of what will be copied. It is cleared when the user edits any field."""
        self._context = context
        self._outcome: CopyPlan | CopyReport | None = None
        self._give_way = GiveWay()
        self.address = self.add_field(tr("Bootstrap servers"), QLineEdit(placeholderText="localhost:9092"))
        self.address.setCompleter(completer([entry.address for entry in self._saved()], self))
        self.properties = FileField(tr("Client properties"), tr("Client properties") + " (*.properties *.conf *.config)")
        self.properties.edit.setPlaceholderText(tr("only for TLS or SASL"))
        self.add_field(tr("Client properties"), self.properties)
        self.registry = self.add_field(tr("Schema registry"), QLineEdit(placeholderText=tr("optional: the other cluster's registry URL")))
        self.topics = self.add_field(tr("Topics"), QLineEdit(placeholderText=tr("e.g. orders, shop.* (default: all)")))
        self.records = Chooser(tr("Records"))
        self.records.addItems([tr("No records"), tr("All records"), tr("Last N per partition"), tr("Since a given time")])
        self.add_field(tr("Records"), self.records)
        self.last = self.add_field(tr("Records per partition"), QSpinBox(minimum=1, maximum=_COUNT_MAX, value=1000))
        self.since = self.add_field(tr("Since"), QLineEdit("1 h"))
        self.groups = self.add_field(tr("Group offsets"), QLineEdit(placeholderText=tr("optional: group names, or * for all")))
        self.replicas = self.add_field(tr("Replication factor"), QSpinBox())
        self.replicas.setSpecialValueText(tr("Source value or target default, whichever is higher"))
        self.config = self.add_field(tr("Set configs"), QLineEdit(placeholderText="retention.ms=-1, cleanup.policy=compact"))
        self.drop_config = self.add_field(tr("Drop configs"), QLineEdit(placeholderText="segment.bytes, flush.*"))
        self.acls = self.add_field("", QCheckBox(tr("Copy ACLs")))
        self.into_existing = self.add_field("", QCheckBox(tr("Append to existing topics")))
        self.lines = QPlainTextEdit(
            readOnly=True, tabChangesFocus=True, placeholderText=tr("Nothing changes until you review the plan and start the copy.")
        )
        self.lines.setAccessibleName(tr("Plan and report"))
        self.lines.setMinimumHeight(160)
        self.column.setStretch(0, 0)
        self.column.insertWidget(1, self.lines, 1)
        self.close_button.setText(tr("Close"))
        QShortcut(QKeySequence("F1"), self, lambda: context.show_help("copy-between-clusters.md"))
        context.closing.connect(self.hide)
        self.check()

    def is_untouched(self) -> bool:
        return not self.address.text()

    def check(self) -> None:
        kind = self.records.currentIndex()
        for field, is_shown in ((self.last, kind == LAST_RECORDS), (self.since, kind == RECORDS_SINCE)):
            self.form.setRowVisible(field, is_shown)
        self.groups.setEnabled(kind != NO_RECORDS)
        self.into_existing.setEnabled(kind != NO_RECORDS)
        self._show(None, ())
        super().check()

    def read(self) -> tuple[str, CopyOptions]:
        kind = self.records.currentIndex()
        return bootstrap_address(self.address.text(), has_properties=self.properties.path() is not None), CopyOptions(
            topics=_names(self.topics),
            records=kind != NO_RECORDS,
            last=self.last.value() if kind == LAST_RECORDS else None,
            since_ms=parse_time(self.since.text(), time.time_ns() // 1_000_000) if kind == RECORDS_SINCE else None,
            groups=_names(self.groups) if kind != NO_RECORDS else (),
            acls=self.acls.isChecked(),
            replication_factor=self.replicas.value() or None,
            into_existing=self.into_existing.isChecked(),
            config=_configs(self.config),
            drop_config=_names(self.drop_config),
        )

    def execute(self, asked: tuple[str, CopyOptions]) -> None:
        (address, options), plan, path = asked, self.plan, self.properties.path()
        access = self._context.gateway.access()
        formats, registry_url = formats_of(self._context), self.registry.text().strip()
        # Always import schemas into the KafkaLab cluster's own schema registry, even if the cluster is configured to decode records with
        # another cluster's registry.
        own_registry = formats.registry if self.is_outgoing else formats.own_registry or formats.registry
        saved = [entry for entry in self._saved() if set(entry.address.split(",")) & set(address.split(","))]
        refusal = self._context.registry.why_no_commands() if self.is_outgoing else self._context.gateway.why_not()
        if reason := refusal or self._context.gateway.why_no_address():
            self.say(reason, "error")
            return
        if self.is_outgoing and (guarded := [entry.name for entry in saved if entry.is_read_only]):
            self.say(tr("The saved cluster {name} is marked read-only. Edit it to allow changes.").format(name=guarded[0]), "error")
            return

        def work(job: Job) -> None:
            def progressed(progress: CopyProgress) -> None:
                job.report((progress.done, progress.total))
                job.send(str(progress))
                self._give_way()

            # Store the outcome directly instead of returning it. A cancelled job's return value is discarded, but the dialog must still
            # show what was copied.
            if plan is None:
                try:
                    file = str(path or next((entry.properties_file for entry in saved), ""))
                    other = CopySide(address, ClientSecurity.of_file(file), registry_address(registry_url, file) if registry_url else None)
                except ConfigError as error:
                    raise ValueError(str(error)) from error
                sides = CopySide(access.bootstrap_servers, access.security, own_registry), other
                self._outcome = plan_copy(
                    sides[not self.is_outgoing], sides[self.is_outgoing], options, job.cancelled, on_progress=progressed
                )
            else:
                self._outcome = run_copy(plan, progressed, job.cancelled)

        text = tr("Reading both clusters…") if plan is None else tr("Copying…")
        self.only_reads = plan is None or self.is_outgoing
        self.start(self._context.jobs, work, text, lambda progress: self.say(tr_message(progress)))

    def ended(self, error: Exception | None) -> None:
        outcome, self._outcome = self._outcome, None
        if outcome is None:
            self._show(None, ())
            super().ended(error)
        elif isinstance(outcome, CopyPlan):
            self._show(None if outcome.problems else outcome, outcome.lines())
            self.say(f"✕ {tr_message(outcome.problems[0])}" if outcome.problems else "", "error")
        else:
            self._show(None, outcome.lines())
            self.say(tr_message(outcome.verdict), "error" if outcome.problems else "ok" if outcome.is_complete else "warn")
            if outcome.problems:
                self.show()
            elif self.isHidden():
                self._context.tell(tr_message(outcome.verdict))

    def _saved(self) -> list[SavedCluster]:
        switcher = self._context.services.clusters
        return [] if switcher is None else [entry for entry in switcher.library.entries() if entry.address]

    def _show(self, plan: CopyPlan | None, lines: Iterable[str]) -> None:
        self.plan = plan
        self.lines.setPlainText("\n".join(visible(tr_message(line)) for line in lines))
        self.submit_button.setText(tr("Show plan") if plan is None else tr("Start copy"))


def _names(field: QLineEdit) -> list[str]:
    return [name.strip() for name in field.text().split(",") if name.strip()]


def _configs(field: QLineEdit) -> dict[str, str]:
    try:
        return dict(parse_key_value(pair) for pair in _CONFIG_SEPARATOR.split(field.text().strip(", ")) if pair)
    except ConfigError as error:
        raise ValueError(tr("Enter configs as key=value, separated by commas.")) from error
