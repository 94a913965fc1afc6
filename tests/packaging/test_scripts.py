"""Tests that the Makefile and packaging scripts find a suitable Python, remove only their own files and keep the user's variables."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import bundle
import pytest
from linux import qt_system_packages

from tests.support.thorough import thorough

ROOT = Path(__file__).parents[2]
LINUX = ROOT / "packaging" / "linux"
VERSION = f"{sys.version_info.major}.{sys.version_info.minor}"
"""The version that the tests' checkouts ask for."""
# Installing pip would take nearly all of the time.
QUICK_PYTHON = f'#!/bin/sh\n[ "$1 $2" != "-m venv" ] || set -- -m venv --without-pip "$4"\nexec "{sys.executable}" "$@"\n'
OLD_PYTHON = "#!/bin/sh\necho 3.11 /usr\n"
SYSTEM_PYTHON = """#!/bin/sh
case $1:$2 in
    -I:-S) echo 3.11 ;;
    -m:venv) mkdir -p "$4/bin" && cp "$0" "$4/bin/python" ;;
    *cpython.py:*)
        echo "$2" >> fetches
        mkdir -p "$3/bin" && cp quick-python "$3/bin/python$2"
        eval "${AFTER_DOWNLOAD:-}" ;;
esac
"""
"""Stands in for Debian's Python, and for the download that it runs."""
SYSTEM_TOOLS = ("cat", "cp", "dirname", "find", "flock", "grep", "ls", "make", "mkdir", "mv", "rm", "rmdir", "sh", "touch", "uname")

pytestmark = [pytest.mark.integration, pytest.mark.skipif(sys.platform != "linux", reason="the scripts are for Linux")]


def run(*command: str | Path, folder: Path | None = None, **variables: str) -> subprocess.CompletedProcess[str]:
    # Do not inherit the variables of an outer make.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("MAKE") and name not in ("PYTHON", "VENV")}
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
    write(tmp_path / ".python-version", f"{VERSION}\n")
    return tmp_path


@pytest.fixture
def old_debian(checkout: Path) -> Path:
    """A checkout whose ``tools`` directory is the PATH of a system that has only an old Python. Installations are logged, not done."""
    write(checkout / "tools" / "python3", SYSTEM_PYTHON)
    for name in SYSTEM_TOOLS:
        (checkout / "tools" / name).symlink_to(shutil.which(name))
    write(checkout / "quick-python", QUICK_PYTHON)
    write(checkout / "packaging" / "linux" / "install-packages.sh", "echo packages >> installations")
    for name in ("pyproject.toml", "packaging/constraints.txt"):
        write(checkout / name)
    return checkout


def make(checkout: Path, *words: str, **variables: str) -> subprocess.CompletedProcess[str]:
    return run("make", *(words or [".venv/stamps/packages"]), folder=checkout, PATH=str(checkout / "tools"), **variables)


def logged(checkout: Path, name: str) -> list[str]:
    return (checkout / name).read_text(encoding="utf-8").split() if (checkout / name).exists() else []


def has_working_python(checkout: Path) -> bool:
    return run(checkout / ".venv" / "bin" / "python", "-V").stdout.startswith(f"Python {VERSION}.")


def replace_python(checkout: Path, script: str | None) -> None:
    """Give the environment another interpreter, or a link to one that is gone."""
    python = checkout / ".venv" / "bin" / "python"
    python.unlink()
    python.symlink_to(checkout / "gone" if script is None else write(checkout / "other-python", script))


def test_a_missing_python_is_fetched_once_and_removed_by_clean(old_debian: Path) -> None:
    first, second = make(old_debian), make(old_debian)
    assert (first.returncode, second.returncode) == (0, 0), first.stderr + second.stderr
    assert f"Python {VERSION} is not installed. Fetching" in first.stderr
    assert has_working_python(old_debian)
    assert make(old_debian, "other/stamps/venv", "VENV=other").returncode == 0
    assert (logged(old_debian, "fetches"), logged(old_debian, "installations")) == ([VERSION], ["packages"])
    assert make(old_debian, "clean").returncode == 0
    assert not (old_debian / "build").exists()


def test_an_installed_python_is_not_fetched(old_debian: Path) -> None:
    write(old_debian / "tools" / f"python{VERSION}", QUICK_PYTHON)
    assert make(old_debian).returncode == 0
    assert has_working_python(old_debian) and not (old_debian / "build").exists()


