"""What the events of life do to a seat. An office that depends on a board seat is not asked about twice."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING, Any

from django.db.models import QuerySet

from association.governance.bodies.services.mandates import (
    describe_office_ends,
    get_board_mandate,
    get_dependent_offices,
    mandates,
    update_coming_rolls,
    validate_seat_college,
)
from association.governance.bodies.services.seat_notifications import MAX_START_NOTICE_DELAY
from association.governance.models import Mandate, Meeting, Seat
from association.governance.prefecture.changes import get_declaration_of, get_officer_mandates, is_association
from association.involvements.events import DEPARTURES, MOVES, Change, EventKind, Outcome, Undoing
from association.involvements.outcomes import Follow, Keep, TermOutcome, check_successor
from cms.core.dated import ends_after_q, today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person

CHANGE_MANDATES = "governance.change_mandate"
EndReason = Mandate.EndReason
#: A seat with one of these origins goes with a post rather than with a person.
POST_ORIGINS = (Mandate.Origin.EX_OFFICIO, Mandate.Origin.DESIGNATION)


def is_called_into_question(change: Change, organisation_id: int | None, college_id: int | None) -> bool:
    """Return whether a change reaches somebody who sits, or stands, for an organisation in a college."""
    if change.kind in MOVES:
        return organisation_id in change.left_ids
    if change.kind == EventKind.COLLEGE:
        return college_id not in (None, change.details["college"])
    if change.kind == EventKind.LEAVING:
        return college_id is not None
    if change.kind == EventKind.ABSORPTION:
        return bool(organisation_id == change.record.pk)
    return True


def get_new_member(change: Change) -> Organisation | None:
    """Return the legal entity of the new employer, or the organisation that absorbs."""
    organisation = change.new_organisation
    return organisation and (organisation.parent or organisation)


def can_move(seat: Seat, change: Change, on: date) -> bool:
    """Return whether a seat can be held for the new organisation, or for none if there is none."""
    return not get_refusal(validate_seat_college, seat, get_new_member(change), on)


def _is_concerned(row: Mandate, change: Change) -> bool:
    return is_called_into_question(change, row.represented_id, row.seat.college_id)


def _follows_board(row: Mandate, change: Change) -> bool:
    """Return whether an office needs no answer, because a board seat gives its end or its organisation."""
    seat = get_board_mandate(row, change.on)
    if seat is None or not seat.is_active(max(today(), seat.start_on)):
        return False
    return change.kind not in DEPARTURES or _needs_board_seat(row)


def _needs_board_seat(row: Mandate) -> bool:
    return Mandate.objects.following_board().filter(pk=row.pk).exists()


def _get_day(row: Mandate, change: Change) -> date:
    return max(row.start_on, change.on)


class FollowBoardSeat(Follow):
    def __init__(self) -> None:
        super().__init__("Suit son siège au conseil d’administration")

    def is_possible(self, row: Mandate, change: Change) -> bool:
        if not _follows_board(row, change):
            return False
        seat: Any = get_board_mandate(row, change.on)
        return is_called_into_question(change, seat.organisation_id, seat.seat.college_id)

    def get_label(self, row: Mandate, change: Change) -> str:
        return self.label if _needs_board_seat(row) else "Continue, même sans siège au conseil"


class SeatOutcome(TermOutcome):
    """The base class of the outcomes that change a mandate, with the offices that depend on it."""

    terms = mandates

    def __init__(self, permission: str = CHANGE_MANDATES) -> None:
        self.permission = permission

    def is_possible(self, row: Mandate, change: Change) -> bool:
        return _is_concerned(row, change) and not _follows_board(row, change)


class MoveSeat(SeatOutcome):
    """The person keeps the seat for the new organisation. It waits for the day, and so blocks nothing."""

    code = "move"
    label = "Garde son siège"
    is_dated = False

    def is_possible(self, row: Mandate, change: Change) -> bool:
        leaves_post = change.kind in MOVES and row.origin == Mandate.Origin.EX_OFFICIO
        if leaves_post or get_board_mandate(row, change.on) or get_new_member(change) == row.represented:
            return False
        return _is_concerned(row, change) and can_move(row.seat, change, _get_day(row, change))

    def get_label(self, row: Mandate, change: Change) -> str:
        member = get_new_member(change)
        return f"{self.label}, pour « {member} »" if member else f"{self.label}, à titre personnel"

    def get_details(self, row: Mandate, change: Change) -> list[str]:
        offices = [office.seat.unnumbered_name for office in get_dependent_offices(row, change.on)]
        return [
            "Le même mandat continue : rien n’est à ratifier ni à déclarer.",
            *(f"Sa fonction continue aussi ({office})." for office in offices),
        ]

    def apply(self, row: Mandate, change: Change, user: Any) -> None:
        mandates.move(row=row, organisation=get_new_member(change), on=change.on, user=user)

    def undo(self, undoing: Undoing) -> None:
        """Restore the mandate. A roll that has been used since stays as it was on the day of its meeting."""
        super().undo(undoing)
        update_coming_rolls(undoing.row.person)

    def check_undo(self, undoing: Undoing) -> None:
        if undoing.row is None:
            raise BusinessRuleError("Ce mandat n’existe plus : saisissez-le de nouveau sur son siège.")


class EndSeat(SeatOutcome):
    code = "end"
    label = "Quitte son siège"

    def get_details(self, row: Mandate, change: Change) -> list[str]:
        is_holder = row.kind == Mandate.Kind.HOLDER
        return [*(["Le siège devient vacant."] if is_holder else []), *self.describe_sequels(row, change)]

    def describe_sequels(self, row: Mandate, change: Change) -> list[str]:
        sentences = describe_office_ends(row, change.on)
        if get_officer_mandates().filter(pk=row.pk).exists() and is_association():
            sentences.append("Ce changement de dirigeants sera à déclarer en préfecture.")
        meetings = Meeting.objects.filter(
            state=Meeting.State.CONVENED,
            participants__seat=row.seat_id,
            participants__removed_at=None,
            ends_at__date__gte=change.on,
        )
        return sentences + [
            f"La séance du {french_date(meeting.day)} est déjà convoquée : sur sa fiche, choisissez "
            "« Mettre la liste à jour »."
            for meeting in meetings
        ]

    def get_told(self, row: Mandate, change: Change) -> list[Person]:
        return [] if change.kind in DEPARTURES else _get_people_on_seat(row, change)

    def get_watched_rows(self, row: Mandate, change: Change) -> list[QuerySet]:
        offices = Mandate.objects.following_board().filter(person=row.person_id)
        return [*super().get_watched_rows(row, change), offices]

    def apply(self, row: Mandate, change: Change, user: Any) -> list[str]:
        """Return the keys under which a declaration to the préfecture would cover what was done."""
        if change.kind in DEPARTURES:
            return self.end(row, change, user)
        with mandates.notify_changes(row.seat):
            return self.end(row, change, user)

    def end(self, row: Mandate, change: Change, user: Any) -> list[str]:
        keys = [f"end:{mandate.pk}" for mandate in (row, *get_dependent_offices(row, change.on))]
        if change.kind in MOVES and row.start_on < change.on:
            mandates.end(row=row, on=change.on, reason=EndReason.LEFT, user=user)
        else:
            mandates.end_all(pk=row.pk, on=change.on, user=user)
        return keys

    def check_undo(self, undoing: Undoing) -> None:
        keys = undoing.result or ([f"end:{undoing.row.pk}"] if undoing.row else [])
        if declaration := get_declaration_of(keys):
            raise BusinessRuleError(
                f"Ce changement a été déclaré en préfecture le {french_date(declaration.declared_on)}. "
                "Sur le mandat, choisissez « Corriger » et effacez sa date de fin, une fois le siège "
                "libre : « Déclarer un changement » proposera la rectification. Si la "
                "déclaration n’est pas partie, supprimez-la, puis annulez de nouveau."
            )


class PassSeat(EndSeat):
    """The successor finishes the term, for the organisation that had the seat."""

    code = "pass"
    label = "Le siège passe à quelqu’un d’autre"
    needs_successor = True
    is_dated = False

    def is_possible(self, row: Mandate, change: Change) -> bool:
        return super().is_possible(row, change) and self.suits(row)

    def suits(self, row: Mandate) -> bool:
        return row.origin not in POST_ORIGINS

    def get_origin(self, row: Mandate) -> str:
        is_co_opted = row.kind == Mandate.Kind.HOLDER and row.origin not in POST_ORIGINS
        return Mandate.Origin.CO_OPTION if is_co_opted else row.origin

    def get_details(self, row: Mandate, change: Change) -> list[str]:
        sentences = ["La personne nommée achève le mandat."]
        if self.get_origin(row) == Mandate.Origin.CO_OPTION:
            sentences.append("C’est une cooptation, que la prochaine assemblée sera invitée à ratifier.")
        return sentences + self.describe_sequels(row, change)

    def get_told(self, row: Mandate, change: Change) -> list[Person]:
        people = _get_people_on_seat(row, change)
        is_recent = _get_day(row, change) >= today() - MAX_START_NOTICE_DELAY
        return [*people, change.successor] if change.successor and is_recent else people

    def apply(self, row: Mandate, change: Change, user: Any) -> list[str]:
        check_successor(change)
        start_on = _get_day(row, change)
        with mandates.notify_changes(row.seat):
            keys = self.end(row, change, user)
            # A deputy who becomes the holder leaves their former place.
            mandates.end_all(seat=row.seat, person=change.successor, on=start_on, user=user)
            mandate = mandates.designate(
                seat=row.seat,
                kind=row.kind,
                person=change.successor,
                organisation=row.represented,
                start_on=start_on,
                end_on=row.end_on,
                renewal_year=row.renewal_year and max(row.renewal_year, start_on.year),
                origin=self.get_origin(row),
                user=user,
            )
        return [*keys, f"start:{mandate.pk}"]


class PassSeatWithPost(PassSeat):
    """A seat that is held by right or by designation usually passes to whoever takes over the post."""

    code = "pass_with_post"

    def suits(self, row: Mandate) -> bool:
        return not super().suits(row)


class KeepSeat(Keep):
    label = "Garde son siège tel quel"
    permission = CHANGE_MANDATES

    def is_possible(self, row: Mandate, change: Change) -> bool:
        return _is_concerned(row, change) and not _follows_board(row, change)


def _get_people_on_seat(row: Mandate, change: Change) -> list[Person]:
    """Return those who hear of a change on a seat. Somebody who has died or retired does not."""
    rows = row.seat.mandates.filter(ends_after_q(today())).select_related("person")
    people = dict.fromkeys(mandate.person for mandate in rows)
    return [person for person in people if change.kind not in DEPARTURES or person != row.person]


SEAT_OUTCOMES: dict[EventKind, Sequence[Outcome]] = {
    **dict.fromkeys(
        MOVES, (FollowBoardSeat(), PassSeatWithPost(), MoveSeat(), EndSeat(), PassSeat(), KeepSeat())
    ),
    **dict.fromkeys(DEPARTURES, (FollowBoardSeat(), EndSeat(permission=""), PassSeatWithPost(), PassSeat())),
    EventKind.COLLEGE: (FollowBoardSeat(), EndSeat(), KeepSeat()),
    EventKind.LEAVING: (FollowBoardSeat(), EndSeat(permission="")),
    EventKind.ABSORPTION: (FollowBoardSeat(), MoveSeat(), EndSeat()),
}
