"""Selects what to remember of a cluster's applications."""

from collections.abc import Iterable
from typing import Final

from kafkalab.analysis.remembered import RememberedApplication
from kafkalab.client.built_in_names import FORM_CLIENT_ID, MANUAL_CLIENT_ID, is_built_in
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.listings.tools import is_tool
from kafkalab.ui.model.state.applications import NAMES_KEPT_MAX
from kafkalab.ui.model.state.remembered_services import command_id, is_replaced

CLIENT_IDS_MAX: Final = 16
"""Few are kept, because some libraries generate a new client id for each run."""


def to_remember(cluster: ClusterModel) -> list[RememberedApplication]:
    """Describe the applications, most recently seen first.

    Topics and groups that do not exist are kept, because a cluster that is starting or has lost a broker does not report all of them.
    """
    connected = [each for each in cluster.applications.values() if each.has_connected and each.name != FORM_CLIENT_ID]
    connected.sort(key=lambda each: (0 if each.is_running else 1, 0.0 if each.is_running else -each.seen_ms, each.name))
    described = {each.name: _described(each) for each in connected}
    absent = (earlier for name, earlier in cluster.memory.remembered.items() if name not in described)
    kept = (earlier for earlier in absent if not is_replaced(earlier, connected))
    return [*filter(_is_worth_keeping, described.values()), *kept]


def _is_worth_keeping(application: RememberedApplication) -> bool:
    return bool(application.groups or application.command_ids or (not application.is_tool and (application.reads or application.writes)))


def _described(application: Application) -> RememberedApplication:
    earlier = application.earlier or RememberedApplication(name=application.name)
    reported_groups = () if application.summary is None else application.summary.groups
    commands = {command_id(run) for run in application.tracked_runs if application.service and run.origin in ("run", "app")}
    return RememberedApplication(
        name=application.name,
        label=application.label,
        part_of=application.shared_name if application.shared_name != application.name else "",
        service=application.service,
        command_ids=tuple(sorted(commands)) or earlier.command_ids,
        is_tool=is_tool(application) or is_built_in(application.name) or application.name == MANUAL_CLIENT_ID,
        client_ids=_merged(application.client_ids, earlier.client_ids)[:CLIENT_IDS_MAX],
        groups=_merged(filter(None, {*application.groups, *reported_groups}), earlier.groups),
        reads=_merged(application.reads, earlier.reads),
        writes=_merged(application.writes, earlier.writes),
    )


def _merged(current: Iterable[str], earlier: Iterable[str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys((*sorted(current), *earlier)))[:NAMES_KEPT_MAX]