@pytest.mark.parametrize("ending", ["exit 1", "kill -TERM $PPID", "kill -KILL $PPID", ': > "$3/bin/python$2"'])
def test_a_fetch_that_does_not_finish_leaves_no_python_and_is_repeated(old_debian: Path, ending: str) -> None:
    assert make(old_debian, AFTER_DOWNLOAD=ending).returncode == 2
    assert not (old_debian / "build" / "cpython" / VERSION).exists() and not (old_debian / ".venv").exists()
    assert make(old_debian).returncode == 0
    assert has_working_python(old_debian)
    assert [path.name for path in (old_debian / "build" / "cpython").iterdir()] == [VERSION]


def test_the_script_prints_only_the_path_of_the_version_asked_for_also_after_a_move(old_debian: Path) -> None:
    write(old_debian / "quick-python", "#!/bin/sh\necho 3.99\n")
    for root in (old_debian / "here", old_debian / "moved there"):
        if root.name == "here":
            shutil.copytree(old_debian / "packaging", root / "packaging")
        else:
            (old_debian / "here").rename(root)
        ended = run("sh", root / "packaging/linux/get-python.sh", "3.99", folder=old_debian, PATH=str(old_debian / "tools"))
        assert ended.stdout == f"{root.resolve()}/build/cpython/3.99/bin/python3.99\n", ended.stderr
    assert logged(old_debian, "fetches") == ["3.99", "3.99"]


@pytest.mark.parametrize("has_environment", [False, True])
@pytest.mark.parametrize(("script", "words"), [(OLD_PYTHON, "is Python 3.11, which is too old"), ("exit 1", "is not a working Python")])
def test_an_unsuitable_choice_of_python_is_refused(old_debian: Path, has_environment: bool, script: str, words: str) -> None:
    if has_environment:
        assert make(old_debian).returncode == 0
    ended = make(old_debian, PYTHON=str(write(old_debian / "chosen", script)))
    assert (ended.returncode, words in ended.stderr) == (2, True), ended.stderr
    assert (old_debian / ".venv" / "stamps" / "packages").exists() == has_environment


def test_a_chosen_python_replaces_that_of_the_environment_and_stays(old_debian: Path) -> None:
    assert make(old_debian).returncode == 0
    replace_python(old_debian, f"#!/bin/sh\necho {VERSION} /elsewhere\n")
    write(old_debian / ".python-version", "3.99\n")
    assert make(old_debian, PYTHON=str(old_debian / "quick-python")).returncode == 0
    assert make(old_debian).returncode == 0
    assert has_working_python(old_debian)
    assert (logged(old_debian, "fetches"), logged(old_debian, "installations")) == ([VERSION], ["packages"] * 2)


@pytest.mark.parametrize("script", [OLD_PYTHON, None, "#!/bin/sh\necho 3.99 /usr\n"], ids=["old", "gone", "upgraded in place"])
def test_an_outdated_environment_that_make_created_is_rebuilt(old_debian: Path, script: str | None) -> None:
    assert make(old_debian).returncode == 0
    replace_python(old_debian, script)
    stale = write(old_debian / ".venv" / "lib" / "python3.11" / "site-packages" / "stale.py")
    ended = make(old_debian)
    assert (ended.returncode, "Rebuilding" in ended.stdout) == (0, True), ended.stderr
    assert has_working_python(old_debian) and not stale.exists()
    assert logged(old_debian, "installations") == ["packages"] * 2


def test_an_environment_is_kept_until_its_next_python_is_there(old_debian: Path) -> None:
    assert make(old_debian).returncode == 0
    write(old_debian / ".python-version", "3.99\n")
    ended = make(old_debian, AFTER_DOWNLOAD="exit 1")
    assert (ended.returncode, "Could not fetch Python 3.99" in ended.stderr) == (2, True)
    assert has_working_python(old_debian)


