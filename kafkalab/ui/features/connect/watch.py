"""Keeps the state of each Connect worker group up to date. There is no overhead if the cluster has no worker groups."""

import time
from dataclasses import dataclass, field
from functools import partial
from math import inf
from typing import TYPE_CHECKING, Any, Final

from PySide6.QtCore import QObject, Signal

from kafkalab.engine.telemetry.frameworks import workers_group
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.links import CONNECT, Link
from kafkalab.ui.model.state.connect import is_worker_group
from kafkalab.ui.shell.context import WindowContext

if TYPE_CHECKING:
    from kafkalab.client.client import KafkaClient
    from kafkalab.lab.connect.connectors import Connector
    from kafkalab.lab.connect.watcher import ConnectState, ConnectWatcher

CLIENT_ID: Final = "kafkalab-window-connect"
TIMEOUT_S: Final = 5.0
PAUSE_ON_SHOW_S: Final = 0.4
PAUSE_S: Final = 2.0


@dataclass(slots=True)
class _Followed:
    urls: dict[str, str] = field(default_factory=dict)
    """Worker URLs, keyed by group member id. The URLs come from the member metadata. They are cached, because an external cluster omits
    that metadata during a rebalance.
    """
    client: KafkaClient | None = None
    watcher: ConnectWatcher | None = None
    job: Job | None = None
    looked_at: float = -inf

    def close(self) -> None:
        if self.job is not None:
            self.job.cancel()
        if self.client is not None:
            self.client.close()


class ConnectWatch(QObject):
    """Polls the Connect worker groups, and tracks the selected group and connector."""

    changed = Signal()

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        self.states: dict[str, ConnectState] = {}
        self._followed: dict[str, _Followed] = {}
        self._allowed: set[str] = set()
        self._group_id = self._name = ""
        context.changed.connect(self._poll_groups)
        context.closing.connect(self._close)
        context.selection.changed.connect(self._selected)

    @property
    def state(self) -> ConnectState | None:
        """The state of the selected worker group. The first group in alphabetical order is selected by default."""
        return self.states.get(self._group_id) or self.states.get(min(self.states, default=""))

    @property
    def connector(self) -> Connector | None:
        """The selected connector. Defaults to the first connector in alphabetical order."""
        connectors = {} if self.state is None else self.state.connectors
        return connectors.get(self._name) or next(iter(connectors.values()), None)

    @property
    def has_groups(self) -> bool:
        """Whether the cluster has a worker group, even if the group's details have not been loaded yet."""
        return bool(self._followed)

    def choose_group(self, group_id: str) -> None:
        """Select the worker group to display."""
        self._group_id = group_id
        self.changed.emit()

    def allow(self, url: str) -> None:
        """Allow requests to the remote Connect worker at this URL. The permission lasts until the window closes."""
        self._allowed.add(url)
        self.hurry()

    def hurry(self) -> None:
        """Poll again immediately."""
        for followed in self._followed.values():
            followed.looked_at = -inf
        self._poll_groups()

    def _selected(self, link: Link | None) -> None:
        if link is not None and link.row and link == Link.connector(link.row):
            self._name = link.row
            having = (state.group_id for state in (self.state, *self.states.values()) if state and link.row in state.connectors)
            self.choose_group(next(having, self._group_id))

    def _poll_groups(self) -> None:
        context = self._context
        if context.is_past:
            return
        groups = {group.group_id: group for group in context.cluster.groups.values() if is_worker_group(group)}
        for gone in self._followed.keys() - groups.keys():
            self._followed.pop(gone).close()
            self.states.pop(gone, None)
            self.changed.emit()
        pause_s = PAUSE_ON_SHOW_S if context.stage.current == CONNECT else PAUSE_S
        for group_id, group in groups.items():
            followed = self._followed.setdefault(group_id, _Followed())
            if (followed.job is None or not followed.job.is_running) and time.monotonic() - followed.looked_at >= pause_s:
                self._poll_group(followed, group, is_only_group=len(groups) == 1)

    def _poll_group(self, followed: _Followed, group: Group, *, is_only_group: bool) -> None:
        cluster, gateway, group_id = self._context.cluster, self._context.gateway, group.group_id
        followed.urls = {
            member.member_id: url for member in group.members if (url := member.worker_url or followed.urls.get(member.member_id))
        }
        levels = (connection.level for connection in cluster.connections.values() if connection.level.reads)
        read = {
            level.client_id.rpartition("-")[2]: level.reads[0][0]
            for level in levels
            if workers_group(level.client_id, self._followed) == group_id
        }
        known: dict[str, Any] = {
            "urls": [*{*followed.urls.values()}],
            "topics": {*cluster.topics},
            "allowed": {*self._allowed},
            "is_only_group": is_only_group,
            "in_focus": "" if self.connector is None else self.connector.name,
        }

        own_urls = [program.url for program in cluster.java.by_name.values() if program.url and program.is_alive]

        def work(job: Job) -> ConnectState:
            # Import these modules in the background job, because importing them in the Qt thread would stall the UI.
            from kafkalab.analysis.connect_records import Store
            from kafkalab.client.client import KafkaClient
            from kafkalab.client.metadata import parse_bootstrap_servers
            from kafkalab.lab.connect.watcher import ConnectWatcher, WorkerGroupInfo

            if followed.watcher is None:
                servers = lambda: parse_bootstrap_servers(gateway.access().bootstrap_servers)  # noqa: E731
                followed.client = KafkaClient(servers, CLIENT_ID, timeout_s=TIMEOUT_S, security=gateway.access().security)
                followed.watcher = ConnectWatcher(followed.client, group_id)
            known["logins"] = dict.fromkeys(own_urls, gateway.access().login)
            try:
                return followed.watcher.look(WorkerGroupInfo(read_topics={store: read[store] for store in Store if store in read}, **known))
            finally:
                if job.cancelled.is_set():
                    followed.close()

        followed.job = self._context.jobs.start(work, owner=self, on_result=self._apply_state, on_end=partial(self._ended, followed))

    def _ended(self, followed: _Followed) -> None:
        followed.looked_at = time.monotonic()

    def _apply_state(self, state: ConnectState) -> None:
        if self.states.get(state.group_id) != state:
            self.states[state.group_id] = state
            self.changed.emit()

    def _close(self) -> None:
        for followed in self._followed.values():
            followed.close()
