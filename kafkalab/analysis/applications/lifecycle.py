"""Decides which applications, instances and clients exist, and when they start and end."""

from collections.abc import Callable, Collection, Iterable
from typing import Final

from kafkalab.analysis.applications.identities import known_by
from kafkalab.analysis.applications.state import (
    ENTRIES_MAX,
    SETUP_APIS,
    Application,
    ConnectionId,
    ForgottenInstance,
    Instance,
    TrackedClient,
    entry,
)
from kafkalab.engine.telemetry.identity import is_unresolved, recorded_name
from kafkalab.engine.telemetry.levels import ConnectionLevel
from kafkalab.engine.telemetry.ring import FetchMatch

APPLICATIONS_MAX: Final = 200
"""How many applications are kept after they have ended."""
ENDED_INSTANCES_MAX: Final = 10
ENDED_SERVICES_MAX: Final = 16
FORGOTTEN_MAX: Final = 4_096
"""How many dropped instances of an application are remembered, each for ``PID_REUSE_MS_MIN``, so that a late report is not a new run."""
RESTART_MS_MIN: Final = 2_000
"""An application that reconnects after being fully disconnected for this long is assumed to have restarted. This threshold is used only if
the process id is unknown.
"""
PID_REUSE_MS_MIN: Final = 15_000
"""How long after a process exits its pid may be attributed to a new process. Until then, a busy broker may still be handling requests from
the old process.
"""
CLOSE_REPORTED_MS: Final = 2_000
"""How much later than a connection's requests its closing may be reported."""
UNRESOLVED_CONNECTIONS_MAX: Final = 4_096
RECONNECT_MS_MAX: Final = 60_000
"""The time within which a disconnected application instance is expected to reconnect or exit, once its broker is running."""


class KnownApplications:
    """The applications that have used the cluster. Only those that have ended are ever dropped, oldest first."""

    def __init__(self) -> None:
        self.by_name: Final[dict[str, Application]] = {}
        self.dropped = 0
        """How many applications were dropped to make room."""
        self.matches: Final[dict[ConnectionId, set[FetchMatch]]] = {}
        """The ledger's matches between connections and groups, which all clients share."""
        self._unresolved: dict[ConnectionId, Instance] = {}
        """The open connections whose process may still be found."""

    def client(self, name: str, instance_id: str, client_id: str, at_ms: float) -> TrackedClient:
        """Return the client that was active at ``at_ms``. It is added if necessary, with its instance and its application."""
        instance = _instance(self._application(name or recorded_name(client_id), at_ms), instance_id, at_ms)
        instance.started_ms, instance.last_ms = min(instance.started_ms, at_ms), max(instance.last_ms, at_ms)
        return entry(instance.clients, client_id, lambda: TrackedClient(client_id, instance, self.matches))

    def add_unconnected(self, name: str, instance_id: str, started_ms: float) -> Instance:
        """List a program that has not connected."""
        application = self._application(name, started_ms)
        application.instances.append(Instance(instance_id, application, started_ms, started_ms, has_connected=False))
        return application.instances[-1]

    def withdraw(self, instance: Instance) -> None:
        """Undo :meth:`add_unconnected`, and drop the exceptions that were attributed to the instance."""
        application = instance.application
        application.instances = [each for each in application.instances if each is not instance]
        application.exceptions = {key: seen for key, seen in application.exceptions.items() if seen.instance is not instance}
        application.is_changed = True
        if not application.instances and self.by_name.get(application.name) is application:
            del self.by_name[application.name]

    def _application(self, name: str, at_ms: float) -> Application:
        if name not in self.by_name:
            if len(self.by_name) >= APPLICATIONS_MAX:
                self._make_room()
            self.by_name[name] = Application(name, at_ms)
        application = self.by_name[name]
        application.is_changed = True
        return application

    def _make_room(self) -> None:
        ended = [application for application in self.by_name.values() if self._has_ended(application)]
        ended.sort(key=lambda application: application.instances[-1].last_ms)
        for application in ended[: 1 - APPLICATIONS_MAX]:
            del self.by_name[application.name]
            self.dropped += 1

    def _has_ended(self, application: Application) -> bool:
        return not application.is_alive

    def follow_lookup(self, connection: ConnectionId, instance: Instance, *, is_open: bool) -> None:
        """Take a connection away from its unresolved instance once its process has been found."""
        if (before := self._unresolved.pop(connection, instance)) is not instance:
            before.connections.discard(connection)
            if not before.connections:
                end(before, has_exited=False)
        if is_open and is_unresolved(instance.id):
            entry(self._unresolved, connection, lambda: instance, UNRESOLVED_CONNECTIONS_MAX)

    def settle(self, is_alive: Callable[[int], bool], down: Collection[int], now_ms: float) -> None:
        """End the instances whose process has gone, and drop the applications that turned out to be connections of another one.

        :param down: the nodes that are not running.
        """
        for application in self.by_name.values():
            for instance in application.instances:
                if instance.ended_ms is None and not instance.connections and instance.last_node_id in down:
                    instance.cut_off_ms = now_ms
                _check_ended(instance, is_alive, now_ms)
        for application in list(self.by_name.values()):
            latest = application.latest
            if (latest.ended_ms is not None or is_unresolved(latest.id)) and self._may_be_stray(application):
                del self.by_name[application.name]

    def is_in_doubt(self, application: Application, now_ms: float) -> bool:
        """Whether it is too early to list an application, because :meth:`settle` will drop it if its connection has closed."""
        return now_ms - application.started_ms < CLOSE_REPORTED_MS and self._may_be_stray(application)

    def _may_be_stray(self, application: Application) -> bool:
        """Whether ``application`` may be just the unidentified connections of a tracked process that uses the same client id.

        A connection is unidentified if its lookup is late or has failed, or if the client closed it first.
        """
        if not all(each.may_be_stray for each in application.instances):
            return False
        stray = application.latest
        clients = (client for other in self.by_name.values() if other is not application for client in other.clients())
        instances = (client.instance for client in clients if client.id in stray.clients and _may_own(client.instance, stray))
        after_ms, before_ms = stray.started_ms - RESTART_MS_MIN, stray.last_ms + RECONNECT_MS_MAX
        # A process seems idle if all of its requests use the unresolved connection.
        may_seem_idle = is_unresolved(stray.id)
        return any((each.last_ms > after_ms or (may_seem_idle and each.is_alive)) and each.started_ms < before_ms for each in instances)


