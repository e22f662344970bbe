"""The public profile page of a person, which shows only the details that they chose to publish."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from django.http import Http404
from django.views.generic import TemplateView

from association.people.services.public_profiles import get_published_profile
from cms.core.modules import is_available
from cms.core.unlisted_pages import forbid_caching_and_indexing
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests

if TYPE_CHECKING:
    from association.people.models import Person, PublicProfile


#: The lines that other apps add, as (PublicProfile flag, label, function that returns a person's values).
_lines = []


def register_profile_line(flag_name: str, label: str, get_values: Callable[[Person], list[str]]) -> None:
    """Add a line to the public profiles on which the boolean field `flag_name` is set."""
    _lines.append((flag_name, label, get_values))


def get_profile_lines(profile: PublicProfile) -> list[tuple[str, list[str]]]:
    """Return the non-empty (label, values) lines that a profile shows."""
    person = profile.person
    lines = []
    if profile.show_professions:
        lines.append(("Profession", [str(item) for item in person.professions.all()]))
    if profile.show_specialties:
        names = [str(item) for item in person.specialties.all()]
        lines.append(("Spécialités", [*names, "Soins palliatifs"] if person.palliative_care else names))
    if profile.show_affiliations:
        affiliations = (
            person.affiliations.active().select_related("organisation").order_by("-main", "-start_on")
        )
        lines.append(("Exerce à", [str(affiliation.organisation) for affiliation in affiliations]))
    lines += [
        (label, values(person))
        for flag_name, label, values in _lines
        if getattr(profile, flag_name) and is_available(values)
    ]
    if profile.show_phone:
        lines.append(("Téléphone", [person.phone] if person.phone else []))
    if profile.show_presentation:
        lines.append(("Présentation", [profile.presentation] if profile.presentation else []))
    return [(label, values) for label, values in lines if values]


class PublicProfileView(TemplateView):
    template_name = "association/people/public_profile.html"

    def get(self, request, *args, **kwargs):
        if is_rate_limited(request, "public_profile", key=get_ip_key(request)):
            return too_many_requests(request)
        profile = get_published_profile(self.kwargs["slug"])
        if profile is None:
            raise Http404
        person = profile.person
        name = person.formal_name if profile.show_title else str(person)
        response = self.render_to_response(
            self.get_context_data(person_name=name, lines=get_profile_lines(profile))
        )
        return forbid_caching_and_indexing(response)
