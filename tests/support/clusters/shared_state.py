"""A pytest plugin that fails a test if it leaves a shared cluster changed.

Tests may add topics, records, committed offsets, group configs and credentials under names of their own. Everything else affects other
tests' clients, now or when it expires, and must be undone. The ``restored_clusters`` fixture does that for all but members,
transactions and faults of nodes.
"""

import time
import weakref
from collections.abc import Iterator
from functools import partial
from typing import Any, Final

import pytest

from kafkalab.cluster.baseline import Baseline, restore
from kafkalab.cluster.nodes.node_supervisor import RunState
from kafkalab.cluster.reset import ClusterReset
from kafkalab.engine.protocol.metadata_records import (
    CONFIG_BROKER,
    AccessControlEntryRecord,
    ClientQuotaRecord,
    ConfigRecord,
    MetadataRecord,
)
from kafkalab.engine.telemetry.levels import ClockKey, GroupKey, LinksKey, RulesKey, TransactionKey
from kafkalab.lab.cluster import LocalCluster
from tests.support.leaks import has_passed
from tests.support.suites import may_use_clusters
from tests.support.waiting import LOOK_S

SETTLE_WAIT_S: Final = 20.0
_started: weakref.WeakSet[LocalCluster] = weakref.WeakSet()


def pytest_configure(config: pytest.Config) -> None:
    start = LocalCluster.start

    def noted(self: LocalCluster, *args: Any) -> None:
        start(self, *args)
        _started.add(self)

    patches = pytest.MonkeyPatch()
    config.add_cleanup(patches.undo)
    patches.setattr(LocalCluster, "start", noted)


def _is_shared(entry: MetadataRecord) -> bool:
    if isinstance(entry, ConfigRecord):
        return entry.resource_type == CONFIG_BROKER
    return isinstance(entry, ClientQuotaRecord | AccessControlEntryRecord)


def _metadata(lab: LocalCluster) -> Baseline | None:
    """Return the committed metadata. Return None in ZooKeeper mode, and if the controllers cannot answer."""
    states = {node_id: node.state for node_id, node in lab._supervisor.nodes.items()}
    if lab.zookeeper_ids or RunState.PAUSED in states.values() or any(states[node] is not RunState.RUNNING for node in lab.controller_ids):
        return None
    return ClusterReset(lab, lab.hub, lab._supervisor)._baseline


def _capture(lab: LocalCluster) -> tuple[float, bool]:
    return lab.hub.requests.capacity_bytes / 1_000_000, lab.hub.requests.settings.of_nodes


def _settings(lab: LocalCluster) -> set[str]:
    """Describe the nodes, faults and cluster-wide metadata."""
    view, nodes = lab.hub.view(), lab._supervisor.nodes
    facts = {f"node {node_id} {node.state} {sorted(node.faults or ())}" for node_id, node in nodes.items()}
    facts |= {f"clock of node {key.node_id} is off" for key in view.of(ClockKey)}
    facts |= {f"fault {link}" for level in view.of(LinksKey).values() for link in level.links}
    facts |= {f"rule {state.rule}" for level in view.of(RulesKey).values() for state in level.rules}
    facts |= {f"capture {_capture(lab)}", f"registry at {lab.schema_registry_url!r}"}
    if (metadata := _metadata(lab)) is not None:
        facts |= {repr(entry) for entry in metadata.entries if _is_shared(entry)}
    return facts


def _expiring(lab: LocalCluster) -> set[str]:
    """Describe the group members and open transactions."""
    view = lab.hub.view()
    members = {f"member {member.member_id} of {key}" for key, group in view.of(GroupKey).items() for member in group.members}
    return members | {f"open {key}" for key, transaction in view.of(TransactionKey).items() if transaction.state == "Ongoing"}


class ClusterChanges:
    """How a cluster has changed since this object was created."""

    def __init__(self, lab: LocalCluster, *, allows_sessions: bool = False) -> None:
        self._allows_sessions = allows_sessions
        self._lab = lab
        self._settings = _settings(lab)
        self._expiring = _expiring(lab)

    def remaining(self) -> list[str]:
        if self._lab._closed:
            return ["stopped"]
        self._lab.flush_telemetry()
        settings = _settings(self._lab)
        added = settings - self._settings
        if not self._allows_sessions:
            added |= _expiring(self._lab) - self._expiring
        return [*(f"now: {fact}" for fact in sorted(added)), *(f"no longer: {fact}" for fact in sorted(self._settings - settings))]

    def wait_for_end(self, timeout_s: float) -> list[str]:
        """Give the brokers time to apply what the test has undone, and describe what is still changed."""
        deadline = time.monotonic() + timeout_s
        while (remaining := self.remaining()) and time.monotonic() < deadline:
            time.sleep(LOOK_S)
        return remaining


def _shared_with(item: pytest.Item) -> list[LocalCluster]:
    """Return the running clusters that a test could change. Reading their state can wait, which the other tests must not do."""
    return [lab for lab in list(_started) if not lab._closed] if may_use_clusters(item) else []


@pytest.fixture
def restored_clusters(request: pytest.FixtureRequest) -> Iterator[None]:
    """After the test, restore the shared clusters' rules, clocks, capture, broker configs, quotas, ACLs and credentials."""
    saved = [(lab, _metadata(lab), _capture(lab)) for lab in _shared_with(request.node)]
    yield
    for lab, before, (capture_mb, of_nodes) in saved:
        lab.clear_rules()
        lab.capture(capture_mb, nodes=of_nodes)
        for key, clock in lab.hub.view().of(ClockKey).items():
            lab.jump_clock(key.node_id, -clock.offset_seconds)
        if before is not None and (now := _metadata(lab)) is not None and now.entries != before.entries:
            reset = ClusterReset(lab, lab.hub, lab._supervisor)
            reset._run_on_all_nodes(partial(restore, now._replace(entries=before.entries), ()))
            reset.settle()


@pytest.fixture(autouse=True)
def _shared_clusters_are_unchanged(request: pytest.FixtureRequest) -> Iterator[None]:
    allows_sessions = request.node.get_closest_marker("leaves_sessions") is not None
    watched = [ClusterChanges(lab, allows_sessions=allows_sessions) for lab in _shared_with(request.node)]
    yield
    if has_passed(request.node):
        remaining = [change for changes in watched for change in changes.wait_for_end(SETTLE_WAIT_S)]
        assert not remaining, "the test changed a shared cluster:\n" + "\n".join(remaining)
