"""The account side of merging two people: which account is kept, and who is notified."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import cast

from django.contrib.contenttypes.models import ContentType
from django.db.models import QuerySet

from association.merging.steps import (
    ConflictNotice,
    MergeObstacle,
    ServiceStep,
)
from association.people.addresses.sign_in import forget_addresses_of, has_staff_access
from association.people.models import Person, PersonEmail, User
from association.people.services import account_names, staff
from association.people.services.account_detaching import secure_reclaimed_person
from association.people.services.account_linking import notify_account_linked
from association.people.services.departures import get_email_before_departure
from association.people.services.email_verification import get_all_verified_addresses
from association.people.services.emails import notify_former_address, send_account_notice
from cms.core import merged_records
from cms.core.dated import ends_after_q, today
from cms.core.french import french_date
from cms.mail.models import Message
from cms.security import security_log
from cms.security.models import SecurityEvent


def plan_account_merge(survivor: Person, absorbed: Person, compared: dict) -> list:
    """Return the merge steps for accounts. If both records have one, one is kept and the other is closed.

    The merge is blocked if the account to close has a staff role, so that a merge never removes a role.
    """
    if not survivor.user_id:
        return check_account_takeover(absorbed, survivor)
    if not absorbed.user_id:
        return check_account_takeover(survivor, absorbed)
    owner = absorbed if compared["user"].taken == "absorbed" else survivor
    other = survivor if owner is absorbed else absorbed
    closed = User.objects.get(person=other)
    unexpired_roles = closed.role_assignments.filter(ends_after_q(today()))
    if closed.is_superuser or closed.groups.exists() or unexpired_roles.exists():
        return [
            MergeObstacle(
                f"Le compte {closed.email} a un rôle dans l’équipe : gardez-le, ou retirez-lui "
                "son rôle d’abord."
            )
        ]

    steps: list[ConflictNotice | MergeObstacle | ServiceStep] = [
        ConflictNotice(f"Le compte {closed.email} est fermé : une personne ne peut avoir qu’un compte."),
        *check_account_takeover(owner, other),
    ]
    if closed.is_active:
        steps.append(ServiceStep(closed, "Fermé", lambda user: staff.deactivate_account(closed, user)))
    return steps


def warn_of_revoked_links(survivor: Person, absorbed: Person) -> Iterator[ConflictNotice]:
    """Yield a warning for each record whose personal links the merge revokes.

    Recovering a record from somebody else (`links_revoked_at`) revokes the links sent before then. The merged
    record cannot tell which of the two a link was made for, so the other record's older links are revoked
    too.
    """
    for side, other in ((survivor, absorbed), (absorbed, survivor)):
        if cutoff := _get_link_cutoff(side, other):
            yield ConflictNotice(
                f"La fiche {other.reference} a été détachée du compte ou de l’adresse d’un tiers le "
                f"{french_date(cutoff)}. Les liens envoyés avant à la fiche {side.reference} (convocations, "
                "inscriptions) seront aussi désactivés : la personne en est prévenue, renvoyez ceux dont "
                "elle a besoin."
            )


def _get_link_cutoff(person: Person, other: Person) -> datetime | None:
    """Return when `other` was recovered if `person` has valid links sent before then, else None."""
    if other.links_revoked_at is None:
        return None
    links = _get_messages_to(person).filter(is_secret=True, created_at__lt=other.links_revoked_at)
    if person.links_revoked_at:
        links = links.filter(created_at__gte=person.links_revoked_at)
    return other.links_revoked_at if links.exists() else None


def plan_account_and_link_steps(survivor: Person, absorbed: Person, compared: dict) -> list:
    return [*plan_account_merge(survivor, absorbed, compared), *warn_of_revoked_links(survivor, absorbed)]


@dataclass(frozen=True)
class EmailSnapshot:
    """The addresses of both records, and the survivor's `links_revoked_at`, before a merge or an undo."""

    preferred_emails: set[str]
    account_emails: set[str]
    links_revoked_at: datetime | None


