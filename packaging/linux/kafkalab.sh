#!/bin/sh
# Starts KafkaLab with the bundled Python. -I ignores the PYTHON* variables without unsetting them,
# so commands run by `kafkalab exec` still inherit them.
here=$(dirname "$(readlink -f "$0")")
exec "$here/python/bin/PYTHON" -I "$here/start.py" "$@"
