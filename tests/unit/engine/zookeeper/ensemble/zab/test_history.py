"""Tests for loading a server's files when they are torn, corrupt, purged, written by other software, or in the original format."""

from pathlib import Path
from typing import Any

import pytest

from kafkalab.engine.log.disk.storage import FileStorage, StorageError
from kafkalab.engine.zookeeper.ensemble.zab import history as history_module
from kafkalab.engine.zookeeper.ensemble.zab.history import FOLDER, ZabHistory
from kafkalab.engine.zookeeper.ensemble.zab.interface import ZabConfig
from kafkalab.engine.zookeeper.ensemble.zab.proposals import OVERHEAD_BYTES, Proposal

EPOCH = 1 << 32


class Letters:
    """An on-disk history whose state is the concatenation of its payloads. The whole log is committed on open."""

    def __init__(self, data_dir: Path, snap_count: int = 1_000) -> None:
        self.state = b""
        self.history = ZabHistory(FileStorage(), data_dir, ZabConfig(snap_count=snap_count, snap_retain_count=2), self._stored)
        self.history.load(self)
        self.history.commit(self.history.last_zxid)

    def add(self, letters: bytes, *, commits: bool = True) -> Letters:
        for letter in letters:
            self.history.append([Proposal(max(EPOCH, self.history.last_zxid) + 1, 5, 201, bytes([letter]))])
            if commits:
                self.history.commit(self.history.last_zxid)
        return self

    def _stored(self, error: OSError | None) -> None:
        assert error is None

    def apply(self, zxid: int, time_ms: int, payload: bytes, origin: Any) -> None:
        self.state += payload

    def snapshot(self) -> bytes:
        return self.state

    def restore(self, zxid: int, snapshot: bytes) -> None:
        self.state = snapshot


def files(data_dir: Path, prefix: str) -> list[Path]:
    return sorted((data_dir / FOLDER).glob(f"{prefix}.*"))


def test_a_log_that_is_torn_at_any_byte_is_cut_there_and_continued(tmp_path: Path) -> None:
    Letters(tmp_path).add(b"ab").history.close()
    (path,) = files(tmp_path, "log")
    whole = path.read_bytes()
    for size in range(len(whole)):
        path.write_bytes(whole[:size])
        Letters(tmp_path).add(b"z").history.close()
        assert Letters(tmp_path).state == b"ab"[: size // (OVERHEAD_BYTES + 1)] + b"z"


@pytest.mark.expects_warnings
@pytest.mark.parametrize("damage", [bytes(OVERHEAD_BYTES + 1), b"\xff" * 4, b"\x01"], ids=["hole", "size", "bit"])
def test_what_follows_damage_is_not_read_but_kept_with_a_warning(tmp_path: Path, damage: bytes, caplog: pytest.LogCaptureFixture) -> None:
    Letters(tmp_path).add(b"abc").history.close()
    with files(tmp_path, "log")[0].open("r+b") as file:
        file.seek(OVERHEAD_BYTES + 1)
        file.write(damage)
    whole = files(tmp_path, "log")[0].read_bytes()
    assert Letters(tmp_path).state == b"a"
    assert [path.name for path in files(tmp_path, "log")] == ["log.0000000000000000", "log.0000000100000001.damaged"]
    assert b"".join(path.read_bytes() for path in files(tmp_path, "log")) == whole
    assert "lost unless another server has them" in caplog.text


def test_old_snapshots_and_their_logs_are_purged_and_nothing_else(tmp_path: Path) -> None:
    letters = Letters(tmp_path, snap_count=2)
    (tmp_path / FOLDER / "log.notes").touch()
    letters.add(b"abcdefghi").history.close()
    assert [path.name[-2:] for path in files(tmp_path, "snapshot")] == ["06", "08"]
    assert [path.name[-2:] for path in files(tmp_path, "log")] == ["06", "08", "es"]
    assert Letters(tmp_path).state == b"abcdefghi"


def test_large_transactions_bring_a_snapshot_early_and_leave_memory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(history_module, "BYTES_BETWEEN_SNAPSHOTS_MAX", 3)
    monkeypatch.setattr(history_module, "RECENT_BYTES_MAX", 2)
    history = Letters(tmp_path).add(b"abcd").history
    assert len(files(tmp_path, "snapshot")) == 1
    assert (history.newest_up_to(EPOCH + 1), history.newest_up_to(EPOCH + 2)) == (None, EPOCH + 2)


@pytest.mark.expects_warnings
def test_a_damaged_snapshot_is_replaced_by_the_one_before_and_the_log(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    Letters(tmp_path, snap_count=2).add(b"abcde").history.close()
    files(tmp_path, "snapshot")[-1].write_bytes(b"rubbish")
    assert Letters(tmp_path).state == b"abcde"
    assert "skipping damaged file" in caplog.text
    Letters(tmp_path, snap_count=2).add(b"fghijklm").history.close()
    assert [path.read_bytes() for path in files(tmp_path, "snapshot.*")] == [b"rubbish"], "a purge keeps it"


@pytest.mark.expects_warnings
def test_damage_before_the_snapshot_does_not_hide_the_rest_of_the_log(tmp_path: Path) -> None:
    Letters(tmp_path, snap_count=2).add(b"ab").history.close()
    (path,) = files(tmp_path, "log")
    damaged = b"\x01" + path.read_bytes()[1:]
    path.write_bytes(damaged)
    assert Letters(tmp_path).state == b"ab"
    assert [kept.read_bytes() for kept in files(tmp_path, "log.*")] == [damaged]


def test_a_snapshot_that_is_ahead_of_the_log_is_continued(tmp_path: Path) -> None:
    Letters(tmp_path, snap_count=2).add(b"ab").history.close()
    files(tmp_path, "log")[0].write_bytes(b"")
    Letters(tmp_path).add(b"c").history.close()
    assert Letters(tmp_path).state == b"abc"


def test_a_gap_is_rejected_with_a_suggested_fix(tmp_path: Path) -> None:
    Letters(tmp_path, snap_count=2).add(b"abc").history.close()
    for path in (*files(tmp_path, "snapshot"), files(tmp_path, "log")[0]):
        path.unlink()
    with pytest.raises(StorageError, match=r"follows transaction 0x100000002, but .* end at 0x0\. If the other servers"):
        Letters(tmp_path)


def test_a_truncation_reaches_back_into_an_earlier_file(tmp_path: Path) -> None:
    letters = Letters(tmp_path, snap_count=1).add(b"abc", commits=False)
    letters.history.commit(EPOCH + 1)
    letters.add(b"d", commits=False).history.truncate(EPOCH + 2)
    letters.add(b"z", commits=False).history.close()
    assert Letters(tmp_path).state == b"abz"


def test_damaged_epochs_are_rejected_and_missing_ones_are_derived(tmp_path: Path) -> None:
    Letters(tmp_path).add(b"a").history.close()
    (tmp_path / FOLDER / "epochs").write_bytes(b"\0\0\0")
    with pytest.raises(StorageError, match="epochs is damaged"):
        Letters(tmp_path)
    (tmp_path / FOLDER / "epochs").unlink()
    assert Letters(tmp_path).history.accepted_epoch == 1


@pytest.mark.parametrize(("folder", "reason"), [("version-2", "contains Apache ZooKeeper data"), ("zab-2", "by a newer version")])
def test_a_foreign_directory_is_rejected_and_left_untouched(tmp_path: Path, folder: str, reason: str) -> None:
    (tmp_path / folder).mkdir()
    with pytest.raises(StorageError, match=reason):
        Letters(tmp_path)
    assert [path.name for path in tmp_path.rglob("*")] == [folder]
