"""Finds the built-in consumers that were added to a group. Each is an application of its own, but lists show one row for the group."""

from collections.abc import Sequence
from functools import reduce

from kafkalab.client.built_in_names import ADDED_CLIENT_ID, MANUAL_CLIENT_ID, is_built_in
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.lag import Lag
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.listings.lags import application_lag


def is_added_consumer(application: Application) -> bool:
    """Whether an application is a built-in consumer that the app has named.

    Only a built-in client is named after such a client id. Other clients are named after their process, or lose the number.
    """
    return ADDED_CLIENT_ID.fullmatch(application.name) is not None and application.client_ids == {application.name}


def is_built_in_group(cluster: ClusterModel, group_id: str) -> bool:
    """Whether only built-in consumers have used a group. Nothing that such a group misses is a loss."""
    readers = [application for application in cluster.applications.values() if group_id in application.groups]
    return bool(readers) and all(
        is_built_in(each.name) or each.name.startswith(MANUAL_CLIENT_ID) or is_added_consumer(each) for each in readers
    )


def added_consumers(cluster: ClusterModel) -> dict[str, list[Application]]:
    """Return the added consumers by group id. A name that has been used in several groups counts for the group that it is a member of."""
    found: dict[str, list[Application]] = {}
    for application in filter(is_added_consumer, cluster.applications.values()):
        groups = [cluster.groups[group_id] for group_id in application.groups if group_id in cluster.groups]
        joined = [group for group in groups if any(member.client_id == application.name for member in group.members)]
        if groups:
            found.setdefault((joined or groups)[0].group_id, []).append(application)
    return found


def row_members(cluster: ClusterModel) -> dict[Link, list[Application]]:
    """Return the applications that each row of a list stands for, keyed by the row's link.

    Consumers that were added to a built-in application's group share its row. Those of any other group share the group's row.
    """
    added = added_consumers(cluster)
    folded = {application.name for consumers in added.values() for application in consumers}
    rows = {application.link: [application] for name, application in cluster.applications.items() if name not in folded}
    built_in = [cluster.applications[name] for name in filter(is_built_in, cluster.applications)]
    for group_id, consumers in added.items():
        link = next((each.link for each in built_in if group_id in each.groups), Link.group(group_id))
        rows.setdefault(link, []).extend(consumers)
    return rows


def current_members(members: Sequence[Application]) -> list[Application]:
    """Return a row's running applications or, if all have exited, the last one."""
    return [member for member in members if member.is_running] or [max(members, key=lambda member: member.seen_ms)]


def row_lag(cluster: ClusterModel, members: Sequence[Application]) -> Lag | None:
    """Add up the lags of a row's applications. An offset lag already covers the whole group."""
    lags = [lag for member in current_members(members) if (lag := application_lag(cluster, member)) is not None]
    offset_lag = next((lag for lag in lags if lag.is_offset_lag), None)
    return offset_lag or (reduce(Lag.plus, lags) if lags else None)
