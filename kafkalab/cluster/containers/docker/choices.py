"""Prepares a Compose project for the app's dialog, which lets the user choose who starts the other services."""

from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from kafkalab.cluster.containers.compose.cluster import host_address, read_compose
from kafkalab.cluster.containers.docker.docker_cli import check_docker, find_relay_host, guess_relay_host
from kafkalab.cluster.containers.docker.override import override_text, relay_target, save_override
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.containers.docker.relay_ports import default_first_port, relay_request
from kafkalab.cluster.containers.docker.up import UpPlan
from kafkalab.cluster.containers.docker.volumes import find_replaced_data
from kafkalab.cluster.options import ClusterOptions
from kafkalab.common.shell_lines import shell_line
from kafkalab.common.texts import translatable


class Prepared(NamedTuple):
    """A cluster that is ready to start, with the sections of its report."""

    options: ClusterOptions
    sections: dict[str, list[str]]
    containers: UpPlan | None = None
    deletes_data: bool = False


def prepare_up(files: list[Path], *, kafka_defaults: bool) -> Prepared:
    """Plan the cluster and ``docker compose up``, without starting either."""
    check_docker()
    options = ProjectOptions(tuple(files)).resolved()
    host = find_relay_host()
    cluster = read_compose(options.files, kafka_defaults=kafka_defaults, relay=relay_request(host, None, has_tools=True))
    plan = UpPlan(options, options.read(), cluster.relays, host, bootstrap=host_address(cluster.options))
    at_risk = plan.data_at_risk()
    return Prepared(cluster.options, _section_for(at_risk) | cluster.report.sections(), plan, deletes_data=bool(at_risk))


def prepare_override(files: list[Path], *, kafka_defaults: bool) -> Prepared:
    """Plan the cluster, and write the override with which the user starts the containers."""
    options = ProjectOptions(tuple(files)).resolved()
    project = options.read()
    warnings: list[str] = []
    host = guess_relay_host(warnings.append)
    cluster = read_compose(options.files, kafka_defaults=kafka_defaults, relay=relay_request(host, default_first_port(project)))
    data = find_replaced_data(options, project, cluster.relays)
    path = save_override(options, override_text(project, cluster.relays, relay_target(host), data.volumes), "manual")
    command = shell_line("docker", "compose", *replace(options, files=(*options.files, path)).arguments(), "up")
    instructions: dict[str, list[str]] = {translatable("Copy this command, and run it when the cluster has started"): [command, *warnings]}
    return Prepared(cluster.options, _section_for(data.at_risk) | instructions | cluster.report.sections(), deletes_data=bool(data.at_risk))


def _section_for(at_risk: list[str]) -> dict[str, list[str]]:
    return {translatable("Data that will be deleted"): at_risk} if at_risk else {}
