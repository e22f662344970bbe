"""What the events of a person do to the addresses that a board keeps for its participants."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from django.db.models import Q, QuerySet

from association.involvements.events import DEPARTURES, Change, EventKind, Outcome, Undoing
from association.life_events.registry import add_action
from association.organisations.outcomes import is_former_address
from association.people.addresses.sign_in import is_shared
from association.people.models import Person
from care.models import TumorBoard
from cms.core.errors import BusinessRuleError


class ParticipantListOutcome(Outcome[Person]):
    """The list is free text, so no row leads from the person to it. A shared mailbox stays on it."""

    def get_addresses(self, person: Person, change: Change) -> list[str]:
        raise NotImplementedError

    def get_replacements(self, change: Change) -> list[str]:
        return []

    def find_lists(self, person: Person, change: Change) -> dict[int, str]:
        """Return the new list of each board that has one of the addresses."""
        addresses = self.get_addresses(person, change)
        has_one = Q(pk__in=[])
        for address in addresses:
            has_one |= Q(participant_emails__icontains=address)
        lists = {}
        for pk, text in TumorBoard.objects.filter(has_one).values_list("pk", "participant_emails"):
            emails = []
            for email in text.split():
                is_own = email.lower() in addresses and not is_shared(email.lower(), person)
                emails += self.get_replacements(change) if is_own else [email]
            if emails != text.split():
                lists[pk] = "\n".join(dict.fromkeys(emails))
        return lists

    def is_possible(self, row: Person, change: Change) -> bool:
        return bool(self.find_lists(row, change))

    def get_watched_rows(self, row: Person, change: Change) -> list[QuerySet]:
        return [TumorBoard.objects.filter(pk__in=list(self.find_lists(row, change)))]

    def apply(self, row: Person, change: Change, user: Any) -> None:
        for pk, text in self.find_lists(row, change).items():
            TumorBoard.objects.filter(pk=pk).update(participant_emails=text)

    def undo(self, undoing: Undoing) -> None:
        """Leave a list that was typed again since, rather than refuse to undo the event."""
        with suppress(BusinessRuleError):
            undoing.restore_rows()


class LeaveParticipantLists(ParticipantListOutcome):
    code = "leave_board_lists"
    label = "Son adresse est retirée des listes de participants des RCP"

    def get_addresses(self, person: Person, change: Change) -> list[str]:
        return list(person.emails.reliable().values_list("address", flat=True))


class ReaddressParticipantLists(ParticipantListOutcome):
    code = "readdress_board_lists"
    label = "Les listes de participants des RCP prennent sa nouvelle adresse"

    def get_addresses(self, person: Person, change: Change) -> list[str]:
        former = change.details.get("former")
        return [former] if former and is_former_address(former, change) else []

    def get_replacements(self, change: Change) -> list[str]:
        return [change.details["address"]]


add_action(DEPARTURES, LeaveParticipantLists())
add_action([EventKind.EMAIL], ReaddressParticipantLists())
