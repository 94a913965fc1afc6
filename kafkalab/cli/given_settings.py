"""Merges command-line configs and topics. ``--config`` overrides ``--env-file``, which overrides ``--config-file``."""

import logging
import os
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from kafkalab.client.config_providers import fill_variables
from kafkalab.cluster.containers.derived_listeners import has_listeners, lacks_listeners, with_derived_listeners
from kafkalab.cluster.new_topics import parse_topics
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.listeners import LISTENER_KEYS, LISTENERS
from kafkalab.cluster.plan.settings import OWNED_KEYS, OWNED_ON_ZOOKEEPER, ZOOKEEPER_KEYS, read_settings
from kafkalab.engine.common.config import parse_key_value, read_properties
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE

_log = logging.getLogger(__name__)


def with_settings(
    options: ClusterOptions, pairs: Sequence[str], config_file: Path | None, env_files: Sequence[Path], topic_texts: Sequence[str]
) -> ClusterOptions:
    """Add the configs and topics to the options. If no cluster id is given, use the one from the env files.

    :raises ConfigError: when a file cannot be read, or a config in it is not allowed.
    :raises HostError: when a host is not allowed.
    :raises ValueError: when a topic specification is malformed.
    """
    if options.zookeeper:
        config = read_settings(pairs, config_file, owned_keys=OWNED_KEYS | OWNED_ON_ZOOKEEPER, zookeeper_keys=ZOOKEEPER_KEYS)
    else:
        config = read_settings(pairs, config_file)
    topics = parse_topics(topic_texts, on_zookeeper=bool(options.zookeeper))
    if config_file is not None and options.data_dir is None:
        _warn_unused_log_dirs(config_file)
    is_of_container = False
    if env_files:
        from kafkalab.cluster.containers.variables import read_container

        given = {parse_key_value(pair)[0] for pair in pairs}
        container = read_container(env_files, given, os.environ, on_zookeeper=bool(options.zookeeper))
        config |= {key: value for key, value in container.settings.items() if key not in given}
        topics += [topic for topic in container.topics if all(topic.name != other.name for other in topics)]
        options = replace(options, cluster_id=container.cluster_id if options.cluster_id is None else options.cluster_id)
        is_of_container = has_listeners(container.settings) and LISTENERS not in given
    # Expand variables only in the listener configs. All other configs must keep their variable references, because the app saves them.
    listeners = {key: value for key, value in fill_variables(config).items() if key in LISTENER_KEYS}
    if is_of_container or lacks_listeners(listeners):
        config = with_derived_listeners(config | listeners, host=options.host, advertised_host=options.advertised_host)
        if LISTENERS in config:
            options = replace(options, host=None, advertised_host=None)
    return replace(options, config=config, topics=tuple(topics))


def _warn_unused_log_dirs(config_file: Path) -> None:
    """Warn if the config file points to log directories that are already formatted. The new cluster will not use the data in them.

    This command always creates its own cluster, even if a running Kafka installation uses those directories.
    """
    # Read only regular files. A pipe has already been read once and cannot be read again.
    found = {key: value for key, value, _ in read_properties(config_file)} if config_file.is_file() else {}
    folders = [text.strip() for text in found.get("log.dirs", found.get("log.dir", "")).split(",")]
    if formatted := [text for text in folders if text and os.path.exists(Path(text, META_PROPERTIES_FILE))]:
        alone = f", or add --data-dir {formatted[0]}" if len(folders) == 1 else ""
        _log.warning(
            "%s is formatted but will NOT be used. KafkaLab is starting a separate cluster that does not have that directory's cluster ID, "
            "users or records. To start the formatted node and keep its records, run kafka-server-start.sh %s%s",
            ", ".join(formatted),
            config_file,
            alone,
        )
