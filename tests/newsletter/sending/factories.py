"""Campaigns and deliveries that are stored directly, without rendering or sending an e-mail."""

from datetime import timedelta

from wagtail.models import Page

from association.people.models import Person
from newsletter.audiences.models import address_hash
from newsletter.issues.models import IssuePage
from newsletter.sending.models import Campaign
from tests import factories
from tests.public_site import add_page


def minutes_ago(minutes):
    return factories.now() - timedelta(minutes=minutes)


def create_issue(newsletter, **fields):
    """Create an unpublished issue that has an editorial."""
    page = IssuePage(
        title="Mars",
        slug=f"numero-{Page.objects.count()}",
        newsletter=newsletter,
        preheader="À lire",
        live=False,
    )
    page.body = [("editorial", {"title": "", "text": "<p>[[salutation]] tout change.</p>", "signature": ""})]
    for name, value in fields.items():
        setattr(page, name, value)
    return add_page(Page.get_first_root_node(), page)


def create_campaign(issue, state="sending", **fields):
    """Create a campaign that was approved and released an hour ago."""
    times = ("prepared_at", "approved_at", "released_at", "remaining_start_at", "failures_reviewed_at")
    return Campaign.objects.create(issue=issue, state=state, **dict.fromkeys(times, minutes_ago(60)) | fields)


def create_delivery(campaign, address="anne@chu.invalid", state="accepted", to=None, **fields):
    """Create a delivery. `to` is its person or its contact."""
    values = {"domain": address.partition("@")[2], "address_hash": address_hash(address)}
    if state in ("accepted", "rejected", "uncertain"):
        values["settled_at"] = minutes_ago(30)
    if state in ("claimed", "sending"):
        values["lease_owner"] = "somebody"
    if to:
        values["person" if isinstance(to, Person) else "contact"] = to
    return campaign.deliveries.create(address=address, state=state, **values | fields)


def create_deliveries(campaign, count, state="accepted", domain="chu.invalid", **fields):
    first = campaign.deliveries.count()
    return [create_delivery(campaign, f"p{first + rank}@{domain}", state, **fields) for rank in range(count)]


def add_bounce(delivery, kind):
    return delivery.bounces.create(kind=kind, at=factories.now())


def get_states(campaign):
    return list(campaign.deliveries.values_list("state", flat=True))
