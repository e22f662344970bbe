"""The formset for the interests listed in a declaration, used by both the person and staff."""

from django import forms
from django.http import QueryDict

from association.people.models import InterestLink
from cms.backoffice.fields import NativeDateField
from cms.core.primary_keys import parse_pk
from cms.patches.django_internals import DetachedModelForm

MAX_LINKS = 40


class InterestLinkForm(DetachedModelForm):
    start_on = NativeDateField("Depuis le")
    end_on = NativeDateField("Jusqu’au", required=False, help_text="Laissez vide si le lien est en cours.")

    class Meta:
        model = InterestLink
        fields = ["company", "nature", "subject", "start_on", "end_on", "amount_band"]

    def clean(self):
        data = super().clean()
        if data.get("end_on") and data.get("start_on") and data["end_on"] < data["start_on"]:
            self.add_error("end_on", "La date de fin doit être postérieure à la date de début.")
        return data


InterestLinkFormSet = forms.formset_factory(
    InterestLinkForm, extra=0, can_delete=True, max_num=MAX_LINKS, absolute_max=MAX_LINKS
)
FORMSET_PREFIX = "liens"


def build_link_formset(initial: list[dict] | None = None) -> forms.BaseFormSet:
    """Return an unbound formset with the given interests, or with one empty form."""
    return InterestLinkFormSet(initial=initial or [{}], prefix=FORMSET_PREFIX)


def bind_link_formset(data: QueryDict) -> forms.BaseFormSet:
    return InterestLinkFormSet(data, prefix=FORMSET_PREFIX)


def bind_with_extra_link(data: QueryDict) -> forms.BaseFormSet:
    """Return the submitted formset with one more empty form, for the « Ajouter un lien » button."""
    data = data.copy()
    total = parse_pk(data.get(f"{FORMSET_PREFIX}-TOTAL_FORMS")) or 0
    data[f"{FORMSET_PREFIX}-TOTAL_FORMS"] = min(total + 1, MAX_LINKS)
    formset = bind_link_formset(data)
    for form in formset.forms:
        form.empty_permitted = True
    return formset


def read_links(formset: forms.BaseFormSet, nothing_to_declare: bool) -> list[dict] | None:
    """Return the links of a submitted formset, without the empty and deleted ones, or None if it has errors.

    Incomplete links do not hold back somebody who declares none. Complete ones are returned, so that the
    service refuses the contradiction.
    """
    if not formset.is_valid():
        return [] if nothing_to_declare else None
    return [row for row in formset.cleaned_data if row and not row.get("DELETE")]