@pytest.mark.parametrize(("script", "words"), [(OLD_PYTHON, "has Python 3.11"), (None, "has no working Python")])
def test_an_outdated_environment_of_the_user_is_refused_and_kept(old_debian: Path, script: str | None, words: str) -> None:
    assert make(old_debian).returncode == 0
    (old_debian / ".venv" / "made-by-kafkalab").unlink()
    replace_python(old_debian, script)
    before = set(old_debian.rglob("*"))
    ended = make(old_debian)
    assert (ended.returncode, words in ended.stderr, "make did not create it" in ended.stderr) == (2, True, True)
    assert set(old_debian.rglob("*")) == before


def test_a_suitable_environment_of_the_user_is_used(old_debian: Path) -> None:
    assert run(old_debian / "quick-python", "-m", "venv", "--", old_debian / ".venv").returncode == 0
    write(old_debian / ".venv" / "lib" / f"python{VERSION}" / "site-packages" / "pip.py", "")
    write(old_debian / ".python-version", "3.99\n")
    assert make(old_debian).returncode == 0
    assert (logged(old_debian, "fetches"), logged(old_debian, "installations")) == ([], ["packages"])
    assert "Keeping .venv" in make(old_debian, "clean").stdout


@pytest.mark.parametrize(("status", "is_outage"), [(1, False), (2, True), (75, True)])
def test_a_package_that_a_registry_lacks_is_not_taken_for_an_outage(status: int, is_outage: bool) -> None:
    with pytest.raises(SystemExit) as failure:
        bundle.fetch("sh", "-c", f"exit {status}")
    assert isinstance(failure.value, bundle.NotFetched) == is_outage


@pytest.mark.parametrize("option", ["--without-pip", thorough("", id="with pip")])
def test_make_clean_removes_only_build_output(checkout: Path, option: str) -> None:
    # Installing pip takes nearly all of the time.
    script = f'#!/bin/sh\n[ "$1 $2" != "-m venv" ] || set -- -m venv {option} "$4"\nexec "{sys.executable}" "$@"\n'
    python = write(checkout / "python", script)
    assert run("make", "env/stamps/venv", "VENV=env", folder=checkout, PYTHON=str(python)).returncode == 0
    made = [checkout / "env" / "bin", write(checkout / "dist/kafkalab_1.0_amd64.deb"), write(checkout / "build/installers/part")]
    kept = [write(checkout / name) for name in ("env/notes.txt", "dist/slides.zip", "build/mine/part", "build/cpython/3.15/mine.c")]
    made.append(write(checkout / "build/cpython/3.14/installed-in").parent)
    assert all(path.exists() for path in made)
    assert run("make", "clean", "VENV=env", folder=checkout).returncode == 0
    assert [path for path in (*made, *kept) if path.exists()] == kept


def test_clean_removes_the_lock_file_that_uv_leaves_in_an_environment(checkout: Path) -> None:
    for name in ("made-by-kafkalab", "pyvenv.cfg", ".lock"):
        write(checkout / "env" / name)
    assert run("make", "clean", "VENV=env", folder=checkout).returncode == 0
    assert not (checkout / "env").exists()


@pytest.mark.parametrize("name", ["bin/tool", "pyvenv.cfg"])
def test_a_directory_of_the_user_is_neither_made_an_environment_nor_removed(checkout: Path, name: str) -> None:
    file = write(checkout / "mine" / name)
    assert run("make", "mine/stamps/venv", "VENV=mine", folder=checkout).returncode == 2
    assert "Keeping mine" in run("make", "clean", "VENV=mine", folder=checkout).stdout
    assert file.read_text(encoding="utf-8") == "the user's"
    assert not (checkout / "mine" / "lib").exists()


def test_where_sudo_refuses_to_install_venv_the_line_for_root_is_printed(tmp_path: Path) -> None:
    tools = tmp_path / "tools"
    python = write(
        tools / "python", "#!/bin/sh\ncase $2 in *ensurepip*) exit 1 ;; -S) echo 3.14 /usr ;; *print*) echo python3.14-venv ;; esac\n"
    )
    for name, text in {"id": "echo 1000", "sudo": "exit 1", "apt-get": "exit 1"}.items():
        write(tools / name, f"#!/bin/sh\n{text}\n")
    ended = run("sh", LINUX / "make-venv.sh", tmp_path / "env", PYTHON=str(python), PATH=f"{tools}:{os.environ['PATH']}")
    assert ended.returncode == 1
    assert "Run as root: apt-get update && apt-get install python3.14-venv" in ended.stderr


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
