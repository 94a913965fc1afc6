"""Runs Debian's PostgreSQL on a free loopback port, with logical decoding and a password."""

import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tests.support.ports import free_port
from tests.support.waiting import wait_for

PROGRAMS = max(Path("/usr/lib/postgresql").glob("*/bin/postgres"), default=None)
USER = "postgres"


class Postgres:
    def __init__(self, folder: Path, password: str) -> None:
        assert PROGRAMS is not None, "PostgreSQL is needed: apt-get install postgresql"
        self.port, self._bin, self._data, self._password = free_port(), PROGRAMS.parent, folder / "data", password
        self._as_owner: dict[str, Any] = {"cwd": folder}
        (folder / "password").write_text(password, encoding="utf-8")
        if os.geteuid() == 0:
            # PostgreSQL refuses to run as root.
            shutil.chown(folder, USER)
            self._as_owner |= {"user": USER, "group": USER, "extra_groups": []}
        words = ["-D", self._data, "-U", USER, "--auth=scram-sha-256", "--pwfile=password", "--no-sync", "--no-locale", "-E", "UTF8"]
        subprocess.run([self._bin / "initdb", *words], check=True, stdout=subprocess.DEVNULL, **self._as_owner)

    def start(self) -> None:
        settings = [f"--port={self.port}", "--listen_addresses=127.0.0.1", "--unix_socket_directories=", "--wal_level=logical"]
        self._process = subprocess.Popen([self._bin / "postgres", "-D", self._data, *settings], stderr=subprocess.DEVNULL, **self._as_owner)
        wait_for(lambda: self.ask("select 1"), "PostgreSQL")

    def crash(self) -> None:
        """Stop all PostgreSQL processes immediately, without a checkpoint."""
        self._process.send_signal(signal.SIGQUIT)
        self._process.wait()

    def ask(self, statements: str) -> list[tuple[int, ...]] | None:
        """Run the statements in one transaction. Return rows of integers, or None on failure."""
        words = ["-XAtq", "-h", "127.0.0.1", "-p", str(self.port), "-U", USER, "-c", statements]
        done = subprocess.run([self._bin / "psql", *words], capture_output=True, text=True, env={"PGPASSWORD": self._password})
        return None if done.returncode else [tuple(map(int, line.split("|"))) for line in done.stdout.splitlines()]


@contextmanager
def running_postgres(password: str) -> Iterator[Postgres]:
    with tempfile.TemporaryDirectory(prefix="kafkalab-postgres-") as folder:
        database = Postgres(Path(folder), password)
        try:
            database.start()
            yield database
        finally:
            database.crash()
