"""The forms for the rules of a body, where each rule is entered with its article of the statutes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from copy import copy
from dataclasses import astuple, dataclass
from typing import TYPE_CHECKING

from django import forms
from django.core.validators import MaxValueValidator

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.bodies.rules.statutes import RemoteParticipation
from association.governance.bodies.services.statutes import build_statutes
from association.governance.models import Body, DecisionRule, RuleSet
from cms.backoffice.fields import DatePickerField

if TYPE_CHECKING:
    from association.governance.bodies.rules.statutes import Statutes
    from association.organisations.models import OrganisationType


Regime = DecisionRule.Regime
#: A larger number is assumed to be a typing error.
MAX_RULE_VALUE = 1000
#: The label of each share. It is chosen in words, and stored in one model field for each of SHARE_PARTS.
SHARE_LABELS = {
    "callers": "Part des membres pouvant convoquer",
    "quorum": "Quorum",
    "second": "Quorum sur seconde convocation",
    "majority": "Majorité",
}
SHARE_PARTS = ("numerator", "denominator", "strict")
SHARES = [
    RequiredFraction(*parts)
    for parts in (
        (0, 1), (1, 20), (1, 10), (1, 5), (1, 4), (1, 4, True), (1, 3), (1, 3, True), (2, 5), (1, 2),
        (1, 2, True), (3, 5), (2, 3), (2, 3, True), (3, 4), (3, 4, True), (4, 5), (9, 10), (1, 1),
    )
]  # fmt: skip
#: The fields that usual statutes need, by HTML name. The others are shown on request.
USUAL_FIELDS = {
    "notice_days",
    "ordinary-quorum",
    "ordinary-quorum_in_person",
    "ordinary-second",
    "ordinary-majority",
    "ordinary-majority_base",
    "extraordinary-quorum",
    "extraordinary-majority",
    "proxy_cap",
    "proxies_same_college",
    "allows_delegates",
    "casting_vote",
    "remote",
}
#: Each group of the form is a list of (fields of a rule, its article field), in the order of the statutes.
CONVOCATION_RULES = [
    (["notice_days"], "notice_article"),
    (["president_can_convene", "board_can_convene", "callers"], "callers_article"),
    (["speaking_slot"], "speaking_article"),
]
DECISION_RULES = [
    (
        [
            "quorum",
            "quorum_base",
            "quorum_in_person",
            "quorum_per_college",
            "second",
            "second_call_days",
        ],
        "quorum_article",
    ),
    (["majority", "majority_base"], "majority_article"),
]
PROXY_RULES = [
    (["proxy_cap", "proxies_same_college", "blank_proxies", "allows_delegates"], "proxies_article")
]
VOTING_RULES = [
    (["voices"], "weights_article"),
    (["types"], ""),
    (["casting_vote"], "casting_article"),
    (["has_secret_elections", "secret_ballot_min_requests"], "secret_article"),
    (["election_method", "first_round_absolute", "college_elects_officers"], "election_article"),
    (["withdrawn_count_in_quorum"], "withdrawal_article"),
    (["remote"], "remote_article"),
    (["advance_voting"], "advance_article"),
]


def get_model_field_names(rules: Iterable[tuple[list[str], str]]) -> list[str]:
    """Return the names of the model fields that store a group of rules."""
    names_by_rule = [[*fields, article] for fields, article in rules]
    others = ("voices", "types", "remote", "", *SHARE_LABELS)
    return [name for names in names_by_rule for name in names if name not in others]


@dataclass(frozen=True)
class RuleCell:
    """One form field, with how it is displayed."""

    field: forms.BoundField

    @property
    def is_usual(self) -> bool:
        return self.field.html_name in USUAL_FIELDS

    @property
    def template_name(self) -> str:
        if self.field.name.startswith("voices_"):
            kind = "voices"
        else:
            kind = "tick" if self.field.widget_type == "checkbox" else "field"
        return f"association/governance/bodies/backoffice/cells/{kind}.html"


@dataclass(frozen=True)
class RuleRow:
    """The fields of one rule, with its article field and a note.

    A row without an article belongs to the row above, and is collapsed while it is empty.
    """

    cells: list
    article: forms.BoundField | None
    note: str = ""

    @property
    def has_value(self) -> bool:
        return any(cell.field.value() for cell in self.cells)


@dataclass(frozen=True)
class RuleGroup:
    """A section of the form.

    Attributes:
        key: The key of the matching chapter of the statutes.
        optional: The checkbox that enables the section, if it is optional.
    """

    key: str
    heading: str
    rows: list
    optional: forms.BoundField | None = None


class RuleForm(forms.ModelForm):
    """The base form of rules. `shares` names those of its shares, which are chosen in words."""

    shares: tuple[str, ...] = ()

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for name, field in self.fields.items():
            if isinstance(field, forms.IntegerField):
                field.validators.append(MaxValueValidator(MAX_RULE_VALUE))
            if name.endswith("_article"):
                field.help_text = ""
        for name in self.shares:
            current = RequiredFraction(*(getattr(self.instance, f"{name}_{part}") for part in SHARE_PARTS))
            offered = {
                _format_share(share): share for share in (*SHARES, current) if share or name != "majority"
            }
            self.fields[name] = forms.TypedChoiceField(
                label=SHARE_LABELS[name],
                choices=[(label, label) for label in offered],
                coerce=offered.get,
                initial=_format_share(current),
            )

    def clean(self):
        data = super().clean()
        for name in data.keys() & self.shares:
            for part, value in zip(SHARE_PARTS, astuple(data.pop(name)), strict=True):
                data[f"{name}_{part}"] = value
                setattr(self.instance, f"{name}_{part}", value)
        return data


def _format_share(share: RequiredFraction) -> str:
    return str(share) if share else "aucun"


class DecisionRuleForm(RuleForm):
    """The form for the quorum and majority of one kind of decision.

    The `ruled` checkbox says whether this kind has its own rules. Ordinary decisions always do.
    """

    shares = ("quorum", "second", "majority")
    ruled = forms.BooleanField(required=False)

    class Meta:
        model = DecisionRule
        fields = get_model_field_names(DECISION_RULES)

    def __init__(self, *args, regime, instance, **kwargs):
        ruled = instance is not None
        instance = copy(instance) if ruled else DecisionRule(regime=regime)
        super().__init__(*args, instance=instance, prefix=regime, **kwargs)
        self.regime = regime
        if regime == Regime.ORDINARY:
            del self.fields["ruled"]
        else:
            self.initial["ruled"] = ruled
            self.fields["ruled"].label = f"{Regime(regime).label} : règles particulières"

    @property
    def has_own_rules(self) -> bool:
        return "ruled" not in self.fields or bool(self["ruled"].value())

    def values(self):
        return {name: value for name, value in self.cleaned_data.items() if name != "ruled"}


def make_remote_field() -> forms.TypedChoiceField:
    return forms.TypedChoiceField(
        label="Participation à distance",
        choices=RemoteParticipation.choices,
        coerce=RemoteParticipation,
        initial=RemoteParticipation.WITH_VOTE,
        help_text="En visioconférence. Les participants à distance comptent dans le quorum.",
    )


class DraftRuleSetForm(RuleForm):
    """The form for a whole version."""

    shares = ("callers",)
    remote = make_remote_field()
    shows_all = forms.BooleanField(
        label="Afficher toutes les règles et les articles des statuts", required=False
    )

    class Meta:
        model = RuleSet
        fields = get_model_field_names(CONVOCATION_RULES + PROXY_RULES + VOTING_RULES)

    def __init__(self, *args, instance, colleges, voices, types, **kwargs):
        super().__init__(*args, instance=copy(instance), **kwargs)
        self.initial["remote"] = RemoteParticipation.from_rules(
            attendance=instance.remote_attendance, voting=instance.remote_voting
        ).value
        if not instance.body.is_assembly:
            del self.fields["allows_delegates"]
        self.colleges = [college for college in colleges if college.in_use]
        for college in self.colleges:
            self.fields[f"voices_{college.pk}"] = forms.IntegerField(
                label=college.name, min_value=0, max_value=MAX_RULE_VALUE, initial=voices[college.pk]
            )
        self.types = types
        for organisation_type, number in types.items():
            self.fields[f"voices_type_{organisation_type.pk}"] = forms.IntegerField(
                label=str(organisation_type),
                min_value=1,
                max_value=MAX_RULE_VALUE,
                initial=number,
                required=False,
            )
        rules = {rule.regime: rule for rule in instance.decision_rules.all()}
        self.decisions = [
            DecisionRuleForm(kwargs.get("data"), regime=regime, instance=rules.get(regime))
            for regime in Regime.values
        ]
        self.subforms = self.decisions

    @property
    def enabled_decision_forms(self) -> list[DecisionRuleForm]:
        return [form for form in self.decisions if form.has_own_rules]

    def clean(self):
        data = super().clean()
        if "remote" in data and "remote" in self.changed_data:
            for name, value in data["remote"].rule_values.items():
                data[name] = value
                setattr(self.instance, name, value)
        return data

    def is_valid(self):
        return all([super().is_valid(), *(form.is_valid() for form in self.enabled_decision_forms)])

    def statutes(self) -> Statutes:
        """Build the Statutes value from the submitted data, without saving anything."""
        rows = [form.instance for form in self.enabled_decision_forms]
        return build_statutes(
            self.instance, rows, self.college_weights(), self.colleges, self.weights_by_type()
        )

    def college_weights(self) -> dict[int, int]:
        """Return the number of votes, by college id."""
        return {college.pk: self.cleaned_data[f"voices_{college.pk}"] for college in self.colleges}

    def weights_by_type(self) -> dict[OrganisationType, int]:
        submitted = {kind: self.cleaned_data[f"voices_type_{kind.pk}"] for kind in self.types}
        return {kind: number for kind, number in submitted.items() if number}

    def values(self) -> dict:
        """Return the keyword arguments for `change_rules()`."""
        data = self.cleaned_data
        return {
            "values": {item.name: data[item.name] for item in RuleSet._meta.fields if item.name in data},
            "decisions": {item.regime: item.values() for item in self.enabled_decision_forms},
            "college_weights": self.college_weights(),
            "types": self.weights_by_type(),
        }

    def groups(self) -> Iterator[RuleGroup]:
        yield RuleGroup("calling", "Convocation", self._rows(self, CONVOCATION_RULES))
        for form in self.decisions:
            ruled = form["ruled"] if "ruled" in form.fields else None
            yield RuleGroup(form.regime, Regime(form.regime).label, self._rows(form, DECISION_RULES), ruled)
        yield RuleGroup("proxies", "Pouvoirs", self._rows(self, PROXY_RULES))
        yield RuleGroup("voting", "Vote", self._rows(self, VOTING_RULES))

    def _rows(self, form: forms.BaseForm, rules: Iterable[tuple[list[str], str]]) -> list[RuleRow]:
        rows = [
            RuleRow(self._cells(form, names), form[article] if article else None, self._note(names))
            for names, article in rules
        ]
        return [row for row in rows if row.cells or row.article]

    def _note(self, names: list[str]) -> str:
        if names == ["voices"]:
            voter = "membre" if self.instance.body.is_assembly else "siège"
            return f"Voix de chaque {voter}, par collège. 0 : voix consultative."
        if names == ["types"]:
            return "Nombre de voix par type d’organisation, dans les collèges ayant voix délibérative"
        return ""

    def _cells(self, form: forms.BaseForm, names: list[str]) -> list[RuleCell]:
        if names == ["voices"]:
            names = [f"voices_{college.pk}" for college in self.colleges]
        if names == ["types"]:
            names = [f"voices_type_{kind.pk}" for kind in self.types]
        return [RuleCell(form[name]) for name in names if name in form.fields]


class CreateDraftForm(forms.Form):
    body = forms.ModelChoiceField(
        label="Instance",
        queryset=Body.objects.in_use().without_draft_rules(),
        empty_label="Choisir une instance",
        help_text="Les instances qui ont déjà une version en préparation ne sont pas proposées.",
    )


class AdoptRuleSetForm(forms.Form):
    """The form that adopts a draft. `read_as` is the hash of the text shown, so no other is adopted."""

    read_as = forms.CharField(widget=forms.HiddenInput)
    effective_on = DatePickerField(
        "En vigueur à partir du",
        help_text="Ces règles s’appliquent aux séances tenues à partir de cette date.",
    )
    adopted_by = forms.CharField(
        label="Adoptée par",
        max_length=200,
        help_text="Exemple : « Assemblée générale extraordinaire du 12 mai 2026, résolution 3 ».",
    )
