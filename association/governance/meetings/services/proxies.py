"""Services that give, revoke, decline and assign proxies.

The meeting is always locked first, so that concurrent requests cannot exceed a holder's cap.
"""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Literal, cast

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.governance.bodies.rules.wording import format_article_reference
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.rules.proxies import (
    GivenProxy,
    ProxyDenialReason,
    choose_blank_proxy_holders,
    get_proxy_denial_reason,
)
from association.governance.meetings.rules.quorum import ATTENDING_ANSWERS
from association.governance.meetings.services.delegates import (
    get_delegate_answers,
    is_link_withheld,
    notify_delegates,
)
from association.governance.meetings.services.meeting_emails import (
    Recipient,
    get_expected_deputies,
    get_meeting_recipients,
    get_rate_limit_start,
    make_email_sender,
    notify_participant,
)
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.participants import (
    check_seat_unchanged,
    check_single_seat,
    get_holders_and_deputies,
)
from association.governance.meetings.services.quorum import (
    AttendanceSnapshot,
    get_attendance_snapshot,
    get_latest_answers,
)
from association.governance.meetings.services.vote_warnings import hash_participant_name, notify_vote_activity
from association.governance.models import Answer, Meeting, Participant, Proxy
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.core.models import AuditEntry

if TYPE_CHECKING:
    from association.people.models import Person, User


type ProxyNotice = Literal["proxy_received", "proxy_taken_back"]

#: The limit on a member's proxies, and on edits of one instruction, per channel, because each is stored.
#: Staff are exempt.
MAX_PROXY_CHANGES = 30
#: One refusal is not final: a holder may decline by mistake, or answer that they are absent and then come.
MAX_DECLINES = 2
TOO_MANY_CHANGES_MESSAGE = (
    "Vous avez modifié votre pouvoir trop souvent : contactez le réseau pour l’enregistrer."
)


@transaction.atomic
def give_proxy(
    *,
    giver: Participant,
    holder: Participant | None = None,
    instruction: str | None = None,
    via: str,
    by: Person | None = None,
    user: User | None = None,
) -> Proxy:
    """Give a member's vote to another participant of the same meeting.

    Giving it again to the same holder only updates the instruction; giving it to another ends the previous
    proxy. Before the meeting opens this also records an answer, so that a member who sent a paper proxy gets
    no reminder.

    Args:
        holder: None gives a blank proxy.
        instruction: How to vote, for the holder to read. None keeps the instruction of the active proxy.
        via: An Answer.Via.
        by: The person who gives it, or None for staff. See `notify_vote_activity()`.

    Raises:
        BusinessRuleError: The rules forbid it (`get_proxy_denial_reason()`) or the giver is present. Except
            for staff, also if the holder is not coming or has declined twice, or after too many changes.
    """
    meeting = lock_meeting(giver.meeting, MeetingAction.GIVE_PROXY)
    proxy = give_proxy_locked(meeting, giver, holder, instruction, via, user, by)
    answered = giver.answers.filter(kind=Answer.Kind.PROXY, answered_at__gte=proxy.given_at)
    if meeting.state == meeting.State.CONVENED and not answered.exists():
        Answer.objects.create(participant=giver, kind=Answer.Kind.PROXY, via=via, answered_by=user)
    return proxy


