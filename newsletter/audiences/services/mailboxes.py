"""The opt-outs of mailboxes, which hold whichever person or contact has the address.

A choice is stored with the hash of the mailbox for which it was made. The history of a mailbox is made of the
rows that have its hash, whoever they belong to.
"""

from collections import defaultdict

from django.db.models import QuerySet

from newsletter.audiences.models import SubscriptionPreference


def get_mailbox_opt_outs(
    preferences: QuerySet[SubscriptionPreference],
) -> dict[str, list[SubscriptionPreference]]:
    """Return the latest opt-outs of each mailbox, by address hash.

    An opt-out is left out if a later subscription to its newsletter was made for the same mailbox.
    """
    hashes = preferences.filter(is_subscribed=False).exclude(address_hash="").values("address_hash")
    opt_outs: dict[str, dict[int | None, SubscriptionPreference]] = defaultdict(dict)
    for row in preferences.filter(address_hash__in=hashes).order_by("at", "pk"):
        by_newsletter = opt_outs[row.address_hash]
        if row.is_subscribed:
            by_newsletter.pop(row.newsletter_id, None)
        else:
            by_newsletter[row.newsletter_id] = row
    return {mailbox: list(by_newsletter.values()) for mailbox, by_newsletter in opt_outs.items()}
