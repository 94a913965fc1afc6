"""Tests that user files in a data directory are never deleted, changed or renamed, even if they are named like a node's files."""

import sys
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.client.login import Login
from kafkalab.cluster.secure.authority import Authority
from kafkalab.cluster.secure.folder import AUTHORITY_KEY_FILE
from kafkalab.cluster.secure.keys import Keys
from kafkalab.engine.log.disk.dir_lock import LOCK_FILE, DirLock, DirLocked
from tests.support.waiting import wait_for

pytestmark = pytest.mark.expects_warnings

LIKE_LEFTOVERS = ("film.mp4.part", "draft.tmp", "old.deleted", "notes.swap", "data.cleaned", "notes.txt")
needs_links = pytest.mark.skipif(sys.platform == "win32", reason="symbolic links need a privilege on Windows")


def lab_in(folder: Path) -> Lab:
    return Lab(1, 1, data_dir=folder, config={"log.segment.delete.delay.ms": "0"})


def fill(folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for name in LIKE_LEFTOVERS:
        (folder / name).write_text("mine", encoding="utf-8")


def files_in(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir()}


MINE = dict.fromkeys(LIKE_LEFTOVERS, b"mine")


@pytest.mark.integration
def test_a_directory_that_is_only_named_like_a_partition_is_left_alone(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    fill(photos := tmp_path / "broker-1" / "photos-2024")
    with lab_in(tmp_path) as lab:
        lab.create_topic("orders")
    assert files_in(photos) == MINE and "photos-2024, which is not a partition directory" in caplog.text


@pytest.mark.integration
def test_user_files_in_a_partition_survive_startup_and_topic_deletion(tmp_path: Path) -> None:
    broker = tmp_path / "broker-1"
    with lab_in(tmp_path) as lab:
        lab.create_topic("orders", 2)
    fill(broker / "orders-0")
    with lab_in(tmp_path) as lab:
        assert files_in(broker / "orders-0").items() >= MINE.items()
        lab.delete_topic("orders")
        wait_for(lambda: not any(broker.glob("orders-1*")) and not (broker / "orders-0").exists(), "the topic's directories are retired")
    with lab_in(tmp_path):
        assert [files_in(left) for left in broker.glob("orders-*")] == [MINE]


@pytest.mark.integration
@needs_links
def test_deleting_a_symlinked_partition_removes_only_the_link(tmp_path: Path) -> None:
    broker = tmp_path / "data" / "broker-1"
    fill(elsewhere := tmp_path / "elsewhere")
    (segment := elsewhere / f"{0:020}.log").touch()
    broker.mkdir(parents=True)
    (link := broker / f"orders-0.{'0' * 32}-delete").symlink_to(elsewhere)
    with lab_in(tmp_path / "data"):
        assert not link.is_symlink() and files_in(elsewhere) == {**MINE, segment.name: b""}


@pytest.mark.parametrize("is_link", [False, pytest.param(True, marks=needs_links)])
def test_the_lock_file_of_another_program_keeps_its_content(tmp_path: Path, is_link: bool) -> None:
    (file := tmp_path / ("numbers" if is_link else LOCK_FILE)).write_text(
        content := "42\n" if is_link else '{"owner": "my program"}', encoding="utf-8"
    )
    if is_link:
        (tmp_path / LOCK_FILE).symlink_to(file)
    lock = DirLock(tmp_path)
    with pytest.raises(DirLocked):
        DirLock(tmp_path)
    lock.release()
    assert file.read_text(encoding="utf-8") == content


def test_keys_that_the_user_has_put_into_the_key_directory_are_kept(tmp_path: Path) -> None:
    login = Login(tmp_path, "alice")
    for turn in (1, 2):
        (tmp_path / AUTHORITY_KEY_FILE).write_text(unreadable := f"an encrypted key {turn}", encoding="utf-8")
        login.key_file.write_text(foreign := Authority.create("My company").issue("alice").pem(), encoding="utf-8")
        Keys(tmp_path).certify(login)
        assert (tmp_path / f"{AUTHORITY_KEY_FILE}.kept-{turn}").read_text(encoding="utf-8") == unreadable
        assert (tmp_path / f"alice.pem.kept-{turn}").read_text(encoding="utf-8") == foreign
    Keys(tmp_path).certify(login, ["another.example"])
    assert len(list(tmp_path.glob("*.kept-*"))) == 4
