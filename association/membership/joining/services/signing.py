"""Online signature of the founding texts, through a link e-mailed to the member's representative."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.membership.document_kinds import SIGNATURE_PROOF
from association.membership.models import (
    FoundingText,
    Membership,
    MembershipRules,
    OnlineSignature,
    Signature,
    SigningLink,
)
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import Status
from association.membership.services.memberships import has_come_to_end, sign_text
from association.people.models import Person, PersonEmail, User
from association.people.organisation_links import send_copies
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.documents.services import store_document
from cms.links.tokens import PersonalLink
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from django.core.files import File

    from association.organisations.models import Organisation


#: The lifetime of a link sent after an admission. A campaign's link lasts until its deadline plus a grace
#: period.
SIGNING_LINK_LIFETIME = timedelta(days=90)
SIGNATURE_STATEMENT = (
    "J’ai lu ce texte, je suis habilité à engager l’organisation, et je le signe en son nom : {text}."
)


@dataclass(frozen=True)
class SigningRecipient:
    """The e-mail address and name used for an organisation, with the person they belong to, if any."""

    address: str
    name: str
    person: Person | None = None


def get_signing_recipients(organisations: Iterable[Organisation]) -> dict[int, SigningRecipient]:
    """Return the recipient of each organisation that has one, by primary key.

    The holder is preferred, then a deputy, then the organisation's own e-mail address. The number of queries
    is constant.
    """
    organisations = list(organisations)
    by_organisation = {
        organisation.pk: SigningRecipient(organisation.email, str(organisation))
        for organisation in organisations
        if organisation.email
    }
    rows = (
        Representative.objects.active()
        .filter(organisation__in=[organisation.pk for organisation in organisations])
        .select_related("person")
        .prefetch_related("person__emails")
    )
    # The holder is sorted last, so that it overwrites the deputies.
    for row in sorted(rows, key=lambda row: (row.kind == Representative.Kind.HOLDER, -row.pk)):
        if address := row.person.preferred_email:
            by_organisation[row.organisation_id] = SigningRecipient(
                address, row.person.formal_name, row.person
            )
    return by_organisation


def get_signing_recipient(membership: Membership) -> SigningRecipient | None:
    """Return the recipient of a member's signing link, or None.

    It is a representative, else the contact of the confirmed application, else the organisation itself.
    """
    return choose_signing_recipient(membership, get_signing_recipients([membership.organisation]))


def choose_signing_recipient(
    membership: Membership, recipients: Mapping[int, SigningRecipient]
) -> SigningRecipient | None:
    """Do the same for one of many memberships, given the result of `get_signing_recipients()`."""
    recipient = recipients.get(membership.organisation_id)
    application = getattr(membership, "application", None)
    is_representative = recipient is not None and recipient.person is not None
    if not is_representative and application and application.confirmed_at and application.has_contact:
        return SigningRecipient(application.contact_email, application.contact_name)
    return recipient


def get_required_texts(on: date | None = None) -> list[FoundingText]:
    """Return the version in force of each text that members must sign. `on` defaults to today."""
    return get_texts_in_force(MembershipRules.current().required_texts, on or timezone.localdate())


def get_texts_in_force(kinds: Collection[str], on: date) -> list[FoundingText]:
    """Return the version in force on a date of each of these kinds of text."""
    texts = FoundingText.objects.filter(kind__in=kinds, adopted_on__lte=on)
    latest = {text.kind: text for text in texts.select_related("document").order_by("adopted_on", "pk")}
    return [latest[kind] for kind in FoundingText.Kind.values if kind in latest]


def get_texts_to_sign(link: SigningLink) -> list[FoundingText]:
    """Return the texts still to be signed through a link: the campaign's text, or else the required texts."""
    if link.campaign:
        signed = link.membership.signatures.filter(text=link.campaign.text_id).exists()
        return [] if signed else [link.campaign.text]
    return get_unsigned_texts(link.membership)


