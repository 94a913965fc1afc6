#!/bin/sh
# Starts the program with the Python that is packed beside it. With -I it ignores PYTHONPATH and its relatives,
# which stay set for the command of `kafkalab exec`.
here=$(dirname "$(readlink -f "$0")")
exec "$here/python/bin/PYTHON" -I "$here/start.py" "$@"
