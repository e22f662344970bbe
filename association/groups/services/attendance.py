"""The service that records who attended a group meeting."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import TYPE_CHECKING

from django.db import transaction

from association.groups.models import GroupMeeting, Invitee
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services import recipients
from association.groups.services.meetings import check_action_allowed
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import Person, User


Presence = Invitee.Presence


@transaction.atomic
def take_attendance(
    *,
    meeting: GroupMeeting,
    presences: Mapping[int, str],
    added: Collection[tuple[Person, str]] = (),
    user: User | None = None,
) -> GroupMeeting:
    """Record or correct the attendance at a meeting, and mark the meeting as held.

    An invitee whose presence is left unknown is excused if they answered no, and absent otherwise. Published
    minutes are marked as outdated.

    Args:
        presences: Maps Invitee ids to an Invitee.Presence, or to "" if unknown.
        added: The (person, presence) of people who were not on the list.

    Raises:
        BusinessRuleError: The meeting has not started or is cancelled, an id is not one of its invitees, a
            presence is invalid, or nobody is present.
    """
    meeting = lock_record(meeting)
    check_action_allowed(meeting, GroupMeetingAction.ATTENDANCE)
    rows: dict[int | str, Invitee] = {row.pk: row for row in meeting.invitees.all()}
    _validate_presences(rows, presences, added)
    before = {row.pk: row.presence for row in rows.values()}
    for pk, presence in presences.items():
        rows[pk].presence = presence or rows[pk].presence
    _add_attendees(meeting, rows, added)
    everybody = list(rows.values())
    if not any(row.presence in Presence.present() for row in everybody):
        raise BusinessRuleError("Aucune présence n’est cochée : si la réunion n’a pas eu lieu, annulez-la.")
    for row in everybody:
        row.presence = row.presence or _get_default_presence(row)
    Invitee.objects.bulk_update([row for row in everybody if row.pk], ["presence"])
    Invitee.objects.bulk_create([row for row in everybody if not row.pk])
    meeting.state = GroupMeeting.State.HELD
    mark_minutes_outdated(meeting)
    meeting.save(update_fields=["state", "has_outdated_minutes", "updated_at"])
    changed = [row.pk for row in everybody if before.get(row.pk) != row.presence]
    audit.record(
        meeting, "groups.attendance", user=user, data={"group": meeting.group_id, "invitees": changed}
    )
    return meeting


def mark_minutes_outdated(meeting: GroupMeeting) -> None:
    """Mark generated minutes as outdated if they are published. The caller must save the meeting."""
    meeting.has_outdated_minutes = meeting.minutes_version > 0 and not meeting.has_uploaded_minutes


def _validate_presences(
    rows: Mapping[int | str, Invitee], presences: Mapping[int, str], added: Iterable[tuple[Person, str]]
) -> None:
    if set(presences) - set(rows):
        raise BusinessRuleError("La liste des invités a changé : rechargez la page.")
    known = {"", *Presence.values}
    if not known.issuperset([*presences.values(), *(presence for _, presence in added)]):
        raise BusinessRuleError("Choisissez l’une des présences proposées.")


def _add_attendees(
    meeting: GroupMeeting, rows: dict[int | str, Invitee], added: Iterable[tuple[Person, str]]
) -> None:
    """Add unsaved invitees to `rows`, under temporary keys. A person already listed is updated instead."""
    listed = {row.person_id: row for row in rows.values()}
    for person, presence in added:
        if person.pk in listed:
            listed[person.pk].presence = presence or listed[person.pk].presence
            continue
        row = recipients.build_invitee(meeting, person)
        row.presence = presence
        rows[f"added {person.pk}"] = row
        listed[person.pk] = row


def _get_default_presence(row: Invitee) -> str:
    return Presence.EXCUSED if row.answer == Invitee.Answer.NO else Presence.ABSENT
