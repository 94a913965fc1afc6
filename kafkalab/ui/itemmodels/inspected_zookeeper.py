"""Inspector content for the ZooKeeper ensemble, its servers and broker sessions."""

from kafkalab.analysis.wording.zookeeper import hexadecimal
from kafkalab.ui.itemmodels.inspected import Fact, Inspection
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.terms import as_term
from kafkalab.ui.theme.formats import format_count, format_ms, join_names


def inspect_ensemble(model: ClusterModel) -> Inspection:
    """Build the inspector content for the ZooKeeper ensemble: its leader, its size and the Kafka controller."""
    ensemble = model.ensemble
    if ensemble.leader_id >= 0:
        shown = Inspection(tr("ZooKeeper"), tr("leader {id}").format(id=ensemble.leader_id), Tone.ACCENT)
    else:
        shown = Inspection(tr("ZooKeeper"), "✕ " + tr("no leader"), Tone.ERROR)
    shown.facts = [
        Fact("zookeeper.connect", ",".join(node.address for node in model.zookeepers if node.address)),
        Fact(tr("epoch"), format_count(ensemble.epoch)),
        Fact(tr("znodes"), format_count(len(ensemble.znodes))),
        Fact(tr("sessions"), format_count(len(ensemble.sessions))),
        controller_fact(model),
    ]
    return shown


def controller_fact(model: ClusterModel) -> Fact:
    """Return the inspector row that shows the active controller, in either KRaft or ZooKeeper mode."""
    node_id, is_broker = model.controller_id, model.is_zookeeper_mode
    # The epoch may be unknown, because a Kafka client cannot query the controller epoch in ZooKeeper mode.
    epoch = model.ensemble.controller_epoch if is_broker else model.quorum.epoch
    words = tr("{id} · epoch {epoch}").format(id=node_id, epoch=epoch) if epoch else str(node_id)
    link = Link.controller() if is_broker else Link.quorum()
    return Fact(tr("controller"), words if node_id >= 0 else tr("none"), link=link if model.exists(link) else None)


def server_facts(model: ClusterModel, node: Node) -> list[Fact]:
    """The properties of a running ZooKeeper server."""
    ensemble = model.ensemble
    if (member := ensemble.members.get(node.node_id)) is None:
        return []
    role, tone = ensemble.role_of(node.node_id)
    clients = ensemble.clients.get(node.node_id)
    connected = sorted(model.session_owner(session_id) for session_id, _ in clients.connected) if clients else []
    return [
        Fact(tr("role"), role, Tone.TEXT if tone is Tone.MUTED else tone, Link.ensemble()),
        Fact(
            tr("last zxid"),
            hexadecimal(member.last_zxid),
            tip=tr("The upper 32 bits are the epoch, and the lower 32 bits count the writes in that epoch."),
        ),
        Fact(tr("clients"), join_names(connected) or tr("none"), prose=True),
        Fact(tr("watches"), format_count(len(clients.watches) if clients else 0)),
    ]


def session_facts(model: ClusterModel, node: Node, now_ms: float) -> list[Fact]:
    """Return the inspector rows that describe a broker's ZooKeeper session."""
    if (sign := model.session_sign_of(node, now_ms)) is None:
        return []
    ensemble = model.ensemble
    facts = [Fact(tr("ZooKeeper"), sign.words, Tone.TEXT if sign.tone is Tone.MUTED else sign.tone, Link.ensemble())]
    if (session := ensemble.session_of(node.node_id)) is not None:
        server_id = ensemble.server_of(session.session_id)
        facts += [
            Fact(tr("session id"), hexadecimal(session.session_id)),
            Fact(as_term(tr("session timeout"), "zookeeper-session"), format_ms(session.timeout_ms), tip="zookeeper.session.timeout.ms"),
            Fact(tr("connected to"), model.node_name(server_id) if server_id >= 0 else tr("none"), prose=True),
        ]
    belief = ensemble.beliefs.get(node.node_id)
    if node.node_id == model.controller_id:
        facts.append(Fact(tr("controller epoch"), format_count(ensemble.controller_epoch), Tone.ACCENT, Link.controller()))
    elif belief is not None and belief.controller_id == node.node_id:
        tip = tr(
            "This controller has not detected that it was replaced. ZooKeeper and the brokers reject its requests because its "
            "epoch is stale."
        )
        facts.append(Fact(tr("stale controller epoch"), format_count(belief.controller_epoch), Tone.WARN, tip=tip))
    return facts
