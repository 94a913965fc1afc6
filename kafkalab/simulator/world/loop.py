"""A simulated event loop that runs on virtual time. It implements the subset of asyncio that a node's I/O layer uses.

A node gets a new loop each time it starts. Closing the loop terminates the node and drops its pending callbacks. A paused loop behaves like
a suspended process: callbacks that become due are queued, and run when the loop resumes.
"""

import asyncio
import errno
import os
from collections import deque
from collections.abc import Callable, Coroutine, Iterator
from contextlib import contextmanager
from typing import Any, Protocol, cast

from kafkalab.simulator.world.scheduler import Handle, Scheduler

Address = tuple[str, int]
ExceptionHandler = Callable[[dict[str, Any]], None]


class LoopNetwork(Protocol):
    """The network interface that event loops use."""

    def connect(self, loop: SimLoop, factory: Callable[[], asyncio.Protocol], address: Address, connected: asyncio.Future[Any]) -> None:
        """Open a connection. The future resolves to the transport and protocol, or fails with an OSError."""

    def bind(self, server: SimServer) -> bool:
        """Bind a server to its address. Returns False if the address is already in use."""

    def unbind(self, server: SimServer) -> None:
        """Release the address."""


class SimLoop:
    """An event loop that runs on virtual time.

    :param party: the id of the node that runs this loop, or -1 for a client's loop. The simulated network identifies machines by this id.
    :param ip: the machine's address.
    """

    def __init__(self, scheduler: Scheduler, network: LoopNetwork | None, party: int, ip: str, on_error: ExceptionHandler) -> None:
        self.scheduler = scheduler
        self.network = network
        self.party = party
        self.ip = ip
        self.on_step: Callable[[], None] | None = None
        """A hook that the simulation calls after this loop has run an event."""
        self.tie = scheduler.tie()
        self.as_asyncio = cast(asyncio.AbstractEventLoop, self)
        """This loop, cast to asyncio's event loop type."""
        self.is_dead = False
        self.is_paused = False
        self._on_error = on_error
        self._ready: deque[Handle] = deque()
        self._is_running = False
        self._deferred: list[Handle] = []
        self._tasks: dict[asyncio.Task[Any], None] = {}

    # --- the simulator's side --------------------------------------------------------------------------

    def run(self, callback: Callable[..., object], args: tuple[Any, ...] = ()) -> None:
        """Run a callback now, and then everything that it scheduled with ``call_soon``."""
        if self.is_dead:
            return
        if self.is_paused:
            self.defer(Handle(self.scheduler.now_ms, self, callback, args))
            return
        self.scheduler.touched = self
        was_running, self._is_running = self._is_running, True
        try:
            callback(*args)
        except Exception as error:
            self.call_exception_handler({"message": f"in {callback!r}", "exception": error})
        if self._ready:
            self._drain()
        self._is_running = was_running

    def _drain(self) -> None:
        # Try a fast path that does not register this loop as asyncio's running loop. Only asyncio tasks need that registration.
        if self._run_ready(with_tasks=False):
            return
        with _as_running_loop(self.as_asyncio):
            self._run_ready(with_tasks=True)

    def _run_ready(self, *, with_tasks: bool) -> bool:
        """Run the callbacks that are ready. If ``with_tasks`` is False and the loop has asyncio tasks, stop early and return False."""
        ready = self._ready
        while ready:
            if self._tasks and not with_tasks:
                return False
            handle = ready.popleft()
            callback = handle.callback
            if callback is None:
                continue
            handle.callback = None
            try:
                callback(*handle.args)
            except Exception as error:
                self.call_exception_handler({"message": f"in {callback!r}", "exception": error})
            if self.is_dead or self.is_paused:
                return True
        return True

    def defer(self, handle: Handle) -> None:
        """Queue a callback to run when the loop resumes."""
        self._deferred.append(handle)

    def pause(self) -> None:
        """Stop running callbacks."""
        self.is_paused = True

    def resume(self) -> None:
        """Resume the loop, starting with the callbacks that became due while it was paused."""
        if not self.is_paused:
            return
        self.is_paused = False
        defer, self._deferred = self._deferred, []
        self.run(self._drain)
        self._notify_step()
        for index, handle in enumerate(defer):
            if self.is_paused:
                self._deferred[:0] = defer[index:]
                return
            callback, args = handle.callback, handle.args
            if callback is not None:
                handle.callback = None
                self.run(callback, args)
                self._notify_step()

    def _notify_step(self) -> None:
        # Treat each callback as a separate simulation step. After each step, invariants are checked only on the node that ran last. If
        # several nodes ran in one step, the earlier nodes would not be checked.
        if self.on_step is not None:
            self.on_step()

    def kill(self) -> None:
        """Terminate the loop. Its tasks are cancelled so that they can clean up, but no other callbacks are run."""
        if self.is_dead:
            return
        self._ready.clear()
        self._deferred.clear()
        self._on_error = _ignore
        self.is_paused = False
        for task in list(self._tasks):
            task.cancel()
        self.run(_noop)
        self.is_dead = True
        self._ready.clear()
        self._tasks.clear()

    # --- asyncio's side --------------------------------------------------------------------------------

    def time(self) -> float:
        return self.scheduler.now_ms / 1000.0

    def get_debug(self) -> bool:
        return False

    def is_running(self) -> bool:
        return not self.is_dead

    def is_closed(self) -> bool:
        return self.is_dead

    def call_soon(self, callback: Callable[..., object], *args: Any, context: Any = None) -> Any:
        handle = Handle(self.scheduler.now_ms, self, callback, args)
        if not self._ready and not self._is_running:
            # This call came from outside the loop, so schedule a loop iteration to run the callback.
            self.scheduler.at(self.scheduler.now_ms, self, _noop)
        self._ready.append(handle)
        return handle

    def call_soon_threadsafe(self, callback: Callable[..., object], *args: Any, context: Any = None) -> Any:
        return self.call_soon(callback, *args)

    def call_later(self, delay: float, callback: Callable[..., object], *args: Any, context: Any = None) -> Any:
        return self.scheduler.at(self.scheduler.now_ms + (delay * 1000.0 if delay > 0.0 else 0.0), self, callback, args)

    def call_at(self, when: float, callback: Callable[..., object], *args: Any, context: Any = None) -> Any:
        return self.scheduler.at(max(self.scheduler.now_ms, when * 1000.0), self, callback, args)

    def create_future(self) -> asyncio.Future[Any]:
        return asyncio.Future(loop=self.as_asyncio)

    def create_task(self, coro: Coroutine[Any, Any, Any], *, name: str | None = None, context: Any = None) -> Any:
        task: asyncio.Task[Any] = asyncio.Task(coro, loop=self.as_asyncio, name=name)
        self._tasks[task] = None
        task.add_done_callback(self._task_done)
        return task

    def _task_done(self, task: asyncio.Task[Any]) -> None:
        self._tasks.pop(task, None)
        if not task.cancelled() and (error := task.exception()) is not None:
            self.call_exception_handler({"message": f"in {task.get_name()}", "exception": error})

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        self._on_error(context)

    async def create_connection(self, protocol_factory: Any, host: Any = None, port: Any = None, **_: Any) -> Any:
        assert self.network is not None, "this loop has no network"
        connected = self.create_future()
        self.network.connect(self, protocol_factory, (host, port), connected)
        try:
            return await connected
        finally:
            # Break the reference cycle (future -> exception -> frame). A simulation would otherwise create thousands of these cycles.
            del connected

    async def create_server(
        self, protocol_factory: Any, host: Any = None, port: Any = None, *, start_serving: bool = True, **_: Any
    ) -> Any:
        assert self.network is not None, "this loop has no network"
        # A simulated node listens on exactly one address.
        (address,) = (host,) if isinstance(host, str) else host
        server = SimServer(self, protocol_factory, (address, port))
        if not self.network.bind(server):
            raise OSError(errno.EADDRINUSE, os.strerror(errno.EADDRINUSE))
        if start_serving:
            await server.start_serving()
        return server


