"""Resolves jars with Maven."""

import os
import subprocess
import tempfile
from pathlib import Path

ARTIFACTS = {"connect": ("connect-runtime", "connect-json", "connect-file", "connect-mirror"), "word-count": ("kafka-streams-examples",)}
REPOSITORY = Path.home() / ".m2" / "repository"


def resolve(coordinates: list[str]) -> list[Path]:
    template = "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>"
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "pom.xml").write_text(
            "<project><modelVersion>4.0.0</modelVersion><groupId>kafkalab</groupId><artifactId>jars</artifactId><version>1</version>"
            f"<dependencies>{''.join(template.format(*name.split(':')) for name in coordinates)}</dependencies></project>",
            encoding="utf-8",
        )
        goal = ["dependency:build-classpath", "-DincludeScope=runtime", "-Dmdep.outputFile=jars.txt"]
        subprocess.run(["mvn", "-q", "-B", "--strict-checksums", *goal], cwd=folder, check=True)
        return [Path(path) for path in Path(folder, "jars.txt").read_text(encoding="utf-8").split(os.pathsep)]
