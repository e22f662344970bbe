"""Account recovery, which also removes the addresses that an intruder could use to get back in."""

from collections.abc import Iterable

from django.db import transaction

from association.people.models import Person, PersonEmail, User
from association.people.services import staff
from association.people.services.account_detaching import secure_reclaimed_person
from association.people.services.email_verification import get_sign_in_addresses
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.mail.services import queue_email
from cms.security import security_log
from cms.security.models import SecurityEvent


def get_addresses_to_check(user: User) -> set[str]:
    """Return the account's sign-in addresses and those of its Person, which receive personal links."""
    person_addresses = PersonEmail.objects.filter(person__user=user).values_list("address", flat=True)
    return {*get_sign_in_addresses(user), *person_addresses}


@transaction.atomic
def recover_account(
    *, user: User, confirmed_addresses: Iterable[str], by: User, is_compromised: bool = False
) -> User:
    """Remove an account's second factors and the addresses that its owner does not recognise.

    Args:
        confirmed_addresses: The addresses from get_addresses_to_check() that the owner confirmed. No address
            is ever added, because `by` could supply their own.
        by: The administrator who performs the recovery.
        is_compromised: Invalidate the personal links sent so far, even if no address is removed.

    Raises:
        BusinessRuleError: No confirmed address is a sign-in address, or staff.remove_second_factors()
            refuses.
    """
    user, by = staff.lock_accounts(user, by)
    remaining_addresses = get_sign_in_addresses(user) & set(confirmed_addresses)
    if not remaining_addresses:
        raise BusinessRuleError(
            "Aucune des adresses cochées ne permet de se connecter à ce compte : fermez-le, ou détachez-le "
            "de sa fiche."
        )
    person = Person.objects.select_for_update().filter(user=user).first()
    staff.revoke_received_invitations(user=user)
    if unknown_addresses := sorted(get_addresses_to_check(user) - set(confirmed_addresses)):
        main = user.email if user.email in remaining_addresses else min(remaining_addresses)
        remove_addresses(user, unknown_addresses, main=main, by=by)
        _notify_removed_addresses(user, unknown_addresses)
    if person and (unknown_addresses or is_compromised):
        secure_reclaimed_person(person)
    return staff.remove_second_factors(user=user, by=by)


def remove_addresses(user: User, addresses: list[str], *, main: str, by: User | None) -> None:
    """Remove addresses from an account and from its Person, where they would still receive personal links.

    The caller must have locked the account.

    Args:
        main: The account's primary address from now on.

    Raises:
        BusinessRuleError: Another account already has the address `main`.
    """
    if User.objects.filter(email=main).exclude(pk=user.pk).exists():
        raise BusinessRuleError(f"Un autre compte a déjà l’adresse {main} : fermez celui-ci en attendant.")
    user.emailaddress_set.filter(email__in=addresses).delete()
    user.emailaddress_set.filter(email=main).update(primary=True)
    user.email = main
    user.save(update_fields=["email"])
    security_log.record(SecurityEvent.Kind.EMAIL_CHANGED, user=user)
    if person := Person.objects.select_for_update().filter(user=user).first():
        _remove_from_person(person, addresses, main, by)


def _notify_removed_addresses(user: User, addresses: list[str]) -> None:
    """E-mail each removed address, in case it was removed by mistake."""
    for address in addresses:
        queue_email(
            kind="people.account_notice",
            to=address,
            template="association/people/accounts/emails/address_removed.html",
            context={},
            recipient=user,
        )


def _remove_from_person(person: Person, addresses: list[str], main: str, by: User | None) -> None:
    person.emails.filter(address__in=addresses).delete()
    if not person.emails.filter(preferred=True).exists():
        PersonEmail.objects.update_or_create(person=person, address=main, defaults={"preferred": True})
    audit.record(person, "people.remove_email", user=by, changes={"emails": [addresses, None]})
