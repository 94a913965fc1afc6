"""The sizes of the topic diagram's cards, from roomy to tight. Does not use Qt."""

from typing import Final, NamedTuple


class Density(NamedTuple):
    """All cards of a column have the same density."""

    gap: int  # between cards
    head: int  # the height of a card's heading
    member: int
    member_gap: int
    add_line: int  # the height of a group's Add consumer link; 0 puts it into the heading
    button: int
    records: int  # the rows for what *Your consumer* has received
    note_lines: int
    lanes: int  # the most batches that a producer shows


ROOMY: Final = Density(gap=10, head=34, member=42, member_gap=6, add_line=24, button=28, records=3, note_lines=2, lanes=4)
COMPACT: Final = Density(gap=8, head=28, member=36, member_gap=4, add_line=18, button=24, records=3, note_lines=1, lanes=4)
CROWDED: Final = Density(gap=8, head=28, member=34, member_gap=3, add_line=0, button=24, records=1, note_lines=1, lanes=1)
TIGHT: Final = Density(gap=8, head=26, member=20, member_gap=3, add_line=0, button=22, records=1, note_lines=1, lanes=1)
DENSITIES: Final = (ROOMY, COMPACT, CROWDED, TIGHT)
