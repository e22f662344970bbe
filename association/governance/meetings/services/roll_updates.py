"""What has changed in a body since a meeting was convened, and the decision to apply it to the meeting.

The roll and the rules are fixed by the convocation. Only `update_roll()` changes them afterwards.
"""

from __future__ import annotations

from copy import copy
from dataclasses import dataclass
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from association.governance.bodies.signatories import get_president
from association.governance.meetings.convocation_document import format_participant
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.attendance import record_departure
from association.governance.meetings.services.copy_readers import notify_copy_readers
from association.governance.meetings.services.delegates import get_delegate_answers, notify_delegates
from association.governance.meetings.services.email_batches import send_convocations
from association.governance.meetings.services.meeting_emails import (
    get_meeting_recipients,
    get_withdrawals,
)
from association.governance.meetings.services.meeting_state import (
    add_later_change,
    is_action_allowed,
    lock_meeting,
    log_meeting_action,
)
from association.governance.meetings.services.participants import build_participants
from association.governance.meetings.services.vote_warnings import (
    notify_of_renamed_holders,
    notify_vote_activity,
)
from association.governance.meetings.services.withdrawn_invitations import withdraw_invitations
from association.governance.models import (
    Ballot,
    Candidate,
    Meeting,
    Participant,
    Proxy,
    Resolution,
    RuleSet,
    WrittenVote,
)
from association.meetings.emails import NotificationResult
from cms.core.errors import BusinessRuleError
from cms.core.french import add_article, french_date, french_time

if TYPE_CHECKING:
    from association.people.models import User

#: A warning gives only the number of changes when there are more than this.
MAX_LISTED_CHANGES = 4
UNAPPLIED_CHANGES = (
    "quorum et les votes ont été comptés sans tenir compte des changements suivants, postérieurs à la "
    "convocation"
)


@dataclass(frozen=True)
class RollChange:
    """An entry of the roll as it is saved (`old`, None for a new one) and as it would be (`new`, unsaved)."""

    old: Participant | None
    new: Participant

    @property
    def is_addition(self) -> bool:
        return self.old is None or self.old.removed_at is not None

    @property
    def is_newcomer(self) -> bool:
        """Return whether somebody must be convened: a new member, holder or representative."""
        return self.is_addition or cast(Participant, self.old).person_id != self.new.person_id

    @property
    def changes_vote(self) -> bool:
        """Return whether the roll itself changes, rather than only the representative of an organisation."""
        return self.old is None or _get_voting_right(self.old) != _get_voting_right(self.new)

    @property
    def changes_seat(self) -> bool:
        """Return whether a member moves to another seat of the body, which does not interrupt anything."""
        return self.old is not None and self.old.seat_id != self.new.seat_id

    def __str__(self) -> str:
        new = self.new
        name = add_article(format_participant(self.new))
        votes = f"avec {new.vote_weight} voix" if new.has_vote else "sans voix délibérative"
        if new.removed_at:
            return f"{name} ne siège plus"
        if self.is_addition:
            return f"{name} siège désormais, {votes}"
        if self.changes_vote:
            college = f" (collège « {new.college} »)" if new.college else ""
            return f"{name} siège désormais {votes}{college}"
        if self.changes_seat and new.seat:
            return f"{name} change de siège ({new.seat.unnumbered_name})"
        return f"{name} change de représentant"


