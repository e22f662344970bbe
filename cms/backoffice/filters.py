"""Filters of back-office lists."""

from collections.abc import Callable, Collection
from datetime import date

import django_filters
from django import forms
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect, QueryDict
from wagtail.admin.active_filters import (
    ActiveFilter,
    BaseFilterAdapter,
    register_filter_adapter_class,
)
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.widgets import AdminDateInput

from cms.backoffice.fields import IMPLAUSIBLE_DATE_MESSAGE, MAX_PLAUSIBLE_DATE, MIN_PLAUSIBLE_DATE, DateField
from cms.core.french import french_date
from cms.core.query_filters import format_unknown_choice


class FrenchDateFilterAdapter(BaseFilterAdapter):
    """Adapter that shows an active date filter as « 1er juin 2021 » instead of Wagtail's 2021-06-01."""

    def get_active_filters(self):
        url = self.get_url_without_filter_param(self.name)
        yield ActiveFilter(self.bound_field.auto_id, self.filter.label, french_date(self.value), url)


register_filter_adapter_class(django_filters.DateFilter, FrenchDateFilterAdapter)


# The query parameter of the "as of" filter (« À la date du »). See AsOfDateFilterSet.

AS_OF_DATE_PARAM = "on"
#: The parameters that other sites add to a link, besides those that start with "utm_".
TRACKING_PARAMS = ("fbclid", "gclid", "msclkid", "mc_cid", "mc_eid")


def get_as_of_date(request: HttpRequest) -> date | None:
    """Return the date of the "as of" filter, or None if it is missing or invalid."""
    try:
        raw_value = AdminDateInput().value_from_datadict(request.GET, {}, AS_OF_DATE_PARAM)
        return DateField(required=False).clean(raw_value)
    except ValidationError:
        return None


class DateFilter(django_filters.DateFilter):
    """Date filter that rejects implausible years."""

    field_class = DateField


class AsOfDateFilter(DateFilter):
    """The "as of" date field. It filters nothing itself: other filters read its value."""

    def __init__(self, **options):
        super().__init__(label="À la date du", widget=AdminDateInput, **options)

    def filter(self, queryset, value):
        return queryset


class AsOfDateFilterSet(WagtailFilterSet):
    """Base filter set for a list, and its export, that can be shown as it was on a given date.

    Filter methods read `self.day`, and the viewset's `get_queryset()` calls `get_as_of_date(request)`. Both
    are None when no date is chosen, and `on=None` means today throughout the project.
    """

    on = AsOfDateFilter(help_text="Par défaut : aujourd’hui.")

    @property
    def day(self) -> date | None:
        return get_as_of_date(self.request)


class RelatedRecordsField(django_filters.fields.ModelMultipleChoiceField):
    def clean(self, value):
        """Reject primary keys that are too large for SQLite, which raises OverflowError on them."""
        try:
            return super().clean(value)
        except OverflowError as error:
            raise ValidationError(
                self.error_messages["invalid_choice"],
                code="invalid_choice",
                params={"value": ", ".join(value)},
            ) from error


class RelatedRecordsFilter(django_filters.ModelMultipleChoiceFilter):
    """Filter on related records, displayed as checkboxes."""

    field_class = RelatedRecordsField

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **{"widget": forms.CheckboxSelectMultiple} | kwargs)


CHECKBOXES = forms.CheckboxSelectMultiple


class ToggleWidget(forms.CheckboxSelectMultiple):
    """The widget of `checkbox_filter()`. A list shows it as one checkbox that bears the filter's label."""

    is_toggle = True


def checkbox_filter(label: str, method: str | Callable) -> django_filters.MultipleChoiceFilter:
    """Return a filter with a single checkbox, which applies `method` only when it is ticked."""
    return django_filters.MultipleChoiceFilter(
        label=label, method=method, choices=[("yes", "Oui")], widget=ToggleWidget
    )


def get_filter_errors(filters: django_filters.FilterSet | None) -> list[str]:
    """Return a French sentence for each filter whose value cannot be applied, and mark it invalid."""
    if not filters:
        return []
    form = filters.form
    try:
        form.is_valid()
    except OverflowError:  # SQLite cannot compare an ID of 20 digits.
        form.add_error(None, "Un filtre demande une valeur qui n’existe pas.")
    for name, value in list(form.cleaned_data.items()):
        bounds = filter(None, (value.start, value.stop)) if isinstance(value, slice) else [value]
        years = [bound.year for bound in bounds if isinstance(bound, date)]
        if not all(MIN_PLAUSIBLE_DATE.year <= year <= MAX_PLAUSIBLE_DATE.year for year in years):
            form.add_error(name, IMPLAUSIBLE_DATE_MESSAGE)
        elif value is None and form.data.get(name, "").strip():  # A yes/no filter reads any word as None.
            form.add_error(name, ValidationError("Choisissez une valeur.", code="invalid_choice"))
    errors = [*form.non_field_errors()]
    for field in form:
        for error in field.errors.as_data():
            if error.code in ("invalid_choice", "invalid_pk_value"):
                errors.append(format_unknown_choice(field.label))
            else:
                errors.append(f"Filtre « {field.label} » : {error.messages[0]}")
    return errors


def get_unknown_filter_errors(
    query: QueryDict, form: forms.Form | None, others: Collection[str]
) -> list[str]:
    """Return a French sentence for each parameter that is neither a field of the form nor one of `others`.

    Empty and tracking parameters do not count.
    """
    known = {*others, *TRACKING_PARAMS}
    fields = form.fields if form else {}
    for name, field in fields.items():
        known |= {f"{name}_{suffix}" for suffix in getattr(field.widget, "suffixes", ())} or {name}
    return [
        f"Le filtre « {name[:40]} » n’existe plus : son champ est supprimé, ou son module désactivé."
        for name, values in query.lists()
        if any(values) and name not in known and not name.startswith("utm_")
    ]


def redirect_to_list(request: HttpRequest) -> HttpResponse:
    """Answer an export whose filter fails with the list, which says why. An empty file would not."""
    query = request.GET.copy()
    query.pop("export", None)
    return HttpResponseRedirect(f"{request.path}?{query.urlencode()}")
