"""Cluster methods for accessing captured requests."""

import os
from collections.abc import Iterable
from pathlib import Path
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.telemetry.summary_index import SummaryIndex
from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.queries.application_names import summaries_named
from kafkalab.cluster.query import query
from kafkalab.common.listing import Listing
from kafkalab.common.texts import counted, translatable
from kafkalab.engine.protocol.names import UnknownName, api_named
from kafkalab.engine.server.applications.container_names import container_aliases
from kafkalab.engine.server.applications.programs import NameClaims
from kafkalab.engine.telemetry.ring import CAPTURE_MB, Cursor, RequestRing, RingUpdate

if TYPE_CHECKING:
    from kafkalab.analysis.requests.row import Row
    from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor
    from kafkalab.cluster.watchers.findings import FindingsWatch

CAPTURE_MB_MAX: Final = 4_000


class CaptureRefused(HostError, ValueError):
    """Raised if an invalid argument is passed to one of the request capture methods."""


class CapturedRequests:
    """Mixin for the cluster host. It provides access to captured requests. The modules that parse captured requests are imported lazily to
    keep startup fast.
    """

    _ring: RequestRing
    _supervisor: NodeSupervisor
    _findings: FindingsWatch
    _names_dir: Path | None

    @query(read_only=False)
    def capture(self, size_mb: float = CAPTURE_MB, *, nodes: bool = False) -> None:
        """Configure request capture.

        :param size_mb: the capture buffer size; 0 disables capture and discards captured requests.
        :param nodes: also capture requests between nodes.
        """
        if isinstance(size_mb, bool) or not isinstance(size_mb, int | float) or not 0 <= size_mb <= CAPTURE_MB_MAX:
            text = translatable("Invalid capture size {size}. Use a value from 0 to {most} MB.")
            raise CaptureRefused(text.format(size=repr(size_mb), most=CAPTURE_MB_MAX))
        check_types(CaptureRefused, bool, nodes=nodes)
        self._ring.configure(round(size_mb * 1_000_000), of_nodes=nodes)
        for runner in self._supervisor.live_runners():
            runner.set_capture(self._ring.settings)
        self._findings.follow_capture()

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
    ) -> Listing["Row"]:
        """Return the captured requests that match all arguments, oldest first, including requests still awaiting a response.

        :param api: an API name, such as ``Produce`` or ``zk.getData``.
        :param client: a client id.
        :param app: an application name, such as ``billing.py``.
        :param where: a filter, such as ``error:any latency>100``.
        :param connections: also include connection open and close events.
        :raises HostError: if request capture is disabled, the API is unknown or the filter is invalid. In the last two cases, the message
            suggests the closest match.
        """
        from kafkalab.analysis.requests.history import RequestHistory
        from kafkalab.analysis.requests.query import InvalidRequestFilter, api_keys_named, parse_filter

        check_types(CaptureRefused, str | None, app=app, client=client, topic=topic, group=group)
        check_types(CaptureRefused, str, where=where)
        check_types(CaptureRefused, bool, connections=connections)
        try:
            api_keys = None if api is None else api_keys_named(api) if isinstance(api, str) else {api_named(api)}
            wanted = parse_filter(where)
        except (InvalidRequestFilter, UnknownName) as e:
            raise CaptureRefused(*e.args) from None
        self._check_capturing()
        history = RequestHistory()
        history.update(self.read_requests(history.cursor, sync=True))
        rows = list(history.all_rows())
        applications = None if app is None else self._applications_named(app, (row.application for row in rows))
        index = SummaryIndex(self._findings.summaries.values())
        matches = wanted.select(
            row
            for row in rows
            if (connections or row.api_key >= 0)
            and (api_keys is None or row.api_key in api_keys)
            and (applications is None or _is_from(row, applications, index))
            and client in (None, row.client_id)
            and (topic is None or topic in row.topics)
            and (group is None or group in row.concerned_groups)
        )
        notice = f"The capture has dropped {counted(history.dropped, 'request', ',')} to stay within its limits."
        return Listing(matches, notice if history.dropped else "")

    def _applications_named(self, name: str, others: Iterable[str] = ()) -> set[str]:
        """Resolve an application's name, short name or label among the tracked applications and ``others``."""
        summaries = self._findings.summaries
        aliased = set(container_aliases(self._names_dir).get(name, ()))
        if self._names_dir is not None:
            claims = NameClaims(self._names_dir)
            aliased.update(summary.name for summary in summaries.values() if claims.has_alias(summary.name, name))
        return summaries_named(name, summaries, others, aliased)

    def export_requests(self, path: str | os.PathLike[str], rows: Iterable["Row"] | None = None, *, overwrite: bool = False) -> int:
        """Export captured requests to a JSON Lines (``.jsonl``) or Wireshark (``.pcapng``) file, and return the number of rows written. By
        default, all rows are exported.

        :param overwrite: replace the file if it exists.
        :raises HostError: if the file has an unsupported extension, already exists or cannot be written.
        """
        from kafkalab.analysis.requests.export import export_rows
        from kafkalab.analysis.requests.row import Row

        check_types(CaptureRefused, str | os.PathLike, path=path)
        check_types(CaptureRefused, Iterable | None, rows=rows)
        check_types(CaptureRefused, bool, overwrite=overwrite)
        chosen = self.requests(connections=True) if rows is None else list(rows)
        for row in chosen:
            check_types(CaptureRefused, Row, row=row)
        try:
            export_rows(chosen, Path(path), replaces=overwrite)
        except FileExistsError:
            raise HostError(
                translatable("{path} already exists. Pass overwrite=True to replace it, or choose another name.").format(path=path)
            ) from None
        except ValueError as e:
            raise CaptureRefused(*e.args) from None
        except OSError as e:
            raise HostError(translatable("{path} cannot be written: {reason}.").format(path=path, reason=e.strerror or e)) from e
        return len(chosen)

    @query(read_only=False)
    def clear_requests(self) -> None:
        """Discard the requests captured so far."""
        self._findings.examine()
        self._ring.clear()

    @query()
    def read_requests(self, cursor: Cursor, *, sync: bool = False) -> RingUpdate:
        """Return the requests captured after the position given by ``cursor``. The result is used to update a
        :class:`~kafkalab.analysis.requests.history.RequestHistory`.

        :param sync: make the nodes report their latest captured requests first. Otherwise, nodes report them ten times per second.
        """
        check_types(CaptureRefused, Cursor, cursor=cursor)
        if sync:
            self.flush_telemetry()
        return self._ring.read(cursor)

    @query()
    def flush_telemetry(self) -> None:
        """Block until all running nodes have reported their current state and captured requests.

        Without this call, nodes report only periodically. Paused and unresponsive nodes are skipped.
        """
        self._supervisor.flush_telemetry()

    def _check_capturing(self) -> None:
        if not self._ring.settings.of_clients:
            raise HostError(translatable("Request capture is off. Call capture() first."))


def _is_from(row: Row, applications: set[str], index: SummaryIndex) -> bool:
    keys = (index.key_of(row.application, group, row.instance) for group in row.groups or ("",))
    return row.application in applications or not applications.isdisjoint(keys)
