"""Tests that the JVM adds no warnings to the logs of the programs that KafkaLab starts, on each Java runtime on the PATH."""

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cluster.java.runtime import find_java
from kafkalab.learn.exercises.runtimes import invocation_of
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.apache.connect_jars import provide_jars

pytestmark = [pytest.mark.oracle, pytest.mark.needs_java]

JAVAS = sorted({Path(path).resolve() for folder in os.get_exec_path() if (path := shutil.which("java", path=folder))})
LOG_ENTRY = re.compile(r"\d\d:\d\d:\d\d\.\d{3} [A-Z]+ ")
# A client first pushes its metrics at a random time. This program does the same work at once, and loads a codec's native library.
PROBE = """
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;

class Probe {
    public static void main(String[] arguments) throws Exception {
        byte[] metrics = MetricsData.getDefaultInstance().toByteArray();
        com.github.luben.zstd.Zstd.compress(metrics);
        System.out.println("done");
    }
}
"""


@pytest.fixture(autouse=True, params=JAVAS, ids=lambda path: path.parents[1].name)
def _each_java(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("JAVA_HOME", str(request.param.parents[1]))


def output_of_probe(command: list[str], directory: Path, **variables: str) -> str:
    (directory / "Probe.java").write_text(PROBE, encoding="utf-8")
    done = subprocess.run(command, cwd=directory, env=os.environ | variables, capture_output=True, text=True, check=False)
    return done.stderr + done.stdout


@pytest.mark.parametrize("kind", JavaKind)
def test_unsafe_memory_and_native_libraries_cause_no_warning(tmp_path: Path, kind: JavaKind) -> None:
    command = find_java().command(provide_jars(kind), "Probe.java", [], tmp_path)
    assert output_of_probe(command, tmp_path) == "done\n"


def test_they_cause_none_in_an_exercise(tmp_path: Path) -> None:
    provide_jars(JavaKind.WORD_COUNT)
    invocation = invocation_of(["java", "Probe.java"], tmp_path)
    assert output_of_probe(list(invocation.command), tmp_path, **invocation.variables) == "done\n"


def test_the_logs_of_connect_and_streams_start_with_their_own_entries(tmp_path: Path) -> None:
    for kind in JavaKind:
        provide_jars(kind)
    with Lab(brokers=1, controllers=1, config=TEST_SETTINGS) as lab:
        lab.start_connect(port=0, plugins=str(tmp_path))
        lab.start_word_count()
        connect_log, streams_log = map(lab.java_log, lab.java_programs)

    assert LOG_ENTRY.match(connect_log[0])
    assert LOG_ENTRY.match(streams_log[0])
    assert [line for line in connect_log + streams_log if line.startswith(("WARNING:", "SLF4J"))] == []
