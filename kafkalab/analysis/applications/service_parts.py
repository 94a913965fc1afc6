"""Makes a part for each of an application's services, so that it can be judged alone.

Like the :mod:`~kafkalab.analysis.applications.parts` for groups, they are shallow copies. They share the application's instances and
partitions.
"""

from collections import Counter
from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Final

from kafkalab.analysis.applications.measured import FailedSends
from kafkalab.analysis.applications.state import Application, Instance, Reading, Verdict, Writing
from kafkalab.analysis.fetch_groups import NO_GROUP

_OUTCOMES: Final = ("rejected", "in_doubt", "lost", "duplicated", "reordered")
"""The counts that only the ledger has. It does not tell an application's processes apart."""


def service_parts(application: Application) -> list[Application]:
    """Return a part for each service, or the application itself if it is not split."""
    services = dict.fromkeys(instance.service for instance in application.instances if instance.service)
    return [_part(application, service) for service in services] or [application]


def combined_topics(application: Application, part: Application) -> list[str]:
    """Return the topics for which a part has the failed writes of other services too."""
    return [topic for topic, writing in part.writings.items() if writing is not application.writings[topic] and _failures(writing)]


def _part(application: Application, service: str) -> Application:
    instances = [instance for instance in application.instances if instance.service == service]
    clients = [client for instance in instances for client in instance.clients.values()]
    groups = {group for instance in instances for group in instance.groups}
    topics = {topic for instance in instances for topic in instance.written_topics}
    transactional_ids = {client.transactional_id for client in clients}
    forgotten_runs = sum(instance.earlier_runs for instance in instances)
    return replace(
        application,
        service=service,
        instances=instances,
        started_ms=min(instance.started_ms for instance in instances),
        runs=len(instances) + forgotten_runs,
        forgotten_runs=forgotten_runs,
        milestones={milestone for instance in instances for milestone in instance.milestones},
        readings={(reading.group, reading.topic): reading for reading in _readings(application, instances, groups)},
        writings={topic: _writing(application, service, topic) for topic in application.writings if topic in topics},
        failed_sends=FailedSends(
            own=sum(client.failed_sends.own for client in clients),
            during_faults=sum(client.failed_sends.during_faults for client in clients),
        ),
        failure_topics={name: topic for name, topic in application.failure_topics.items() if name in topics},
        retries={origin: retry for origin, retry in application.retries.items() if retry.group in groups},
        assignments={group: assigned for group, assigned in application.assignments.items() if group in groups},
        consumers={key: consumer for key, consumer in application.consumers.items() if consumer.client.instance.service == service},
        causes=tuple(cause for cause in application.causes if _concerns(cause, instances, groups)),
        run_ids=tuple(dict.fromkeys(run_id for each in instances for run_id in (each.run_id, *each.log_run_ids) if run_id)),
        exceptions={key: seen for key, seen in application.exceptions.items() if seen.instance.service == service},
        transactions=sum((instance.transactions for instance in instances), Counter()),
        open_transactions=[name for name in application.open_transactions if name in transactional_ids],
    )


def _concerns(cause: Verdict, instances: Collection[Instance], groups: Collection[str]) -> bool:
    if cause.instances:
        return any(instance.id in cause.instances for instance in instances)
    return not cause.group or cause.group in groups


def _readings(application: Application, instances: Collection[Instance], groups: Collection[str]) -> Iterator[Reading]:
    for reading in application.readings.values():
        if reading.group in groups:
            yield reading
        elif reading.group == NO_GROUP:
            records = sum(source.records for source in reading.sources.values() if source.client.instance in instances)
            if records or any(progress.client.instance in instances for progress in reading.partitions.values()):
                is_shared = len({source.client.instance.service for source in reading.sources.values()}) > 1
                yield replace(reading, records=records) if is_shared else reading


def _writing(application: Application, service: str, topic: str) -> Writing:
    """Return a service's writes. If several services write to the topic, the first by name gets the failed writes of all."""
    total = application.writings[topic]
    writers = [instance for instance in application.instances if topic in instance.written_topics]
    services = {instance.service for instance in writers}
    if len(services) == 1:
        return total
    own = Writing(is_exact=total.is_exact, has_ordinary_records=total.has_ordinary_records)
    for instance in writers:
        if instance.service == service and topic in instance.writings:
            own.add(instance.writings[topic])
    if service == min(services):
        own.counts += _failures(total)
    return own


def _failures(writing: Writing) -> Counter[str]:
    counts = Counter({name: writing.counts[name] for name in _OUTCOMES})
    # The ledger treats every record that was sent with acks=0 as in doubt.
    return counts - Counter(in_doubt=writing.counts["without_acks"])
