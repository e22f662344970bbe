"""The event « Changement d’adresse e-mail ». Its details are `former`, which may be empty, and `address`."""

from __future__ import annotations

from typing import Any

from allauth.account.models import EmailAddress
from django.db.models import QuerySet

from association.involvements.events import Change, EventKind, Outcome, Undoing
from association.life_events.models import LifeEvent
from association.life_events.registry import EventType, register
from association.people.addresses import services, sign_in
from association.people.models import Person, PersonEmail, User
from association.people.resending import ResendDeclarationRequest
from association.people.services import staff
from association.people.services.emails import send_undo_notice, withdraw_undo_notice
from cms.core import audit
from cms.core.cleaners import canonical_email
from cms.core.errors import BusinessRuleError

RESTORED_TEMPLATE = "association/people/emails/address_restored.html"


def get_addresses(change: Change) -> tuple[str, str]:
    """Return the former address, or "", and the new one."""
    return canonical_email(change.details.get("former") or ""), canonical_email(change.details["address"])


class ReplaceAddress(Outcome[Person]):
    code = "replace_address"
    label = "L’adresse e-mail est remplacée"
    #: Whatever else the event sends must go to the new address.
    stage = 0
    unwatched = ("verified_at",)

    def get_label(self, row: Person, change: Change) -> str:
        former, address = get_addresses(change)
        return f"{address} remplace {former}" if former else f"Le réseau écrit désormais à {address}"

    def get_details(self, row: Person, change: Change) -> list[str]:
        former, address = get_addresses(change)
        details = []
        if former:
            details.append("Les liens envoyés à l’ancienne adresse ne fonctionnent plus.")
        if sign_in.opens_account(row.user, former):
            details.append(
                "La nouvelle adresse ouvre son compte à la place de l’ancienne. Il faudra se reconnecter."
            )
        elif services.will_sign_in(row, former, address):
            details.append("La nouvelle adresse ouvre aussi son compte.")
        if row.user and not sign_in.opens_account(row.user, former):
            details.append(f"L’adresse {row.user.email} continue d’ouvrir son compte.")
        return details

    def get_told(self, row: Person, change: Change) -> list[Any]:
        former, address = get_addresses(change)
        is_lost = row.emails.filter(address=former).exists() or sign_in.opens_account(row.user, former)
        is_told = services.must_tell_new_address(row, former, address)
        return [former if is_lost else None, address if is_told else None]

    def get_watched_rows(self, row: Person, change: Change) -> list[QuerySet]:
        # Only one row may be preferred or primary, so the one that was is restored last.
        return [
            PersonEmail.objects.filter(person=row).order_by("preferred"),
            User.objects.filter(person=row),
            EmailAddress.objects.filter(user__person=row).order_by("primary"),
        ]

    def apply(self, row: Person, change: Change, user: Any) -> dict[str, Any]:
        former, address = get_addresses(change)
        result = {"account": row.user_id, "moved_sign_in": sign_in.opens_account(row.user, former)}
        result["was_known"] = address in row.get_trusted_emails()
        result["gave_sign_in"] = services.will_sign_in(row, former, address)
        withdraw_undo_notice(row, RESTORED_TEMPLATE)
        services.replace_address(person=row, former=former, address=address, user=user)
        return result

    def check_undo(self, undoing: Undoing) -> None:
        account = undoing.row.user
        if undoing.row.user_id != undoing.result["account"]:
            raise BusinessRuleError(
                "Le compte de cette personne a changé depuis : signalez plutôt un nouveau changement "
                "d’adresse e-mail."
            )
        if account and undoing.result["moved_sign_in"] and sign_in.has_staff_access(account):
            user: Any = undoing.user
            services.check_manages_colleague(account, user)

    def undo(self, undoing: Undoing) -> None:
        """Give the former address back. The new one loses all that it was given, as if it were replaced."""
        person = undoing.row
        user: Any = undoing.user
        former, address = get_addresses(undoing.change)
        is_withdrawn = not undoing.result["was_known"]
        if is_withdrawn:
            services.cancel_queued_emails(person, address, user)
            services.revoke_calendar_links(person=person, user=user)
        undoing.restore_rows()
        person = Person.objects.get(pk=person.pk)
        if person.user and undoing.result["gave_sign_in"]:
            staff.end_sessions(user=person.user)
        audit.record(person, "people.replace_email", user=user, changes={"emails": [address, former or None]})
        if restored := person.preferred_email:
            send_undo_notice(person, restored, RESTORED_TEMPLATE)


@register
class EmailChange(EventType):
    kind = EventKind.EMAIL
    permission = "people.change_person"
    form_class = "association.people.addresses.forms.AddressForm"
    actions = (ReplaceAddress(), ResendDeclarationRequest())

    def check(self, record: Person) -> None:
        record.check_not_departed()

    def describe(self, event: LifeEvent) -> str:
        return f"Nouvelle adresse e-mail : {event.details.get('address', '')}"
