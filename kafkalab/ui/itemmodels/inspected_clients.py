"""Inspector content for groups, clients and connections."""

from kafkalab.ui.itemmodels.inspected import ROWS_LISTED_MAX, Fact, Inspection
from kafkalab.ui.itemmodels.pushed_metrics import show_metrics
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.client_names import instance_words
from kafkalab.ui.model.core.entities import Client, Connection, Group
from kafkalab.ui.model.core.lag import offset_lag_of
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.error_rules import advice_of, reason_of
from kafkalab.ui.model.listings.application_errors import last_error
from kafkalab.ui.model.listings.client_entries import newest_error
from kafkalab.ui.model.listings.lags import application_lag
from kafkalab.ui.model.state.groups import has_measured_lag
from kafkalab.ui.terms import with_terms
from kafkalab.ui.theme.formats import (
    UNKNOWN,
    format_ago,
    format_byte_rate,
    format_bytes,
    format_clock,
    format_count,
    format_ms,
    format_offset,
    join_names,
)

_APIS_LISTED_MAX = 16


def inspect_group(model: ClusterModel, group: Group, now_ms: float) -> Inspection:
    """Build the inspector content for a consumer group and its members."""
    sign = group.sign
    shown = Inspection(group.group_id, f"{sign.glyph} {group.state_text}", sign.tone)
    facts = shown.facts
    if group.is_orphaned:
        cause = tr("Its coordinator is unavailable. Members cannot join or commit until another broker takes over.")
        facts.append(Fact(tr("cause"), cause, prose=True))
    elif group.since_ms > 0:
        facts.append(Fact(tr("since"), f"{format_clock(group.since_ms)} · {format_ago(now_ms - group.since_ms)}"))
    if group.cause and not group.is_orphaned:
        facts.append(Fact(tr("cause"), tr_message(group.cause), prose=True))
    lag = offset_lag_of(group.partitions.values())
    coordinator = tr("broker {id}, unavailable") if group.is_orphaned else tr("broker {id}")
    facts += [
        Fact(tr("members"), format_count(len(group.members))),
        *_epochs_of(group),
        Fact(
            tr("coordinator"),
            coordinator.format(id=group.coordinator_id) if group.coordinator_id >= 0 else UNKNOWN,
            Tone.WARN if group.is_orphaned else Tone.TEXT,
            link=Link.node(group.coordinator_id) if group.coordinator_id >= 0 else None,
        ),
        Fact(tr("offset lag"), f"{lag.amount} · {group.lag_time_words}" if lag and has_measured_lag(group) else UNKNOWN),
    ]
    if group.is_rebalancing and not group.is_orphaned and group.since_ms:
        facts.append(Fact(tr("rebalancing for"), format_ms(now_ms - group.rebalance_began_ms), Tone.WARN))
    elif group.last_rebalance_ms >= 0:
        facts.append(Fact(tr("last rebalance"), format_ms(group.last_rebalance_ms)))
    shown.more_title = tr("Members") if group.members else ""
    shown.more = [
        Fact(
            group.member_names[member.member_id],
            trn("{n} partition", "{n} partitions", len(member.assignment)) if member.assignment else group.unassigned_word,
            Tone.TEXT if member.assignment else Tone.WARN,
            link=Link.application(model.listed_name(member.application, instance=member.instance)) if member.instance else None,
            tip=f"{member.member_id} · {member.client_host}",
        )
        for member in group.members
    ]
    shown.actions = [("group.show", tr("Open"))]
    return shown


def _epochs_of(group: Group) -> list[Fact]:
    if group.is_consumer_type:
        types = {"streams": tr("streams protocol (KIP-1071)"), "share": tr("share group (KIP-932)")}
        return [
            Fact(tr("type"), types.get(group.group_type, tr("consumer protocol (KIP-848)"))),
            Fact(tr("epoch"), format_offset(group.generation)),
            Fact(
                tr("assignment epoch"),
                format_offset(group.assignment_epoch),
                Tone.TEXT if group.assignment_epoch == group.generation else Tone.WARN,
            ),
            Fact(tr("assignor"), group.protocol or UNKNOWN),
        ]
    return [
        Fact(tr("type"), tr("classic protocol")),
        Fact(tr("generation"), format_offset(group.generation)),
        Fact(tr("protocol"), " · ".join(filter(None, (group.protocol_type, group.protocol))) or UNKNOWN),
    ]


def inspect_application(model: ClusterModel, application: Application, *, hides_status: bool) -> Inspection:
    """Build the inspector content for an application, with links to its topics and groups."""
    status, lag = application.shown_status(is_hidden=hides_status), application_lag(model, application)
    shown = Inspection(application.label, status.sign.text, status.sign.tone)
    own = [model.connections[key] for key in application.connections if key in model.connections]
    facts = [
        Fact(tr("status"), status.reason, prose=True),
        Fact(tr("name"), application.name if application.name != application.label else ""),
        Fact(tr("framework"), application.framework),
        Fact(tr("software"), application.library or UNKNOWN),
        Fact(tr("instances"), join_names([instance_words(instance) for instance in application.instances])),
        Fact(tr("known by"), _known_by_words(application)),
        Fact(tr("runs"), application.runs_words),
        Fact("client.id", join_names(sorted(application.client_ids))),
        Fact(tr("offset lag") if lag and lag.is_offset_lag else tr("lag"), lag.amount if lag else ""),
        *(_last_error(model, own) if last_error(model, application) else ()),
    ]
    shown.facts = [fact for fact in facts if fact.value]
    related = [
        *(Fact(tr("writes"), topic, link=Link.topic(topic)) for topic in sorted(application.writes)),
        *(Fact(tr("reads"), topic, link=Link.topic(topic)) for topic in sorted(application.reads)),
        *(Fact(tr("group"), group_id, link=Link.group(group_id)) for group_id in application.groups),
    ]
    shown.more_title, shown.more = tr("Activity") if related else "", related[:ROWS_LISTED_MAX]
    show_metrics(shown, own)
    shown.actions = [("application.show", tr("Open"))]
    return shown