def get_unsigned_texts(membership: Membership) -> list[FoundingText]:
    """Return the version in force of each required text of which the member has signed no version."""
    signed_kinds = set(membership.signatures.values_list("text__kind", flat=True))
    return [text for text in get_required_texts() if text.kind not in signed_kinds]


class SignatureLink(PersonalLink):
    """The link by which a member signs the founding texts. Its row is kept as evidence of the signature."""

    purpose = "membership.signing"
    url_name = "sign_texts"
    target: SigningLink

    @classmethod
    def get_queryset(cls) -> QuerySet[SigningLink]:
        requests = SigningLink.objects.filter(revoked_at=None, expires_on__gte=timezone.localdate())
        return requests.select_related("membership__organisation", "campaign__text__document", "person")

    def get_recipient(self) -> Person | None:
        return self.target.person


def _can_still_use_email(person: Person, email: str) -> bool:
    """Return whether a link sent to an e-mail address may still be used in the name of a person.

    A person whom the network itself recorded may have changed address since the link was sent.
    """
    if email in person.get_trusted_emails():
        return True
    return (
        person.source not in PersonEmail.THIRD_PARTY_SOURCES
        and not person.emails.filter(address=email).exists()
    )


def is_recipient_still_authorised(link: SigningLink) -> bool:
    """Return whether the recipient of a link may still sign for the member today.

    A person must be its holder or a deputy. An e-mail address without a person must be the organisation's
    own, or that of the contact of the confirmed application that created the membership.
    """
    membership = link.membership
    if link.person:
        terms = Representative.objects.active().of(membership.organisation_id)
        return terms.for_person(link.person).exists() and _can_still_use_email(link.person, link.email)
    application = getattr(membership, "application", None)
    member_emails = {membership.organisation.email.lower()}
    if application and application.confirmed_at:
        member_emails.add(application.contact_email.lower())
    return link.email.lower() in member_emails


@transaction.atomic
def send_signing_link(*, membership: Membership, user: User | None = None) -> SigningLink:
    """E-mail an admitted member a link to sign the missing texts, and revoke its earlier admission links.

    Raises:
        BusinessRuleError: The membership is not awaiting signatures, there is no text to sign, or no e-mail
            address is known.
    """
    membership = lock_record(membership)
    recipient = check_can_send_link(membership)
    now = timezone.now()
    membership.signing_links.filter(campaign=None, revoked_at=None).update(revoked_at=now)
    link = SigningLink.objects.create(
        membership=membership,
        person=recipient.person,
        email=recipient.address,
        sent_at=now,
        expires_on=timezone.localdate() + SIGNING_LINK_LIFETIME,
    )
    audit.record(membership, "membership.send_signing_link", user=user, data={"link": link.pk})
    email_admission_link(link, recipient)
    return link


def email_admission_link(link: SigningLink, recipient: SigningRecipient) -> None:
    send_link_email(
        link,
        recipient,
        "membership.signing_link",
        "association/membership/joining/emails/signing_link.html",
        texts=get_unsigned_texts(link.membership),
    )


def check_can_send_link(membership: Membership) -> SigningRecipient:
    """Return the recipient of a signing link, or raise BusinessRuleError if none can be sent."""
    check_awaiting_signatures(membership)
    if not get_unsigned_texts(membership):
        raise BusinessRuleError(
            "Le texte à signer n’est pas encore enregistré : ajoutez sa version en vigueur dans "
            "« Textes fondateurs »."
        )
    recipient = get_signing_recipient(membership)
    if recipient is None:
        raise BusinessRuleError(
            "Aucune adresse e-mail : ajoutez celle d’un représentant ou de l’organisation."
        )
    return recipient


def check_awaiting_signatures(membership: Membership) -> None:
    """Raise BusinessRuleError unless a membership is admitted, not yet active, and has not ended."""
    if has_come_to_end(membership) or membership.status != Status.ADMITTED:
        raise BusinessRuleError(
            "Le lien de signature ne peut être envoyé qu’à une organisation admise à qui il manque une "
            "signature."
        )


