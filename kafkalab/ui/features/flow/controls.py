"""The controls and live client details that the topic diagram can show on its cards. Does not use Qt."""

from typing import Final, Literal, NamedTuple

from kafkalab.ui.model.core.lag import Lag
from kafkalab.ui.model.core.states import Tone

PRESS: Final = "flow.press"
"""The action of every :class:`Button`. Its subject is a :class:`Press`."""

Verb = Literal[
    "add-producer", "add-consumer", "add-group", "add-broker", "add-partition", "add-replica", "remove-replica",
    "start", "stop", "crash", "hang", "resume", "remove", "configure", "more",
    "poll", "commit", "commit-offset", "seek", "join",
]  # fmt: skip


class Press(NamedTuple):
    """What a button asks for."""

    verb: Verb
    name: str = ""  # a built-in client or a group
    setting: str = ""
    topic: str = ""  # empty for the view's main topic
    position: tuple[int, int] | None = None  # a partition and the offset to commit
    choices: tuple[Button, ...] = ()  # the entries of the menu that the button opens instead of acting
    value: str = ""  # the new value of ``setting``


class Button(NamedTuple):
    label: str
    press: Press
    description: str  # the tooltip and accessible name
    is_enabled: bool = True
    labels: tuple[str, ...] = ()  # the labels that a link keeps room for, if its label can change
    is_checked: bool = False  # marks a setting's current value in a menu
    short_label: str = ""  # replaces a link's label that does not fit


class BufferLane(NamedTuple):
    """The batch that a producer is collecting for one partition."""

    partition: int
    remark: str
    records: int
    keys: tuple[str, ...]
    elapsed: float  # the share of linger.ms that has passed


class ClientControls(NamedTuple):
    """The additions to a producer's or consumer's card. The number of buttons and lanes does not depend on the client's state."""

    state: str = ""  # empty while the client runs normally
    tone: Tone = Tone.MUTED
    activity: str = ""  # how much a producer has sent, or the record that a consumer has just read
    waiting: int = 0  # the records that are held up in a producer's buffer
    buttons: tuple[Button, ...] = ()  # on the line of the name
    links: tuple[Button, ...] = ()  # on lines of their own
    lanes: tuple[BufferLane, ...] = ()
    note: str = ""  # explains what the client has just done


class ReceivedRecord(NamedTuple):
    text: str
    commit: Button | None  # None if the group's committed offset is past the record
    number: int = 0  # counts the records that the consumer has received
    partition: int = 0
    offset: int = 0
    name: str = ""  # its key or, without one, its value


class ManualCard(NamedTuple):
    """The card of *Your consumer*."""

    steps: tuple[Button, ...]
    controls: ClientControls = ClientControls()
    positions: tuple[str, ...] = ()  # one for each partition, starting with the one that it read last
    records: tuple[ReceivedRecord, ...] = ()
    lag: Lag | None = None
    group_id: str = ""  # empty until the first poll
    color: str = "muted"
    client_id: str = ""
