"""The workplace field of the sign-up form, which suggests the known facilities while typing."""

from django import forms
from django.db.models import Q
from django.utils.html import format_html, format_html_join

from association.organisations.models import Organisation
from association.organisations.querysets import OrganisationQuerySet
from association.organisations.rules.duplicates import GENERIC_WORDS, get_significant_words
from association.records.names import normalize_for_search
from cms.core.cleaners import normalize_line


def get_facilities() -> OrganisationQuerySet:
    """Return the open organisations that may be named to anybody: health facilities and members."""
    is_public = Q(finess__isnull=False) | Q(pk__in=Organisation.objects.members().values("pk"))
    return Organisation.objects.open().filter(is_public)


def format_workplace(facility: Organisation) -> str:
    return f"{facility} ({town})" if (town := facility.town) else str(facility)


def find_facility(text: str) -> Organisation | None:
    """Return the facility that a suggestion, a name or an acronym designates, or None if it is ambiguous.

    Case, accents, small words and abbreviations such as « CH » make no difference. A site that bears the name
    of its legal entity stands for that entity.
    """
    wanted, typed = _get_words(text), set(normalize_for_search(text.rsplit("(", 1)[0]).split())
    keywords = (typed & wanted) - GENERIC_WORDS or typed
    if not keywords:
        return None
    matches = {
        facility.pk: facility
        for facility in get_facilities().matching(max(sorted(keywords), key=len))
        if wanted in map(_get_words, (format_workplace(facility), str(facility), facility.short_name))
    }
    facilities = [facility for facility in matches.values() if facility.parent_id not in matches]
    return facilities[0] if len(facilities) == 1 else None


def _get_words(name: str) -> frozenset[str]:
    return get_significant_words(normalize_for_search(name))


class WorkplaceInput(forms.TextInput):
    """A text input with a <datalist>, which browsers filter without JavaScript."""

    def format_value(self, value):
        return format_workplace(value) if isinstance(value, Organisation) else super().format_value(value)

    def render(self, name, value, attrs=None, renderer=None):
        list_id = f"{name}-suggestions"
        labels = dict.fromkeys(map(format_workplace, get_facilities()))
        return format_html(
            '{}<datalist id="{}">{}</datalist>',
            super().render(name, value, {**(attrs or {}), "list": list_id, "autocomplete": "off"}, renderer),
            list_id,
            format_html_join("", '<option value="{}"></option>', ((label,) for label in labels)),
        )


class WorkplaceField(forms.CharField):
    """A field that cleans to an Organisation, or to the typed text (possibly empty) if none is known.

    Its initial value may be an Organisation too.
    """

    widget = WorkplaceInput

    def __init__(self, **kwargs):
        defaults = {
            "label": "Lieu d’exercice",
            "help_text": "Tapez le nom ou la ville de votre établissement. S’il n’est pas proposé, "
            "écrivez son nom.",
            "max_length": 200,
        }
        super().__init__(**defaults | kwargs)

    def clean(self, value) -> Organisation | str:
        text = normalize_line(super().clean(value))
        return find_facility(text) or text
