"""The subscriptions of a person, the choices that led to them, and the contacts who are that person."""

from typing import Any

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from association.custom_fields.models import TAGS_LABEL
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, EventKind
from association.involvements.outcomes import Follow
from association.involvements.registry import Action, Involvement, Reading, Sentence, Topic, register
from association.involvements.sentences import describe_period
from cms.backoffice.link_permissions import link_if_allowed
from cms.core.french import french_date
from newsletter.audiences.models import ONLY_ACCEPTS, Contact, SubscriptionPreference
from newsletter.audiences.outcomes import (
    ChangeContactAddress,
    ChangeContactEmployer,
    EndSubscription,
    KeepSubscription,
    SilenceContact,
)


class BasePreferences(Involvement[SubscriptionPreference]):
    model = SubscriptionPreference
    permissions = ("audiences.view_subscriptionpreference",)
    topic = Topic.EMAILS
    related = ("newsletter",)

    def filter_by_record(
        self, rows: QuerySet[SubscriptionPreference], reading: Reading
    ) -> QuerySet[SubscriptionPreference]:
        contacts = Contact.objects.get_ids_owned_by(reading.record)
        return rows.filter(Q(person=reading.record) | Q(contact__in=contacts))


@register
class Choices(BasePreferences):
    code = "subscription_choice"
    label = "Abonnements et désinscriptions"
    person = ("person",)
    start = "at"
    unaffected_by = ALL_EVENTS

    def describe(self, row: SubscriptionPreference, reading: Reading) -> Sentence:
        origin = ". ".join(filter(None, (row.get_source_display(), row.proof_display)))
        return Sentence(describe_choice(row), [origin])


@register
class Subscriptions(BasePreferences):
    """It is apart from `Choices` so that its heavy query runs only for the tab « En cours »."""

    code = "subscription"
    label = "Abonnements aux newsletters"
    person = ("owner_id",)
    outcomes = {
        **dict.fromkeys(MOVES, (KeepSubscription(), EndSubscription())),
        **dict.fromkeys(DEPARTURES, (Follow("Prend fin"),)),
    }
    unaffected_by = ALL_EVENTS - MOVES - DEPARTURES

    def get_rows(self) -> QuerySet[SubscriptionPreference]:
        return SubscriptionPreference.objects.latest_choices()

    def get_current_filter(self) -> Q:
        return Q(is_active=True)

    def describe(self, row: SubscriptionPreference, reading: Reading) -> Sentence:
        return Sentence(describe_choice(row), [describe_period(timezone.localdate(row.at), None)])

    def get_actions(self, reading: Reading) -> list[Action]:
        if not reading.user.has_perm("audiences.add_subscriptionpreference"):
            return []
        url = reverse("newsletter_record_request", args=["personne", reading.record.pk])
        return [Action("Abonner ou désabonner", url)]


def describe_choice(preference: SubscriptionPreference) -> str:
    if preference.newsletter is None:
        return "Désinscription de toutes les newsletters"
    if not preference.is_subscribed:
        return f"Désinscription de « {preference.newsletter} »"
    if ONLY_ACCEPTS in preference.proof:
        return f"Accord pour recevoir « {preference.newsletter} »"
    return f"Abonnement à « {preference.newsletter} »"


@register
class Contacts(Involvement[Contact]):
    code = "newsletter_contact"
    label = "Contacts des newsletters"
    model = Contact
    permissions = ("audiences.view_contact",)
    topic = Topic.EMAILS
    person = ("owner_id",)
    position = 55
    outcomes = {
        **dict.fromkeys(MOVES, (ChangeContactEmployer("organisation"),)),
        EventKind.EMAIL: (ChangeContactAddress(), SilenceContact()),
    }
    #: The opt-out of a departed person holds for their contacts.
    unaffected_by = ALL_EVENTS - MOVES - {EventKind.EMAIL}

    def get_rows(self) -> QuerySet[Contact]:
        return Contact.objects.with_owner()

    def filter_by_record(self, rows: Any, reading: Reading) -> QuerySet[Contact]:
        return rows.owned_by(reading.record)

    def get_current_filter(self) -> Q:
        return Q(address__isnull=False)

    def describe(self, row: Contact, reading: Reading) -> Sentence:
        address = link_if_allowed(reverse("contact:edit", args=[row.pk]), row.address)
        details = [f"Adresse collectée le {french_date(row.known_since)} : {row.source}"]
        if row.custom_values and (tags := row.format_tags()):
            details.append(f"{TAGS_LABEL} : {tags}")
        return Sentence(format_html("{} ({})", address, row.get_kind_display().lower()), details)
