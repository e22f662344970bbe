"""The section that shows who has answered a campaign, with its actions. Any detail page can hold it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import TYPE_CHECKING, Any

from django.core.paginator import Page, Paginator
from django.db.models import Case, Count, When
from django.urls import reverse

from cms.backoffice.bars import BarPart, SummaryBar
from cms.backoffice.display import Tone, link_to_record, phone_link, status_tag
from cms.backoffice.search import search_words
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.core.french import format_thousands, french_date
from cms.requests import services
from cms.requests.backoffice import actions
from cms.requests.kinds import Recipient, RequestKind
from cms.requests.models import Request, Status

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

PAGE_SIZE = 50
TONES: dict[str, Tone] = {
    Status.ANSWERED: Tone.SUCCESS,
    Status.AWAITED: Tone.WARNING,
    Status.MISSED: Tone.DANGER,
    Status.WITHDRAWN: Tone.NEUTRAL,
}


def format_status(request: Request) -> str:
    """Return the HTML of the status of a request, which was loaded with it."""
    return status_tag(Status(request.request_status).label, TONES[request.request_status])


def count_statuses(kind: RequestKind, campaign: Any) -> dict[str, int]:
    rows = kind.add_status(kind.get_rows(campaign)).order_by()
    return dict(rows.values_list("request_status").annotate(Count("pk")))


def build_bar(kind: RequestKind, campaign: Any, counts: Mapping[str, int], current: str = "") -> SummaryBar:
    """Return the bar of answers. Withdrawn requests are named, but count for nothing."""
    url = reverse("requests:campaign", args=[kind.code, campaign.pk])
    parts = [
        BarPart(
            Status(status).label,
            format_thousands(counts[status]),
            0 if status == Status.WITHDRAWN else counts[status],
            f"{url}?statut={status}",
            tone,
            status == current,
        )
        for status, tone in TONES.items()
        if status in counts
    ]
    answered = format_thousands(counts.get(Status.ANSWERED, 0))
    expected = format_thousands(sum(part.weight for part in parts))
    return SummaryBar(f"Réponses : {answered} sur {expected}", parts)


@dataclass(frozen=True)
class RequestRow:
    request: Request
    name: str
    phone: str
    recipients: Sequence[Recipient]
    no_recipient: str
    status: str
    answer: str
    actions: list[tuple[str, str]]

    @property
    def is_awaited(self) -> bool:
        return self.request.request_status == Status.AWAITED

    @property
    def next_email(self) -> str:
        day = self.request.next_email_on
        if not (day and self.is_awaited and self.recipients):
            return ""
        if day > today():
            return f"Relance le {french_date(day)}."
        return "Envoi aujourd’hui." if day == today() or not self.request.sent_at else ""


@dataclass
class RequestsSection:
    """The bar of answers, the actions, and a page of requests, those without an answer first.

    Attributes:
        status: The only `Status` to list, or "".
        words: What staff search for among the names.
    """

    kind: RequestKind
    campaign: Any
    user: User
    heading: str = "Suivi des réponses"
    tab: str = ""
    status: str = ""
    words: str = ""
    page_number: str = "1"
    template_name = "cms/requests/backoffice/section.html"

    @cached_property
    def url(self) -> str:
        return reverse("requests:campaign", args=[self.kind.code, self.campaign.pk])

    @property
    def query(self) -> dict[str, str]:
        return {"statut": self.status, "q": self.words}

    @cached_property
    def bar(self) -> SummaryBar:
        return build_bar(self.kind, self.campaign, count_statuses(self.kind, self.campaign), self.status)

    @cached_property
    def deadline(self) -> date | None:
        return services.get_deadline(self.kind, self.campaign)

    @cached_property
    def buttons(self) -> list[tuple[str, str]]:
        return [
            (view.label, reverse(f"requests:{view.url_name}", args=[self.kind.code, self.campaign.pk]))
            for view in self._filter_possible(actions.CAMPAIGN_ACTIONS, self.campaign)
        ]

    @cached_property
    def page(self) -> Page:
        requests = search_words(self.kind.get_requests(self.campaign), self.kind.name_lookups, self.words)
        if self.status:
            requests = requests.filter(request_status=self.status)
        rank = Case(*(When(request_status=status, then=rank) for rank, status in enumerate(Status)))
        ordered = requests.order_by(rank, *self.kind.name_lookups, "pk")
        return Paginator(ordered, PAGE_SIZE).get_page(self.page_number)

    @cached_property
    def rows(self) -> list[RequestRow]:
        requests = list(self.page)
        recipients = self.kind.get_recipients(requests)
        return [self._build_row(request, recipients.get(request.pk, ())) for request in requests]

    def _build_row(self, request: Request, recipients: Sequence[Recipient]) -> RequestRow:
        subject = self.kind.get_subject(request)
        return RequestRow(
            request,
            link_to_record(subject) if subject else str(request),
            phone_link(getattr(subject, "phone", "")),
            recipients,
            self.kind.explain_no_recipient(request),
            format_status(request),
            self.kind.describe_answer(request),
            [
                (view.label, self._get_action_url(view, request))
                for view in self._filter_possible(actions.REQUEST_ACTIONS, request)
                if recipients or view is not actions.RemindOneView
            ],
        )

    def _get_action_url(self, view: type[actions.CampaignActionView], request: Request) -> str:
        if view is actions.NoteAnswerView:
            return self.kind.get_note_url(request)
        return reverse(f"requests:{view.url_name}", args=[self.kind.code, request.pk])

    def _filter_possible(
        self, views: Iterable[type[actions.CampaignActionView]], record: Any
    ) -> list[type[actions.CampaignActionView]]:
        if not self.kind.is_allowed(self.user, to_change=True):
            return []
        return [view for view in views if not get_refusal(view.check, self.kind, record)]
