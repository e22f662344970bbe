"""Forms that edit a segment as an ordered list of conditions."""

from collections.abc import Iterable
from functools import cached_property
from typing import Any, cast

from django import forms
from django.forms import BaseFormSet, formset_factory
from django.http import QueryDict

from association.custom_fields.models import CustomFieldSet
from cms.core.modules import get_disabled_modules
from cms.core.primary_keys import parse_pk
from newsletter.audiences.criteria import (
    CRITERIA_BY_CODE,
    CRITERIA_BY_MODULE,
    Criterion,
    get_criteria,
    get_criteria_labels,
)
from newsletter.audiences.models import Contact, Segment
from newsletter.audiences.rules import AND, EXCEPT, OR
from newsletter.audiences.tags import fold_tag
from newsletter.issues.models import Newsletter

JOIN_LABELS = {OR: "ou bien", EXCEPT: "sauf"}

OPERATOR_CHOICES = [(AND, "et"), (OR, "ou bien"), (EXCEPT, "sauf")]
#: A segment with more conditions than this would be unreadable.
MAX_CONDITIONS = 12


def get_contact_choices() -> list[tuple[str, str]]:
    """Return the values that `Segment.contacts` may hold, with their labels: the kinds, then the tags."""
    kinds = [(kind.value, kind.label) for kind in Contact.Kind if kind != Contact.Kind.READER]
    tags = [(key, f"Étiquette « {label} »") for key, label in CustomFieldSet(Contact).tag_choices]
    return kinds + tags


def describe_contacts(segment: Segment) -> list[str]:
    """Return the labels of the kinds and the tags of contacts that a segment includes."""
    return [label for value, label in get_contact_choices() if value in segment.contacts]


def find_unticked_tags(lines: list[dict], contacts: list[str]) -> list[str]:
    """Return the labels of the contacts' tags that are named like a wanted value, but are not ticked."""
    unticked = [label for key, label in CustomFieldSet(Contact).tag_choices if key not in contacts]
    if not unticked:
        return []
    value_labels = get_criteria_labels(lines)
    wanted = {
        fold_tag(value_labels[line["is"]].get(value, ""))
        for line in lines
        if line["join"] != EXCEPT
        for value in line["of"]
    }
    return [label for label in unticked if fold_tag(label) in wanted]


