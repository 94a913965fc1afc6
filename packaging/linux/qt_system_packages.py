"""Installs and reports the system packages that Qt needs on Debian and Ubuntu.

PySide6 includes Qt, but not the X11, GL and font libraries that Qt loads from the system. Missing libraries are found by querying the
dynamic linker for the Qt libraries and plugins that the app uses. The script does nothing if none is missing. Without apt-get, it lists
what to install.
"""

from __future__ import annotations

import importlib.util
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

LIBRARIES = (
    "Qt/lib/libQt6Core.so.6",
    "Qt/lib/libQt6Gui.so.6",
    "Qt/lib/libQt6Network.so.6",
    "Qt/lib/libQt6Widgets.so.6",
    "Qt/lib/libQt6Svg.so.6",
    "Qt/lib/libQt6XcbQpa.so.6",
    "Qt/plugins/platforms/libqxcb.so",
    "Qt/plugins/platforms/libqoffscreen.so",
    "Qt/plugins/platforms/libqwayland.so",
    "Qt/plugins/wayland-graphics-integration-client/libqt-plugin-wayland-egl.so",
    "Qt/plugins/xcbglintegrations/libqxcb-glx-integration.so",
    "Qt/plugins/xcbglintegrations/libqxcb-egl-integration.so",
    "Qt/plugins/iconengines/libqsvgicon.so",
)

# Maps each system library that Qt is known to load to the Debian package that provides it.
PACKAGE_BY_LIBRARY = {
    "libEGL.so.1": ("libegl1",),
    "libGL.so.1": ("libgl1",),
    "libGLX.so.0": ("libglx0",),
    "libOpenGL.so.0": ("libopengl0",),
    "libX11-xcb.so.1": ("libx11-xcb1",),
    "libX11.so.6": ("libx11-6",),
    "libbrotlicommon.so.1": ("libbrotli1",),
    "libbrotlidec.so.1": ("libbrotli1",),
    "libdbus-1.so.3": ("libdbus-1-3",),
    "libfontconfig.so.1": ("libfontconfig1",),
    "libfreetype.so.6": ("libfreetype6",),
    "libglib-2.0.so.0": ("libglib2.0-0t64", "libglib2.0-0"),
    "libgssapi_krb5.so.2": ("libgssapi-krb5-2",),
    "libgthread-2.0.so.0": ("libglib2.0-0t64", "libglib2.0-0"),
    "libwayland-client.so.0": ("libwayland-client0",),
    "libwayland-cursor.so.0": ("libwayland-cursor0",),
    "libwayland-egl.so.1": ("libwayland-egl1",),
    "libxcb-cursor.so.0": ("libxcb-cursor0",),
    "libxcb-glx.so.0": ("libxcb-glx0",),
    "libxcb-icccm.so.4": ("libxcb-icccm4",),
    "libxcb-image.so.0": ("libxcb-image0",),
    "libxcb-keysyms.so.1": ("libxcb-keysyms1",),
    "libxcb-randr.so.0": ("libxcb-randr0",),
    "libxcb-render-util.so.0": ("libxcb-render-util0",),
    "libxcb-render.so.0": ("libxcb-render0",),
    "libxcb-shape.so.0": ("libxcb-shape0",),
    "libxcb-shm.so.0": ("libxcb-shm0",),
    "libxcb-sync.so.1": ("libxcb-sync1",),
    "libxcb-util.so.1": ("libxcb-util1",),
    "libxcb-xfixes.so.0": ("libxcb-xfixes0",),
    "libxcb-xinerama.so.0": ("libxcb-xinerama0",),
    "libxcb-xinput.so.0": ("libxcb-xinput0",),
    "libxcb-xkb.so.1": ("libxcb-xkb1",),
    "libxcb.so.1": ("libxcb1",),
    "libxkbcommon-x11.so.0": ("libxkbcommon-x11-0",),
    "libxkbcommon.so.0": ("libxkbcommon0",),
}
FONT_PACKAGE = "fonts-dejavu-core"
FONT_FOLDERS = ("/usr/share/fonts", "/usr/local/share/fonts", "~/.fonts", "~/.local/share/fonts")


def missing_libraries() -> set[str]:
    """Names of shared libraries that the linker cannot find for the installed Qt."""
    spec = importlib.util.find_spec("PySide6")
    if spec is None or spec.origin is None:
        sys.exit("PySide6 is not installed in this environment")
    root = Path(spec.origin).parent
    files = [str(root / name) for name in LIBRARIES if (root / name).exists()]
    out = subprocess.run(["ldd", *files], capture_output=True, text=True, check=False).stdout
    return set(re.findall(r"(\S+) => not found", out))


def has_font() -> bool:
    """Whether any scalable font is installed. The UI cannot render text without one."""
    return any(
        next(folder.rglob(pattern), None) is not None
        for folder in (Path(name).expanduser() for name in FONT_FOLDERS)
        for pattern in ("*.ttf", "*.otf", "*.ttc")
    )


def available(packages: tuple[str, ...]) -> str:
    """Given alternative names for a package, return the first name that exists in this distribution release."""
    for package in packages[:-1]:
        shown = subprocess.run(["apt-cache", "show", package], capture_output=True, check=False)
        if shown.returncode == 0:
            return package
    return packages[-1]


def apt_get(*words: str) -> bool:
    """Run apt-get and return whether it succeeded. Uses sudo unless running as root. Errors go to stderr."""
    command = [*([] if os.geteuid() == 0 else ["sudo"]), "env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-y", "-qq", *words]
    return shutil.which(command[0]) is not None and subprocess.run(command, check=False, stdout=subprocess.DEVNULL).returncode == 0


def line_for_root(packages: list[str]) -> str:
    """The message to show if packages could not be installed."""
    return f"Could not install the packages. Run as root: apt-get update && apt-get install {' '.join(packages)}"


def main() -> None:
    """Report and install missing packages, then check again."""
    if not sys.platform.startswith("linux"):
        return
    libraries = missing_libraries()
    fonts = has_font()
    if not libraries and fonts:
        return
    lacking = sorted(libraries) + ([] if fonts else ["any font"])
    print(f"Missing Qt dependencies: {', '.join(lacking)}", flush=True)
    if shutil.which("apt-get") is None:
        sys.exit("apt-get was not found. Install these dependencies with your package manager, then run make again.")
    is_updated = apt_get("update")
    known = set(libraries & PACKAGE_BY_LIBRARY.keys())
    # A library that is missing from the table is usually installed as a dependency of the listed packages.
    candidates = [PACKAGE_BY_LIBRARY[name] for name in (known if known == libraries else PACKAGE_BY_LIBRARY)]
    packages = sorted({available(names) for names in candidates} | (set() if fonts else {FONT_PACKAGE}))
    print(f"Installing system packages: {' '.join(packages)}", flush=True)
    if not (is_updated and apt_get("install", "--no-install-recommends", *packages)):
        sys.exit(line_for_root(packages))
    if still := missing_libraries():
        sys.exit(f"Qt dependencies are still missing: {', '.join(sorted(still))}. Install them, then run make again.")


if __name__ == "__main__":
    main()
