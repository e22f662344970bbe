"""The actions of a new director. The moves of the director and of the predecessor do the rest."""

from __future__ import annotations

from django.db.models import QuerySet

from association.involvements.events import Change, Outcome, Undoing
from association.membership.representatives.outcomes import TermsOutcome
from association.membership.representatives.services import get_people_to_notify
from association.membership.services import directors
from association.organisations.models import Organisation
from association.people.models import Person, PersonEmail, User
from association.people.services.emails import add_email
from association.people.services.new_people import STAFF_ENTRY_SOURCE
from cms.core.dated import today
from cms.core.french import format_list


def get_passing_addresses(change: Change) -> list[str]:
    predecessor = change.details["predecessor"]
    if predecessor is None:
        return []
    inherited_email = change.details.get("inherited_email", "")
    return directors.get_passing_addresses(predecessor, change.successor, inherited_email)


class PassMailbox(Outcome[Organisation]):
    """It comes first, so that no e-mail that greets the predecessor goes to the director's mailbox."""

    code = "pass_mailbox"
    label = "La boîte e-mail change de titulaire"
    stage = 1

    def is_possible(self, row: Organisation, change: Change) -> bool:
        return bool(get_passing_addresses(change))

    def get_label(self, row: Organisation, change: Change) -> str:
        addresses = format_list(get_passing_addresses(change) or ["La boîte e-mail"])
        return f"{addresses} : passe à {change.successor}"

    def get_details(self, row: Organisation, change: Change) -> list[str]:
        predecessor = change.details["predecessor"]
        details = [
            "Cette adresse n’ouvre plus le compte ni les liens personnels du prédécesseur. Le successeur "
            "crée son propre compte avec elle."
        ]
        if names := [f"« {other} »" for other in directors.get_other_represented(predecessor, row)]:
            details.append(
                f"{predecessor} représente encore {format_list(names)}, mais n’aura plus cette adresse. "
                "Changez-y aussi la direction, ou ajoutez une adresse à sa fiche."
            )
        return details

    def get_told(self, row: Organisation, change: Change) -> list[str | None]:
        """Return the director's usual address if the inherited one takes its place."""
        inherited = change.details.get("inherited_email")
        usual = change.successor.preferred_email
        return [usual] if inherited in get_passing_addresses(change) and inherited != usual else []

    def get_watched_rows(self, row: Organisation, change: Change) -> list[QuerySet]:
        """Watch nothing: an account and its password must not be copied to the journal."""
        return []

    def apply(self, row: Organisation, change: Change, user: User | None) -> list[dict[str, int]]:
        predecessor = change.details["predecessor"]
        preferred = predecessor.preferred_email
        passed = []
        for address in get_passing_addresses(change):
            was_shared = change.successor.emails.filter(address=address).exists()
            email = directors.pass_mailbox(
                address=address,
                former=predecessor,
                reader=change.successor,
                is_preferred=address == change.details.get("inherited_email"),
                user=user,
            )
            passed.append(
                {"email": email.pk, "was_shared": was_shared, "was_preferred": address == preferred}
            )
        return passed

    def undo(self, undoing: Undoing) -> None:
        """Give the address back. If the predecessor's account was closed, they open another with it."""
        predecessor = undoing.change.details["predecessor"]
        for passed in undoing.result:
            email = PersonEmail.objects.filter(pk=passed["email"]).first()
            if email is None or predecessor.emails.filter(address=email.address).exists():
                continue
            if passed["was_shared"]:
                add_email(
                    person=predecessor, address=email.address, source=STAFF_ENTRY_SOURCE, user=undoing.user
                )
                continue
            directors.pass_mailbox(
                address=email.address,
                former=email.person,
                reader=predecessor,
                is_preferred=passed["was_preferred"],
                user=undoing.user,
            )


class DesignateDirector(TermsOutcome):
    code = "designate_director"
    label = "La nouvelle direction représente l’organisation"
    stage = 40

    def is_possible(self, row: Organisation, change: Change) -> bool:
        return bool(change.details.get("becomes_holder"))

    def get_parent(self, row: Organisation) -> Organisation:
        return row

    def get_label(self, row: Organisation, change: Change) -> str:
        return f"{change.successor} devient représentant titulaire"

    def get_details(self, row: Organisation, change: Change) -> list[str]:
        details = ["La personne désignée ne reçoit aucun e-mail : prévenez-la."]
        holder = directors.get_holder(row, max(change.on, today()))
        if holder not in (None, change.successor, change.details["predecessor"]):
            details.insert(0, f"Le mandat de {holder} prend fin.")
        return details

    def get_told(self, row: Organisation, change: Change) -> list[Person]:
        predecessor = change.details["predecessor"]
        is_holder = directors.get_holder(row, max(change.on, today())) == change.successor
        if is_holder and not row.representatives.active().filter(person=predecessor).exists():
            return []
        told = get_people_to_notify(row)
        if predecessor in told and change.on <= today():
            kept = predecessor.emails.trusted().exclude(address__in=get_passing_addresses(change))
            if not kept.exists():
                told.remove(predecessor)
        return told

    def change_terms(self, row: Organisation, change: Change, user: User | None) -> None:
        directors.hand_over_representation(
            organisation=row,
            director=change.successor,
            predecessor=change.details["predecessor"],
            on=change.on,
            user=user,
        )
