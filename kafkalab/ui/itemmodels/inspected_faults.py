"""Inspector content for injected network and clock faults."""

from kafkalab.ui.itemmodels.inspected import Fact, Inspection
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.faults import FaultyLink, describe_direction, describe_offset, pair_of, party_name
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction


def fault_facts(model: ClusterModel, node: Node) -> list[Fact]:
    """Return an inspector row for each of a node's network links that has a fault. If the node's clock was shifted, add a row for the clock
    offset.
    """
    facts = [
        Fact(
            tr("link to {node}").format(node=party_name(link.other(node.node_id), model.node_name)),
            _marked(link, link.short(node.node_id)),
            Tone.ERROR if link.is_cut else Tone.WARN,
            link.link,
            tip=link.words(model.node_name),
            prose=True,
            action=NoticeAction(tr("Heal"), "heal", link.link),
        )
        for link in model.faults.of(node.node_id)
    ]
    if node.clock_offset_s:
        facts.append(Fact(tr("clock"), f"▲ {describe_offset(node.clock_offset_s)}", Tone.WARN, prose=True))
    return facts


def inspect_link(model: ClusterModel, link: Link) -> Inspection | None:
    """Build the inspector content for the network link between two endpoints."""
    if not model.exists(link):
        return None
    a, b = pair_of(link.node_id, link.other_id)
    names = [party_name(party, model.node_name) for party in (a, b)]
    found = model.faults.between(a, b)
    shown = Inspection(f"{names[0]} – {names[1]}")
    if found is None:
        shown.badge, shown.badge_tone = tr("● no fault"), Tone.OK
    elif found.is_cut:
        shown.badge, shown.badge_tone = tr("✕ cut"), Tone.ERROR
    else:
        shown.badge, shown.badge_tone = tr("▲ impaired"), Tone.WARN
    ways = (None, None) if found is None else (found.forth, found.back)
    for state, source, target in zip(ways, names, reversed(names), strict=True):
        words = tr("normal") if state is None else describe_direction(state)
        tone = Tone.TEXT if state is None else Tone.ERROR if state.is_cut else Tone.WARN
        shown.facts.append(Fact(f"{source} → {target}", words, tone, prose=True))
    shown.facts.append(Fact(tr("endpoints"), names[0], link=Link.node(a)))
    if b >= 0:
        shown.facts.append(Fact("", names[1], link=Link.node(b)))
    shown.actions = [
        ("link.heal", tr("Heal")),
        ("link.cut", tr("Cut one way…")),
        ("link.delay", tr("Delay…")),
        ("link.slow", tr("Slow…")),
        ("link.lose", tr("Drop…")),
    ]
    return shown


def _marked(link: FaultyLink, words: str) -> str:
    return f"{'✕' if link.is_cut else '▲'} {words}"
