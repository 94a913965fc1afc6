"""Queries that exist only in the HTTP API. Most of them are the HTTP equivalent of a ``Lab`` property, or of a ``Lab`` method that writes a
file.
"""

import io
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final, Literal, NamedTuple, cast

from msgspec import Meta

from kafkalab.analysis.requests.export import WRITERS
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.telemetry.java import JavaProgram
from kafkalab.client.login import ADMIN
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.local.environment import connect_url_of, environment_of
from kafkalab.cluster.queries.state import READY_TIMEOUT_S, SNAPSHOT_INTERVAL_S
from kafkalab.cluster.query import query
from kafkalab.cluster.runs.environment import ClusterEnvironment
from kafkalab.cluster.runs.marking import marked_report
from kafkalab.cluster.runs.reports import RunReply, RunReport
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.texts import translatable
from kafkalab.lab.control.contract import TOKEN_VARIABLE, URL_VARIABLE
from kafkalab.lab.control.records import RecordRoutes
from kafkalab.records import seeding

if TYPE_CHECKING:
    from kafkalab.lab.control.service import ControlService
    from kafkalab.records.streams.query import StoreQueries

PAGE_ROWS_MAX: Final = 1_000
PageSize = Annotated[int, Meta(ge=1, le=PAGE_ROWS_MAX)]
PageCursor = Annotated[str, Meta(pattern=r"^-?[0-9]{1,20}(_-?[0-9]{1,20}){3}$")]


class LabInfo(NamedTuple):
    """A cluster's identity and addresses."""

    name: str
    source: str
    version: str
    api_version: int
    is_ready: bool
    cluster_id: str
    bootstrap_servers: str
    listeners: dict[str, str]
    zookeeper_connect: str
    broker_ids: tuple[int, ...]
    controller_ids: tuple[int, ...]
    zookeeper_ids: tuple[int, ...]
    open_streams: int
    schema_registry_url: str = ""
    connect_url: str = ""


class RequestPage(NamedTuple):
    """A page of captured requests. ``total`` counts the matches on all pages, and ``next`` is null on the last page."""

    requests: list[Row]
    total: int
    next: str | None
    notice: str = ""
    """Says that the capture has dropped requests. Empty if it has not."""


