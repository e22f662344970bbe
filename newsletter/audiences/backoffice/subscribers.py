"""The back-office list of those who subscribe to a newsletter, and of those who unsubscribed."""

from collections.abc import Iterable

import django_filters
from django.db.models import Q
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column

from association.people.models import Person
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, tone_by
from cms.backoffice.search import EMAIL_SEARCH_FIELD, search_words
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression, address_hash
from newsletter.issues.models import Newsletter


def add_subscriber_details(preferences: Iterable[SubscriptionPreference]) -> list[SubscriptionPreference]:
    """Set the `name`, `address` and `status` of rows of latest_choices(), in a constant number of queries."""
    rows = list(preferences)
    people = Person.objects.prefetch_related("emails").in_bulk({row.owner_id for row in rows} - {None})
    suppressed = set(Suppression.objects.values_list("address_hash", flat=True))
    for row in rows:
        person = people.get(row.owner_id)
        row.name = str(person or row.contact)
        row.address = (person.preferred_email or "") if person else row.contact.address
        is_blocked = address_hash(row.address) in suppressed
        if not row.is_active:
            row.status = "Désinscrit"
        elif is_blocked:
            row.status = "Abonné, adresse bloquée"
        else:
            row.status = "Abonné"
    return rows


def get_newsletter_name(preference: SubscriptionPreference) -> str:
    return str(preference.newsletter or "Toutes les newsletters")


class SubscriberFilterSet(WagtailFilterSet):
    newsletter = django_filters.ModelChoiceFilter(
        label="Newsletter",
        queryset=Newsletter.objects.all(),
        method="filter_newsletter",
        empty_label="Toutes",
    )
    status = django_filters.ChoiceFilter(
        label="Statut",
        method="filter_status",
        choices=[("oui", "Abonnés"), ("non", "Désinscrits")],
        empty_label="Tous",
    )
    source = django_filters.ChoiceFilter(
        label="Origine", choices=SubscriptionPreference.Source, empty_label="Toutes"
    )

    def filter_newsletter(self, queryset, name, value):
        """Keep the choices about a newsletter, and the opt-outs from all that no later choice overrides."""
        choices = queryset.filter(newsletter=value)
        overridden = Q(person__in=choices.exclude(person=None).values("person")) | Q(
            contact__in=choices.exclude(contact=None).values("contact")
        )
        return queryset.filter(Q(newsletter=value) | Q(~overridden, newsletter=None))

    def filter_status(self, queryset, name, value):
        return queryset.filter(is_active=value == "oui")


class SubscriberIndexView(RecordIndexView):
    page_title = "Abonnés et désinscrits"

    def get_table(self, object_list):
        return super().get_table(add_subscriber_details(object_list))

    def export_rows(self, queryset):
        return super().export_rows(add_subscriber_details(queryset))


class SubscriberViewSet(RecordViewSet):
    model = SubscriptionPreference
    icon = "mail"
    add_enabled = edit_enabled = False
    form_fields = []
    index_view_class = SubscriberIndexView
    filterset_class = SubscriberFilterSet
    search_fields = ("person__search_text", "contact__search_text")
    search_order = None
    ordering = ("-at", "-pk")
    list_display = [
        Column("name", label="Nom"),
        Column("address", label="Adresse e-mail", classname="bo-wide"),
        Column("newsletter_name", label="Newsletter", accessor=get_newsletter_name),
        StatusColumn(
            "status",
            label="Statut",
            tone=tone_by("status", success=["Abonné"], warning=["Abonné, adresse bloquée"]),
        ),
        AbsoluteDateColumn("at", label="Date", sort_key="at", classname="bo-wide"),
        Column("get_source_display", label="Origine", sort_key="source", classname="bo-wide"),
    ]
    sections = (
        (
            "Choix d’abonnement",
            [
                ("Destinataire", "subscriber"),
                ("Newsletter", get_newsletter_name),
                "is_subscribed",
                "at",
                "source",
                ("Preuve", "proof_display"),
            ],
        ),
    )
    export = [
        ("Nom", "name"),
        ("Adresse e-mail", "address"),
        ("Newsletter", get_newsletter_name),
        ("Statut", "status"),
        ("Date", "at"),
        ("Origine", "get_source_display"),
        ("Preuve", "proof_display"),
    ]

    def get_queryset(self, request):
        return SubscriptionPreference.objects.latest_choices().select_related("newsletter", "contact")

    def search(self, queryset, text):
        people = search_words(Person.objects.all(), (EMAIL_SEARCH_FIELD,), text)
        contacts = search_words(Contact.objects.all(), ("search_text",), text)
        return queryset.filter(Q(owner_id__in=people.values("pk")) | Q(contact__in=contacts.values("pk")))


subscribers = SubscriberViewSet()
