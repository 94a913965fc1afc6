"""Tests that ``kafkalab format`` produces the same output and files as ``kafka-storage format``, and that an Apache node starts from those
files.
"""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from typer.testing import CliRunner

from kafkalab.cli.main import commands
from kafkalab.engine.log.disk.storage import FileStorage
from kafkalab.engine.metadata.bootstrap import read_bootstrap_file
from tests.support.apache.apache_kafka import CLUSTER_ID
from tests.support.apache.apache_nodes import ApacheNode, ApacheProcess
from tests.support.apache.apache_tools import Tools
from tests.support.ports import free_port
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(240),
]

STATIC = "controller.quorum.voters=7@127.0.0.1:9093"
DYNAMIC = "controller.quorum.bootstrap.servers=127.0.0.1:9093"
TWO = "7@127.0.0.1:9093:JEXY6aqzQY-32P5TStzaFg,8@localhost:9094:MvDxzVmcRsaTz33bUuRU6A"
FORMATS = [
    (STATIC, ()),
    (DYNAMIC, ("--standalone",)),
    (DYNAMIC, ("--initial-controllers", TWO)),
    (DYNAMIC, ("--no-initial-controllers",)),
    (DYNAMIC, ("-s", "-r", "4.0")),
    (DYNAMIC, ("-s", "-r", "3.9", "-f", "kraft.version=1")),
    (DYNAMIC, ("-s", "-f", "group.version=0", "-f", "eligible.leader.replicas.version=0")),
    (STATIC, ("-r", "3.5-IV2")),
    (DYNAMIC, ("-s", "-g")),
]
REFUSED = [
    (DYNAMIC, ()),
    (STATIC, ("--standalone",)),
    (STATIC, ("--initial-controllers", TWO)),
    (DYNAMIC, ("-s", "-N")),
    (DYNAMIC, ("-s", "-f", "no.such.version=1")),
    (DYNAMIC, ("-s", "-f", "group.version=9")),
    (DYNAMIC, ("-s", "-f", "kraft.version=0")),
    (STATIC, ("-f", "kraft.version=1")),
    (DYNAMIC, ("-s", "-r", "9.9")),
    (DYNAMIC, ("-s", "-r", "4.0", "-f", "metadata.version=30")),
    (DYNAMIC, ("--initial-controllers", "7@nowhere")),
]


@pytest.fixture(scope="module")
def tools() -> Iterator[Tools]:
    with Tools() as tools:
        yield tools


def settings(folder: Path, quorum: str, port: int = 9093) -> Path:
    folder.mkdir(exist_ok=True)
    file = folder / "server.properties"
    shown = f"CONTROLLER://127.0.0.1:{port}"
    file.write_text(
        f"process.roles=controller\nnode.id=7\nlog.dirs={folder}/a,{folder}/b\ncontroller.listener.names=CONTROLLER\n"
        f"listeners={shown}\nadvertised.listeners={shown}\n{quorum}\n",
        encoding="utf-8",
    )
    return file


def at_both(tools: Tools, root: Path, quorum: str, *arguments: str) -> tuple[tuple[int, str], tuple[int, str]]:
    """Run Kafka's tool and ours in separate directories, and return the exit status and output of each."""
    file = settings(root / "theirs", quorum)
    said = tools.run("storage", "format", "-t", CLUSTER_ID, "-c", str(file), *arguments)
    theirs = said.code, likened(said.everything, root / "theirs")
    file = settings(root / "ours", quorum)
    result = CliRunner().invoke(commands, ["format", "-t", CLUSTER_ID, "-c", str(file), *arguments])
    return theirs, (result.exit_code, likened(result.stdout + result.stderr, root / "ours"))


def likened(text: str, folder: Path) -> str:
    text = "\n".join(line for line in text.replace(str(folder), "<folder>").splitlines() if not line.startswith("\tat "))
    # Kafka's tool prints the exception class for unexpected errors.
    text = text.replace("java.lang.IllegalArgumentException: ", "")
    # Directory ids are random.
    text = re.sub(r"(?<![\w-])[A-Za-z0-9_-]{22}(?![\w-])", "<id>", text)
    # Kafka's tool prints the usage before the error, and prints sets in arbitrary order.
    text = re.sub(r"usage: .*?(?=kafka-storage: error:|$)", "", text, flags=re.DOTALL).replace("kafka-storage: error: ", "")
    text = re.sub(r"not\s+allowed\s+with", "not allowed with", text)
    text = re.sub(r"<folder>/[ab] is already", "<one> is already", text)
    # Kafka lists directories in hash order, whereas KafkaLab uses the configured order.
    return "\n".join(sorted(" ".join(line.split()) for line in text.splitlines() if line))


