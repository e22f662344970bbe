"""The request to say which dates of a poll suit, and its link."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import Case, Exists, F, OuterRef, Q, QuerySet, Value, When
from django.utils import timezone

from association.correspondence.requests.kinds import PersonRequestKind
from association.meetings.models import DatePoll, DatePollInvitee, DatePollOwner
from association.meetings.schedule import choose_deadline, format_meeting_time
from cms.core.dated import ends_after_q, today
from cms.core.modules import is_available
from cms.requests.kinds import Action, RequestLink, register
from cms.requests.models import Status
from cms.requests.services import get_deadline, set_awaited

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

NO_ROW = Q(pk__in=[])


class DatePollLink(RequestLink[DatePollInvitee]):
    """The link by which a person says which dates suit them."""

    model = DatePollInvitee
    purpose = "meetings.date_poll"
    url_name = "date_poll_answer"
    max_age = None


@register
class DatePollRequest(PersonRequestKind[DatePollInvitee]):
    """The poll of a group or of a body, whose permission and module it follows.

    A request is answered once it has an answer for every date.
    """

    code = "sondage"
    label = "Sondage de dates"
    model = DatePollInvitee
    campaign_field = "poll"
    schedule = (timedelta(days=-1),)
    actions = frozenset({Action.NOTE_ANSWER, Action.WITHDRAW, Action.MOVE_DEADLINE})
    can_be_corrected = True
    link_class = DatePollLink
    button_label = "Indiquer mes disponibilités"
    mail_kind = "meetings.date_poll"
    answer_template = "association/meetings/date_poll_answer.html"
    email_template = "association/meetings/emails/date_poll.html"

    def get_audience(self, campaign: DatePoll) -> Mapping[str, QuerySet]:
        members = campaign.owner.get_polled_members().filter(person__departed_on=None)
        return {"person": members.values_list("person", flat=True)}

    def get_default_deadline(self, campaign: DatePoll) -> date:
        """Return the deadline that the others have, unless it has come."""
        deadline = get_deadline(self, campaign)
        if deadline and deadline > today():
            return deadline
        days = [timezone.localdate(slot.starts_at) for slot in campaign.slots]
        return choose_deadline(min((day for day in days if day > today()), default=today()))

    def get_expected_filter(self) -> Q:
        is_member = NO_ROW
        for model in filter(is_available, DatePollOwner.__subclasses__()):
            terms = model.get_polled_terms(OuterRef("poll")).filter(ends_after_q(today()))
            is_member |= Q(Exists(terms.filter(person=OuterRef("person"))))
        return super().get_expected_filter() & is_member

    def get_open_filter(self) -> Q:
        return Q(poll__expires_at__gt=timezone.now())

    def add_status(self, requests: QuerySet[Any]) -> QuerySet[Any]:
        """Stop counting the answer of somebody who has left, since they will not be convened."""
        status = Case(
            When(self.get_expected_filter(), then=F("request_status")), default=Value(Status.WITHDRAWN)
        )
        return super().add_status(requests).annotate(request_status=status)

    def prepare(self, requests: QuerySet[DatePollInvitee]) -> QuerySet[DatePollInvitee]:
        owners = [f"poll__{name}" for name in DatePoll.get_owner_fields()]
        return super().prepare(requests).select_related(*owners)

    def get_title(self, request: DatePollInvitee) -> str:
        return f"Vos disponibilités : {request.poll}"

    def get_email_context(self, request: DatePollInvitee, recipient: Any) -> dict[str, Any]:
        """Ask about the dates for which the person has not answered."""
        slots = request.poll.slots
        asked = [slot for slot in slots if slot.key not in request.answers] or slots
        return super().get_email_context(request, recipient) | {
            "dates": [format_meeting_time(slot) for slot in asked],
            "is_addition": asked != slots,
        }

    def get_form(self, request: DatePollInvitee, **kwargs: Any) -> forms.Form:
        form = forms.Form(**kwargs)
        for slot in request.poll.slots:
            # A date that was added after the page was opened is not in the POST, and stays unanswered.
            form.fields[slot.key] = forms.ChoiceField(
                label=format_meeting_time(slot),
                choices=DatePollInvitee.Answer,
                initial=request.answers.get(slot.key, DatePollInvitee.Answer.NO),
                required=False,
                widget=forms.RadioSelect,
            )
        return form

    def save_answer(self, request: DatePollInvitee, values: Mapping[str, Any], user: User | None) -> None:
        """Store {Slot.key: Answer}. A date with an empty answer keeps the one that it had."""
        request.answers |= {key: answer for key, answer in values.items() if answer}
        if not request.covers_every_date:
            set_awaited(request)

    def get_permissions(self, *, to_change: bool = False) -> tuple[str, ...]:
        return tuple(model.poll_permission for model in DatePollOwner.__subclasses__())

    def get_campaigns(self, user: User) -> QuerySet[DatePoll]:
        is_allowed = NO_ROW
        for model in DatePollOwner.__subclasses__():
            if user.has_perm(model.poll_permission):
                is_allowed |= Q((f"{model._meta.model_name}__isnull", False))
        return DatePoll.objects.filter(is_allowed).select_related(*DatePoll.get_owner_fields())
