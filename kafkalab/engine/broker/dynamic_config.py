"""Applies a node's dynamic configs from the metadata (KIP-226)."""

import logging

from kafkalab.engine.common.config import BrokerConfig, ConfigError, applicable, settings_without_effect, warning_of
from kafkalab.engine.metadata.image import CONFIG_BROKER, MetadataDelta, MetadataImage

log = logging.getLogger(__name__)


class DynamicConfig:
    """Applies dynamic config changes to a node. It must run before the other metadata publishers, so that they see the new values."""

    def __init__(self, node_id: int, config: BrokerConfig) -> None:
        self._node_id = node_id
        self._config = config
        self._named: frozenset[str] = frozenset()
        """Configs that have already been logged as having no effect."""

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Apply changes to this node's configs or to the cluster-wide defaults."""
        names = ("", str(self._node_id))
        if not any(resource.type == CONFIG_BROKER and resource.name in names for resource in delta.changed_configs):
            return
        dynamic_default = applicable(image.config(CONFIG_BROKER, ""), per_broker=False)
        dynamic = applicable(image.config(CONFIG_BROKER, str(self._node_id)), per_broker=True)
        self._warn_ineffective_configs(settings_without_effect({**dynamic_default, **dynamic}))
        try:
            changed = self._config.apply_dynamic(dynamic_default, dynamic)
        except ConfigError as error:
            # These configs may have passed validation on another node and still be invalid here, because the two nodes can have different
            # static configs.
            log.error("node %d: cannot apply the dynamic configs: %s", self._node_id, error)
        else:
            if changed:
                log.info("node %d: configs changed: %s", self._node_id, ", ".join(sorted(changed)))

    def _warn_ineffective_configs(self, found: list[str]) -> None:
        if new := [name for name in found if name not in self._named]:
            log.warning("node %d: %s", self._node_id, warning_of(new))
        self._named = frozenset(found)
