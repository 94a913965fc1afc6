"""Limits the requests that polling sends to an external cluster."""

from typing import Final

ATTENDED_PER_S: Final = 4.8
UNATTENDED_PER_S: Final = 0.9
ROUND_REQUESTS: Final = 8
"""Enough for the metadata, each of three brokers' committed offsets and high watermarks, and one background request."""
BROKERS: Final = 3
"""The number of brokers that these limits are for. A larger cluster gets the same load per broker."""
OWED_MAX: Final = 30
"""How many of the app's other requests are made up for. A long search must not stop the background reads for minutes."""


class RequestBudget:
    """A token bucket that holds the requests of one round. Overspending is repaid by the following rounds."""

    def __init__(self, now_s: float) -> None:
        self.balance = float(ROUND_REQUESTS)
        self.scale = 1.0
        self._owed = 0.0
        self._per_s = ATTENDED_PER_S
        self._refilled_s = now_s

    @property
    def period_s(self) -> float:
        """The usual time between two rounds."""
        return ROUND_REQUESTS / self._per_s

    @property
    def repaid_s(self) -> float:
        """The time from which the balance is not negative."""
        return self._refilled_s - min(self.balance, 0.0) / (self._per_s * self.scale)

    def owe(self, requests: int) -> None:
        """Note requests that the rest of the app has sent. They displace background reads, but never delay the shown data."""
        self._owed = min(self._owed + requests, OWED_MAX * self.scale)

    def spare(self) -> float:
        """Pay as much as possible of what is owed, and return what is left for background reads."""
        paid = min(self._owed, max(self.balance, 0.0))
        self._owed -= paid
        self.balance -= paid
        return self.balance

    def refill(self, now_s: float, *, brokers: int, is_attended: bool) -> None:
        """Add the requests that were earned since the last call, and set the rate from now on."""
        earned = (now_s - self._refilled_s) * self._per_s * self.scale
        self.scale = max(1.0, brokers / BROKERS)
        self.balance = min(self.balance + earned, ROUND_REQUESTS * self.scale)
        self._per_s = ATTENDED_PER_S if is_attended else UNATTENDED_PER_S
        self._refilled_s = now_s
