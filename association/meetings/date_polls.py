"""The services of date polls: propose dates, remind, answer, count and close."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.meetings.models import DatePoll, DatePollInvitee, DatePollOwner
from association.meetings.schedule import Slot, format_meeting_time
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.links.tokens import PersonalLink
from cms.mail.counts import describe_email_count
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.people.models import Person, User

audit.register(
    {"meetings.open_poll": "Sondage de dates envoyé", "meetings.close_poll": "Sondage de dates clos"}
)


class DatePollLink(PersonalLink):
    """The link by which a person says which dates suit them."""

    purpose = "meetings.date_poll"
    url_name = "date_poll_answer"
    target: DatePollInvitee

    @classmethod
    def get_queryset(cls) -> QuerySet[DatePollInvitee]:
        return DatePollInvitee.objects.select_related("poll", "person")

    def get_recipient(self) -> Person:
        return self.target.person


@dataclass(frozen=True)
class PollResults:
    """The answers to a poll. `dates` has the label of each proposed date, and the people who are free."""

    dates: list[tuple[str, list[Person]]]
    unavailable: list[Person]
    unanswered: list[Person]


def get_results(poll: DatePoll) -> PollResults:
    invitees = poll.invitees.select_related("person").prefetch_related("person__emails")
    return PollResults(
        dates=[
            (format_meeting_time(slot), [row.person for row in invitees if index in (row.available or ())])
            for index, slot in enumerate(poll.slots)
        ],
        unavailable=[row.person for row in invitees if row.available == []],
        unanswered=[row.person for row in invitees if row.available is None],
    )


@transaction.atomic
def open_poll(
    *,
    owner: DatePollOwner,
    title: str,
    slots: Iterable[Slot],
    people: Iterable[Person],
    user: User | None = None,
) -> str:
    """Propose dates to people by e-mail, and return a French phrase for the number of e-mails.

    Raises:
        BusinessRuleError: A poll is already open, there are fewer than two dates, one has passed, or there is
            nobody to ask.
    """
    owner, slots, people = _lock(owner), sorted(set(slots)), set(people)
    if owner.date_poll_id:
        raise BusinessRuleError("Un sondage de dates est déjà en cours.")
    if len(slots) < 2:
        raise BusinessRuleError("Proposez au moins deux dates différentes.")
    if slots[0].starts_at <= timezone.now():
        raise BusinessRuleError("L’une des dates proposées est déjà passée.")
    if not people:
        raise BusinessRuleError("Il n’y a aucun membre à interroger.")
    poll = owner.date_poll = DatePoll.objects.create(
        title=title,
        owner_name=str(owner),
        dates=[[moment.isoformat() for moment in slot] for slot in slots],
        expires_at=slots[-1].starts_at,
    )
    owner.save(update_fields=["date_poll"])
    DatePollInvitee.objects.bulk_create(DatePollInvitee(poll=poll, person=person) for person in people)
    audit.record(owner, "meetings.open_poll", user=user)
    return _email_unanswered(poll, is_reminder=False)


@transaction.atomic
def remind(*, owner: DatePollOwner) -> str:
    """E-mail the people who have not answered, at most once a day, and return a phrase as `open_poll()`."""
    poll, today = _lock_poll(owner), timezone.localdate()
    if not DatePoll.objects.filter(pk=poll.pk).exclude(reminded_on=today).update(reminded_on=today):
        raise BusinessRuleError("Une relance a déjà été envoyée aujourd’hui.")
    return _email_unanswered(poll, is_reminder=True)


def record_answer(*, invitee: DatePollInvitee, available: Iterable[int]) -> None:
    """Replace a person's answer with the indexes of the dates that suit them, possibly none."""
    DatePollInvitee.objects.filter(pk=invitee.pk).update(available=sorted(set(available)))


@transaction.atomic
def close_poll(*, owner: DatePollOwner, user: User | None = None) -> None:
    """Delete the open poll and its answers, which ends its links. Nobody is e-mailed."""
    _lock_poll(owner).delete()
    audit.record(owner, "meetings.close_poll", user=user)


def _lock(owner: DatePollOwner) -> DatePollOwner:
    return type(owner)._base_manager.select_for_update(of=("self",)).get(pk=owner.pk)


def _lock_poll(owner: DatePollOwner) -> DatePoll:
    """Lock the owner and return its poll, unless that poll was closed since the owner was loaded."""
    if not owner.date_poll_id or _lock(owner).date_poll_id != owner.date_poll_id:
        raise BusinessRuleError("Ce sondage est clos.")
    return cast(DatePoll, owner.date_poll)


def _email_unanswered(poll: DatePoll, *, is_reminder: bool) -> str:
    unanswered = poll.invitees.filter(available__isnull=True).select_related("person")
    invitees = [row for row in unanswered.prefetch_related("person__emails") if row.person.preferred_email]
    dates = [format_meeting_time(slot) for slot in poll.slots]
    for invitee in invitees:
        queue_email(
            kind="meetings.date_poll",
            to=invitee.person.preferred_email,
            template="association/meetings/emails/date_poll.html",
            context={
                "poll": poll,
                "person": invitee.person,
                "dates": dates,
                "is_reminder": is_reminder,
                "link": DatePollLink(invitee).url,
            },
            recipient=invitee.person,
            key=f"meetings.date_poll:{invitee.pk}:{timezone.localdate() if is_reminder else 'first'}",
        )
    return describe_email_count(len(invitees))
