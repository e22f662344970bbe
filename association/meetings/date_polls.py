"""The services of date polls: propose and withdraw dates, remind, answer, count and close."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING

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

MAX_DATES_IN_POLL = 20
Answer = DatePollInvitee.Answer

audit.register(
    {
        "meetings.open_poll": "Sondage de dates envoyé",
        "meetings.change_poll": "Dates du sondage modifiées",
        "meetings.close_poll": "Sondage de dates clos",
    }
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

    def is_valid(self) -> bool:
        return self.target.is_still_asked()


@dataclass(frozen=True)
class DateResult:
    """A proposed date, with the people who can come and those who can if needed."""

    key: str
    label: str
    available: list[Person]
    if_needed: list[Person]


@dataclass(frozen=True)
class PollResults:
    """The answers to a poll. `unanswered` has the people who have yet to answer for at least one date."""

    dates: list[DateResult]
    unavailable: list[Person]
    unanswered: list[Person]


def get_results(poll: DatePoll) -> PollResults:
    invitees = _get_invitees(poll)
    slots = poll.slots

    def get_people(answer: str, *dates: Slot) -> list[Person]:
        return [row.person for row in invitees if all(row.answers.get(day.key) == answer for day in dates)]

    return PollResults(
        dates=[
            DateResult(
                slot.key,
                format_meeting_time(slot),
                get_people(Answer.YES, slot),
                get_people(Answer.IF_NEEDED, slot),
            )
            for slot in slots
        ],
        unavailable=get_people(Answer.NO, *slots),
        unanswered=[row.person for row in invitees if not row.has_answered],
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
    owner = _lock(owner)
    slots = sorted(set(slots))
    people = set(people)
    if owner.date_poll_id:
        raise BusinessRuleError("Un sondage de dates est déjà en cours.")
    if len(slots) < 2:
        raise BusinessRuleError("Proposez au moins deux dates différentes.")
    _check_upcoming(slots)
    if not people:
        raise BusinessRuleError("Il n’y a aucun membre à interroger.")
    poll = DatePoll(title=title, owner_name=str(owner))
    owner.date_poll = poll
    poll.slots = slots
    poll.save()
    owner.save(update_fields=["date_poll"])
    DatePollInvitee.objects.bulk_create(DatePollInvitee(poll=poll, person=person) for person in people)
    audit.record(owner, "meetings.open_poll", user=user)
    return _email_unanswered(poll, slots, "first")


@transaction.atomic
def add_dates(*, owner: DatePollOwner, slots: Iterable[Slot], user: User | None = None) -> str:
    """Add dates to the open poll, ask each person about them once, and return a phrase as `open_poll()`.

    Raises:
        BusinessRuleError: The poll is closed or full, a date has passed, or none is new.
    """
    poll = _lock_poll(owner)
    if not (added := sorted(set(slots) - set(poll.slots))):
        raise BusinessRuleError("Ces dates sont déjà proposées.")
    _check_upcoming(added)
    _change_dates(owner, poll, [*poll.slots, *added], user)
    return _email_unanswered(poll, added, added[0].key, is_addition=True)


@transaction.atomic
def withdraw_date(*, owner: DatePollOwner, key: str, user: User | None = None) -> None:
    """Withdraw the date that has this `Slot.key`.

    Those who said that they could come are told to free it, and so are asked again if it comes back.

    Raises:
        BusinessRuleError: The poll is closed, or this is its only date.
    """
    poll = _lock_poll(owner)
    withdrawn = [slot for slot in poll.slots if slot.key == key]
    _change_dates(owner, poll, [slot for slot in poll.slots if slot.key != key], user)
    available = [row for row in _get_invitees(poll) if row.answers.get(key) in (Answer.YES, Answer.IF_NEEDED)]
    for invitee in available:
        del invitee.answers[key]
    DatePollInvitee.objects.bulk_update(available, ["answers"])
    _email_withdrawal(poll, available, withdrawn)


def _check_upcoming(slots: list[Slot]) -> None:
    if min(slots).starts_at <= timezone.now():
        raise BusinessRuleError("L’une des dates proposées est déjà passée.")


def _change_dates(owner: DatePollOwner, poll: DatePoll, slots: list[Slot], user: User | None) -> None:
    if not 1 <= len(slots) <= MAX_DATES_IN_POLL:
        raise BusinessRuleError(f"Un sondage doit proposer entre 1 et {MAX_DATES_IN_POLL} dates.")
    poll.slots = slots
    poll.save(update_fields=["dates", "expires_at"])
    audit.record(owner, "meetings.change_poll", user=user)


@transaction.atomic
def remind(*, owner: DatePollOwner) -> str:
    """E-mail the people who have not answered, at most once a day, and return a phrase as `open_poll()`."""
    poll = _lock_poll(owner)
    today = timezone.localdate()
    if not DatePoll.objects.filter(pk=poll.pk).exclude(reminded_on=today).update(reminded_on=today):
        raise BusinessRuleError("Une relance a déjà été envoyée aujourd’hui.")
    return _email_unanswered(poll, poll.slots, str(today), is_reminder=True)


def record_answer(*, invitee: DatePollInvitee, answers: dict[str, str]) -> None:
    """Record a person's {Slot.key: Answer}. A date with an empty answer keeps the one that it had."""
    given = {key: answer for key, answer in answers.items() if answer}
    DatePollInvitee.objects.filter(pk=invitee.pk).update(answers=invitee.answers | given)


