"""Finds the Kafka Streams applications that share their processes with other clients.

A process without a given name is listed twice: under its ``application.id``, and under its own name for its other clients.
"""

from collections import defaultdict
from collections.abc import Container, Iterable

from kafkalab.engine.telemetry.frameworks import connector_of
from kafkalab.ui.model.core.applications import Application


def streams_hosts(applications: Iterable[Application], application_ids: Container[str]) -> dict[str, Application]:
    """Map the name of each such Streams application to the application that has the other clients."""
    by_processes: defaultdict[frozenset[str], list[Application]] = defaultdict(list)
    for application in applications:
        processes = _processes_of(application)
        if processes and not any(map(connector_of, application.client_ids)):
            by_processes[processes].append(application)
    hosts: dict[str, Application] = {}
    for sharing in by_processes.values():
        others = [application for application in sharing if application.name not in application_ids]
        if len(others) == 1:
            hosts |= {application.name: others[0] for application in sharing if application is not others[0]}
    return hosts


def _processes_of(application: Application) -> frozenset[str]:
    instances = () if application.summary is None else application.summary.present_instances
    return frozenset(instance.id for instance in instances if instance.known_by == "process")
