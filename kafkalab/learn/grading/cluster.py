"""Sets up the temporary cluster for one case."""

from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from kafkalab.client.client import GROUP_KEY, TRANSACTION_KEY, KafkaClient
from kafkalab.client.groups import committed_offsets
from kafkalab.client.offsets import LATEST, list_offsets, partitions_of
from kafkalab.client.topics import create_topic, retry_on_new
from kafkalab.cluster.options import ClusterOptions, RecordOptions
from kafkalab.learn.exercises.spec import CaseSpec, ExerciseSpec


class Layout(NamedTuple):
    """The leader of each partition when a case starts. The first output leader is not the group's coordinator."""

    output_leaders: Sequence[int]
    input_leaders: Sequence[int]


def cluster_options(spec: ExerciseSpec, case: CaseSpec, title: str) -> ClusterOptions:
    """The control API is off, so the program cannot end a fault."""
    return ClusterOptions(
        brokers=3 if case.fault == "unreplicated-write" else spec.brokers,
        controllers=1,
        port=0,
        fast=True,
        control=None,
        record=RecordOptions(path=None, source="audit", title=title),
    )


def create_topics(client: KafkaClient, broker_ids: Sequence[int], spec: ExerciseSpec) -> Layout:
    """Create the topics, and wait until they are ready, so that the program's first requests succeed."""
    key = spec.input.group or spec.output.topic
    coordinators = {client.retry(partial(client.coordinator, key, key_type)) for key_type in (GROUP_KEY, TRANSACTION_KEY)}
    brokers = sorted(broker_ids, key=lambda broker_id: broker_id in coordinators)
    outputs = _assignment(spec, brokers, spec.output.partitions)
    inputs = _assignment(spec, brokers[::-1], spec.input.partitions)
    topics = {spec.output.topic: outputs}
    if spec.output.dead_letter_topic:
        topics[spec.output.dead_letter_topic] = _assignment(spec, brokers[::-1], spec.brokers)
    if spec.is_service:
        topics[spec.input.topic] = inputs
    for topic, assignment in topics.items():
        create_topic(client, topic, -1, -1, {}, assignment)
    for topic in topics:
        retry_on_new(client, partial(_list_ends, client, topic))
    if spec.is_service:
        committed_offsets(client, spec.input.group)
    return Layout([replicas[0] for replicas in outputs], [replicas[0] for replicas in inputs])


def _assignment(spec: ExerciseSpec, brokers: list[int], partitions: int) -> list[list[int]]:
    """Spread the leaders over three brokers. Otherwise, the first broker leads all partitions."""
    if not spec.has_three_brokers:
        return [brokers] * partitions
    # Each lap starts one broker further on, so that the leader is not simply a key's hash modulo 3.
    starts = [(partition + partition // len(brokers)) % len(brokers) for partition in range(partitions)]
    return [brokers[start:] + brokers[:start] for start in starts]


def _list_ends(client: KafkaClient, topic: str) -> None:
    list_offsets(client, dict.fromkeys(partitions_of(client, topic), LATEST))
