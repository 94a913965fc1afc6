"""The dialog that soft-deletes a version or a subject, with a preview of what remains."""

from itertools import islice
from typing import Final

from kafkalab.records.formats.registry import registry_at
from kafkalab.ui.features.schemas.catalog import Subject, subject_path
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import join_names
from kafkalab.ui.widgets.basic import Chooser, announce, label
from kafkalab.ui.widgets.form import FormDialog, LatestCheck, reason_of

VERSIONS_CHECKED_MAX: Final = 200
"""The registry itself rejects the deletion of a referenced version that the preview has not checked."""


class DeleteSchemaDialog(FormDialog):
    def __init__(self, context: WindowContext, subject: Subject, version: int) -> None:
        super().__init__(context.window, tr("Delete from {subject}").format(subject=subject.name), tr("Delete"), width=520)
        self._jobs = context.jobs
        self._subject = subject
        self._is_deletable = False
        self._check = LatestCheck(self, context.jobs, self.check)
        self.scope = Chooser(tr("Delete"))
        if version in subject.active:
            self.scope.addItem(tr("Version {version}").format(version=version), version)
        self.scope.addItem(trn("The subject, with {n} version", "The subject, with {n} versions", len(subject.active)), None)
        self.add_field(tr("Delete"), self.scope)
        self.preview = label(wrap=True, selectable=True)
        self.preview.setMinimumHeight(6 * self.fontMetrics().lineSpacing())
        self.body.addWidget(self.preview, 1)
        self.submit_button.setProperty("role", "danger")
        self.check()

    def read(self) -> str:
        if not self._is_deletable:
            raise ValueError
        version = self.scope.currentData()
        return f"/subjects/{subject_path(self._subject.name)}" + ("" if version is None else f"/versions/{version}")

    def check(self) -> None:
        self._is_deletable = False
        super().check()
        self.preview.setText(tr("Checking…"))
        doomed = self._doomed()
        self._check.run(
            lambda _: _referrers(self._subject, doomed), self._show, lambda error: self.preview.setText(f"✕ {reason_of(error)}")
        )

    def execute(self, asked: str) -> None:
        registry = registry_at(self._subject.address)
        self.start(self._jobs, lambda _: registry.request("DELETE", asked), tr("Deleting…"))

    def _doomed(self) -> tuple[int, ...]:
        version = self.scope.currentData()
        return self._subject.active if version is None else (version,)

    def _show(self, referrers: list[str]) -> None:
        remaining = [number for number in self._subject.active if number not in self._doomed()]
        if referrers:
            lines = ["✕ " + tr("Delete the schemas that reference it first: {names}").format(names=join_names(referrers))]
        elif remaining:
            lines = [tr("Version {version} is then the latest, and new schemas are checked against it.").format(version=remaining[0])]
        else:
            lines = [tr("The subject then has no versions, so any schema can be registered. Its compatibility level is reset.")]
        if not referrers:
            lines.append(tr("Existing records stay readable, because a deleted schema keeps its ID."))
            lines.append(tr("A producer that uses a deleted schema registers it again, or fails if it may not register schemas."))
        self.preview.setText("\n".join(lines))
        announce(self, self.preview.text())
        self._is_deletable = not referrers
        super().check()


def _referrers(subject: Subject, doomed: tuple[int, ...]) -> list[str]:
    """Name the versions that reference the ones to be deleted, and would remain."""
    registry, path = registry_at(subject.address), subject_path(subject.name)
    ids: set[int] = set()
    for number in islice(doomed, VERSIONS_CHECKED_MAX):
        ids.update(registry.request("GET", f"/subjects/{path}/versions/{number}/referencedby") or ())
    names = []
    for schema_id in sorted(ids)[:VERSIONS_CHECKED_MAX]:
        for entry in registry.request("GET", f"/schemas/ids/{schema_id}/versions") or ():
            if entry["subject"] != subject.name or entry["version"] not in doomed:
                names.append(f"{entry['subject']} v{entry['version']}")
    return names
