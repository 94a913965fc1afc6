"""Writes the files that the app saves and exports."""

from pathlib import Path

from PySide6.QtCore import QSaveFile


def replace_file(path: Path, data: bytes, *, is_private: bool = False) -> None:
    """Create or replace a file. Safe to call from any thread. If the write fails, for example because the disk is full, the existing file
    is left unchanged.

    :param is_private: let only the current user read the file, where the file system supports that.
    :raises OSError: if the write fails. The exception includes the OS error message and the path.
    """
    file = QSaveFile(str(path))
    is_open = file.open(QSaveFile.OpenModeFlag.WriteOnly)
    if is_open and is_private:
        file.setPermissions(QSaveFile.Permission.ReadOwner | QSaveFile.Permission.WriteOwner)
    if not is_open or file.write(data) != len(data) or not file.commit():
        raise OSError(f"{file.errorString()}: {path}")
