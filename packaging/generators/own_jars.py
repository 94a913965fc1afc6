"""Compiles the classes in ``resources/java``: ``python packaging/generators/own_jars.py``. Requires a JDK and Kafka's jars.

Each compiled jar is checked in because users may have a Java runtime without a compiler. The jar includes its own source code, so that a
test can detect when the jar is out of date.
"""

import io
import os
import subprocess
import tempfile
from pathlib import Path
from zipfile import ZipFile, ZipInfo

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cluster.java.guard import GUARD_CLASS, guard_jar
from kafkalab.cluster.java.jars import class_path
from kafkalab.cluster.java.runtime import VERSION_MIN
from kafkalab.cluster.java.streams_demos import demo_jar


def build(target: Path, kind: JavaKind, services: dict[str, str]) -> None:
    """Compile the sources in the directory of ``target``."""
    sources = sorted(target.parent.glob("*.java"))
    jars = os.pathsep.join(map(str, class_path(kind)))
    # The jar is built in memory, so that a failure leaves the checked-in jar unchanged.
    built = io.BytesIO()
    with tempfile.TemporaryDirectory() as directory:
        subprocess.run(["javac", "--release", str(VERSION_MIN), "-proc:none", "-cp", jars, "-d", directory, *sources], check=True)
        with ZipFile(built, "w") as jar:
            # ZipInfo has a fixed default timestamp, which makes the jar reproducible.
            for source in sources:
                compiled = f"kafkalab/{source.stem}.class"
                jar.writestr(ZipInfo(compiled), Path(directory, compiled).read_bytes())
                jar.writestr(ZipInfo(source.name), source.read_text(encoding="utf-8"))
            for interface, implementation in services.items():
                jar.writestr(ZipInfo(f"META-INF/services/{interface}"), implementation)
    target.write_bytes(built.getvalue())


def main() -> None:
    build(guard_jar(), JavaKind.CONNECT, {"org.apache.kafka.connect.rest.ConnectRestExtension": GUARD_CLASS})
    build(demo_jar(), JavaKind.WORD_COUNT, {})


if __name__ == "__main__":
    main()
