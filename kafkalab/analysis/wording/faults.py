"""Messages for injected network and clock faults."""

from collections.abc import Sequence
from typing import Final

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words


def _link_cut(event: ev.LinkCut, say: Voice) -> Words:
    text = (
        say.tr("{source} and {target} are isolated from each other")
        if event.both_ways
        else say.tr("traffic from {source} to {target} is blocked")
    )
    return Words(text.format(source=say.parties([event.source]), target=say.parties([event.target])), say.by(event.cause))


def cut_off(event: ev.LinkCut, targets: Sequence[int], say: Voice) -> str:
    """Return one message saying that the event's source can no longer reach any of ``targets``."""
    text = say.tr("{source} is isolated from {others}") if event.both_ways else say.tr("traffic from {source} to {others} is blocked")
    return text.format(source=say.parties([event.source]), others=say.parties(targets))


def _link_impaired(event: ev.LinkImpaired, say: Voice) -> Words:
    text = say.tr("link between {source} and {target}: {fault}") if event.both_ways else say.tr("link from {source} to {target}: {fault}")
    headline = text.format(source=say.parties([event.source]), target=say.parties([event.target]), fault=say.message(event.detail))
    return Words(headline, say.by(event.cause))


def _link_healed(event: ev.LinkHealed, say: Voice) -> Words:
    source, target = (say.parties([party]) for party in sorted((event.source, event.target), key=lambda party: (party < 0, party)))
    return Words(say.tr("link between {source} and {target} healed").format(source=source, target=target), say.by(event.cause))


def _clock_jumped(event: ev.ClockJumped, say: Voice) -> Words:
    now = say.tr("now {offset}").format(offset=say.clock_offset(event.offset_seconds)) if event.offset_seconds else say.tr("now correct")
    headline = say.tr("clock on {name} shifted by {seconds:+g} s").format(name=say.node(event.node), seconds=event.seconds)
    return Words(headline, now, say.by(event.cause))


WORDINGS: Final[Wordings] = {
    ev.LinkCut: Wording(_link_cut),
    ev.LinkImpaired: Wording(_link_impaired),
    ev.LinkHealed: Wording(_link_healed),
    ev.ClockJumped: Wording(_clock_jumped),
}
