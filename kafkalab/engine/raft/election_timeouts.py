"""Election timeouts. They are randomized so that members do not start elections at the same time and split the vote."""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.raft.config import RaftConfig

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random

FETCH_TIMEOUT_JITTER: Final = 0.1
"""The maximum random jitter added to the fetch timeout, as a fraction of that timeout."""
ELECTION_BACKOFF_BASE_MS: Final = 50


class ElectionTimeouts:
    """A quorum member's election timeouts. The member uses shorter timeouts until it first discovers a leader, so that a new quorum starts
    quickly.
    """

    def __init__(self, config: RaftConfig, rng: Random) -> None:
        self._config = config
        self._rng = rng
        # The number of elections since startup, or None once a leader has been discovered.
        self._elections_since_start: int | None = 0

    def handle_leader_known(self) -> None:
        """Switch to the configured timeouts, now that a leader has been discovered."""
        self._elections_since_start = None

    def handle_election_started(self) -> None:
        """Record that this member has started an election."""
        if self._elections_since_start is not None:
            self._elections_since_start += 1

    def election_ms(self) -> float:
        """How long to wait for a leader or for votes."""
        wait_ms = self._config.election_timeout_ms * (1.0 + self._rng.random())
        if self._elections_since_start is None:
            return wait_ms
        start_ms = self._config.boot_election_wait_ms * 2.0 ** min(self._elections_since_start, 16) * (0.5 + self._rng.random())
        return min(wait_ms, start_ms)

    def fetch_ms(self) -> float:
        """How long a follower waits for a fetch response from its leader."""
        return self._config.fetch_timeout_ms * (1.0 + FETCH_TIMEOUT_JITTER * self._rng.random())

    def backoff_ms(self, retries: int) -> float:
        """The delay before the next election attempt after a candidate loses."""
        longest_ms = min(ELECTION_BACKOFF_BASE_MS * 2.0 ** min(retries + 1, 16), self._config.election_backoff_max_ms)
        return self._rng.uniform(min(self._config.retry_backoff_ms, longest_ms), longest_ms)