def give_proxy_locked(
    meeting: Meeting,
    giver: Participant,
    holder: Participant | None,
    instruction: str | None,
    via: str,
    user: User | None,
    by: Person | None = None,
) -> Proxy:
    """Give a proxy like `give_proxy()`, in an already locked meeting and without recording an answer.

    Raises:
        BusinessRuleError: The holder is not convened to this meeting, or as for `give_proxy()`.
    """
    if holder is not None and holder.meeting_id != meeting.pk:
        raise BusinessRuleError("Le membre choisi n’est pas convoqué à cette séance.")
    snapshot = get_attendance_snapshot(meeting)
    if giver.pk in snapshot.present:
        raise BusinessRuleError(f"{giver} est dans la salle : ce membre ne peut pas donner pouvoir.")
    _check_proxy_rules(meeting, snapshot, giver, holder)
    if giver.seat_id:
        check_seat_unchanged(giver)
        people = get_holders_and_deputies(meeting, [giver])[0].everybody
        check_single_seat(giver, people[0] if people else None)
    if holder and via != Answer.Via.STAFF:
        _check_holder_is_willing(meeting, snapshot, giver, holder)
    active = giver.given_proxies.filter(ended_at=None).first()
    if active is not None:
        if instruction is None:
            instruction = active.instruction
        holder_id = holder.pk if holder else None
        # An assigned blank proxy differs from one given by name, because it may be assigned again.
        if active.holder_id == holder_id and not active.assigned_at:
            _change_instruction(meeting, active, instruction, via, user, by)
            return active
        _end_proxies([active], Proxy.EndReason.REPLACED)
        _notify_holder(meeting, active, "proxy_taken_back")
    earlier_proxies = giver.given_proxies.filter(via=via, given_at__gte=get_rate_limit_start(giver))
    if via != Answer.Via.STAFF and earlier_proxies.count() >= MAX_PROXY_CHANGES:
        raise BusinessRuleError(TOO_MANY_CHANGES_MESSAGE)
    proxy = Proxy.objects.create(
        giver=giver,
        holder=holder,
        holder_name_hash=hash_participant_name(holder) if holder else "",
        instruction=instruction or "",
        via=via,
        recorded_by=user,
    )
    log_meeting_action(meeting, "governance.give_proxy", user, data={"proxy": proxy.pk})
    notify_vote_activity(giver, by, f"given{proxy.pk}", is_receipt=True, given=proxy)
    _notify_holder(meeting, proxy, "proxy_received")
    return proxy


def _change_instruction(
    meeting: Meeting, proxy: Proxy, instruction: str, via: str, user: User | None, by: Person | None
) -> None:
    if instruction == proxy.instruction:
        return
    by_staff = via == Answer.Via.STAFF
    if not by_staff and _count_instruction_changes(meeting, proxy, via) >= MAX_PROXY_CHANGES:
        raise BusinessRuleError(TOO_MANY_CHANGES_MESSAGE)
    proxy.instruction = instruction
    proxy.save(update_fields=["instruction"])
    entry = log_meeting_action(meeting, "governance.give_proxy", user, data={"proxy": proxy.pk, "via": via})
    # Every change by staff is notified. Changes by members are notified at most once an hour.
    when = entry.pk if by_staff else f"{timezone.now():%Y%m%d%H}"
    notify_vote_activity(proxy.giver, by, f"reworded{proxy.pk}:{when}:{via}", reworded=proxy)


@transaction.atomic
def revoke_proxy(*, giver: Participant, user: User | None = None) -> bool:
    """Revoke a member's active proxy, and return whether there was one."""
    meeting = lock_meeting(giver.meeting, MeetingAction.GIVE_PROXY)
    return end_proxy_locked(meeting, giver, Proxy.EndReason.REVOKED, user)


def end_proxy_locked(
    meeting: Meeting, giver: Participant, reason: Proxy.EndReason, user: User | None, by: Person | None = None
) -> bool:
    """End a member's active proxy, and return whether there was one. The caller must have locked the meeting.

    Args:
        by: The person who acts, or None for staff.
    """
    active = list(giver.given_proxies.filter(ended_at=None))
    if active:
        _end_proxies(active, reason)
        log_meeting_action(meeting, "governance.end_proxy", user, data={"proxy": active[0].pk, "why": reason})
        notify_vote_activity(giver, by, f"ends{timezone.now().timestamp()}", ends=active[0])
        if reason == Proxy.EndReason.REVOKED:
            _notify_holder(meeting, active[0], "proxy_taken_back")
    return bool(active)


