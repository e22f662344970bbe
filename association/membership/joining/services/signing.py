"""Online signature of the founding texts, through a link e-mailed to the member's representative."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date, timedelta
from functools import cached_property
from typing import TYPE_CHECKING, Any, Self

from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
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
from association.people.recipients import Recipient
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_record_or_none
from cms.documents.services import store_document
from cms.mail.services import queue_email
from cms.requests.kinds import RequestLink, get_kind

if TYPE_CHECKING:
    from django.core.files import File

    from association.organisations.models import Organisation


#: The lifetime of a link sent after an admission.
SIGNING_LINK_LIFETIME = timedelta(days=90)
SIGNATURE_STATEMENT = (
    "J’ai lu ce texte, je suis habilité à engager l’organisation, et je le signe en son nom : {text}."
)


def get_signing_recipients(organisations: Iterable[Organisation]) -> dict[int, Recipient]:
    """Return the recipient of each organisation that has one, by primary key.

    The holder is preferred, then a deputy, then the organisation's own e-mail address. The number of queries
    is constant.
    """
    organisations = list(organisations)
    by_organisation = {
        organisation.pk: Recipient(organisation.email, str(organisation), None)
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
            by_organisation[row.organisation_id] = Recipient(address, row.person.formal_name, row.person)
    return by_organisation


def get_signing_recipient(membership: Membership) -> Recipient | None:
    """Return the recipient of a member's signing link, or None.

    It is a representative, else the contact of the confirmed application, else the organisation itself.
    """
    return choose_signing_recipient(membership, get_signing_recipients([membership.organisation]))


def choose_signing_recipient(membership: Membership, recipients: Mapping[int, Recipient]) -> Recipient | None:
    """Do the same for one of many memberships, given the result of `get_signing_recipients()`."""
    recipient = recipients.get(membership.organisation_id)
    application = getattr(membership, "application", None)
    is_representative = recipient is not None and recipient.record is not None
    if not is_representative and application and application.confirmed_at and application.has_contact:
        return Recipient(application.contact_email, application.contact_name, None)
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


class SignatureLink(RequestLink[SigningLink]):
    """The link by which a member signs the founding texts. Its row is kept as evidence of the signature.

    Attributes:
        signer: In a loaded link, the person or the mailbox that it was made for, with that address.
    """

    model = SigningLink
    purpose = "membership.signing"
    url_name = "sign_texts"
    max_age = None
    signer: Recipient

    @classmethod
    def get_queryset(cls) -> QuerySet[SigningLink]:
        kind = get_kind(SigningLink)
        of_admission = Q(campaign=None, expires_on__gte=timezone.localdate())
        is_member = Exists(Membership.objects.active().filter(pk=OuterRef("membership")))
        of_campaign = kind.get_open_filter() & (Q(is_member) | Q(answered_at__isnull=False))
        requests = SigningLink.objects.filter(of_admission | of_campaign, withdrawn_on=None)
        return requests.select_related("membership__organisation", "campaign__text__document", "person")

    def get_recipient(self) -> Person | None:
        return self.target.person

    @cached_property
    def signers(self) -> list[Recipient]:
        return get_signers(self.target)

    def get_allowed_recipients(self) -> Iterator[Person | str | None]:
        yield from (signer.reader for signer in self.signers)
        if self.target.person is None:
            yield None  # It stands for the mailbox that the row names.

    @classmethod
    def load_payload(cls, payload: list[Any]) -> Self | None:
        """Also end a link whose address is neither that of its row nor the one that is written to today."""
        link = super().load_payload(payload)
        if link is None:
            return None
        email_hash = payload[3]
        for signer in link.signers:
            is_same_address = not email_hash or email_hash in link._hash(signer.address)
            if is_same_address and signer.reader == (link.recipient or link.target.email.lower()):
                link.signer = signer
                return link
        return None


def get_signers(link: SigningLink) -> list[Recipient]:
    """Return who was sent a link, unless it is revoked, and who a campaign writes to today."""
    signers = []
    if link.email and not link.revoked_at:
        signers.append(Recipient(link.email, "", link.person))
    if link.campaign_id and not link.answered_at:
        signers += get_signing_recipients([link.membership.organisation]).values()
    return signers


def name_signer(link: SigningLink, signer: Recipient) -> None:
    """Make a row name the person or the mailbox that holds its link, without saving it."""
    link.person = signer.record if isinstance(signer.record, Person) else None
    link.email = signer.address
    link.revoked_at = None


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
    link = SigningLink(membership=membership, expires_on=timezone.localdate() + SIGNING_LINK_LIFETIME)
    email_link(link, recipient)
    audit.record(membership, "membership.send_signing_link", user=user, data={"link": link.pk})
    return link


def check_can_send_link(membership: Membership) -> Recipient:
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


def email_link(link: SigningLink, recipient: Recipient) -> None:
    """Save a link in the name of its recipient, and e-mail it. Correspondents get a copy without it."""
    if link.email and link.person is None:
        SignatureLink.revoke(link)  # The token of a mailbox may not name it.
    name_signer(link, recipient)
    link.sent_at = timezone.now()
    link.save(update_fields=["person", "email", "revoked_at", "sent_at"] if link.pk else None)
    context: dict[str, object] = {"link": link, "membership": link.membership, "name": recipient.name}
    if link.campaign:
        name = "resignature"
        context["campaign"] = link.campaign
    else:
        name = "signing_link"
        context["texts"] = get_unsigned_texts(link.membership)
    template = f"association/membership/joining/emails/{name}.html"
    message = queue_email(
        kind=f"membership.{name}",
        related_record=link,
        to=recipient.address,
        template=template,
        context=context | {"token": SignatureLink(link, recipient.reader).token},
        recipient=recipient.record,
    )
    send_copies(
        message,
        organisation=link.membership.organisation,
        template=template,
        context=context | {"token": ""},
        addressee=recipient.name,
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
        link: The row, which names who holds the link. See `name_signer()`.
        texts: The texts that the page displayed, so that nothing is signed without having been shown.
        scan: A signed copy, which is stored with each signature.
        user: The signed-in account, if any.

    Raises:
        BusinessRuleError: The link is no longer valid, everything is already signed, the recipient no longer
            represents the member, the texts to sign have changed, or sign_text() rejects a signature.
    """
    membership = lock_record(link.membership)
    signer = Recipient(link.email, "", link.person)
    current_link = lock_record_or_none(link, SignatureLink.get_queryset())
    signers = get_signers(current_link) if current_link else []
    if current_link is None or not any(replace(signer, name=other.name) == other for other in signers):
        raise BusinessRuleError("Ce lien n’est plus valable : demandez-en un autre au réseau.")
    link = current_link
    name_signer(link, signer)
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
    link.save(update_fields=["person", "email", "revoked_at"])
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
