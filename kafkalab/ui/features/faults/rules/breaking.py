"""The *Inject fault…* menu for an application, client or group, which lists the applicable preset faults. Each fault fires once."""

from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from PySide6.QtWidgets import QMenu

from kafkalab.cluster.preset_faults import CLASSICS
from kafkalab.engine.telemetry.rules import Rule
from kafkalab.ui.features.faults.rules.adding import add_rule
from kafkalab.ui.features.faults.rules.client_titles import active_clients, titled_clients, topics_of
from kafkalab.ui.features.faults.rules.dialog import RuleDialog, without_generated_id
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.listings.client_entries import ClientEntry, entries_of
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import caption, visible_lines


class Victim(NamedTuple):
    """The client or group that a fault targets. It is expressed as a set of conditions that match the target's requests."""

    usual: Rule
    """A template for a fault injection rule. It matches the requests that the targeted client typically sends. The fault itself is left
    unset.
    """
    classics: dict[str, dict[str, Any]]
    """Maps the name of each applicable preset fault to the conditions that a request must match to trigger it."""
    needs_client_id: bool = False
    """Whether the application has a similar client, from which only the client id tells the target."""


def of_group(cluster: ClusterModel, group: Group) -> Victim:
    """Build the conditions that restrict each fault rule to this group. The leader change fault is a special case: it applies to Fetch
    requests, which have no group id, so it targets the first member that has assigned partitions.
    """
    own = {"group": group.group_id}
    if group.is_share_type:
        return _share_group_target(own)
    classics: dict[str, dict[str, Any]] = {"failed-commit": own, "expired-session": own, "moved-coordinator": own}
    if fetching := next((member for member in group.members if member.assignment), None):
        classics["moved-leader"] = {
            "api": "Fetch",
            "app": cluster.exact_name(cluster.application_of(fetching)),
            "client": fetching.client_id,
            "topic": fetching.assignment[0][0],
        }
    return Victim(Rule(api="OffsetCommit", group=group.group_id), classics)


def _share_group_target(own: dict[str, Any]) -> Victim:
    classics = {"expired-session": own, "moved-coordinator": own, "moved-leader": {**own, "api": "ShareFetch"}}
    return Victim(Rule(api="ShareFetch", **own), classics)


def of_client(cluster: ClusterModel, entry: ClientEntry) -> Victim:
    """Build the rule conditions for injecting a fault into one of an application's clients."""
    group, written = entry.group_id, entry.written
    own: dict[str, Any] = {"app": cluster.exact_name(entry.key.application), "client": entry.key.client_id or None}
    on_topic = {**own, "topic": _distinguishing_topic(cluster, entry)}
    if written is None and group in cluster.groups and cluster.groups[group].is_share_type:
        return _share_group_target({**own, "group": group})
    classics: dict[str, dict[str, Any]] = {}
    if entry.reads:
        classics["moved-leader"] = {**on_topic, "api": "Fetch"}
    if written is not None:
        classics["moved-leader"] = {**on_topic, "api": "Produce"}
        if written.acks:
            classics["lost-response"] = on_topic
        for name, transaction in cluster.transactions.items():
            if transaction.producer_id == written.producer_id:
                classics["fenced-producer"] = classics["moved-coordinator"] = {**own, "transactional_id": name}
    elif group:
        classics["failed-commit"] = classics["moved-coordinator"] = {**own, "group": group}
        if entry.assigned is not None:
            classics["expired-session"] = {**own, "group": group}
    api = "Produce" if written is not None else "OffsetCommit" if group else "Fetch" if entry.reads else "Produce"
    usual = Rule(api=api, group=group, **own) if api == "OffsetCommit" else Rule(api=api, **on_topic)
    # Offer all preset faults if the client has not produced or consumed yet, because it could be either a producer or a consumer.
    return Victim(usual, classics or dict.fromkeys(CLASSICS, own), _has_similar_client(cluster, entry))


def _has_similar_client(cluster: ClusterModel, entry: ClientEntry) -> bool:
    others = (other for listed in cluster.listed_as(entry.key.application) for other in active_clients(cluster, listed.name))
    return any(other.key.client_id != entry.key.client_id and bool(other.writes) == bool(entry.writes) for other in others)


def _distinguishing_topic(cluster: ClusterModel, entry: ClientEntry) -> str | None:
    """Find a topic that only this client uses. If several of the application's clients share a client id, the topic tells this client apart
    from the others.
    """
    used_by_others: set[str] = set()
    for other in (each for listed in cluster.listed_as(entry.key.application) for each in entries_of(cluster, listed.name)):
        is_alike = other.key.client_id == entry.key.client_id and bool(other.writes) == bool(entry.writes)
        if is_alike and other.connections and other.key != entry.key:
            used_by_others |= topics_of(other)
    return min(topics_of(entry) - used_by_others, default=None) if used_by_others else None


def of_application(cluster: ClusterModel, name: str) -> Victim:
    """Build the rule conditions for injecting a fault into every client in an application. The conditions still match after the application
    restarts.
    """
    own: dict[str, Any] = {"app": cluster.exact_name(name)}
    application = cluster.applications[name]
    victims = [of_client(cluster, entry) for entry in active_clients(cluster, name)]
    if not victims:
        api = "Fetch" if application.reads and not application.writes else "Produce"
        return Victim(Rule(api=api, **own), dict.fromkeys(CLASSICS, own))
    classics: dict[str, dict[str, Any]] = {}
    for victim in victims:
        for preset, conditions in victim.classics.items():
            classics.setdefault(preset, {**own, "api": conditions["api"]} if "api" in conditions else own)
    return Victim(Rule(api=victims[0].usual.api, **own), classics)


def fill_application_menu(context: WindowContext, menu: QMenu, name: str) -> None:
    """Add menu items for the faults that affect a whole application. If the application has several clients, also add a submenu for each
    client.
    """
    cluster = context.cluster
    if name not in cluster.applications:
        return
    fill_menu(context, menu, of_application(cluster, name))
    clients = titled_clients(cluster, name)
    if len(clients) > 1:
        menu.addSeparator()
        submenu = menu.addMenu(tr("Specific client"))
        for title, entry in clients.items():
            fill_menu(context, submenu.addMenu(caption(title)), of_client(cluster, entry))


def fill_menu(context: WindowContext, menu: QMenu, victim: Victim) -> None:
    """Add menu items for injecting the preset faults, setting a breakpoint and opening the rule dialog."""
    for name, classic in CLASSICS.items():
        if name in victim.classics:
            rule = replace(classic.rule, times=1, **victim.classics[name])
            menu.addAction(tr(classic.title), partial(add_rule, context, rule)).setToolTip(visible_lines(tr(classic.tip)))
    menu.addSeparator()
    holds = {"Produce": tr("Hold the next Produce"), "OffsetCommit": tr("Hold the next commit"), "Fetch": tr("Hold the next Fetch")}
    holds["ShareFetch"] = tr("Hold the next ShareFetch")
    menu.addAction(holds[victim.usual.api or ""], partial(add_rule, context, replace(victim.usual, hold=True, times=1)))
    start = victim.usual if victim.needs_client_id else without_generated_id(victim.usual)
    menu.addAction(tr("Custom rule…"), lambda: RuleDialog(context, start).open())
