"""Back-office views for contacts (recipients outside the network) and for the suppression list."""

from __future__ import annotations

from typing import Any, cast

import django_filters
from django import forms
from django.db.models import QuerySet
from django.shortcuts import redirect
from django.urls import path, reverse
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.forms.models import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton

from association.custom_fields.forms import build_tags_field
from association.custom_fields.lists import CustomColumnsMixin, TagFilterMixin, TagView
from association.custom_fields.models import TAGS_LABEL, CustomFieldSet
from association.custom_fields.rules import YES
from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.filters import CHECKBOXES
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression
from newsletter.audiences.services.suppression_list import get_suppression_reason, suppress
from newsletter.audiences.tags import get_or_create_tag_keys, parse_tags

CONTACT_FIELDS = ["address", "name", "organisation", "kind", "source", "known_since"]


class ContactForm(WagtailAdminModelForm):
    """The form of a contact, in which staff tick its tags or type new ones."""

    tags = build_tags_field(TAGS_LABEL, [])
    new_tags = forms.CharField(
        label="Nouvelles étiquettes",
        required=False,
        max_length=500,
        help_text="Séparées par des virgules : « Sage-femme, Congrès 2027 ». La personne a le droit de les "
        "connaître : n’y mettez aucune donnée de santé.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        choices = CustomFieldSet(Contact).tag_choices
        cast(forms.ChoiceField, self.fields["tags"]).choices = choices
        self.initial["tags"] = [key for key, _ in choices if key in self.instance.custom_values]
        if not choices:
            del self.fields["tags"]

    def clean_new_tags(self) -> list[str]:
        try:
            return parse_tags(self.cleaned_data["new_tags"])
        except ValueError as error:
            raise forms.ValidationError(str(error)) from None

    def save(self, commit: bool = True) -> Contact:
        typed_keys = get_or_create_tag_keys(self.cleaned_data["new_tags"]).values()
        self.instance.custom_values = dict.fromkeys([*self.cleaned_data.get("tags", ()), *typed_keys], YES)
        return super().save(commit)


class ContactTagView(TagView):
    allows_bulk = True

    def can_create_tags(self) -> bool:
        """Let whoever manages the contacts create their tags, which concern no other record."""
        return True


class ContactIndexView(RecordIndexView):
    def setup(self, *args: Any, **kwargs: Any) -> None:
        """Show the tags after the name, if the network has any."""
        super().setup(*args, **kwargs)
        definitions = CustomFieldSet(Contact)
        if definitions.tags:
            tags = Column(
                "tags", label=TAGS_LABEL, accessor=lambda row: definitions.format_tags(row.custom_values)
            )
            columns = list(self.columns)
            position = [column.name for column in columns].index("__str__")
            columns.insert(position + 1, tags)
            self.columns = columns


class ContactInspectView(RecordInspectView):
    """Detail page of a contact, with their subscription history as proof of consent.

    A contact who is a known person has no page other than that person's.
    """

    def get(self, request, *args, **kwargs):
        if request.user.has_perm("people.view_person") and (owner := self.object.get_owner()):
            return redirect(owner.get_backoffice_url())
        return super().get(request, *args, **kwargs)

    def get_sections(self):
        rows = get_preference_rows(self.object.subscription_preferences.all())
        suppression_reason = get_suppression_reason(self.object.address)
        message = (
            f"Adresse bloquée : {Suppression.Reason(suppression_reason).label.lower()}."
            if suppression_reason
            else ""
        )
        history = TableSection(
            "Newsletters", PREFERENCE_HEADINGS, rows, empty=message or "Aucun abonnement ni désinscription."
        )
        fields = [*CONTACT_FIELDS, (TAGS_LABEL, Contact.format_tags)]
        return [self.build_fields_section("Contact", fields), history]


class ContactFilterSet(TagFilterMixin, WagtailFilterSet):
    kind = django_filters.MultipleChoiceFilter(label="Nature", choices=Contact.Kind, widget=CHECKBOXES)
    known = django_filters.ChoiceFilter(
        label="Personne du réseau",
        method="filter_known",
        choices=[("oui", "Oui"), ("non", "Non")],
        empty_label="Tous",
    )

    def filter_known(self, queryset, name, value):
        return queryset.filter(owner_id__isnull=value == "non")


class ContactViewSet(CustomColumnsMixin, RecordViewSet):
    model = Contact
    filterset_class = ContactFilterSet
    icon = "user"
    add_label = "Ajouter un contact"
    edit_handler = ObjectList(
        [FieldPanel(name) for name in (*CONTACT_FIELDS, "tags", "new_tags")], base_form_class=ContactForm
    )
    transitions = [ContactTagView]
    index_view_class = ContactIndexView
    search_fields = ("search_text",)
    ordering = ("search_text",)
    list_display = [
        "__str__",
        Column("organisation", label="Organisation", classname="bo-wide"),
        Column("get_kind_display", label="Nature", sort_key="kind"),
        Column(
            "known", label="Personne du réseau", accessor=lambda contact: "Oui" if contact.owner_id else ""
        ),
        AbsoluteDateColumn(
            "known_since", label="Date de collecte", sort_key="known_since", classname="bo-wide"
        ),
    ]
    inspect_view_class = ContactInspectView
    export = [
        ("Adresse e-mail", "address"),
        ("Nom", "name"),
        ("Organisation", "organisation"),
        ("Nature", "get_kind_display"),
        ("Source", "source"),
    ]

    def get_queryset(self, request):
        return Contact.objects.with_owner()


class SuppressionIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        url = reverse(self.viewset.get_url_name("suppress"))
        button = HeaderButton("Bloquer une adresse", url=url, icon_name="cross")
        return (
            [*super().header_buttons, button] if self.user_has_permission("add") else super().header_buttons
        )


class SuppressEmailForm(forms.Form):
    address = forms.EmailField(label="Adresse e-mail", max_length=254)
    reason = forms.ChoiceField(label="Motif", choices=Suppression.Reason)
    evidence = forms.CharField(
        label="Justificatif",
        max_length=300,
        help_text="Par exemple « Courrier du 12 mars 2026 ». N’indiquez ni nom ni adresse.",
    )


class SuppressEmailView(ActionView):
    label = "Bloquer une adresse"
    icon = "cross"
    permission_required = "add"
    is_destructive = True
    form_class = SuppressEmailForm
    consequences = [
        "Cette adresse ne recevra plus de newsletter, même si elle figure dans un import.",
        "L’adresse n’est pas conservée en clair.",
    ]

    def perform(self, data):
        """Name the address in the message, and return no record, because the record does not know it."""
        suppress(user=self.request.user, **data)
        self.success_message = f"« {data['address']} » ne recevra plus de newsletter."


class SuppressionViewSet(RecordViewSet):
    model = Suppression
    index_view_class = SuppressionIndexView
    icon = "cross"
    add_enabled = edit_enabled = False
    form_fields = []
    ordering = ("-at",)
    list_display = [
        "__str__",
        AbsoluteDateColumn("at", label="Depuis le", sort_key="at"),
        Column("evidence", label="Justificatif", classname="bo-wide"),
    ]
    sections = (("Adresse bloquée", ["reason", "evidence", "at"]),)
    export = [("Motif", "get_reason_display"), ("Depuis le", "at"), ("Justificatif", "evidence")]

    def get_urlpatterns(self):
        return [
            *super().get_urlpatterns(),
            path("ecarter/", self.construct_view(SuppressEmailView), name="suppress"),
        ]


contacts = ContactViewSet()
suppressions = SuppressionViewSet()


# The subscriptions and opt-outs below are shown with their proof on the detail page of a contact.

PREFERENCE_HEADINGS = ["Newsletter", "Abonnement", "Date", "Origine", "Preuve"]


def get_preference_rows(preferences: QuerySet[SubscriptionPreference]) -> list[list[str]]:
    return [
        [
            str(preference.newsletter or "Toutes les newsletters"),
            "Oui" if preference.is_subscribed else "Non",
            french_date(preference.at),
            preference.get_source_display(),
            preference.proof_display,
        ]
        for preference in preferences.select_related("newsletter")
    ]
