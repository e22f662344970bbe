"""What an event of life does to the entries of the directories, and to those who maintain them."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING, Any

from django.db.models import Q, QuerySet

from association.involvements.events import DEPARTURES, MOVES, Change, Outcome, Undoing
from association.involvements.outcomes import EmptyField, FieldOutcome, Keep, PassField, check_successor
from care.boards.services.following import unfollow_board
from care.entries.services import periods
from care.entries.services.changes import get_requested_values, propose, remove_coordinator
from care.facilities.centres import is_centre
from care.models import AssociatedSite, CentreAttachment, DirectoryContact, Entry, TumorBoard
from cms.core.dated import ends_after_q, has_ended
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import Person, User


def _leaves(change: Change, organisation_ids: Collection[int]) -> bool:
    """Return whether a person stops working for all these organisations.

    The staff of a 3C are often on the payroll of one of its facilities, so leaving that one counts too.
    """
    if change.kind in DEPARTURES:
        return True
    attachments = CentreAttachment.objects.active().filter(centre__in=organisation_ids)
    if change.left_ids.isdisjoint({*organisation_ids, *attachments.values_list("facility", flat=True)}):
        return False
    employer = change.new_organisation
    if employer and not {employer.pk, employer.parent_id}.isdisjoint(organisation_ids):
        return False
    posts = change.record.affiliations.filter(ends_after_q(change.on)).exclude(
        organisation__in=change.left_ids
    )
    is_there = Q(organisation__in=organisation_ids) | Q(organisation__parent__in=organisation_ids)
    return not posts.filter(is_there).exists()


def _leaves_board(board: TumorBoard, change: Change) -> bool:
    co_organiser_ids = board.co_organisers.values_list("pk", flat=True)
    return _leaves(change, {*board.managing_organisation_ids, *co_organiser_ids})


class EntryOutcome(Outcome):
    """The base class of the outcomes that go through the workflow of changes to an entry."""

    unwatched = ("changed_on",)

    def get_watched_rows(self, row: Any, change: Change) -> list[QuerySet]:
        watched = [type(row)._base_manager.filter(pk=row.pk), row.changes.all()]
        if isinstance(row, TumorBoard):
            co_organisers = TumorBoard.co_organisers.through.objects.filter(tumorboard=row)
            watched += [co_organisers, row.former_values.all(), row.sessions.all()]
        return watched


class CoordinationOutcome(EntryOutcome, FieldOutcome):
    def is_possible(self, row: TumorBoard, change: Change) -> bool:
        return _leaves_board(row, change)

    def write(self, row: TumorBoard, value: Any, user: User | None) -> None:
        remove_coordinator(board=row, user=user)
        if value:
            propose(entry=row, values={"coordinator": value.pk}, checked=True, user=user)


class VacateCoordination(CoordinationOutcome, EmptyField):
    def get_details(self, row: TumorBoard, change: Change) -> list[str]:
        return ["La RCP n’aura plus de médecin coordonnateur. L’accès à sa fiche dans Mon espace prend fin."]


class PassCoordination(CoordinationOutcome, PassField):
    pass


class KeepCoordination(Keep):
    permission = "care.change_tumorboard"

    def is_possible(self, row: TumorBoard, change: Change) -> bool:
        return _leaves_board(row, change)


class Unfollow(Outcome[TumorBoard]):
    code = "end"
    label = "Quitte son agenda"

    def get_watched_rows(self, row: TumorBoard, change: Change) -> list[QuerySet]:
        return [TumorBoard.followers.through.objects.filter(tumorboard=row, person=change.record)]

    def apply(self, row: TumorBoard, change: Change, user: User | None) -> None:
        unfollow_board(board=row, person=change.record)


def _get_values_after_absorption(entry: Entry, change: Change) -> dict[str, object]:
    """Return the serialized values that name the absorber in place of the absorbed organisation."""
    absorbed_id = change.record.pk
    absorber = change.new_organisation
    requested: dict[str, Any] = get_requested_values(entry)
    values: dict[str, object] = {
        name: absorber.pk for name in ("organisation", "partner") if requested.get(name) == absorbed_id
    }
    if requested.get("centre") == absorbed_id:
        values["centre"] = absorber.pk if is_centre(absorber) else None
    if "co_organisers" in requested:
        organiser_id = values.get("organisation", requested["organisation"])
        shared = {absorber.pk if key == absorbed_id else key for key in requested["co_organisers"]}
        if absorbed_id in requested["co_organisers"] or ("organisation" in values and absorber.pk in shared):
            values["co_organisers"] = sorted(shared - {organiser_id})
    return values


def _is_own_entry(entry: Entry, change: Change) -> bool:
    """Return whether the entry closes with the absorbed organisation. Those of its sites follow them."""
    return change.record in entry.facilities


class AbsorbedEntryOutcome(EntryOutcome):
    def __init__(self, permission: str) -> None:
        self.permission = permission

    def check_undo(self, undoing: Undoing) -> None:
        requests = undoing.row.changes.filter(pk__in=undoing.result) if undoing.row else ()
        if any(request.state not in request.UNSENT_STATES for request in requests):
            raise BusinessRuleError(
                f"La modification de « {undoing.row.title} » a été soumise à l’autorité : modifiez de "
                "nouveau sa fiche."
            )

    def get_values(self, row: Entry, change: Change) -> dict[str, object]:
        raise NotImplementedError

    def apply(self, row: Entry, change: Change, user: User | None) -> list[int]:
        """Request the values, and return the keys of the requests that await the authority."""
        values = self.get_values(row, change)
        entry = propose(entry=row, values=values, checked=True, user=user)
        unsent = entry.changes.filter(field__in=values, state__in=entry.changes.model.UNSENT_STATES)
        return list(unsent.values_list("pk", flat=True))


class TransferEntry(AbsorbedEntryOutcome):
    code = "transfer"
    label = "Passe à l’organisation qui l’absorbe"

    def get_values(self, row: Entry, change: Change) -> dict[str, object]:
        return _get_values_after_absorption(row, change)

    def is_possible(self, row: Entry, change: Change) -> bool:
        is_own_partner = isinstance(row, AssociatedSite) and change.new_organisation in row.facilities
        return not is_own_partner and bool(self.get_values(row, change))

    def get_details(self, row: Entry, change: Change) -> list[str]:
        if row.validated_on is None or self.get_values(row, change).keys().isdisjoint(row.SUPPLY_FIELDS):
            return []
        details = ["Le changement rejoint le prochain lot soumis à l’autorité, et vaut dès sa validation."]
        if change.details.get("close") and _is_own_entry(row, change):
            details.append("D’ici là, la fiche est fermée avec l’établissement.")
        return details


class CloseEntry(AbsorbedEntryOutcome):
    code = "end"
    label = "Ferme à cette date"

    def get_values(self, row: Entry, change: Change) -> dict[str, object]:
        return {"closed_on": change.on.isoformat()}

    def is_possible(self, row: Entry, change: Change) -> bool:
        return _is_own_entry(row, change)

    def get_details(self, row: Entry, change: Change) -> list[str]:
        return ["La fermeture est annoncée sur le site, et soumise à l’autorité."] if row.validated_on else []


class KeepEntry(Keep):
    label = "Reste à son nom"

    def is_possible(self, row: Entry, change: Change) -> bool:
        return _is_own_entry(row, change) and not change.details.get("close")


def _is_contact_affected(contact: DirectoryContact, change: Change) -> bool:
    if change.kind in MOVES | DEPARTURES:
        return _leaves(change, [contact.organisation_id])
    return bool(contact.organisation_id == change.record.pk)


class EndContact(Outcome[DirectoryContact]):
    code = "end"
    label = "Prend fin, avec son accès aux RCP"
    is_dated = True

    def is_possible(self, row: DirectoryContact, change: Change) -> bool:
        return _is_contact_affected(row, change)

    def get_details(self, row: DirectoryContact, change: Change) -> list[str]:
        others = row.organisation.directory_contacts.filter(ends_after_q(change.on)).exclude(pk=row.pk)
        if change.kind in MOVES | DEPARTURES and not others.exists():
            return [
                f"« {row.organisation} » n’aura plus de secrétaire : son représentant recevra les rappels."
            ]
        return []

    def apply(self, row: DirectoryContact, change: Change, user: User | None) -> None:
        periods.end_period(row=row, on=change.on, user=user)


class ReplaceContact(EndContact):
    """The access ends, and another begins on the same day."""

    permission = "care.add_directorycontact"

    def get_new_parties(self, row: DirectoryContact, change: Change) -> dict[str, Any]:
        raise NotImplementedError

    def get_details(self, row: DirectoryContact, change: Change) -> list[str]:
        return []

    def get_new_contact(self, row: DirectoryContact, change: Change) -> DirectoryContact | None:
        """Return the unsaved access, or None if its holder is unknown or has it already."""
        parties = self.get_new_parties(row, change)
        same = DirectoryContact.objects.filter(ends_after_q(change.on), **parties)
        if parties["person"] is None or same.exists():
            return None
        return DirectoryContact(start_on=max(row.start_on, change.on), end_on=row.end_on, **parties)

    def get_told(self, row: DirectoryContact, change: Change) -> list[Person]:
        contact = self.get_new_contact(row, change)
        return [contact.person] if contact and not has_ended(contact) else []

    def get_watched_rows(self, row: DirectoryContact, change: Change) -> list[QuerySet]:
        return [DirectoryContact.objects.filter(Q(pk=row.pk) | Q(**self.get_new_parties(row, change)))]

    def apply(self, row: DirectoryContact, change: Change, user: User | None) -> None:
        contact = self.get_new_contact(row, change)
        super().apply(row, change, user)
        if contact:
            periods.add_contact(contact=contact, user=user)


class PassContact(ReplaceContact):
    code = "pass"
    label = "Passe à quelqu’un d’autre"
    needs_successor = True

    def get_new_parties(self, row: DirectoryContact, change: Change) -> dict[str, Any]:
        return {"person": change.successor, "organisation": row.organisation}

    def apply(self, row: DirectoryContact, change: Change, user: User | None) -> None:
        check_successor(change)
        super().apply(row, change, user)


class TransferContact(ReplaceContact):
    code = "transfer"
    label = "Continue pour l’organisation qui l’absorbe"

    def is_possible(self, row: DirectoryContact, change: Change) -> bool:
        return not row.person.has_departed() and super().is_possible(row, change)

    def get_new_parties(self, row: DirectoryContact, change: Change) -> dict[str, Any]:
        return {"person": row.person, "organisation": change.new_organisation}

    def get_details(self, row: DirectoryContact, change: Change) -> list[str]:
        return [f"Cet accès ouvre toutes les RCP de « {change.new_organisation} »."]


class KeepContact(Keep):
    permission = "care.change_directorycontact"

    def is_possible(self, row: DirectoryContact, change: Change) -> bool:
        return _is_contact_affected(row, change)
