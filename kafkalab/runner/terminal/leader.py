"""The process that leads a pseudo-terminal's session, and starts the command as a shell would.

The command cannot be the leader itself: it would ignore Ctrl+Z, and its exit would send SIGHUP to children that are still closing.
This file runs as a script, with only the standard library. Its stdin is the terminal, and its argument is a socket for lines of JSON.
"""

import fcntl
import json
import os
import signal
import subprocess
import sys
import termios
from contextlib import suppress

assert sys.platform != "win32"

TERMINAL = 0


def main(link: int) -> None:
    def send(**message: int | None) -> None:
        os.write(link, json.dumps(message).encode() + b"\n")

    os.set_inheritable(link, False)
    fcntl.ioctl(TERMINAL, termios.TIOCSCTTY, 0)
    # The runner forwards a hangup, and still needs the exit status. A handler is not inherited.
    if signal.getsignal(signal.SIGHUP) is not signal.SIG_IGN:
        signal.signal(signal.SIGHUP, lambda number, frame: None)
    with open(link, "rb") as requests:
        launch = json.loads(requests.readline())
        group = _create_group()
        os.tcsetpgrp(TERMINAL, group)
        try:
            command = subprocess.Popen(launch["command"], env=launch["environment"], process_group=group, close_fds=False)
        except OSError as e:
            send(errno=e.errno)
            return
        finally:
            # As a zombie, the placeholder keeps the group's id from being reused.
            os.kill(group, signal.SIGKILL)
        send(pid=command.pid, group=group)
        while command.returncode is None:
            _, status = os.waitpid(command.pid, os.WUNTRACED)
            if os.WIFSTOPPED(status):
                send(stopped_by=os.WSTOPSIG(status))
            else:
                command.returncode = os.waitstatus_to_exitcode(status)
        send(status=command.returncode)
        requests.read()


def _create_group() -> int:
    """Start a placeholder that leads the command's process group. A shell then moves to its own group, and keeps Ctrl+C to itself."""
    read_end, write_end = os.pipe()
    if (pid := os.fork()) == 0:
        os.close(write_end)
        os.read(read_end, 1)
        os._exit(0)
    os.setpgid(pid, pid)
    return pid


if __name__ == "__main__":
    # The runner may have been killed.
    with suppress(OSError, ValueError):
        main(int(sys.argv[1]))
