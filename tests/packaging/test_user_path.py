"""Tests that the Windows installer's edits of PATH change nothing but its own entry."""

import pytest
from windows.user_path import LENGTH_MAX, with_entry, without_entry

BIN = r"C:\Users\김민준\KafkaLab\bin"
LONG = ";".join(rf"%USERPROFILE%\tool {number}" for number in range(1_000))


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (None, BIN),
        ("", f"{BIN};"),
        (r"C:\a", rf"C:\a;{BIN}"),
        (r"%JAVA_HOME%\bin;", rf"%JAVA_HOME%\bin;{BIN};"),
        (r';"C:\a;b";; C:\c ', rf';"C:\a;b";; C:\c ;{BIN}'),
        (rf"{BIN}\windows;{BIN}2", rf"{BIN}\windows;{BIN}2;{BIN}"),
        pytest.param(LONG, f"{LONG};{BIN}", id="long"),
    ],
)
def test_the_entry_comes_last_and_removing_it_restores_the_value(before: str | None, after: str) -> None:
    assert with_entry(before, BIN) == after
    assert without_entry(after, BIN) == before


@pytest.mark.parametrize("entry", [BIN, BIN.upper(), f"{BIN}\\", f'"{BIN}"', r"%LAB_HOME%\bin"])
def test_a_directory_that_is_on_path_is_not_added_again(entry: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LAB_HOME", r"C:\Users\김민준\KafkaLab")
    path = rf"{entry};C:\a"
    assert with_entry(path, BIN) == path


@pytest.mark.parametrize(
    ("before", "after"),
    [(rf"C:\a;{BIN};C:\later", r"C:\a;C:\later"), (rf"{BIN};C:\a;{BIN}", rf"{BIN};C:\a"), (r"C:\a;", r"C:\a;"), (None, None)],
)
def test_the_users_later_edits_are_kept(before: str | None, after: str | None) -> None:
    assert without_entry(before, BIN) == after


@pytest.mark.parametrize("directory", [r"C:\a;b\bin", r"C:\%LAB_HOME%\bin"])
def test_a_directory_that_windows_would_misread_is_refused(directory: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LAB_HOME", "elsewhere")
    with pytest.raises(ValueError, match="cannot hold"):
        with_entry(r"C:\a", directory)


def test_a_full_path_is_refused() -> None:
    with pytest.raises(ValueError, match="too long"):
        with_entry("x" * (LENGTH_MAX - len(BIN)), BIN)
