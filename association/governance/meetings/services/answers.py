"""Services that record answers to a convocation. Every answer is stored, and the latest applies."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING

from django.db import transaction

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import proxies
from association.governance.meetings.services.delegates import (
    check_address_limit,
    clean_delegate,
    get_delegate_answers,
    get_delegate_key,
    is_link_withheld,
    notify_delegates,
)
from association.governance.meetings.services.meeting_emails import (
    get_rate_limit_start,
    notify_deputy,
    notify_participant,
)
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.participants import get_holders_and_deputies
from association.governance.meetings.services.vote_warnings import notify_vote_activity
from association.governance.meetings.services.withdrawn_invitations import withdraw_invitations
from association.governance.models import Answer, Delegate, Meeting, Participant, Proxy
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import Person, User


Kind = Answer.Kind
#: The limit per member, meeting and channel, because each answer may send e-mails. Staff are exempt.
MAX_ANSWERS = 50


@transaction.atomic
def record_answer(
    *,
    participant: Participant,
    kind: str,
    others: Iterable[Participant] = (),
    deputy: Person | None = None,
    delegate: Delegate | None = None,
    holder: Participant | None = None,
    instruction: str | None = None,
    via: str,
    by: Person | None = None,
    user: User | None = None,
) -> Answer:
    """Record a participant's answer. Repeating the latest answer returns it without adding a row.

    Any answer other than PROXY revokes the proxy given; ABSENT also declines the proxies received. The people
    affected get an e-mail: the deputy or delegate, the holder, those they replace, and the givers.

    Args:
        kind: An Answer.Kind.
        others: Other members of the same representative that give this answer too.
        deputy: For DEPUTY, the person who attends instead of the holder.
        delegate: For DELEGATE, who attends for this meeting only.
        holder: For PROXY, the participant who receives it. None gives a blank proxy.
        instruction: For PROXY, how the holder should vote.
        via: An Answer.Via.
        by: The person who answers. None for staff.

    Raises:
        BusinessRuleError: The meeting no longer takes answers, the member has checked in or has answered too
            often, or the rules do not allow this answer.
    """
    meeting = lock_meeting(participant.meeting, MeetingAction.ANSWER)
    changes = []
    for member in (*others, participant):
        answer, last = _save_answer(
            meeting,
            member,
            kind,
            deputy=deputy,
            delegate=delegate,
            holder=holder,
            instruction=instruction,
            via=via,
            by=by,
            user=user,
        )
        if answer != last:
            changes.append((answer, last))
            _notify_deputies(answer, last)
    _notify_of_delegates(meeting, changes, by)
    return answer


def _save_answer(
    meeting: Meeting,
    participant: Participant,
    kind: str,
    *,
    deputy: Person | None,
    delegate: Delegate | None,
    holder: Participant | None,
    instruction: str | None,
    via: str,
    by: Person | None,
    user: User | None,
) -> tuple[Answer, Answer | None]:
    """Return the answer that now applies, and the one that applied before. The meeting must be locked."""
    participant = meeting.participants.with_names().get(pk=participant.pk)
    _check_answer(meeting, participant, kind, deputy)
    delegate = clean_delegate(participant, delegate) if kind == Kind.DELEGATE else None
    if delegate and via == Answer.Via.LINK:
        check_address_limit(participant, delegate)
    active_proxy = participant.given_proxies.filter(ended_at=None).first()
    revokes_proxy = active_proxy is not None and kind != Kind.PROXY
    # Each channel has its own count, so that abuse of a forwarded link does not block « Mon espace ».
    earlier_answers = participant.answers.filter(via=via, answered_at__gte=get_rate_limit_start(participant))
    if via != Answer.Via.STAFF and not revokes_proxy and earlier_answers.count() >= MAX_ANSWERS:
        raise BusinessRuleError(
            "Vous avez modifié votre réponse trop souvent : contactez le réseau pour l’enregistrer."
        )
    last = participant.answers.valid().order_by("pk").last()
    proxy = None
    if kind == Kind.PROXY:
        proxy = proxies.give_proxy_locked(meeting, participant, holder, instruction, via, user, by)
    elif active_proxy:
        proxies.end_proxy_locked(meeting, participant, Proxy.EndReason.REVOKED, user, by)
    deputy_id = deputy.pk if deputy else None
    content = (kind, deputy_id, delegate)
    is_repeated = last and (last.kind, last.deputy_id, last.delegate) == content and proxy == active_proxy
    if last and is_repeated and not (delegate and is_link_withheld(last)):
        return last, last
    if kind == Kind.ABSENT:
        proxies.decline_proxies_locked(meeting, participant.held_proxies.all(), user)
    answer = Answer(participant=participant, kind=kind, deputy=deputy, via=via, answered_by=user)
    if delegate:
        answer.delegate_name = delegate.name
        answer.delegate_function = delegate.function
        answer.delegate_email = delegate.email
    answer.save()
    log_meeting_action(
        meeting, "governance.answer", user, data={"participant": participant.pk, "answer": answer.pk}
    )
    return answer, last


def _notify_deputies(answer: Answer, last: Answer | None) -> None:
    """E-mail the deputy that an answer announces, and the one that it releases."""
    if answer.deputy:
        notify_deputy(answer, "deputy_expected", answer.deputy)
    if last and last.kind == Kind.DEPUTY and last.deputy and last.deputy != answer.deputy:
        notify_deputy(answer, "deputy_released", last.deputy)


def _notify_of_delegates(
    meeting: Meeting, changes: Sequence[tuple[Answer, Answer | None]], by: Person | None
) -> None:
    """E-mail the delegates that new answers announce or release, and send the members one receipt.

    Args:
        changes: Each new answer, with the one that it replaces.
    """
    announced = [answer for answer, _ in changes if answer.delegate]
    replaced = [(answer, last) for answer, last in changes if last and last.delegate_email]
    released = [last for answer, last in replaced if last.delegate_email != answer.delegate_email]
    notify_delegates(meeting, released, "released")
    notify_delegates(meeting, announced, "expected")
    # A link ends with its answer, so a delegate who still stands for another member needs a new one.
    if keys := {get_delegate_key(last) for _, last in replaced} - set(map(get_delegate_key, announced)):
        remaining = get_delegate_answers(meeting).exclude(pk__in=[answer.pk for answer in announced])
        theirs = [row for row in remaining.select_related("participant") if get_delegate_key(row) in keys]
        notify_delegates(meeting, theirs, "expected", occasion=f"after{changes[0][0].pk}")
    if announced:
        first, *others = announced
        notify_vote_activity(
            first.participant,
            by,
            f"delegate{first.pk}",
            is_receipt=True,
            others=[answer.participant for answer in others],
            delegate=first.delegate,
        )


@transaction.atomic
def withdraw_deputy(
    *, participant: Participant, deputy: Person, via: str, user: User | None = None
) -> Answer:
    """Record that the expected deputy cannot attend, as an ABSENT answer that names the deputy.

    The member is notified so that it can answer again; meanwhile it keeps the proxies it received. Calling
    this twice records one answer.

    Raises:
        BusinessRuleError: The deputy is not expected, or the meeting no longer takes answers.
    """
    meeting = lock_meeting(participant.meeting, MeetingAction.ANSWER)
    last = participant.answers.valid().order_by("pk").last()
    if last is not None and last.deputy == deputy and last.kind == Kind.ABSENT:
        return last
    if last is None or last.kind != Kind.DEPUTY or last.deputy != deputy:
        raise BusinessRuleError(
            "Votre présence n’est plus attendue à cette séance : quelqu’un d’autre a répondu depuis."
        )
    absence = Answer.objects.create(
        participant=participant, kind=Kind.ABSENT, deputy=deputy, via=via, answered_by=user
    )
    log_meeting_action(
        meeting, "governance.answer", user, data={"participant": participant.pk, "answer": absence.pk}
    )
    notify_participant(participant, "deputy_away", absence.pk, deputy=deputy)
    withdraw_invitations(meeting)
    return absence


def get_allowed_answers(meeting: Meeting) -> list[Answer.Kind]:
    """Return the kinds of answer that the mode (on site, remote) and the rules of a meeting allow."""
    excluded = {Kind.VOTED}
    if not meeting.rule_set.takes_delegates:
        excluded.add(Kind.DELEGATE)
    if meeting.mode == Meeting.Mode.ON_SITE or not meeting.rule_set.remote_attendance:
        excluded.add(Kind.REMOTE)
    if meeting.mode == Meeting.Mode.REMOTE:
        excluded.add(Kind.PRESENT)
    if meeting.rule_set.proxy_cap == 0:
        excluded.add(Kind.PROXY)
    return [kind for kind in Kind if kind not in excluded]


def _check_answer(meeting: Meeting, participant: Participant, kind: str, deputy: Person | None) -> None:
    if kind not in get_allowed_answers(meeting):
        raise BusinessRuleError("Cette réponse n’est pas possible pour cette séance.")
    if participant.is_guest and kind in (Kind.DEPUTY, Kind.PROXY):
        raise BusinessRuleError("Un invité ne peut ni se faire remplacer ni donner pouvoir.")
    if (kind == Kind.DEPUTY) != (deputy is not None):
        raise BusinessRuleError("Indiquez le suppléant qui sera présent.")
    if deputy is not None and deputy not in get_holders_and_deputies(meeting, [participant])[0].deputies:
        raise BusinessRuleError("Cette personne n’est pas suppléante le jour de la séance.")
    if participant.presences.filter(left_at=None).exists():
        raise BusinessRuleError(f"{participant} est dans la salle : enregistrez d’abord son départ.")
