"""The services of date polls: propose and withdraw dates, count, choose and cancel.

Their invitees are requests, which `cms.requests` e-mails, reminds and records the answers of.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.meetings.models import BaseMeeting, DatePoll, DatePollInvitee, DatePollOwner
from association.meetings.schedule import Slot, format_meeting_time
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.mail.counts import describe_email_count
from cms.mail.services import queue_email
from cms.requests import services as requests
from cms.requests.kinds import get_kind
from cms.requests.models import Status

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


@dataclass(frozen=True)
class DateResult:
    """A proposed date, with the number of people who can come and of those who can if needed."""

    slot: Slot
    available: int
    if_needed: int

    @property
    def label(self) -> str:
        return format_meeting_time(self.slot)


@dataclass(frozen=True)
class PollResults:
    """The grid of a poll. A row has a person's answer for each date, or None where they gave none."""

    dates: list[DateResult]
    rows: list[tuple[Person, list[Answer | None]]]

    @property
    def silent_count(self) -> int:
        return sum(None in answers for _, answers in self.rows)


def get_results(poll: DatePoll) -> PollResults:
    invitees = _get_invitees(poll)
    slots = poll.slots
    dates = []
    for slot in slots:
        given = [row.answers.get(slot.key) for row in invitees]
        dates.append(DateResult(slot, given.count(Answer.YES), given.count(Answer.IF_NEEDED)))
    rows = []
    for row in invitees:
        answers = {key: Answer(value) for key, value in row.answers.items()}
        rows.append((row.person, [answers.get(slot.key) for slot in slots]))
    return PollResults(dates, rows)


@transaction.atomic
def open_poll(*, owner: DatePollOwner, title: str, slots: Iterable[Slot], user: User | None = None) -> str:
    """Propose dates to the members by e-mail, and return a French phrase for the number of e-mails.

    Raises:
        BusinessRuleError: A poll is already open, there are fewer than two dates, one has passed, or there is
            nobody to ask.
    """
    owner = lock_record(owner)
    slots = sorted(set(slots))
    if owner.date_poll_id:
        raise BusinessRuleError("Un sondage de dates est déjà en cours.")
    if len(slots) < 2:
        raise BusinessRuleError("Proposez au moins deux dates différentes.")
    _check_upcoming(slots)
    if not owner.get_polled_members().exists():
        raise BusinessRuleError("Il n’y a aucun membre à interroger.")
    poll = DatePoll(title=title, owner_name=str(owner))
    owner.date_poll = poll
    poll.slots = slots
    poll.save()
    owner.save(update_fields=["date_poll"])
    audit.record(owner, "meetings.open_poll", user=user)
    requests.ask(kind=get_kind(DatePollInvitee), campaign=poll, user=user)
    return _describe_emails(_get_invitees(poll))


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
    kind = get_kind(DatePollInvitee)
    keys = {slot.key for slot in added}
    asked = [row for row in poll.invitees.filter(withdrawn_on=None) if not keys.issubset(row.answers)]
    poll.invitees.update(due_on=kind.get_default_deadline(poll))
    requests.ask_again(kind=kind, campaign=poll, requests=asked, user=user)
    return _describe_emails(_get_invitees(poll).filter(pk__in=[row.pk for row in asked]))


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
    for invitee in poll.invitees.filter(answered_at=None, withdrawn_on=None):
        if invitee.covers_every_date:
            requests.set_answered(invitee)
            invitee.save()


def _check_upcoming(slots: list[Slot]) -> None:
    if min(slots).starts_at <= timezone.now():
        raise BusinessRuleError("L’une des dates proposées est déjà passée.")


def _change_dates(owner: DatePollOwner, poll: DatePoll, slots: list[Slot], user: User | None) -> None:
    if not 1 <= len(slots) <= MAX_DATES_IN_POLL:
        raise BusinessRuleError(f"Un sondage doit proposer entre 1 et {MAX_DATES_IN_POLL} dates.")
    poll.slots = slots
    poll.save(update_fields=["dates", "expires_at"])
    audit.record(owner, "meetings.change_poll", user=user)


def remove_invitee(*, invitee: DatePollInvitee) -> None:
    """Take a person off a poll with their answers, which ends their link. Nobody is e-mailed."""
    DatePollInvitee.objects.filter(pk=invitee.pk).delete()


@transaction.atomic
def cancel_poll(*, owner: DatePollOwner, user: User | None = None) -> str:
    """Close the poll without a date, tell everybody who was asked, and return a phrase as `open_poll()`."""
    poll = _lock_poll(owner)
    count = _email_withdrawal(poll, _get_invitees(poll), poll.slots, is_cancelled=True)
    _close(owner, poll, user)
    return describe_email_count(count)


@transaction.atomic
def choose_date[Planned: BaseMeeting](
    *,
    owner: DatePollOwner,
    key: str,
    plan_meeting: Callable[..., Planned],
    place: str = "",
    link: str = "",
    user: User | None = None,
) -> Planned:
    """Turn the date that has this `Slot.key` into a draft meeting, and close the poll. Nobody is e-mailed.

    Args:
        plan_meeting: The service of the owner's app. It takes the owner, `user` and the meeting's fields.

    Raises:
        BusinessRuleError: The poll is closed, the date is withdrawn or has passed, or that service refuses.
    """
    poll = _lock_poll(owner)
    slot = next((slot for slot in poll.slots if slot.key == key), None)
    if slot is None:
        raise BusinessRuleError("Cette date n’est plus proposée.")
    if slot.starts_at <= timezone.now():
        raise BusinessRuleError("Cette date est déjà passée.")
    _close(owner, poll, user)
    if link and place:
        mode = BaseMeeting.Mode.MIXED
    elif link:
        mode = BaseMeeting.Mode.REMOTE
    else:
        mode = BaseMeeting.Mode.ON_SITE
    return plan_meeting(
        owner, title=poll.title, mode=mode, place=place, link=link, user=user, **slot._asdict()
    )


def _close(owner: DatePollOwner, poll: DatePoll, user: User | None) -> None:
    """Delete a poll and its answers, which ends its links."""
    poll.delete()
    audit.record(owner, "meetings.close_poll", user=user)


def _lock_poll(owner: DatePollOwner) -> DatePoll:
    """Lock the poll that the owner had when it was loaded, unless it has been closed since."""
    try:
        return lock_record(DatePoll(pk=owner.date_poll_id))
    except DatePoll.DoesNotExist:
        raise BusinessRuleError("Ce sondage est clos.") from None


def _get_invitees(poll: DatePoll) -> QuerySet[DatePollInvitee]:
    return get_kind(DatePollInvitee).get_requests(poll).exclude(request_status=Status.WITHDRAWN)


def _describe_emails(invitees: Iterable[DatePollInvitee]) -> str:
    return describe_email_count(len([row for row in invitees if row.person.preferred_email]))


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
