"""Tests that a source file is opened only in an editor, whatever its path is."""

import os
import sys

import pytest

from kafkalab.ui.bridge.editors import NoEditorError, editor_command, find_program

CODE_CMD = r"C:\Code\bin\code.cmd"
NOTEPAD = r"C:\Windows\notepad.exe"
PROGRAMS = {
    "linux": {"code": "/bin/code", "my editor": "/bin/my editor", "xdg-open": "/bin/xdg-open"},
    "darwin": {"/usr/bin/open": "/usr/bin/open", "open": "/usr/bin/open"},
    "win32": {"code": CODE_CMD, "notepad.exe": NOTEPAD, r"C:\My Tools\ed.exe": r"C:\My Tools\ed.exe"},
}


def command(platform: str, path: str, setting: str = "", is_file=lambda _: True) -> list[str]:
    return editor_command(path, 42, setting, platform=platform, find=PROGRAMS[platform].get, is_file=is_file)


@pytest.mark.parametrize(
    ("platform", "path", "setting", "expected"),
    [
        ("linux", "/a b/$(x);{line}.py", "", ["/bin/code", "--goto", "/a b/$(x);{line}.py:42"]),
        ("linux", "/a.py", "'my editor' +{line}", ["/bin/my editor", "+42", "/a.py"]),
        ("darwin", "/a.py", "", ["/usr/bin/open", "-t", "/a.py"]),
        ("win32", r"C:\주문 1\a.py", "", [CODE_CMD, "--goto", r"C:\주문 1\a.py:42"]),
        ("win32", r"C:\a&calc&.py", "", [NOTEPAD, r"C:\a&calc&.py"]),
        ("win32", r"C:\%PATH%.js", "code {path}", [NOTEPAD, r"C:\%PATH%.js"]),
        ("win32", r"C:\a.py", r'"C:\My Tools\ed.exe" {path}', [r"C:\My Tools\ed.exe", r"C:\a.py"]),
    ],
)
def test_the_path_is_one_argument_of_an_editor(platform, path, setting, expected):
    assert command(platform, path, setting) == expected


@pytest.mark.parametrize(
    ("platform", "path"),
    [
        ("linux", "a.py"),
        ("linux", "--install-extension=a.py"),
        ("linux", "//server/a.py"),
        ("linux", "/a\n.py"),
        ("linux", r"C:\a.py"),
        ("win32", r"\\server\share\a.py"),
        ("win32", "//server/share/a.py"),
        ("win32", r"\\?\UNC\server\a.py"),
        ("win32", "C:a.py"),
        ("win32", r"C:\a.exe:b.py"),
    ],
)
def test_a_path_that_is_not_plainly_local_is_not_even_looked_at(platform, path):
    looked_at = []
    with pytest.raises(NoEditorError):
        command(platform, path, is_file=looked_at.append)
    assert not looked_at


@pytest.mark.parametrize("path", ["/a.code-workspace", "/pom.xml", "/build.gradle.kts", "/a.sh"])
def test_only_source_files_are_opened(path):
    with pytest.raises(NoEditorError):
        command("linux", path)


def test_a_missing_file_is_not_opened():
    with pytest.raises(NoEditorError):
        command("linux", "/a.py", is_file=lambda _: False)


@pytest.mark.parametrize(
    ("platform", "setting"), [("linux", "xdg-open"), ("linux", "{path}"), ("darwin", "open {path}"), ("linux", "'code")]
)
def test_a_setting_that_is_not_an_editor_is_rejected(platform, setting):
    with pytest.raises(NoEditorError):
        command(platform, "/a.py", setting)


def test_a_program_in_the_current_directory_is_not_found(tmp_path, monkeypatch):
    program = tmp_path / ("planted.exe" if sys.platform == "win32" else "planted")
    program.touch(mode=0o755)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", os.pathsep.join((".", "")))
    assert find_program("planted") is None
    monkeypatch.setenv("PATH", str(tmp_path))
    assert find_program("planted") == str(program)