def get_roll_changes(meeting: Meeting, rule_set: RuleSet | None = None) -> list[RollChange]:
    """Compare the saved roll, if there is one, with the members of the day. Removals come first.

    Args:
        rule_set: The rules that give the votes of each member, if not those of the meeting.
    """
    rows = meeting.participants.filter(is_guest=False).with_names()
    saved = {_get_key(row): row for row in sorted(rows, key=lambda row: not row.removed_at)}
    if not saved:
        return []
    meeting = copy(meeting)
    meeting.rule_set = rule_set or meeting.rule_set
    expected = {_get_key(participant): participant for participant in build_participants(meeting)}
    listed = {key: row for key, row in saved.items() if not row.removed_at}
    new_seats = {new.person_id: key for key, new in expected.items() if new.seat_id and key not in listed}
    changes = []
    for old in (row for key, row in listed.items() if key not in expected):
        if old.person_id and old.person_id in new_seats:  # Who only changes seat keeps their entry.
            saved[new_seats.pop(old.person_id)] = old
        else:
            new = copy(old)
            new.removed_at = timezone.now()
            new.no_vote_reason = old.no_vote_reason or Participant.REMOVED
            changes.append(RollChange(old, new))
    changes += [RollChange(saved.get(key), new) for key, new in expected.items()]
    return [change for change in changes if change.changes_vote or change.is_newcomer or change.changes_seat]


def _get_key(participant: Participant) -> tuple[int | None, int | None]:
    """Identify an entry of the roll: a seat with its holder, or an organisation whoever represents it."""
    return participant.seat_id, participant.person_id if participant.seat_id else participant.organisation_id


def _get_voting_right(participant: Participant) -> tuple[bool, tuple[int, int | None] | None]:
    """Return whether a participant is on the roll, and its weight and college if it has a vote."""
    vote = (participant.vote_weight, participant.college_id) if participant.has_vote else None
    return participant.removed_at is None, vote


def get_new_rule_set(meeting: Meeting) -> RuleSet | None:
    """Return the rules in force on the day of a meeting, if it has others and has not opened."""
    if meeting.opened_at:
        return None
    rule_set = RuleSet.objects.filter(body=meeting.body_id).in_force(meeting.roll_day).first()
    return rule_set if rule_set and rule_set.pk != meeting.rule_set_id else None


def describe_votes_set_aside(meeting: Meeting, changes: list[RollChange]) -> str:
    """Return the French sentence that names those whose written vote the changes set aside, or ""."""
    losers = [change.old for change in changes if change.old and not change.new.has_vote]
    votes = WrittenVote.objects.counted_in(meeting).awaiting_ballot().filter(participant__in=losers)
    voter_ids = set(votes.values_list("participant", flat=True))
    names = [format_participant(loser) for loser in losers if loser.pk in voter_ids]
    scope = " pour les textes restant à voter" if meeting.opened_at else ""
    return f"Votes par écrit écartés{scope} ({len(names)}) : {' ; '.join(names)}." if names else ""


def writes_to_newcomers(meeting: Meeting) -> bool:
    """Return whether those who join the roll now are sent the convocation."""
    return bool(meeting.convened_at and not (meeting.outside_convocation or meeting.is_past_end_time))


@transaction.atomic
def update_roll(
    *, meeting: Meeting, with_rules: bool = False, user: User | None = None
) -> NotificationResult:
    """Apply `get_roll_changes()`, note them for the minutes, and update the invitations.

    Nothing is deleted: a member who no longer sits keeps its answers and written votes, which stop counting.
    Ballots that have already opened keep their electors. A consultation passes to today's president.

    Args:
        with_rules: Also switch to `get_new_rule_set()`.

    Raises:
        BusinessRuleError: Nothing has changed, the meeting is over, or the new rules do not allow its agenda,
            its mode or the written votes already cast.
    """
    meeting = lock_meeting(meeting, MeetingAction.UPDATE_ROLL)
    now = timezone.now()
    when = f"Le {french_date(now)} à {french_time(now)}"
    if rule_set := get_new_rule_set(meeting) if with_rules else None:
        _switch_rules(meeting, rule_set)
        since = french_date(rule_set.effective_on)
        add_later_change(
            meeting, f"{when}, il a été décidé d’appliquer les règles en vigueur depuis le {since}."
        )
    changes = get_roll_changes(meeting)
    if not (changes or rule_set):
        raise BusinessRuleError("La liste des convoqués est à jour.")
    if minuted := [change for change in changes if change.changes_vote]:
        scope = " pour la suite de la séance" if meeting.opened_at else ""
        sentence = f"{when}, la liste des membres a été mise à jour{scope} : {' ; '.join(map(str, minuted))}."
        add_later_change(meeting, f"{sentence} {describe_votes_set_aside(meeting, minuted)}")
    if meeting.is_consultation and (president := get_president(meeting.body)) != meeting.president:
        meeting.president = president
        meeting.save(update_fields=["president"])
        holder = f"assurée par {add_article(president.formal_name)}" if president else "vacante"
        add_later_change(meeting, f"La présidence de la consultation est désormais {holder}.")
    entry = log_meeting_action(meeting, "governance.convene_newcomers", user)
    _replace_representatives(changes)
    _release_attendants(meeting, changes, f"roll{entry.pk}")
    # Two members may swap seats, and a seat is on the roll only once: free them until each is saved below.
    moving = [change.old.pk for change in changes if change.old and change.changes_seat]
    meeting.participants.filter(pk__in=moving).update(removed_at=now)
    for change in changes:
        _apply(meeting, change, f"roll{entry.pk}", user)
    notify_of_renamed_holders(meeting)
    newcomers = [change.new for change in changes if change.is_newcomer and writes_to_newcomers(meeting)]
    withdraw_invitations(meeting)
    if not newcomers:
        return NotificationResult(meeting)
    return send_convocations(meeting, newcomers, occasion=f"roll{entry.pk}")


