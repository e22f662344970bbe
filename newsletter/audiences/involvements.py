"""The subscriptions of a person, the choices that led to them, and the contacts who are that person."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from association.custom_fields.models import TAGS_LABEL, CustomFieldSet
from association.involvements.asking import Asking, Link, Period, build_days_filter
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, EventKind
from association.involvements.outcomes import Follow
from association.involvements.qualifiers import Case, Cases, Choices, Records, Selection
from association.involvements.registry import Action, Involvement, Reading, Sentence, Topic, register
from association.involvements.sentences import describe_period
from association.people.models import Consent, ConsentPurpose, PersonEmail
from cms.backoffice.link_permissions import link_if_allowed
from cms.core.french import french_date
from newsletter.audiences.models import ONLY_ACCEPTS, Contact, SubscriptionPreference, select_owner
from newsletter.audiences.outcomes import (
    ChangeContactAddress,
    ChangeContactEmployer,
    EndSubscription,
    KeepSubscription,
    SilenceContact,
)
from newsletter.issues.models import Newsletter


def build_newsletter_qualifier(path: str) -> Records:
    return Records("newsletter", "Newsletter", path, lambda _: Newsletter.objects.all(), Q(in_use=True))


def link_contact_owners(rows: QuerySet[Any]) -> Link:
    """Link the rows of contacts to the people who are these contacts. Most contacts are nobody."""
    known = Contact.objects.filter(address__in=PersonEmail.objects.values("address"))
    of_contacts = rows.filter(contact__in=known.values("pk"))
    return Link(of_contacts.annotate(owner_id=select_owner("contact__address")), "owner_id")


def _build_known_filter(asking: Asking) -> Q:
    """Return the filter for the preferences, or the consents, that were known on the day of a question."""
    if asking.is_today:
        return Q()
    return build_days_filter(SubscriptionPreference.objects.all(), "at", None, asking.day)


def _get_last_subscriptions(known: Q) -> tuple[QuerySet[Any], QuerySet[Any]]:
    """Return the subscriptions that are the last choice for their newsletter: of people, then of contacts."""
    preferences = SubscriptionPreference.objects.filter(known)
    same = Q(person=OuterRef("person"), newsletter=OuterRef("newsletter"))
    later = preferences.filter(same, at__gt=OuterRef("at"))
    granted = preferences.granted(known)
    return (
        preferences.filter(~Exists(later), Exists(granted.filter(same)), is_subscribed=True),
        granted.filter(person=None).active_subscriptions(known),
    )


def _build_last_subscription_filter(asking: Asking) -> Q:
    of_people, of_contacts = _get_last_subscriptions(_build_known_filter(asking))
    return Q(pk__in=of_people.values("pk")) | Q(pk__in=of_contacts.values("pk"))


def _exclude_refused(link: Link, known: Q) -> Link:
    """Leave out the subscriptions after which their person opted out, or refused newsletters in general."""
    since = Q(known, person=OuterRef(link.path), at__gte=OuterRef("at"))
    opt_outs = SubscriptionPreference.objects.filter(
        since, Q(newsletter=OuterRef("newsletter")) | Q(newsletter=None), is_subscribed=False
    )
    consents = Consent.objects.filter(purpose=ConsentPurpose.NEWSLETTERS)
    later = consents.filter(known, person=OuterRef("person"), at__gt=OuterRef("at"))
    refusals = consents.filter(since, ~Exists(later), given=False)
    return replace(link, rows=link.rows.filter(~Exists(opt_outs), ~Exists(refusals)))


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
class Preferences(BasePreferences):
    code = "subscription_choice"
    label = "Abonnements et désinscriptions"
    noun = "un choix d’abonnement"
    qualifiers = (
        build_newsletter_qualifier("newsletter"),
        Cases(
            "choice",
            "Choix",
            {
                "subscribed": Case("Abonnement", Q(is_subscribed=True)),
                "unsubscribed": Case(
                    "Désinscription d’une newsletter", Q(is_subscribed=False, newsletter__isnull=False)
                ),
                "unsubscribed_from_all": Case("Désinscription de toutes", Q(newsletter=None)),
                "last_subscribed": Case(
                    "Dernier abonnement, même suivi d’un refus de toutes", _build_last_subscription_filter
                ),
            },
        ),
        Choices("source", "Origine", "source", SubscriptionPreference.Source.choices),
    )
    person = ("person",)
    start = "at"
    unaffected_by = ALL_EVENTS

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        rows = self.filter_by_period(self.get_rows(), period, asking)
        return [Link(rows, "person"), link_contact_owners(rows)]

    def describe(self, row: SubscriptionPreference, reading: Reading) -> Sentence:
        origin = ". ".join(filter(None, (row.get_source_display(), row.proof_display)))
        return Sentence(describe_choice(row), [origin])


@register
class Subscriptions(BasePreferences):
    """It is apart from `Preferences` so that its heavy query runs only for the tab « En cours »."""

    code = "subscription"
    label = "Abonnements aux newsletters"
    noun = "un abonnement à une newsletter"
    qualifiers = (build_newsletter_qualifier("newsletter"),)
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

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Return the subscriptions that count for a closed newsletter too: a mere acceptance is none."""
        known = _build_known_filter(asking)
        if not period.is_now:
            subscriptions = SubscriptionPreference.objects.filter(known, is_subscribed=True)
            subscriptions = subscriptions.exclude(proof__has_key=ONLY_ACCEPTS)
            return [Link(subscriptions, "person"), link_contact_owners(subscriptions)]
        of_people, of_contacts = _get_last_subscriptions(known)
        links = [Link(of_people, "person"), link_contact_owners(of_contacts)]
        return [_exclude_refused(link, known) for link in links]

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


@dataclass(frozen=True)
class ContactTags(Selection):
    def get_choices(self, asking: Asking) -> list[tuple[str, str]]:
        return CustomFieldSet(Contact).tag_choices

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        return rows.filter(custom_values__has_any_keys=values)


@register
class Contacts(Involvement[Contact]):
    code = "newsletter_contact"
    label = "Contacts des newsletters"
    noun = "une adresse parmi les contacts des newsletters"
    qualifiers = (Choices("kind", "Nature", "kind", Contact.Kind.choices), ContactTags("tag", "Étiquette"))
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

    @property
    def can_be_current(self) -> bool:
        return False

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        return [Link(self.get_rows().filter(address__in=PersonEmail.objects.values("address")), "owner_id")]

    def describe(self, row: Contact, reading: Reading) -> Sentence:
        address = link_if_allowed(reverse("contact:edit", args=[row.pk]), row.address)
        details = [f"Adresse collectée le {french_date(row.known_since)} : {row.source}"]
        if row.custom_values and (tags := row.format_tags()):
            details.append(f"{TAGS_LABEL} : {tags}")
        return Sentence(format_html("{} ({})", address, row.get_kind_display().lower()), details)
