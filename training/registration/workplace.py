"""The workplace field of the sign-up form, which suggests the known facilities while typing."""

from copy import copy
from functools import lru_cache

from django import forms
from django.db.models import Q

from association.organisations.models import Organisation
from association.organisations.rules.duplicates import GENERIC_WORDS, get_significant_words
from association.organisations.rules.name_words import to_word_set
from association.records.names import normalize_for_search
from cms.core import shared_cache
from cms.core.cleaners import normalize_line
from cms.core.dated import today

MAX_SUGGESTIONS = 20
#: The words by which the FINESS register names a unit of a facility, rather than its main site.
UNIT_WORDS = to_word_set("annexe antenne cattp cmp ehpad hj jour psy smr smur ssr unite usld")


def get_facilities_by_name() -> dict[frozenset[str], dict[int, Organisation]]:
    """Return the organisations that may be named to anybody: the open health facilities and the members.

    The result is {significant words of a name: {pk: organisation}}. It is shared and must not be modified.
    """

    def load():
        is_member = Q(pk__in=Organisation.objects.members().values("pk"))
        facilities = Organisation.objects.open().select_related("type").annotate(has_membership=is_member)
        index = {}
        for facility in facilities.filter(Q(finess__isnull=False) | is_member):
            for name in filter(None, (format_workplace(facility), str(facility), facility.short_name)):
                index.setdefault(_get_words(name), {})[facility.pk] = facility
        return index

    return shared_cache.cached(f"registration.facilities.{today()}", load, copy=False)


def format_workplace(facility: Organisation) -> str:
    return f"{facility} ({town})" if (town := facility.town) else str(facility)


def find_facility(text: str) -> Organisation | None:
    """Return the facility that a suggestion, a name or an acronym designates, or None if it is ambiguous.

    Case, accents, small words and abbreviations such as « CH » make no difference. A site that bears the name
    of its legal entity stands for that entity.
    """
    matches = get_facilities_by_name().get(_get_words(text), {}) if text else {}
    facilities = [facility for facility in matches.values() if facility.parent_id not in matches]
    return copy(facilities[0]) if len(facilities) == 1 else None


def suggest_workplaces(text: str) -> list[str]:
    """Return the labels of the facilities whose name, acronym or town starts with each typed word.

    Words such as « hôpital » or « clinique » only rank the results, unless nothing else is typed.
    """
    typed = _get_words(text[:200])
    required = typed - GENERIC_WORDS or typed
    facilities = [
        facility
        for words, namesakes in get_facilities_by_name().items()
        if typed and not _count_missing(required, words)
        for facility in namesakes.values()
    ]
    facilities.sort(key=lambda facility: _rank(facility, typed))
    return list(dict.fromkeys(map(format_workplace, facilities)))[:MAX_SUGGESTIONS]


def _count_missing(typed: frozenset[str], words: frozenset[str]) -> int:
    missing = [start for start in typed if not any(word.startswith(start) for word in words)]
    return len(missing)


def _rank(facility: Organisation, typed: frozenset[str]) -> tuple:
    """Return a sort key: the kind of facility typed, then main sites, members and short names."""
    label = format_workplace(facility)
    words = _get_words(label)
    described = words | _get_words(f"{facility.short_name} {facility.type or ''}")
    if described & {"hopital", "hopitaux", "hospitalier"}:
        described |= {"hopital", "centre", "hospitalier"}
    is_unit = bool(words & UNIT_WORDS)
    is_member = facility.has_membership  # type: ignore[attr-defined]
    return _count_missing(typed, described), is_unit, not is_member, len(words), label


@lru_cache(maxsize=4096)
def _get_words(name: str) -> frozenset[str]:
    return get_significant_words(normalize_for_search(name))


class WorkplaceInput(forms.TextInput):
    """A text input that shows an organisation as its suggestion does. site-search.js fetches the others."""

    def format_value(self, value):
        return format_workplace(value) if isinstance(value, Organisation) else super().format_value(value)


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
