"""The newsletters that were sent to a person, or from which they were excluded."""

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils.html import format_html

from association.involvements.asking import Asking, Link, Period
from association.involvements.events import ALL_EVENTS
from association.involvements.qualifiers import Records
from association.involvements.registry import Involvement, Reading, Sentence, Topic, register
from association.people.models import User
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.backoffice.mail.tones import get_message_tone
from cms.mail.bounce_reports import UNDELIVERED_KINDS
from newsletter.audiences.involvements import build_newsletter_qualifier, link_contact_owners
from newsletter.audiences.models import Contact
from newsletter.issues.models import IssuePage
from newsletter.sending.models import Bounce, Campaign, Delivery
from newsletter.sending.services.past_campaigns import SENT_STATES


def get_sent_issues(asking: Asking) -> QuerySet[IssuePage]:
    campaigns = Campaign.objects.readable_by(asking.user).exclude(released_at=None)
    return IssuePage.objects.filter(pk__in=campaigns.values("issue")).only("title").order_by("-pk")


@register
class Deliveries(Involvement[Delivery]):
    code = "newsletter"
    label = "Newsletters reçues"
    noun = "une newsletter reçue"
    qualifiers = (
        build_newsletter_qualifier("campaign__issue__newsletter"),
        Records("issue", "Numéro", "campaign__issue", get_sent_issues),
    )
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

    def filter_readable(self, rows: QuerySet[Delivery], user: User) -> QuerySet[Delivery]:
        return rows.filter(campaign__in=Campaign.objects.readable_by(user).values("pk"))

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Return the e-mails that left and did not come back. A record also tells the others."""
        undelivered = Bounce.objects.filter(kind__in=UNDELIVERED_KINDS).values("delivery")
        rows = self.get_rows().filter(state__in=SENT_STATES).exclude(pk__in=undelivered)
        rows = self.filter_by_period(self.filter_readable(rows, asking.user), period, asking)
        return [Link(rows, "person"), link_contact_owners(rows)]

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
