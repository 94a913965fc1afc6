"""Perform random actions in the app, and exit with status 1 after a crash, a hang, a traceback or an unstable layout.

The steps are split into rounds. Each round uses the next seed, a new cluster, and its own scale factor and language. The seed determines
the random choices but not the cluster's timing, so two runs can diverge.
"""

import argparse
import sys

from tests.support.window.walk.rounds import Round, run_round


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.support.window.walk", description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="the seed of the first round (default: %(default)s)")
    parser.add_argument("--steps", type=int, default=2_000, help="the total number of steps (default: %(default)s)")
    parser.add_argument("--round-steps", type=int, default=2_000, help="the number of steps per round (default: %(default)s)")
    parser.add_argument("--zookeeper", action="store_true", help="use ZooKeeper mode instead of KRaft")
    arguments = parser.parse_args()
    has_failed = False
    for seed, done in enumerate(range(0, arguments.steps, arguments.round_steps), arguments.seed):
        result = run_round(Round(seed, min(arguments.round_steps, arguments.steps - done), arguments.zookeeper))
        print(result.summary, *result.problems, sep="\n\n", flush=True)  # noqa: T201
        has_failed |= bool(result.problems)
    return int(has_failed)


if __name__ == "__main__":
    sys.exit(main())