@transaction.atomic
def update_invitations(*, meeting: Meeting) -> None:
    """Make the calendars follow who represents each entry of the roll. The roll and its votes do not change.

    An organisation's new representative is convened, and so is somebody whose role was ended by mistake.
    Those who left get a cancellation. A new member or seat holder waits for `update_roll()`.
    """
    meeting = lock_meeting(meeting)
    withdraw_invitations(meeting)
    if meeting.state != Meeting.State.CONVENED or not writes_to_newcomers(meeting):
        return
    replacements = {change.old: change for change in get_roll_changes(meeting) if change.is_newcomer}
    withdrawals = get_withdrawals(meeting)
    to_convene = []
    for recipient in get_meeting_recipients(meeting):
        if not recipient.person or not recipient.email:
            continue
        participant = recipient.participant
        if recipient.email in withdrawals or participant in replacements:
            to_convene.append(participant)
    if not to_convene:
        return
    _replace_representatives([change for old, change in replacements.items() if old in to_convene])
    entry = log_meeting_action(meeting, "governance.convene_representatives", None)
    send_convocations(meeting, to_convene, occasion=f"roll{entry.pk}")


def update_all_invitations() -> None:
    """Run `update_invitations()` for the convened meetings that have not begun."""
    upcoming = Meeting.objects.filter(
        state=Meeting.State.CONVENED,
        is_consultation=False,
        starts_at__gt=timezone.now(),
    )
    for meeting in upcoming:
        update_invitations(meeting=meeting)


def _switch_rules(meeting: Meeting, rule_set: RuleSet) -> None:
    meeting.rule_set = rule_set
    if meeting.items.exclude(regime__in=rule_set.decision_rules.values("regime")).exists():
        raise BusinessRuleError("Ces règles ne prévoient pas toutes les parties de l’ordre du jour.")
    if not (meeting.is_consultation or meeting.mode == Meeting.Mode.ON_SITE or rule_set.remote_attendance):
        raise BusinessRuleError("Ces règles n’autorisent pas la participation à distance.")
    if not meeting.takes_written_votes and WrittenVote.objects.counted_in(meeting).exists():
        raise BusinessRuleError(
            "Des membres ont voté par correspondance, ce que ces règles n’admettent plus."
        )
    meeting.save(update_fields=["rule_set"])


