"""Tests for the command line: rejected options, and modules that must not be imported."""

import os
import socket
import subprocess
import sys
from pathlib import Path

import pytest
import typer

from kafkalab.cli.cluster_options import NOTHING_GIVEN, read_options
from kafkalab.version import __version__
from tests.support.other_pythons import OLDEST_USER_PYTHON, require_python


def python(*arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([sys.executable, *arguments], capture_output=True, text=True, check=False, timeout=60)


@pytest.mark.parametrize(
    ("changes", "said"),
    [
        ({"config": ("num.partitons=3",)}, "num.partitons"),
        ({"config": ("num.partitions",)}, "KEY=VALUE"),
        ({"config": ("num.partitions=many",)}, "many"),
        ({"brokers": 0}, "The number of brokers must be from 1 to 99, not 0."),
        ({"log_dirs": 17}, "The number of log directories must be from 1 to 16, not 17."),
        ({"port": 65_534}, "The port cannot be 65534. With 3 brokers, the highest allowed value is 65533. Use 0 to pick free ports."),
        ({"isolation": "fibre"}, "The isolation mode must be 'thread' or 'process', not 'fibre'."),
    ],
)
def test_invalid_options_exit_with_status_2(
    changes: dict[str, object], said: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    data_dir = tmp_path / "data"
    with pytest.raises(typer.Exit) as ended:
        read_options("serve", {**NOTHING_GIVEN, "port": 0, "data_dir": data_dir, **changes})
    assert ended.value.exit_code == 2
    captured = capsys.readouterr()
    assert said in captured.err
    assert captured.out == ""
    assert not data_dir.exists()


@pytest.mark.integration
@pytest.mark.parametrize("option", ["--brokers", "--log-dirs"])
def test_the_window_does_not_open_with_invalid_options(option: str) -> None:
    done = python("-m", "kafkalab", "app", option, "0")
    assert (done.returncode, done.stdout) == (2, "")
    assert done.stderr.startswith("kafkalab app: The number of ")


@pytest.mark.integration
def test_a_busy_port_is_reported_on_stderr(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as busy:
        port = busy.getsockname()[1]
        done = python("-m", "kafkalab", "serve", "--port", str(port), "--brokers", "1", "--data-dir", str(tmp_path / "data"))
    assert done.returncode == 1
    assert f"Port {port} on 127.0.0.1 is in use by another process." in done.stderr
    assert done.stdout == ""


@pytest.mark.integration
def test_serving_loads_neither_qt_nor_the_client_library() -> None:
    code = "import sys, kafkalab.cli.serve; print([m for m in sys.modules if m.split('.')[0] in ('PySide6', 'confluent_kafka', 'qasync')])"
    done = python("-c", code)
    assert done.stdout.strip() == "[]", done.stderr


@pytest.mark.integration
def test_the_options_of_a_temporary_cluster_are_read_without_loading_saved_clusters() -> None:
    code = (
        "import sys, kafkalab.cli.serve\n"
        "from kafkalab.cli.cluster_options import NOTHING_GIVEN, read_options\n"
        "read_options('serve', {**NOTHING_GIVEN, 'port': 0})\n"
        "print('kafkalab.cluster.saved' in sys.modules)"
    )
    done = python("-c", code)
    assert done.stdout.strip() == "False", done.stderr


@pytest.mark.integration
def test_importing_the_package_is_cheap_and_provides_lab() -> None:
    code = "import sys, kafkalab; before = 'kio' in sys.modules; print(before, kafkalab.Lab.__name__, 'PySide6' in sys.modules)"
    done = python("-c", code)
    assert done.stdout.strip() == "False Lab False", done.stderr


@pytest.mark.integration
def test_an_old_python_is_told_which_version_is_required() -> None:
    command = [require_python(OLDEST_USER_PYTHON), "-B", "-m", "kafkalab", "--version"]
    done = subprocess.run(command, cwd=Path(__file__).parents[3], capture_output=True, text=True, check=False)
    assert done.returncode == 1
    assert "Python 3.14" in done.stderr.splitlines()[-1]


@pytest.mark.integration
def test_a_running_lab_has_imported_neither_typer_nor_pydantic() -> None:
    code = "import sys, kafkalab\nwith kafkalab.Lab(brokers=1, controllers=1): print({'typer', 'pydantic'} & set(sys.modules))"
    done = python("-c", code)
    assert done.stdout.strip() == "set()", done.stderr


@pytest.mark.integration
def test_help_and_version_are_fast_and_complete() -> None:
    done = python("-m", "kafkalab", "serve", "--help")
    options = "--brokers --controllers --combined --port --data-dir --config --config-file --isolation --log-dirs --commands"
    for option in options.split():
        assert option in done.stdout
    assert python("-m", "kafkalab", "--version").stdout == f"kafkalab {__version__}\n"


def test_racks_are_given_as_a_list() -> None:
    assert read_options("serve", {**NOTHING_GIVEN, "port": 0, "racks": "north, south"}).racks == ("north", "south")
    assert read_options("serve", {**NOTHING_GIVEN, "port": 0}).racks == ()


@pytest.mark.integration
def test_the_help_can_be_read_on_the_code_pages_of_windows() -> None:
    for code_page in ("cp437", "cp850"):
        done = subprocess.run(
            [sys.executable, "-m", "kafkalab", "serve", "--help"],
            capture_output=True,
            env={**os.environ, "PYTHONIOENCODING": code_page},
            check=False,
            timeout=60,
        )
        assert done.returncode == 0, done.stderr
        assert "--advertised-host" in done.stdout.decode(code_page)
