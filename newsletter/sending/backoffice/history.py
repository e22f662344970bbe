"""Section of a person's detail page that lists the newsletters sent to them, with dates and reasons."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Q

from association.people.backoffice import sections
from cms.backoffice.display import Tone, status_tag
from cms.backoffice.mail.sections import get_message_tone
from cms.backoffice.views.inspection import CollapsedTableSection
from cms.core.french import french_date
from newsletter.audiences.models import Contact
from newsletter.sending.models import Delivery

if TYPE_CHECKING:
    from association.people.models import Person, User


MAX_LISTED_DELIVERIES = 20


@sections.register_section
def delivery_history_section(person: Person, user: User) -> CollapsedTableSection | None:
    """Return a person's latest deliveries, or None if there are none or the user may not view them."""
    if not user.has_perm("sending.view_delivery"):
        return None
    contact_ids = list(Contact.objects.owned_by(person).values_list("pk", flat=True))
    rows = Delivery.objects.filter(Q(person=person) | Q(contact__in=contact_ids)).select_related(
        "campaign__issue__newsletter"
    )
    deliveries = (
        rows.defer("campaign__html", "campaign__text")
        .prefetch_related("bounces")
        .order_by("-pk")[:MAX_LISTED_DELIVERIES]
    )
    lines = [
        [french_date(row.settled_at), row.campaign.subject, describe_outcome(row), row.reason]
        for row in deliveries
    ]
    return (
        CollapsedTableSection("Newsletters", ["Date", "Objet", "Statut", "Motif"], lines, tab="E-mails")
        if lines
        else None
    )


def describe_outcome(delivery: Delivery) -> str:
    """Return the label of a delivery's latest bounce, or else of its state."""
    bounce = next(iter(delivery.bounces.all()), None)
    if bounce:
        return status_tag(f"Rebond : {bounce.get_kind_display().lower()}", Tone.DANGER)
    return status_tag(delivery.get_state_display(), get_message_tone(delivery))