def _apply(meeting: Meeting, change: RollChange, occasion: str, user: User | None) -> None:
    """Save one change, and notify the member if its vote changes: staff could otherwise suspend it unnoticed.

    If it loses its vote or changes college, those whose proxies it holds are notified too.
    """
    old = change.old
    new = change.new
    new.pk = old.pk if old else None
    new.invited_at = old.invited_at if old else None
    if change.is_newcomer and meeting.convened_at:
        new.invited_at = timezone.now()
    new.save()
    if old is None or not (old.invited_at and change.changes_vote):
        return
    if new.removed_at and meeting.opened_at:
        new.given_proxies.filter(ended_at=None).update(
            ended_at=new.removed_at, end_reason=Proxy.EndReason.REVOKED
        )
    if new.removed_at and new.presences.filter(left_at=None).exists():
        record_departure(participant=new, user=user)
    notify_vote_activity(new, None, occasion, changed_member=new)
    if not new.has_vote or old.college_id != new.college_id:
        for proxy in new.held_proxies.filter(ended_at=None):
            notify_vote_activity(proxy.giver, None, f"{occasion}:held{new.pk}", changed_member=new)


def _release_attendants(meeting: Meeting, changes: list[RollChange], occasion: str) -> None:
    """Tell the delegates and the correspondents of the members that are about to be taken off the roll."""
    removed = [change.old for change in changes if change.old and change.new.removed_at]
    if removed and meeting.state == Meeting.State.CONVENED and not meeting.is_past_end_time:
        answers = get_delegate_answers(meeting).filter(participant__in=removed)
        notify_delegates(meeting, answers, "released", occasion=occasion)
        notify_copy_readers(meeting, removed, "removed", occasion=occasion)


def _replace_representatives(changes: list[RollChange]) -> None:
    """Name the new representative of each organisation, and delete the voting code of the former one.

    The code is kept while somebody other than the successor is attending.
    """
    for change in changes:
        if change.old and change.old.person_id != change.new.person_id:
            Participant.objects.filter(pk=change.old.pk).update(person=change.new.person_id)
            if not change.old.presences.filter(left_at=None).exclude(person=change.new.person_id).exists():
                change.old.voting_codes.all().delete()


def update_representatives(meeting: Meeting) -> None:
    """Follow the organisations that have changed their representative. The roll and its votes do not change.

    The caller must have locked the meeting.
    """
    _replace_representatives(get_roll_changes(meeting))
    notify_of_renamed_holders(meeting)


def note_unapplied_changes(meeting: Meeting) -> None:
    """Note, for the minutes, the changes to the roll that the count about to be made ignores.

    Each is noted once. Those that come from an election of this very meeting are not noted.
    """
    noted = [line for line in meeting.later_changes.splitlines() if UNAPPLIED_CHANGES in line]
    winners = Candidate.objects.filter(
        elected=True, resolution__item__meeting=meeting, resolution__state=Resolution.State.PROCLAIMED
    )
    changes = []
    for change in get_roll_changes(meeting):
        if not change.changes_vote or any(str(change) in line for line in noted):
            continue
        if change.new.seat_id:
            same_person_or_seat = Q(person=change.new.person_id) | Q(resolution__seats=change.new.seat_id)
            if winners.filter(same_person_or_seat).exists():
                continue
        changes.append(str(change))
    if changes:
        has_voted = meeting.current_item and Ballot.objects.filter(resolution__item__meeting=meeting).exists()
        start = f"À partir du point « {meeting.current_item} », le" if has_voted else "Le"
        add_later_change(meeting, f"{start} {UNAPPLIED_CHANGES} : {' ; '.join(changes)}.")


def describe_pending_changes(meeting: Meeting) -> str:
    """Return the French warning that the roll or the rules of a meeting are out of date, or ""."""
    if not is_action_allowed(meeting, MeetingAction.UPDATE_ROLL) or not (
        meeting.convened_at or meeting.is_second_call
    ):
        return ""
    changes = list(map(str, get_roll_changes(meeting)))
    if len(changes) > MAX_LISTED_CHANGES:
        changes = [f"{len(changes)} changements parmi les membres"]
    if get_new_rule_set(meeting):
        changes.append("d’autres règles sont en vigueur")
    if not changes:
        return ""
    return (
        f"Depuis la convocation : {' ; '.join(changes)}. Le quorum et les votes n’en tiennent compte que "
        "si vous choisissez « Mettre la liste à jour »."
    )
