#!/bin/sh
# Makes sure that the given Python can create virtual environments. Debian packages the venv module separately, so this script installs it
# if needed (with sudo, unless run as root).
set -eu

python=${1:?usage: require-venv-module.sh PYTHON}
if "$python" -c 'import venv, ensurepip' 2>/dev/null; then
    exit 0
fi
if ! command -v apt-get >/dev/null 2>&1; then
    echo "$python has no venv module. Install it with your package manager, then run make again." >&2
    exit 1
fi
package=$("$python" -c 'import sys; print("python%d.%d-venv" % sys.version_info[:2])')
sudo=
[ "$(id -u)" -eq 0 ] || sudo=sudo
echo "$python has no venv module. Installing $package${sudo:+ with sudo} ..."
if ! { $sudo apt-get update -qq &&
    $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$package" >/dev/null; }; then
    echo "Could not install $package. Run as root: apt-get update && apt-get install $package" >&2
    exit 1
fi
