"""Tests for installing both distributions into fresh environments. Skipped if no package registry is reachable."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
HEADLESS = ROOT / "packaging" / "headless"
HEADLESS_SIZE_MAX_BYTES = 81_000_000
INSTALL_TIMEOUT_S = 600
OLDEST_PYTHON = "3.14"
"""The lower bounds of the dependencies have no wheels for later versions."""
LOWEST = ("--resolution", "lowest-direct")
COMMON_PINS = ("fastapi==0.115.0", "psutil==5.9.8", "msgspec==0.21.0", "protobuf==6.31.1")
TEST_TOOLS = (
    *("pytest", "pytest-asyncio", "pytest-timeout", "pytest-xdist", "syrupy", "hypothesis", "trustme", "fastavro", "kafka-python"),
    *("msgpack", "numpy"),
    # The schemaregistry extra of confluent-kafka would upgrade cryptography.
    *("authlib", "cachetools", "httpx", "requests"),
)
USERS_OF_LIBRARIES = (
    *("lab/control", "registry", "analysis/recording", "records/formats", "records/test_filters.py", "engine/record", "engine/security"),
    *("engine/tls", "engine/server/applications", "cluster/queries", "lab/connect", "cli/test_cli.py"),
)
"""The unit tests of the code that calls the dependencies."""
DIFFER_AT_LOWER_BOUNDS = (
    "test_a_body_in_a_legacy_encoding",  # msgspec words the cause differently.
    "(test_schemas_accepted_by_protoc and 2024)",  # Edition 2024 needs grpcio-tools 1.81.
    "test_the_window_does_not_open",  # The app is not installed.
)
SEARCH = """
from kafkalab import Lab

with Lab(brokers=1) as lab:
    lab.create_topic("orders")
    lab.produce("orders", {"total": 120})
    assert len(lab.wait_for_records("orders", "value.total > 100")) == 1
    assert lab.find_records("orders", "value.total < 0") == []