class ConnectedApplications(KnownApplications):
    """The applications as seen in the connections' gauges alone: while request capture is off, and in older recordings."""

    def __init__(self) -> None:
        super().__init__()
        self._connected: list[Instance] = []

    def take_connections(self, still_open: Iterable[ConnectionLevel], closed: Iterable[ConnectionLevel], now_ms: float) -> None:
        """Update the applications from all open client connections, and from those that have closed since the last call."""
        seen = [*self._connected, *(self._instance_of(level, now_ms) for level in closed if not is_unresolved(level.instance))]
        connected = dict.fromkeys(self._instance_of(level, now_ms) for level in still_open if not is_unresolved(level.instance))
        self._connected = list(connected)
        for instance in connected:
            instance.ended_ms = None
        for instance in (instance for instance in seen if instance not in connected):
            instance.last_ms = now_ms
            end(instance, has_exited=False)
            forget_ended(instance.application)

    def _has_ended(self, application: Application) -> bool:
        # Processes are not watched here, so one that has disconnected would seem alive forever.
        return not application.is_running

    def _instance_of(self, level: ConnectionLevel, now_ms: float) -> Instance:
        return self.client(level.application, level.instance, level.client_id, now_ms).instance


def _may_own(instance: Instance, stray: Instance) -> bool:
    """Whether an unidentified connection may come from an instance's process. An instance in a container is known by its address."""
    return instance.pid is not None or (instance.id == stray.id and known_by(instance) == "container")


def end(instance: Instance, *, has_exited: bool) -> None:
    """Record that an instance has stopped using the cluster."""
    instance.application.is_changed |= instance.ended_ms is None or has_exited != instance.has_exited
    if has_exited and not instance.has_exited:
        # Some findings wait for the exit.
        for reading in instance.application.readings.values():
            reading.reopen()
    instance.ended_ms, instance.has_exited = instance.last_ms, has_exited
    for client in instance.clients.values():
        for session in client.sessions:
            session.ended_ms = min(session.ended_ms, instance.last_ms)


def forget_ended(application: Application) -> None:
    """Drop the details of all but the latest instances that have ended. A service that is run often does not displace another."""
    ended = [instance for instance in application.instances if instance.ended_ms is not None]
    by_service: dict[str, list[Instance]] = {}
    for instance in sorted(ended, key=lambda instance: instance.last_ms):
        entry(by_service, instance.service, list, ENDED_SERVICES_MAX).append(instance)
    kept = {instance for instances in by_service.values() for instance in instances[-ENDED_INSTANCES_MAX:]}
    _forget(application, sorted((instance for instance in ended if instance not in kept), key=lambda instance: instance.last_ms))


