"""Adds the documented names and commands, the telemetry classes and the kinds of finding to the compatibility tests' data.

Run ``python -m tests.support.record_release`` once for each release. Existing entries are never removed.
"""

import importlib
import sys
import tempfile
from annotationlib import Format, get_annotations
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import kafkalab
from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.analysis.recording.file import save_recording
from tests.support.released_commands.documented import RELEASED, ReleasedCommand, documented_commands, released_commands
from tests.support.released_commands.running import ROOT, run_command
from tests.support.released_commands.treatments import treatment_of
from tests.unit.analysis.recording.samples import frame_of_everything, recording_of

UNIT_TESTS = Path(__file__).parents[1] / "unit"
NAMES = RELEASED.with_name("names.txt")
FINDING_KINDS = RELEASED.with_name("finding-kinds.txt")
RECORDING = UNIT_TESTS / "analysis" / "recording" / f"all-classes-{kafkalab.__version__}.kafkalab"
COMMANDS_AT_ONCE = 4
MODULES = ("kafkalab", "kafkalab.copy", "kafkalab.engine.capture.history", "kafkalab.records.formats", "kafkalab.testing.outcomes")
"""The modules that the manual shows, and whose ``__all__`` is public."""


def members_of(value: object) -> set[str]:
    """Return a class's public members, except those from other libraries, which vary with the library's version."""
    members = set()
    for base in value.__mro__ if isinstance(value, type) else ():
        if base.__module__.startswith("kafkalab"):
            members.update(vars(base), get_annotations(base, format=Format.FORWARDREF))
    return {member for member in members if not member.startswith("_")}


def public_names(path: str) -> Iterator[tuple[str, set[str]]]:
    """Yield a module's public names. Members are included for the top-level API only."""
    module = importlib.import_module(path)
    for name in getattr(module, "__all__", ()):
        yield name, members_of(getattr(module, name)) if module is kafkalab else set()


def add_names() -> None:
    lines = NAMES.read_text(encoding="utf-8").splitlines()
    comments = [line for line in lines if line.startswith("#")]
    entries = [line.split() for line in lines if line not in comments]
    released = {name: set(members) for name, *members in entries}
    for module in MODULES:
        for name, members in public_names(module):
            released.setdefault(f"{module}:{name}", set()).update(members)
    write_lines(NAMES, comments + [" ".join([name, *sorted(released[name])]) for name in sorted(released)])


def add_commands(release: str, source: Path) -> None:
    """Run the commands that the release is the first to document, and record their exit statuses. Failures are printed for review."""

    def outcome(command: str) -> ReleasedCommand:
        if treatment_of(command).why_not_run:
            return ReleasedCommand(release, None, command)
        with tempfile.TemporaryDirectory() as directory:
            status, output = run_command(command, Path(directory), source)
        sys.stderr.write(f"{status:>3} {command}\n{output if status else ''}")
        return ReleasedCommand(release, status, command)

    known = {released.command for released in released_commands()}
    with ThreadPoolExecutor(COMMANDS_AT_ONCE) as pool:
        added = list(pool.map(outcome, [command for command in documented_commands(source) if command not in known]))
    write_lines(RELEASED, [*RELEASED.read_text(encoding="utf-8").splitlines(), *map(str, added)])


def add_words(path: Path, words: Iterable[str]) -> None:
    write_lines(path, sorted({*path.read_text(encoding="utf-8").split(), *words}))


def write_lines(path: Path, lines: list[str]) -> None:
    path.write_text("\n".join(lines) + "\n", encoding="utf-8", newline="\n")


def main() -> None:
    if RECORDING.exists():
        raise SystemExit(f"Version {kafkalab.__version__} is already recorded. Update kafkalab/version.py first.")
    add_words(FINDING_KINDS, [diagnosis.kind for diagnosis in DIAGNOSES])
    add_names()
    add_commands(kafkalab.__version__, ROOT)
    save_recording(RECORDING, recording_of(frame_of_everything()))


if __name__ == "__main__":
    main()
