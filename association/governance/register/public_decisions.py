"""The decisions that are public, and their extracts as PDF."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.http import Http404, HttpResponse

from association.governance.votes.decision_documents import extract_pdf
from association.governance.votes.election_wording import Nominee
from association.governance.votes.models import Candidate, Resolution
from association.governance.votes.result_wording import describe_last_result, redact_candidate_names
from association.people.models import Person

if TYPE_CHECKING:
    from association.governance.bodies.models.bodies import Body


#: The number of decisions on the page of a body. The others are on its decisions page.
LATEST_DECISIONS_COUNT = 5
DECISIONS_PER_PAGE = 20


def get_public_decisions(body: Body) -> QuerySet[Resolution]:
    """Return the public decisions of a body, latest meeting first, then in agenda order."""
    rows = Resolution.objects.public().filter(item__meeting__body=body)
    rows = rows.select_related("item__meeting__register_entry__body").prefetch_related("ballots")
    return rows.order_by("-item__meeting__starts_at", "item__order", "order", "pk")


def pair_with_results(resolutions: Iterable[Resolution]) -> list[tuple[Resolution, str]]:
    """Pair each decision with the result of its last vote, with the names of erased people redacted."""
    resolutions = list(resolutions)
    names = get_erased_candidate_names(resolutions)
    return [
        (resolution, redact_candidate_names(names, describe_last_result(resolution)))
        for resolution in resolutions
    ]


def get_erased_candidate_names(resolutions: Iterable[Resolution]) -> list[str]:
    """Return the names, as on the ballots, of the candidates whose personal data has since been erased.

    These names stay in the archive but are no longer shown to the public.
    """
    elections = [row for row in resolutions if row.is_election]
    erased = Candidate.objects.filter(resolution__in=elections, person__source=Person.ERASED)
    lists_by_key = {str(key): list_name for key, list_name in erased.values_list("pk", "list_name")}
    results = [
        ballot.result_sheet for row in elections for ballot in row.ballots.all() if ballot.result_sheet
    ]
    names = []
    for result in results:
        names += [label for key, label in result["options"].items() if lists_by_key.get(key) == ""]
        for post in result.get("posts", []):
            for key, name, title, organisation in post["candidates"]:
                if key in lists_by_key:
                    nominee = Nominee(name, title, organisation)
                    names += [str(nominee), nominee.formal_name]
    return sorted(names, key=len, reverse=True)


def serve_decision_extract(body: Body, pk: int) -> HttpResponse:
    """Return the PDF extract of a public decision, or raise Http404 for any other decision."""
    resolution = (
        get_public_decisions(body)
        .select_related("item__meeting__body", "item__meeting__rule_set")
        .filter(pk=pk)
        .first()
    )
    if resolution is None:
        raise Http404
    name = f"{str(resolution.item.meeting.register_entry).replace(' ', '-')}-{resolution.pk}.pdf"
    return HttpResponse(
        extract_pdf(resolution, hidden=get_erased_candidate_names([resolution])),
        content_type="application/pdf",
        headers={"Content-Disposition": f'inline; filename="{name}"', "X-Robots-Tag": "noindex"},
    )
