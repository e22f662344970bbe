"""The base class of the involvement of a kind of request."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce, TruncDate
from django.utils.html import format_html

from association.correspondence.requests.outcomes import ResendRequest, WithdrawRequest
from association.involvements.events import ALL_EVENTS, DEPARTURES, EventKind, Outcome
from association.involvements.outcomes import Follow
from association.involvements.qualifiers import Case, Cases, Qualifier
from association.involvements.registry import Involvement, Line, Reading, Sentence
from association.involvements.resending import on_new_address
from association.involvements.sentences import add_parties
from cms.backoffice.display import link
from cms.core.french import french_date
from cms.requests.backoffice.section import format_status
from cms.requests.kinds import RequestKind, get_kind
from cms.requests.models import Request, Status

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

ANSWER = Cases(
    "answer",
    "Réponse",
    {
        "answered": Case("Reçue", Q(answered_at__isnull=False)),
        "silent": Case("Sans réponse", Q(answered_at=None, withdrawn_on=None)),
    },
)


class RequestInvolvement[Row: Request](Involvement[Row]):
    """A subclass gives `kind_class`, `code`, `label` and `noun`. All else follows from the kind.

    A request is no longer awaited once its person departs or its organisation is absorbed, and is sent again
    to a new address. `own_outcomes` adds to these, or replaces them.
    """

    kind_class: type[RequestKind[Row]]
    own_outcomes: Mapping[EventKind, Sequence[Outcome]] = {}
    current_words = "en attente"
    past_values: Mapping[str, Sequence[str]] = {"answer": ["answered", "silent"]}
    qualifiers: Sequence[Qualifier] = (ANSWER,)
    start = "dated_on"
    line = Line.OPEN
    position = 75

    def __init__(self) -> None:
        self.kind = get_kind(self.kind_class.model)
        self.model = self.kind.model
        self.permissions = self.kind.get_permissions()
        outcomes: dict[EventKind, Sequence[Outcome]] = {}
        if "person" in self.kind.subject_fields:
            self.person = self.person or ("person",)
            outcomes |= dict.fromkeys(DEPARTURES, [Follow("N’est plus demandée")])
            outcomes |= on_new_address(ResendRequest(self.kind))
        if "organisation" in self.kind.subject_fields:
            self.organisation = self.organisation or ("organisation",)
            outcomes[EventKind.ABSORPTION] = [WithdrawRequest()]
        self.outcomes = {**outcomes, **self.own_outcomes}
        self.unaffected_by = ALL_EVENTS.difference(self.outcomes)

    def get_rows(self) -> QuerySet[Any]:
        return self.kind.get_rows().annotate(dated_on=Coalesce(TruncDate("answered_at"), "asked_on"))

    def get_current_filter(self) -> Q:
        return self.kind.get_awaited_filter()

    def filter_readable(self, rows: QuerySet[Row], user: User) -> QuerySet[Row]:
        campaigns = self.kind.get_campaigns(user)
        if not campaigns.query.has_filters():
            return rows
        return rows.filter(Q((f"{self.kind.campaign_field or 'pk'}__in", campaigns.values("pk"))))

    def prepare(self, rows: QuerySet[Row], reading: Reading) -> QuerySet[Row]:
        return self.kind.prepare(rows).prefetch_related(None).prefetch_related(*self.prefetched)

    def describe(self, row: Row, reading: Reading) -> Sentence:
        details = []
        if row.request_status == Status.AWAITED and row.request_deadline:
            details.append(f"Réponse attendue pour le {french_date(row.request_deadline)}")
        if answer := self.kind.describe_answer(row):
            details.append(answer)
        return Sentence(self.name_request(row, reading), details, format_status(row))

    def summarise(self, rows: Sequence[Row], reading: Reading) -> list[str]:
        return [format_html("{} (sans réponse)", self.name_request(row, reading)) for row in rows]

    def name_request(self, row: Row, reading: Reading) -> str:
        campaign = self.kind.get_campaign(row)
        name = link(str(campaign), self.kind.get_campaign_url(campaign))
        text = format_html("{} : {}", self.kind.label, name)
        return add_parties(text, reading, getattr(row, "organisation", None))
