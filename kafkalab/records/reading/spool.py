"""Stores a query's records in a temporary file. This way, each record uses only twelve bytes of memory and remains readable even if the
broker stops.
"""

import marshal
import tempfile
import threading
from array import array

from kafkalab.engine.record.batch import BatchHeader
from kafkalab.records.record import ListedRecord, TransactionStatus


class Spool:
    """A list of records that never shrinks. One thread may write while others read."""

    def __init__(self) -> None:
        self._file = tempfile.TemporaryFile(prefix="kafkalab-records-")  # noqa: SIM115 - open until close()
        self._starts = array("q")
        self._sizes = array("I")
        self.size_bytes = 0
        """The size of the file, including replaced records."""
        self._lock = threading.Lock()

    def __len__(self) -> int:
        return len(self._starts)

    def append(self, record: ListedRecord) -> None:
        with self._lock:
            start = self._write(record)
            self._sizes.append(self.size_bytes - start)
            self._starts.append(start)

    def replace(self, index: int, record: ListedRecord) -> None:
        with self._lock:
            self._starts[index] = self._write(record)
            self._sizes[index] = self.size_bytes - self._starts[index]

    def _write(self, record: ListedRecord) -> int:
        """Add a record to the file, and return its position."""
        start = self.size_bytes
        self.size_bytes += self._file.write(
            marshal.dumps((record[:-2], record.batch and tuple(record.batch), int(record.transaction_status)))
        )
        return start

    def __getitem__(self, index: int) -> ListedRecord:
        with self._lock:
            self._file.seek(self._starts[index])
            data = self._file.read(self._sizes[index])
            self._file.seek(self.size_bytes)
        fields, batch, transaction_status = marshal.loads(data)
        return ListedRecord._make((*fields, batch and BatchHeader(*batch), TransactionStatus(transaction_status)))

    def close(self) -> None:
        with self._lock:
            self._file.close()
