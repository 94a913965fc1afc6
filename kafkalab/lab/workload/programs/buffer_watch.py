"""Works out which records wait in a producer's buffer for each partition.

librdkafka does not expose its queues. The number of waiting records follows from its counters, and their keys from the order of sending.
"""

from collections import Counter, defaultdict
from collections.abc import Callable
from itertools import islice

from kafkalab.lab.workload.programs.report import WAITING_KEYS_MAX, WaitingBatch
from kafkalab.lab.workload.programs.running import Statistics


class BufferWatch:
    def __init__(self) -> None:
        self._settled: Counter[int] = Counter()  # records that were delivered or failed, by partition
        self._keys: defaultdict[int, dict[int, str]] = defaultdict(dict)  # the keys of unsettled records, by partition and record number
        self._unplaced: dict[int, str] = {}  # the keys of the records that were sent since the last report
        self._since: dict[int, tuple[int, float]] = {}  # by partition: the records transmitted when the batch was first seen, and the time

    def add(self, number: int, key: str) -> None:
        """Note the key of a record that has entered the buffer."""
        self._unplaced[number] = key

    def place(self, partition_for: Callable[[str], int]) -> None:
        """Assign the noted keys to partitions. This is a separate step, because the first records are sent before the partitions are
        known.
        """
        for number, key in self._unplaced.items():
            self._keys[partition_for(key)][number] = key
        self._unplaced.clear()

    def settle(self, number: int, partition: int) -> None:
        """Note a delivery report."""
        self._settled[partition] += 1
        for keys in (self._unplaced, *self._keys.values()):
            keys.pop(number, None)

    def waiting(self, statistics: Statistics, now_ms: float) -> WaitingBatch | None:
        """Return the records that have not left yet, given one partition's statistics."""
        partition, in_flight, transmitted = statistics["partition"], statistics["msgs_inflight"], statistics["txmsgs"]
        unsettled = statistics["msgs"] - self._settled[partition]
        if (count := unsettled - in_flight) <= 0:
            self._since.pop(partition, None)
            return None
        if partition not in self._since or self._since[partition][0] != transmitted:
            self._since[partition] = transmitted, now_ms
        # If any record's key is missing, the others would not line up.
        keys = self._keys[partition].values() if len(self._keys[partition]) >= unsettled else ()
        shown = tuple(islice(keys, in_flight, in_flight + min(count, WAITING_KEYS_MAX)))
        return WaitingBatch(count, shown, now_ms - self._since[partition][1])
