"""Tests for the launcher directory and shell completion."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest
from typer.testing import CliRunner

from kafkalab.cli.kafka_tools import as_command
from kafkalab.cli.main import commands
from kafkalab.cli.tools.completion import reply, script
from kafkalab.cli.tools.launchers import write_launchers


@pytest.mark.integration
def test_a_launcher_passes_on_arguments_and_exit_status(tmp_path: Path) -> None:
    folder = tmp_path / "카프카 4" / "bin"
    for _ in range(2):
        assert CliRunner().invoke(commands, ["launchers", str(folder)]).exit_code == 0
    launcher = folder / f"kafka-features.{'bat' if os.name == 'nt' else 'sh'}"
    done = subprocess.run([launcher, "no such"], capture_output=True, text=True)
    assert done.returncode == 1 and f"{launcher.name}: error: invalid choice: 'no such'" in done.stderr


def test_the_scripts_of_a_real_kafka_are_not_overwritten(tmp_path: Path) -> None:
    (tmp_path / "kafka-topics.sh").write_text("exec kafka-run-class.sh", encoding="utf-8")
    result = CliRunner().invoke(commands, ["launchers", str(tmp_path)])
    assert result.exit_code == 1 and "Choose another directory" in result.output
    assert [path.read_text(encoding="utf-8") for path in tmp_path.iterdir()] == ["exec kafka-run-class.sh"]


@pytest.mark.integration
@pytest.mark.skipif(os.name == "nt", reason="needs a POSIX shell")
def test_relative_launchers_move_with_their_program(tmp_path: Path) -> None:
    write_launchers(tmp_path / "old" / "bin", program="../kafkalab")
    (program := tmp_path / "old" / "kafkalab").write_text('#!/bin/sh\necho "$@"\n', encoding="utf-8")
    program.chmod(0o755)
    (tmp_path / "link").symlink_to((tmp_path / "old").rename(tmp_path / "new place") / "bin" / "kafka-acls")
    assert subprocess.check_output([tmp_path / "link", "--list"]) == b"kafka-acls --list\n"
    assert subprocess.check_output([tmp_path / "new place" / "bin" / "kafkalab", "ps"]) == b"ps\n"


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("kafkalab top", ["topics"]),
        ("kafkalab serve --brok", ["--brokers"]),
        ("kafkalab topics --if", ["--if-exists", "--if-not-exists"]),
        ("bin/kafka-cluster.sh ", ["api-versions", "cluster-id", "list-endpoints", "unregister", "unregister-controller"]),
        ("kafka-features downgrade --un", ["--unsafe"]),
        ("kafka-configs.sh --entity-type 'b", ["broker-loggers", "brokers"]),
        ("kafka-acls.sh --operation=Re", ["--operation=Read"]),
        ("kafka-topics.sh --command-config ", []),
        ("kafka-topics.sh --topic ", []),
    ],
)
def test_completion_offers(line: str, expected: list[str]) -> None:
    assert [row.split("\t")[0] for row in reply("fish", line, lambda: as_command(commands)).splitlines()] == expected


@pytest.mark.integration
@pytest.mark.skipif(os.name == "nt" or not shutil.which("bash"), reason="needs bash")
def test_bash_completes_through_the_script() -> None:
    ask = 'COMP_LINE="kafka-acls.sh --operation=Alt --list"; COMP_POINT=29; _kafkalab; echo "${COMPREPLY[@]}"'
    assert subprocess.check_output(["bash", "-c", script("bash") + ask]) == b"Alter AlterConfigs\n"
