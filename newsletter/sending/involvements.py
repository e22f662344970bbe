"""The newsletters that were sent to a person, or from which they were excluded."""

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils.html import format_html

from association.involvements.events import ALL_EVENTS
from association.involvements.registry import Involvement, Reading, Sentence, Topic, register
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.backoffice.mail.tones import get_message_tone
from newsletter.audiences.models import Contact
from newsletter.sending.models import Delivery


@register
class Deliveries(Involvement[Delivery]):
    code = "newsletter"
    label = "Newsletters reçues"
    model = Delivery
    permissions = ("sending.view_delivery",)
    topic = Topic.EMAILS
    person = ("person",)
    start = "happened_at"
    related = ("campaign",)
    prefetched = ("bounces",)
    unaffected_by = ALL_EVENTS

    def get_rows(self) -> QuerySet[Delivery]:
        return Delivery.objects.annotate(happened_at=Coalesce("settled_at", "campaign__created_at"))

    def filter_by_record(self, rows: QuerySet[Delivery], reading: Reading) -> QuerySet[Delivery]:
        """The contacts are read first: with a subquery beside an OR, PostgreSQL scans every delivery."""
        contacts = Contact.objects.get_ids_owned_by(reading.record)
        return rows.filter(Q(person=reading.record) | Q(contact__in=contacts))

    def prepare(self, rows: QuerySet[Delivery], reading: Reading) -> QuerySet[Delivery]:
        return super().prepare(rows, reading).defer("campaign__html", "campaign__text")

    def describe(self, row: Delivery, reading: Reading) -> Sentence:
        text = format_html("Newsletter « {} »", link_to_record(row.campaign, row.campaign.subject))
        # The reason is worded for the recipient: « votre profil correspond… ».
        details = [f"Motif : « {row.reason} »"] if row.reason else []
        return Sentence(text, details, format_outcome(row))


def format_outcome(delivery: Delivery) -> str:
    """Return the status of a delivery's latest bounce, or else of its state."""
    bounce = next(iter(delivery.bounces.all()), None)
    if bounce:
        return status_tag(f"Rebond : {bounce.get_kind_display().lower()}", Tone.DANGER)
    return status_tag(delivery.get_state_display(), get_message_tone(delivery))
