"""Verifies a live cluster's ledger against clients that number their records, under random faults.

    python -m tests.conformance.ledger.judge --seed 1 --faults 500

In each round all producers write to one topic while faults are injected. Once the cluster recovers, the ledger must agree with the
producers' acknowledgements and a full read of the log. The seed determines the faults but not which requests they affect, so a round with
mismatches is saved to a file; see :mod:`tests.conformance.ledger.evidence`.
"""

import argparse
import logging
import sys
import time
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, nullcontext
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Final, NamedTuple

from kafkalab import Lab, LedgerCount
from kafkalab.engine.record.batch import read_header
from kafkalab.engine.telemetry.ledger_reports import BatchFate, NodeReport
from tests.conformance.ledger import books
from tests.conformance.ledger.books import Copy, Counts, Place
from tests.conformance.ledger.clients import PARTITIONS, Producers, producers_on, read_to_end
from tests.conformance.ledger.evidence import Evidence
from tests.conformance.ledger.faults import NODE_FAULTS, REQUEST_FAULTS, Target
from tests.support.waiting import WAIT_S, wait_for

LIBRARIES: Final = ("java", "librdkafka")
ROUNDS_PER_TOPIC: Final = 6
GROUP: Final = "numbered"
EVIDENCE: Final = Path(__file__).parents[3] / "build" / "ledger-judge"


class Timeouts(NamedTuple):
    request_ms: int = 600
    """The producer request timeout."""
    session_ms: int = 800
    """The broker session timeout."""


@dataclass
class Score:
    faults: Counter[str] = field(default_factory=Counter)
    rounds: Counter[str] = field(default_factory=Counter)
    """The total number of rounds and, for each ledger count, the number of rounds in which that count increased."""
    records: dict[str, Counter[str]] = field(default_factory=dict)
    """The true counts by producer or group."""
    comparisons: int = 0
    lower_bounds: Counter[str] = field(default_factory=Counter)
    """The comparisons in which the ledger said "at least"."""
    below_truth: Counter[str] = field(default_factory=Counter)
    """The comparisons in which the ledger reported a lower bound ("at least") that was below the true count."""
    unread: set[tuple[str, str, Place]] = field(default_factory=set)
    """Records that the ledger counts as acknowledged even though the producer gave up on them."""
    purged: set[tuple[str, str, Place]] = field(default_factory=set)
    """Like ``unread``, for records that were awaiting a retry when librdkafka hit a fatal error."""
    mismatches: list[str] = field(default_factory=list)

    def total(self, count: str) -> int:
        return sum(counts[count] for counts in self.records.values())

    def __str__(self) -> str:
        def listed(counts: Mapping[str, int]) -> str:
            return ", ".join(f"{number} {name.replace('_', ' ')}" for name, number in counts.items()) or "none"

        return "\n".join(
            [
                f"{self.faults.total()} faults: {listed(dict(self.faults.most_common()))}",
                f"rounds: {listed(self.rounds)}",
                *(f"{owner}: {listed(counts)}" for owner, counts in self.records.items()),
                f"all: {listed({count: self.total(count) for counts in self.records.values() for count in counts})}",
                f'{self.comparisons} comparisons; "at least": {listed(+self.lower_bounds)}; of these too low: {listed(+self.below_truth)}',
                f"{len(self.unread)} records whose success reached a producer without retries too late",
                f"{len(self.purged)} records with an unconfirmed success whose retry librdkafka has purged after a fatal error",
                f"{len(self.mismatches)} mismatches",
            ]
        )