def remove_invitee(*, invitee: DatePollInvitee) -> None:
    """Take a person off a poll with their answers, which ends their link. Nobody is e-mailed."""
    DatePollInvitee.objects.filter(pk=invitee.pk).delete()


@transaction.atomic
def cancel_poll(*, owner: DatePollOwner, user: User | None = None) -> str:
    """Close the poll without a date, tell everybody who was asked, and return a phrase as `open_poll()`."""
    poll = _lock_poll(owner)
    count = _email_withdrawal(poll, _get_invitees(poll), poll.slots, is_cancelled=True)
    close_poll(owner=owner, user=user)
    return describe_email_count(count)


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
    return DatePoll.objects.get(pk=owner.date_poll_id)


def _get_invitees(poll: DatePoll) -> QuerySet[DatePollInvitee]:
    return poll.get_asked().select_related("person").prefetch_related("person__emails")


def _email_withdrawal(
    poll: DatePoll, invitees: Iterable[DatePollInvitee], slots: list[Slot], *, is_cancelled: bool = False
) -> int:
    """Tell people that these dates are free again, unless all have passed. Return the number of e-mails."""
    dates = [format_meeting_time(slot) for slot in slots if slot.starts_at > timezone.now()]
    people = [row.person for row in invitees if dates and row.person.preferred_email]
    for person in people:
        queue_email(
            kind="meetings.date_poll",
            to=person.preferred_email,
            template="association/meetings/emails/date_poll_withdrawn.html",
            context={"poll": poll, "person": person, "dates": dates, "is_cancelled": is_cancelled},
            recipient=person,
        )
    return len(people)


def _email_unanswered(poll: DatePoll, slots: list[Slot], occasion: str, **context: bool) -> str:
    """E-mail the people who have not answered for one of these dates, once for each occasion."""
    invitees = [
        row
        for row in _get_invitees(poll)
        if row.person.preferred_email and any(slot.key not in row.answers for slot in slots)
    ]
    for invitee in invitees:
        email_invitee(invitee, slots, occasion, **context)
    return describe_email_count(len(invitees))


def email_invitee(invitee: DatePollInvitee, slots: list[Slot], occasion: str, **context: bool) -> None:
    dates = [format_meeting_time(slot) for slot in slots]
    queue_email(
        kind="meetings.date_poll",
        to=invitee.person.preferred_email,
        template="association/meetings/emails/date_poll.html",
        context={
            "poll": invitee.poll,
            "person": invitee.person,
            "dates": dates,
            **context,
            "link": DatePollLink(invitee).url,
        },
        recipient=invitee.person,
        key=f"meetings.date_poll:{invitee.pk}:{occasion}",
    )
