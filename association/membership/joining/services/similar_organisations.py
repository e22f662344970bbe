"""Search for the existing organisations that an application may refer to, with the duplicate rules."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet

from association.organisations.models import Organisation
from association.organisations.rules.duplicates import MIN_DUPLICATE_SCORE, score_organisation_pair
from association.organisations.services.duplicates import (
    COMPARED_COLUMNS,
    build_features_from_input,
    build_features_from_row,
)
from association.records.names import normalize_for_search

if TYPE_CHECKING:
    from association.membership.models import Application


COMPARED_FIELDS = ("name", "city", "postcode", "street", "finess", "siret")
#: Staff would not read a longer list.
MAX_SIMILAR_ORGANISATIONS = 8
#: Shorter words occur in too many names to be useful.
MIN_WORD_LENGTH = 4


@dataclass(frozen=True)
class SimilarOrganisation:
    """An organisation that resembles an application, with a score out of 100 and the codes of its reasons."""

    organisation: Organisation
    score: int
    reasons: Sequence[str]


def find_similar_organisations(application: Application) -> list[SimilarOrganisation]:
    """Return the organisations that an application may refer to.

    The one that the applicant selected comes first. Then come, by decreasing score, those that have the same
    FINESS or SIRET number and those that are similar. This takes two queries.
    """
    application_features = build_features_from_input(
        kind=Organisation.Kind.LEGAL_ENTITY,
        **{name: getattr(application, name) for name in COMPARED_FIELDS},
    )
    scores = {}
    reasons_by_id = {}
    for row in _get_candidates(application).values_list(*COMPARED_COLUMNS).order_by():
        row = dict(zip(COMPARED_COLUMNS, row, strict=True))
        similarity = score_organisation_pair(application_features, build_features_from_row(row))
        score = similarity.score
        reasons = similarity.reasons
        same_number = any(
            getattr(application, name) and getattr(application, name) == row[name]
            for name in ("finess", "siret")
        )
        if same_number:
            score = 100
            reasons = ("same_number",)
        if score >= MIN_DUPLICATE_SCORE or row["pk"] == application.organisation_id:
            scores[row["pk"]] = score
            reasons_by_id[row["pk"]] = reasons
    ranked_ids = sorted(scores, key=lambda pk: (pk != application.organisation_id, -scores[pk]))
    best_ids = ranked_ids[:MAX_SIMILAR_ORGANISATIONS]
    organisations = Organisation.objects.select_related("type").in_bulk(best_ids)
    return [SimilarOrganisation(organisations[pk], scores[pk], reasons_by_id[pk]) for pk in best_ids]


def get_selected_organisation_if_similar(application: Application) -> Organisation | None:
    """Return the organisation that the applicant selected, or None unless it resembles the data entered.

    Anybody can select any organisation in the public form, so that alone is not a reason to suggest it.
    """
    for match in find_similar_organisations(application):
        if match.organisation.pk == application.organisation_id and match.score >= MIN_DUPLICATE_SCORE:
            return match.organisation
    return None


def _get_candidates(application: Application) -> QuerySet[Organisation]:
    """Return the selected organisation and those that share a number, the postcode or a word of the name."""
    condition = Q(pk=application.organisation_id or 0) | Q(postcode=application.postcode)
    for name in ("finess", "siret"):
        if number := getattr(application, name):
            condition |= Q(**{name: number})
    for word in normalize_for_search(application.name).split():
        if len(word) >= MIN_WORD_LENGTH:
            condition |= Q(search_text__contains=word)
    return Organisation.objects.filter(condition)
