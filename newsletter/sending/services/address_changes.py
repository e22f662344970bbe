"""Update of the e-mail addresses of a campaign that has waited, for its scheduled time or in a pause."""

from django.db import transaction
from django.db.models import Q

from newsletter.audiences.models import Contact
from newsletter.audiences.services.addresses import get_emails_by_person
from newsletter.audiences.services.preferences import get_newsletter_preferences
from newsletter.audiences.services.recipients import (
    DUPLICATE_EMAIL,
    EMAIL_EXCLUSIONS,
    SHARED_EMAIL_OPTED_OUT,
    Recipient,
    exclude_unusable_emails,
)
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.services.preparing import build_delivery, mark_previous_recipients

State = Delivery.State
#: Matches the unsent e-mails, including those that only their address keeps from being sent.
UNSENT = Q(state=State.QUEUED) | Q(state=State.EXCLUDED, reason__in=EMAIL_EXCLUSIONS)


@transaction.atomic
def follow_address_changes(*, campaign: Campaign) -> None:
    """Give each unsent e-mail of a locked campaign the current address of its recipient.

    Nobody joins the audience. A new address goes through the same checks as the first one.
    """
    addresses = _get_addresses_to_check(campaign)
    if not addresses:
        return
    changed = campaign.deliveries.filter(UNSENT, pk__in=addresses)
    deliveries = list(changed.select_for_update())
    changed.update(state=State.EXCLUDED)  # This frees their addresses, which are unique in a campaign.
    preferences = get_newsletter_preferences(campaign.issue.newsletter)
    recipients = []
    for delivery in deliveries:
        address = addresses[delivery.pk]
        has_opted_out = preferences.has_email_opted_out((delivery.person_id, delivery.contact_id), address)
        recipient = Recipient(
            "",
            address,
            person=delivery.person_id,
            contact=delivery.contact_id,
            reason=delivery.values["pourquoi"],
            exclusion_reason=SHARED_EMAIL_OPTED_OUT if has_opted_out else "",
        )
        recipients.append(recipient)
    taken = campaign.deliveries.exclude(state=State.EXCLUDED).values_list("address", flat=True)
    recipients = exclude_unusable_emails(mark_previous_recipients(campaign.issue, recipients), taken)
    for delivery, recipient in zip(deliveries, recipients, strict=True):
        updated = build_delivery(campaign, recipient)
        updated.pk = delivery.pk
        updated.save(update_fields=["address", "address_hash", "domain", "state", "reason"])


def _get_addresses_to_check(campaign: Campaign) -> dict[int, str]:
    """Return, by delivery ID, the new addresses, and the shared ones that another recipient has left."""
    unsent = campaign.deliveries.filter(UNSENT).exclude(person=None, contact=None)
    people = get_emails_by_person(unsent.values("person"))
    contacts = dict(Contact.objects.filter(pk__in=unsent.values("contact")).values_list("pk", "address"))
    addresses = {}
    former_addresses = set()
    for pk, person, contact, address in unsent.values_list("pk", "person", "contact", "address"):
        current = people.get(person, "") if person else contacts.get(contact, "")
        if current != address:
            addresses[pk] = current
            former_addresses.add(address)
    shared = unsent.filter(reason=DUPLICATE_EMAIL, address__in=former_addresses)
    return dict(shared.values_list("pk", "address")) | addresses
