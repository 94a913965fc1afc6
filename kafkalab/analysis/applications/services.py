"""Decides which processes of one program are separate services, as ``manage.py billing`` and ``manage.py shipping`` are.

Processes that share a group are always one service. The rest is decided by their runs, and by whether they ran side by side.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Sequence
from itertools import combinations, count
from typing import Final

from kafkalab.analysis.applications.state import Application, Instance
from kafkalab.analysis.applications.tool_names import is_tool_name
from kafkalab.engine.telemetry.identity import NameParts, application_labels

JOINS_WITHIN_MS: Final = 10_000
"""How long after its first connection a process may still be starting its consumer."""
WITHOUT_GROUP: Final = "no-group"
"""The name of a service that has used neither a group nor a topic."""
_TEST_RUNNERS: Final = frozenset({"pytest", "jest", "vitest", "JUnit", "Gradle", "Maven"})
_GENERATED_PART: Final = re.compile(r"(?<![a-z])(?=[0-9a-f-]*\d)[0-9a-f][0-9a-f-]{7,}|\d{4,}")
_NUMBER: Final = re.compile(r" #\d+$")

_Service = list[Instance]


def assign_services(application: Application, now_ms: float) -> None:
    """Set ``Instance.service``. It is empty in an application that is only one service."""
    services = _services(application.instances, now_ms) if _may_be_split(application) else []
    named = _named(services) if len(services) > 1 else {"": application.instances}
    for name, instances in named.items():
        for instance in instances:
            instance.service = name


def _may_be_split(application: Application) -> bool:
    instances = application.instances
    if len(instances) < 2 or any(each.is_audited or (each.pid is None and each.has_connected) for each in instances):
        return False
    if not any(instance.run_id for instance in instances):
        return False
    if any(instance.command for instance in instances):
        return True
    # The workers of a test suite use many groups, but they are not services.
    label = application_labels([application.name])[application.name]
    return not is_tool_name(label) and _TEST_RUNNERS.isdisjoint((label, NameParts.of(application.name).tool))


def _services(instances: Sequence[Instance], now_ms: float) -> list[_Service]:
    consumers = _consumer_services([instance for instance in instances if instance.groups])
    others: defaultdict[str | None, _Service] = defaultdict(list)
    for launched in _merged(([each] for each in instances if not each.groups), lambda instance: [_launch(instance)]):
        if (home := _home_of(launched, consumers)) is not None:
            home.extend(launched)
        else:
            command = launched[0].command
            others[None if command is None else command.subcommand] += launched
    services = [*consumers, *others.values()]
    if consumers:
        is_split = len(consumers) > 1 or any(_stays_without_group(each, now_ms) for service in others.values() for each in service)
    else:
        is_split = any(_has_failed_beside(one, other) or _has_failed_beside(other, one) for one, other in combinations(services, 2))
    return services if is_split else []


def _consumer_services(instances: Iterable[Instance]) -> list[_Service]:
    """Join the instances that share a group, and those of a run that has used one group after another."""
    services = _merged(([instance] for instance in instances), _group_names)
    parallel: set[str] = set()
    for service, other in combinations(services, 2):
        parallel.update(_launch(one) for one in service for each in other if _launch(one) == _launch(each) and one.overlaps(each))
    return _merged(services, lambda instance: {_launch(instance)} - parallel)


def _home_of(launched: _Service, consumers: Sequence[_Service]) -> _Service | None:
    """Return the consuming service to which a run's instances without a group belong, if there is exactly one."""
    first = launched[0]
    homes = [service for service in consumers if any(_launch(each) == _launch(first) for each in service)]
    if homes or first.command is None:
        homes = homes or list(consumers)
        producers = [each for each in launched if each.written_ms - each.started_ms >= JOINS_WITHIN_MS]
        if any(producer.overlaps(each) for producer in producers for service in homes for each in service):
            return None
    elif not any(each.written_ms or "fetched" in each.milestones for each in launched):
        subcommand = first.command.subcommand
        homes = [service for service in consumers if any(each.command is None or each.command.subcommand == subcommand for each in service)]
    return homes[0] if len(homes) == 1 else None


def _stays_without_group(instance: Instance, now_ms: float) -> bool:
    """Whether an instance is more than a consumer that has yet to join."""
    if not instance.has_connected or not instance.is_alive or instance.written_ms:
        return True
    return now_ms - instance.started_ms >= JOINS_WITHIN_MS


def _has_failed_beside(service: _Service, other: _Service) -> bool:
    """Whether a command failed before it could show its group, while another command was at work."""
    if any(instance.written_ms or "fetched" in instance.milestones for instance in service):
        return False
    return any(instance.has_failed and each.has_connected and instance.overlaps(each) for instance in service for each in other)


def _launch(instance: Instance) -> str:
    """Return the run of an instance that has a command of its own. All other instances count as one run."""
    return "" if instance.command is None else instance.run_id


def _group_names(instance: Instance) -> set[str]:
    """Return an instance's groups without the parts that differ in each process."""
    return {_GENERATED_PART.sub("*", group) for group in instance.groups}


def _merged(services: Iterable[_Service], keys_of: Callable[[Instance], Iterable[Hashable]]) -> list[_Service]:
    """Join the services that have a key in common."""
    by_keys: dict[frozenset[Hashable], _Service] = {}
    without_keys = []
    for service in services:
        keys = frozenset(key for instance in service for key in keys_of(instance))
        if not keys:
            without_keys.append(service)
            continue
        related = [other for other in by_keys if not keys.isdisjoint(other)]
        earlier = [instance for other in related for instance in by_keys.pop(other)]
        by_keys[keys.union(*related)] = [*earlier, *service]
    return [*by_keys.values(), *without_keys]


def _named(services: Iterable[_Service]) -> dict[str, _Service]:
    """Name the services. Each keeps its name for as long as that fits."""
    named: dict[str, _Service] = {}
    unnamed = []
    for service in sorted(services, key=lambda service: min(instance.started_ms for instance in service)):
        fitting = _fitting_names(service)
        kept = [each.service for each in service if each.service not in named and _NUMBER.sub("", each.service) in fitting]
        if kept:
            named[kept[0]] = service
        else:
            unnamed.append(service)
    for service in unnamed:
        named[_free_name(min(_fitting_names(service)), named)] = service
    return named


def _fitting_names(service: _Service) -> set[str]:
    clients = [client for instance in service for client in instance.clients.values()]
    groups = {name for instance in service for name in _group_names(instance)}
    producers = {f"{topic}-producer" for instance in service for topic in instance.written_topics}
    readers = {f"{topic}-reader" for client in clients for counts in client.fetched.values() for topic in counts}
    return groups or producers or readers or {WITHOUT_GROUP}


def _free_name(name: str, taken: Collection[str]) -> str:
    numbered = (f"{name} #{number}" for number in count(2))
    return name if name not in taken else next(each for each in numbered if each not in taken)
