"""Double opt-in subscription from the public site, recorded with the version of the consent text."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.people.models import Person, PersonEmail
from association.people.services.consents import get_consent_text
from cms.core.cleaners import canonical_email
from cms.mail.mailbox_limits import check_mailbox_limit
from cms.mail.services import queue_email
from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression
from newsletter.audiences.services.links import make_subscription_token
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.suppression_list import unsuppress

if TYPE_CHECKING:
    from newsletter.issues.models import Newsletter


SUBSCRIPTION_FORM_SOURCE = "Formulaire d’abonnement du site"


def request_subscription(*, newsletter: Newsletter, address: str) -> None:
    """Send the confirmation link, even to an existing subscriber, so as not to reveal who is subscribed.

    Raises:
        BusinessRuleError: The mailbox is over its limit.
    """
    check_mailbox_limit(purpose=f"letters.ask:{newsletter.pk}", address=address)
    queue_email(
        kind="letters.ask",
        to=address,
        template="newsletter/audiences/emails/confirm_subscription.html",
        context={"newsletter": newsletter, "token": make_subscription_token(address, newsletter)},
        key=f"letters.ask:{newsletter.pk}:{canonical_email(address)}:{timezone.now():%Y%m%d%H}",
    )


@transaction.atomic
def confirm_subscription(*, newsletter: Newsletter, address: str) -> SubscriptionPreference:
    """Subscribe an e-mail address whose owner has followed the confirmation link.

    If exactly one person has this trusted address, that person is subscribed. Otherwise a contact is. The
    address leaves the suppression list, since the request comes from its owner.
    """
    trusted_emails = PersonEmail.objects.trusted().filter(address=address)
    owners = list(Person.objects.filter(emails__in=trusted_emails)[:2])
    subscriber: Person | Contact
    if len(owners) == 1:
        subscriber = owners[0]
    else:
        subscriber, _ = Contact.objects.get_or_create(
            address=address, defaults={"kind": Contact.Kind.READER, "source": SUBSCRIPTION_FORM_SOURCE}
        )
    text = get_consent_text("newsletters")
    proof = {"text": text.code, "confirmed_at": timezone.now().isoformat(timespec="seconds")}
    suppression_reason = unsuppress(address=address)
    if suppression_reason and suppression_reason not in Suppression.UNDELIVERABLE_REASONS:
        # They had objected to all mail, so they must receive only the newsletter that they now ask for.
        record_preference(
            subscriber=subscriber,
            newsletter=None,
            is_subscribed=False,
            source=SubscriptionPreference.Source.FORM,
            proof={"was_aside": suppression_reason},
            address=address,
        )
    return record_preference(
        subscriber=subscriber,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.FORM,
        proof=proof,
        address=address,
    )
