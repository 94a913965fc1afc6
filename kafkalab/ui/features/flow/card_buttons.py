"""Chooses the buttons of the topic diagram's cards, and which of them go into a menu. Does not use Qt."""

from collections.abc import Collection, Sequence
from functools import lru_cache
from typing import Final

from kafkalab.ui.bridge.programs import ProgramSpec, ProgramState, ProgramStatus
from kafkalab.ui.features.flow.controls import Button, ClientControls, Press, Verb
from kafkalab.ui.features.flow.quick_settings import CHOICES, setting_words, settings_on_card
from kafkalab.ui.language import tr

_ACTIVE: Final = (ProgramState.STARTING, ProgramState.RUNNING)
Buttons = tuple[Button, ...]


class CardButtons:
    """Builds the buttons for one topic. A button that does not apply at the moment is disabled, so that the others keep their places.

    :param verbs: the buttons to offer.
    :param topic: empty for the view's main topic.
    :param is_limited: whether a lesson step has chosen the verbs. It points at their buttons, so none goes into a menu.
    """

    def __init__(self, verbs: Collection[Verb], topic: str, *, is_limited: bool) -> None:
        self.verbs = verbs
        self.is_limited = is_limited
        self._topic = topic

    def offer(self, label: str, press: Press, *, owner: str = "", is_enabled: bool = True) -> Buttons:
        """Return the button, or nothing if its verb is not offered."""
        if press.verb not in self.verbs:
            return ()
        return (_button(label, press, self._topic, owner or press.name, is_enabled),)

    def setting(self, press: Press, value: str, owner: str) -> Buttons:
        """Return the button that shows the value of ``press.setting`` and lists the others."""
        if press.verb not in self.verbs:
            return ()
        return (_setting(setting_words(press.setting, value), press._replace(topic=self._topic), value, owner),)

    def settings(self, spec: ProgramSpec, owner: str) -> Buttons:
        presses = (Press("configure", spec.name, setting) for setting in settings_on_card(spec))
        return tuple(button for press in presses for button in self.setting(press, spec.text(press.setting), owner))

    def for_producer(self, name: str, state: ProgramState, settings: Buttons, *, is_permanent: bool) -> ClientControls:
        """One link leads to all settings, and the rest is in the menu."""
        commands = self._switch(name, state) + self._crash(name, state)
        if self.is_limited:
            return ClientControls(links=commands + settings)
        removal = () if is_permanent else self.offer(tr("Remove"), Press("remove", name))
        return ClientControls(buttons=_menu(name, commands + removal), links=_summary(name, settings))

    def for_consumer(self, name: str, state: ProgramState, program: ProgramStatus | None) -> ClientControls:
        """Stop or Start is a link, and the rest is in the menu. ``program`` is None for a consumer that has no settings."""
        rest = self._crash(name, state)
        if program is not None:
            rest += self._hang(program) + self.settings(program.spec, name) + self.offer(tr("Remove"), Press("remove", name))
        if self.is_limited:
            return ClientControls(links=self._switch(name, state) + rest)
        return ClientControls(buttons=self._switch(name, state) + _menu(name, rest))

    def for_manual(self, spec: ProgramSpec, state: ProgramState, *, has_partitions: bool) -> ClientControls:
        """Return what *Your consumer* has besides Poll and Commit. Its name is empty until it is first used."""
        owner = tr("Your consumer")
        exists = bool(spec.name)
        seek = self.offer(tr("Seek") + " ▾", Press("seek"), owner=owner, is_enabled=has_partitions)
        commands = self._switch(spec.name, state) + self._crash(spec.name, state)
        if not exists:
            commands = tuple(button._replace(description=f"{owner}: {button.label}", is_enabled=False) for button in commands)
        if self.is_limited:
            return ClientControls(links=seek + commands + self.settings(spec, owner))
        entries = self.offer(tr("Commit an offset…"), Press("commit-offset"), is_enabled=has_partitions or not exists)
        entries += seek + self.settings(spec, owner)
        if exists:
            entries += self.offer(tr("group {name}").format(name=spec.text("group.id")), Press("join"))
            entries += commands + self.offer(tr("Remove"), Press("remove", spec.name))
        return ClientControls(buttons=_menu(owner, entries))

    def _switch(self, name: str, state: ProgramState) -> Buttons:
        is_active = state in _ACTIVE
        stop = self.offer(tr("Stop"), Press("stop", name), is_enabled=is_active)
        start = self.offer(tr("Start"), Press("start", name), is_enabled=not is_active)
        shown = (stop or start) if is_active else (start or stop)
        return tuple(button._replace(labels=(tr("Stop"), tr("Start"))) for button in shown)

    def _crash(self, name: str, state: ProgramState) -> Buttons:
        return self.offer(tr("Crash"), Press("crash", name), is_enabled=state in _ACTIVE)

    def _hang(self, program: ProgramStatus) -> Buttons:
        spec = program.spec
        if spec.is_manual or spec.is_shared:
            return ()
        is_running = program.state is ProgramState.RUNNING
        if is_running and program.report.hung_at_ms:
            return self.offer(tr("Resume"), Press("resume", spec.name))
        return self.offer(tr("Hang"), Press("hang", spec.name), is_enabled=is_running)


@lru_cache(maxsize=512)
def _button(label: str, press: Press, topic: str, owner: str, is_enabled: bool) -> Button:
    words = label.removeprefix("+ ").removesuffix(" ▾")
    return Button(label, press._replace(topic=topic), f"{owner}: {words}" if owner else words, is_enabled)


@lru_cache(maxsize=256)
def _setting(words: str, press: Press, current: str, owner: str) -> Button:
    choices = tuple(
        Button(setting_words(press.setting, value), press._replace(value=value), "", is_checked=value == current)
        for value in CHOICES[press.setting]
    )
    labels = tuple(f"{choice.label} ▾" for choice in choices)
    return Button(f"{words} ▾", press._replace(choices=choices), f"{owner}: {words}", labels=labels)


def _menu(owner: str, entries: Buttons) -> Buttons:
    return (Button("⋯", Press("more", choices=entries), f"{owner}: {tr('More')}"),) if entries else ()


def _summary(owner: str, settings: Sequence[Button]) -> Buttons:
    """Return a link that names a producer's rate and acks, and lists all of its settings."""
    if not settings:
        return ()
    named = [button for button in settings if button.press.setting in ("rate", "acks")]
    label = " · ".join(button.label.removesuffix(" ▾") for button in named) + " ▾"
    longest = " · ".join(max(button.labels, key=len).removesuffix(" ▾") for button in named) + " ▾"
    return (
        Button(
            label,
            Press("more", choices=tuple(settings)),
            f"{owner}: {tr('Settings')}",
            labels=(longest,),
            short_label=label.rpartition(" · ")[2],
        ),
    )