def inspect_client(model: ClusterModel, client: Client) -> Inspection:
    """Build the inspector content for a client and its connections."""
    connected = len(client.connections)
    badge = ("● " if connected else "○ ") + trn("{n} connection", "{n} connections", connected)
    shown = Inspection(client.title, badge, Tone.OK if connected else Tone.MUTED)
    shown.facts = [Fact(tr("kind"), tr(client.kind)), Fact(tr("software"), client.software or UNKNOWN)]
    if client.application:
        shown.facts.insert(0, Fact(tr("application"), model.label_of(client.application), link=Link.application(client.application)))
    if client.group_id:
        shown.facts.append(Fact(tr("group"), client.group_id, link=Link.group(client.group_id)))
    elif client.most > 1:
        shown.facts.append(
            Fact(tr("instances"), tr("several clients share this ID; give each a unique client.id to tell them apart"), prose=True)
        )
    if client.acks is not None:
        shown.facts.append(Fact(with_terms("acks"), "all" if client.acks == -1 else str(client.acks)))
    if client.producer_id >= 0:
        shown.facts.append(Fact(tr("producer id"), str(client.producer_id)))
    shown.facts += [
        Fact(tr("produces"), format_byte_rate(client.produce_rate)),
        Fact(tr("fetches"), format_byte_rate(client.fetch_rate)),
    ]
    own = [model.connections[key] for key in sorted(client.connections) if key in model.connections]
    shown.facts += _last_error(model, own)
    shown.more_title = tr("Connections") if own else ""
    shown.more = [
        Fact(
            tr("broker {id}").format(id=connection.node_id),
            tr("{address} · {count} in flight").format(address=connection.level.address, count=format_count(connection.level.in_flight)),
            link=connection.link,
        )
        for connection in own[:ROWS_LISTED_MAX]
    ]
    show_metrics(shown, own)
    shown.actions = [("application.show", tr("Open"))]
    return shown


def _last_error(model: ClusterModel, connections: list[Connection]) -> list[Fact]:
    given = newest_error(connection.level for connection in connections)
    if given is None:
        return []
    reason = " · ".join(filter(None, (reason_of(given), format_ago(model.now_ms - given.last_ms))))
    return [Fact(tr("last error"), given.error, Tone.WARN, tip=advice_of(given)), Fact(tr("cause"), reason, prose=True)]


def inspect_connection(model: ClusterModel, connection: Connection) -> Inspection:
    """Build the inspector content for a connection, including the APIs used on it."""
    level = connection.level
    node = model.nodes.get(connection.node_id)
    shown = Inspection(
        level.client_id or tr("connection {id}").format(id=connection.key.connection_id),
        f"→ {node.name if node else connection.node_id}",
        Tone.MUTED,
    )
    shown.facts = [
        Fact(tr("address"), level.address),
        Fact(tr("listener"), level.listener),
        Fact(tr("software"), level.software or UNKNOWN),
        Fact(tr("requests"), format_count(level.requests)),
        Fact(tr("in flight"), format_count(level.in_flight)),
        Fact(tr("received"), f"{format_bytes(level.bytes_in)} · {format_byte_rate(connection.bytes_in.rate)}"),
        Fact(tr("sent"), f"{format_bytes(level.bytes_out)} · {format_byte_rate(connection.bytes_out.rate)}"),
    ]
    if (name := model.listed_name(level.application, instance=level.instance)) in model.applications:
        shown.facts.insert(0, Fact(tr("application"), model.label_of(name), link=Link.application(name)))
    if level.acks is not None:
        shown.facts.append(Fact(with_terms("acks"), "all" if level.acks == -1 else str(level.acks)))
    if level.producer_id >= 0:
        shown.facts.append(Fact(tr("producer id"), str(level.producer_id)))
    if level.group_id:
        shown.facts.append(Fact(tr("group"), level.group_id, link=Link.group(level.group_id)))
    if level.last_error:
        shown.facts += _last_error(model, [connection]) or [Fact(tr("last error"), level.last_error)]
    shown.more_title = tr("APIs used") if level.apis else ""
    shown.more = [Fact(f"{name} v{version}", format_count(count)) for name, version, count in level.apis[:_APIS_LISTED_MAX]]
    show_metrics(shown, [connection])
    shown.actions = [("clients.show", tr("Open"))]
    return shown


def _known_by_words(application: Application) -> str:
    words = {"process": tr("its process"), "container": tr("its container's address"), "address": tr("its address and client ID")}
    words["client-id"] = tr("its client ID only")
    instances = () if application.summary is None else application.summary.instances
    return join_names(sorted({words[instance.known_by] for instance in instances if instance.known_by is not None}))
