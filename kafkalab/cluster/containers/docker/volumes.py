"""Finds the data of the Kafka containers that a saved override would replace, so that none of it is deleted."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from kafkalab.cluster.containers.compose.project import Project, Service
from kafkalab.cluster.containers.compose.relays import Relay
from kafkalab.cluster.containers.docker.docker_cli import Container, DockerError, data_outside_volumes, list_containers
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.common.texts import translatable

_IMAGE_VOLUMES: Final = (
    ("cp-zookeeper", ("/var/lib/zookeeper/data", "/var/lib/zookeeper/log")),
    ("debezium/zookeeper", ("/zookeeper/data", "/zookeeper/txns")),
    ("debezium/kafka", ("/kafka/data",)),
    ("wurstmeister/zookeeper:3.4.6", ("/opt/zookeeper-3.4.6/data",)),
    ("wurstmeister/zookeeper", ("/opt/zookeeper-3.4.13/data",)),
    ("wurstmeister/kafka", ("/kafka",)),
    ("bitnami", ()),
    ("zookeeper", ("/data", "/datalog")),
    ("redpanda", ("/var/lib/redpanda/data",)),
    ("registry", ()),
    ("", ("/var/lib/kafka/data",)),
)
"""Where images declare volumes for their data, by a part of the image's name. The first match counts. Bitnami's declare none."""


class ReplacedData(NamedTuple):
    """What the containers of the replaced services store."""

    volumes: dict[str, list[str]]
    """The paths at which each service may have a volume."""
    at_risk: list[str]
    """A sentence for each data directory that is in no volume."""


def find_replaced_data(options: ProjectOptions, project: Project, relays: Sequence[Relay]) -> ReplacedData:
    """Ask Docker about the existing containers. A saved override is also used later, elsewhere or with Podman, so the volumes that the
    Compose file and the well-known images declare always count.
    """
    names = {relay.service for relay in relays}
    volumes = {service.name: _declared_volumes(service) for service in project.services if service.name in names}
    try:
        containers = [container for container in list_containers(options) if container.service in names]
    except DockerError:
        containers = []
    for container in containers:
        volumes[container.service].update(container.volume_paths)
    originals = [container for container in containers if not container.is_relay]
    return ReplacedData({name: sorted(paths) for name, paths in volumes.items()}, describe_data_at_risk(originals))


def describe_data_at_risk(containers: Sequence[Container]) -> list[str]:
    """Describe the data that replacing these containers would delete."""
    text = translatable("The container of {service} keeps its data in {path}, which is not a volume. Replacing it deletes that data.")
    return [text.format(service=container.service, path=path) for container in containers for path in data_outside_volumes(container)]


def _declared_volumes(service: Service) -> set[str]:
    of_image = next(paths for part, paths in _IMAGE_VOLUMES if part in service.image)
    return {*of_image, *service.anonymous_volumes}
