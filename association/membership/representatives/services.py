"""Services for the representatives of members."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import cast

from django.db import transaction
from django.db.models import Exists, OuterRef
from django.utils import timezone

from association.membership.models import Membership, SigningLink
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import EventKind
from association.organisations.models import Organisation, OrganisationContact
from association.people.models import Person, PersonEmail, User
from association.people.organisation_links import send_copies
from association.people.recipients import Recipient, organisation_recipient_finders
from association.records.term_services import TermService, get_remaining_terms
from association.records.terms import HOLDER, TermConflict
from cms.core import audit
from cms.core.dated import ends_after_q, get_last_day, today
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.mail.services import queue_email

Role = OrganisationContact.Role

# Notifications. A member's holder is notified when staff change its representatives, because a representative
# can vote and sign.


CHANGES_TEMPLATE = "association/membership/representatives/emails/representatives_changed.html"


@contextmanager
def notify_holders_of_changes(organisations: Collection[int]) -> Iterator[None]:
    """Run a block in a transaction, then notify the previous holders if it changed current or future terms.

    Args:
        organisations: Primary keys.
    """
    with transaction.atomic():
        before = get_unexpired_terms(organisations)
        yield
        notify_previous_holders(before)


def notify_previous_holders(
    before: Mapping[int, list[Representative]], merged_into: int | None = None
) -> None:
    """E-mail the previous holder of each organisation whose current or future terms have changed.

    Args:
        before: The result of get_unexpired_terms() before the change.
        merged_into: The primary key of the organisation into which they were all merged. A member's holder is
            then notified even if no term changed, because the merge may have changed its membership.
    """
    after = get_unexpired_terms([*before, merged_into])
    for organisation_id, rows in before.items():
        terms = after[merged_into or organisation_id]
        for representative in _select_representatives_to_notify(rows):
            has_changed = get_remaining_terms(rows) != get_remaining_terms(terms)
            if has_changed or (merged_into and representative.was_member):
                context = {
                    "person": representative.person,
                    "organisation": representative.organisation,
                    "terms": terms,
                    "merged": bool(merged_into),
                }
                _queue_notice_of_change(representative.person, context)


def notify_of_end(organisation: Organisation, on: date) -> None:
    """E-mail the holder, with the correspondents in copy, that the membership ends on the eve of a date."""
    for rank, person in enumerate(get_people_to_notify(organisation)):
        context = {"person": person, "organisation": organisation, "last_day": get_last_day(on)}
        message = _queue_notice_of_change(person, context)
        if rank == 0:
            send_copies(
                message,
                organisation=organisation,
                template=CHANGES_TEMPLATE,
                context=context,
                addressee=person.formal_name,
                links_to_page=False,
            )


def _queue_notice_of_change(person: Person, context: Mapping[str, object]) -> Message:
    return queue_email(
        kind="membership.representatives_changed",
        to=person.preferred_email,
        template=CHANGES_TEMPLATE,
        context=context,
        recipient=person,
    )


def get_people_to_notify(organisation: Organisation) -> list[Person]:
    """Return who would be told now of a change to the representatives of an organisation."""
    terms = get_unexpired_terms([organisation.pk])[organisation.pk]
    return [term.person for term in _select_representatives_to_notify(terms)]


def notify_of_suspension(organisation: Organisation, day: date) -> None:
    """E-mail the holder that the member is suspended and no longer convened. The reason is not given."""
    terms = get_unexpired_terms([organisation.pk])[organisation.pk]
    template = "association/membership/representatives/emails/suspended.html"
    for representative in _select_representatives_to_notify(terms):
        context = {"person": representative.person, "organisation": organisation, "day": day}
        message = queue_email(
            kind="membership.suspended",
            to=representative.person.preferred_email,
            template=template,
            context=context,
            recipient=representative.person,
        )
        send_copies(
            message,
            organisation=organisation,
            template=template,
            context=context,
            addressee=representative.person.formal_name,
            key=f"membership.suspended:{day}:{organisation.pk}",
        )


def get_told_of_merge(survivor: Organisation, absorbed: Organisation) -> list[Person]:
    """Return the representatives to whom `notify_previous_holders()` writes when two records are merged."""
    terms = get_unexpired_terms([survivor.pk, absorbed.pk])
    return [row.person for rows in terms.values() for row in _select_representatives_to_notify(rows)]


def _select_representatives_to_notify(rows: list[Representative]) -> list[Representative]:
    """Return today's holder if they have an e-mail address, or else every representative who has one.

    Nobody is returned for a candidate that has never been admitted.
    """
    reachable = [row for row in rows if (row.is_authorised or row.was_member) and row.person.preferred_email]
    holders = [row for row in reachable if row.kind == Representative.Kind.HOLDER and row.is_active()]
    return holders or list({row.person_id: row for row in reachable}.values())


def get_unexpired_terms(organisations: Collection[int | None]) -> defaultdict[int, list[Representative]]:
    """Return the current and future terms of representatives, by primary key of their organisation.

    Each row is annotated with `is_authorised` (the person may act for the organisation today) and
    `was_member` (the organisation has ever been admitted, whether or not it signed the texts).
    """
    rows = Representative.objects.filter(ends_after_q(today()), organisation__in=organisations)
    authorised = Representative.objects.authorised().filter(pk=OuterRef("pk"))
    admitted = Membership.objects.filter(
        organisation=OuterRef("organisation"), events__kind=EventKind.ADMISSION
    )
    # The model only declares the types of these two, which the stubs take for attributes.
    rows = rows.annotate(is_authorised=Exists(authorised), was_member=Exists(admitted))  # type: ignore[no-redef]
    by_organisation = defaultdict(list)
    for row in rows.select_related("person", "organisation").prefetch_related("person__emails"):
        by_organisation[row.organisation_id].append(row)
    return by_organisation


# Bulk invitation of representatives to create their account.

INVITATION_EMAIL_KIND = "membership.representative_invitation"
#: Nobody is invited twice within this number of days.
MIN_DAYS_BETWEEN_INVITATIONS = 7


@dataclass(frozen=True)
class Invitation:
    """A representative who has no account. `obstacle` says why no invitation can be sent now, or is ""."""

    person: Person
    organisations: tuple[str, ...]
    address: str | None
    obstacle: str = ""


def get_invitations() -> list[Invitation]:
    """Return an Invitation for each current representative without an account.

    The number of queries is constant.
    """
    rows = Representative.objects.active().filter(person__user=None)
    rows = rows.select_related("person", "organisation").prefetch_related("person__emails")
    names_by_person: dict[Person, list[str]] = {}
    for row in rows.order_by("person__search_text", "person", "organisation__search_text"):
        names_by_person.setdefault(row.person, []).append(str(row.organisation))
    invitations = [
        Invitation(person, tuple(names), person.preferred_email) for person, names in names_by_person.items()
    ]
    owners = _get_email_owners({invitation.address for invitation in invitations})
    recently_invited = _get_recent_invitations()
    return [
        replace(invitation, obstacle=_get_obstacle(invitation, owners, recently_invited))
        for invitation in invitations
    ]


def _get_obstacle(invitation: Invitation, owners: dict[str, set[int]], sent_at: dict[int, datetime]) -> str:
    if not invitation.address:
        return "sans adresse e-mail : ne recevra rien"
    if owners[invitation.address] - {invitation.person.pk}:
        return f"{invitation.address}, partagée : un compte nécessite une adresse personnelle"
    if invitation.person.pk in sent_at:
        return (
            f"{invitation.address}, invitation déjà envoyée le "
            f"{timezone.localtime(sent_at[invitation.person.pk]):%d/%m}"
        )
    return ""


def _get_email_owners(addresses: set[str | None]) -> dict[str, set[int]]:
    """Return the primary keys of the people who have each e-mail address.

    A new account is linked to a person only if that person is the sole owner of its address. An unverified
    address, which a member entered for somebody, counts only if it has no verified owner.
    """
    emails = PersonEmail.objects.trusted().filter(address__in=addresses - {None})
    verified: dict[str, set[int]] = defaultdict(set)
    unverified: dict[str, set[int]] = defaultdict(set)
    for email in emails:
        owners = unverified if email.is_unverified_third_party else verified
        owners[email.address].add(email.person_id)
    return unverified | verified


def _get_recent_invitations() -> dict[int, datetime]:
    """Return the time of the last invitation of each recently invited person, by primary key."""
    since = timezone.now() - timedelta(days=MIN_DAYS_BETWEEN_INVITATIONS)
    sent = Message.objects.filter(kind=INVITATION_EMAIL_KIND, created_at__gt=since).order_by("created_at")
    return {pk: sent_at for pk, sent_at in sent.values_list("recipient_id", "created_at") if pk}


@transaction.atomic
def invite_all(*, user: User | None) -> int:
    """E-mail each representative who has no account how to create one, and return the number invited.

    The key of each e-mail prevents duplicates if two requests run at the same time.

    Raises:
        BusinessRuleError: Nobody can be invited.
    """
    invited = [invitation for invitation in get_invitations() if not invitation.obstacle]
    if not invited:
        raise BusinessRuleError("Aucun représentant à inviter aujourd’hui.")
    for invitation in invited:
        queue_email(
            kind=INVITATION_EMAIL_KIND,
            to=invitation.address,
            template="association/membership/representatives/emails/representative_invitation.html",
            context={"invitation": invitation},
            recipient=invitation.person,
            key=f"{INVITATION_EMAIL_KIND}:{invitation.person.pk}:{today()}",
        )
    audit.record_all(
        [invitation.person for invitation in invited], "membership.invite_representative", user=user
    )
    return len(invited)


def has_onboarding_started() -> bool:
    """Return whether a representative has ever been invited, or a current one already has an account."""
    with_account = Representative.objects.active().exclude(person__user=None)
    return with_account.exists() or Message.objects.filter(kind=INVITATION_EMAIL_KIND).exists()


# E-mail recipients of organisations.


def get_organisation_recipients(organisations: Iterable[int], on: date | None = None) -> dict[int, Recipient]:
    """Return the e-mail recipient of each organisation, by primary key, in a constant number of queries.

    The recipient is the holder, else a correspondent, else the first desk that has an e-mail address, else
    the organisation's own address. An organisation that has none of these is left out.

    Args:
        organisations: Primary keys.
    """
    organisation_ids = set(organisations)
    by_organisation = {}
    holders = Representative.objects.authorised(on).filter(
        organisation__in=organisation_ids, kind=Representative.Kind.HOLDER
    )
    for holder in holders.select_related("person").prefetch_related("person__emails"):
        if address := holder.person.preferred_email:
            by_organisation[holder.organisation_id] = Recipient(
                address, holder.person.formal_name, holder.person
            )
    return by_organisation | get_fallback_recipients(organisation_ids - by_organisation.keys())


def get_fallback_recipients(missing: Collection[int]) -> dict[int, Recipient]:
    """Return, by primary key, who gets the e-mail of organisations that have no holder to write to."""
    by_organisation: dict[int, Recipient] = {}
    contacts = OrganisationContact.objects.filter(organisation__in=missing, role__in=[Role.CORRESPONDENT, ""])
    contacts = contacts.exclude(email="").order_by("-role", "sort_order")
    for contact in contacts.select_related("organisation"):
        by_organisation.setdefault(
            contact.organisation_id,
            Recipient(contact.email, contact.name, cast("Organisation", contact.organisation)),
        )
    for organisation in Organisation.objects.filter(pk__in=missing).exclude(email=""):
        by_organisation.setdefault(organisation.pk, Recipient(organisation.email, "", organisation))
    return by_organisation


def get_organisation_recipient(organisation: Organisation, on: date | None = None) -> Recipient | None:
    """Return the e-mail recipient of one organisation, or None. See get_organisation_recipients()."""
    return get_organisation_recipients([organisation.pk], on).get(organisation.pk)


organisation_recipient_finders.append(get_organisation_recipients)


def get_billing_addresses(organisations: Iterable[Organisation]) -> dict[int, str]:
    """Return, by primary key, the address that `get_invoice_recipient()` gives each organisation, if any."""
    keys = [organisation.pk for organisation in organisations]
    addresses = {key: recipient.address for key, recipient in get_organisation_recipients(keys).items()}
    contacts = OrganisationContact.objects.filter(organisation__in=keys, role=Role.BILLING)
    return addresses | dict(contacts.order_by("-sort_order").values_list("organisation", "email"))


def get_link_recipients(organisation: Organisation) -> Iterator[Person | str]:
    """Yield the people who represent an organisation today, then its shared mailbox if e-mail goes there."""
    rows = Representative.objects.authorised().filter(organisation=organisation).select_related("person")
    yield from (representative.person for representative in rows.exclude(person__source=Person.ERASED))
    recipient = get_organisation_recipient(organisation)
    if recipient and not isinstance(recipient.record, Person):
        yield recipient.address


# Terms of representatives.


def revoke_stale_signing_links(organisations: Collection[int]) -> None:
    """Revoke the unused signing links of people who do not represent these organisations today.

    A link that was used to sign is not revoked, because its page is the proof of the signature. In a
    campaign, the next e-mail is the request itself, to whoever represents the member by then.

    Args:
        organisations: Primary keys.
    """
    current_terms = Representative.objects.active().filter(
        organisation=OuterRef("membership__organisation"), person=OuterRef("person")
    )
    links = SigningLink.objects.filter(
        ~Exists(current_terms),
        membership__organisation__in=organisations,
        person__isnull=False,
        revoked_at=None,
    )
    unused = links.filter(signatures=None)
    unused.filter(campaign__isnull=False, answered_at=None).update(sent_at=None)
    unused.update(revoked_at=timezone.now())


def reopen_signing_links(keys: Collection[int]) -> None:
    """Make revoked signing links work again, except those that a newer link has replaced."""
    for link in SigningLink.objects.filter(pk__in=keys):
        working = SigningLink.objects.filter(
            membership=link.membership_id, campaign=link.campaign_id, revoked_at=None
        )
        if not working.exists():
            link.revoked_at = None
            link.save(update_fields=["revoked_at"])


class RepresentativeService(TermService[Representative, Organisation]):
    """The service that designates, replaces and ends representatives.

    On any day, an organisation has at most one holder and a person represents it at most once. A new holder
    ends the term of the current holder, and their own term as a deputy.
    """

    model = Representative
    parent_field = "organisation"
    conflict_rules = {
        TermConflict.TWICE: lambda term, other: term.person == other.person,
        TermConflict.TAKEN: lambda term, other: term.role == other.role == HOLDER,
    }
    replaceable_role = HOLDER
    designate_action = "membership.designate"
    end_action = "membership.end_representative"
    correct_action = "membership.correct_representative"
    logged_fields = ("organisation", "person")
    error_messages = {
        TermConflict.TWICE: (
            "Cette personne représente déjà cette organisation comme {role} : {row.person}, {since}."
        ),
        TermConflict.TAKEN: (
            "Cette organisation a déjà un représentant : {row.person}, "
            "{since}. Remplacez-le ou terminez son "
            "mandat."
        ),
        "over": "Cette représentation se termine déjà le {row.last_day:%d/%m/%Y}.",
        "early": (
            "{row.person} représente l’organisation depuis le {row.start_on:%d/%m/%Y} : "
            "la date de fin doit "
            "être postérieure."
        ),
        "not_replaced": (
            "Seul le représentant peut être remplacé. Pour un suppléant, "
            "terminez son mandat et désignez-en un "
            "autre."
        ),
        "same": "{person} est déjà représentant.",
        "replaced_early": (
            "{row.person} est représentant depuis le {row.start_on:%d/%m/%Y} : "
            "choisissez une date ultérieure."
        ),
    }

    def is_superseded_by(self, other: Representative, row: Representative) -> bool:
        return row.kind == HOLDER

    def notify_changes(self, parent: Organisation) -> AbstractContextManager:
        return notify_holders_of_changes([parent.pk])

    def after_change(self, row: Representative, user: User | None) -> None:
        revoke_stale_signing_links([row.organisation_id])

    @transaction.atomic
    def end_with_membership(
        self, *, organisation: Organisation, on: date, user: User | None = None
    ) -> list[Representative]:
        """End the terms of an organisation whose membership ends, and notify its holder.

        Returns:
            The rows as they were before the change.
        """
        notify_of_end(organisation, on)
        return self.end_all(organisation=organisation, on=on, user=user)

    def get_warnings(self, *, organisation: Organisation, person: Person, start_on: date) -> list[str]:
        """Return the French warnings that staff should read before they designate a person."""
        warnings = []
        if not Person.objects.working_at(organisation).filter(pk=person.pk).exists():
            warnings.append(
                f"{person} n’a pas de poste en cours dans cette organisation, ni dans l’un de ses sites."
            )
        if person.preferred_email is None:
            warnings.append(f"{person} n’a pas d’adresse e-mail : le réseau ne pourra pas lui écrire.")
        membership = Membership.objects.open().filter(organisation=organisation).first()
        if membership is None:
            warnings.append("Cette organisation n’a pas d’adhésion en cours.")
        elif membership.active_from is None or start_on < membership.active_from:
            since = membership.active_from
            since_note = f" (membre depuis le {since:%d/%m/%Y})" if since else ""
            warnings.append(f"Le {start_on:%d/%m/%Y}, l’organisation n’était pas encore membre{since_note}.")
        return warnings


representatives = RepresentativeService()
