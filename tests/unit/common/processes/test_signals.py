"""Tests that signals are handled no matter which thread receives them, even while the main thread is sleeping."""

import queue
import signal
import threading

import pytest

from kafkalab.common.processes.signals import handle_signals

pytestmark = [
    pytest.mark.integration,
    pytest.mark.skipif(not hasattr(signal, "pthread_kill"), reason="this system cannot send a signal to a thread"),
]

WAIT_S = 10.0


def test_a_signal_is_received_even_if_it_does_not_wake_the_main_thread() -> None:
    heard: queue.SimpleQueue[int] = queue.SimpleQueue()
    with handle_signals([signal.SIGUSR1], heard.put):
        # A signal does not wake the main thread if the signal is delivered to another thread or arrives just before the main thread goes to
        # sleep.
        sender = threading.Thread(target=lambda: signal.pthread_kill(threading.get_ident(), signal.SIGUSR1))
        sender.start()
        assert heard.get(timeout=WAIT_S) == signal.SIGUSR1
        sender.join()


def test_only_registered_signals_are_received_in_order() -> None:
    heard: queue.SimpleQueue[int] = queue.SimpleQueue()
    before = signal.signal(signal.SIGUSR2, lambda _number, _frame: None)
    try:
        with handle_signals([signal.SIGUSR1, signal.SIGHUP], heard.put):
            for number in (signal.SIGUSR1, signal.SIGUSR2, signal.SIGHUP, signal.SIGUSR1):
                signal.raise_signal(number)
            assert [heard.get(timeout=WAIT_S) for _ in range(3)] == [signal.SIGUSR1, signal.SIGHUP, signal.SIGUSR1]
    finally:
        signal.signal(signal.SIGUSR2, before)


def test_previous_signal_handlers_are_restored() -> None:
    handler = signal.getsignal(signal.SIGUSR1)
    file = signal.set_wakeup_fd(-1)
    with handle_signals([signal.SIGUSR1], lambda _number: None):
        assert signal.getsignal(signal.SIGUSR1) is not handler
    assert signal.getsignal(signal.SIGUSR1) is handler
    assert signal.set_wakeup_fd(file) == -1