class SimServer:
    """A simulated listening socket that replaces asyncio's Server."""

    def __init__(self, loop: SimLoop, protocol_factory: Callable[[], asyncio.Protocol], address: Address) -> None:
        self.loop = loop
        self.protocol_factory = protocol_factory
        self.address = address
        self.sockets = (self,)
        self._is_serving = False

    def getsockname(self) -> Address:
        """Return the bound address, like ``socket.getsockname``."""
        return self.address

    def is_serving(self) -> bool:
        return self._is_serving

    async def start_serving(self) -> None:
        """Start accepting connections."""
        self._is_serving = True

    def close(self) -> None:
        """Stop listening and release the address. Existing connections stay open."""
        self._is_serving = False
        assert self.loop.network is not None
        self.loop.network.unbind(self)


@contextmanager
def _as_running_loop(loop: asyncio.AbstractEventLoop) -> Iterator[None]:
    """Set aside the thread's own loop and its current task, such as the app's. asyncio allows one of each in a thread."""
    outer = asyncio._get_running_loop()
    task = None if outer is None else asyncio.current_task(outer)
    if task is not None:
        asyncio._leave_task(task.get_loop(), task)
    asyncio._set_running_loop(loop)
    try:
        yield
    finally:
        asyncio._set_running_loop(outer)
        if task is not None:
            asyncio._enter_task(task.get_loop(), task)


def _noop() -> None:
    pass


def _ignore(_context: dict[str, Any]) -> None:
    pass
