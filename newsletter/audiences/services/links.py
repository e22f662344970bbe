"""Signed tokens for the links in newsletters: preferences, unsubscribe and subscription confirmation.

A footer token holds only the IDs of the recipient and of the newsletter, and a hash of the e-mail address. It
cannot be forged, and the pages do not reveal whether somebody is subscribed.

These tokens are not those of `cms.links`. An unsubscribe link never expires, is made without reading the
database, and must keep its format for ever. A subscription request has no record until it is confirmed.
"""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import cache
from typing import Literal

from cryptography.fernet import InvalidToken, MultiFernet
from django.conf import settings
from django.core import signing
from django.db.models import Q, QuerySet
from django.urls import reverse

from association.people.models import Person, PersonEmail
from cms.core import merged_records
from cms.core.cleaners import canonical_email
from cms.security.keys import get_signing_keys, make_cipher, make_signatures
from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression, address_hash
from newsletter.issues.models import Newsletter

#: These salts are in links that were already sent, and must not change.
RECIPIENT_SALT = "letters.choose"
SUBSCRIPTION_SALT = "letters.ask"
TOKEN_PLACEHOLDER = "ANY"  # noqa: S105
#: A subscription request expires if it is not confirmed within this time.
CONFIRMATION_TIMEOUT = timedelta(days=3)


def sign_recipient_token(kind: Literal["p", "c"], recipient_id: int, newsletter_id: int, address: str) -> str:
    """Return the token for the footer links and the List-Unsubscribe header, from IDs.

    The token is deterministic. It is never stored, so that no backup contains it.

    Args:
        kind: "p" for a person, "c" for a contact.
        address: The e-mail address of the recipient. The token holds only a keyed hash of it.
    """
    return signing.Signer(salt=RECIPIENT_SALT).sign_object(
        [kind, recipient_id, newsletter_id, _hash_email(address)[0]]
    )


def _hash_email(address: str) -> list[str]:
    """Return the short hashes of an e-mail address, one for each signing key."""
    return [signature[:16] for signature in make_signatures(RECIPIENT_SALT, address)]


@dataclass(frozen=True)
class RecipientToken:
    """What the token in the footer of a newsletter names."""

    subscriber: Person | Contact
    newsletter: Newsletter
    #: The short hash of the address to which the newsletter was sent. The oldest tokens have none.
    email_hash: str = field(default="", compare=False)

    def find_address(self) -> str | None:
        """Return the address to which the newsletter was sent, which a person may have left since."""
        if isinstance(self.subscriber, Contact):
            return self.subscriber.address
        deliveries = self.subscriber.newsletter_deliveries.order_by()
        addresses = deliveries.values_list("address", flat=True).distinct()
        return next((address for address in addresses if self.email_hash in _hash_email(address)), None)


def load_recipient_token(token: str, *, to_unsubscribe: bool = False) -> RecipientToken | None:
    """Return the recipient and the newsletter of a footer token, or None if it is no longer valid.

    A token is invalid if its signature is wrong, or if its recipient was erased. The address that it was
    sent to must also still be theirs.

    Args:
        to_unsubscribe: The link only unsubscribes. It then survives a merge or a change of address.
    """
    try:
        payload = signing.Signer(salt=RECIPIENT_SALT).unsign_object(token)
        kind, recipient_id, newsletter_id, *email_hashes = payload
    except signing.BadSignature, ValueError:
        return None
    subscriber: Person | Contact | None
    if kind == "p":
        subscriber = merged_records.get_record_or_successor(Person.objects.not_erased(), recipient_id)
    else:
        subscriber = merged_records.get_record_or_successor(Contact.objects.all(), recipient_id)
    if subscriber is None:
        return None
    must_check_email = isinstance(subscriber, Contact) or subscriber.links_revoked_at or not to_unsubscribe
    if must_check_email and email_hashes and not _owns_email(subscriber, email_hashes[0]):
        return None
    newsletter = Newsletter.objects.filter(pk=newsletter_id).first()
    return RecipientToken(subscriber, newsletter, *email_hashes) if newsletter else None


def _owns_email(subscriber: Person | Contact, email_hash: str) -> bool:
    """Return whether the hash is that of a person's trusted address, or of a contact's current address.

    The newsletter may have been sent to a record that an impostor created and that was merged since, or while
    somebody else's account held the record.
    """
    if isinstance(subscriber, Contact):
        return email_hash in _hash_email(subscriber.address)
    addresses = subscriber.emails.trusted().values_list("address", flat=True)
    return any(email_hash in _hash_email(address) for address in addresses)


def get_footer_links(token: str) -> dict[str, str]:
    """Return the URLs of the footer links, by merge tag (see `newsletter.issues.merge_tags`)."""
    return {
        "preferences": settings.SITE_URL
        + _get_path_template("newsletter_preferences").replace(TOKEN_PLACEHOLDER, token),
        "desabonnement": settings.SITE_URL
        + _get_path_template("newsletter_unsubscribe").replace(TOKEN_PLACEHOLDER, token),
    }


@cache
def _get_path_template(name: str) -> str:
    """Return the path of a URL name with a placeholder token, cached because every e-mail uses it."""
    return reverse(name, args=[TOKEN_PLACEHOLDER])


def _get_request_cipher() -> MultiFernet:
    """Return the cipher of subscription requests, which keeps the e-mail address unreadable in the URL."""
    return make_cipher(f"{SUBSCRIPTION_SALT}:".encode(), get_signing_keys())


def make_subscription_token(address: str, newsletter: Newsletter) -> str:
    """Return the encrypted token of a confirmation link. The request is stored only in that e-mail."""
    return (
        _get_request_cipher().encrypt(json.dumps([canonical_email(address), newsletter.pk]).encode()).decode()
    )


@dataclass(frozen=True)
class SubscriptionToken:
    """What the token of a subscription request names."""

    address: str
    newsletter: Newsletter


def load_subscription_token(token: str) -> SubscriptionToken | None:
    """Return the e-mail address and the newsletter of a subscription request, or None if it is not valid.

    A token is invalid if it is damaged or expired, if the address was suppressed or opted out after it was
    made, or if the newsletter is no longer in use.
    """
    try:
        payload = _get_request_cipher().decrypt(token.encode(), ttl=int(CONFIRMATION_TIMEOUT.total_seconds()))
    except InvalidToken:
        return None
    address, newsletter_id = json.loads(payload)
    timestamp = _get_request_cipher().extract_timestamp(token.encode())
    made_at = datetime.fromtimestamp(timestamp + 1, UTC)  # Rounded up.
    if Suppression.objects.filter(address_hash=address_hash(address), at__gte=made_at).exists():
        return None
    opt_outs = _get_opt_outs(address).filter(Q(newsletter=newsletter_id) | Q(newsletter=None))
    if opt_outs.filter(at__gte=made_at).exists():
        return None
    newsletter = Newsletter.objects.filter(pk=newsletter_id, in_use=True).first()
    return SubscriptionToken(address, newsletter) if newsletter else None


def _get_opt_outs(address: str) -> QuerySet[SubscriptionPreference]:
    """Return the opt-outs of an address, except those recorded by a subscription confirmation."""
    people = PersonEmail.objects.trusted().filter(address=address).values("person")
    opt_outs = SubscriptionPreference.objects.filter(
        Q(contact__address=address) | Q(person__in=people) | Q(address_hash=address_hash(address)),
        is_subscribed=False,
    )
    return opt_outs.exclude(source=SubscriptionPreference.Source.FORM)
