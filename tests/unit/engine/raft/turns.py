"""A clock for testing how work is split across event loop iterations. The test triggers each timer explicitly."""

from collections.abc import Callable


class Turn:
    """A timer."""

    def __init__(self, callback: Callable[[], None]) -> None:
        self.callback: Callable[[], None] | None = callback

    def cancel(self) -> None:
        self.callback = None


class Turns:
    """A frozen clock whose timers run only in :meth:`take`."""

    def __init__(self) -> None:
        self._turns: list[tuple[float, Turn]] = []

    def now_ms(self) -> float:
        return 1_000.0

    def wall_ms(self) -> int:
        return 1_700_000_000_000

    def call_later(self, delay_ms: float, callback: Callable[[], None]) -> Turn:
        turn = Turn(callback)
        self._turns.append((delay_ms, turn))
        return turn

    @property
    def waiting(self) -> list[float]:
        """The delays of the active timers."""
        return [delay_ms for delay_ms, turn in self._turns if turn.callback is not None]

    def take(self) -> bool:
        """Run the next timer; returns whether there was one."""
        while self._turns:
            _, turn = self._turns.pop(0)
            if turn.callback is not None:
                turn.callback()
                return True
        return False
