"""Asks one process to shut down: with SIGTERM, or with Ctrl+C on Windows."""

from __future__ import annotations

import signal
import sys
from typing import Final

import psutil

if sys.platform == "win32":
    import ctypes
    from ctypes import wintypes

    _kernel32 = ctypes.WinDLL("kernel32")
    _kernel32.OpenProcess.restype = wintypes.HANDLE
    _kernel32.CreateRemoteThread.restype = wintypes.HANDLE
    _ACCESS_TO_CREATE_A_THREAD: Final = 0x043A

    def accept_stop_requests() -> None:
        """Undo the setting to ignore Ctrl+C, which a background process has and its programs would inherit."""
        _kernel32.SetConsoleCtrlHandler(None, False)

    def request_stop(process: psutil.Process) -> None:
        """Deliver Ctrl+C as a console does, by running the process's handlers in a new thread. If that fails, kill the process.

        GenerateConsoleCtrlEvent would also interrupt everything else in the console, such as the test that has started KafkaLab. It can
        direct only Ctrl+Break at a group, and that runs neither a JVM's shutdown hooks nor Python's ``finally`` blocks.
        """
        handle = wintypes.HANDLE(_kernel32.OpenProcess(_ACCESS_TO_CREATE_A_THREAD, False, process.pid))
        try:
            if not (handle and process.is_running() and _run_handlers(handle)):
                process.kill()
        finally:
            _kernel32.CloseHandle(handle)

    def _run_handlers(process: wintypes.HANDLE) -> bool:
        # A system library has the same address in all 64-bit processes.
        routine = getattr(ctypes.WinDLL("kernelbase"), "CtrlRoutine", None)
        is_32_bit = wintypes.BOOL()
        _kernel32.IsWow64Process(process, ctypes.byref(is_32_bit))
        if routine is None or is_32_bit:
            return False
        event = wintypes.LPVOID(signal.CTRL_C_EVENT)
        thread = wintypes.HANDLE(_kernel32.CreateRemoteThread(process, None, ctypes.c_size_t(0), routine, event, 0, None))
        _kernel32.CloseHandle(thread)
        return bool(thread)

else:

    def accept_stop_requests() -> None:
        """Do nothing, because KafkaLab never ignores SIGTERM."""

    def request_stop(process: psutil.Process) -> None:
        is_suspended = process.status() == psutil.STATUS_STOPPED
        process.terminate()
        # A suspended process handles the signal only when it continues.
        if is_suspended:
            process.send_signal(signal.SIGCONT)
