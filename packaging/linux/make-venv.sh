#!/bin/sh
# Makes sure that the given directory is a virtual environment with a suitable Python: $PYTHON if it is set, or else the version in
# .python-version. make runs this script every time, and installs the packages again if it renews stamps/venv.
# An unsuitable environment is rebuilt if this script created it. Anything else that is in the way is rejected.
set -eu

venv=${1:?usage: make-venv.sh DIRECTORY}
scripts=$(dirname -- "$0")
read -r default < "$scripts/../../.python-version"
oldest=3.14
stamp=$venv/stamps/venv
# remove-venv.sh deletes an environment only if it contains this marker file.
mark=$venv/made-by-kafkalab
# An environment that was made with $PYTHON keeps that Python when a later make has none.
chosen_mark=$venv/stamps/chosen-python

fail() {
    echo "$1" >&2
    exit 1
}

# Prints a Python's version and installation, as in "3.15 /usr", or nothing if it does not run.
describe() {
    "$1" -E -S -c 'import os, sys
print("%d.%d %s" % (sys.version_info[0], sys.version_info[1], os.path.realpath(getattr(sys, "base_prefix", sys.prefix))))' 2>/dev/null || :
}

is_older() {
    [ "${1%.*}" -lt "${2%.*}" ] || { [ "${1%.*}" -eq "${2%.*}" ] && [ "${1#*.}" -lt "${2#*.}" ]; }
}

# Prints what is wrong with the existing environment, or nothing if it is suitable.
find_problem() {
    found=$(describe "$venv/bin/python")
    version=${found%% *}
    if [ -z "$found" ]; then
        echo "has no working Python"
    elif is_older "$version" "$oldest"; then
        echo "has Python $version, but KafkaLab requires $oldest or newer"
    elif ! grep -Eqs "^version(_info)? = $version(\.|$)" "$venv/pyvenv.cfg"; then
        echo "was made for another version than its Python $version"
    elif [ -n "$chosen" ]; then
        [ "$found" = "$chosen" ] || echo "has another Python than PYTHON=$PYTHON"
    elif [ -f "$mark" ] && [ ! -f "$chosen_mark" ] && is_older "$version" "$default"; then
        echo "has Python $version instead of $default"
    fi
}

chosen=
if [ -n "${PYTHON:-}" ]; then
    chosen=$(describe "$PYTHON")
    remedy="Choose Python $oldest or newer, or leave PYTHON unset so that make finds or fetches Python $default."
    case $chosen in
        [0-9].[0-9]*" "*) ;;
        *) fail "PYTHON=$PYTHON is not a working Python. $remedy" ;;
    esac
    if is_older "${chosen%% *}" "$oldest"; then
        fail "PYTHON=$PYTHON is Python ${chosen%% *}, which is too old for KafkaLab. $remedy"
    fi
fi

problem=
if [ -f "$mark" ] || [ -f "$venv/pyvenv.cfg" ]; then
    problem=$(find_problem)
    if [ -z "$problem" ]; then
        if [ -f "$mark" ] && [ -n "$chosen" ] && [ -f "$stamp" ]; then
            [ -f "$chosen_mark" ] || : > "$chosen_mark"
        fi
        [ ! -f "$stamp" ] || exit 0
    elif [ ! -f "$mark" ]; then
        fail "$venv $problem. make did not create it, and leaves it alone. Remove it, or choose another directory: make VENV=..."
    fi
elif [ -e "$venv" ] && [ -n "$(ls -A -- "$venv")" ]; then
    fail "$venv is neither empty nor a virtual environment. Choose another directory: make VENV=..."
fi

if [ -f "$venv/pyvenv.cfg" ] && [ -z "$problem" ]; then
    # uv creates environments without pip, and an interrupted make can leave one.
    "$venv/bin/python" -c 'import pip' 2>/dev/null || "$venv/bin/python" -m ensurepip >/dev/null
else
    [ -z "$problem" ] || echo "$venv $problem. Rebuilding it."
    python=${PYTHON:-$(sh "$scripts/get-python.sh" "$default")}
    sh "$scripts/require-venv-module.sh" "$python"
    [ -z "$problem" ] || sh "$scripts/remove-venv.sh" "$venv"
    echo "Creating $venv with $("$python" -V) ..."
    mkdir -p -- "$venv"
    : > "$mark"
    "$python" -m venv -- "$venv"
fi
mkdir -p -- "$venv/stamps"
[ -z "$chosen" ] || : > "$chosen_mark"
: > "$stamp"
