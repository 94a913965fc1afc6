"""Runs Apache Kafka's own tests on KafkaLab's nodes, and compares the outcomes with not-passing.toml."""

# ruff: noqa: T201
import argparse
import itertools
import os
import queue
import shutil
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import Final

from tests.conformance.kafka_tests.java_side import Harness, Jvm
from tests.conformance.kafka_tests.not_passing import TABLE, Entry, Reason, entry_of, matches, problem_of, read_table
from tests.conformance.kafka_tests.outcomes import Outcome, Outcomes, Status
from tests.support.apache.apache_kafka import VERSION, missing

ROOT: Final = Path(__file__).parents[3]
MESSAGE_LENGTH: Final = 400


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="make kafka-tests ARGS=", description=__doc__)
    parser.add_argument("patterns", nargs="*", default=["*"], metavar="CLASS[#METHOD]", help="the tests to run; * stands for any text")
    parser.add_argument("--on", choices=["kafkalab", "kafka"], default="kafkalab", help="whose nodes to test (default: kafkalab)")
    parser.add_argument("--resume", action="store_true", help="run only the tests that have no outcome yet, or an unexpected one")
    parser.add_argument("--all", action="store_true", help="also run the tests that are listed without an error, such as those of Kerberos")
    parser.add_argument("-n", "--workers", type=int, default=4, help="how many tests to run at a time (default: 4)")
    return parser.parse_args()


@contextmanager
def node_server(socket: Path) -> Iterator[None]:
    """Run the server in the socket's directory, which is also the JVMs' working directory. Some tests use relative paths."""
    command = [sys.executable, "-m", "tests.conformance.kafka_tests.node_server", socket]
    with subprocess.Popen(command, cwd=socket.parent, env=os.environ | {"PYTHONPATH": str(ROOT)}, stdout=subprocess.PIPE) as server:
        try:
            if not server.stdout.readline():
                sys.exit("The node server did not start.")
            yield
        finally:
            server.kill()


def run(tests: Sequence[str], harness: Harness, outcomes: Outcomes, table: Sequence[Entry], logs: Path, workers: int) -> None:
    """Run the tests, and keep the logs of those that fail."""
    idle: queue.SimpleQueue[Jvm] = queue.SimpleQueue()
    is_interrupted = threading.Event()
    numbers = itertools.count(1)

    def run_one(test: str) -> None:
        output = logs / test
        shutil.rmtree(output, ignore_errors=True)
        output.mkdir(parents=True)
        jvm = idle.get()
        start = time.monotonic()
        outcome = jvm.run(test, output)._replace(seconds=round(time.monotonic() - start, 1))
        idle.put(jvm)
        if is_interrupted.is_set():
            return
        outcomes.add(outcome)
        label = label_of(outcome, entry_of(test, table))
        print(f"{next(numbers):4}/{len(tests)} {label:23} {outcome.seconds:6} s  {test}", flush=True)
        if outcome.status is not Status.FAILED:
            shutil.rmtree(output, ignore_errors=True)

    with ExitStack() as stack:
        temporary = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="kafka-tests-", ignore_cleanup_errors=True)))
        stack.enter_context(node_server(temporary / "nodes"))
        pool = stack.enter_context(ThreadPoolExecutor(workers))
        for _ in range(workers):
            idle.put(stack.enter_context(closing(Jvm(harness, temporary / "nodes", temporary))))
        stack.callback(pool.shutdown, wait=False, cancel_futures=True)
        stack.callback(is_interrupted.set)
        list(pool.map(run_one, tests))


def label_of(outcome: Outcome, entry: Entry | None) -> str:
    if problem_of(outcome, entry):
        return f"{outcome.status} UNEXPECTEDLY"
    return f"failed ({entry.reason})" if outcome.status is Status.FAILED else outcome.status


def announce_retries(tests: Sequence[str], outcomes: Outcomes, table: Sequence[Entry]) -> list[str]:
    """Print and return the tests that failed unexpectedly. Some of Kafka's tests must finish a step within a second."""
    retries = []
    for test in tests:
        outcome = outcomes.by_test[test]
        if outcome.status is Status.FAILED and problem_of(outcome, entry_of(test, table)):
            print(f"Will run again, alone: {test} {outcome.message[:MESSAGE_LENGTH]}")
            retries.append(test)
    return retries


def report(tests: Sequence[str], outcomes: Outcomes, table: Sequence[Entry]) -> int:
    """Print the unexpected outcomes and the counts. Return the number of unexpected outcomes."""
    counts: Counter[str] = Counter()
    problems = 0
    for test in tests:
        entry = entry_of(test, table)
        outcome = outcomes.by_test.get(test)
        if outcome is None:
            counts[f"not run ({entry.reason})"] += 1
        elif problem := problem_of(outcome, entry):
            print(f"{test} {' '.join(problem.split())[:MESSAGE_LENGTH]}")
            problems += 1
        else:
            counts[label_of(outcome, entry)] += 1
    for label, count in sorted(counts.items()):
        print(f"{count:6} {label}")
    print(f"{problems:6} unexpected")
    return problems


def main() -> int:
    arguments = parse_arguments()
    if reason := missing():
        sys.exit(f"Kafka's tests require a JDK and Maven: {reason}.")
    directory = ROOT / "build" / "kafka-tests" / f"{VERSION}-on-{arguments.on}"
    try:
        harness = Harness(directory, arguments.on)
    except AssertionError as e:  # Maven has failed.
        sys.exit(str(e))
    known = harness.tests()
    table = read_table()
    for pattern in [*arguments.patterns, *(entry.pattern for entry in table)]:
        if not any(matches(test, pattern) for test in known):
            sys.exit(f"No test of Kafka {VERSION} matches {pattern}" + ("." if pattern in arguments.patterns else f" in {TABLE.name}."))
    if arguments.on == "kafka":
        table = [entry for entry in table if entry.reason is Reason.FAILS_ON_KAFKA]
    selected = [test for test in known if any(matches(test, pattern) for pattern in arguments.patterns)]
    outcomes = Outcomes(directory / "outcomes.jsonl")
    kept = set(known) - set(selected)
    pending = []
    for test in selected:
        entry = entry_of(test, table)
        if entry is not None and entry.error is None and not arguments.all:
            continue
        earlier = outcomes.by_test.get(test)
        if arguments.resume and earlier is not None and problem_of(earlier, entry) is None:
            kept.add(test)
        else:
            pending.append(test)
    outcomes.keep_only(kept)
    print(f"Running {len(pending)} of {len(selected)} tests.", flush=True)
    try:
        run(pending, harness, outcomes, table, directory / "logs", arguments.workers)
        if arguments.workers > 1 and len(pending) > 1:
            run(announce_retries(pending, outcomes, table), harness, outcomes, table, directory / "logs", workers=1)
    except KeyboardInterrupt:
        sys.exit("Interrupted. To continue, repeat the command with --resume.")
    problems = report(selected, outcomes, table)
    if problems:
        print(f"The logs of failed tests are in {(directory / 'logs').relative_to(ROOT)}.")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