class Judge:
    """Runs the rounds. Several rounds share a topic, so that faults also act on the state left by earlier faults."""

    def __init__(self, lab: Lab, programs: Sequence[Producers], seed: int, timeouts: Timeouts) -> None:
        self.score = Score()
        self._lab = lab
        self._programs = programs
        self._client_ids = [client_id for program in programs for client_id in program.client_ids]
        self._random = Random(seed)
        self._timeouts = timeouts
        self._topic = ""
        self._rounds_left = 0
        self._seed = seed
        self._outcomes: dict[Copy, str] = {}
        self._reads: list[tuple[list[Copy], dict[int, int]]] = []
        self._passed: set[Copy] = set()
        self._truth: dict[str, Counts] = {}
        self._reports: list[NodeReport] = []
        take = lab.hub.on_tally
        assert take is not None

        def keep(report: NodeReport) -> None:
            self._reports.append(report)
            take(report)

        lab.hub.on_tally = keep

    def play_random_round(self) -> None:
        random = self._random
        if random.random() < 0.08:
            self.play_round([], [])
            return
        of_nodes = random.choices(list(NODE_FAULTS), k=random.choice((0, 1, 1, 1, 2, 2)))
        self.play_round(
            of_nodes, [(random.choice(list(REQUEST_FAULTS)), random.choice(self._client_ids)) for _ in range(random.randint(1, 7))]
        )

    def play_round(self, of_nodes: Sequence[str], of_requests: Sequence[tuple[str, str]], *, is_calm: bool = False) -> None:
        """Inject the node faults one after another, while injecting the request faults concurrently. Each request fault targets one client
        id.

        :param is_calm: write only between the steps of a node fault, so that no request is in flight during a step.
        """
        if not self._rounds_left:
            self._begin_topic()
        self._rounds_left -= 1
        faults = self._write_through(of_nodes, of_requests, is_calm)
        self.score.faults.update(faults)
        self.score.rounds.update(["in all"] if faults else ["in all", "without faults"])
        log = self._settled_log()
        acknowledged = [copy for copy, error in self._outcomes.items() if not error]
        truth = {
            client_id: books.of_producer(*([copy for copy in copies if copy.client_id == client_id] for copies in (acknowledged, log)))
            for client_id in self._client_ids
        }
        self._consume(log, has_faults=bool(faults))
        received = Counter(copy for copies, _ in self._reads for copy in copies)
        truth[GROUP] = books.of_group(received, self._passed, self._reads[-1][1], log)
        mismatches = [*self._compare(truth), *self._broken_promises(truth, of_nodes)]
        grown = self._keep(truth)
        if not faults and grown & {"lost", "duplicated"}:
            self.score.rounds["without faults in which a time-out has lost or duplicated records"] += 1
        if mismatches:
            # Later rounds would report the same mismatches.
            self._rounds_left = 0
            path = EVIDENCE / f"seed-{self._seed}-round-{self.score.rounds['in all']}.pickle"
            mismatches = [f"{path.name} ({', '.join(faults)}): {mismatch}" for mismatch in mismatches]
            Evidence(self._topic, mismatches, list(self._reports), self._outcomes, self._reads, log).save(path)
            self.score.mismatches += mismatches

    def _begin_topic(self) -> None:
        old, self._topic = self._topic, f"from-round-{self.score.rounds['in all'] + 1}"
        self._reports.clear()
        self._lab.create_topic(self._topic, PARTITIONS, replication_factor=2)
        for program in self._programs:
            program.open(self._lab.bootstrap_servers, self._topic, self._timeouts.request_ms)
        if old:
            self._lab.delete_topic(old)
        self._rounds_left, self._outcomes, self._reads, self._passed, self._truth = ROUNDS_PER_TOPIC, {}, [], set(), {}

    def _write_through(self, of_nodes: Sequence[str], of_requests: Sequence[tuple[str, str]], is_calm: bool) -> list[str]:
        """Return the faults that occurred. A rule counts only if it matched a request."""
        lab, random = self._lab, self._random
        rules = [
            (name, lab.add_rule("Produce", client=client_id, times=1, after=random.randrange(6), **random.choice(REQUEST_FAULTS[name])))
            for name, client_id in of_requests
        ]
        target = Target(lab, self._topic, random.randrange(PARTITIONS), random, self._writing if is_calm else nullcontext)
        with nullcontext() if is_calm else self._writing():
            target.await_writes()
            for name in of_nodes:
                NODE_FAULTS[name](target)
            if not of_nodes:
                wait_for(lambda: all(rule.hits for _, rule in rules), "the hits of all rules")
        hit = [name for name, rule in rules if rule.hits]
        lab.clear_rules()
        return [*of_nodes, *hit]

    @contextmanager
    def _writing(self) -> Iterator[None]:
        for program in self._programs:
            program.order("write")
        yield
        for program in self._programs:
            program.tell("settle")
        for program in self._programs:
            self._outcomes |= program.answer()

    def _settled_log(self) -> list[Copy]:
        """All records, read when every replica has them."""

        def ends() -> list[int] | None:
            partitions = self._lab.describe().topics[self._topic].partitions
            is_settled = all(
                partition.is_healthy and set(partition.log_end_offsets.values()) == {partition.high_watermark} for partition in partitions
            )
            return [partition.high_watermark for partition in partitions] if is_settled else None

        def read() -> list[Copy] | None:
            self._lab.wait_until_healthy(WAIT_S)
            before = wait_for(ends, "equal replicas")
            log = read_to_end(self._lab.bootstrap_servers, self._topic, "full-read", from_start=True)
            return log if ends() == before and len(log) == sum(before) else None

        return wait_for(read, "a log that does not change")

    def _consume(self, log: Sequence[Copy], *, has_faults: bool) -> None:
        """Read to the end of the log with a new consumer in the group, possibly after an offset reset. The consumer either commits
        everything that it read, or commits less to simulate a crash.
        """
        lab, random = self._lab, self._random
        ends = Counter(copy.partition for copy in log)
        if self._reads and random.random() < 0.4:
            partition = random.randrange(PARTITIONS)
            lab.set_offsets(GROUP, {f"{self._topic}-{partition}": int(random.uniform(0.5, 1) * ends[partition])})
        commit = {partition: max(0, ends[partition] - random.choice((0, 0, 1, 7, 40))) for partition in range(PARTITIONS)}
        is_broken = has_faults and random.random() < 0.3
        rule = lab.add_rule("Fetch", client=GROUP, close=True, after_work=True, times=1) if is_broken else None
        received = read_to_end(lab.bootstrap_servers, self._topic, GROUP, commit=commit)
        self._reads.append((received, commit))
        last = {copy.partition: copy.offset for copy in received}
        self._passed.update(copy for copy in log if copy.offset < last.get(copy.partition, 0))
        if rule is not None and rule.hits:
            self.score.faults["closed connection of the consumer"] += 1
        lab.clear_rules()

    def _compare(self, truth: Mapping[str, Counts]) -> Iterator[str]:
        ledger = self._lab.ledger(self._topic)
        rows = {**ledger.producers, **ledger.groups}
        for owner, counts in truth.items():
            row = ledger.producers.get(owner)
            if owner.endswith("-once") and row is not None and row.in_doubt.is_lower_bound:
                # Documented limitation: a producer without retries can time out while the response is already in its socket buffer.
                unread = Counter(row.acknowledged.offsets) - Counter(counts["acknowledged"])
                self.score.unread |= {(self._topic, owner, place) for place in unread}
                expected = books.with_unread_answers(counts, list(unread.elements()))
            elif row is not None and (purged := self._purged(owner, row.acknowledged, counts)):
                self.score.purged |= {(self._topic, owner, place) for place in purged}
                expected = books.with_unread_answers(counts, purged)
            else:
                expected = counts
            for name, places in expected.items():
                said: LedgerCount = getattr(rows[owner], name) if owner in rows else LedgerCount()
                self.score.comparisons += 1
                self.score.lower_bounds[name] += said.is_lower_bound
                self.score.below_truth[name] += said.is_lower_bound and said < len(counts[name])
                if difference := _difference(said, places):
                    yield f"{owner}: {name} {difference}"

    def _purged(self, owner: str, acknowledged: LedgerCount, counts: Counts) -> list[Place]:
        """Allow for a documented limitation: a fatal librdkafka error fails the records awaiting a retry without notifying any broker.

        This covers only acknowledgements that a retry would have confirmed or retracted: those inferred from a later sequence number, and
        those among the last responses on a broken connection. The producer must have recorded every other acknowledgement.
        """
        partitions = {copy.partition for copy, error in self._outcomes.items() if (copy.client_id, error) == (owner, "_PURGE_QUEUE")}
        unconfirmed = {
            (attempt.place.partition, attempt.offset + index)
            for report in list(self._reports)
            for attempt in report.attempts
            if (attempt.place.topic, attempt.client_id, attempt.fate) == (self._topic, owner, BatchFate.UNCONFIRMED)
            and attempt.place.partition in partitions
            for index in range(read_header(attempt.batch).record_count)
        }
        extra = [place for place in Counter(acknowledged.offsets) - Counter(counts["acknowledged"]) if place in unconfirmed]
        # For the remaining records, librdkafka also inferred success, but without learning their offsets.
        return sorted(extra, key=lambda place: place not in counts["in_doubt"])[: max(0, acknowledged - len(counts["acknowledged"]))]

    def _broken_promises(self, truth: Mapping[str, Counts], of_nodes: Sequence[str]) -> Iterator[str]:
        """Return any violations of Kafka's guarantees. A violation indicates a bug in the cluster or in the expected counts, regardless of
        what the ledger reports.
        """
        if "unclean election" in of_nodes or ("power loss" in of_nodes and len(of_nodes) > 1):
            return
        for client_id in self._client_ids:
            kind = client_id.partition("-")[2]
            for name in {"acks1": (), "idempotent": ("lost", "duplicated", "reordered")}.get(kind, ("lost",)):
                # As in Kafka, a producer state snapshot contains only each producer's last batch. The Java client resends an earlier batch
                # with a new producer epoch.
                is_possible = (client_id, name) == ("java-idempotent", "duplicated") and "controlled stop" in of_nodes
                if not is_possible and (growth := self._growth(truth, client_id, name)) > 0:
                    yield f"{client_id}: {growth} records were really {name}"

    def _growth(self, truth: Mapping[str, Counts], owner: str, name: str) -> int:
        return len(truth[owner][name]) - len(self._truth.get(owner, {}).get(name, ()))

    def _keep(self, truth: dict[str, Counts]) -> set[str]:
        """Returns the names of the counts that have grown."""
        grown = set()
        for owner, counts in truth.items():
            growths = {name: self._growth(truth, owner, name) for name in counts}
            self.score.records.setdefault(owner, Counter()).update(growths)
            grown |= {name for name, growth in growths.items() if growth > 0 and name != "acknowledged"}
        self.score.rounds.update(f"with {name}" for name in sorted(grown))
        self._truth = truth
        return grown


