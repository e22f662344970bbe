"""The notes, letters and messages in the search of the back office."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db.models import Exists, OuterRef, Prefetch, Q, QuerySet

from association.correspondence import access
from association.correspondence.models import Correspondence
from association.correspondence.rules import find_passage
from association.organisations.models import Organisation
from association.people.models import Person
from cms.backoffice.global_search import Result, Source
from cms.core.french import french_date
from cms.core.words import get_search_terms

if TYPE_CHECKING:
    from association.people.models import User


@dataclass
class CorrespondenceSource(Source):
    """What a user may read on the records that they may open."""

    user: User

    def search(self, text: str) -> QuerySet:
        """Return the primary keys of the matches, newest first."""
        is_on_open_record = Q(pk__in=[])
        for record_access, links in (
            (access.PEOPLE, Correspondence.people.through),
            (access.ORGANISATIONS, Correspondence.organisations.through),
        ):
            if record_access.is_open_to(self.user):
                is_on_open_record |= Q(Exists(links.objects.filter(correspondence=OuterRef("pk"))))
        matches = Correspondence.objects.visible_to(self.user).matching(text).filter(is_on_open_record)
        keys = matches.values_list("pk", flat=True)
        len(keys)  # Reading them now serves both the count and the results, with one pass over the texts.
        return keys

    def get_results(self, matches: QuerySet | list, text: str, limit: int) -> list[Result]:
        rows = Correspondence.objects.filter(pk__in=list(matches[:limit])).prefetch_related(
            Prefetch("people", Person.objects.all()[:1], to_attr="first_people"),
            Prefetch("organisations", Organisation.objects.all()[:1], to_attr="first_organisations"),
        )
        terms = get_search_terms(text)
        return [_build_result(row, terms) for row in rows.defer("search_text")]

    def get_texts(self) -> Iterator[str]:
        """Yield nothing: reading every note to correct a typo would be slow."""
        return iter(())


def _build_result(row: Correspondence, terms: list[str]) -> Result:
    title = row.subject or row.kind_label
    records = [*row.first_organisations, *row.first_people]  # type: ignore[attr-defined]
    if row.is_filed:
        title = f"{records[0]} : {title}"
    heading = f"{row.kind_label} le" if row.subject else "Le"
    details = [f"{heading} {french_date(row.dated_on)}", row.sender, find_passage(row.plain_text, terms)]
    return Result(title, row.get_backoffice_url(), [detail for detail in details if detail])
