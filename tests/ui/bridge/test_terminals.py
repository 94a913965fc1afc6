"""Tests how a terminal is chosen and started, and what its shell gets."""

import shutil
import sys
import tempfile
from pathlib import Path
from types import SimpleNamespace

import pytest

from kafkalab.common.processes import own_commands
from kafkalab.ui.bridge import terminals
from kafkalab.ui.bridge.terminals import NoTerminalError, TerminalSetup, open_terminal, posix_commands, windows_command
from tests.support.shells import needs_sh
from tests.support.waiting import wait_for

SETUP = TerminalSetup(Path("bin"), "a:1,b:2", "Kafka's tools")


def commands_with(*installed: str, preferred: str = "") -> list[list[str]]:
    return list(posix_commands("start", preferred, platform="linux", find=lambda name: name if name in installed else None))


def test_the_default_terminal_comes_before_the_others() -> None:
    assert commands_with("xterm", "gnome-terminal", "x-terminal-emulator") == [
        ["x-terminal-emulator", "-e", "/bin/sh", "start"],
        ["gnome-terminal", "--", "/bin/sh", "start"],
        ["xterm", "-e", "/bin/sh", "start"],
    ]


@pytest.mark.parametrize(("name", "options"), [("kitty", []), ("/opt/wezterm", ["start", "--"]), ("unknown", ["-e"])])
def test_the_users_terminal_comes_first(name: str, options: list[str]) -> None:
    assert commands_with("x-terminal-emulator", name, preferred=name)[0] == [name, *options, "/bin/sh", "start"]


def test_macos_opens_the_script_in_terminal() -> None:
    assert list(posix_commands("start", platform="darwin")) == [["/usr/bin/open", "-a", "Terminal", "start"]]


def test_windows_prefers_powershell_7() -> None:
    assert windows_command(SETUP, lambda name: name)[0] == "pwsh.exe"
    assert windows_command(SETUP, lambda name: None)[0].endswith(r"\System32\WindowsPowerShell\v1.0\powershell.exe")


def test_powershell_prints_the_address_as_text() -> None:
    command = windows_command(SETUP._replace(bootstrap_servers="'; $a:1"), lambda name: None)
    assert command[-2:] == ["-Command", "'Kafka''s tools', 'KAFKA_BOOTSTRAP_SERVERS=''; $a:1'"]


def test_the_commands_of_this_installation_are_found() -> None:
    directory = own_commands.commands_directory()
    assert directory is not None
    assert list(directory.glob("kafka-topics*"))


@pytest.mark.parametrize(("prefix", "commands"), [("python", "bin"), ("KafkaLab.app/Contents", "KafkaLab.app/Contents/Resources/bin")])
def test_the_commands_of_a_package_are_found(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, prefix: str, commands: str) -> None:
    (tmp_path / commands).mkdir(parents=True)
    for name in ("kafkalab", "kafkalab.exe"):
        (tmp_path / commands / name).touch()
    home = str(tmp_path / prefix)
    monkeypatch.setattr(own_commands, "sys", SimpleNamespace(prefix=home, base_prefix=home, flags=SimpleNamespace(isolated=1)))
    assert own_commands.commands_directory() == tmp_path / commands


def write_program(path: Path, script: str) -> str:
    path.write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
    path.chmod(0o755)
    return str(path)


@pytest.fixture
def scripts(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The directory for start scripts. The only terminals are the ones that a test writes to ``tmp_path``."""
    directory = tmp_path / "scripts"
    directory.mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(directory))
    monkeypatch.setattr(terminals, "user_environment", lambda: {"HOME": str(tmp_path), "PATH": "/usr/bin:/bin"})
    monkeypatch.setattr(terminals, "START_S", 60)
    names = [str(tmp_path / "broken"), str(tmp_path / "missing"), str(tmp_path / "terminal")]
    monkeypatch.setattr(terminals, "posix_commands", lambda script, preferred: ([name, script] for name in names))
    write_program(tmp_path / "broken", "exit 1")
    return directory


@pytest.mark.integration
@pytest.mark.expects_warnings
@needs_sh
def test_the_shell_gets_the_commands_and_the_address(tmp_path: Path, scripts: Path) -> None:
    commands = tmp_path / "홍's $HOME"
    commands.mkdir()
    write_program(commands / "kafka-topics.sh", 'echo "$KAFKA_BOOTSTRAP_SERVERS" > seen')
    # Like a terminal that is already running, this one has its own environment.
    write_program(tmp_path / "terminal", 'exec env -i HOME="$HOME" PATH=/usr/bin:/bin SHELL=kafka-topics.sh "$1"')
    open_terminal(TerminalSetup(commands, "[::1]:1,'$(b)':2", "Kafka's tools"))
    assert (tmp_path / "seen").read_text(encoding="utf-8") == "[::1]:1,'$(b)':2\n"
    assert list(scripts.iterdir()) == []


@pytest.mark.integration
@pytest.mark.expects_warnings
@needs_sh
@pytest.mark.parametrize(
    ("shell", "startup_file", "reset"),
    [
        ("bash", ".bashrc", "export PATH=/usr/bin:/bin OWN=kept"),
        ("zsh", ".zshrc", "export PATH=/usr/bin:/bin OWN=kept"),
        ("fish", ".config/fish/config.fish", "set -gx PATH /usr/bin /bin; set -gx OWN kept"),
    ],
)
def test_a_startup_file_that_resets_the_path_still_applies(
    tmp_path: Path, scripts: Path, shell: str, startup_file: str, reset: str
) -> None:
    if (program := shutil.which(shell)) is None:
        pytest.skip(f"needs {shell}")
    commands = tmp_path / "홍's $HOME"
    commands.mkdir()
    write_program(commands / "kafka-topics.sh", 'echo "$OWN" > seen')
    (tmp_path / startup_file).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / startup_file).write_text(reset, encoding="utf-8")
    (tmp_path / "typed").write_text("kafka-topics.sh\nexit\n", encoding="utf-8")
    in_terminal = f"'{sys.executable}' -c 'import pty, sys; pty.spawn(sys.argv[1])'"
    write_program(tmp_path / "terminal", f'TERM=dumb SHELL={program} {in_terminal} "$1" < "$HOME/typed"')
    open_terminal(TerminalSetup(commands, "a:1", "Kafka's tools"))
    assert (tmp_path / "seen").read_text(encoding="utf-8") == "kept\n"
    assert list(scripts.iterdir()) == []


@pytest.mark.integration
@pytest.mark.expects_warnings
@needs_sh
def test_no_script_is_left_if_no_terminal_starts(scripts: Path) -> None:
    with pytest.raises(NoTerminalError):
        open_terminal(SETUP)
    assert list(scripts.iterdir()) == []


@pytest.mark.integration
@pytest.mark.skipif(sys.platform != "win32", reason="needs a Windows console")
def test_a_new_console_gets_the_commands_and_the_address(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    seen = tmp_path / "seen"
    code = "import os, sys; open(sys.argv[1], 'w', encoding='utf-8').write(os.environ['KAFKA_BOOTSTRAP_SERVERS'] + os.environ['PATH'])"
    monkeypatch.setattr(terminals, "windows_command", lambda setup: [sys.executable, "-c", code, str(seen)])
    open_terminal(SETUP)
    text = wait_for(lambda: seen.exists() and seen.read_text(encoding="utf-8"), "the console's program")
    assert text.startswith("a:1,b:2bin;")
