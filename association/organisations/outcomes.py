"""What events do to an organisation's name, sites and partnerships, and to the addresses on its record."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django.db.models import QuerySet

from association.involvements.events import DEPARTURES, Change, EventKind, Outcome
from association.involvements.outcomes import Follow, Keep, check_successor
from association.organisations.models import Organisation, OrganisationContact, Partnership
from association.organisations.services import absorptions, contacts
from association.organisations.services.closures import set_closure_dates
from association.organisations.services.names import rename_organisation
from cms.core.dated import ends_after_q

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

CHANGE_PERMISSION = "organisations.change_organisation"
#: The keys, in the details of a former director's change, of the organisation and of the mailbox that passes.
DIRECTED = "directed"
INHERITED_EMAIL = "inherited_email"
#: The key, in the details of a change of address, that keeps it to what is the person's alone.
OWN_ROWS_ONLY = "own_rows_only"


class Rename(Outcome[Organisation]):
    code = "rename"
    label = "Le nom change"
    stage = 10
    unwatched = ("search_text",)

    def get_label(self, row: Organisation, change: Change) -> str:
        return f"Nouveau nom : {change.details.get('display_name') or change.details.get('name', row)}"

    def get_details(self, row: Organisation, change: Change) -> list[str]:
        return ["Les documents déjà émis gardent l’ancien nom. L’adresse de sa page publique ne change pas."]

    def apply(self, row: Organisation, change: Change, user: User | None) -> None:
        rename_organisation(organisation=row, names=change.details, user=user)


class CloseOrganisation(Outcome[Organisation]):
    code = "close"
    label = "L’organisation absorbée est fermée"
    stage = 90

    def is_possible(self, row: Organisation, change: Change) -> bool:
        return bool(change.details.get("close")) and row.closed_on is None

    def get_details(self, row: Organisation, change: Change) -> list[str]:
        return ["Elle quitte les annuaires. Ses sites y restent."]

    def apply(self, row: Organisation, change: Change, user: User | None) -> None:
        set_closure_dates(
            organisation=row,
            closed_on=change.on,
            suspended_from=row.suspended_from,
            suspended_until=row.suspended_until,
            user=user,
        )


class AttachSite(Outcome[Organisation]):
    code = "transfer"
    label = "Est rattaché à l’organisation absorbante"
    #: The rows of a site are read through its legal entity, so it moves after them.
    stage = 80

    def is_possible(self, row: Organisation, change: Change) -> bool:
        return bool(change.new_organisation.kind == Organisation.Kind.LEGAL_ENTITY)

    def apply(self, row: Organisation, change: Change, user: User | None) -> None:
        absorptions.attach_site(site=row, into=change.new_organisation, user=user)


class KeepSite(Keep):
    label = "Reste rattaché à l’organisation absorbée"
    permission = CHANGE_PERMISSION


class KeepLicence(Follow):
    """Only the agency transfers a licence. Those of a site follow that site."""

    def is_possible(self, row: Any, change: Change) -> bool:
        return bool(row.organisation_id == change.record.pk)


class EndPartnership(Outcome[Partnership]):
    code = "end"
    label = "Prend fin"

    def is_possible(self, row: Partnership, change: Change) -> bool:
        return bool(row.organisation_id == change.record.pk)

    def apply(self, row: Partnership, change: Change, user: User | None) -> None:
        absorptions.end_partnership(partnership=row, on=change.on, user=user)


class PassPartnership(EndPartnership):
    code = "transfer"
    label = "Passe à l’organisation absorbante, sur la page publique aussi"
    permission = "organisations.add_partnership"

    def is_possible(self, row: Partnership, change: Change) -> bool:
        """Return False if the absorbing organisation has this partnership, or is a member, who has none."""
        into = change.new_organisation
        has_it = into.partnerships.filter(ends_after_q(change.on), kind=row.kind).exists()
        return super().is_possible(row, change) and not has_it and not into.memberships.open().exists()

    def get_watched_rows(self, row: Partnership, change: Change) -> list[QuerySet]:
        return [Partnership.objects.filter(organisation__in=[change.record, change.new_organisation])]

    def apply(self, row: Partnership, change: Change, user: User | None) -> None:
        absorptions.end_partnership(partnership=row, on=change.on, into=change.new_organisation, user=user)


# A person's address, as that of a contact or of the organisation itself. It opens the organisation's page.

type Mailbox = OrganisationContact | Organisation


def is_former_address(address: str, change: Change) -> bool:
    """Return whether a change of address reaches a row of somebody else that merely bears the address."""
    return address.lower() == change.details.get("former") and not change.details.get(OWN_ROWS_ONLY)


def is_address_lost(address: str, organisation_id: int, change: Change) -> bool:
    """Return whether a person's change means that an organisation must stop using an address of theirs."""
    address = address.lower()
    if change.kind == EventKind.EMAIL:
        return is_former_address(address, change)
    if change.kind in DEPARTURES:
        return True
    if organisation_id not in change.left_ids or address == change.details.get(INHERITED_EMAIL):
        return False
    is_passed_on = change.successor and change.successor.emails.trusted().filter(address=address).exists()
    return not (DIRECTED in change.details and is_passed_on)


