"""Removes the labels from the topic diagram that a first lesson has not taught yet. Does not use Qt."""

from kafkalab.ui.features.flow.topic_clients import ConsumerGroup
from kafkalab.ui.features.flow.topic_scene import Broker, ReplicaRow, TopicScene
from kafkalab.ui.model.core.states import Tone


def plain_scene(scene: TopicScene) -> TopicScene:
    """Leave out controllers, leaders, producer settings, group states, commits and lag. Problems of producers and replicas stay visible."""
    return scene._replace(
        producers=tuple(each._replace(detail="") if each.tone is Tone.MUTED else each for each in scene.producers),
        brokers=tuple(map(_plain_broker, scene.brokers)),
        groups=tuple(map(_plain_group, scene.groups)),
        is_plain=True,
        controllers=None,
    )


def _plain_broker(broker: Broker) -> Broker:
    return broker._replace(rows=tuple(map(_plain_row, broker.rows)))


def _plain_row(row: ReplicaRow) -> ReplicaRow:
    positions = tuple(reader for reader in row.readers if reader.is_position)
    return row._replace(status="", short_status="", readers=positions) if row.is_leader else row._replace(readers=positions)


def _plain_group(group: ConsumerGroup) -> ConsumerGroup:
    members = (each._replace(lag=None, committed=None, detail=each.detail if each.partitions else "") for each in group.members)
    return group._replace(lag=None, note="", tone=Tone.MUTED, tip="", members=tuple(members))
