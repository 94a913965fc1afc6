#!/bin/sh
# The interpreter is in the same directory as this script, so that macOS gives it the bundle's name and icon.
here=$(cd "$(dirname "$0")" && pwd -P)
# -I ignores the PYTHON* variables without unsetting them, so commands run by `kafkalab exec` still inherit them.
exec "$here/PYTHON" -I -m kafkalab "$@"
