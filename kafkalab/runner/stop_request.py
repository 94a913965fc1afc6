"""Asks processes to shut down: with SIGTERM, or with Ctrl+C on Windows."""

import sys
from collections.abc import Sequence
from contextlib import suppress
from typing import Final

import psutil

if sys.platform == "win32":
    import ctypes
    import signal
    import subprocess
    from ctypes import wintypes
    from pathlib import Path

    SENDER_WAIT_S: Final = 10.0
    _SENDER: Final = Path(__file__).with_name("ctrl_c_sender.py")
    _ACCESS_TO_CREATE_A_THREAD: Final = 0x043A
    _PROCESS_MACHINE_TYPE_INFO: Final = 9

    _kernel32 = ctypes.WinDLL("kernel32")
    _kernel32.GetCurrentProcess.restype = wintypes.HANDLE
    _kernel32.OpenProcess.restype = wintypes.HANDLE
    _kernel32.CreateRemoteThread.restype = wintypes.HANDLE

    class _MachineInformation(ctypes.Structure):
        _fields_ = (("machine", wintypes.USHORT), ("reserved", wintypes.USHORT), ("attributes", wintypes.DWORD))

    def accept_stop_requests() -> None:
        """Undo the setting to ignore Ctrl+C, which a background process has and its programs would inherit."""
        _kernel32.SetConsoleCtrlHandler(None, False)

    def request_stop(processes: Sequence[psutil.Process], *, console_owner: int = 0) -> list[psutil.Process]:
        """Deliver Ctrl+C, through the console if the processes have one to themselves. Return those that could not be reached.

        :param console_owner: the id of a process whose console was created for it.
        """
        reached = _signal_consoles(processes, console_owner) if processes else set()
        return [process for process in processes if process.pid not in reached and not _run_handlers(process)]

    def _signal_consoles(processes: Sequence[psutil.Process], console_owner: int) -> set[int]:
        """Return the ids of the processes that have got Ctrl+C from their console."""
        command = [sys.executable, "-I", "-S", "-B", str(_SENDER), str(console_owner), *(str(process.pid) for process in processes)]
        try:
            sender = subprocess.run(
                command, input=b"", capture_output=True, timeout=SENDER_WAIT_S, creationflags=subprocess.CREATE_NO_WINDOW, check=False
            )
        except OSError, subprocess.TimeoutExpired:
            return set()
        return set(map(int, sender.stdout.split()))

    def _run_handlers(process: psutil.Process) -> bool:
        """Run a process's Ctrl+C handlers in a new thread, as a console does. Security software may prevent this.

        A shared console offers no other way. It can direct only Ctrl+Break at some of its processes, and that runs neither a JVM's
        shutdown hooks nor Python's ``finally`` blocks.
        """
        routine = getattr(ctypes.WinDLL("kernelbase"), "CtrlRoutine", None)
        handle = wintypes.HANDLE(_kernel32.OpenProcess(_ACCESS_TO_CREATE_A_THREAD, False, process.pid))
        try:
            if routine is None or not (handle.value and process.is_running() and _has_own_architecture(handle)):
                return False
            event = wintypes.LPVOID(signal.CTRL_C_EVENT)
            thread = wintypes.HANDLE(_kernel32.CreateRemoteThread(handle, None, ctypes.c_size_t(0), routine, event, 0, None))
            _kernel32.CloseHandle(thread)
            return bool(thread)
        finally:
            _kernel32.CloseHandle(handle)

    def _has_own_architecture(process: wintypes.HANDLE) -> bool:
        """Whether a process has this one's architecture, and so has the system's functions at the same addresses."""
        own = _architecture_of(wintypes.HANDLE(_kernel32.GetCurrentProcess()))
        return own is not None and _architecture_of(process) == own

    def _architecture_of(process: wintypes.HANDLE) -> int | None:
        # Only Windows 11 has this information, and only there can x64 programs run on Arm.
        with suppress(AttributeError):
            information = _MachineInformation()
            if _kernel32.GetProcessInformation(process, _PROCESS_MACHINE_TYPE_INFO, ctypes.byref(information), ctypes.sizeof(information)):
                return int(information.machine)
        emulated = wintypes.USHORT()
        native = wintypes.USHORT()
        if _kernel32.IsWow64Process2(process, ctypes.byref(emulated), ctypes.byref(native)):
            return emulated.value or native.value
        return None

else:

    def accept_stop_requests() -> None:
        """Do nothing, because KafkaLab never ignores SIGTERM."""

    def request_stop(processes: Sequence[psutil.Process], *, console_owner: int = 0) -> list[psutil.Process]:
        """Send SIGTERM. Return no process, because one that rejects it could not be killed either."""
        suspended = []
        for process in processes:
            with suppress(psutil.Error, OSError):
                if process.status() == psutil.STATUS_STOPPED:
                    suspended.append(process)
                process.terminate()
        # A suspended process handles the signal only when it continues. A parent that exits before that would cause a SIGHUP.
        for process in reversed(suspended):
            with suppress(psutil.Error, OSError):
                process.resume()
        return []
