"""The supported ``zoo.cfg`` configs, with ZooKeeper's names and defaults. As in ZooKeeper, unknown keys are ignored."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.zookeeper.ensemble.wire import JUTE_MAXBUFFER
from kafkalab.engine.zookeeper.ensemble.zab.interface import ZabConfig

_INT_MAX: Final = 2**31 - 1
_BUFFER_MAX: Final = 16 << 20
_TICK_MAX_MS: Final = 3_600_000


@dataclass(frozen=True, slots=True)
class ZooKeeperSettings:
    """A validated server config."""

    zab: ZabConfig
    session_timeout_min_ms: int
    session_timeout_max_ms: int
    request_bytes_max: int

    @classmethod
    def parse(cls, config: Mapping[str, str]) -> ZooKeeperSettings:
        """Parse and validate a server config.

        :raises ConfigError: if a value is not a number or is out of range.
        """

        def number(key: str, default: int, least: int = 1, most: int = _INT_MAX) -> int:
            text = config.get(key, "-1").strip()
            # In ZooKeeper, -1 selects the default value.
            if text == "-1":
                return default
            if not (text.isascii() and text.isdigit() and len(text) <= len(str(most)) and least <= int(text) <= most):
                raise ConfigError(key, text, f"{key} cannot be {text!r}", f"{least} to {most}")
            return int(text)

        tick_ms = number("tickTime", 3_000, 10, _TICK_MAX_MS)
        zab = ZabConfig(
            tick_ms=tick_ms,
            init_limit=number("initLimit", 10),
            sync_limit=number("syncLimit", 5),
            snap_count=number("snapCount", 100_000, 2),
            snap_retain_count=max(3, number("autopurge.snapRetainCount", 3, 0)),
        )
        most_ms = number("maxSessionTimeout", 20 * tick_ms)
        least_ms = number("minSessionTimeout", 2 * tick_ms)
        if least_ms > most_ms:
            raise ConfigError("minSessionTimeout", str(least_ms), f"minSessionTimeout {least_ms} is above maxSessionTimeout {most_ms}")
        return cls(zab, least_ms, most_ms, number("jute.maxbuffer", JUTE_MAXBUFFER, 1_024, _BUFFER_MAX))

    def granted_timeout_ms(self, asked_ms: int) -> int:
        return min(max(asked_ms, self.session_timeout_min_ms), self.session_timeout_max_ms)
