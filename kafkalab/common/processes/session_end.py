"""Shuts down a headless cluster gracefully when Windows terminates the process.

This happens when the console is closed, the user logs off or the machine shuts down. Windows invokes a callback instead of sending a
signal, and terminates the process as soon as the callback returns. For that reason, the callbacks in this module block until the cluster
has stopped.
"""

import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager

if sys.platform == "win32":
    import ctypes
    from ctypes import wintypes
    from typing import Any, Final

    CTRL_C_EVENT: Final = 0
    CTRL_BREAK_EVENT: Final = 1
    WM_QUIT: Final = 0x0012
    WM_ENDSESSION: Final = 0x0016
    WINDOW_CLASS: Final = "KafkaLabSessionEnd"

    _ConsoleHandler = ctypes.WINFUNCTYPE(wintypes.BOOL, wintypes.DWORD)
    _WindowProcedure = ctypes.WINFUNCTYPE(ctypes.c_ssize_t, wintypes.HWND, wintypes.UINT, wintypes.WPARAM, wintypes.LPARAM)

    class _WindowClass(ctypes.Structure):
        """The Win32 ``WNDCLASSW`` structure."""

        _fields_ = (
            ("style", wintypes.UINT),
            ("procedure", _WindowProcedure),
            ("class_extra", ctypes.c_int),
            ("window_extra", ctypes.c_int),
            ("instance", wintypes.HINSTANCE),
            ("icon", wintypes.HANDLE),
            ("cursor", wintypes.HANDLE),
            ("background", wintypes.HANDLE),
            ("menu", wintypes.LPCWSTR),
            ("name", wintypes.LPCWSTR),
        )

    @contextmanager
    def handle_session_end(heard: Callable[[], None]) -> Iterator[None]:
        """Call ``heard`` when Windows is about to terminate this process. The callback may run on any thread. Termination is delayed until
        the ``with`` block exits.
        """
        stopped = threading.Event()

        def stop_first() -> None:
            heard()
            stopped.wait()

        def handle(event: int) -> bool:
            if event in (CTRL_C_EVENT, CTRL_BREAK_EVENT):
                # Leave Ctrl+C and Ctrl+Break to the signal handlers. Unlike the other events, they do not make Windows terminate the
                # process.
                return False
            stop_first()
            return True

        handler = _ConsoleHandler(handle)
        ctypes.windll.kernel32.SetConsoleCtrlHandler(handler, True)
        window = _HiddenWindow(stop_first)
        try:
            yield
        finally:
            stopped.set()
            window.close()
            ctypes.windll.kernel32.SetConsoleCtrlHandler(handler, False)

    class _HiddenWindow:
        """A hidden window that receives logoff and shutdown messages. Once user32.dll is loaded, Windows no longer sends these
        notifications to the console control handler.

        https://learn.microsoft.com/windows/console/registering-a-control-handler-function
        """

        def __init__(self, session_ends: Callable[[], None]) -> None:
            self._session_ends = session_ends
            self._thread_id = 0
            self._is_made = threading.Event()
            self._thread = threading.Thread(target=self._run, name="kafkalab-session-end", daemon=True)
            self._thread.start()

        def close(self) -> None:
            """Close the window."""
            self._is_made.wait()
            ctypes.windll.user32.PostThreadMessageW(self._thread_id, WM_QUIT, 0, 0)
            self._thread.join()

        def _run(self) -> None:
            user32: Any = ctypes.WinDLL("user32")
            default = user32.DefWindowProcW
            default.argtypes = _WindowProcedure._argtypes_
            default.restype = ctypes.c_ssize_t

            def handle(window: int, message: int, wparam: int, lparam: int) -> int:
                # wparam is 0 if the shutdown was canceled.
                if message == WM_ENDSESSION and wparam:
                    self._session_ends()
                    return 0
                return int(default(window, message, wparam, lparam))

            window_class = _WindowClass(procedure=_WindowProcedure(handle), name=WINDOW_CLASS)
            user32.RegisterClassW(ctypes.byref(window_class))
            user32.CreateWindowExW(0, WINDOW_CLASS, WINDOW_CLASS, 0, 0, 0, 0, 0, None, None, None, None)
            message = wintypes.MSG()
            # This call makes Windows create the thread's message queue, which close() posts to.
            user32.PeekMessageW(ctypes.byref(message), None, 0, 0, 0)
            self._thread_id = threading.get_native_id()
            self._is_made.set()
            while user32.GetMessageW(ctypes.byref(message), None, 0, 0) > 0:
                user32.DispatchMessageW(ctypes.byref(message))

else:

    @contextmanager
    def handle_session_end(heard: Callable[[], None]) -> Iterator[None]:
        """Do nothing. On platforms other than Windows, logoff and shutdown are reported through signals."""
        yield
