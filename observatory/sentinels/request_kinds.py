"""The survey as a request to an organisation, and the link by which its sentinels answer."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db.models import Prefetch, QuerySet
from django.urls import reverse
from django.utils.html import format_html_join

from association.correspondence.requests.kinds import OrganisationRequestKind
from association.organisations.models import Organisation
from association.people.models import Person
from association.people.recipients import Recipient
from cms.backoffice.display import phone_link
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.links.tokens import PersonalLink
from cms.requests.kinds import Action, register
from cms.requests.models import Status
from observatory.models import Answer, Cycle, ObservatorySettings, Sentinel
from observatory.sentinels import rules


class SentinelLink(PersonalLink[Sentinel]):
    """A sentinel's personal link to whichever cycle accepts answers, valid while they are in office."""

    purpose = "observatory.sentinel"
    url_name = "sentinel_answer"
    max_age = timedelta(days=60)

    @classmethod
    def get_queryset(cls) -> QuerySet[Sentinel]:
        withdrawn = Answer.objects.filter(cycle__closed_on=None).exclude(withdrawn_on=None)
        sentinels = Sentinel.objects.in_office().exclude(organisation__in=withdrawn.values("organisation"))
        return sentinels.select_related("person", "organisation")

    def get_recipient(self) -> Person:
        return self.target.person


@dataclass(frozen=True)
class SentinelRecipient(Recipient):
    sentinel: Sentinel


def _get_sentinels(answer: Answer) -> list[Sentinel]:
    """Return the correspondent, then the deputy, as `prepare()` loads them. A thread leaves them out."""
    return getattr(answer.organisation, "serving_sentinels", [])


@register
class SurveyRequest(OrganisationRequestKind[Answer]):
    code = "sentinelles"
    label = "Enquête sentinelles"
    model = Answer
    campaign_field = "cycle"
    view_permission = "observatory.view_cycle"
    change_permission = "observatory.change_cycle"
    related = ("sentinel__person",)
    schedule = (-rules.REMINDER_NOTICE,)
    #: Only a sentinel answers, so the recipient changes by an appointment.
    actions = frozenset(Action) - {Action.CHANGE_RECIPIENT}
    can_be_corrected = True
    #: Its link reads the organisation's difficulties, and resigns in the sentinel's name.
    is_signature = True
    mail_kind = "observatory.ask"
    email_template = "observatory/sentinels/emails/ask.html"

    def get_audience(self, campaign: Cycle) -> Mapping[str, QuerySet]:
        return {"organisation": Sentinel.objects.in_office().values_list("organisation", flat=True)}

    def prepare(self, requests: QuerySet[Answer]) -> QuerySet[Answer]:
        sentinels = Sentinel.objects.in_office().select_related("person").prefetch_related("person__emails")
        prefetch = Prefetch("organisation__sentinels", sentinels, to_attr="serving_sentinels")
        return super().prepare(requests).prefetch_related(prefetch)

    def get_usual_recipients(self, requests: Sequence[Answer]) -> dict[int, list[SentinelRecipient]]:
        return {
            request.pk: [
                SentinelRecipient(address, sentinel.person.formal_name, sentinel.person, sentinel)
                for sentinel in _get_sentinels(request)
                if (address := sentinel.person.preferred_email)
            ]
            for request in requests
        }

    def get_first_recipients(self, recipients: Sequence[Any]) -> Sequence[SentinelRecipient]:
        return recipients[:1]

    def get_organisations(self, reader: Person | str) -> QuerySet[Organisation]:
        if isinstance(reader, Person):
            return Organisation.objects.filter(sentinels__person=reader)
        return Organisation.objects.none()

    def get_title(self, request: Answer) -> str:
        return f"{self.label} : {request.organisation}"

    def get_link(self, request: Answer, recipient: Any) -> SentinelLink:
        return SentinelLink(recipient.sentinel)

    def get_note_url(self, request: Answer) -> str:
        return reverse("cycle:call", args=[request.pk])

    def describe_answer(self, request: Answer) -> str:
        """Name who answered or, until then, whom to call."""
        if request.answered_at:
            return f"par {request.sentinel.person}" if request.sentinel else ""
        sentinels = _get_sentinels(request) if request.request_status == Status.AWAITED else []
        people = [sentinel.person for sentinel in sentinels]
        lines = [(str(person), phone_link(person.phone)) for person in people]
        if request.called_on:
            lines.append(("Appel sans réponse le", french_date(request.called_on, "j F")))
        return format_html_join("", "<small>{} {}</small>", lines)

    def check_action(self, action: Action, campaign: Cycle) -> None:
        if action == Action.REOPEN and Cycle.objects.awaiting_synthesis() != campaign:
            raise BusinessRuleError("Seule la dernière enquête peut être rouverte, avant sa synthèse.")

    def lock_campaign(self, campaign: Cycle) -> Cycle:
        ObservatorySettings.locked()
        return super().lock_campaign(campaign)
