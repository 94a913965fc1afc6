"""Inspector content for nodes and the quorum."""

from kafkalab.ui.itemmodels.inspected import Fact, Inspection
from kafkalab.ui.itemmodels.inspected_faults import fault_facts
from kafkalab.ui.itemmodels.inspected_zookeeper import server_facts, session_facts
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.elections import raft_state
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import NODE_SIGNS, NodeState, Tone
from kafkalab.ui.model.diagnoses.progress import logs_words
from kafkalab.ui.theme.formats import (
    UNKNOWN,
    format_ago,
    format_byte_rate,
    format_bytes,
    format_clock,
    format_clock_second,
    format_count,
    format_ms,
    format_offset,
    format_rate,
)


def inspect_node(model: ClusterModel, node: Node, now_ms: float) -> Inspection:
    """Build the inspector content for a node: its state, registration, data and traffic."""
    sign = NODE_SIGNS[node.state]
    shown = Inspection(node.name, f"{sign.glyph} {sign.word}", sign.tone)
    facts = shown.facts
    if node.since_ms > 0:
        facts.append(
            Fact(
                tr("since") if model.can("see_node_states") else tr("state first seen"),
                f"{format_clock(node.since_ms)} · {format_ago(now_ms - node.since_ms)}",
            )
        )
    if node.cause:
        facts.append(Fact(tr("cause"), tr_message(node.cause), sign.tone if node.is_down else Tone.TEXT, prose=True))
    if node.obstacle:
        tip = tr("A broker serves clients only after it has registered with the active controller.")
        facts.append(Fact(tr("startup"), node.obstacle, Tone.WARN, prose=True, tip=tip))
    if node.logs is not None:
        tip = (
            tr("the broker did not shut down cleanly, so each log is scanned from its recovery point")
            if node.logs.work == "recovering"
            else ""
        )
        facts.append(Fact(tr("logs"), logs_words(node.logs), Tone.ACCENT, prose=True, tip=tip))
    facts.append(Fact(tr("address"), node.address or UNKNOWN))
    if node.pid > 0:
        facts.append(Fact(tr("process id"), str(node.pid)))
    if node.is_controller or node.node_id == model.controller_id:
        facts += _cluster_facts(model)
    if node.is_controller:
        facts += _member_details(model, node.node_id, now_ms)
    facts += server_facts(model, node) if node.is_zookeeper else session_facts(model, node, now_ms)
    if node.is_broker:
        facts += [
            Fact(tr("broker epoch"), format_offset(node.broker_epoch)),
            Fact(
                tr("registration"),
                tr("fenced") if node.fenced else UNKNOWN if node.state is NodeState.UNREACHED else tr("unfenced"),
                Tone.WARN if node.fenced else Tone.TEXT,
            ),
            Fact(tr("leads"), _format_fraction(node.leads, node.hosts)),
            Fact(
                tr("in-sync replicas"),
                _format_fraction(node.in_sync, node.hosts),
                Tone.TEXT if node.in_sync == node.hosts else Tone.WARN,
            ),
        ]
        stale_leads = model.stale_leads(node.node_id)
        if stale_leads:
            tip = tr(
                "this broker is isolated and has not detected that it is no longer the leader, so clients with stale metadata may "
                "still send requests to it"
            )
            facts.append(Fact(tr("stale leader for"), trn("{n} partition", "{n} partitions", stale_leads), Tone.WARN, tip=tip))
        if node.rack:
            facts.append(Fact(tr("rack"), node.rack))
        held = [partition.replicas[node.node_id] for partition in model.hosted_partitions(node.node_id)]
        size = format_bytes(sum(replica.size_bytes for replica in held))
        if model.can("see_logs"):
            size = trn("{n} segment", "{n} segments", sum(replica.segments for replica in held)) + f" · {size}"
        facts.append(Fact(tr("data"), UNKNOWN if any(replica.size_bytes < 0 for replica in held) else size))
    if not model.can("see_clients"):
        facts.append(Fact(tr("traffic"), UNKNOWN, tip=tr("Node traffic metrics are not available for attached clusters.")))
        return shown
    shown.more_title = tr("Traffic")
    if node.is_broker:
        shown.more = [Fact(tr("produced"), format_byte_rate(node.produced.rate)), Fact(tr("fetched"), format_byte_rate(node.fetched.rate))]
    shown.more += [
        Fact(tr("from peers"), format_byte_rate(node.peer_in.rate), tip=tr("from other nodes: replication and the metadata log")),
        Fact(tr("to peers"), format_byte_rate(node.peer_out.rate), tip=tr("to other nodes: replication and the metadata log")),
        Fact(tr("requests"), format_rate(node.requests.rate)),
        Fact(tr("connections"), format_count(model.connections_of(node.node_id))),
        *(Fact(reason.replace("_", " "), format_count(count), Tone.WARN) for reason, count in node.bad_input if count),
    ]
    if node.is_zookeeper:
        shown.more_title, shown.more = "", []
    # List injected faults first, because they help explain the values listed after them.
    shown.facts[:0] = fault_facts(model, node)
    shown.actions = [
        ("node.kill", tr("Kill")),
        ("node.stop", tr("Stop")),
        ("node.pause", pause_word(node)),
        ("node.restart", tr("Restart")),
        ("link.isolate", tr("Isolate…")),
    ]
    if model.faults.of(node.node_id):
        shown.actions.append(("link.heal", tr("Heal")))
    return shown


def _cluster_facts(model: ClusterModel) -> list[Fact]:
    return [Fact(tr("cluster ID"), model.cluster_id, tip=model.cluster_id)] if model.cluster_id else []