def end_duplicate_proxy(proxy: Proxy, user: User | None) -> None:
    """End a proxy that a merge makes void. Nobody is told: its giver holds it, or the meeting is over."""
    _end_proxies([proxy], Proxy.EndReason.REPLACED)
    data = {"proxy": proxy.pk, "why": proxy.end_reason}
    log_meeting_action(proxy.giver.meeting, "governance.end_proxy", user, data=data)


def notify_of_excess_proxy(pk: int, holder_id: int, user: User | None) -> None:
    """Tell a giver that a merge has left their holder with too many proxies, so that they choose another."""
    proxy = Proxy.objects.get(pk=pk)
    holder = Participant.objects.get(pk=holder_id)
    occasion = f"excess{timezone.now().timestamp()}"
    notify_participant(proxy.giver, "proxy_refused", occasion, holder=holder, is_blank=not proxy.holder_id)


def reinstate_proxy(meeting: Meeting, giver: Participant, *, ended_since: datetime) -> None:
    """Reactivate the proxy that was ended by an arrival recorded by mistake.

    Nothing happens if the statutes no longer allow it, for example if the holder has since reached the cap.
    The caller must have locked the meeting.
    """
    proxy = (
        giver.given_proxies.filter(end_reason=Proxy.EndReason.GIVER_CAME, ended_at__gte=ended_since)
        .order_by("pk")
        .last()
    )
    if not proxy or giver.given_proxies.filter(ended_at=None).exists():
        return
    snapshot = get_attendance_snapshot(meeting)
    wanted = GivenProxy(giver.pk, proxy.holder_id)
    if not get_proxy_denial_reason(snapshot.roll, snapshot.given, wanted, meeting.rule_set.proxy_rule):
        proxy.ended_at = None
        proxy.end_reason = ""
        proxy.save(update_fields=["ended_at", "end_reason"])
        notify_vote_activity(giver, None, f"again{timezone.now().timestamp()}", given=proxy)


@transaction.atomic
def decline_proxy(*, holder: Participant, giver: Participant, user: User | None = None) -> bool:
    """Decline a received proxy and notify the giver, who may choose another holder.

    Returns:
        Whether there was an active proxy to decline.

    Raises:
        BusinessRuleError: The meeting is over.
    """
    meeting = lock_meeting(holder.meeting, MeetingAction.GIVE_PROXY)
    declined = decline_proxies_locked(meeting, holder.held_proxies.filter(giver=giver), user)
    if declined and meeting.state == meeting.State.CONVENED:
        _notify_stand_ins(meeting, declined[0], "proxy_taken_back")
    return bool(declined)


@transaction.atomic
def lapse_proxy(*, proxy: Proxy, leaver: Participant, user: User | None = None) -> None:
    """End a proxy because its giver or its holder no longer sits, and tell the other one.

    Raises:
        BusinessRuleError: The meeting is over.
    """
    meeting = lock_meeting(proxy.giver.meeting, MeetingAction.GIVE_PROXY)
    is_given = leaver == proxy.giver
    _end_proxies([proxy], Proxy.EndReason.REVOKED if is_given else Proxy.EndReason.DECLINED)
    log_meeting_action(
        meeting, "governance.end_proxy", user, data={"proxy": proxy.pk, "why": proxy.end_reason}
    )
    if is_given:
        _notify_holder(meeting, proxy, "proxy_taken_back", has_lapsed=True)
    else:
        notify_participant(proxy.giver, "proxy_refused", proxy.pk, holder=proxy.holder)


def check_can_revive(proxy: Proxy) -> None:
    """Raise BusinessRuleError if an ended proxy is outdated, or the statutes no longer allow it."""
    meeting = proxy.giver.meeting
    answers = proxy.giver.answers.valid()
    has_answered_since = proxy.ended_at and answers.filter(answered_at__gt=proxy.ended_at).exists()
    has_moved = meeting.answers_reset_at and meeting.answers_reset_at > proxy.given_at
    if meeting.state != meeting.State.CONVENED or has_moved or has_answered_since:
        raise BusinessRuleError(
            "La séance ou la réponse de ce membre a changé depuis : s’il le faut, enregistrez de nouveau "
            "son pouvoir depuis la fiche de la séance."
        )
    _check_proxy_rules(meeting, get_attendance_snapshot(meeting), proxy.giver, proxy.holder)


