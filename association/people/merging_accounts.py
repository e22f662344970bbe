"""The account side of merging two people: which account is kept, and who is notified."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from django.contrib.contenttypes.models import ContentType
from django.db.models import QuerySet

from association.merging.steps import (
    Change,
    Collision,
    Obstacle,
)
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


def plan_account_merge(kept: Person, absorbed: Person, compared: dict) -> list:
    """Return the merge steps for accounts. If both records have one, one is kept and the other is closed.

    The merge is blocked if the account to close has a staff role, so that a merge never removes a role.
    """
    if not (kept.user_id and absorbed.user_id):
        return (
            check_account_takeover(kept, absorbed) if kept.user_id else check_account_takeover(absorbed, kept)
        )
    closed = kept.user if compared["user"].taken == "absorbed" else absorbed.user
    unexpired_roles = closed.role_holdings.filter(ends_after_q(today()))
    if closed.is_superuser or closed.groups.exists() or unexpired_roles.exists():
        return [
            Obstacle(
                f"Le compte {closed.email} a un rôle dans l’équipe : gardez-le, ou retirez-lui "
                "son rôle d’abord."
            )
        ]
    owner, other = (absorbed, kept) if closed == kept.user else (kept, absorbed)
    steps = [
        Collision(f"Le compte {closed.email} est fermé : une personne ne peut avoir qu’un compte."),
        *check_account_takeover(owner, other),
    ]
    if closed.is_active:
        steps.append(Change.only(closed, is_active=False))
    return steps


def warn_of_revoked_links(kept: Person, absorbed: Person) -> Iterator[Collision]:
    """Yield a warning for each record whose personal links the merge revokes.

    Recovering a record from somebody else (`handed_back_at`) revokes the links sent before then. The merged
    record cannot tell which of the two a link was made for, so the other record's older links are revoked
    too.
    """
    for side, other in ((kept, absorbed), (absorbed, kept)):
        if cutoff := _get_link_cutoff(side, other):
            yield Collision(
                f"La fiche {other.reference} a été détachée du compte ou de l’adresse d’un tiers le "
                f"{french_date(cutoff)}. Les liens envoyés avant à la fiche {side.reference} (convocations, "
                "inscriptions) seront aussi désactivés : la personne en est prévenue, renvoyez ceux dont "
                "elle a besoin."
            )


def _get_link_cutoff(person: Person, other: Person) -> datetime | None:
    """Return when `other` was recovered if `person` has valid links sent before then, else None."""
    if other.handed_back_at is None:
        return None
    links = _get_messages_to(person).filter(secret=True, created_at__lt=other.handed_back_at)
    links = links.filter(created_at__gte=person.handed_back_at) if person.handed_back_at else links
    return other.handed_back_at if links.exists() else None


def plan_account_and_link_steps(kept: Person, absorbed: Person, compared: dict) -> list:
    return [*plan_account_merge(kept, absorbed, compared), *warn_of_revoked_links(kept, absorbed)]


def snapshot_emails(kept: Person, absorbed: Person) -> tuple[set[str], set[str], datetime | None]:
    """Return (preferred e-mails, account e-mails, `kept.handed_back_at`) before a merge or its undoing."""
    both = (kept, absorbed)
    preferred_emails = {person.preferred_email for person in both} - {None}
    return preferred_emails, {person.user.email for person in both if person.user_id}, kept.handed_back_at


def notify_of_merge(kept: Person, before: tuple[set[str], set[str], datetime | None]) -> None:
    """Notify the people affected by a merge, and sign out the account that it closed.

    Whoever has the account, the mailbox or a personal link of one record can now act for both, so both sides
    are notified. The notice about links is skipped if neither record was ever sent an e-mail, which is common
    after an import.

    Args:
        before: The result of snapshot_emails().
    """
    preferred_emails, account_emails, _ = before
    # A departed person is notified too, because staff may undo the departure and the links would then work
    # again.
    address = (
        kept.preferred_email if kept.preferred_email in preferred_emails else get_email_before_departure(kept)
    )
    if address and _get_messages_to(kept).exists():
        send_account_notice(kept, address, "people/links_joined")
    if kept.user_id:
        notify_account_linked(kept)
        account_names.sync_account_name(user=kept.user)
        for closed_email in account_emails - {kept.user.email}:
            account = User.objects.get(email=closed_email)
            staff.end_sessions(user=account)
            security_log.record(SecurityEvent.Kind.ACCOUNT_CLOSED, user=account)
            send_account_notice(
                kept, kept.user.email, "people/records_merged", account=kept.user.email, closed=closed_email
            )
    for address in preferred_emails:
        notify_former_address(kept, address)


def _get_messages_to(person: Person) -> QuerySet[Message]:
    """Return the e-mails addressed to a person or to any record merged into theirs."""
    return Message.objects.filter(
        recipient_type=ContentType.objects.get_for_model(Person),
        recipient_id__in=[person.pk, *merged_records.get_merged_pks(person)],
    )


def unverify_added_emails(kept: Person) -> None:
    """Mark the addresses that a former account added as unverified, so that they give no access."""
    verified_emails = get_all_verified_addresses(kept.user) if kept.user_id else ()
    added = kept.emails.filter(source__in=(PersonEmail.FROM_SPACE, Person.SIGNED_UP))
    added.exclude(address__in=verified_emails).update(
        source=PersonEmail.FROM_SPACE, verified_at=None, preferred=False
    )


def handle_merge_undone(
    kept: Person, absorbed: Person, before: tuple[set[str], set[str], datetime | None], merged_at: datetime
) -> None:
    """Revoke the access that each side gained to the other's record, once a merge has been undone.

    A record is recovered from the other's account, and from the other's mailbox if links were sent there
    while they were merged. Data added since the merge stays on the kept record, and whoever loses access to
    it is notified.

    Args:
        before: The result of snapshot_emails().
    """
    preferred_emails, account_emails, handed_back_at = before
    # Undoing the merge restored the former date, which would make links revoked since then valid again.
    has_ended_links = handed_back_at and handed_back_at > merged_at
    if account_emails - {kept.user_id and kept.user.email}:  # An account returned to the other record.
        unverify_added_emails(kept)
        kept = Person.objects.get(pk=kept.pk)
    # Only accounts that the merge closed are considered, not the one that stayed linked to the merged record.
    _log_reopened_accounts(
        [
            person.user_id
            for person in (kept, absorbed)
            if person.user_id and person.user.email not in account_emails
        ],
        merged_at,
    )
    # Some links were sent to an organisation, or to a third record whose later merge has since been undone,
    # so messages are also looked up by address.
    trusted_emails = [row.address for person in (kept, absorbed) for row in person.emails.trusted()]
    sent = _get_messages_to(kept) | Message.objects.filter(address__in={*preferred_emails, *trusted_emails})
    links = sent.filter(secret=True, created_at__gte=merged_at)
    link_recipients = set(links.values_list("address", flat=True))
    for person in (kept, absorbed):
        if person.user_id:
            account_names.sync_account_name(user=person.user)
        own_emails = set(person.emails.trusted().values_list("address", flat=True))
        if (
            has_ended_links
            or account_emails - {person.user_id and person.user.email}
            or link_recipients - own_emails
        ):
            secure_reclaimed_person(person)
    remaining_emails = {kept.preferred_email, kept.user_id and kept.user.email}
    for address in (preferred_emails | account_emails) - remaining_emails:
        send_account_notice(kept, address, "people/records_separated")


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
            user=account, kind=SecurityEvent.Kind.ACCOUNT_REOPENED, at__gt=merged_at
        )
        if staff.get_rank_if_active(account) or reopened.exists():
            User.objects.filter(pk=account.pk).update(is_active=False)
        else:
            security_log.record(SecurityEvent.Kind.ACCOUNT_REOPENED, user=account)


def check_account_takeover(owner: Person, other: Person) -> list[Collision | Obstacle]:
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
            Obstacle(
                f"Le compte {other.user.email} serait fermé, et aucune adresse commune ne prouve que c’est "
                f"la même personne. Écrivez aux deux adresses, celle-ci et {owner.user.email} : si "
                "chacune répond que l’autre est aussi la sienne, ajoutez la seconde à l’autre fiche, puis "
                "fusionnez."
            )
        ]
    if owner.has_unverified_identity:
        return [
            Obstacle(
                f"Personne n’a vérifié l’identité du titulaire du compte {owner.user.email}, et aucune "
                "adresse commune ne prouve que c’est la même personne. Demandez-le-lui à une adresse que le "
                "réseau connaît, confirmez son identité sur sa fiche, puis fusionnez."
            )
        ]
    return [
        Collision(
            f"Le compte {owner.user.email} aura tous les accès des deux fiches. Aucune adresse commune ne "
            "prouve que c’est la même personne : demandez-le-lui à une adresse que le réseau connaît."
        )
    ]
