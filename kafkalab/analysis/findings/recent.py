"""A size-limited dictionary that holds the state of a diagnostic check."""

from collections import OrderedDict
from typing import Final

ENTRIES_MAX: Final = 2_000
CLIENTS_MAX: Final = 1_000
"""The limit for a table that gains an entry whenever an application is run."""
FINDINGS_PER_KIND_MAX: Final = 50


class Recent[K, V](OrderedDict[K, V]):
    """A bounded dict that evicts the least recently written entry when it is full."""

    def __init__(self, limit: int = ENTRIES_MAX) -> None:
        super().__init__()
        self.limit = limit
        self.has_evicted = False

    def __setitem__(self, key: K, value: V) -> None:
        super().__setitem__(key, value)
        self.move_to_end(key)
        if len(self) > self.limit:
            self.popitem(last=False)
            self.has_evicted = True
