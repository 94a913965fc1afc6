"""Messages that describe fault injection rules and their effects on requests."""

from typing import Final

from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.rules import AppliedRule, Effect, HeldEnded, Rule, RuleChanged, RuleHit
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words

_ORDERS: Final = {
    Effect.ERROR: translatable("Fail {requests} with {detail}"),
    Effect.DELAY: translatable("Delay {requests} by {detail}"),
    Effect.THROTTLE: translatable("Throttle {requests} for {detail}"),
    Effect.DROP_REQUEST: translatable("Drop {requests}"),
    Effect.DROP_RESPONSE: translatable("Drop the response to {requests}"),
    Effect.CLOSE: translatable("Close the connection on {requests}"),
    Effect.CORRUPT: translatable("Corrupt a batch in the response to {requests}"),
    Effect.HOLD: translatable("Hold {requests}"),
    Effect.EXPIRE: translatable("Expire the member's session on {requests}"),
    Effect.FENCE: translatable("Fence the producer on {requests}"),
}
_DONE: Final = {
    Effect.ERROR: translatable("{detail} injected by rule {rule}"),
    Effect.DELAY: translatable("delayed for {detail} by rule {rule}"),
    Effect.THROTTLE: translatable("throttled for {detail} by rule {rule}"),
    Effect.DROP_REQUEST: translatable("request dropped by rule {rule}"),
    Effect.DROP_RESPONSE: translatable("response dropped by rule {rule}"),
    Effect.CLOSE: translatable("connection closed by rule {rule}"),
    Effect.CORRUPT: translatable("batch corrupted by rule {rule}"),
    Effect.HOLD: translatable("held by rule {rule}"),
    Effect.EXPIRE: translatable("rule {rule} forced the session to expire"),
    Effect.FENCE: translatable("producer fenced by rule {rule}"),
}
_CONDITIONS: Final = {
    "app": translatable("application {name}"),
    "client": translatable("client {name}"),
    "node": translatable("on node {name}"),
    "topic": translatable("topic {name}"),
    "partition": translatable("partition {name}"),
    "group": translatable("group {name}"),
    "transactional_id": translatable("transactional id {name}"),
}
_CHANGES: Final = {
    "added": translatable("rule {rule} added"),
    "removed": translatable("rule {rule} removed"),
    "on": translatable("rule {rule} enabled"),
    "off": translatable("rule {rule} disabled"),
}
_OUTCOMES: Final = {
    "released": translatable("released the held {api} request from {client}"),
    "failed": translatable("returned an error for the held {api} request from {client}"),
    "abandoned": translatable("{client} disconnected while its {api} request was held"),
}
_USUAL_APIS: Final = {Effect.CORRUPT: "Fetch", Effect.EXPIRE: "Heartbeat", Effect.FENCE: "EndTxn"}


def rule_words(rule: Rule) -> str:
    """Return a translatable description of a rule, such as "Drop the response to Produce: topic orders, once"."""
    requests = rule.api or _USUAL_APIS.get(rule.effect) or translatable("any request")
    order = _ORDERS[rule.effect].format(requests=requests, detail=detail_of(rule))
    times = translatable("once") if rule.times == 1 else translatable("{count} times").format(count=rule.times)
    details = (
        translatable("after handling the request") if rule.after_work else "",
        translatable("sent by cluster nodes") if rule.from_nodes else "",
        *(text.format(name=value) for name, text in _CONDITIONS.items() if (value := getattr(rule, name)) is not None),
        translatable("after the first {count}").format(count=rule.after) if rule.after else "",
        translatable("with {percent:g}% probability").format(percent=rule.probability * 100) if rule.probability < 1 else "",
        "" if rule.times is None else times,
    )
    return joined((order, joined(details)), ": ")


def detail_of(rule: Rule) -> str:
    """Return the error name or duration that a fault rule specifies, as text."""
    duration_ms = rule.delay_ms or rule.throttle_ms
    return rule.error or (f"{duration_ms:.15g} ms" if duration_ms else "")


def applied_words(applied: AppliedRule, say: Voice) -> str:
    """Describe a fault rule's effect on a request, for example "response dropped by rule 1"."""
    done = _DONE[Effect(applied.effect)].format(rule=applied.rule_id, detail=applied.detail)
    return say.message(joined((done, applied.detail if applied.effect == Effect.HOLD else ""), ": "))


def _changed(event: RuleChanged, say: Voice) -> Words:
    return Words(say.message(_CHANGES[event.change].format(rule=event.rule_id)), say.message(rule_words(event.rule)))


def _hit(event: RuleHit, say: Voice) -> Words:
    headline = say.tr("{api} from {client}: {effect}").format(
        api=event.api, client=event.client_id, effect=applied_words(event.applied, say)
    )
    held = say.tr("request {id}").format(id=event.held_id) if event.held_id else ""
    return Words(headline, event.subject, held, say.tr("hit {number}").format(number=say.number(event.hits)) if event.hits > 1 else "")


def _held_ended(event: HeldEnded, say: Voice) -> Words:
    headline = say.message(_OUTCOMES[event.outcome].format(api=event.api, client=event.client_id))
    return Words(headline, event.detail, say.tr("held for {duration}").format(duration=say.span(event.held_ms)))


WORDINGS: Final[Wordings] = {RuleChanged: Wording(_changed), RuleHit: Wording(_hit), HeldEnded: Wording(_held_ended)}
