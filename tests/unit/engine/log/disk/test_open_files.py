"""Tests for file descriptor exhaustion: data files are closed to free descriptors, and nothing is lost."""

import errno
import os
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from kafkalab.engine.log.disk.open_files import OpenFilesBudget
from kafkalab.engine.log.disk.storage import RETRIES_MAX, DataFile, Done, FileStorage

resource = pytest.importorskip("resource", reason="this system has no such limit")


@pytest.fixture
def take_descriptors() -> Iterator[Callable[[], None]]:
    """A function that uses up all of the process's free file descriptors."""
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    taken: list[int] = []

    def take_all() -> None:
        resource.setrlimit(resource.RLIMIT_NOFILE, (min(512, limits[0]), limits[1]))
        try:
            while True:
                taken.append(os.open(os.devnull, os.O_RDONLY))
        except OSError as error:
            assert error.errno == errno.EMFILE

    yield take_all
    for fd in taken:
        os.close(fd)
    resource.setrlimit(resource.RLIMIT_NOFILE, limits)


def files(storage: FileStorage, directory: Path, count: int) -> list[DataFile]:
    found = [storage.open(str(directory / f"{number}.log")) for number in range(count)]
    for number, file in enumerate(found):
        file.append(b"%d" % number, b"")
    return found


def test_storages_share_a_budget_and_each_has_its_part(tmp_path: Path) -> None:
    budget = OpenFilesBudget(12)
    first, second, third = (FileStorage(open_files=budget) for _ in range(3))
    files(first, tmp_path, 20)
    assert first.open_files_count == 12, "as long as no other storage needs any"
    files(second, tmp_path, 20)
    files(third, tmp_path, 20)
    assert (second.open_files_count, third.open_files_count) == (3, 2)
    files(first, tmp_path, 1)
    assert first.open_files_count == 7, "what was too much is given back with the next file"
    first.close()
    files(second, tmp_path, 20)
    assert second.open_files_count == 10
    second.close()
    third.close()


def test_a_file_that_finds_no_descriptor_takes_that_of_an_idle_one(tmp_path: Path, take_descriptors: Callable[[], None]) -> None:
    storage = FileStorage()
    first, *others = files(storage, tmp_path, 5)
    first.close()
    take_descriptors()
    first.append(b"more", b"")
    assert storage.open_files_count < 5
    storage.replace(tmp_path / "small", b"content")
    assert storage.read(tmp_path / "small") == b"content"
    assert sorted(storage.list_dir(tmp_path)) == ["0.log", "1.log", "2.log", "3.log", "4.log", "small"]
    storage.sync_dir(tmp_path)
    assert [file.read(0, 10) for file in (first, *others)] == [b"0more", b"1", b"2", b"3", b"4"]
    storage.close()


def test_a_sync_off_the_event_loop_needs_no_second_descriptor(tmp_path: Path, take_descriptors: Callable[[], None]) -> None:
    storage = FileStorage(background=lambda work, done: done(work()))
    (file,) = files(storage, tmp_path, 1)
    take_descriptors()
    outcomes: list[OSError | None] = []
    storage.sync_later((file,), (tmp_path,), outcomes.append)
    assert outcomes == [None]
    file.append(b"more", b"")
    assert file.read(0, 10) == b"0more"
    storage.close()


def test_background_syncs_use_few_descriptors_and_follow_renames(tmp_path: Path) -> None:
    tasks: list[tuple[Callable[[], None], Done]] = []
    storage = FileStorage(open_files=OpenFilesBudget(2), background=lambda work, done: tasks.append((work, done)))
    for name in ("a", "b"):
        (tmp_path / name).mkdir()
    outcomes: list[tuple[int, OSError | None]] = []
    found = files(storage, tmp_path / "a", 5)
    removed = storage.open(str(tmp_path / "b" / "removed.log"))
    removed.append(b"x", b"")
    for number, file in enumerate([*found, removed]):
        storage.sync_later((file,), (Path(file.path).parent,), lambda error, number=number: outcomes.append((number, error)))  # type: ignore[misc]
    assert len(tasks) == 1, "the others wait"
    for file in found:
        file.close()
    storage.rename(tmp_path / "a", tmp_path / "c")
    for number, file in enumerate(found):
        file.moved(str(tmp_path / "c" / f"{number}.log"))
    removed.close()
    storage.remove_tree(tmp_path / "b")
    while tasks:
        assert len(tasks) == 1
        work, done = tasks.pop()
        work()
        done(None)
    assert sorted(outcomes) == [(number, None) for number in range(6)]
    assert storage.list_dir(tmp_path) == ["c"], "no sync has made anew what was removed"

    storage.sync_later(found[:1], (tmp_path / "c",), lambda error: outcomes.append((6, error)))
    storage.sync_later(found[1:2], (tmp_path / "c",), lambda error: outcomes.append((7, error)))
    tasks.pop()[1](OSError("no"))
    tasks.pop()[1](None)
    assert [(number, str(error)) for number, error in outcomes[6:]] == [(6, "no"), (7, "None")]
    storage.close()


def test_a_sync_that_is_done_in_two_parts_reports_the_error_of_the_first(tmp_path: Path, take_descriptors: Callable[[], None]) -> None:
    tasks: list[tuple[Callable[[], None], Done]] = []
    storage = FileStorage(background=lambda work, done: tasks.append((work, done)))
    (file,) = files(storage, tmp_path, 1)
    take_descriptors()
    outcomes: list[OSError | None] = []
    storage.sync_later((file,), (tmp_path,), outcomes.append)
    refusal = OSError("no")
    tasks[0][0]()
    tasks[0][1](refusal)
    assert len(tasks) == 2 and not outcomes, "the directory follows"
    tasks[1][0]()
    tasks[1][1](None)
    assert outcomes == [refusal]
    storage.close()


def test_a_storage_without_open_files_waits_a_bounded_time_for_a_descriptor(tmp_path: Path, take_descriptors: Callable[[], None]) -> None:
    waits: list[float] = []
    others = FileStorage()
    (other,) = files(others, tmp_path, 1)

    def wait(seconds: float) -> None:
        waits.append(seconds)
        if len(waits) == 3:
            other.close()

    storage = FileStorage(wait=wait)
    take_descriptors()
    storage.replace(tmp_path / "small", b"content")
    assert len(waits) == 3
    assert other.read(0, 1) == b"0"
    with pytest.raises(OSError, match="Too many open files"):
        storage.read(tmp_path / "small")
    assert len(waits) == 3 + RETRIES_MAX
    others.close()
