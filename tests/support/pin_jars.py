"""Has Maven resolve the jars of Connect and of the word count, and writes them with their checksums to ``resources/java``.

python -m tests.support.pin_jars 4.3.1
"""

from __future__ import annotations

import hashlib
import os
import subprocess
import sys
import tempfile
from pathlib import Path

LOGGER = "org.slf4j:slf4j-simple:1.7.36"
ARTIFACTS = {"connect": ("connect-runtime", "connect-json", "connect-file", "connect-mirror"), "word-count": ("kafka-streams-examples",)}
NEWER = {"word-count": ("org.apache.kafka:kafka-streams:4.4.0", "org.apache.kafka:kafka-clients:4.4.0")}
"""Streams sends the description of its topology since 4.4, whose examples are not in Maven Central."""
REPOSITORY = Path.home() / ".m2" / "repository"


def resolve(coordinates: list[str]) -> list[Path]:
    one = "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>"
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "pom.xml").write_text(
            "<project><modelVersion>4.0.0</modelVersion><groupId>kafkalab</groupId><artifactId>jars</artifactId><version>1</version>"
            f"<dependencies>{''.join(one.format(*name.split(':')) for name in coordinates)}</dependencies></project>"
        )
        goal = ["dependency:build-classpath", "-DincludeScope=runtime", "-Dmdep.outputFile=jars.txt"]
        subprocess.run(["mvn", "-q", "-B", "--strict-checksums", *goal], cwd=folder, check=True)
        return [Path(path) for path in Path(folder, "jars.txt").read_text().split(os.pathsep)]


def line_of(jar: Path) -> str:
    *group, artifact, version, _ = jar.relative_to(REPOSITORY).parts
    assert jar.name == f"{artifact}-{version}.jar", "the list has no column for a classifier"
    return f"{'.'.join(group)}:{artifact}:{version} {jar.stat().st_size} {hashlib.sha256(jar.read_bytes()).hexdigest()}\n"


def main(version: str) -> None:
    for name, artifacts in ARTIFACTS.items():
        jars = resolve([*NEWER.get(name, ()), *(f"org.apache.kafka:{artifact}:{version}" for artifact in artifacts), LOGGER])
        head = f"# Coordinates, bytes and SHA-256. Written by: python -m tests.support.pin_jars {version}\n"
        (Path(__file__).parents[2] / "resources" / "java" / f"{name}.txt").write_text(head + "".join(map(line_of, jars)))


if __name__ == "__main__":
    main(sys.argv[1])
