"""The sign-in addresses of an account, which are the verified addresses of its person.

allauth reads a table of its own. An address that it verifies is written to the record at once
(account_linking.py), and one that the record holds as verified is copied here before it is looked up.
Staff accounts are left out: an edit of a record must never open the back office.
"""

from __future__ import annotations

from allauth.account.models import EmailAddress
from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from association.people.models import Person, PersonEmail, User
from association.people.services import staff
from cms.core import merged_records
from cms.security import security_log
from cms.security.models import SecurityEvent


def has_staff_access(account: User) -> bool:
    """Return whether an account opens the back office, or would on a later day or once reopened."""
    return staff.is_staff(account) or bool(staff.get_rank_if_active(account))


def opens_account(account: User | None, address: str) -> bool:
    """Return whether an address can get a code or a password reset for an account, now or once reopened."""
    if account is None:
        return False
    return account.email == address or account.emailaddress_set.filter(email=address, verified=True).exists()


def opens_another_account(address: str, account: User) -> bool:
    is_verified = Q(emailaddress__email=address, emailaddress__verified=True)
    return User.objects.filter(Q(email=address) | is_verified).exclude(pk=account.pk).exists()


def is_shared(address: str, person: Person) -> bool:
    """Return whether somebody else is known to read the mailbox, such as a secretariat's."""
    return PersonEmail.objects.reliable().filter(address=address).exclude(person=person).exists()


@transaction.atomic
def copy_to_account(*, address: str, is_proved: bool = False) -> None:
    """Let an address sign in if it is verified on the record of one person, who has an open account.

    Args:
        is_proved: The account itself has just verified it. Any other may have come with a merge, and is then
            the person's only on the word of staff.
    """
    emails = PersonEmail.objects.filter(address=address, person__user__is_active=True)
    emails = emails.exclude(verified_at=None).select_related("person__user")
    # The lock keeps the copy from outliving an address that is being replaced.
    email = emails.select_for_update(of=("self",)).first()
    account = email.person.user if email else None
    if email is None or account is None or opens_account(account, address) or has_staff_access(account):
        return
    if is_shared(address, email.person) or opens_another_account(address, account):
        return
    if is_proved or not merged_records.get_merged_pks(email.person):
        add_sign_in_address(account, address)
    else:
        give_sign_in_address(account, address)


def add_sign_in_address(account: User, address: str) -> None:
    EmailAddress.objects.update_or_create(user=account, email=address, defaults={"verified": True})
    security_log.record(SecurityEvent.Kind.EMAIL_CHANGED, user=account)


def give_sign_in_address(account: User, address: str) -> None:
    """Let an address sign in on the word of staff, who may be mistaken or dishonest."""
    if not opens_account(account, address):
        account.address_given_at = timezone.now()
        account.save(update_fields=["address_given_at"])
    add_sign_in_address(account, address)


def remove_sign_in_address(account: User, address: str, *, replacement: str) -> None:
    """Take an address from an account, and end its sessions. Codes and reset links end with the address.

    Args:
        replacement: A verified address of the account, which becomes the main one if `address` was.
    """
    account.emailaddress_set.filter(email=address).delete()
    if account.email == address:
        account.email = replacement
        account.save(update_fields=["email"])
        account.emailaddress_set.update(primary=False)
        account.emailaddress_set.filter(email=replacement).update(primary=True)
    security_log.record(SecurityEvent.Kind.EMAIL_CHANGED, user=account)
    staff.end_sessions(user=account)


def forget_addresses_of(other: Person, *, account: User) -> None:
    """Take from an account the addresses that an undone merge has given back to another record."""
    own = PersonEmail.objects.filter(person__user=account).values("address")
    theirs = other.emails.exclude(address__in=own).values("address")
    copies = account.emailaddress_set.filter(email__in=theirs).exclude(email=account.email)
    for address in list(copies.values_list("email", flat=True)):
        remove_sign_in_address(account, address, replacement=account.email)
