"""The acknowledgement types that a share consumer sends for acquired records (KIP-932)."""

from enum import IntEnum


class AcknowledgeType(IntEnum):
    """The acknowledgement types, with their wire protocol values."""

    GAP = 0
    """There is no record at this offset."""
    ACCEPT = 1
    RELEASE = 2
    REJECT = 3
    RENEW = 4
    """Renew the acquisition lock (KIP-1222)."""
