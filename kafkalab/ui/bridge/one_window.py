"""Brings the running app's window to the front when a second instance is started with the same data directory.

The first instance listens on a local socket whose name is derived from the directory path. Other instances check the directory lock, not
this socket, to find out whether the directory is in use.
"""

from __future__ import annotations

import hashlib
import logging
import sys
from pathlib import Path
from typing import Final

from PySide6.QtCore import QObject, Signal
from PySide6.QtNetwork import QLocalServer, QLocalSocket

_log = logging.getLogger(__name__)

RAISE: Final = b"raise\n"
CONNECT_TIMEOUT_MS: Final = 1_000
"""The timeout for connecting to another app instance. One second is enough, because the operating system accepts the connection even if
that instance is busy.
"""
WORD_MS: Final = 100


def socket_name(folder: Path) -> str:
    """Derive the socket name from a directory. Equivalent paths produce the same name. The name is short enough for every platform."""
    return f"kafkalab-{hashlib.sha256(str(folder.resolve()).encode()).hexdigest()[:24]}"


class WindowSocket(QObject):
    """The local socket on which an app instance listens while it has a data directory open."""

    raise_asked = Signal()
    """Emitted when a second instance asks to bring this window to the front."""

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._server = QLocalServer(self)
        # Restrict the socket to the current user, so that other users cannot control this window.
        self._server.setSocketOptions(QLocalServer.SocketOption.UserAccessOption)
        self._server.newConnection.connect(self._accept)

    def listen(self, folder: Path) -> None:
        """Start listening on the socket for a data directory. No other instance can be listening on it, because the caller holds the
        directory lock.
        """
        name = socket_name(folder)
        # Remove any stale socket left behind by a killed instance.
        QLocalServer.removeServer(name)
        if not self._server.listen(name):
            _log.warning("other KafkaLab instances will not be able to find this window: %s", self._server.errorString())

    def close(self) -> None:
        """Stop listening."""
        self._server.close()

    def _accept(self) -> None:
        while (connection := self._server.nextPendingConnection()) is not None:
            # A connection from raise_window() sends RAISE immediately. A connection from has_window() sends no data, so there may be
            # nothing to read.
            if not connection.bytesAvailable():
                connection.waitForReadyRead(WORD_MS)
            if bytes(connection.read(len(RAISE)).data()) == RAISE:
                self.raise_asked.emit()
            connection.close()
            connection.deleteLater()


def has_window(folder: Path) -> bool:
    """Whether the cluster in this data directory is open in an app window."""
    return _tell(folder, b"")


def raise_window(folder: Path) -> bool:
    """Find the app window that uses this data directory, and bring it to the front. Returns False if there is no such window."""
    _allow_foreground_change()
    return _tell(folder, RAISE)


def _tell(folder: Path, message: bytes) -> bool:
    connection = QLocalSocket()
    connection.connectToServer(socket_name(folder))
    if not connection.waitForConnected(CONNECT_TIMEOUT_MS):
        return False
    if message:
        connection.write(message)
        connection.waitForBytesWritten(CONNECT_TIMEOUT_MS)
    connection.disconnectFromServer()
    return True


def _allow_foreground_change() -> None:
    """Allow another process to take the foreground. Windows requires permission from the current foreground process."""
    if sys.platform == "win32":
        import ctypes

        any_process = -1
        ctypes.windll.user32.AllowSetForegroundWindow(any_process)