def snapshot_emails(survivor: Person, absorbed: Person) -> EmailSnapshot:
    addresses = (survivor.preferred_email, absorbed.preferred_email)
    return EmailSnapshot(
        preferred_emails={address for address in addresses if address is not None},
        account_emails=_get_account_emails(survivor, absorbed),
        links_revoked_at=survivor.links_revoked_at,
    )


def _get_account_emails(*people: Person) -> set[str]:
    return {person.user.email for person in people if person.user}


def get_told_of_merge(survivor: Person, absorbed: Person) -> list[str | None]:
    """Return the addresses that `notify_of_merge()` writes to."""
    addresses = [survivor.preferred_email, absorbed.preferred_email]
    accounts = sorted(_get_account_emails(survivor, absorbed))
    if len(accounts) > 1:
        return [*addresses, *accounts]
    if accounts or _get_messages_to(survivor).exists() or _get_messages_to(absorbed).exists():
        return addresses
    is_replaced = survivor.preferred_email not in (None, absorbed.preferred_email)
    return [absorbed.preferred_email] if is_replaced else []


def notify_of_merge(survivor: Person, before: EmailSnapshot) -> None:
    """Notify the people affected by a merge.

    Whoever has the account, the mailbox or a personal link of one record can now act for both, so both sides
    are notified. The notice about links is skipped if neither record was ever sent an e-mail, which is common
    after an import.
    """

    # A departed person is notified too, because staff may undo the departure and the links would then work
    # again.
    address = (
        survivor.preferred_email
        if survivor.preferred_email in before.preferred_emails
        else get_email_before_departure(survivor)
    )
    if address and _get_messages_to(survivor).exists():
        send_account_notice(survivor, address, "association/people/emails/links_joined.html")
    if survivor.user:
        notify_account_linked(survivor)
        account_names.sync_account_name(user=survivor.user)
        for closed_email in before.account_emails - {survivor.user.email}:
            send_account_notice(
                survivor,
                survivor.user.email,
                "association/people/emails/records_merged.html",
                account=survivor.user.email,
                closed=closed_email,
            )
    for address in before.preferred_emails:
        notify_former_address(survivor, address)


def _get_messages_to(person: Person) -> QuerySet[Message]:
    """Return the e-mails addressed to a person or to any record merged into theirs."""
    return Message.objects.filter(
        recipient_type=ContentType.objects.get_for_model(Person),
        recipient_id__in=[person.pk, *merged_records.get_merged_pks(person)],
    )


def unverify_added_emails(survivor: Person) -> None:
    """Mark the addresses that a former account added as unverified, so that they give no access."""
    verified_emails = get_all_verified_addresses(survivor.user) if survivor.user else ()
    added = survivor.emails.filter(source__in=(PersonEmail.FROM_SPACE, Person.SIGNED_UP))
    added.exclude(address__in=verified_emails).update(
        source=PersonEmail.FROM_SPACE, verified_at=None, preferred=False
    )


def handle_merge_undone(
    survivor: Person,
    absorbed: Person,
    before: EmailSnapshot,
    merged_at: datetime,
) -> None:
    """Revoke the access that each side gained to the other's record, once a merge has been undone.

    A record is recovered from the other's account, and from the other's mailbox if links were sent there
    while they were merged. Data added since the merge stays on the surviving record, and whoever loses access
    to it is notified.
    """

    # Undoing the merge restored the former date, which would make links revoked since then valid again.
    has_ended_links = before.links_revoked_at is not None and before.links_revoked_at > merged_at
    if before.account_emails - _get_account_emails(survivor):  # An account returned to the other record.
        unverify_added_emails(survivor)
        survivor = Person.objects.get(pk=survivor.pk)
    # Only accounts that the merge closed are considered, not the one that stayed linked to the merged record.
    accounts = [person.user for person in (survivor, absorbed) if person.user]
    closed_ids = [account.pk for account in accounts if account.email not in before.account_emails]
    _log_reopened_accounts(closed_ids, merged_at)
    # Some links were sent to an organisation, or to a third record whose later merge has since been undone,
    # so messages are also looked up by address.
    trusted_emails = [row.address for person in (survivor, absorbed) for row in person.emails.trusted()]
    sent = _get_messages_to(survivor) | Message.objects.filter(
        address__in={*before.preferred_emails, *trusted_emails}
    )
    links = sent.filter(is_secret=True, created_at__gte=merged_at)
    link_recipients = set(links.values_list("address", flat=True))
    for person in (survivor, absorbed):
        if person.user:
            account_names.sync_account_name(user=person.user)
            forget_addresses_of(absorbed if person is survivor else survivor, account=person.user)
        own_emails = set(person.emails.trusted().values_list("address", flat=True))
        foreign_accounts = before.account_emails - _get_account_emails(person)
        foreign_recipients = link_recipients - own_emails
        if has_ended_links or foreign_accounts or foreign_recipients:
            secure_reclaimed_person(person)
    remaining_emails = {survivor.preferred_email, *_get_account_emails(survivor)}
    for address in (before.preferred_emails | before.account_emails) - remaining_emails:
        send_account_notice(survivor, address, "association/people/emails/records_separated.html")