def _forget(application: Application, instances: Collection[Instance]) -> None:
    forgotten = application.forgotten
    for instance in instances:
        # An instance that has not ended seems to overlap all later ones.
        application.is_runs_exact &= instance.ended_ms is not None
        application.forgotten_until_ms = max(application.forgotten_until_ms, instance.last_ms)
        forgotten.pop(instance.id, None)
        forgotten[instance.id] = ForgottenInstance(instance.started_ms, instance.last_ms, instance.has_exited)
    application.forget(instances)
    while forgotten:
        oldest = next(iter(forgotten))
        if len(forgotten) <= FORGOTTEN_MAX and forgotten[oldest].last_ms > application.forgotten_until_ms - PID_REUSE_MS_MIN:
            break
        del forgotten[oldest]


def _recall(application: Application, instance_id: str, at_ms: float) -> Instance | None:
    """List a dropped instance again, if it is the one that was active at ``at_ms``. Its run has already been counted."""
    before = application.forgotten.pop(instance_id, None)
    if before is None:
        return None
    instance = Instance(instance_id, application, before.started_ms, before.last_ms, before.last_ms, before.has_exited)
    instance.is_seen_from_start = False
    if not _was_active(instance, at_ms):
        return None
    runs = application.separate_runs()
    application.instances.insert(0, instance)
    application.forgotten_runs += runs - application.separate_runs()
    return instance


def _was_active(instance: Instance, at_ms: float) -> bool:
    if at_ms >= instance.replaced_ms:
        return False
    is_same_process = (instance.pid is not None or instance.is_watched_container) and not instance.has_exited
    grace_ms = RESTART_MS_MIN if instance.pid is None else PID_REUSE_MS_MIN
    return is_same_process or instance.ended_ms is None or at_ms < instance.ended_ms + grace_ms


def _instance(application: Application, instance_id: str, at_ms: float) -> Instance:
    """Return the application instance that was running at the given time, creating an instance if necessary."""
    for instance in application.instances:
        if instance.id == instance_id and instance.has_connected and _was_active(instance, at_ms):
            return instance
    if len(application.instances) >= ENTRIES_MAX:
        forget_ended(application)
        _forget(application, application.instances[: 1 - ENTRIES_MAX])
    if (recalled := _recall(application, instance_id, at_ms)) is not None:
        return recalled
    instance = Instance(instance_id, application, at_ms, at_ms)
    instance.reach("connected")
    # Without a process, a restart looks just like a reconnection. The overlap with a dropped instance cannot be checked either.
    if (instance.pid is None and not is_unresolved(instance_id) and application.runs) or at_ms < application.forgotten_until_ms:
        application.is_runs_exact = False
    application.runs += 1
    application.instances.append(instance)
    return instance


def _check_ended(instance: Instance, is_alive: Callable[[int], bool], now_ms: float) -> None:
    """Check whether a disconnected application instance has exited. Having no connections does not prove this, because a broker may have
    closed them.
    """
    if not instance.has_connected:
        return  # Only its run shows whether it has ended.
    if now_ms >= instance.replaced_ms:
        instance.connections.clear()
        end(instance, has_exited=True)
    if _keeps_bootstrapping(instance):
        # It is between two connections nearly all the time, and has no process to show that it is still there.
        if now_ms - instance.last_ms < RESTART_MS_MIN:
            instance.ended_ms = None
        else:
            end(instance, has_exited=False)
        return
    is_overdue = now_ms - max(instance.last_ms, instance.cut_off_ms) > RECONNECT_MS_MAX
    if instance.connections or instance.has_exited or (not instance.is_alive and is_overdue):
        return
    has_exited = instance.pid is not None and not is_alive(instance.pid)
    if has_exited or is_overdue:
        end(instance, has_exited=has_exited)


def _keeps_bootstrapping(instance: Instance) -> bool:
    """Whether a disconnected instance without a known process has spent its whole life looking for its group's coordinator."""
    if instance.pid is not None or instance.connections or instance.has_exited or not instance.requested_group:
        return False
    return instance.apis <= SETUP_APIS and instance.last_ms - instance.started_ms >= RESTART_MS_MIN
