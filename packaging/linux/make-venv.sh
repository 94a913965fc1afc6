#!/bin/sh
# Makes the virtual environment named by the first argument with the first Python >= 3.11 found. Debian ships
# venv apart from Python: where it is missing it is installed, with sudo where we are not root.
# An environment that someone else made is used as it is; any other folder that has files is refused.
set -eu

venv=${1:?name a folder for the environment}
# By this file remove-venv.sh knows the environment as ours.
mark=$venv/made-by-kafkalab
if [ ! -f "$mark" ]; then
    if [ -f "$venv/pyvenv.cfg" ]; then
        # uv makes environments without pip.
        [ ! -x "$venv/bin/python" ] || "$venv/bin/python" -c 'import pip' 2>/dev/null || "$venv/bin/python" -m ensurepip >/dev/null
        exit 0
    fi
    if [ -e "$venv" ] && [ -n "$(ls -A -- "$venv")" ]; then
        echo "$venv is neither empty nor a virtual environment. Name another folder: make VENV=..." >&2
        exit 1
    fi
fi

python=
for candidate in "${PYTHON:-}" python3 python3.14 python3.13 python3.12 python3.11 /usr/bin/python3; do
    [ -n "$candidate" ] || continue
    if "$candidate" -c 'import sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null; then
        python=$candidate
        break
    fi
done
if [ -z "$python" ]; then
    echo "KafkaLab needs Python 3.11 or newer; none was found. Install one, or name it: make PYTHON=/path/to/python3.12 ..." >&2
    exit 1
fi

if ! "$python" -c 'import venv, ensurepip' 2>/dev/null; then
    if ! command -v apt-get >/dev/null 2>&1; then
        echo "$python has no venv module; install your system's package for it and run make again." >&2
        exit 1
    fi
    package=$("$python" -c 'import sys; print("python%d.%d-venv" % sys.version_info[:2])')
    sudo=
    [ "$(id -u)" -eq 0 ] || sudo=sudo
    echo "$python lacks venv: installing $package${sudo:+ with sudo} ..."
    if ! { $sudo apt-get update -qq &&
        $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$package" >/dev/null; }; then
        echo "$package was not installed. As root: apt-get update && apt-get install $package" >&2
        exit 1
    fi
fi

echo "Making $venv with $("$python" -V) ..."
mkdir -p -- "$venv"
: > "$mark"
"$python" -m venv -- "$venv"
