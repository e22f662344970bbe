"""Pure rules for a recipient's subscription preferences and address."""

import re
from datetime import datetime


def resolve_preference(
    for_newsletter: tuple[datetime, bool] | None, for_all: tuple[datetime, bool] | None
) -> bool | None:
    """Return True if a recipient is subscribed to a newsletter, False if they opted out, or else None.

    A later opt-out from all newsletters cancels a subscription. General consent subscribes to nothing by
    itself, and does not cancel an opt-out from one newsletter.

    Args:
        for_newsletter: The time and value of their latest preference for this newsletter.
        for_all: The same for newsletters in general.
    """
    all_refused_at = for_all[0] if for_all and not for_all[1] else None
    if for_newsletter and not (all_refused_at is not None and all_refused_at >= for_newsletter[0]):
        return for_newsletter[1]
    return None if all_refused_at is None else False


def mask_email(address: str) -> str:
    """Reduce an address to initials that its owner recognises, as in « c•••.d•••@c•••.fr ».

    The domain is masked too, because it may name an employer. An empty address stays empty.
    """
    if not address:
        return ""
    mailbox, _, domain = address.rpartition("@")
    initials = re.sub(r"([^._-])[^._-]*", r"\1•••", mailbox)
    return f"{initials}@{domain[:1]}•••.{domain.rpartition('.')[2]}"