class MailboxOutcome(Outcome[Mailbox]):
    def is_possible(self, row: Mailbox, change: Change) -> bool:
        organisation_id = row.pk if isinstance(row, Organisation) else row.organisation_id
        return is_address_lost(row.email, organisation_id, change)

    def write(self, row: Mailbox, email: str, name: str, user: User | None) -> None:
        if isinstance(row, Organisation):
            contacts.set_general_email(organisation=row, email=email, user=user)
        else:
            contacts.set_contact_email(contact=row, email=email, name=name, user=user)

    def describe_publicity(self, row: Mailbox) -> list[str]:
        is_public = isinstance(row, Organisation) or row.public
        return ["Cette adresse peut figurer sur le site public."] if is_public else []


class RemoveMailbox(MailboxOutcome):
    code = "remove"
    label = "L’adresse est retirée, et n’ouvre plus la page de l’organisation"

    def apply(self, row: Mailbox, change: Change, user: User | None) -> None:
        self.write(row, "", "", user)


class PassMailbox(MailboxOutcome):
    code = "pass"
    label = "Prend l’adresse de quelqu’un d’autre"
    permission = CHANGE_PERMISSION
    needs_successor = True

    def is_possible(self, row: Mailbox, change: Change) -> bool:
        return DIRECTED not in change.details and super().is_possible(row, change)

    def get_details(self, row: Mailbox, change: Change) -> list[str]:
        return self.describe_publicity(row)

    def apply(self, row: Mailbox, change: Change, user: User | None) -> None:
        check_successor(change)
        change.successor.refresh_from_db()  # It may just have inherited an address.
        is_named = isinstance(row, OrganisationContact) and row.name
        email = change.successor.preferred_email or ""
        self.write(row, email, str(change.successor) if is_named and email else "", user)


class PassMailboxToDirector(PassMailbox):
    code = "pass_to_director"
    label = "Prend l’adresse de la nouvelle direction"
    permission = ""
    needs_successor = False

    def is_possible(self, row: Mailbox, change: Change) -> bool:
        return DIRECTED in change.details and MailboxOutcome.is_possible(self, row, change)


class ReplaceMailbox(MailboxOutcome):
    code = "replace"
    label = "Prend la nouvelle adresse"

    def get_details(self, row: Mailbox, change: Change) -> list[str]:
        return self.describe_publicity(row)

    def apply(self, row: Mailbox, change: Change, user: User | None) -> None:
        name = row.name if isinstance(row, OrganisationContact) else ""
        self.write(row, change.details["address"], name, user)


class KeepMailbox(MailboxOutcome):
    code = Keep.code
    label = "Reste : c’est une boîte de l’organisation, que d’autres lisent"
    permission = CHANGE_PERMISSION
    is_dated = True


_LOST_MAILBOX_OUTCOMES = (RemoveMailbox(), PassMailbox(), KeepMailbox())
MAILBOX_OUTCOMES: dict[EventKind, tuple[Outcome, ...]] = {
    **dict.fromkeys(DEPARTURES | {EventKind.EMPLOYER}, _LOST_MAILBOX_OUTCOMES),
    EventKind.POST_END: (PassMailboxToDirector(), *_LOST_MAILBOX_OUTCOMES),
    EventKind.EMAIL: (ReplaceMailbox(), RemoveMailbox(), KeepMailbox()),
}
