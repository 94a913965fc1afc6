"""The names of the exercises. The app counts them at startup, without reading their files."""

from typing import Final

BUILT_IN: Final = (
    "send-orders",
    "bill-every-order",
    "survive-a-bad-record",
    "share-the-work",
    "never-lose-an-order",
    "bill-exactly-once",
)
"""In the order of the course."""


def progress_key(reference: str) -> str:
    return f"exercise:{reference}"
