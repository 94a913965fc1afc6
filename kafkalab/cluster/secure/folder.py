"""Manages the directory that holds a cluster's keys and passwords. Only the user who owns the directory can access it."""

import os
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Final

from kafkalab.client.login import AUTHORITY_FILE, JKS_FILE, PKCS12_FILE, USERS, Login

FOLDER_NAME: Final = "kafkalab-security"
"""The name of the security directory. The prefix avoids a collision with the user's own certificate directories."""
MARKER_FILE: Final = "secure"
"""While this file exists, the cluster starts in secure mode by default."""
AUTHORITY_KEY_FILE: Final = "ca-key.pem"
NODE_USER: Final = "kafkalab-node"
"""The super user account used by the nodes and by KafkaLab's own clients."""


def is_marked_secure(data_dir: Path) -> bool:
    """Whether the cluster in a directory was last started in secure mode."""
    return os.path.exists(data_dir / FOLDER_NAME / MARKER_FILE)


def unmark_secure(data_dir: Path) -> None:
    """Disable secure mode for future starts of a cluster. Its keys and passwords are kept."""
    if is_marked_secure(data_dir):
        (data_dir / FOLDER_NAME / MARKER_FILE).unlink()


def make_private_folder(folder: Path) -> None:
    """Create a directory that only its owner can access. On Windows, Python maps mode 0o700 to an ACL that new files inherit."""
    folder.mkdir(mode=0o700, exist_ok=True)
    folder.chmod(0o700)


def write_file(path: Path, content: bytes) -> None:
    """Write a file in the security directory. CA certificates are made world-readable, so that they can still be read when copied or
    mounted elsewhere.
    """
    if not path.exists() or path.read_bytes() != content:
        descriptor, temporary = tempfile.mkstemp(".tmp", dir=path.parent)
        try:
            with os.fdopen(descriptor, "wb") as file:
                file.write(content)
            Path(temporary).replace(path)
        finally:
            Path(temporary).unlink(missing_ok=True)
    path.chmod(0o644 if path.name in (AUTHORITY_FILE, JKS_FILE, PKCS12_FILE) else 0o600)


def copy_security(source_dir: Path, target_dir: Path) -> None:
    """Copy the CA and passwords from the original cluster to its copy."""
    for path in _own_files(source_dir / FOLDER_NAME):
        make_private_folder(target_dir / FOLDER_NAME)
        write_file(target_dir / FOLDER_NAME / path.name, path.read_bytes())


def delete_security(data_dir: Path) -> None:
    """Delete the security files that KafkaLab wrote. Also remove their directory if no other files remain."""
    folder = data_dir / FOLDER_NAME
    if not folder.is_symlink():
        for path in _own_files(folder):
            path.unlink()
        with suppress(OSError):
            folder.rmdir()


def _own_files(folder: Path) -> list[Path]:
    paths = [folder / name for name in (MARKER_FILE, AUTHORITY_KEY_FILE, AUTHORITY_FILE, JKS_FILE, PKCS12_FILE)]
    for login in (Login(folder, user) for user in (*USERS, NODE_USER)):
        paths += [login.password_file, login.key_file, login.properties_file, login.librdkafka_file]
    return [path for path in paths if path.is_file()]
