"""Builds the macOS applications for Apple silicon and Intel. They are packaged as ZIP files. The release workflow adds the disk images,
which need macOS.

Every arm64 binary already has an ad hoc signature from its linker. If ``codesign`` (macOS) or ``rcodesign`` is installed, the
application as a whole is also signed. ``KAFKALAB_SIGNING_IDENTITY`` sets the identity for ``codesign``.
"""

import os
import plistlib
import shutil
import sys
import zipfile
from pathlib import Path
from typing import Final

import bundle
import icons
import libraries
import licences
import lief
from macos import thin

from kafkalab.cli.tools.launchers import write_launchers
from kafkalab.common import mach_o

HERE: Final = Path(__file__).resolve().parent
ZIG_ARCHITECTURES: Final = {"arm64": "aarch64", "x86_64": "x86_64"}


def build(dist: Path) -> list[Path]:
    """Make the application and its archive for each architecture."""
    return [_build_for(architecture, target, dist) for architecture, target in bundle.MACOS.items()]


def _build_for(architecture: str, target: bundle.Target, dist: Path) -> Path:
    python = bundle.make_bundle(target)
    thin.thin(python, architecture)
    licences.collect(target.folder)
    application = target.folder / "KafkaLab.app"
    contents = application / "Contents"
    programs, resources = contents / "MacOS", contents / "Resources"
    programs.mkdir(parents=True)
    resources.mkdir()
    # Python looks for its libraries and modules in ../lib, relative to the interpreter's directory.
    interpreter = programs / Path(target.python).name
    (python / target.python).rename(interpreter)
    (python / "lib").rename(contents / "lib")
    shutil.rmtree(python)
    (target.folder / "licenses").rename(resources / "licenses")
    _compile_launcher(architecture, interpreter.name, programs / "KafkaLab")
    write_launchers(resources / "bin", program="../../MacOS/KafkaLab", windows=False)
    icons.icns(resources / "kafkalab.icns").with_suffix(".png").unlink()
    libraries.require_all(application, from_system=libraries.FROM_MACOS)
    _check_binaries(application, architecture)
    text = (HERE / "Info.plist").read_text(encoding="utf-8").replace("VERSION", bundle.version()).replace("MINIMUM", bundle.OLDEST_MACOS)
    (contents / "Info.plist").write_text(text.replace("ARCHITECTURE", architecture), encoding="utf-8")
    _check_main_executable(contents)
    _sign(application)
    return _make_archive(application, dist / f"KafkaLab-{bundle.version()}-{target.name}.zip")


def _compile_launcher(architecture: str, interpreter: str, path: Path) -> None:
    """Zig's C compiler includes the headers and library stubs of macOS, so this needs no Apple SDK."""
    target = f"{ZIG_ARCHITECTURES[architecture]}-macos.{bundle.OLDEST_MACOS}"
    # codesign needs room in the header to add a signature to the Intel binary.
    options = ("-O2", "-s", "-Wall", "-Wextra", "-Werror", "-Wl,-headerpad,0x1000", f'-DPYTHON="{interpreter}"')
    bundle.run(sys.executable, "-m", "ziglang", "cc", "-target", target, *options, "-o", path, HERE / "launcher.c")


def _check_main_executable(contents: Path) -> None:
    name = plistlib.loads((contents / "Info.plist").read_bytes())["CFBundleExecutable"]
    path = contents / "MacOS" / name
    if not path.read_bytes().startswith(mach_o.MAGIC) or not os.access(path, os.X_OK):
        raise SystemExit(f"{name} is not a native executable, so macOS would not ask for access to the user's folders.")


def _check_binaries(application: Path, architecture: str) -> None:
    """Check each binary's architecture and minimum macOS version. Also check the code signature that Apple silicon requires."""
    for path, binary in libraries.binaries(application):
        name = path.relative_to(application)
        if not isinstance(binary, lief.MachO.Binary) or binary.header.cpu_type.value != mach_o.CPU_TYPES[architecture]:
            raise SystemExit(f"{name} is not a macOS binary for {architecture}.")
        if architecture == "arm64" and not thin.is_signed(path.read_bytes()):
            raise SystemExit(f"{name} has no valid signature; macOS would not load it.")
    if too_new := thin.too_new(application, architecture, bundle.OLDEST_MACOS):
        raise SystemExit("\n".join([*too_new, "Limit these packages' versions for macOS in pyproject.toml."]))


def _sign(application: Path) -> None:
    if shutil.which("codesign"):
        identity = os.environ.get("KAFKALAB_SIGNING_IDENTITY", "-")
        bundle.run("codesign", "--force", "--deep", "--options", "runtime", "--sign", identity, application)
    elif shutil.which("rcodesign"):
        bundle.run("rcodesign", "sign", application)


def _make_archive(application: Path, path: Path) -> Path:
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED, compresslevel=9) as archive:
        for file in sorted(application.rglob("*")):
            if file.is_file():
                # Preserves the file mode, since the launcher and the interpreter must stay executable.
                archive.write(file, file.relative_to(application.parent))
    return path
