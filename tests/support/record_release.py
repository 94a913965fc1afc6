"""Adds the public modules, names, telemetry classes, kinds of finding and documented commands to the compatibility tests' data.

Run ``python -m tests.support.record_release`` once for each release. Existing entries are never removed. To record only the commands of
another source tree, such as an earlier release unpacked with ``git archive``, add ``--commands-of RELEASE DIRECTORY``.
"""

import argparse
import importlib
import pkgutil
import re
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
MODULES = UNIT_TESTS / "compat" / "released-modules.txt"
NAMES = UNIT_TESTS / "compat" / "released-names.txt"
FINDING_KINDS = UNIT_TESTS / "compat" / "released-finding-kinds.txt"
RECORDING = UNIT_TESTS / "analysis" / "recording" / f"all-classes-{kafkalab.__version__}.kafkalab"
COMMANDS_AT_ONCE = 4
SCRIPTS = ("kafkalab.__main__", "kafkalab.runner.ctrl_c_sender")


def current_modules() -> list[str]:
    found = pkgutil.walk_packages(kafkalab.__path__, "kafkalab.")
    return ["kafkalab", *(module.name for module in found if module.name not in SCRIPTS)]


def public_modules(modules: list[str]) -> list[str]:
    """Return the modules that have an ``__all__`` or are named in the manual. All others are internal, and may move without an alias."""
    manual = " ".join(page.read_text(encoding="utf-8") for page in (ROOT / "resources" / "manual").glob("*.md"))
    documented = set(re.findall(r"kafkalab(?:\.\w+)+", manual))
    return [module for module in modules if module in documented or hasattr(importlib.import_module(module), "__all__")]


def members_of(value: object) -> set[str]:
    """Return a class's public members, except those from other libraries, which vary with the library's version."""
    members = set()
    for base in value.__mro__ if isinstance(value, type) else ():
        if base.__module__.startswith("kafkalab"):
            members.update(vars(base), get_annotations(base, format=Format.FORWARDREF))
    return {member for member in members if not member.startswith("_")}


def public_names(path: str) -> Iterator[tuple[str, set[str]]]:
    """Yield a module's public names. Members are included for the top-level API and the telemetry classes."""
    module = importlib.import_module(path)
    for name in getattr(module, "__all__", ()):
        yield name, members_of(getattr(module, name)) if module is kafkalab else set()
    if path.startswith("kafkalab.engine.telemetry."):
        for name, value in vars(module).items():
            if isinstance(value, type) and value.__module__ == path and not name.startswith("_"):
                yield name, members_of(value)


def add_names(modules: list[str]) -> None:
    lines = NAMES.read_text(encoding="utf-8").splitlines()
    comments = [line for line in lines if line.startswith("#")]
    entries = [line.split() for line in lines if line not in comments]
    released = {name: set(members) for name, *members in entries}
    for module in modules:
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
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--commands-of", nargs=2, metavar=("RELEASE", "DIRECTORY"))
    if other := parser.parse_args().commands_of:
        add_commands(other[0], Path(other[1]).resolve())
        return
    if RECORDING.exists():
        raise SystemExit(f"Version {kafkalab.__version__} is already recorded. Update kafkalab/version.py first.")
    modules = current_modules()
    add_words(MODULES, public_modules(modules))
    add_words(FINDING_KINDS, [diagnosis.kind for diagnosis in DIAGNOSES])
    add_names(modules)
    add_commands(kafkalab.__version__, ROOT)
    save_recording(RECORDING, recording_of(frame_of_everything()))


if __name__ == "__main__":
    main()
