"""Combines the scenes of several topics into one, in which each broker, application and group appears once. Does not use Qt."""

from collections.abc import Sequence
from typing import Final

from kafkalab.ui.features.flow.topic_clients import Consumer, ConsumerGroup, Producer
from kafkalab.ui.features.flow.topic_scene import Broker, TopicScene
from kafkalab.ui.model.core.lag import Lag

TOPICS_MAX: Final = 3


def merged(scenes: Sequence[TopicScene]) -> TopicScene:
    """The first scene is that of the main topic, to which the form, *Your consumer* and the buttons that add cards belong."""
    if len(scenes) == 1:
        return scenes[0]
    brokers: dict[int, Broker] = {}
    producers: dict[str, Producer] = {}
    groups: dict[str, ConsumerGroup] = {}
    # Sort by name, so that nothing moves when another topic becomes the main one.
    for scene in sorted(scenes, key=lambda scene: scene.topic):
        for broker in scene.brokers:
            earlier = brokers.get(broker.node_id, broker._replace(rows=(), followed_partitions=()))
            followed = (f"{scene.topic}-{name.removeprefix('P')}" for name in broker.followed_partitions)
            brokers[broker.node_id] = broker._replace(
                rows=earlier.rows + broker.rows, followed_partitions=(*earlier.followed_partitions, *followed)
            )
        for producer in scene.producers:
            known = producers.get(producer.name, producer)
            producers[producer.name] = known._replace(topics=(*known.topics, scene.topic), controls=known.controls or producer.controls)
        for group in scene.groups:
            own = group._replace(members=tuple(_with_topic(member, scene.topic) for member in group.members))
            groups[group.group_id] = _merged_group(groups[group.group_id], own) if group.group_id in groups else own
    return scenes[0]._replace(
        other_topics=tuple(scene.topic for scene in scenes[1:]),
        brokers=tuple(brokers[node_id] for node_id in sorted(brokers)),
        producers=tuple(producers.values()),
        groups=tuple(groups.values()),
        key_length=max(scene.key_length for scene in scenes),
        value_length=max(scene.value_length for scene in scenes),
        longest_record=max((scene.longest_record for scene in scenes), key=len),
    )


def _with_topic(member: Consumer, topic: str) -> Consumer:
    return member._replace(assignment=tuple((topic, number) for number in member.partitions))


def _merged_group(first: ConsumerGroup, second: ConsumerGroup) -> ConsumerGroup:
    members = {member.key: member for member in first.members}
    for member in second.members:
        members[member.key] = _merged_member(members[member.key], member) if member.key in members else member
    return first._replace(members=tuple(members.values()), lag=_total(first.lag, second.lag), add=first.add or second.add)


def _merged_member(first: Consumer, second: Consumer) -> Consumer:
    controls = first.controls or second.controls
    if not first.assignment or not second.assignment:
        return (second if second.assignment else first)._replace(controls=controls)
    assignment = first.assignment + second.assignment
    detail = ", ".join(f"{topic}-{number}" for topic, number in assignment)
    lag = _total(first.lag, second.lag)
    # The order of fetches from different topics is not known here, so neither record can be called the last.
    return first._replace(assignment=assignment, detail=detail, committed=None, lag=lag, fetched="", controls=controls)


def _total(first: Lag | None, second: Lag | None) -> Lag | None:
    if first is None or second is None:
        return second if first is None else first
    return first.plus(second)