"""
NO_ANSWER = re.compile(r"Failed to (fetch|download)|error sending request|Request failed|timed out|network was disabled", re.IGNORECASE)

pytestmark = [pytest.mark.thorough, pytest.mark.timeout(3 * INSTALL_TIMEOUT_S)]


def uv(*words: str | Path) -> str:
    try:
        ended = subprocess.run([sys.executable, "-m", "uv", *words], capture_output=True, text=True, timeout=INSTALL_TIMEOUT_S)
    except subprocess.TimeoutExpired:
        pytest.skip("NOT TRIED: the package registry is too slow")
    if ended.returncode and NO_ANSWER.search(ended.stderr):
        pytest.skip(f"NOT TRIED: the package registry does not answer: {ended.stderr.strip()}")
    assert ended.returncode == 0, ended.stderr
    return ended.stdout


class Environment:
    def __init__(self, folder: Path, python: str) -> None:
        self.folder = folder
        self.root = folder / "venv"
        self.scripts = self.root / ("Scripts" if os.name == "nt" else "bin")
        uv("venv", "--python", python, self.root)

    def pip(self, verb: str, *words: str | Path) -> str:
        return uv("pip", verb, "--python", self.root, *words)

    def run(self, program: str, *words: str | Path, status: int = 0) -> str:
        """Run an installed program and return its output."""
        variables = {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "PYTEST", "QT_", "DISPLAY"))}
        ended = subprocess.run(
            [self.scripts / program, *words], cwd=self.folder, env=variables, stdin=subprocess.DEVNULL, capture_output=True, text=True
        )
        assert ended.returncode == status, ended.stdout + ended.stderr
        return ended.stdout + ended.stderr

    def pass_the_example_of_the_manual(self) -> None:
        manual = (ROOT / "resources" / "manual" / "test-with-pytest.md").read_text(encoding="utf-8")
        (self.folder / "test_example.py").write_text(re.findall(r"```python\n(.*?)```", manual, re.DOTALL)[0], encoding="utf-8")
        assert "2 passed" in self.run("pytest", "-q", "test_example.py")

    def create_topic(self, *options: str) -> None:
        """Create a topic with a CLI tool, in a cluster started by ``exec``."""
        login = ("--command-config", "data/kafkalab-security/admin.properties") if options else ()
        create = (self.scripts / "kafkalab", "topics", "--bootstrap-server", "{bootstrap}", *login, "--create", "--topic", "a")
        assert "Created topic a." in self.run("kafkalab", "exec", *options, "--", *create)


@pytest.fixture
def environment(tmp_path: Path) -> Environment:
    if sys.platform != "linux":
        return Environment(tmp_path, OLDEST_PYTHON)  # uv finds or downloads it.
    get_python = ["sh", ROOT / "packaging" / "linux" / "get-python.sh", OLDEST_PYTHON]
    return Environment(tmp_path, subprocess.run(get_python, stdout=subprocess.PIPE, text=True, check=True).stdout.strip())


def test_headless_runs_on_this_python_with_the_newest_dependencies(tmp_path: Path) -> None:
    environment = Environment(tmp_path, sys.executable)
    environment.pip("install", f"{HEADLESS}[fast,tools]", "pytest")
    environment.pass_the_example_of_the_manual()


def test_headless_is_small(environment: Environment) -> None:
    # The lower bounds are fixed releases, so the size changes with KafkaLab and its list of dependencies, not with their releases.
    environment.pip("install", "--compile-bytecode", *LOWEST, "-r", HEADLESS / "pyproject.toml", HEADLESS)
    files = [path for path in environment.root.rglob("*") if path.is_file() and not path.is_symlink()]
    assert sum(path.stat().st_size for path in files) <= HEADLESS_SIZE_MAX_BYTES


def test_headless_names_what_it_lacks(environment: Environment) -> None:
    environment.pip("install", "--compile-bytecode", *LOWEST, "-r", HEADLESS / "pyproject.toml", HEADLESS)
    assert not list(environment.scripts.glob("kafka-*"))
    environment.create_topic()
    environment.run("python", "-c", SEARCH)
    prepare_download = (
        "from kafkalab.cluster.java import download, jars\n"
        "download.fetch_jars([], print)\n"
        "assert jars.pinned_jars('connect') and jars.pinned_jars('word-count')"
    )
    environment.run("python", "-c", prepare_download)
    environment.run("python", "-c", "import truststore, kafkalab.registry.rest, kafkalab.cli.image")
    in_cluster = ("exec", "--quiet", "--topic", "a:1", "--", environment.scripts / "kafkalab")
    topic = ("--topic", "a", "--bootstrap-server", "{bootstrap}")
    environment.run("kafkalab", *in_cluster, "export", "out.json", *topic)
    assert (environment.folder / "out.json").exists()
    (environment.folder / "in.jsonl").write_text('"one"', encoding="utf-8")
    for words, status, remedy in (
        ((), 1, "requires the full KafkaLab package"),
        (("app", "--attach", "localhost:1"), 1, "requires the full KafkaLab package"),
        ((*in_cluster, "import", "in.jsonl", *topic, "--value-format", "messagepack"), 1, "pip install"),
        (("serve", "--compose", "in.jsonl"), 1, "[compose]"),
        (("console-consumer", "--help"), 1, "pip install confluent-kafka"),
        (("exec", "--secure", "--", sys.executable, "-V"), 125, "[secure]"),
    ):
        (sentence,) = environment.run("kafkalab", *words, status=status).splitlines()
        assert remedy in sentence

    environment.pip("install", f"{HEADLESS}[secure]", "pytest", "confluent-kafka>=2.12,<2.13")
    environment.pass_the_example_of_the_manual()
    environment.create_topic("--secure", "--data-dir", "data")
    environment.pip("install", f"{HEADLESS}[compose,schemas]")
    environment.run("python", "-c", "import yaml, avro.compatibility")


def test_headless_installs_beside_common_pins(environment: Environment) -> None:
    environment.pip("install", "--dry-run", f"{HEADLESS}[compose,fast,schemas,secure,tools]", *COMMON_PINS)


def test_headless_passes_the_unit_tests_at_its_lower_bounds(environment: Environment) -> None:
    environment.pip("install", *LOWEST, "--all-extras", "-r", HEADLESS / "pyproject.toml", HEADLESS)
    (pins := environment.folder / "pins.txt").write_text(environment.pip("freeze", "--exclude", "kafkalab-headless"), encoding="utf-8")
    environment.pip("install", "--constraints", pins, *TEST_TOOLS)
    environment.pass_the_example_of_the_manual()
    # This replaces the project's options, which require pytest-qt.
    options = ("-o", "addopts=--import-mode=importlib --snapshot-warn-unused -p no:anyio -p no:cacheprovider")
    warnings = ("-W", "ignore::pytest.PytestConfigWarning", "-W", "ignore::DeprecationWarning")
    selection = ("-m", "not oracle and not thorough", "-k", f"not ({' or '.join(DIFFER_AT_LOWER_BOUNDS)})")
    environment.run("pytest", "-q", *options, *warnings, *selection, *(ROOT / "tests" / "unit" / name for name in USERS_OF_LIBRARIES))


def test_the_lowest_allowed_versions_work_and_either_distribution_can_be_removed(environment: Environment) -> None:
    environment.pip("install", *LOWEST, "-r", ROOT / "pyproject.toml", ROOT, "pytest>=8.3")
    assert "modules were imported" in environment.run("python", ROOT / "packaging" / "import_all.py")
    assert "serve" in environment.run("kafkalab", "--help")
    assert "--brokers" in environment.run("kafkalab", "serve", "--help")
    environment.create_topic("--secure", "--data-dir", "data")

    environment.pip("install", HEADLESS)
    environment.run("python", "-c", "import kafkalab.ui.app")
    environment.pip("uninstall", "kafkalab-headless")
    environment.run("python", "-c", "import kafkalab.ui.app")
    environment.pip("install", HEADLESS)
    environment.pass_the_example_of_the_manual()
    environment.pip("uninstall", "kafkalab")
    environment.pass_the_example_of_the_manual()
