"""The dialog that sets a subject's compatibility level, with a preview of what the level would allow."""

from itertools import islice
from typing import Final

from kafkalab.records.formats.registry import registry_at
from kafkalab.registry.schemas import CompatibilityLevel, Direction, InvalidSchema, check_compatibility, parse_schema
from kafkalab.ui.features.schemas.catalog import Subject, load_version, subject_path
from kafkalab.ui.features.schemas.drafts import load_rejected
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import Chooser, announce, label
from kafkalab.ui.widgets.form import FormDialog, LatestCheck, reason_of

VERSIONS_CHECKED_MAX: Final = 50
_MEANINGS: Final[dict[tuple[Direction, ...], str]] = {
    (): translatable("Any schema is accepted, even if consumers then cannot read the topic."),
    (Direction.BACKWARD,): translatable("A new schema must be able to read old records. Upgrade consumers first."),
    (Direction.FORWARD,): translatable("An old schema must be able to read new records. Upgrade producers first."),
    tuple(Direction): translatable("Old and new schemas must be able to read each other's records. Upgrade in any order."),
}


class LevelDialog(FormDialog):
    def __init__(self, context: WindowContext, subject: Subject) -> None:
        super().__init__(context.window, tr("Set compatibility for {subject}").format(subject=subject.name), tr("Set"), width=520)
        self._jobs = context.jobs
        self._subject = subject
        self._check = LatestCheck(self, context.jobs, self.check)
        self.level = Chooser(tr("Compatibility level"))
        self.level.addItems([level.value for level in CompatibilityLevel])
        self.level.setCurrentText(subject.level.value)
        self.add_field(tr("Compatibility level"), self.level)
        self.meaning, self.preview = label(wrap=True), label(wrap=True, selectable=True)
        self.preview.setMinimumHeight(4 * self.fontMetrics().lineSpacing())
        self.body.addWidget(self.meaning)
        self.body.addWidget(self.preview, 1)
        self.check()

    def read(self) -> CompatibilityLevel:
        level = CompatibilityLevel(self.level.currentText())
        if level is self._subject.level:
            raise ValueError
        return level

    def check(self) -> None:
        super().check()
        level = CompatibilityLevel(self.level.currentText())
        scope = tr("It is checked against all versions.") if level.is_transitive else tr("It is checked against the latest version.")
        self.meaning.setText(f"{tr(_MEANINGS[level.directions])} {scope if level.directions else ''}")
        self.preview.setText(tr("Checking…"))
        self._check.run(lambda _: _effects(self._subject, level), self._show, lambda error: self._show([f"✕ {reason_of(error)}"]))

    def execute(self, asked: CompatibilityLevel) -> None:
        registry, path = registry_at(self._subject.address), f"/config/{subject_path(self._subject.name)}"
        self.start(self._jobs, lambda _: registry.request("PUT", path, {"compatibility": asked.value}), tr("Setting the level…"))

    def _show(self, lines: list[str]) -> None:
        self.preview.setText("\n".join(lines))
        announce(self, self.preview.text())


def _effects(subject: Subject, level: CompatibilityLevel) -> list[str]:
    """Say how the latest version and the rejected schema, if there is one, fare under a level."""
    versions = [(number, load_version(subject, number).parsed()) for number in islice(subject.active, VERSIONS_CHECKED_MAX)]
    (number, latest), *earlier = versions
    lines = [tr("The level applies to new versions. Registered versions stay.")]
    if problems := check_compatibility(level, latest, earlier):
        text = tr("Version {version} would not have been allowed after version {earlier}.")
        lines.append("▲ " + text.format(version=number, earlier=problems[0].version))
    if (rejected := load_rejected(subject.address, subject.name)) is not None:
        references = registry_at(subject.address).referenced_texts(subject.name, rejected.references or ())
        try:
            is_allowed = not check_compatibility(level, parse_schema(rejected.schema_type, rejected.text, references), versions)
        except InvalidSchema:
            is_allowed = False
        lines.append(
            "✓ " + tr("The rejected schema would be allowed.") if is_allowed else "✕ " + tr("The rejected schema would still be rejected.")
        )
    return lines