def decline_proxies_locked(meeting: Meeting, proxies: QuerySet[Proxy], user: User | None) -> list[Proxy]:
    """Decline the active proxies of a queryset, notify their givers, and return them.

    The caller must have locked the meeting.
    """
    active = list(
        proxies.filter(ended_at=None).select_related("giver__meeting__body", "holder__organisation")
    )
    _end_proxies(active, Proxy.EndReason.DECLINED)
    for proxy in active:
        log_meeting_action(
            meeting, "governance.end_proxy", user, data={"proxy": proxy.pk, "why": proxy.end_reason}
        )
        notified = notify_participant(proxy.giver, "proxy_refused", proxy.pk, holder=proxy.holder)
        notify_vote_activity(proxy.giver, notified, f"declined{proxy.pk}", ends=proxy)
    return active


@transaction.atomic
def assign_blank_proxies(*, meeting: Meeting, user: User | None = None) -> int:
    """Assign the blank proxies to attendees under the published rule, and return how many were assigned.

    Raises:
        BusinessRuleError: The statutes do not allow blank proxies, or none can be assigned.
    """
    meeting = lock_meeting(meeting, MeetingAction.GIVE_PROXY)
    if not meeting.rule_set.takes_blank_proxies:
        raise BusinessRuleError("Les statuts n’autorisent pas les pouvoirs en blanc.")
    snapshot = get_attendance_snapshot(meeting)
    roll = snapshot.roll
    holders = choose_blank_proxy_holders(roll, snapshot.present, snapshot.given, meeting.rule_set.proxy_rule)
    if not holders:
        raise BusinessRuleError("Aucun membre présent ne peut recevoir de pouvoir en blanc.")
    proxies = list(Proxy.objects.filter(giver__in=holders, ended_at=None))
    for proxy in proxies:
        if proxy.holder_id:
            # A new row is created, so that the minutes can say until when the previous holder had the proxy.
            _end_proxies([proxy], Proxy.EndReason.REPLACED)
            proxy.pk = None
            proxy.ended_at = None
            proxy.end_reason = ""
        proxy.holder_id = holders[proxy.giver_id]
        proxy.assigned_at = timezone.now()
        proxy.save()
    log_meeting_action(
        meeting, "governance.assign_proxies", user, data={"proxies": [proxy.pk for proxy in proxies]}
    )
    return len(proxies)


def get_possible_holders(giver: Participant) -> list[Participant]:
    """Return who may receive a member's proxy, in roll order, except those who answered ABSENT.

    Each gets a `is_attending` attribute: whether it is present or has answered that it will attend.
    """
    meeting = giver.meeting
    snapshot = get_attendance_snapshot(meeting)
    answers = get_latest_answers(meeting)
    roll = snapshot.roll
    rule = meeting.rule_set.proxy_rule
    allowed = [
        key
        for key in roll
        if answers.get(key) != Answer.Kind.ABSENT
        and get_proxy_denial_reason(roll, snapshot.given, GivenProxy(giver.pk, key), rule) is None
    ]
    participants = list(Participant.objects.filter(pk__in=allowed).with_names())
    for participant in participants:
        participant.is_attending = (
            participant.pk in snapshot.present or answers.get(participant.pk) in ATTENDING_ANSWERS
        )
    return participants


def get_holder_readers(holder: Participant) -> list[Person | str | None]:
    """Return who hears of the proxies of a member: its representative, and whoever comes in their place."""
    meeting = holder.meeting
    recipients = [*get_meeting_recipients(meeting, [holder]), *_get_announced_deputies(meeting, holder)]
    answers = get_delegate_answers(meeting).filter(participant=holder)
    addresses = [answer.delegate_email for answer in answers if not is_link_withheld(answer)]
    return [*(recipient.person for recipient in recipients), *filter(None, addresses)]


