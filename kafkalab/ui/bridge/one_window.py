"""Lets another process bring the window of a data directory to the front, or start the services of its project.

The first instance listens on a local socket whose name is derived from the directory path. Other instances check the directory lock, not
this socket, to find out whether the directory is in use.
"""

import hashlib
import logging
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Final

from PySide6.QtCore import QObject, Signal
from PySide6.QtNetwork import QLocalServer, QLocalSocket

_log = logging.getLogger(__name__)

RAISE: Final = b"raise\n"
START: Final = b"start "
STARTED: Final = b"started\n"
CONNECT_TIMEOUT_MS: Final = 1_000
"""The timeout for connecting to another app instance. One second is enough, because the operating system accepts the connection even if
that instance is busy.
"""
REPLY_TIMEOUT_MS: Final = 30_000
MESSAGE_BYTES_MAX: Final = 1 << 20


def socket_name(folder: Path) -> str:
    """Derive the socket name from a directory. Equivalent paths produce the same name. The name is short enough for every platform."""
    return f"kafkalab-{hashlib.sha256(str(folder.resolve()).encode()).hexdigest()[:24]}"


class WindowSocket(QObject):
    """The local socket on which an app instance listens while it has a data directory open."""

    raise_asked = Signal()
    """Emitted when a second instance asks to bring this window to the front."""

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.start_services: Callable[[bytes], bool] = lambda _: False
        """Handles a request from :func:`ask_to_start`, and returns whether it was accepted."""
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
            connection.setReadBufferSize(MESSAGE_BYTES_MAX)
            connection.readyRead.connect(self._read_more)
            connection.disconnected.connect(connection.deleteLater)
            self._read(connection)

    def _read_more(self) -> None:
        connection = self.sender()
        assert isinstance(connection, QLocalSocket), "only connections send this signal"
        self._read(connection)

    def _read(self, connection: QLocalSocket) -> None:
        # A connection from has_window() sends nothing.
        if connection.canReadLine():
            message = bytes(connection.readLine().data())
            if message == RAISE:
                self.raise_asked.emit()
            elif message.startswith(START) and self.start_services(message.removeprefix(START)):
                connection.write(STARTED)
                self.raise_asked.emit()
            connection.disconnectFromServer()
        elif connection.bytesAvailable() >= MESSAGE_BYTES_MAX:
            connection.abort()


def has_window(folder: Path) -> bool:
    """Whether the cluster in this data directory is open in an app window."""
    return _tell(folder, b"")


def raise_window(folder: Path) -> bool:
    """Find the app window that uses this data directory, and bring it to the front. Returns False if there is no such window."""
    _allow_foreground_change()
    return _tell(folder, RAISE)


def ask_to_start(folder: Path, request: bytes) -> bool:
    """Pass a request of ``kafkalab up`` to the window that uses this data directory, and return whether it has accepted it."""
    _allow_foreground_change()
    connection = QLocalSocket()
    connection.connectToServer(socket_name(folder))
    if not connection.waitForConnected(CONNECT_TIMEOUT_MS):
        return False
    connection.write(START + request + b"\n")
    while not connection.canReadLine() and connection.waitForReadyRead(REPLY_TIMEOUT_MS):
        pass
    return connection.canReadLine() and bytes(connection.readLine().data()) == STARTED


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