class SegmentForm(forms.ModelForm):
    contacts = forms.MultipleChoiceField(
        label="Contacts hors réseau à inclure",
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="Les conditions ci-dessous ne portent que sur les personnes du réseau. Pour n’écrire "
        "qu’à des contacts, n’y cochez rien.",
    )
    newsletter = forms.ModelChoiceField(
        label="Newsletter utilisée pour le décompte",
        queryset=Newsletter.objects.filter(in_use=True),
        required=False,
        empty_label="Aucune",
        help_text="Les personnes désinscrites ne sont pas comptées.",
    )

    class Meta:
        model = Segment
        fields = ["name"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        cast(forms.ChoiceField, self.fields["contacts"]).choices = get_contact_choices()


#: Each criterion has its own values, so htmx renders the form again when the criterion changes.
HTMX_RELOAD_ATTRS = {
    "hx-post": "",
    "hx-target": "#segment",
    "hx-select": "#segment",
    "hx-swap": "outerHTML",
}


class SegmentConditionForm(forms.Form):
    """Form for one condition, which offers the values of the selected criterion, ticked values first."""

    join = forms.ChoiceField(label="Lien", choices=OPERATOR_CHOICES)
    criterion = forms.ChoiceField(label="Critère", choices=[], widget=forms.Select(attrs=HTMX_RELOAD_ATTRS))
    #: The criterion whose values are currently displayed.
    rendered_criterion = forms.CharField(required=False, widget=forms.HiddenInput)
    of = forms.MultipleChoiceField(
        label="Valeurs", required=False, widget=forms.CheckboxSelectMultiple, choices=[]
    )

    def __init__(self, *args: Any, criteria: dict[str, Criterion], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        code = self["criterion"].value() or next(iter(CRITERIA_BY_CODE))
        hidden = {name for module in get_disabled_modules() for name in CRITERIA_BY_MODULE.get(module, ())}
        cast(forms.ChoiceField, self.fields["criterion"]).choices = [
            (name, criterion.label) for name, criterion in criteria.items() if name not in hidden - {code}
        ]
        self.fields["rendered_criterion"].initial = code
        if self.is_bound and self["rendered_criterion"].value() not in (None, code):
            data = cast(QueryDict, self.data).copy()
            data.setlist(self.add_prefix("of"), [])  # They were ticked for another criterion.
            data[self.add_prefix("rendered_criterion")] = code
            self.data = data
        if code in criteria:
            ticked = self["of"].value() or []
            choices = criteria[code].choices(ticked)
            choices = sorted(choices, key=lambda choice: choice[0] not in ticked)
            cast(forms.ChoiceField, self.fields["of"]).choices = choices

    @property
    def cleaned_line(self) -> dict | None:
        """The condition as stored in `Segment.lines`, or None if no value is ticked."""
        data = self.cleaned_data
        if not data.get("of"):
            return None
        return {"join": data["join"], "is": data["criterion"], "of": data["of"]}


class BaseConditionFormSet(BaseFormSet):
    @cached_property
    def criteria(self) -> dict[str, Criterion]:
        return get_criteria()

    def get_form_kwargs(self, index: int | None) -> dict[str, Any]:
        return super().get_form_kwargs(index) | {"criteria": self.criteria}

    def get_cleaned_lines(self) -> list[dict]:
        return [form.cleaned_line for form in self.forms if form.is_valid() and form.cleaned_line]


ConditionFormSet = formset_factory(
    SegmentConditionForm,
    formset=BaseConditionFormSet,
    extra=0,
    max_num=MAX_CONDITIONS,
    absolute_max=MAX_CONDITIONS,
)


def make_blank_line() -> dict:
    """Return the initial data of an empty condition form."""
    return {"join": AND, "criterion": next(iter(CRITERIA_BY_CODE)), "of": []}


def get_initial_lines(segment: Segment) -> list[dict]:
    """Return the conditions of a segment as initial data for the formset."""
    return normalize_first_line(
        [{"join": line["join"], "criterion": line["is"], "of": line["of"]} for line in segment.lines]
    )


def normalize_first_line(lines: list[dict]) -> list[dict]:
    """Make the list start with an AND line, adding a blank one if it is empty or starts with EXCEPT.

    An EXCEPT line cannot come first, because it excludes people from the lines before it.
    """
    if not lines or lines[0]["join"] == EXCEPT:
        lines = [make_blank_line(), *lines]
    return [lines[0] | {"join": AND}, *lines[1:]]


def to_stored_lines(lines: Iterable[dict]) -> list[dict]:
    """Convert formset initial data to the format of `Segment.lines`, dropping incomplete conditions."""
    criteria = get_criteria()
    return [
        {"join": line["join"], "is": line["criterion"], "of": line["of"]}
        for line in lines
        if line["criterion"] in criteria and line["of"]
    ]


def get_submitted_lines(data: QueryDict, prefix: str) -> list[dict]:
    """Return the submitted conditions, without validation, as initial data for the formset."""
    total = min(parse_pk(data.get(f"{prefix}-TOTAL_FORMS", "")) or 0, MAX_CONDITIONS)
    return [_get_submitted_line(data, f"{prefix}-{rank}") for rank in range(total)]


def _get_submitted_line(data: QueryDict, prefix: str) -> dict:
    criterion = data.get(f"{prefix}-criterion", "")
    values = (
        data.getlist(f"{prefix}-of")
        if data.get(f"{prefix}-rendered_criterion", criterion) == criterion
        else []
    )
    return {"join": data.get(f"{prefix}-join", AND), "criterion": criterion, "of": values}


def get_condition_rows(lines: list[dict]) -> list[list[str]]:
    """Return a row of labels for each condition of a segment: its join, its criterion and its values."""
    value_labels = get_criteria_labels(lines)
    criteria = get_criteria(value_labels)
    rows = []
    for rank, line in enumerate(lines):
        shows_join = rank > 0 or line["join"] == EXCEPT
        join = JOIN_LABELS.get(line["join"], "et") if shows_join else ""
        code = line["is"]
        values = [value_labels[code].get(value, "(valeur supprimée)") for value in line["of"]]
        rows.append([join, criteria[code].label, ", ".join(values)])
    return rows


def describe_conditions(lines: list[dict]) -> list[str]:
    """Return the conditions of a segment in French, one a line."""
    ordered = [line | {"of": sorted(line["of"])} for line in lines]
    rows = get_condition_rows(ordered)
    return [f"{join} {criterion} : {values}".strip() for join, criterion, values in rows]
