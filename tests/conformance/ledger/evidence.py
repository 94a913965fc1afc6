"""Evidence that the checker saves for a round with mismatches: the brokers' reports and the clients' own records for the topic.

    python -m tests.conformance.ledger.evidence build/ledger-judge/seed-7-round-23.pickle java-acks1 0

This command replays the reports through the current ledger code, and prints the broker and client data for one client id or group and one
partition.
"""

import argparse
import pickle
import sys
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from kafkalab.analysis.ledger.ledger import Ledger
from kafkalab.engine.record.batch import iter_records, read_header
from kafkalab.engine.telemetry.ledger_reports import NodeReport
from tests.conformance.ledger.books import Copy


class Evidence(NamedTuple):
    topic: str
    mismatches: Sequence[str]
    reports: Sequence[NodeReport]
    outcomes: Mapping[Copy, str]
    """The final error that the producer reported for each record; empty on success."""
    reads: Sequence[tuple[Sequence[Copy], Mapping[int, int]]]
    """The records received and the offsets committed by each of the group's consumers."""
    log: Sequence[Copy]

    def save(self, path: Path) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(pickle.dumps(self))

    def lines(self, owner: str, partition: int) -> Iterator[str]:
        def of_partition(copies: Sequence[Copy]) -> list[Copy]:
            return [copy for copy in copies if copy.partition == partition]

        yield from self.mismatches
        ledger = Ledger()
        for report in self.reports:
            ledger.take(report)
            ledger.settle(report.order_ms)
            for fact in (*report.leaders, *report.attempts, *report.written, *report.group_offsets, *report.given):
                if fact.place[1:] == (self.topic, partition) and owner in (getattr(fact, "client_id", owner), getattr(fact, "group", "")):
                    fields = {name: _batch_words(value) if name == "batch" else value for name, value in fact._asdict().items()}
                    del fields["place"]
                    yield f"broker {report.node_id}: {type(fact).__name__} " + " ".join(f"{key}={value}" for key, value in fields.items())
        for copy in of_partition(list(self.outcomes)):
            if copy.client_id == owner:
                yield f"producer: record {copy.number}: {self.outcomes[copy] or f'acknowledged at {copy.offset}'}"
        for received, commit in self.reads:
            offsets = [copy.offset for copy in of_partition(received)]
            yield f"consumer: {len(offsets)} records from {offsets[:1]} to {offsets[-1:]}, committed {commit[partition]}"
        yield from (f"log: record {copy.number} at {copy.offset}" for copy in of_partition(self.log) if copy.client_id == owner)
        yield str(ledger.statement(self.topic))


def _batch_words(batch: bytes) -> str:
    header = read_header(batch)
    if header.size_bytes > len(batch):
        return f"{header.record_count} records, producer {header.producer_id}/{header.producer_epoch}, sequence {header.base_sequence}"
    return ",".join((record.value or b"").decode().split()[-1] for record in iter_records(batch))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("file", type=Path)
    parser.add_argument("owner")
    parser.add_argument("partition", type=int)
    arguments = parser.parse_args()
    sys.stdout.writelines(f"{line}\n" for line in pickle.loads(arguments.file.read_bytes()).lines(arguments.owner, arguments.partition))
