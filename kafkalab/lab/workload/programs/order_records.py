"""Short, readable records: a customer's name as the key, and an order as the value."""

from typing import Final

CUSTOMER_NAMES: Final = ("bob", "joe", "ann", "tom", "sam", "kim", "amy", "ben", "eve", "ali", "gus", "ray")
"""The demo's record keys. The default partitioner spreads them evenly over three partitions, and reaches every partition of up to six."""
BUILT_IN_CUSTOMERS: Final = CUSTOMER_NAMES[:9]
"""The keys of the other built-in producers. Lesson files depend on them, so they must not change."""
PRODUCTS: Final = ("coffee", "tea", "bagel", "juice", "muffin")


def order_text(number: int) -> str:
    count, product = number % 4 + 1, PRODUCTS[number % len(PRODUCTS)]
    return f"1 {product}" if count == 1 else f"{count} {product}s"
