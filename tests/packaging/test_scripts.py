"""Tests that the Makefile and packaging scripts remove only their own files and leave the user's variables unchanged."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from linux import qt_system_packages

from tests.support.thorough import thorough

ROOT = Path(__file__).parents[2]
LINUX = ROOT / "packaging" / "linux"

pytestmark = [pytest.mark.integration, pytest.mark.skipif(sys.platform != "linux", reason="the scripts are for Linux")]


def run(*command: str | Path, folder: Path | None = None, **variables: str) -> subprocess.CompletedProcess[str]:
    # Do not inherit VENV from an outer make.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("MAKE")}
    return subprocess.run(command, cwd=folder, env=environment | variables, capture_output=True, text=True)


def write(path: Path, text: str = "the user's") -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    path.chmod(0o755)
    return path


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    shutil.copy(ROOT / "Makefile", tmp_path)
    shutil.copytree(LINUX, tmp_path / "packaging" / "linux")
    for name in ("kafkalab", "tests"):
        (tmp_path / name).mkdir()
    return tmp_path


@pytest.mark.parametrize("option", ["--without-pip", thorough("", id="with pip")])
def test_make_clean_removes_only_build_output(checkout: Path, option: str) -> None:
    # Installing pip takes nearly all of the time.
    script = f'#!/bin/sh\n[ "$1 $2" != "-m venv" ] || set -- -m venv {option} "$4"\nexec "{sys.executable}" "$@"\n'
    python = write(checkout / "python", script)
    assert run("make", "env/stamps/venv", "VENV=env", folder=checkout, PYTHON=str(python)).returncode == 0
    made = [checkout / "env" / "bin", write(checkout / "dist/kafkalab_1.0_amd64.deb"), write(checkout / "build/installers/part")]
    kept = [write(checkout / name) for name in ("env/notes.txt", "dist/slides.zip", "build/mine/part")]
    assert all(path.exists() for path in made)
    assert run("make", "clean", "VENV=env", folder=checkout).returncode == 0
    assert [path for path in (*made, *kept) if path.exists()] == kept


def test_clean_removes_the_lock_file_that_uv_leaves_in_an_environment(checkout: Path) -> None:
    for name in ("made-by-kafkalab", "pyvenv.cfg", ".lock"):
        write(checkout / "env" / name)
    assert run("make", "clean", "VENV=env", folder=checkout).returncode == 0
    assert not (checkout / "env").exists()


@pytest.mark.parametrize(("name", "status"), [("bin/tool", 2), ("pyvenv.cfg", 0)])
def test_a_directory_of_the_user_is_neither_made_an_environment_nor_removed(checkout: Path, name: str, status: int) -> None:
    file = write(checkout / "mine" / name)
    assert run("make", "mine/stamps/venv", "VENV=mine", folder=checkout).returncode == status
    assert "Keeping mine" in run("make", "clean", "VENV=mine", folder=checkout).stdout
    assert file.read_text(encoding="utf-8") == "the user's"
    assert not (checkout / "mine" / "lib").exists()


def test_where_sudo_refuses_to_install_venv_the_line_for_root_is_printed(tmp_path: Path) -> None:
    tools = tmp_path / "tools"
    python = write(tools / "python", "#!/bin/sh\ncase $2 in *ensurepip*) exit 1 ;; *print*) echo python3.11-venv ;; esac\n")
    for name, text in {"id": "echo 1000", "sudo": "exit 1", "apt-get": "exit 1"}.items():
        write(tools / name, f"#!/bin/sh\n{text}\n")
    ended = run("sh", LINUX / "make-venv.sh", tmp_path / "env", PYTHON=str(python), PATH=f"{tools}:{os.environ['PATH']}")
    assert ended.returncode == 1
    assert "Run as root: apt-get update && apt-get install python3.11-venv" in ended.stderr


def test_where_sudo_refuses_to_install_libraries_the_line_for_root_is_printed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("sudo", "apt-get"):
        write(tmp_path / name, "#!/bin/sh\nexit 1\n")
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    monkeypatch.setattr(qt_system_packages, "missing_libraries", lambda: {"libEGL.so.1"})
    with pytest.raises(SystemExit, match=r"Run as root: apt-get update && apt-get install .*libegl1"):
        qt_system_packages.main()


@pytest.mark.parametrize(("is_of_a_package", "status"), [(True, 0), (False, 1)])
def test_the_debian_package_replaces_no_link_that_the_user_made(tmp_path: Path, is_of_a_package: bool, status: int) -> None:
    link = tmp_path / "kafka-topics.sh"
    link.symlink_to("/opt/kafka/bin/kafka-topics.sh")
    write(tmp_path / "dpkg-query", f"#!/bin/sh\nexit {0 if is_of_a_package else 1}\n")
    script = write(tmp_path / "preinst", (LINUX / "preinst").read_text(encoding="utf-8").replace("LINKS", f"{tmp_path}/kafkalab {link}"))
    ended = run(script, "install", PATH=str(tmp_path))
    assert (ended.returncode, str(link) in ended.stderr) == (status, bool(status))


def test_the_command_of_an_installed_exec_keeps_the_variables_of_its_python(tmp_path: Path) -> None:
    program = write(tmp_path / "kafkalab", (LINUX / "kafkalab.sh").read_text(encoding="utf-8"))
    write(tmp_path / "python" / "bin" / "PYTHON", f'#!/bin/sh\nexec "{sys.executable}" "$@"\n')
    shutil.copy(LINUX / "start.py", tmp_path)
    # Either variable would break a node's process.
    theirs = {"PYTHONPATH": str(write(tmp_path / "theirs" / "asyncio.py", "raise SystemExit(9)").parent), "PYTHONHOME": "/nowhere"}
    ended = run(program, "exec", "--isolation", "process", "--", "sh", "-c", 'echo "$PYTHONPATH" "$PYTHONHOME"', **theirs)
    assert (ended.returncode, ended.stdout.split()) == (0, list(theirs.values())), ended.stderr
