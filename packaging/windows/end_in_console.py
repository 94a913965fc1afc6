"""Starts a program in a new console, and stops it with Ctrl+C or a simulated console close once it prints a READY line.

Usage, on Windows or under Wine: ``python end_in_console.py ctrl-c|close PROGRAM ARGUMENT…``
"""

import ctypes
import subprocess
import sys
from ctypes import wintypes
from typing import Any, Final

CTRL_C_EVENT: Final = 0
CTRL_CLOSE_EVENT: Final = 2
INFINITE: Final = 0xFFFFFFFF


def main(how: str, *command: str) -> None:
    """Exit with the child's status. After a console close, the child does not set its own status."""
    with subprocess.Popen(
        command,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        creationflags=subprocess.CREATE_NEW_CONSOLE,
    ) as process:
        assert process.stdout is not None
        for line in process.stdout:
            print(line, end="", flush=True)
            if line.startswith("READY"):
                {"ctrl-c": _press_ctrl_c, "close": _close}[how](process)
    sys.exit(process.returncode if how == "ctrl-c" else 0)


def _press_ctrl_c(process: subprocess.Popen[str]) -> None:
    kernel32 = _kernel32()
    # The sender must be attached to the same console as the child, so the sender also receives the event.
    kernel32.FreeConsole()
    _require(kernel32.AttachConsole(process.pid))
    _require(kernel32.SetConsoleCtrlHandler(None, True))
    _require(kernel32.GenerateConsoleCtrlEvent(CTRL_C_EVENT, 0))


def _close(process: subprocess.Popen[str]) -> None:
    """Emulate closing the console on Windows, because Wine kills the console's processes without notifying them.

    Windows calls the process's handlers in a new thread, and terminates the process as soon as they return.
    """
    kernel32 = _kernel32()
    # System libraries have the same address in all processes.
    routine = kernel32.GetProcAddress(kernel32.GetModuleHandleW("kernelbase"), b"CtrlRoutine")
    _require(routine)
    thread = kernel32.CreateRemoteThread(int(process._handle), None, 0, routine, CTRL_CLOSE_EVENT, 0, None)
    _require(thread)
    kernel32.WaitForSingleObject(thread, INFINITE)
    process.kill()


def _kernel32() -> Any:
    kernel32: Any = ctypes.WinDLL("kernel32", use_last_error=True)
    handle, number = wintypes.HANDLE, ctypes.c_size_t
    kernel32.GetModuleHandleW.argtypes, kernel32.GetModuleHandleW.restype = (wintypes.LPCWSTR,), handle
    kernel32.GetProcAddress.argtypes, kernel32.GetProcAddress.restype = (handle, wintypes.LPCSTR), handle
    kernel32.CreateRemoteThread.argtypes = (handle, handle, number, handle, handle, wintypes.DWORD, handle)
    kernel32.CreateRemoteThread.restype = handle
    kernel32.WaitForSingleObject.argtypes = (handle, wintypes.DWORD)
    return kernel32


def _require(result: object) -> None:
    if not result:
        raise ctypes.WinError(ctypes.get_last_error())


if __name__ == "__main__":
    main(*sys.argv[1:])