def _difference(said: LedgerCount, places: Sequence[Place]) -> str:
    """Describe how a ledger count differs from the expected positions. The result is empty if they match. A lower-bound ("at least") count
    also matches if it lists a subset of the positions.
    """
    # When librdkafka infers that a record succeeded because a later record did, it does not learn the earlier record's offset.
    known = Counter(place for place in places if place[1] >= 0)
    extra, missing = Counter(said.offsets) - known, known - Counter(said.offsets)
    is_too_high = said > len(places) or extra.total() > len(places) - known.total()
    if is_too_high or (not said.is_lower_bound and (said < len(places) or missing)):
        return f"is {len(places)}, the ledger says {said}; it adds {sorted(extra)[:12]} and lacks {sorted(missing)[:12]}"
    return ""


@contextmanager
def judging(libraries: Sequence[str], seed: int, timeouts: Timeouts, isolation: str = "thread") -> Iterator[Judge]:
    """Set up a checker with its cluster and clients."""
    config = {
        "broker.session.timeout.ms": timeouts.session_ms,
        "broker.heartbeat.interval.ms": 100,
        "replica.fetch.backoff.ms": 50,
        "replica.fetch.wait.max.ms": 100,
        "min.insync.replicas": 1,
        "offsets.topic.num.partitions": 1,
        "auto.create.topics.enable": "false",
    }
    with ExitStack() as stack:
        lab = Lab(brokers=3, controllers=1, config=config, isolation=isolation)
        stack.callback(lab.close)
        programs = [stack.enter_context(producers_on(library)) for library in libraries]
        lab.start()
        yield Judge(lab, programs, seed, timeouts)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--faults", type=int, default=500, help="rounds are played until so many faults have happened")
    parser.add_argument("--library", choices=LIBRARIES, help="only this one; java needs a JDK and Maven")
    parser.add_argument("--isolation", choices=("thread", "process"), default="thread")
    arguments = parser.parse_args()
    logging.basicConfig(level=logging.ERROR)
    started = time.monotonic()
    with judging([arguments.library] if arguments.library else LIBRARIES, arguments.seed, Timeouts(), arguments.isolation) as judge:
        score = judge.score
        try:
            while score.faults.total() < arguments.faults:
                known = len(score.mismatches)
                judge.play_random_round()
                sys.stderr.writelines(f"{mismatch}\n" for mismatch in score.mismatches[known:])
        finally:
            sys.stdout.write(f"seed {arguments.seed}, {time.monotonic() - started:.0f} s\n{score}\n")
    return 1 if score.mismatches else 0


if __name__ == "__main__":
    sys.exit(main())
