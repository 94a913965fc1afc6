"""The dialog for creating or editing a fault injection rule. It offers only the conditions, effects and errors that apply to the selected
API.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any, Final

from PySide6.QtCore import QSignalBlocker
from PySide6.QtWidgets import QCheckBox, QDoubleSpinBox, QFormLayout, QSpinBox

from kafkalab.engine.faults.api_errors import errors_of
from kafkalab.engine.faults.rule_checks import APIS, CONDITIONS, INT32_MAX, InvalidRule, checked
from kafkalab.engine.faults.subjects import conditions_of
from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.protocol.names import api_named
from kafkalab.engine.telemetry.rule_wording import rule_words
from kafkalab.engine.telemetry.rules import Effect, Rule
from kafkalab.ui.bridge.calls import Call
from kafkalab.ui.features.faults.rules.adding import FAULTS, adding
from kafkalab.ui.features.faults.rules.client_titles import client_title
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.core.client_names import is_chosen_client_id
from kafkalab.ui.model.listings.client_entries import client_entries
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import Chooser

_USUAL_APIS: Final = ("Produce", "Fetch", "OffsetCommit", "Metadata", "JoinGroup", "Heartbeat", "ConsumerGroupHeartbeat", "EndTxn")
_EFFECTS: Final[Mapping[Effect, tuple[str, Mapping[str, Any]]]] = {
    Effect.ERROR: (translatable("Return an error"), {"error": "UNKNOWN_SERVER_ERROR"}),
    Effect.DROP_RESPONSE: (translatable("Drop the response"), {"drop": "response"}),
    Effect.DROP_REQUEST: (translatable("Drop the request"), {"drop": "request"}),
    Effect.DELAY: (translatable("Delay the request"), {"delay_ms": 1}),
    Effect.THROTTLE: (translatable("Throttle the connection"), {"throttle_ms": 1}),
    Effect.CLOSE: (translatable("Close the connection"), {"close": True}),
    Effect.HOLD: (translatable("Hold the request until you release it"), {"hold": True}),
    Effect.CORRUPT: (translatable("Corrupt a fetched batch"), {"corrupt": True}),
    Effect.EXPIRE: (translatable("Expire the member's session"), {"expire": True}),
    Effect.FENCE: (translatable("Fence the producer"), {"fence": True}),
}
"""Maps each kind of injected fault to its title and the rule fields that it sets. All error codes used here are valid for every API."""


class RuleDialog(ChangeDialog):
    """Edits a fault injection rule. Fields that do not apply are hidden and left out of the rule.

    :param replaces: the id of the rule being edited, if ``start`` is an existing rule.
    """

    def __init__(self, context: WindowContext, start: Rule, *, replaces: int | None = None) -> None:
        if replaces is None:
            super().__init__(context, tr("Add rule"), tr("Add rule"), "", width=560)
        else:
            note = tr(
                "The edited rule keeps its position in the list but gets a new ID. Its counters are reset, and its held requests are "
                "released."
            )
            super().__init__(context, tr("Edit rule {rule}").format(rule=replaces), tr("Update rule"), note, width=560)
        self._replaces = replaces
        self._exact: dict[tuple[str, object], object] = {}
        """The form rounds numbers, and describes a generated client id. This maps each (field name, shown value) to the exact value."""
        self._is_built = False
        self.form.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        self._add_conditions(start)
        self.then = self._chooser(tr("Action"))
        self.error = self._chooser(tr("Error"))
        self.duration = self._number(tr("Duration"), 1, 1_000)
        self.duration.setSuffix(" ms")
        self.after_work = self.add_field("", QCheckBox(tr("Handle the request first")))
        self.times = self._number(tr("Max hits (0 = no limit)"), 0, 1)
        self.after = self._number(tr("Matches to skip"), 0, 0)
        self.chance = self.add_field(tr("Probability"), QDoubleSpinBox(minimum=0.01, maximum=100.0, value=100.0, suffix=" %"))
        self.seed = self._number(tr("Seed"), -1, -1, tr("random"))
        if replaces is not None:
            self._fill(start)
        self._is_built = True

    def _fill(self, rule: Rule) -> None:
        self.api.setCurrentIndex(self.api.findText(rule.api or tr("any API")))
        if rule.node is not None:
            if self.node.findData(rule.node) < 0:
                self.node.addItem(self._context.cluster.node_name(rule.node), rule.node)
            self.node.setCurrentIndex(self.node.findData(rule.node))
        self._update_choices()
        self.then.setCurrentIndex(self.then.findData(rule.effect.value))
        self.error.setCurrentIndex(max(0, self.error.findData(rule.error)))
        self.after_work.setChecked(rule.after_work)
        self.chance.setValue(rule.probability * 100)
        numbers = (
            (self.partition, rule.partition),
            (self.duration, rule.delay_ms or rule.throttle_ms or None),
            (self.times, rule.times or 0),
            (self.after, rule.after),
            (self.seed, rule.seed),
        )
        for field, number in numbers:
            if number is not None:
                field.setValue(min(round(number), INT32_MAX))
        self._update_choices()
        shown = self._entered_rule()
        self._exact |= {(name, getattr(shown, name)): getattr(rule, name) for name in ("delay_ms", "probability", "seed")}

    def _add_conditions(self, start: Rule) -> None:
        cluster = self._context.cluster
        self.api = self._chooser(tr("API"))
        self._update_api_choices(of_nodes=start.from_nodes)
        self.api.setCurrentIndex(max(0, self.api.findText(start.api or "")))
        self.app = self._name(tr("Application"), {each.shared_name for each in cluster.applications.values()}, start.app)
        client_ids = (key.client_id for key in client_entries(cluster) if is_chosen_client_id(key.client_id))
        title = client_title(cluster, start)
        self.client = self._name(tr("Client ID"), (title, *client_ids), title)
        self._exact["client", title] = start.client
        self.topic = self._name(tr("Topic"), (name for name, topic in cluster.topics.items() if not topic.internal), start.topic)
        self.partition = self._number(tr("Partition"), -1, -1, tr("any"))
        self.group = self._name(tr("Group"), cluster.groups, start.group)
        self.transactional_id = self._name(tr("Transactional id"), cluster.transactions, start.transactional_id)
        self.node = self._chooser(tr("Node"))
        _set_choices(self.node, {None: tr("any"), **{node_id: node.name for node_id, node in sorted(cluster.nodes.items())}})
        self.from_nodes = self.add_field("", QCheckBox(tr("Match requests from nodes, not clients")))
        self.from_nodes.setChecked(start.from_nodes)

    def _chooser(self, title: str) -> Chooser:
        field = Chooser(title)
        # Prevent a long name in the drop-down list from making the dialog wider.
        field.setSizeAdjustPolicy(Chooser.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        return self.add_field(title, field)

    def _name(self, title: str, known: Iterable[str], text: str | None) -> Chooser:
        """Create a combo box for a name. The user can also type a new name, because a rule may target a client that has not
        connected yet.
        """
        field = self._chooser(title)
        field.setEditable(True)
        field.setInsertPolicy(Chooser.InsertPolicy.NoInsert)
        field.addItems(sorted(set(known) - {""}))
        field.setCurrentIndex(-1)
        field.setEditText(text or "")
        edit = field.lineEdit()
        assert edit is not None, "it is editable"
        edit.setPlaceholderText(tr("any"))
        # Disable Qt's completer, which would expand a name such as "pay" to an existing name such as "pay-api".
        edit.setCompleter(None)  # type: ignore[arg-type]
        field.editTextChanged.connect(self.check)
        return field

    def _number(self, title: str, low: int, value: int, lowest_means: str = "") -> QSpinBox:
        field = QSpinBox(minimum=low, maximum=INT32_MAX, value=value)
        field.setSpecialValueText(lowest_means)
        return self.add_field(title, field)

    def check(self) -> None:
        if not self._is_built:
            return
        self._update_choices()
        self.effect.setText(tr_message(rule_words(self._shown_rule())) if self.problem() is None else "")
        super().check()

    def python(self) -> str:
        """A call with a generated client id is not shown."""
        return super().python() if self.problem() is None and self._shown_rule() == self.rule() else ""

    def _shown_rule(self) -> Rule:
        return replace(self.rule(), client=self._entered_rule().client)

    def _update_api_choices(self, *, of_nodes: bool) -> None:
        others = sorted(API_SPECS[key].name for key in APIS if of_nodes or API_SPECS[key].on_broker)
        _set_choices(self.api, {**{name: name for name in _USUAL_APIS}, None: tr("any API"), **{name: name for name in others}})

    def _update_choices(self) -> None:
        self._update_api_choices(of_nodes=self.from_nodes.isChecked())
        api = self.api.currentData()
        keys = APIS if api is None else (api_named(api),)
        for name in CONDITIONS:
            self.form.setRowVisible(getattr(self, name), api is None or name in conditions_of(keys[0]))
        fitting = {
            effect.value: tr(title) for effect, (title, does) in _EFFECTS.items() if _is_valid(Rule(api=api, from_nodes=True, **does))
        }
        _set_choices(self.then, fitting)
        errors = [error.name for key in keys for error in errors_of(key)]
        _set_choices(self.error, {name: name for name in (sorted(errors) if api is None else errors)})
        effect = Effect(self.then.currentData())
        self.form.setRowVisible(self.error, effect is Effect.ERROR)
        self.form.setRowVisible(self.duration, effect in (Effect.DELAY, Effect.THROTTLE))
        self.form.setRowVisible(self.after_work, _is_valid(Rule(after_work=True, **_EFFECTS[effect][1])))
        self.form.setRowVisible(self.seed, self.chance.value() < self.chance.maximum())

    def rule(self) -> Rule:
        """Build the fault injection rule from the form's fields.

        :raises InvalidRule: if the rule could never match a request.
        """
        rule = self._entered_rule()
        exact: dict[str, Any] = {name: value for (name, shown), value in self._exact.items() if getattr(rule, name) == shown}
        return checked(replace(rule, **exact))

    def _entered_rule(self) -> Rule:
        is_shown, does = self.form.isRowVisible, _EFFECTS[Effect(self.then.currentData())][1]
        details = {"error": self.error.currentData(), "delay_ms": self.duration.value(), "throttle_ms": self.duration.value()}
        fields = {name: getattr(self, name) for name in ("app", "client", "topic", "group", "transactional_id")}
        names: dict[str, Any] = {name: field.currentText() or None for name, field in fields.items() if is_shown(field)}
        rule = Rule(
            api=self.api.currentData(),
            node=self.node.currentData(),
            partition=self.partition.value() if is_shown(self.partition) and self.partition.value() >= 0 else None,
            from_nodes=self.from_nodes.isChecked(),
            after_work=is_shown(self.after_work) and self.after_work.isChecked(),
            after=self.after.value(),
            times=self.times.value() or None,
            probability=round(self.chance.value() / 100, 4),
            seed=self.seed.value() if is_shown(self.seed) and self.seed.value() >= 0 else None,
            **names,
        )
        return replace(rule, **{name: details.get(name, value) for name, value in does.items()})

    def read(self) -> Call:
        return adding(self.rule(), self._replaces)

    def succeed(self, result: object) -> None:
        super().succeed(result)
        if self.rule().hold and self._replaces is None:
            self._context.show_page(FAULTS)


def without_generated_id(rule: Rule) -> Rule:
    """Select a rule's client only by its application if its id is generated. Such an id may also change when the application restarts."""
    return replace(rule, client=None) if rule.app and not is_chosen_client_id(rule.client or "") else rule


def _is_valid(rule: Rule) -> bool:
    try:
        checked(rule)
    except InvalidRule:
        return False
    return True


def _set_choices(field: Chooser, titles: Mapping[Any, str]) -> None:
    """Replace a field's choices, keeping the current selection if it is still available."""
    if [field.itemData(place) for place in range(field.count())] != list(titles):
        chosen = field.currentText()
        with QSignalBlocker(field):
            field.clear()
            for value, title in titles.items():
                field.addItem(title, value)
            field.setCurrentIndex(max(0, field.findText(chosen)))
