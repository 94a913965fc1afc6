"""A minimal Debian system in a directory, for trying the Linux packages. Using it requires root."""

import shutil
from typing import Final

import bundle

TOOLS: Final = {"mmdebstrap": "mmdebstrap"}
ROOT: Final = bundle.BUILD / "bare-root"
RELEASE: Final = "bookworm"
IN_ROOT: Final = ("env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "LANG=C.UTF-8", "KAFKALAB_PORT=0")


def create() -> None:
    """Create the system, replacing the one from an earlier trial."""
    shutil.rmtree(ROOT, ignore_errors=True)
    bundle.run("mmdebstrap", "--quiet", "--variant=minbase", RELEASE, ROOT)
    (ROOT / "etc" / "hosts").write_text("127.0.0.1 localhost\n", encoding="utf-8")  # Normally written by the Debian installer.


def in_root(*command: str) -> list[str]:
    """Wrap a command to run in the minimal system. The linker needs ``/proc``, which is mounted only for this command."""
    enter = 'mount -t proc proc "$0/proc" && exec chroot "$0" "$@"'
    return ["unshare", "--mount", "sh", "-c", enter, str(ROOT), *IN_ROOT, *command]


def apt_get(*words: str) -> None:
    """Run apt-get in the minimal system."""
    bundle.run(*in_root("DEBIAN_FRONTEND=noninteractive", "apt-get", "-y", "-qq", "--no-install-recommends", *words))
