"""What the events of life do to coming meetings: rolls, guests, proxies and signatures."""

from __future__ import annotations

from typing import Any

from django.db.models import QuerySet

from association.correspondence.requests.outcomes import WithdrawRequest
from association.governance.meetings.services import convocation, proxies
from association.governance.meetings.services.email_batches import send_convocations
from association.governance.meetings.services.meeting_emails import get_meeting_recipients
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.roll_updates import writes_to_newcomers
from association.governance.meetings.services.withdrawn_invitations import get_open_invitations
from association.governance.models import Answer, Approval, Meeting, Participant, Proxy
from association.involvements.events import DEPARTURES, MOVES, Change, EventKind, Outcome, Undoing
from association.involvements.outcomes import Follow, Keep
from association.meetings.emails import get_calendar_event
from cms.core.errors import BusinessRuleError
from cms.mail.invitations import is_up_to_date

CHANGE_MEETINGS = "governance.change_meeting"


class FollowRoll(Follow):
    """The roll was fixed by the convocation: only the meeting's own action changes its votes."""

    def __init__(self) -> None:
        super().__init__("La liste des convoqués est à vérifier")

    def is_possible(self, row: Participant, change: Change) -> bool:
        if row.is_guest:
            return False
        return change.kind not in MOVES or row.organisation_id in change.left_ids

    def _follows_by_itself(self, row: Participant, change: Change) -> bool:
        return row.seat_id is None and change.kind in MOVES | DEPARTURES

    def get_label(self, row: Participant, change: Change) -> str:
        if self._follows_by_itself(row, change):
            return "Suit la représentation du membre"
        return "Suit son siège" if row.seat_id else self.label

    def get_details(self, row: Participant, change: Change) -> list[str]:
        if not self._follows_by_itself(row, change):
            return [
                "Si les membres ou les voix changent, la fiche de la séance le signale : choisissez-y "
                "« Mettre la liste à jour ». Le quorum et les votes n’en tiennent compte qu’ensuite."
            ]
        if row.meeting.is_consultation:
            return ["Pour consulter un nouveau représentant, choisissez « Mettre la liste à jour »."]
        return ["Un nouveau représentant reçoit la convocation dans le quart d’heure."]


def _is_guest_concerned(row: Participant, change: Change) -> bool:
    if change.kind == EventKind.ABSORPTION:
        return row.is_guest and row.organisation_id == change.record.pk
    return row.is_guest and (change.kind in DEPARTURES or row.organisation_id in change.left_ids)


class MoveGuest(Outcome[Participant]):
    code = "move"
    label = "Garde son invitation"

    def is_possible(self, row: Participant, change: Change) -> bool:
        return _is_guest_concerned(row, change)

    def get_label(self, row: Participant, change: Change) -> str:
        organisation = change.new_organisation
        return (
            f"{self.label}, pour « {organisation} »" if organisation else f"{self.label}, à titre personnel"
        )

    def apply(self, row: Participant, change: Change, user: Any) -> None:
        convocation.change_guest_organisation(guest=row, organisation=change.new_organisation, user=user)

    def check_undo(self, undoing: Undoing) -> None:
        if undoing.row and undoing.row.meeting.opened_at:
            raise BusinessRuleError("La séance a eu lieu : signalez l’erreur dans son procès-verbal.")


class RemoveGuest(Outcome[Participant]):
    code = "end"
    label = "Son invitation est retirée"

    def __init__(self, permission: str = "") -> None:
        self.permission = permission

    def is_possible(self, row: Participant, change: Change) -> bool:
        return _is_guest_concerned(row, change) and not row.presences.exists()

    def get_told(self, row: Participant, change: Change) -> list[Any]:
        if change.kind == EventKind.DEATH or row.person is None:
            return []
        return [request.address for request in get_open_invitations(row.meeting, row.person)]

    def get_watched_rows(self, row: Participant, change: Change) -> list[QuerySet]:
        return [*super().get_watched_rows(row, change), Answer.objects.filter(participant=row.pk)]

    def apply(self, row: Participant, change: Change, user: Any) -> dict[str, int]:
        convocation.remove_guest(guest=row, notify=change.kind != EventKind.DEATH, user=user)
        return {"meeting": row.meeting_id}

    def check_undo(self, undoing: Undoing) -> None:
        states = (Meeting.State.DRAFT, Meeting.State.CONVENED)
        if not Meeting.objects.filter(pk=undoing.result["meeting"], state__in=states).exists():
            raise BusinessRuleError(
                "Cette séance a eu lieu ou est annulée : invitez la personne à la prochaine."
            )

    def undo(self, undoing: Undoing) -> None:
        """Restore the guest, and convene them if their calendar no longer has the meeting as it is."""
        meeting = lock_meeting(Meeting.objects.get(pk=undoing.result["meeting"]))
        guest = next((row for row in undoing.restore_rows() if isinstance(row, Participant)), None)
        if guest is None or guest.person is None:
            return
        entry = log_meeting_action(
            meeting, "governance.invite_guest", undoing.user, data={"participant": guest.pk}
        )
        if meeting.convened_at and not guest.invited_at:
            guest.invited_at = entry.timestamp
            guest.save(update_fields=["invited_at"])
        event = get_calendar_event(meeting)
        address = guest.person.preferred_email
        if address and writes_to_newcomers(meeting) and not is_up_to_date(event, address):
            send_convocations(meeting, [guest], occasion=f"back{entry.pk}")


class LapseProxy(Outcome[Proxy]):
    """A proxy ends with the seat or the membership of either party, but not with a representative."""

    code = "end"
    label = "Le pouvoir prend fin"
    #: The other party is written to while the seats are still what they were.
    stage = 30

    def get_leaver(self, row: Proxy, change: Change) -> Participant | None:
        for party in filter(None, (row.giver, row.holder)):
            if change.kind in DEPARTURES:
                if party.seat_id and party.person_id == change.record.pk:
                    return party
            elif not party.seat_id and party.organisation_id == change.record.pk:
                return party
        return None

    def is_possible(self, row: Proxy, change: Change) -> bool:
        return self.get_leaver(row, change) is not None

    def get_told(self, row: Proxy, change: Change) -> list[Any]:
        if self.get_leaver(row, change) == row.giver:
            return proxies.get_holder_readers(row.holder) if row.holder else []
        return [recipient.person for recipient in get_meeting_recipients(row.giver.meeting, [row.giver])]

    def apply(self, row: Proxy, change: Change, user: Any) -> None:
        if leaver := self.get_leaver(row, change):
            proxies.lapse_proxy(proxy=row, leaver=leaver, user=user)

    def check_undo(self, undoing: Undoing) -> None:
        if undoing.row:
            proxies.check_can_revive(undoing.row)


class WithdrawApproval(WithdrawRequest):
    label = "La demande est retirée"

    def is_possible(self, row: Any, change: Change) -> bool:
        return change.kind == EventKind.DEATH or not row.is_signature

    def get_details(self, row: Any, change: Change) -> list[str]:
        if row.is_signature:
            return ["Faites signer le procès-verbal sur papier, puis joignez l’exemplaire signé."]
        return ["Soumettez l’ordre du jour à la nouvelle présidence, ou convoquez sans attendre."]


class KeepSignature(Keep):
    label = "Sa signature reste attendue"

    def is_possible(self, row: Approval, change: Change) -> bool:
        return row.is_signature

    def get_details(self, row: Approval, change: Change) -> list[str]:
        return ["À défaut de signature en ligne, joignez l’exemplaire signé sur papier."]
