"""Tests kazoo's lock, election and barrier recipes. The ensemble's leader is killed in the middle of each recipe.

    python -m tests.conformance.zookeeper.recipes --seed 1 --count 20

The seed determines which servers the clients use and when the leader is killed. Everything else depends on thread scheduling and network
timing.
"""

import argparse
import logging
import tempfile
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from random import Random

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss
from kazoo.retry import KazooRetry

from tests.support.clusters.ensemble import BareEnsemble
from tests.support.waiting import WAIT_S, wait_for

CLIENTS = 3
TURNS = 6


@contextmanager
def kazoo(connect: str) -> Iterator[KazooClient]:
    """Yield a connected client. The client tries the servers in the given order and retries quickly."""
    retries = {name: KazooRetry(max_tries=-1, delay=0.02, max_delay=0.2, deadline=WAIT_S) for name in ("connection_retry", "command_retry")}
    client = KazooClient(connect, timeout=WAIT_S, randomize_hosts=False, **retries)
    client.start(WAIT_S)
    try:
        yield client
    finally:
        client.stop()
        client.close()


def replace_leader(ensemble: BareEnsemble) -> None:
    """Kill the leader, and restart it once the other servers have elected a new leader."""
    leader = ensemble.leader()
    ensemble.kill(leader)
    ensemble.leader()
    ensemble.start(leader)


def in_turns(ensemble: BareEnsemble, clients: list[KazooClient], rng: Random, path: str, take: Callable[..., object]) -> None:
    """Clients take turns incrementing a counter without a version check, so an overlap or a lost write changes the total."""
    clients[0].retry(clients[0].ensure_path, path)
    inside, halfway, kill_at = threading.Lock(), threading.Event(), rng.randrange(1, CLIENTS * TURNS - 2)

    def add_one(client: KazooClient) -> None:
        assert inside.acquire(blocking=False), "two clients have their turn at once"
        try:
            client.retry(client.sync, path)
            count = int(client.retry(client.get, path)[0] or 0)
            if count == kill_at:
                halfway.set()
            client.retry(client.set, path, b"%d" % (count + 1))
        finally:
            inside.release()

    with ThreadPoolExecutor(CLIENTS) as pool:
        running = [pool.submit(lambda client=client: [take(client, lambda: add_one(client)) for _ in range(TURNS)]) for client in clients]
        assert halfway.wait(WAIT_S)
        replace_leader(ensemble)
        for future in running:
            future.result(WAIT_S)
    clients[0].retry(clients[0].sync, path)
    assert int(clients[0].retry(clients[0].get, path)[0]) == CLIENTS * TURNS


def lock(ensemble: BareEnsemble, clients: list[KazooClient], rng: Random, path: str) -> None:
    def take(client: KazooClient, work: Callable[[], None]) -> None:
        with client.Lock(f"{path}/lock"):
            work()

    in_turns(ensemble, clients, rng, path, take)


def election(ensemble: BareEnsemble, clients: list[KazooClient], rng: Random, path: str) -> None:
    in_turns(ensemble, clients, rng, path, lambda client, work: client.Election(f"{path}/election").run(work))


def barrier(ensemble: BareEnsemble, clients: list[KazooClient], rng: Random, path: str) -> None:
    """Check that all clients block while the barrier exists, and that all are released when it is removed."""
    keeper, *waiting = rng.sample(clients, CLIENTS)
    keeper.Barrier(path).create()

    def wait(client: KazooClient) -> None:
        client.retry(client.sync, path)
        # kazoo does not renew its watches after a lost connection, so the wait is repeated.
        wait_for(lambda: _passes(client, path), "the barrier's removal")

    with ThreadPoolExecutor(CLIENTS) as pool:
        running = [pool.submit(wait, waiter) for waiter in waiting]
        replace_leader(ensemble)
        assert keeper.retry(keeper.exists, path) and not any(future.done() for future in running)
        keeper.retry(keeper.Barrier(path).remove)
        for future in running:
            future.result(WAIT_S)


def _passes(client: KazooClient, path: str) -> bool:
    try:
        return bool(client.Barrier(path).wait(0.5))
    except ConnectionLoss:
        return False


RECIPES = (lock, election, barrier)


def run(directory: Path, seed: int, count: int) -> None:
    """Run each recipe ``count`` times. No client may lose its session."""
    rng = Random(seed)
    with BareEnsemble(directory) as ensemble, ExitStack() as stack:
        addresses = list(ensemble.addresses.values())
        clients = [stack.enter_context(kazoo(",".join(rng.sample(addresses, len(addresses))))) for _ in range(CLIENTS)]
        ephemerals = sorted(client.create("/alive-", ephemeral=True, sequence=True)[1:] for client in clients)
        for number in range(count):
            for recipe in RECIPES:
                recipe(ensemble, clients, rng, f"/{recipe.__name__}-{number}")
        assert sorted(name for name in clients[0].retry(clients[0].get_children, "/") if name.startswith("alive")) == ephemerals


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=20, help="rounds, with three kills each")
    options = parser.parse_args()
    logging.getLogger("kazoo").setLevel(logging.ERROR)
    with tempfile.TemporaryDirectory() as folder:
        run(Path(folder), options.seed, options.count)
    print(f"lock, election and barrier held through {len(RECIPES) * options.count} kills of the leader")  # noqa: T201
