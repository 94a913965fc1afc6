"""Messages for events from a ZooKeeper ensemble and from the brokers that use it."""

import logging
from typing import Final

from kafkalab.engine.telemetry import zookeeper as zk
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words


def hexadecimal(value: int) -> str:
    """Format a zxid or session id in hexadecimal, as ZooKeeper's tools do."""
    return f"{value % 2**64:#x}"


def _state_changed(event: zk.EnsembleStateChanged, say: Voice) -> Words:
    if event.new_state == "looking":
        text = say.tr("{name} is looking for a leader")
    elif event.new_state == "synchronizing":
        text = say.tr("{name} is synchronizing")
    else:
        text = say.tr("{name} is the leader") if event.new_state == "leading" else say.tr("{name} is following {leader}")
    return Words(text.format(name=say.node(event.node_id), leader=event.leader_id), say.message(event.cause))


def _leader_elected(event: zk.EnsembleLeaderElected, say: Voice) -> Words:
    followers = say.tr("followers: {ids}").format(ids=", ".join(map(str, event.followers))) if event.followers else ""
    headline = say.tr("{node} is the ensemble leader, epoch {epoch}").format(node=say.node(event.node_id), epoch=event.epoch)
    return Words(headline, say.message(event.cause), followers, f"zxid {hexadecimal(event.last_zxid)}")


def _synchronized(event: zk.FollowerSynchronized, say: Voice) -> Words:
    if event.method == "SNAP":
        method = say.tr("SNAP: received a full snapshot")
    elif event.method == "TRUNC":
        method = say.tr("TRUNC: discarded uncommitted proposals")
    else:
        method = say.trn("DIFF: received {n} missing transaction", "DIFF: received {n} missing transactions", event.transactions)
    headline = say.tr("{name} is following {leader}").format(name=say.node(event.node_id), leader=event.leader_id)
    return Words(headline, method, f"zxid {hexadecimal(event.last_zxid)}")


def _session_ended(event: zk.ZkSessionEnded, say: Voice) -> Words:
    owner = say.node(event.broker_id) if event.broker_id >= 0 else say.tr("client {id}").format(id=hexadecimal(event.session_id))
    deleted = say.tr("ephemeral znodes deleted: {paths}").format(paths=say.names(event.ephemerals)) if event.ephemerals else ""
    if not event.is_expired:
        return Words(say.tr("{name} closed its ZooKeeper session").format(name=owner), deleted)
    silence = say.tr("ZooKeeper received no heartbeat for {time}").format(time=say.span(event.timeout_ms))
    return Words(say.tr("the ZooKeeper session for {name} expired").format(name=owner), silence, deleted)


def _session_changed(event: zk.ZkSessionChanged, say: Voice) -> Words:
    if event.state == "connected":
        text = say.tr("{name} connected to ZooKeeper")
    elif event.state == "disconnected":
        text = say.tr("{name} lost its connection to ZooKeeper")
    else:
        text = say.tr("{name} detected that its session has expired")
    session = say.tr("session {id}").format(id=hexadecimal(event.session_id))
    return Words(text.format(name=say.node(event.node_id)), event.address, session)


def election_stepped(event: zk.ControllerElectionStepped, say: Voice) -> Words:
    """Describe one step of a controller election among the brokers."""
    name = say.node(event.node_id)
    partitions = say.trn("{n} partition", "{n} partitions", event.partitions)
    match event.step:
        case "vacant":
            return Words(say.tr("the /controller znode no longer exists"), say.tr("a watch set by {name} fired").format(name=name))
        case "won":
            headline = say.tr("{name} is the controller, epoch {epoch}").format(name=name, epoch=event.controller_epoch)
            return Words(headline, say.tr("it was the first broker to create the /controller znode"))
        case "lost":
            winner = say.tr("{name} created the znode first").format(name=say.node(event.winner_id)) if event.winner_id >= 0 else ""
            return Words(say.tr("{name} lost the controller election").format(name=name), winner)
        case "read":
            znodes = say.trn("{n} znode", "{n} znodes", event.znodes)
            return Words(say.tr("{name} read the cluster state from ZooKeeper").format(name=name), znodes, partitions)
        case "pushed":
            brokers = say.trn("{n} broker", "{n} brokers", event.brokers)
            return Words(say.tr("{name} pushed the cluster state to the brokers").format(name=name), brokers, partitions)
        case _:
            return Words(say.tr("{name} is no longer the controller").format(name=name), say.message(event.cause))


WORDINGS: Final[Wordings] = {
    # Use DEBUG, because the log line for the election already includes the winner and the cause.
    zk.EnsembleStateChanged: Wording(_state_changed, logging.DEBUG),
    zk.EnsembleLeaderElected: Wording(_leader_elected),
    zk.FollowerSynchronized: Wording(_synchronized),
    zk.ZkSessionEnded: Wording(_session_ended, lambda event: logging.INFO if event.broker_id >= 0 else logging.DEBUG),
    zk.ZkSessionChanged: Wording(_session_changed),
    zk.ControllerElectionStepped: Wording(
        election_stepped, lambda event: logging.DEBUG if event.step in ("vacant", "lost") else logging.INFO
    ),
}