def _format_fraction(count: int, total: int) -> str:
    return tr("{count} of {total}").format(count=format_count(count), total=format_count(total))


def _epoch(epoch: int) -> str:
    return tr("epoch {epoch}").format(epoch=epoch)


def _member_details(model: ClusterModel, node_id: int, now_ms: float) -> list[Fact]:
    """Return the inspector rows that describe a controller's membership in the quorum."""
    quorum = model.quorum
    member = quorum.members.get(node_id)
    if member is None:
        return []
    is_voter = not member.is_observer and (not member.voters or node_id in member.voters)
    role = raft_state(member.state)
    stale = member.epoch < quorum.epoch
    lag = quorum.lag_of(node_id)
    facts = [
        Fact(tr("quorum role"), f"{role} · {tr('voter') if is_voter else tr('observer')}"),
        Fact(
            tr("epoch"),
            tr("{epoch} (quorum epoch: {newest})").format(epoch=member.epoch, newest=quorum.epoch) if stale else format_count(member.epoch),
            Tone.WARN if stale else Tone.TEXT,
        ),
    ]
    if member.changed_at_ms >= 0:
        facts.append(Fact(tr("in this role since"), format_clock(member.changed_at_ms), tip=format_ago(now_ms - member.changed_at_ms)))
        if member.cause:
            facts.append(Fact(tr("because"), tr_message(member.cause), prose=True, tip=tr_message(member.cause)))
    facts += [
        Fact(tr("high watermark"), format_offset(member.high_watermark)),
        Fact(
            tr("log end"),
            format_offset(member.log_end_offset) + _lag_text(lag),
            Tone.WARN if lag else Tone.TEXT,
        ),
    ]
    if member.snapshot_end_offset >= 0:
        name = f"{member.snapshot_end_offset:020}-{member.snapshot_epoch:010}.checkpoint"
        words = tr("up to offset {offset} · epoch {epoch}").format(
            offset=format_offset(member.snapshot_end_offset), epoch=member.snapshot_epoch
        )
        facts.append(Fact(tr("newest snapshot"), words, tip=name))
    if member.directory_id:
        facts.append(Fact(tr("directory id"), member.directory_id))
    elections = [election for election in quorum.elections if election.leader == node_id]
    if elections:
        won = elections[-1]
        facts.append(Fact(tr("last elected"), f"{format_clock(won.at_ms)} · {_epoch(won.epoch)}", tip=tr_message(won.cause)))
        if won.cause and quorum.leader_id == node_id:
            facts.append(Fact(tr("election cause"), tr_message(won.cause), prose=True, tip=tr_message(won.cause)))
    return facts


def inspect_quorum(model: ClusterModel) -> Inspection:
    """Build the inspector content for the controller quorum: its members, last election and latest votes."""
    quorum = model.quorum
    leader = quorum.leader_id
    if leader < 0 and not model.can("see_node_states"):
        return Inspection(tr("quorum"), tr("not reported by the cluster"), Tone.MUTED)
    shown = Inspection(
        tr("quorum"),
        tr("leader {id}").format(id=leader) if leader >= 0 else "✕ " + tr("no leader"),
        Tone.ACCENT if leader >= 0 else Tone.ERROR,
    )
    shown.facts = [
        Fact(tr("epoch"), format_count(quorum.epoch)),
        Fact(tr("voters"), format_count(quorum.voter_count if model.can("see_node_states") else len(model.controllers))),
        *_cluster_facts(model),
    ]
    for voter in quorum.voters:
        behind = _lag_text(quorum.lag_of(voter.node_id))
        words = tr("{state} · log end {end} · high watermark {watermark}").format(
            state=raft_state(voter.state), end=format_offset(voter.log_end_offset) + behind, watermark=format_offset(voter.high_watermark)
        )
        shown.facts.append(
            Fact(
                tr("controller {id}").format(id=voter.node_id),
                words,
                Tone.WARN if voter.epoch < quorum.epoch else Tone.TEXT,
                Link.node(voter.node_id),
                prose=True,
            )
        )
    if quorum.elections:
        won = quorum.elections[-1]
        shown.facts.append(
            Fact(
                tr("last election"),
                f"{format_clock(won.at_ms)} · {tr('leader {id}').format(id=won.leader)} · {_epoch(won.epoch)}",
                link=Link.node(won.leader),
            )
        )
        if won.cause:
            shown.facts.append(Fact(tr("because"), tr_message(won.cause), prose=True))
        if won.votes:
            shown.facts.append(Fact(tr("votes from"), ", ".join(map(str, won.votes))))
        if won.gap_ms >= 0:
            shown.facts.append(Fact(tr("no leader for"), format_ms(won.gap_ms), Tone.WARN))
    votes = list(quorum.votes)[-8:]
    shown.more_title = tr("Latest votes") if votes else ""
    shown.more = [
        Fact(
            f"{format_clock_second(vote.at_ms)}  {vote.voter_id} → {vote.candidate_id}",
            f"{_epoch(vote.epoch)} {tr('pre-vote') + ' ' if vote.pre_vote else ''}{tr('✓ granted') if vote.granted else tr('✕ rejected')}",
            Tone.OK if vote.granted else Tone.WARN,
            prose=True,
        )
        for vote in reversed(votes)
    ]
    return shown


def pause_word(node: Node | None) -> str:
    return tr("Resume") if node is not None and node.state is NodeState.PAUSED else tr("Pause")


def _lag_text(lag: int) -> str:
    return " · " + tr("{count} behind").format(count=format_count(lag)) if lag else ""
