"""Relates findings to instances. A finding is kept by application and client id, which several services can share."""

from collections.abc import Callable, Collection
from typing import Final

from kafkalab.analysis.applications.state import Application, Instance
from kafkalab.analysis.telemetry.findings import Finding, RequestId

INSTANCES_MAX: Final = 16


def likely_instances(application: Application, client_id: str, group: str, topic: str, requests: Collection[RequestId]) -> tuple[str, ...]:
    """Return the ids of the instances that fit a finding best."""
    clues: tuple[Callable[[Instance], bool], ...] = (
        lambda instance: client_id in instance.clients,
        lambda instance: group in instance.groups,
        lambda instance: any(_has_sent(instance, request) for request in requests),
        lambda instance: topic in instance.written_topics,
        lambda instance: topic in instance.requested_topics,
    )
    instances = application.instances
    for fits in clues:
        if len(instances) > 1:
            instances = list(filter(fits, instances)) or instances
    return tuple(dict.fromkeys(instance.id for instance in instances[-INSTANCES_MAX:]))


def service_instances(application: Application, finding: Finding) -> list[Instance]:
    """Return all instances of the services that a finding is about."""
    services = {each.service for each in application.instances if each.id in finding.instances or finding.group in each.groups}
    return [instance for instance in application.instances if not services or instance.service in services]


def is_same_start(application: Application | None, finding: Finding) -> bool:
    """Whether an instance that was running when a finding was last reported is still alive."""
    instances = () if application is None else service_instances(application, finding)
    return any(each.is_alive and each.started_ms <= finding.last_ms for each in instances)


def _has_sent(instance: Instance, request: RequestId) -> bool:
    return request[:3] in instance.connections or any(client.last_request == request for client in instance.clients.values())