def files_of(tools: Tools, folder: Path) -> dict[str, str]:
    """Return the contents of a node's directories, with records decoded."""
    found = {}
    for path in sorted(path for name in ("a", "b") for path in (folder / name).rglob("*") if path.is_file()):
        name = str(path.relative_to(folder))
        if path.suffix == ".checkpoint":
            said = tools.succeed("dump-log", "--cluster-metadata-decoder", "--skip-record-metadata", "--files", str(path))
            found[name] = "\n".join(re.findall(r"^\| (.*)$", likened_lines(said), re.MULTILINE))
        else:
            # Skip the date in the properties file header.
            found[name] = likened_lines(
                "\n".join(sorted(line for line in path.read_text(encoding="utf-8").splitlines() if not line.startswith("#")))
            )
    return found


def likened_lines(text: str) -> str:
    text = re.sub(r"(?<![\w-])[A-Za-z0-9_-]{22}(?![\w-])", "<id>", text)
    return re.sub(r"\d{13}", "<time>", text)


@pytest.mark.parametrize(("quorum", "arguments"), FORMATS)
def test_storage_format_matches_apache_kafka(tools: Tools, tmp_path: Path, quorum: str, arguments: tuple[str, ...]) -> None:
    theirs, ours = at_both(tools, tmp_path, quorum, *arguments)
    assert ours == theirs
    assert ours[0] == 0
    if "-r" in arguments:
        # When formatting for an earlier release, KafkaLab's tool writes the files that the release expects.
        assert read_bootstrap_file(FileStorage(), tmp_path / "ours/a") == read_bootstrap_file(FileStorage(), tmp_path / "theirs/a")
    else:
        assert files_of(tools, tmp_path / "ours") == files_of(tools, tmp_path / "theirs")
    # Formatting again is rejected, or skipped on request.
    theirs, ours = at_both(tools, tmp_path, quorum, *arguments)
    assert ours == theirs


@pytest.mark.parametrize(("quorum", "arguments"), REFUSED)
def test_storage_format_errors_match_apache_kafka(tools: Tools, tmp_path: Path, quorum: str, arguments: tuple[str, ...]) -> None:
    theirs, ours = at_both(tools, tmp_path, quorum, *arguments)
    assert ours == theirs
    assert ours[0] == 1


@pytest.mark.parametrize("release", ["4.2-IV1", "4.4-IV1"])
def test_an_apache_controller_starts_on_a_kafkalab_directory(tools: Tools, tmp_path: Path, release: str) -> None:
    address = "127.0.0.1", free_port()
    asked = f"controller.quorum.bootstrap.servers={address[0]}:{address[1]}"
    node = ApacheNode(7, "controller", {}, {"controller.quorum.bootstrap.servers": f"{address[0]}:{address[1]}"}, address[1])
    process = ApacheProcess(tmp_path, CLUSTER_ID, [node])
    file = settings(tmp_path / "ours", asked, address[1])
    file.write_text(file.read_text(encoding="utf-8") + f"log.dirs={process.log_dir(7)}\n", encoding="utf-8")
    flags = ["--standalone", "-r", release, "-S", "SCRAM-SHA-256=[name=alice,password=secret,iterations=4096]"]
    result = CliRunner().invoke(commands, ["format", "-t", CLUSTER_ID, "-c", str(file), *flags])
    assert result.exit_code == 0, result.output
    with process:
        process.wait_ready()
        words = ("--bootstrap-controller", f"{address[0]}:{address[1]}")

        def led() -> str | None:
            said = tools.run("metadata-quorum", *words, "describe", "--status").out
            return said if "LeaderId:" in said and "<id>" in likened_lines(said) else None

        assert '"id": 7, "directoryId"' in wait_for(led, "their controller leads the quorum that we formatted")
        features = tools.succeed("features", *words, "describe")
        assert re.search(rf"metadata.version.*FinalizedVersionLevel: {release}", features), features
        assert re.search(r"kraft.version.*FinalizedVersionLevel: 1", features), features
        assert not process.errors()
