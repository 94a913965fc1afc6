#!/bin/sh
# The interpreter beside this script is the application as macOS sees it: its icon and its name come from this bundle.
here=$(cd "$(dirname "$0")" && pwd -P)
# With -I it ignores PYTHONPATH and its relatives, which stay set for the command of `kafkalab exec`.
exec "$here/PYTHON" -I -m kafkalab "$@"
