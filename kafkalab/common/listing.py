"""A list that says whether it was cut off."""

from collections.abc import Iterable


class Listing[T](list[T]):
    """A query's result, from which items may be missing because a size limit was reached."""

    def __init__(self, items: Iterable[T] = (), notice: str = "", remark: str = "") -> None:
        super().__init__(items)
        self.notice = notice
        """A sentence that says what may be missing. Empty if the list is complete."""
        self.remark = remark
        """Sentences about related facts that are not items of the list. They do not make it incomplete."""

    @property
    def is_complete(self) -> bool:
        return not self.notice
