"""Design tokens: colours for each theme, and sizes in pixels."""

from dataclasses import dataclass
from typing import Final

# Red, pink, orange and yellow are excluded, because the UI uses those hues to indicate states. A topic is never identified by color alone,
# since its name is always shown too.
TOPIC_COLOURS: Final = ("#0072B2", "#009E73", "#8DB255", "#56B4E9", "#7A5CC7", "#7FD1C7", "#5F7488")
BROKER_COLOURS: Final = ("#56B4E9", "#B9A3F0", "#4CC3A5", "#D993BA", "#A9B8C6")
# Group colors are also used for text, so they depend on the background.
GROUP_COLOURS_ON_LIGHT: Final = ("#00574B", "#6A2DA8", "#8E1A78", "#3F5A00", "#234E8C", "#4D4D4D")
GROUP_COLOURS_ON_DARK: Final = ("#4CC3A5", "#C3A6F5", "#EE9BDF", "#A9CC6B", "#9DBFF2", "#B8BFC9")
DARK_INK: Final = "#101318"
LIGHT_INK: Final = "#ffffff"

ROW_HEIGHT: Final = 24
BUTTON_HEIGHT: Final = 28
FIELD_HEIGHT: Final = 26
DOCK_PADDING: Final = 14
RADIUS_FIELD: Final = 4
RADIUS_CHIP: Final = 5
RADIUS_CARD: Final = 6
STROKE_HAIRLINE: Final = 1.0
STROKE_CARD: Final = 1.5
STROKE_RING: Final = 2.0
RING_GAP: Final = 3.0
TINT_ALPHA: Final = 88
"""The opacity, out of 255, of a color that fills a bar behind ordinary text."""

FONT_UI_PX: Final = 12
FONT_SECONDARY_PX: Final = 11
FONT_PROSE_PX: Final = 13
FONT_NAME_PX: Final = 14
FONT_TITLE_PX: Final = 16
FONT_PAGE_PX: Final = 19
FONT_CAPITALS_PX: Final = 10


@dataclass(frozen=True, slots=True)
class Theme:
    """A set of semantic colors, each in ``#rrggbb`` format."""

    name: str
    is_dark: bool
    bg: str
    panel: str
    raised: str
    line: str
    text: str
    muted: str
    accent: str
    selection: str
    ok: str
    warn: str
    error: str
    off: str
    progress: str  # a group's progress through a log, as opposed to replication, which has the topic's color

    def tone(self, tone: str) -> str:
        """Return the color for a ``ui.model.core.states.Tone``."""
        colour = getattr(self, tone)
        assert isinstance(colour, str)
        return colour


DARK: Final = Theme(
    name="dark",
    is_dark=True,
    bg="#14171c",
    panel="#1b1f26",
    raised="#232830",
    line="#323944",
    text="#e6e9ee",
    muted="#9aa4b2",
    accent="#5aa9ff",
    selection="#26364c",
    ok="#3fb97c",
    warn="#e0a32e",
    error="#f0646c",
    off="#6b7480",
    progress="#e58fd6",
)

LIGHT: Final = Theme(
    name="light",
    is_dark=False,
    bg="#f5f6f8",
    panel="#ffffff",
    raised="#f0f2f5",
    line="#d5dae1",
    text="#1b2129",
    muted="#5a6472",
    accent="#0b63c5",
    selection="#dcebfb",
    ok="#15693f",
    warn="#8a5a00",
    error="#b42330",
    off="#848d99",
    progress="#9c2a87",
)

# The contrast ratio is at least 7:1 for all text (WCAG AAA) and at least 3:1 for all lines.
CONTRAST_DARK: Final = Theme(
    name="contrast-dark",
    is_dark=True,
    bg="#000000",
    panel="#000000",
    raised="#141414",
    line="#9aa4b2",
    text="#ffffff",
    muted="#dde2e9",
    accent="#8fd0ff",
    selection="#00346b",
    ok="#66f0a8",
    warn="#ffd54d",
    error="#ffb3b8",
    off="#9aa4b2",
    progress="#ffb8f2",
)

CONTRAST_LIGHT: Final = Theme(
    name="contrast-light",
    is_dark=False,
    bg="#ffffff",
    panel="#ffffff",
    raised="#f2f2f2",
    line="#4a525e",
    text="#000000",
    muted="#252b33",
    accent="#003a85",
    selection="#bfdcff",
    ok="#004722",
    warn="#553500",
    error="#80000d",
    off="#5a6472",
    progress="#6b0a5a",
)

THEMES: Final = {theme.name: theme for theme in (DARK, LIGHT, CONTRAST_DARK, CONTRAST_LIGHT)}


def _channel(value: int) -> float:
    share = value / 255
    return share / 12.92 if share <= 0.03928 else ((share + 0.055) / 1.055) ** 2.4


def luminance(colour: str) -> float:
    """WCAG relative luminance of ``#rrggbb``."""
    red, green, blue = (int(colour[at : at + 2], 16) for at in (1, 3, 5))
    return 0.2126 * _channel(red) + 0.7152 * _channel(green) + 0.0722 * _channel(blue)


def contrast(colour: str, other: str) -> float:
    """WCAG contrast ratio, from 1 to 21."""
    lighter, darker = sorted((luminance(colour), luminance(other)), reverse=True)
    return (lighter + 0.05) / (darker + 0.05)


def ink_on(fill: str) -> str:
    """Return white or near-black, whichever contrasts better with the fill color."""
    return LIGHT_INK if contrast(LIGHT_INK, fill) >= contrast(DARK_INK, fill) else DARK_INK


def tint(theme: Theme, tone: str) -> str:
    """Return the background that marks text as a warning or an error. Any other tone gets the color of a selection."""
    tints = {"warn": "#33290f", "error": "#3a1d21"} if theme.is_dark else {"warn": "#fdf4e0", "error": "#fdebec"}
    return tints.get(tone, theme.selection)


def topic_colour(index: int, theme: Theme) -> str:
    """Return a topic's color, given its index in creation order. Internal topics (index -1) use the muted color."""
    return theme.muted if index < 0 else TOPIC_COLOURS[index % len(TOPIC_COLOURS)]


def group_colour(index: int, theme: Theme) -> str:
    """Return a consumer group's color, given its index in the order in which a diagram first showed the groups."""
    colours = GROUP_COLOURS_ON_DARK if theme.is_dark else GROUP_COLOURS_ON_LIGHT
    return colours[index % len(colours)]


def broker_colour(index: int) -> str:
    """Return the color for the broker at this index in the broker list."""
    return BROKER_COLOURS[index % len(BROKER_COLOURS)]
