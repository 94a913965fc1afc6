"""Tests the links to the commands of the macOS application."""

import subprocess
from pathlib import Path

import pytest

from kafkalab.cli.tools.launchers import write_launchers
from kafkalab.ui.bridge import command_links
from kafkalab.ui.bridge.command_links import CommandLinks, LinkError
from tests.support.shells import needs_sh

pytestmark = [pytest.mark.integration, needs_sh]


def application(directory: Path) -> Path:
    """Write an application whose program prints its arguments, and return the directory of its commands."""
    contents = directory / "KafkaLab.app" / "Contents"
    write_launchers(contents / "Resources" / "bin", program="../../MacOS/KafkaLab", windows=False)
    (contents / "MacOS").mkdir()
    (contents / "MacOS" / "KafkaLab").write_text('#!/bin/sh\necho "$@"\n', encoding="utf-8")
    (contents / "MacOS" / "KafkaLab").chmod(0o755)
    return contents / "Resources" / "bin"


@pytest.fixture
def links(tmp_path: Path) -> CommandLinks:
    return CommandLinks(application(tmp_path / '홍\'s "$apps"'), tmp_path / "local" / "bin")


def test_the_linked_commands_run(links: CommandLinks) -> None:
    links.create()
    assert links.missing() == []
    assert subprocess.check_output([links.directory / "kafkalab", "ps"]) == b"ps\n"
    assert subprocess.check_output([links.directory / "kafka-topics.sh", "--list"]) == b"kafka-topics.sh --list\n"


def test_other_files_are_neither_replaced_nor_removed(links: CommandLinks, tmp_path: Path) -> None:
    links.directory.mkdir(parents=True)
    (links.directory / "kafka-acls.sh").write_text("mine", encoding="utf-8")
    (links.directory / "kafka-topics.sh").symlink_to(tmp_path / "gone" / "kafka-topics.sh")
    (links.directory / "kafkalab").mkdir()
    (links.directory / "my-alias").symlink_to(links.commands / "kafkalab")
    links.create()
    assert links.taken() == ["kafkalab", "kafka-acls.sh", "kafka-topics.sh"]
    assert "kafka-configs.sh" in links.linked()
    links.remove()
    assert {path.name for path in links.directory.rglob("*")} == {"kafka-acls.sh", "kafka-topics.sh", "kafkalab", "my-alias"}
    assert (links.directory / "kafka-acls.sh").read_text(encoding="utf-8") == "mine"


def test_links_to_a_moved_application_are_replaced(links: CommandLinks, tmp_path: Path) -> None:
    CommandLinks(application(tmp_path / "old"), links.directory).create()
    (tmp_path / "old").rename(tmp_path / "trash")
    assert links.linked() == []
    links.create()
    assert set(links.linked()) == set(links.names())


def ask_for_password(monkeypatch: pytest.MonkeyPatch, script: str) -> None:
    """Run a script in place of the password dialog. Its argument is the script that needs the administrator."""
    monkeypatch.setattr(command_links.os, "access", lambda path, mode: False)
    monkeypatch.setattr(command_links, "_AS_ADMINISTRATOR", ("/bin/sh", "-c", script, "sh"))


def test_a_file_that_appears_during_the_password_dialog_is_kept(links: CommandLinks, monkeypatch: pytest.MonkeyPatch) -> None:
    links.create()
    monkeypatch.chdir(links.directory)
    ask_for_password(monkeypatch, 'rm kafkalab; echo mine > kafkalab; sh -c "$1"')
    links.remove()
    assert [path.name for path in links.directory.iterdir()] == ["kafkalab"]
    ask_for_password(monkeypatch, 'echo mine > kafka-acls.sh; sh -c "$1"')
    with pytest.raises(LinkError):
        links.create()
    assert (links.directory / "kafka-acls.sh").read_text(encoding="utf-8") == "mine\n"


def test_a_canceled_password_dialog_is_reported(links: CommandLinks, monkeypatch: pytest.MonkeyPatch) -> None:
    ask_for_password(monkeypatch, "echo 'execution error: User canceled. (-128)' >&2; exit 1")
    with pytest.raises(LinkError, match="canceled"):
        links.create()
    assert not links.directory.exists()


@pytest.mark.parametrize(
    ("place", "is_temporary"),
    [("/Applications", False), ("/Volumes/KafkaLab", True), ("/private/var/folders/x/T/AppTranslocation/1/d", True)],
)
def test_a_temporary_location_is_recognized(place: str, is_temporary: bool) -> None:
    assert CommandLinks(Path(place, "KafkaLab.app/Contents/Resources/bin")).is_temporary() == is_temporary