class ControlQueries(RecordRoutes):
    """The queries that are specific to the HTTP API. They override cluster queries with the same name."""

    def __init__(self, service: ControlService) -> None:
        self._service = service
        self._cluster = service.cluster
        self._records = cast("StoreQueries", service.cluster)
        self._seeded: list[seeding.SeededRecord] = []

    @query()
    def info(self) -> LabInfo:
        """Return the cluster's name, version and addresses."""
        lab, cluster = self._service.lab, self._cluster
        return LabInfo(
            name=lab.name,
            source=lab.source,
            version=lab.version,
            api_version=lab.api_version,
            is_ready=self._service.is_ready,
            cluster_id=cluster.cluster_id,
            bootstrap_servers=cluster.bootstrap_servers,
            listeners=cluster.listeners,
            zookeeper_connect=cluster.zookeeper_connect,
            broker_ids=cluster.broker_ids,
            controller_ids=cluster.controller_ids,
            zookeeper_ids=cluster.zookeeper_ids,
            open_streams=self._service.open_streams,
            schema_registry_url=cluster.schema_registry_url,
            connect_url=connect_url_of(cluster),
        )

    @query()
    def wait_until_ready(self, timeout: float = READY_TIMEOUT_S) -> None:
        """Wait until the cluster has started and created its initial topics."""
        deadline = time.monotonic() + timeout
        while not self._service.is_ready:
            if time.monotonic() >= deadline or self._service.closing.wait(SNAPSHOT_INTERVAL_S):
                raise HostError(translatable("The cluster is not ready after {seconds:g} s. Check its log.").format(seconds=timeout))

    @query(local_only=True)
    def client_config(self, user: str = ADMIN) -> dict[str, str]:
        """Return the config for a librdkafka client, including the user's credentials on a secure cluster."""
        return self._cluster.client_config(user)

    @query(read_only=False, local_only=True)
    def prepare_run(self, *, dry_run: bool = False) -> ClusterEnvironment:
        """Turn request capture on, and return the environment for a program. ``kafkalab run`` calls this before each start.

        :param dry_run: only return the environment.
        """
        if not dry_run and not self._cluster.hub.requests.settings.of_clients:
            self._cluster.capture()
        lab = self._service.lab
        return environment_of(self._cluster, {URL_VARIABLE: lab.url, TOKEN_VARIABLE: lab.token})

    @query(read_only=False, local_only=True)
    def report_run(self, report: RunReport) -> RunReply:
        """Report a program's state and output, and return the requests for its runner. ``kafkalab run`` calls this."""
        # The follower of a log file does not know its program's variables.
        return self._service.runs.report(marked_report(report, KnownSecrets([self._service.lab.token])))

    @query(read_only=False, local_only=True)
    def wait_for_run_news(self, runner_id: str) -> bool:
        """Wait a few seconds, and return early with true if a runner should report. ``kafkalab run`` calls this between its reports."""
        return self._service.runs.wait_for_news(runner_id)

    @query()
    def java_programs(self) -> dict[str, JavaProgram]:
        """Return the Connect workers and WordCount instances, keyed by name."""
        return self._cluster.java_programs

    @query()
    def requests(
        self,
        api: str | None = None,
        client: str | None = None,
        topic: str | None = None,
        group: str | None = None,
        *,
        app: str | None = None,
        where: str = "",
        connections: bool = False,
        limit: PageSize = 100,
        after: PageCursor | None = None,
    ) -> RequestPage:
        """Return a page of the captured requests that match all arguments, oldest first.

        :param where: a filter, such as ``error:any latency>100``.
        :param connections: also return a row each time a connection opens or closes.
        :param after: the ``next`` value of the previous page.
        """
        matches = self._cluster.requests(api, client, topic, group, app=app, where=where, connections=connections)
        start = () if after is None else tuple(map(int, after.split("_")))
        remaining = sorted((row for row in matches if _position(row) > start), key=_position)
        cursor = "_".join(map(str, _position(remaining[limit - 1]))) if len(remaining) > limit else None
        return RequestPage(remaining[:limit], len(matches), cursor, matches.notice)

    @query()
    def export_requests(self, format: Literal["jsonl", "pcapng"] = "jsonl", *, where: str = "") -> bytes:
        """Download the captured requests as JSON Lines, or as a pcapng file for Wireshark."""
        file = io.BytesIO()
        WRITERS[f".{format}"](self._cluster.requests(where=where, connections=True), file)
        return file.getvalue()

    @query(read_only=False)
    def start_recording(self) -> None:
        """Start an in-memory recording of the cluster, unless one is already in progress."""
        self._cluster.start_recording()

    @query(read_only=False)
    def note_failure(self, title: str, detail: str = "") -> None:
        """Mark the current time as the point of failure. The app jumps to this point when it opens the recording."""
        self._cluster.note_failure(title, detail)

    @query()
    def recording(self) -> bytes:
        """Download the recording so far, as a file for ``kafkalab open``."""
        with tempfile.TemporaryDirectory() as directory:
            path = Path(directory, "download.kafkalab")
            self._cluster.save_recording(path)
            return path.read_bytes()

    @query(read_only=False)
    def reset(self) -> None:
        """Undo all faults, and delete everything that was created since the cluster became ready."""
        self._service.reset()
        self._seeded = []

    @query(read_only=False)
    def seed(self, topic: str, values: Sequence[str]) -> list[seeding.SeededRecord]:
        """Write test records to an existing topic, distributing them round-robin across its partitions. Fault rules do not affect these
        writes.
        """
        if topic not in self._cluster.describe().topics:
            raise HostError(translatable("Topic {topic!r} does not exist.").format(topic=topic))
        records = seeding.seed(self._cluster, topic, values)
        self._seeded += records
        return records

    @query()
    def schema_registry(self) -> dict[str, str]:
        """Return the schema registry's ``url``, and ``basic.auth.user.info`` if it needs a login. Empty if the registry is off."""
        config = self._cluster.schema_registry_config() if self._cluster.schema_registry_url else {}
        # The registry password is also the Kafka super user's password, so include it only if the control API listens on loopback.
        return {name: value for name, value in config.items() if name == "url" or self._service.is_loopback}

    @query()
    def unfetched(self) -> list[seeding.SeededRecord]:
        """Return the records written by ``seed`` that were never delivered to a consumer."""
        return seeding.unfetched(self._cluster, self._seeded)

    @query()
    def uncommitted(self, group: str | None = None) -> list[seeding.SeededRecord]:
        """Return the records written by ``seed`` whose offsets the group has not committed. If no group is given, return the records whose
        offsets no group has committed.
        """
        return seeding.uncommitted(self._cluster, self._seeded, group)


def _position(row: Row) -> tuple[int, ...]:
    """Return the sort key of a captured request. Unlike a list index, the key stays valid when older requests are evicted."""
    return round(row.arrived_ms * 1000), row.node_id, row.connection.id, row.number
