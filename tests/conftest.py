"""Setup for all tests: runs Qt offscreen, and fails tests that leak threads or log unexpected warnings."""

import gc
import logging
import os
import shutil
import sys
import tempfile
from collections.abc import Generator, Iterator
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings

from kafkalab.common.processes.collector import collect_rarely
from kafkalab.engine.protocol.codec import check_keys
from tests.support.apache import apache_kafka
from tests.support.ports import keep_clusters_in_own_ports

os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
if sys.platform == "win32":
    # Offscreen, Qt does not use the fonts of Windows, and warns that its own font directory is missing.
    os.environ.setdefault("QT_QPA_FONTDIR", str(Path(__file__).parents[1] / "resources" / "fonts"))
# The Schemathesis pytest plugin imports Hypothesis, which is hidden from child processes.
os.environ["PYTEST_ADDOPTS"] = os.environ.get("PYTEST_ADDOPTS", "") + " -p no:schemathesis"
# Tests expect English text, including from child processes, regardless of the system locale.
os.environ["LANGUAGE"] = "en"
# Without a terminal, the app would run the developer's shell profile.
os.environ.pop("SHELL", None)
# Make a misspelled message key fail the test. The environment variable is for child processes. The current process may have imported the
# codec already.
os.environ["KAFKALAB_CHECK_MESSAGES"] = "1"
check_keys()
# Disable Hypothesis deadlines, because any test can be slow on a busy machine.
settings.register_profile("untimed", deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("untimed")

pytest_plugins = [
    "tests.support.suites",
    "tests.support.collection_order",
    "tests.support.watchdog",
    "tests.support.other_packages",
    "tests.support.leaks",
    "tests.support.timeouts",
    "tests.support.clusters.shared_state",
]

collect_ignore = ["docker"]

TESTS = Path(__file__).parent
MEMORY = Path("/dev/shm")
MEMORY_FREE_MIN_BYTES = 4 << 30


if "TMPDIR" not in os.environ and MEMORY.is_dir() and shutil.disk_usage(MEMORY).free >= MEMORY_FREE_MIN_BYTES:
    # Keep temporary files in memory: tests sync and replace thousands of files, and none needs to survive a reboot.
    os.environ["TMPDIR"] = tempfile.tempdir = str(MEMORY)


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "needs_java: skipped unless java and mvn are on the PATH")
    config.addinivalue_line("markers", "leaves_sessions: abandons members or transactions of its own in a shared cluster, on purpose")
    config.addinivalue_line("markers", "snapshots: uses the snapshot fixture; added automatically, for make snapshots")
    config.addinivalue_line("markers", "expects_warnings: the test makes the program warn in its log, and looks at it")


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Exclude collected modules and tests from garbage collection. They live for the whole run, and scanning them took a seventh of the
    time.
    """
    gc.disable()
    try:
        return (yield)
    finally:
        collect_rarely()
        gc.enable()


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    missing_programs = apache_kafka.missing()
    for item in items:
        if missing_programs and item.get_closest_marker("needs_java"):
            item.add_marker(pytest.mark.skip(reason=f"needs a JDK and Maven: {missing_programs}"))
        if "snapshot" in item.fixturenames:
            item.add_marker(pytest.mark.snapshots)


def pytest_collection_finish() -> None:
    keep_clusters_in_own_ports()


@pytest.fixture(autouse=True, scope="session")
def _children_start_as_for_users() -> None:
    """Hide Hypothesis from child processes. kio imports it if available, which takes a third of a node's startup time."""
    hidden = str(TESTS / "support" / "not_for_children")
    os.environ["PYTHONPATH"] = os.pathsep.join(filter(None, (hidden, os.environ.get("PYTHONPATH"))))


@pytest.fixture(autouse=True, scope="session")
def _private_directory_of_labs(tmp_path_factory: pytest.TempPathFactory) -> None:
    """Isolate the tests and their child processes from the user's running labs."""
    os.environ["KAFKALAB_LABS"] = str(tmp_path_factory.mktemp("labs"))
    for name in ("KAFKALAB_URL", "KAFKALAB_TOKEN"):
        os.environ.pop(name, None)


@pytest.fixture(autouse=True)
def _no_unexpected_warnings(request: pytest.FixtureRequest, caplog: pytest.LogCaptureFixture) -> Iterator[None]:
    """Fail a test if KafkaLab logs at WARNING or above, unless the test is marked as expecting warnings."""
    yield
    if request.node.get_closest_marker("expects_warnings") is not None:
        return
    records = [record for phase in ("setup", "call") for record in caplog.get_records(phase)]
    said = [record.getMessage() for record in records if record.levelno >= logging.WARNING and record.name.startswith("kafkalab")]
    assert not said, f"unexpected in the log: {said}"
