"""Tests of the runner where Windows differs most. ``make windows-tests`` runs them under Wine."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

import kafkalab
from kafkalab.common.processes.batch_files import batch_call
from kafkalab.runner.code_pages import decode_legacy
from tests.support.waiting import WAIT_S, wait_for

windows = pytest.mark.skipif(sys.platform != "win32", reason="needs cmd.exe")

CLOSES = """
import signal, time
signal.signal(signal.SIGTERM, signal.default_int_handler)
try:
    print("ready")
    for _ in range(6_000):
        time.sleep(0.1)
finally:
    time.sleep(0.5)
    print("closed")
"""
ARGUMENTS = [
    "jdbc:postgresql://db/shop?user=a&ssl=true",
    "a|b",
    "<in>",
    "two words",
    "",
    "^(x)!",
    '{"a":"b&c"}',
    "C:\\a b\\",
]


def launcher_of(directory, source):
    """Write a program, and a script that starts it as mvn or mvn.cmd would."""
    (directory / "main.py").write_text(source, encoding="utf-8")
    (directory / "launch.cmd").write_text(f'@"{sys.executable}" main.py %*\n', encoding="utf-8")
    (directory / "launch").write_text(f'#!/bin/sh\n"{sys.executable}" main.py "$@"\n', encoding="utf-8")
    (directory / "launch").chmod(0o755)
    return "./launch"


def printed(lab, directory):
    runs = [run for run in lab.runs() if run.directory == str(directory)]
    return [line.text for run in runs for line in lab.output(run.id) if line.stream == "stdout"]


def output_of(lab, background, command, directory, **options):
    run_id = background.start(command, str(directory), {}, **options)
    wait_for(lambda: any(run.id == run_id and run.state == "exited" for run in lab.runs()), "the exit")
    return printed(lab, directory)


def under_run(lab, command, directory, stdout):
    environment = {**os.environ, "KAFKALAB_URL": lab.control_url, "KAFKALAB_TOKEN": lab.control_token}
    command = [sys.executable, "-m", "kafkalab", "run", "--quiet", "--", *command]
    return subprocess.Popen(command, cwd=directory, env=environment, stdin=subprocess.PIPE, stdout=stdout, stderr=subprocess.PIPE)


@pytest.mark.integration
def test_python_prints_any_character(lab, background, tmp_path):
    inherited = {**os.environ, "LC_ALL": "C", "PYTHONUTF8": "0"}
    inherited.pop("PYTHONIOENCODING", None)
    assert output_of(lab, background, [launcher_of(tmp_path, "print('✅ 배송')")], tmp_path, inherited=inherited) == ["✅ 배송"]


@pytest.mark.integration
def test_arguments_pass_through_a_launcher(lab, background, tmp_path):
    launcher = launcher_of(tmp_path, "import json, sys; print(json.dumps(sys.argv[1:]))")
    assert output_of(lab, background, [launcher, *ARGUMENTS], tmp_path) == [json.dumps(ARGUMENTS)]


@pytest.mark.integration
def test_percent_signs_pass_through_a_launcher(lab, background, tmp_path):
    launcher = launcher_of(tmp_path, "import sys; print(*sys.argv[1:])")
    assert output_of(lab, background, [launcher, "%PATH%", "a%20b"], tmp_path) == ["%PATH% a%20b"]


@pytest.mark.integration
def test_a_stop_lets_the_apps_program_close(lab, background, tmp_path):
    run_id = background.start([launcher_of(tmp_path, CLOSES)], str(tmp_path), {})
    wait_for(lambda: "ready" in printed(lab, tmp_path), "the start")
    lab.stop_application(run_id)
    assert "closed" in printed(lab, tmp_path)
    assert [run.kill_reason for run in lab.runs() if run.id == run_id] == [""]


@pytest.mark.integration
def test_a_stop_under_run_reaches_only_the_program(lab, tmp_path):
    with under_run(lab, [launcher_of(tmp_path, CLOSES)], tmp_path, subprocess.PIPE) as process:
        try:
            wait_for(lambda: "ready" in printed(lab, tmp_path), "the start")
            lab.stop_application(lab.runs()[-1].id)
            assert "closed" in printed(lab, tmp_path)
            lab.start_application(lab.runs()[-1].id)
            wait_for(lambda: printed(lab, tmp_path).count("ready") == 2, "the second start")
        finally:
            process.kill()


@pytest.mark.integration
def test_a_redirected_file_is_read_from_its_end(lab, tmp_path):
    with open(tmp_path / "out.log", "wb", buffering=0) as file:
        file.write(b"earlier\n")
        with under_run(lab, [sys.executable, "-c", "print('new')"], tmp_path, file) as process:
            process.communicate(timeout=WAIT_S)
    assert (tmp_path / "out.log").read_bytes().split() == [b"earlier", b"new"]
    assert printed(lab, tmp_path) == ["new"]


@pytest.mark.integration
def test_the_hook_runs_from_a_temporary_copy(lab, background, tmp_path):
    launcher = launcher_of(tmp_path, "import sys; print(sys.modules['_kafkalab_hook'].__file__)")
    (path,) = map(Path, output_of(lab, background, [launcher], tmp_path, has_python_hook=True))
    assert not path.is_relative_to(Path(kafkalab.__file__).parent)
    background.close()
    assert not path.exists()


@pytest.mark.integration
@windows
def test_the_output_of_cmd_is_decoded(lab, background, tmp_path):
    assert output_of(lab, background, ["cmd", "/d", "/c", "echo", "ausgeführt"], tmp_path) == ["ausgeführt"]


@pytest.mark.parametrize("used", [0, 1])
@pytest.mark.parametrize(
    ("text", "encodings"),
    [
        ("Die Datei ist ungültig oder beschädigt.", ("cp1252", "cp850")),
        ("Le chemin d'accès spécifié est introuvable.", ("cp1252", "cp850")),
        ("Не удается найти указанный файл.", ("cp1251", "cp866")),
    ],
)
def test_the_code_page_of_a_line_is_recognized(text, encodings, used):
    assert decode_legacy(text.encode(encodings[used]), encodings) == text


def test_a_batch_file_gets_no_line_break():
    with pytest.raises(OSError, match="line break"):
        batch_call(["mvn.cmd", "a\ndel b"], {})
