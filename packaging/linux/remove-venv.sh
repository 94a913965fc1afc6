#!/bin/sh
# Removes the virtual environment in the given directory, if make-venv.sh created it.
set -eu

venv=${1:?usage: remove-venv.sh DIRECTORY}
[ -e "$venv" ] || exit 0
if [ ! -f "$venv/made-by-kafkalab" ]; then
    echo "Keeping $venv, because make did not create it."
    exit 0
fi
for part in bin include lib lib64 share stamps pyvenv.cfg .gitignore .lock made-by-kafkalab; do
    rm -rf -- "${venv:?}/$part"
done
rmdir -- "$venv" 2>/dev/null || echo "Keeping $venv, because it contains other files."
