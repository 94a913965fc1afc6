"""Parses the initial topics given on the command line, and creates them at startup."""

import logging
import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.cluster.errors import RequestRejected
from kafkalab.engine.common.config.topic_config import validate_topic_configs
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.topic_names import invalid_topic_name

if TYPE_CHECKING:
    from kafkalab.cluster.commands.cluster import ClusterCommands

_log = logging.getLogger(__name__)

_TOPIC: Final = re.compile(
    r"(?P<name>[\w.-]+)(?P<numbers>(?::[1-9]\d{0,3}){0,2})(?::(?:(?P<policy>compact|delete|compact,delete|delete,compact)|(?P<settings>[a-z][\w.]*=.*)))?",
    re.ASCII,
)
_BETWEEN_SETTINGS: Final = re.compile(r",\s*(?=[\w.]+=)")
"""Matches a comma that is followed by another config key. Any other comma is part of a value, as in ``cleanup.policy=compact,delete``."""


class NewTopic(NamedTuple):
    """The arguments for ``create_topic``. A value of -1 selects the broker default."""

    name: str
    partitions: int = -1
    replication_factor: int = -1
    config: Mapping[str, str] | None = None


def parse_topic(text: str, *, on_zookeeper: bool = False) -> NewTopic:
    """Parse a topic definition of the form ``NAME[:PARTITIONS[:REPLICAS]][:KEY=VALUE,…]``.

    The config part can also be just ``compact`` or ``delete``, which is shorthand for setting ``cleanup.policy``.

    :raises ValueError: if the text is malformed or a config is invalid.
    """
    match = _TOPIC.fullmatch(text)
    if match is None:
        forms = "NAME, NAME:PARTITIONS or NAME:PARTITIONS:REPLICAS, with numbers from 1, such as orders:3"
        raise ValueError(
            f"{text!r} is not a valid topic. Use {forms}. Put configs last: orders:3:cleanup.policy=compact,retention.ms=60000."
        )
    if reason := invalid_topic_name(match["name"]):
        raise ValueError(reason)
    settings = f"cleanup.policy={match['policy']}" if match["policy"] else match["settings"]
    config = dict(pair.partition("=")[::2] for pair in _BETWEEN_SETTINGS.split(settings)) if settings else None
    try:
        validate_topic_configs(config or {}, on_zookeeper=on_zookeeper)
    except ApiError as e:
        raise ValueError(f"Topic {match['name']}: {e.message}") from None
    partitions, replication_factor, *_ = (*map(int, match["numbers"].split(":")[1:]), -1, -1)
    return NewTopic(match["name"], partitions, replication_factor, config)


def parse_topics(texts: Iterable[str], *, on_zookeeper: bool = False) -> list[NewTopic]:
    """Parse several topic definitions.

    :raises ValueError: if :func:`parse_topic` rejects a definition, or if two definitions of the same topic conflict.
    """
    topics: dict[str, NewTopic] = {}
    for text in texts:
        topic = parse_topic(text, on_zookeeper=on_zookeeper)
        if topics.setdefault(topic.name, topic) != topic:
            raise ValueError(f"Topic {topic.name} has two conflicting definitions. Remove one of them.")
    return list(topics.values())


def create_missing(cluster: ClusterCommands, topics: Iterable[NewTopic]) -> None:
    """Create the topics that do not exist yet. Existing topics keep their records and configs.

    :raises HostError: if the cluster rejects a topic.
    """
    for topic in topics:
        try:
            cluster.create_topic(*topic)
        except RequestRejected as e:
            if e.error is not Errors.TOPIC_ALREADY_EXISTS:
                raise
            _log.info("topic %s already exists; its partitions and configs are unchanged", topic.name)
