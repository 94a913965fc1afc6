"""Finds the quotas that apply to a client, and tracks their usage. Clients that share a quota on this node also share its usage meter."""

from collections import OrderedDict
from typing import Final, NamedTuple

from kafkalab.engine.broker.quotas.meters import Rate, TokenBucket, Windows
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.metadata.image import MetadataImage, QuotaEntityKey
from kafkalab.engine.telemetry.levels import AppliedQuota

USER: Final = "user"
CLIENT_ID: Final = "client-id"

PRODUCE: Final = "producer_byte_rate"
FETCH: Final = "consumer_byte_rate"
REQUEST: Final = "request_percentage"
MUTATION: Final = "controller_mutation_rate"

METERS_KEPT_MAX: Final = 10_000
"""The maximum number of quota usage meters. The least recently used meters are evicted. A limit is needed because clients can use any
number of client ids.
"""


class QuotaAccount(NamedTuple):
    """A quota and its measured usage."""

    limit: float
    meter: Rate | TokenBucket


def _entities(user: str, client_id: str) -> list[QuotaEntityKey]:
    """Return the quota entities that can apply to a client, in Kafka's order of precedence. A name of None means the default entity."""
    clients = [((CLIENT_ID, client_id),), ((CLIENT_ID, None),)]
    return [*((*client, (USER, name)) for name in (user, None) for client in (*clients, ())), *clients]


class QuotaAccounts:
    """Resolves client quotas from a node's metadata and tracks their usage."""

    def __init__(self, config: BrokerConfig, image: MetadataImage) -> None:
        self._image = image
        self.windows, self._mutation_windows = (
            Windows(config.get_int(f"{prefix}.num"), config.get_int(f"{prefix}.size.seconds") * 1_000.0)
            for prefix in ("quota.window", "controller.quota.window")
        )
        self._meters: OrderedDict[int, Rate | TokenBucket] = OrderedDict()

    def applied(self, user: str, client_id: str) -> tuple[AppliedQuota, ...]:
        """Return a client's quotas. Each quota comes from the highest-precedence entity that defines it."""
        found: dict[str, AppliedQuota] = {}
        for entity in _entities(user, client_id):
            for name, limit in self._image.client_quotas.get(entity, {}).items():
                # "limit > 0" also excludes NaN, which Kafka's controllers accept as a quota value.
                if name not in found and limit > 0:
                    found[name] = AppliedQuota(name, limit, entity)
        return tuple(found.values())

    def of(self, user: str, client_id: str) -> dict[str, QuotaAccount]:
        """Return a client's quotas with their measured usage, keyed by quota name. For a default quota, usage is measured separately for
        each user or client id.
        """
        accounts = {}
        for name, limit, entity in self.applied(user, client_id):
            # Store only the hash, because a client id can be 32 KB long.
            key = hash((name, *((kind, user if kind == USER else client_id) for kind, _ in entity)))
            meter = self._meters.get(key)
            if meter is None:
                meter = self._meters[key] = TokenBucket(self._mutation_windows) if name == MUTATION else Rate(self.windows)
                if len(self._meters) > METERS_KEPT_MAX:
                    self._meters.popitem(last=False)
            self._meters.move_to_end(key)
            accounts[name] = QuotaAccount(limit, meter)
        return accounts
