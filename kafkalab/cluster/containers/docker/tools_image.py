"""Describes the relay image that has KafkaLab's Kafka tools, for ``docker exec kafka kafka-topics …``.

It is built from the running installation, because an installer has no source directory for ``packaging/image/Dockerfile``.
"""

import hashlib
import shutil
from collections.abc import Iterator
from contextlib import suppress
from importlib.resources import files
from pathlib import Path
from typing import Any, Final, Literal

from kafkalab.cluster.containers.docker.docker_cli import DockerError, query, query_json
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.version import __version__

TOOLS_IMAGE: Final = f"kafkalab-relay:{__version__}"
REQUIREMENTS: Final = (
    "kio>=0.7.1,<0.8",
    "crc32c>=2.7.1.post0,<3",
    "cramjam>=2.14,<3",
    "google-re2>=1.1.20251105,<2",
    "xxhash>=3.4.2,<5",
    "msgspec>=0.21,<1",
    "lark>=1.2,<2",
    "jmespath>=1.0,<2",
    "typer>=0.37.1,<0.38",
    "rich>=13.0,<16",
    "platformdirs>=3.10,<5",
    "psutil>=5.9.4,<8",
    "truststore>=0.9,<1",
    "cryptography>=45",
    "joserfc>=1.4,<2",
    "regex>=2025.7.29",
    "confluent-kafka>=2.16,<3",
)
"""What the tools need of ``kafkalab-headless[secure,tools]``. A test compares the two."""
_DOCKERFILE: Final = """\
FROM python:3.15-slim
COPY requirements.txt /opt/kafkalab/
RUN pip install --no-cache-dir --retries 1 --only-binary :all: --requirement /opt/kafkalab/requirements.txt
COPY kafkalab /opt/kafkalab/kafkalab
ENV PYTHONPATH=/opt/kafkalab
# The tools are where the images of Apache, Confluent, Bitnami and Debezium have them.
RUN python -m kafkalab launchers /opt/kafka/bin \\
    && mkdir -p /opt/bitnami/kafka /kafka \\
    && ln -s /opt/kafka/bin/* /usr/bin \\
    && ln -s /opt/kafka/bin /opt/bitnami/kafka \\
    && ln -s /opt/kafka/bin /kafka
WORKDIR /opt/kafka
"""
_ONLY_FOR_APP: Final = ("resources", "ui")
_SOURCE_LABEL: Final = "kafkalab.tools"
"""Holds a digest of what the image was built from. The version does not tell, because it stays the same when a clone is updated."""


def tools_image_state() -> Literal["missing", "outdated", "current"]:
    try:
        details = query("image", "inspect", TOOLS_IMAGE)
    except DockerError:
        return "missing"
    return "current" if source_digest() in details else "outdated"


def source_digest() -> str:
    """Return a digest of everything in the build context."""
    digest = hashlib.sha256("\n".join([_DOCKERFILE, *REQUIREMENTS]).encode())
    for name, path in _package_files():
        digest.update(name.encode() + b"\0" + hashlib.sha256(path.read_bytes()).digest())
    return digest.hexdigest()


def build_arguments(directory: Path) -> list[str]:
    """Return the arguments for ``docker`` that build the image from its context."""
    return ["build", "--tag", TOOLS_IMAGE, "--label", f"{_SOURCE_LABEL}={source_digest()}", str(directory)]


def remove_replaced_images() -> None:
    """Remove the tools images that have lost their tag to a newer build, unless a container uses them."""
    with suppress(DockerError):
        query("image", "prune", "--force", "--filter", f"label={_SOURCE_LABEL}")


def _package_files() -> Iterator[tuple[str, Path]]:
    """Yield the files that the tools need, each after its name in the package."""
    package = Path(str(files("kafkalab")))
    for path in sorted(package.rglob("*")):
        name = path.relative_to(package)
        if name.parts[0] not in _ONLY_FOR_APP and "__pycache__" not in name.parts and path.is_file():
            yield name.as_posix(), path


def write_build_context(directory: Path) -> None:
    """Fill an empty directory for ``docker build``."""
    for name, path in _package_files():
        target = directory / "kafkalab" / name
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(path, target)
    (directory / "requirements.txt").write_text("\n".join(REQUIREMENTS), encoding="utf-8")
    (directory / "Dockerfile").write_text(_DOCKERFILE, encoding="utf-8")


def bind_mounts(options: ProjectOptions, services: list[str]) -> dict[str, list[dict[str, Any]]]:
    """Return each service's mounts of existing files and directories. Commands find their scripts, data and client configs there."""
    definitions = query_json("compose", *options.arguments(), "config", "--format", "json", *services)["services"]
    return {name: list(filter(_is_project_file, (definitions.get(name) or {}).get("volumes", ()))) for name in services}


def _is_project_file(mount: dict[str, Any]) -> bool:
    """This leaves out Docker's socket, and the directories that the engine would create."""
    return mount["type"] == "bind" and (Path(mount["source"]).is_file() or Path(mount["source"]).is_dir())
