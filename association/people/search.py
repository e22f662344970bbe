"""The site search source for the public profiles of people."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from django.db.models import QuerySet

from association.merging.models import Merge
from association.people.models import Affiliation, Consent, Person, PublicProfile
from association.people.public_profile import get_profile_lines
from association.people.services.public_profiles import get_published_profiles
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.search import registry

PEOPLE_SEARCH_KIND = SearchKind(
    "personnes", "Personnes", order=70, icon="user", personal=True, weight=0.85, is_directory=True
)


def get_profile_entries(ids: Iterable[int]) -> Iterator[registry.Entry]:
    """Yield a search entry for each profile that is published with consent. Phone numbers are not indexed."""
    profiles = get_published_profiles().filter(pk__in=ids).select_related("person")
    for profile in profiles.prefetch_related("person__professions", "person__specialties"):
        profile.show_phone = False
        lines = get_profile_lines(profile)
        yield registry.Entry(
            profile.pk,
            PEOPLE_SEARCH_KIND,
            title=profile.person.formal_name if profile.show_title else str(profile.person),
            url=f"/personnes/{profile.slug}/",
            text=" · ".join(f"{label} : {', '.join(values)}" for label, values in lines),
        )


def get_profile_ids(person_id: int) -> QuerySet:
    return PublicProfile.objects.filter(person=person_id).values_list("pk", flat=True)


registry.register(
    registry.Source(
        "people",
        model=PublicProfile,
        kinds=(PEOPLE_SEARCH_KIND,),
        entries=get_profile_entries,
        dependencies=(
            (Person, lambda person: get_profile_ids(person.pk)),
            (Consent, lambda consent: get_profile_ids(consent.person_id)),
            (Affiliation, lambda post: get_profile_ids(post.person_id)),
            (Merge, lambda merge: None),
        ),
    )
)
