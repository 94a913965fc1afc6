#!/bin/sh
# Removes the virtual environment named by the first argument, if make-venv.sh made it.
set -eu

venv=${1:?name the folder of the environment}
[ -e "$venv" ] || exit 0
if [ ! -f "$venv/made-by-kafkalab" ]; then
    echo "$venv stays: it has no mark that make made it."
    exit 0
fi
for part in bin include lib lib64 share stamps pyvenv.cfg .gitignore made-by-kafkalab; do
    rm -rf -- "${venv:?}/$part"
done
rmdir -- "$venv" 2>/dev/null || echo "$venv stays: it has other files too."
