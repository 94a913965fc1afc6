"""Splits clients that may be several programs into parts that can be judged alone: one for each group, and one for the rest.

Group requests name their group, but Produce requests do not. No producer is therefore ever attributed to a group. The parts are shallow
copies that are made for one summary, and nothing may change them.
"""

import math
from collections import Counter, deque
from collections.abc import Collection
from dataclasses import fields, replace
from typing import Final

from kafkalab.analysis.applications.identities import GroupPart, may_be_several_programs
from kafkalab.analysis.applications.lifecycle import RESTART_MS_MIN
from kafkalab.analysis.applications.measured import FailedSends
from kafkalab.analysis.applications.state import Application, GroupSession, Instance, Reading, TrackedClient
from kafkalab.analysis.fetch_groups import NO_GROUP
from kafkalab.analysis.telemetry.applications import Milestone

PARTS_MAX: Final = 32
"""How many groups of one name are judged alone. Those that were used last are chosen."""
_CONNECTING: Final[frozenset[Milestone]] = frozenset({"connected", "authenticated"})
_WRITING: Final[frozenset[Milestone]] = frozenset({"sent", "acknowledged", "rejected"})


def separate_groups(application: Application) -> list[str]:
    """Return the groups to judge alone. There are none if the application is one program, or does only one thing."""
    if not may_be_several_programs(application):
        return []
    ended_ms = dict.fromkeys(application.groups, -math.inf)
    for client in application.clients():
        for session in client.sessions:
            if session.has_joined or session.group in ended_ms:
                ended_ms[session.group] = max(session.ended_ms, ended_ms.get(session.group, -math.inf))
    if len(ended_ms) + bool(application.writings) < 2:
        return []
    return sorted(ended_ms, key=lambda group: (-ended_ms[group], group))[:PARTS_MAX]


def group_part(application: Application, group: str, now_ms: float) -> GroupPart:
    """Return what an application does in one group."""
    part = GroupPart(**{field.name: getattr(application, field.name) for field in fields(application)})
    part.readings = _group_readings(application, group)
    part.consumers = {key: consumer for key, consumer in application.consumers.items() if consumer.group == group}
    part.assignments = {name: assigned for name, assigned in application.assignments.items() if name == group}
    part.retries = {origin: retry for origin, retry in application.retries.items() if retry.group == group}
    part.causes = tuple(cause for cause in application.causes if cause.group == group)
    part.writings = {}
    part.failed_sends = FailedSends()
    part.exceptions = {}
    part.failure_topics = {}
    part.transactions = Counter()
    part.open_transactions = []
    part.forgotten_runs = 0
    part.is_runs_exact = False
    part.milestones = _group_milestones(application, group)
    users = [instance for instance in application.instances if _sessions(instance, group)]
    part.instances = [_group_instance(instance, part, group, now_ms) for instance in users or [application.latest]]
    return part


def remainder(application: Application, groups: Collection[str]) -> Application:
    """Return what an application does outside ``groups``."""
    rest = replace(
        application,
        readings={key: reading for key, reading in application.readings.items() if reading.group not in groups},
        consumers={key: consumer for key, consumer in application.consumers.items() if consumer.group == NO_GROUP},
        assignments={},
        retries={origin: retry for origin, retry in application.retries.items() if retry.group not in groups},
        causes=tuple(cause for cause in application.causes if cause.group not in groups),
        milestones=application.milestones & (_CONNECTING | _WRITING),
    )
    if any(reading.records for reading in rest.readings.values()):
        rest.milestones.add("fetched")
    rest.instances = [_remaining_instance(instance, rest, groups) for instance in application.instances]
    return rest


def _sessions(instance: Instance, group: str) -> list[GroupSession]:
    return [session for client in instance.clients.values() for session in client.sessions if session.group == group]


def _group_readings(application: Application, group: str) -> dict[tuple[str, str], Reading]:
    readings = {key: reading for key, reading in application.readings.items() if reading.group == group}
    for reading in list(readings.values()):
        combined = application.readings.get((NO_GROUP, reading.topic))
        if combined is not None and combined.is_ambiguous:
            # Some of the group's fetches are counted there, together with those of other groups.
            readings[group, reading.topic] = replace(reading, is_exact=False, final_summary=None)
            readings[NO_GROUP, reading.topic] = replace(combined, partitions={})
    return readings


def _group_milestones(application: Application, group: str) -> set[Milestone]:
    readings = _group_readings(application, group).values()
    has_read = any(reading.records for reading in readings)
    evidence: dict[Milestone, bool] = {
        "joined": any(session.has_joined for instance in application.instances for session in _sessions(instance, group)),
        "assigned": has_read or bool(application.assignments.get(group)),
        "fetched": has_read,
        "committed": any(reading.has_commits or reading.acknowledgements for reading in readings),
    }
    return application.milestones & (_CONNECTING | {milestone for milestone, is_reached in evidence.items() if is_reached})


def _group_instance(instance: Instance, part: GroupPart, group: str, now_ms: float) -> Instance:
    """Return an instance that lasts as long as the group's consumers are connected."""
    own = replace(instance, application=part, clients={}, written_ms=0.0, waited_ms={}, recovery=None, requested_group=group)
    for client in instance.clients.values():
        sessions = deque(session for session in client.sessions if session.group == group)
        if sessions:
            fetched = {name: counts for name, counts in client.fetched.items() if name == group}
            own.clients[client.id] = TrackedClient(client.id, own, connection=client.connection, sessions=sessions, fetched=fetched)
    used = _sessions(instance, group)
    if used:
        own.started_ms = min(session.started_ms for session in used)
    if instance.ended_ms is not None and not used:
        return own
    last = max(used, key=lambda session: session.ended_ms, default=None)
    if last is None:
        ended_ms = None if group in part.assignments else instance.started_ms
    elif last.is_active or (not last.has_left and now_ms - last.ended_ms < RESTART_MS_MIN):
        # A consumer can be between two connections to its coordinator.
        ended_ms = instance.ended_ms
    else:
        ended_ms = last.ended_ms
    if ended_ms is not None:
        own.ended_ms = ended_ms
        own.last_ms = ended_ms
        own.connections = set()
    return own


def _remaining_instance(instance: Instance, rest: Application, groups: Collection[str]) -> Instance:
    own = replace(instance, application=rest, clients={}, waited_ms={}, requested_group="")
    for client in instance.clients.values():
        fetched = {name: counts for name, counts in client.fetched.items() if name not in groups}
        own.clients[client.id] = replace(client, instance=own, sessions=deque(), fetched=fetched)
    return own