def send_link_email(
    link: SigningLink, recipient: SigningRecipient, kind: str, template: str, **context: object
) -> None:
    """Queue the e-mail that contains a link, in the transaction that created or renewed the link."""
    context |= {"link": link, "membership": link.membership, "name": recipient.name}
    message = queue_email(
        kind=kind,
        to=recipient.address,
        template=template,
        context=context | {"token": SignatureLink(link).token},
        recipient=recipient.person,
        key=f"{kind}:{link.pk}:{link.email_count}",
    )
    send_copies(
        message,
        organisation=link.membership.organisation,
        template=template,
        context=context | {"token": ""},
        addressee=recipient.name,
    )


@transaction.atomic
def renew_link(*, link: SigningLink, recipient: SigningRecipient) -> SigningLink:
    """Count one more e-mail for a link, and return the link to send.

    If the person or the e-mail address has changed, the link is revoked and a new one is returned, so that
    the previous recipient can no longer sign.
    """
    link = SigningLink.objects.select_for_update(of=("self",)).get(pk=link.pk)
    now = timezone.now()
    person_id = recipient.person.pk if recipient.person else None
    is_same_recipient = link.email == recipient.address and link.person_id == person_id
    if link.revoked_at is None and is_same_recipient:
        link.email_count = link.email_count + 1
        link.sent_at = now
        link.save(update_fields=["email_count", "sent_at"])
        return link
    if link.revoked_at is None:
        link.revoked_at = now
        link.save(update_fields=["revoked_at"])
    return SigningLink.objects.create(
        membership_id=link.membership_id,
        campaign_id=link.campaign_id,
        person=recipient.person,
        email=recipient.address,
        sent_at=now,
        expires_on=link.expires_on,
    )


@transaction.atomic
def sign_online(
    *,
    link: SigningLink,
    texts: Iterable[FoundingText],
    signatory: str,
    capacity: str,
    scan: File | None = None,
    user: User | None = None,
) -> list[Signature]:
    """Sign texts through a signing link, and return the signatures.

    Args:
        texts: The texts that the page displayed, so that nothing is signed without having been shown.
        scan: A signed copy, which is stored with each signature.
        user: The signed-in account, if any.

    Raises:
        BusinessRuleError: The link is no longer valid, everything is already signed, the recipient no longer
            represents the member, the texts to sign have changed, or sign_text() rejects a signature.
    """
    membership = Membership.objects.select_for_update(of=("self",)).get(pk=link.membership_id)
    current_link = SignatureLink.get_target(link.pk)
    if current_link is None:
        raise BusinessRuleError("Ce lien n’est plus valable : demandez-en un autre au réseau.")
    link = current_link
    texts_due = get_texts_to_sign(link)
    if not texts_due:
        raise BusinessRuleError("Ces textes sont déjà signés. Vous n’avez plus rien à faire.")
    if not is_recipient_still_authorised(link):
        raise BusinessRuleError(
            "Ce lien a été envoyé à quelqu’un qui ne représente plus l’organisation : demandez au réseau "
            "d’écrire à son représentant actuel."
        )
    if {text.pk for text in texts_due} != {text.pk for text in texts}:
        raise BusinessRuleError("Un texte a été modifié entre-temps : relisez-le avant de signer.")
    now = timezone.now()
    signatures = []
    # The upload is read once, because saving a large file moves it and each signature needs its own copy.
    content = scan.read() if scan else None
    for text in texts_due:
        sign_text(
            membership=membership,
            text=text,
            signed_on=timezone.localdate(now),
            signatory=signatory,
            capacity=capacity,
            scan=ContentFile(content, name=scan.name) if scan else None,
            user=user,
        )
        signature = membership.signatures.get(text=text)
        online = OnlineSignature.objects.create(
            signature=signature,
            link=link,
            email=link.email,
            statement=SIGNATURE_STATEMENT.format(text=text),
            signed_at=now,
            user=user,
        )
        store_document(kind=SIGNATURE_PROOF, record=online)
        signatures.append(signature)
    return signatures
