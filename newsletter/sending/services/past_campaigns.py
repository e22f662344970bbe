"""Queries on past campaigns: the usual audience of a newsletter, and the issues it has received.

Audiences are kept apart, because an issue sent to four people does not show what the others have received.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.db.models import Count, Q

from newsletter.sending.models import Campaign, Delivery

if TYPE_CHECKING:
    from association.people.models import User
    from cms.backoffice.models import SavedList
    from newsletter.issues.models import IssuePage, Newsletter


#: How many past campaigns are read, and how many recipients are sampled to tell what an audience received.
MAX_PAST_CAMPAIGNS = 12
SAMPLE_SIZE = 200
#: The states of an e-mail that was sent, whether or not the server confirmed it.
SENT_STATES = (Delivery.State.ACCEPTED, Delivery.State.UNCERTAIN)


def get_latest_campaign_per_audience(
    newsletter: Newsletter, before: IssuePage | None = None
) -> list[Campaign]:
    """Return the latest campaign to each audience of a newsletter, the largest (the usual one) first.

    Args:
        before: An issue whose campaigns are left out.
    """
    recent = Campaign.objects.started().filter(issue__newsletter=newsletter).order_by("-approved_at", "-pk")
    if before:
        recent = recent.exclude(issue=before.pk)
    by_audience: dict[frozenset[object], Campaign] = {}
    recent = recent.select_related("issue").prefetch_related("saved_lists").defer("html", "text")
    for campaign in recent[:MAX_PAST_CAMPAIGNS]:
        by_audience.setdefault(campaign.audience_key, campaign)
    return sorted(by_audience.values(), key=lambda campaign: -campaign.candidate_count)


def get_issue_ids_received_by_audience(campaign: Campaign) -> set[int]:
    """Return the IDs of a campaign's issue and of the issues that half or more of its recipients received.

    The share is estimated from a sample of the recipients.
    """
    sent = Delivery.objects.filter(state__in=SENT_STATES).order_by()
    readers = sent.filter(campaign=campaign).order_by("address_hash")  # Hash order gives a random sample.
    sample = readers.values_list("person", "contact")[:SAMPLE_SIZE]
    people = {person for person, _ in sample if person}
    contacts = {contact for _, contact in sample if contact}
    sample_deliveries = sent.filter(Q(person__in=people) | Q(contact__in=contacts))
    counts = sample_deliveries.values_list("campaign__issue").annotate(Count("address_hash", distinct=True))
    return {campaign.issue_id} | {issue for issue, number in counts if 2 * number >= len(sample)}


def count_issue_recipients(issue: IssuePage | int, user: User) -> int:
    """Count the distinct addresses that received an issue, over the campaigns that a user may read."""
    campaigns = Campaign.objects.readable_by(user).filter(issue=issue)
    deliveries = Delivery.objects.filter(campaign__in=campaigns, state__in=SENT_STATES)
    return deliveries.order_by().values("address_hash").distinct().count()


def count_previous_recipients(
    issue: IssuePage,
    lists: Iterable[str],
    saved_lists: Iterable[SavedList] = (),
    excluded_lists: Iterable[SavedList] = (),
    *,
    user: User,
) -> int:
    """Count the recipients of the previous issue sent to the same audience, or return 0 if there is none."""
    audience_key = {
        *lists,
        *((saved_list.pk, False) for saved_list in saved_lists),
        *((saved_list.pk, True) for saved_list in excluded_lists),
    }
    for previous in get_latest_campaign_per_audience(issue.newsletter, issue):
        if previous.audience_key == audience_key:
            return count_issue_recipients(previous.issue_id, user)
    return 0
