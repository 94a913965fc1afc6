"""Tests the run of a release's tests, in a small repository whose code has changed since its only commit."""

import shutil
import subprocess

import pytest

from tests.released.running import MissingCommit, Release, run_tests

pytestmark = [pytest.mark.integration, pytest.mark.skipif(shutil.which("git") is None, reason="needs git")]

RELEASED_TESTS = """
import pytest
import kafkalab

def test_kept():
    assert kafkalab.KEPT == 1

@pytest.mark.parametrize("number", [1, 2])
def test_changed(number):
    assert kafkalab.CHANGED == 1
"""


@pytest.fixture
def run(tmp_path, monkeypatch):
    """Return a function that runs the commit's tests, given the names of those that are expected to fail."""
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    (tmp_path / "kafkalab").mkdir()
    code = tmp_path / "kafkalab" / "__init__.py"
    code.write_text("KEPT = 1\nCHANGED = 1\n", encoding="utf-8")
    (tmp_path / "pytest.ini").write_text("[pytest]\n", encoding="utf-8")
    (tmp_path / "test_api.py").write_text(RELEASED_TESTS, encoding="utf-8")
    git = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
    for words in (["init"], ["add", "."], ["commit", "-m", "Release"]):
        subprocess.run([*git, *words], cwd=tmp_path, check=True, capture_output=True)
    code.write_text("KEPT = 1\nCHANGED = 2\n", encoding="utf-8")
    (tmp_path / "test_api.py").unlink()

    def run(*names, not_run=(), commit="HEAD", replacements=(), moved=()):
        differences = {f"test_api.py::{name}": "On purpose." for name in names}
        hanging = {f"test_api.py::{name}": "It would hang." for name in not_run}
        return run_tests(
            Release(commit, ["test_api.py"], differences, hanging, {"test_api.py": dict(replacements)}, dict(moved)),
            ["-ra"],
            repository=tmp_path,
        )

    return run


@pytest.mark.parametrize(
    ("differences", "status"),
    [
        pytest.param([], pytest.ExitCode.TESTS_FAILED, id="a break"),
        pytest.param(["test_changed"], pytest.ExitCode.OK, id="a listed difference"),
        pytest.param(["test_changed[1]"], pytest.ExitCode.TESTS_FAILED, id="another parameter"),
        pytest.param(["test_changed", "test_kept"], pytest.ExitCode.TESTS_FAILED, id="a listed test that passes"),
        pytest.param(["test_changed", "test_missing"], pytest.ExitCode.USAGE_ERROR, id="a listed test that does not exist"),
    ],
)
def test_exactly_the_listed_tests_must_fail(run, differences, status):
    assert run(*differences) == status


def test_a_test_that_is_not_run_is_reported_with_its_reason(run, capfd):
    assert run("test_changed", not_run=["test_kept"]) == pytest.ExitCode.OK
    assert "It would hang." in capfd.readouterr().out


def test_a_text_is_replaced_before_the_tests_run(run):
    assert run(replacements={"CHANGED == 1": "CHANGED == 2"}) == pytest.ExitCode.OK


def test_a_moved_name_is_followed(run):
    assert run(moved={"kafkalab.CHANGED": "kafkalab.KEPT", "kafkalab.KEP": "kafkalab.ABSENT"}) == pytest.ExitCode.OK


def test_a_text_to_replace_must_exist(run):
    with pytest.raises(ValueError, match="ABSENT"):
        run(replacements={"ABSENT": ""})


def test_a_missing_commit_is_an_error(run):
    with pytest.raises(MissingCommit):
        run(commit="0123456789")