def _log_reopened_accounts(user_ids: list[int], merged_at: datetime) -> None:
    """Record in the security log the accounts that undoing a merge has reactivated.

    An account that has since been given a role, or reopened and closed again, is deactivated again instead.
    Only a staff manager may reopen it.
    """
    kinds = (SecurityEvent.Kind.ACCOUNT_CLOSED, SecurityEvent.Kind.ACCOUNT_REOPENED)
    for account in User.objects.filter(pk__in=user_ids, is_active=True):
        last = SecurityEvent.objects.filter(user=account, kind__in=kinds).order_by("pk").last()
        if not last or last.kind != SecurityEvent.Kind.ACCOUNT_CLOSED:
            continue
        reopened = SecurityEvent.objects.filter(
            user=account, kind=SecurityEvent.Kind.ACCOUNT_REOPENED, created_at__gt=merged_at
        )
        if staff.get_rank_if_active(account) or reopened.exists():
            User.objects.filter(pk=account.pk).update(is_active=False)
        else:
            security_log.record(SecurityEvent.Kind.ACCOUNT_REOPENED, user=account)


def check_account_takeover(owner: Person, other: Person) -> list[ConflictNotice | MergeObstacle]:
    """Return a warning or an obstacle when a merge gives the account of `owner` access to the other record.

    Nothing is returned if the records share an address that `owner` has verified. Anybody can sign up under a
    colleague's name, and their record then looks like a duplicate. The merge is therefore blocked if the
    identity of `owner` is unverified, or if it would close any account other than an unverified sign-up.
    """
    verified_emails = owner.emails.exclude(verified_at=None).values("address")
    if owner.user_id is None or other.emails.trusted().filter(address__in=verified_emails).exists():
        return []
    if other.user_id and not (other.has_unverified_identity and other.source == Person.SIGNED_UP):
        return [
            MergeObstacle(
                f"Le compte {other.user.email} serait fermé, et aucune adresse commune ne prouve que c’est "
                f"la même personne. Écrivez aux deux adresses, celle-ci et {owner.user.email} : si "
                "chacune répond que l’autre est aussi la sienne, ajoutez la seconde à l’autre fiche, puis "
                "fusionnez."
            )
        ]
    if owner.has_unverified_identity:
        return [
            MergeObstacle(
                f"Personne n’a vérifié l’identité du titulaire du compte {owner.user.email}, et aucune "
                "adresse commune ne prouve que c’est la même personne. Demandez-le-lui à une adresse que le "
                "réseau connaît, confirmez son identité sur sa fiche, puis fusionnez."
            )
        ]
    verified = other.emails.exclude(verified_at=None).values_list("address", flat=True)
    openers = [] if other.user_id or has_staff_access(cast(User, owner.user)) else verified
    return [
        ConflictNotice(
            f"Le compte {owner.user.email} aura tous les accès des deux fiches. Aucune adresse commune ne "
            "prouve que c’est la même personne : demandez-le-lui à une adresse que le réseau connaît."
        ),
        *(ConflictNotice(f"L’adresse {address} ouvrira aussi ce compte.") for address in openers),
    ]
