"""Runs the tests of the public API from the releases in releases.toml. Other options are passed to pytest."""

import argparse
import sys

from tests.released.running import MissingCommit, read_releases, run_tests


def main() -> None:
    releases = read_releases()
    parser = argparse.ArgumentParser(prog="python -m tests.released", description=__doc__, allow_abbrev=False)
    parser.add_argument("--release", action="append", choices=releases, help="Release whose tests to run (default: all).")
    options, pytest_arguments = parser.parse_known_args()
    failed = []
    for version in options.release or releases:
        sys.stderr.write(f"Running the tests of {version}\n")
        try:
            if run_tests(releases[version], pytest_arguments):
                failed.append(version)
        except MissingCommit as error:
            raise SystemExit(str(error)) from None
    if failed:
        raise SystemExit(f"Tests of {' and '.join(failed)} failed. Fix the code, or give the reason in tests/released/releases.toml.")


if __name__ == "__main__":
    main()