def _get_announced_deputies(meeting: Meeting, holder: Participant) -> list[Recipient]:
    return [row for row in get_expected_deputies(meeting) if row.participant == holder and row.email]


def _notify_holder(meeting: Meeting, proxy: Proxy, kind: ProxyNotice, *, has_lapsed: bool = False) -> None:
    """E-mail `get_holder_readers()` that a proxy is given or taken back, unless the meeting has opened."""
    if proxy.holder and meeting.state == meeting.State.CONVENED:
        notify_participant(proxy.holder, kind, proxy.pk, giver=proxy.giver, has_lapsed=has_lapsed)
        _notify_stand_ins(meeting, proxy, kind, has_lapsed=has_lapsed)


def _notify_stand_ins(meeting: Meeting, proxy: Proxy, kind: ProxyNotice, *, has_lapsed: bool = False) -> None:
    """E-mail the deputy or the delegate who would cast a proxy."""
    holder = cast(Participant, proxy.holder)
    answer = holder.answers.valid().order_by("pk").last()
    if answer and answer.kind == Answer.Kind.DELEGATE:
        notify_delegates(meeting, [answer], kind, occasion=proxy.pk, giver=proxy.giver)
    elif answer and answer.kind == Answer.Kind.DEPUTY:
        for deputy in _get_announced_deputies(meeting, holder):
            make_email_sender(meeting, kind, occasion=proxy.pk, giver=proxy.giver, has_lapsed=has_lapsed)(
                deputy
            )


def _count_instruction_changes(meeting: Meeting, proxy: Proxy, via: str) -> int:
    entries = AuditEntry.objects.for_instance(meeting).filter(
        timestamp__gte=get_rate_limit_start(proxy.giver)
    )
    return entries.filter(action="governance.give_proxy", data__proxy=proxy.pk, data__via=via).count()


def _check_proxy_rules(
    meeting: Meeting, snapshot: AttendanceSnapshot, giver: Participant, holder: Participant | None
) -> None:
    rules = meeting.rule_set
    if holder is None and not rules.takes_blank_proxies:
        raise BusinessRuleError(
            "Les statuts n’autorisent pas les pouvoirs en blanc : choisissez à qui donner le vôtre."
        )
    roll = snapshot.roll
    wanted = GivenProxy(giver.pk, holder.pk if holder else None)
    reason = get_proxy_denial_reason(roll, snapshot.given, wanted, rules.proxy_rule)
    if reason is None:
        return
    article = format_article_reference(rules.proxies_article)
    if reason == ProxyDenialReason.CAP:
        number = format_count(rules.proxy_cap, "pouvoir")
        raise BusinessRuleError(f"{holder} a déjà reçu {number}, le maximum permis{article}.")
    raise BusinessRuleError(f"{reason.label.removesuffix('.')}{article}.")


def _check_holder_is_willing(
    meeting: Meeting, snapshot: AttendanceSnapshot, giver: Participant, holder: Participant
) -> None:
    """Stop a member from forcing a proxy on another. Staff can still record one that both agreed to."""
    if holder.pk not in snapshot.present and get_latest_answers(meeting).get(holder.pk) == Answer.Kind.ABSENT:
        raise BusinessRuleError(f"{holder} ne vient pas à cette séance : choisissez un autre membre.")
    if giver.given_proxies.filter(holder=holder, end_reason=Proxy.EndReason.DECLINED).count() >= MAX_DECLINES:
        raise BusinessRuleError(f"{holder} a déjà refusé votre pouvoir : choisissez un autre membre.")


def _end_proxies(proxies: list[Proxy], reason: Proxy.EndReason) -> None:
    for proxy in proxies:
        proxy.ended_at = timezone.now()
        proxy.end_reason = reason
    Proxy.objects.bulk_update(proxies, ["ended_at", "end_reason"])
