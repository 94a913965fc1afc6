"""Takes a release's tests from the git history, and runs them against the code in the working tree."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
import zipfile
from collections.abc import Mapping, Sequence
from io import BytesIO
from pathlib import Path
from typing import Final, NamedTuple

from tests.released import differences

ROOT: Final = Path(__file__).parents[2]
RELEASES_FILE: Final = Path(__file__).with_name("releases.toml")


class MissingCommit(Exception):
    """The repository does not have a release's commit."""


class Release(NamedTuple):
    commit: str
    tests: Sequence[str]
    differences: Mapping[str, str]
    """The reason for each test that fails on purpose."""
    not_run: Mapping[str, str]
    """The reason for each test that would hang because of a deliberate difference."""
    replacements: Mapping[str, Mapping[str, str]]
    """For each test file or glob pattern, the texts that use a former or internal name, and what replaces them."""
    moved: Mapping[str, str]
    """The current path of each internal module or package that the tests import."""


def read_releases() -> dict[str, Release]:
    """Return the releases by version."""
    listed = tomllib.loads(RELEASES_FILE.read_text(encoding="utf-8"))
    return {
        version: Release(
            release["commit"],
            [*listed["tests"], *release["tests"]],
            release["differences"],
            release["not_run"],
            release["replacements"],
            release["moved"],
        )
        for version, release in listed["releases"].items()
    }


def run_tests(release: Release, pytest_arguments: Sequence[str] = (), repository: Path = ROOT) -> int:
    """Run a release's tests, and return pytest's exit status.

    :raises MissingCommit: if the release is not in the repository's history.
    """
    with tempfile.TemporaryDirectory(prefix="kafkalab-released-") as name:
        directory = Path(name).resolve()
        _unpack_without_code(release.commit, repository, directory)
        for pattern, replacements in release.replacements.items():
            _replace_texts(directory, pattern, replacements)
        _follow_moves(directory, release.moved)
        shutil.copy(differences.__file__, directory / f"{differences.PLUGIN}.py")
        Path(directory, differences.REASONS_FILE).write_text(json.dumps(release._asdict()), encoding="utf-8")
        # Child processes, too, must find the release's tests first, and then the current code.
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join((str(directory), str(repository)))}
        options = ["-q", "-p", differences.PLUGIN, "-m", "not thorough and not oracle", *pytest_arguments]
        command = [sys.executable, "-m", "pytest", *options, *release.tests]
        return subprocess.run(command, cwd=directory, env=environment, check=False).returncode


def _replace_texts(directory: Path, pattern: str, replacements: Mapping[str, str]) -> None:
    texts = {path: path.read_text(encoding="utf-8") for path in directory.glob(pattern)}
    for old, new in replacements.items():
        if not any(old in text for text in texts.values()):
            raise ValueError(f"The release's {pattern} does not contain {old!r}.")
        texts = {path: text.replace(old, new) for path, text in texts.items()}
    for path, text in texts.items():
        path.write_text(text, encoding="utf-8")


def _follow_moves(directory: Path, moved: Mapping[str, str]) -> None:
    def follow(path: re.Match[str]) -> str:
        prefixes = [old for old in moved if f"{path[0]}.".startswith(f"{old}.")]
        if not prefixes:
            return path[0]
        longest = max(prefixes, key=len)
        return moved[longest] + path[0].removeprefix(longest)

    for file in directory.rglob("*.py"):
        text = file.read_text(encoding="utf-8")
        file.write_text(re.sub(r"\bkafkalab(?:\.\w+)+", follow, text), encoding="utf-8")


def _unpack_without_code(commit: str, repository: Path, directory: Path) -> None:
    command = ["git", "archive", "--format=zip", "-0", commit, "--", ".", ":(exclude)kafkalab"]
    archive = subprocess.run(command, cwd=repository, capture_output=True, check=False)
    if archive.returncode:
        reason = archive.stderr.decode(errors="replace").strip()
        raise MissingCommit(f"Cannot read commit {commit} ({reason}). In a shallow clone, run git fetch --unshallow.")
    with zipfile.ZipFile(BytesIO(archive.stdout)) as files:
        files.extractall(directory)
