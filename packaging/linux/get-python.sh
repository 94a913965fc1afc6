#!/bin/sh
# Prints the path of a Python of the given version, such as 3.15. If none is on PATH, conda-forge's is fetched into build/cpython.
# Everything else goes to stderr.
set -eu

version=${1:?usage: get-python.sh VERSION}
case $version in
    3.[1-9][0-9]) ;;
    *) echo "$version is not a Python version such as 3.15." >&2; exit 1 ;;
esac
scripts=$(cd -- "$(dirname -- "$0")" && pwd -P)
root=${scripts%/packaging/linux}
folder=$root/build/cpython/$version
fetched=$folder/bin/python$version

has_version() {
    [ "$("$1" -I -S -c 'import sys; print("%d.%d" % sys.version_info[:2])' 2>/dev/null)" = "$version" ]
}

# The binaries have their directory compiled in, so a Python that has moved with the checkout must be fetched again.
is_fetched() {
    [ "$(cat -- "$folder/installed-in" 2>/dev/null)" = "$folder" ] && has_version "$fetched"
}

give_up() {
    echo "$1 Install Python $version, or specify its path: make PYTHON=/path/to/python$version ..." >&2
    exit 1
}

# py-rattler, which downloads the packages, requires Python 3.10.
find_older_python() {
    for older in python3 /usr/bin/python3; do
        if "$older" -c 'import sys; sys.exit(sys.version_info < (3, 10))' 2>/dev/null; then
            return
        fi
    done
    give_up "Fetching Python $version requires Python 3.10 or newer."
}

# The Python gets its final name only when it is complete.
fetch() {
    [ ! -e "$folder" ] || [ -f "$folder/installed-in" ] || give_up "$folder is in the way, and make did not create it."
    echo "Python $version is not installed. Fetching it from conda-forge into build/cpython/$version ..."
    find_older_python
    sh "$scripts/require-venv-module.sh" "$older"
    work=$folder.partial
    rm -rf -- "$work"
    trap 'rm -rf -- "$work"' EXIT
    trap 'exit 1' HUP INT TERM
    "$older" -m venv -- "$work/tools"
    "$work/tools/bin/python" -m pip install --quiet --disable-pip-version-check --no-cache-dir --only-binary :all: \
        --constraint "$root/packaging/constraints.txt" py-rattler || give_up "Could not install py-rattler, which fetches Python."
    XDG_CACHE_HOME=$work/cache "$work/tools/bin/python" "$scripts/cpython.py" "$version" "$work/python" --to-run-in "$folder" ||
        give_up "Could not fetch Python $version."
    has_version "$work/python/bin/python$version" || give_up "The fetched Python does not run on this system."
    printf '%s\n' "$folder" > "$work/python/installed-in"
    [ ! -e "$folder" ] || mv -- "$folder" "$work/replaced"
    mv -- "$work/python" "$folder"
}

for candidate in "python$version" python3; do
    if has_version "$candidate"; then
        command -v "$candidate"
        exit 0
    fi
done
if ! is_fetched; then
    [ "$(uname -s)" = Linux ] || give_up "Python can be fetched only for Linux."
    mkdir -p -- "$root/build/cpython"
    # Another make may be fetching the same Python.
    exec 9< "$root/build/cpython"
    flock 9
    is_fetched || fetch >&2
fi
printf '%s\n' "$fetched"
