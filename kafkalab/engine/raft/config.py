"""Timeouts and size limits for the metadata quorum."""

from dataclasses import dataclass
from typing import Self

from kafkalab.engine.common.config import BrokerConfig


@dataclass(frozen=True, slots=True)
class RaftConfig:
    """The ``controller.quorum.*`` configs, plus some that are specific to KafkaLab."""

    election_timeout_ms: int = 1_000
    fetch_timeout_ms: int = 2_000
    election_backoff_max_ms: int = 1_000
    request_timeout_ms: int = 2_000
    retry_backoff_ms: int = 20
    fetch_max_wait_ms: int = 500
    fetch_max_bytes: int = 1_048_576
    fetch_snapshot_max_bytes: int = 1_048_576
    retention_bytes: int = 104_857_600
    """The maximum combined size of the metadata log and its snapshots, or -1 for no limit."""
    retention_ms: int = 604_800_000
    """The retention time for the metadata log and its snapshots, or -1 for no limit."""
    boot_election_wait_ms: int = 60
    """How long a newly started quorum member waits for a leader before it starts an election. The wait doubles with each attempt.

    This wait can safely be much shorter than the election timeout, because an election starts with a pre-vote, which does not disrupt a
    healthy quorum.
    """
    listener_name: str = "CONTROLLER"
    auto_join: bool = False
    """Whether a controller that is only an observer automatically asks to become a voter (KIP-1186)."""

    def retry_delay_ms(self, attempt: int, longest_ms: float) -> float:
        """Return the delay before retrying a request. ``attempt`` is zero-based."""
        return min(longest_ms, self.retry_backoff_ms * 2.0 ** min(attempt, 8))

    @classmethod
    def from_broker(cls, config: BrokerConfig) -> Self:
        """Build the Raft config from a node's config."""
        listeners = config.get_list("controller.listener.names")
        election_timeout_ms = max(1, config.get_int("controller.quorum.election.timeout.ms"))
        return cls(
            election_timeout_ms=election_timeout_ms,
            fetch_timeout_ms=max(1, config.get_int("controller.quorum.fetch.timeout.ms")),
            election_backoff_max_ms=max(1, config.get_int("controller.quorum.election.backoff.max.ms")),
            request_timeout_ms=max(1, config.get_int("controller.quorum.request.timeout.ms")),
            retry_backoff_ms=max(1, config.get_int("controller.quorum.retry.backoff.ms")),
            fetch_max_bytes=config.get_int("controller.quorum.fetch.max.bytes"),
            fetch_snapshot_max_bytes=config.get_int("controller.quorum.fetch.snapshot.max.bytes"),
            retention_bytes=config.get_int("metadata.max.retention.bytes"),
            retention_ms=config.get_int("metadata.max.retention.ms"),
            boot_election_wait_ms=min(60, election_timeout_ms),
            listener_name=listeners[0] if listeners else "CONTROLLER",
            auto_join=config.get_boolean("controller.quorum.auto.join.enable"),
        )
