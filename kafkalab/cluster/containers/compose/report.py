"""Reports which parts of a Compose file were used and which were ignored."""

from dataclasses import dataclass, field
from typing import Final

from kafkalab.common.texts import joined, translatable

NAMES_SHOWN_MAX: Final = 40


@dataclass(slots=True)
class Report:
    """Collects the lines of the report on an imported Compose file. Configs are listed by name only, because their values may be
    passwords.
    """

    used: list[str] = field(default_factory=list)
    ignored: dict[str, list[str]] = field(default_factory=dict)
    """The names of the ignored services, fields and variables, keyed by category. Only what changes the behavior is listed."""
    warnings: dict[str, None] = field(default_factory=dict)
    """Warnings about client-visible differences between this cluster and the original containers, in the order in which they were found."""
    defaults: list[str] = field(default_factory=list)
    """The default configs that differ from those of the containers."""

    def use(self, subject: str, *details: str) -> None:
        """Report that a part of the Compose file was used. Do nothing if ``details`` is empty."""
        if details:
            self.used.append(_line(subject, list(details)))

    def ignore(self, category: str, *names: str) -> None:
        """Report that the named items in the Compose file were ignored."""
        if names:
            self.ignored.setdefault(category, []).extend(names)

    def warn(self, text: str) -> None:
        """Add a warning, unless the report already has it."""
        self.warnings[text] = None

    def sections(self) -> dict[str, list[str]]:
        """Return a mapping from section title to lines, omitting empty sections."""
        sections = {
            translatable("Used"): self.used,
            translatable("Warnings"): list(self.warnings),
            translatable("Different defaults"): self.defaults,
            translatable("Ignored"): [_line(category, names) for category, names in self.ignored.items()],
        }
        return {title: lines for title, lines in sections.items() if lines}


def _line(subject: str, names: list[str]) -> str:
    names = list(dict.fromkeys(names))
    return joined([subject, joined([*names[:NAMES_SHOWN_MAX], "…" if names[NAMES_SHOWN_MAX:] else ""])], ": ")
