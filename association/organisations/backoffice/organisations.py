"""Back-office views for organisations: list, detail page, form and chooser."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import Model
from django.urls import reverse
from django.utils.html import format_html, format_html_join
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button

from association.custom_fields.forms import CustomFieldsModelForm, CustomFieldsPanel
from association.custom_fields.lists import CustomColumnsMixin, TagView
from association.involvements.backoffice import StoryMixin
from association.involvements.revert_view import RevertViewSet
from association.organisations.backoffice.closures import ClosureView
from association.organisations.contact_details import CONTACT_DETAILS
from association.organisations.forms import OrderYearMixin
from association.organisations.models import Department, Organisation
from association.organisations.services import deletion
from association.organisations.territory import department_codes, find_department
from association.organisations.towns import find_department_for_town
from association.questions.editor import CONDITION_VIEW
from association.questions.lists import QuestionIndexView
from cms.backoffice import detail_buttons
from cms.backoffice.choosers import RecordChooserViewSet
from cms.backoffice.display import link_to_record, mailto, phone_link
from cms.backoffice.filters import AsOfDateFilterSet
from cms.backoffice.search import Number
from cms.backoffice.transitions import TransitionView
from cms.backoffice.trash.services import TRASH_RETENTION
from cms.backoffice.views.inspection import (
    FieldsSection,
    Notice,
    RecordInspectView,
)
from cms.core.french import french_date
from cms.core.modules import Module, ModuleFieldsMixin, is_enabled

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


# The « Supprimer » action, offered for an organisation that nothing refers to.


class DeleteMistakeView(TransitionView):
    slug = "supprimer"
    label = "Supprimer"
    icon = "bin"
    permission_required = "add"
    is_destructive = True
    consequences = [
        f"La fiche, créée par erreur, reste {TRASH_RETENTION.days} jours "
        "dans la corbeille, puis est effacée.",
        "Aucun autre élément n’y est rattaché.",
    ]
    success_message = "la fiche est supprimée."
    service = staticmethod(deletion.delete_unused_organisation)
    service_argument = "organisation"
    guard = staticmethod(deletion.check_unused)

    def get_detail_url(self, record):
        return super().get_detail_url(record) if record.pk else reverse(self.index_url_name)


@detail_buttons.register
def get_delete_buttons(record: Model, user: AbstractUser) -> list[Button]:
    if not (isinstance(record, Organisation) and DeleteMistakeView.is_available(user, record)):
        return []
    url = reverse("organisation:supprimer", args=[record.pk])
    return [Button("Supprimer", url=url, icon_name="bin", priority=90)]


@detail_buttons.register
def get_closure_buttons(record: Model, user: AbstractUser) -> list[Button]:
    """Offer the action to those who cannot edit the organisation, whose form has the same dates."""
    if user.has_perm("organisations.change_organisation"):
        return []
    if not (isinstance(record, Organisation) and ClosureView.is_available(user, record)):
        return []
    url = reverse("organisation:fermeture", args=[record.pk])
    return [Button(ClosureView.label, url=url, icon_name=ClosureView.icon, priority=80)]


class OrganisationForm(ModuleFieldsMixin, OrderYearMixin, CustomFieldsModelForm):
    """The organisation form, which derives the department from the address unless staff choose it.

    It rejects attaching an organisation to a legal entity while it has an open membership of its own.
    """

    fields_by_module = {
        Module.BILLING: (
            "service_code",
            "order_number",
            "order_year",
            "requires_service_code",
            "requires_order_number",
        )
    }

    manual_fields = forms.MultipleChoiceField(
        label="Champs protégés",
        choices=Organisation.ManualFieldGroup,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text=Organisation._meta.get_field("manual_fields").help_text,
    )

    def clean(self):
        data = super().clean()
        attached = self.instance.pk and data.get("parent") and "parent" in self.changed_data
        if attached and self.instance.memberships.open().exists():
            raise ValidationError(
                {
                    "parent": "Cette organisation a sa propre adhésion en cours. Terminez-la d’abord "
                    "(une fusion dans l’entité juridique, par exemple)."
                }
            )
        has_moved = "postcode" in self.changed_data and "department" not in self.changed_data
        if has_moved or not data.get("department"):
            data["department"] = find_department(data.get("postcode")) or data.get("department")
        if not (data["department"] or data.get("postcode")):
            code = find_department_for_town(data.get("city") or "", department_codes())
            data["department"] = Department.objects.filter(code=code).first()
        return data


CONTACT_FIELD_NAMES = [detail.name for detail in CONTACT_DETAILS]
ORGANISATION_FORM_PANELS = [
    MultiFieldPanel(
        [
            FieldPanel("display_name"),
            FieldPanel("name"),
            FieldPanel("short_name"),
            FieldRowPanel([FieldPanel("kind"), FieldPanel("type")]),
            FieldPanel("parent"),
        ],
        heading="Identité",
    ),
    MultiFieldPanel(
        [FieldRowPanel([FieldPanel("finess"), FieldPanel("siret"), FieldPanel("rna")])],
        heading="Identifiants",
    ),
    MultiFieldPanel(
        [
            FieldRowPanel([FieldPanel("sector"), FieldPanel("cancer_status")]),
            FieldPanel("is_regional_referral_centre"),
        ],
        heading="Activité",
    ),
    MultiFieldPanel(
        [
            FieldPanel("service_code"),
            FieldRowPanel([FieldPanel("order_number"), FieldPanel("order_year")]),
            FieldRowPanel([FieldPanel("requires_service_code"), FieldPanel("requires_order_number")]),
        ],
        heading="Facturation",
        classname="collapsed",
    ),
    MultiFieldPanel(
        [
            FieldPanel("street"),
            FieldPanel("address_extra"),
            FieldRowPanel([FieldPanel("postcode"), FieldPanel("city")]),
            FieldPanel("department"),
            FieldRowPanel([FieldPanel("latitude"), FieldPanel("longitude")]),
        ],
        heading="Adresse et position",
    ),
    MultiFieldPanel(
        [
            FieldRowPanel([FieldPanel(name) for name in CONTACT_FIELD_NAMES[:2]]),
            *map(FieldPanel, CONTACT_FIELD_NAMES[2:]),
        ],
        heading="Coordonnées générales",
    ),
    CustomFieldsPanel(),
    InlinePanel(
        "contacts",
        heading="Contacts",
        label="contact",
        panels=[
            FieldPanel("role"),
            FieldRowPanel([FieldPanel("name"), FieldPanel("label")]),
            FieldRowPanel([FieldPanel("email"), FieldPanel("phone")]),
            FieldPanel("public"),
        ],
    ),
    MultiFieldPanel(
        [
            FieldPanel("closed_on"),
            FieldPanel("suspended_from"),
            FieldPanel("suspended_until"),
            FieldRowPanel([FieldPanel("source"), FieldPanel("source_date")]),
            FieldPanel("notes"),
            FieldPanel("manual_fields"),
        ],
        heading="Suivi",
    ),
]


def format_position(organisation: Organisation) -> str:
    """Format the coordinates as French text, or say what the map does without them."""
    if not organisation.map_position:
        return "Absente de la carte : vérifiez son code postal et sa commune."
    if not organisation.has_position:
        return "Centre de la commune (position approximative)"
    latitude = organisation.latitude
    longitude = organisation.longitude
    north = "nord" if latitude >= 0 else "sud"
    east = "est" if longitude >= 0 else "ouest"
    return f"{abs(latitude):.5f}° {north}, {abs(longitude):.5f}° {east}".replace(".", ",")


TRACKING_FIELDS = [
    "notes",
    "source",
    "source_date",
    ("Champs protégés", Organisation.describe_manual_fields),
    "created_at",
    "updated_at",
]


class OrganisationInspectView(StoryMixin, RecordInspectView):
    """The detail page of an organisation. association.membership extends it."""

    tracking_fields = TRACKING_FIELDS

    def get_object_queryset(self):
        related = ("type", "parent", "department")
        return Organisation.objects.select_related(*related)

    def get_summary(self):
        parts = [*self.get_standing(), self.object.town]
        return format_html_join(" · ", "{}", ((part,) for part in parts if part))

    def get_standing(self) -> list[object]:
        """Return what the summary says before the town."""
        parent = self.object.parent
        return [format_html("Site de « {} »", link_to_record(parent)) if parent else self.object.type]

    def get_notices(self):
        organisation = self.object
        notices = []
        if organisation.closed_on:
            notices.append(Notice(f"Fermée depuis le {french_date(organisation.closed_on)}."))
        return notices + [Notice(str(suspension)) for suspension in organisation.announced_suspensions]

    def get_field_sections(self):
        organisation = self.object
        identifiers = [("Référence interne", "reference"), "finess", "siret", "rna"]
        if is_enabled(Module.BILLING):
            identifiers += ["service_code", ("N° d’engagement", format_order_number)]
        return [
            self.build_fields_section("Identité", IDENTITY_FACTS),
            self.build_fields_section("Identifiants", identifiers),
            self.build_fields_section(
                "Activité",
                ["sector", ("Statut en cancérologie", "cancer_status"), "is_regional_referral_centre"],
            ),
            self.build_fields_section(
                "Adresse", [("Adresse", format_postal_address), "department", ("Position", format_position)]
            ),
            self.build_fields_section("Coordonnées", CONTACT_FACTS),
            FieldsSection("Champs personnalisés", list(organisation.describe_custom_values().items())),
            self.build_fields_section("Suivi", self.tracking_fields),
        ]


def format_order_number(organisation: Organisation) -> str:
    if not organisation.order_number:
        return ""
    return f"{organisation.order_number}, pour la cotisation {organisation.order_year}"


def format_postal_address(organisation: Organisation) -> str:
    return "\n".join(organisation.address_lines)


def format_email_link(organisation: Organisation) -> str:
    return mailto(organisation.email)


def format_phone_link(organisation: Organisation) -> str:
    return phone_link(organisation.phone)


def get_legal_entity(organisation: Organisation) -> Organisation | str | None:
    if organisation.is_site_without_parent:
        return "Site sans entité juridique : il adhère en son nom propre."
    return organisation.parent


LINKED_FACTS = {"phone": ("Téléphone", format_phone_link), "email": ("Adresse e-mail", format_email_link)}
#: The list also has the details of the representative.
CONTACT_HEADINGS = {"phone": "Téléphone de l’organisation", "email": "Adresse e-mail de l’organisation"}
CONTACT_FACTS = [LINKED_FACTS.get(name, name) for name in CONTACT_FIELD_NAMES]
IDENTITY_FACTS = [
    "display_name",
    "name",
    "short_name",
    "kind",
    "type",
    ("Entité juridique", get_legal_entity),
]


class OrganisationViewSet(CustomColumnsMixin, RevertViewSet):
    model = Organisation
    icon = "home"
    add_label = "Ajouter une organisation"
    index_view_class = QuestionIndexView
    inspect_view_class = OrganisationInspectView
    filterset_class = AsOfDateFilterSet
    transitions = [TagView, ClosureView]
    extra_views: Sequence[tuple[str, type, str]] = [
        ("supprimer/<int:pk>/", DeleteMistakeView, "supprimer"),
        CONDITION_VIEW,
    ]
    search_fields = ("search_text",)
    search_numbers = (
        Number.reference("O"),
        Number.stored_in("finess"),
        Number(r"(?P<siret__startswith>\d{9}|\d{14})"),
        Number.stored_in("rna"),
        Number.phone("phone"),
        Number.phone("contacts__phone"),
        Number.stored_in("licences__number"),
    )
    search_order = 10
    ordering = ("display_name", "pk")
    edit_handler = ObjectList(ORGANISATION_FORM_PANELS, base_form_class=OrganisationForm)
    list_display = [
        "display_name",
        Column("town", label="Commune", sort_key="city"),
        Column("department_id", label="Dépt", sort_key="department", classname="bo-wide"),
        Column("type", label="Type", sort_key="type__label", classname="bo-wide"),
    ]
    export = [
        ("Référence", "reference"),
        ("Nom affiché", "display_name"),
        ("Raison sociale", "name"),
        ("Sigle", "short_name"),
        ("Personnalité juridique", "get_kind_display"),
        ("Type", "type"),
        ("Entité juridique", "parent"),
        ("N° FINESS", "finess"),
        ("N° SIRET", "siret"),
        ("N° RNA", "rna"),
        ("Secteur", "get_sector_display"),
        ("Statut en cancérologie", "get_cancer_status_display"),
        ("Pôle régional", "is_regional_referral_centre"),
        ("Adresse", "street"),
        ("Complément", "address_extra"),
        ("Code postal", "postcode"),
        ("Commune", "city"),
        ("Département", "department_id"),
        ("Latitude", "latitude"),
        ("Longitude", "longitude"),
        *((CONTACT_HEADINGS.get(detail.name, detail.label), detail.name) for detail in CONTACT_DETAILS),
        ("Fermée le", "closed_on"),
        ("Activité suspendue à partir du", "suspended_from"),
        ("Reprise le", "suspended_until"),
        ("E-mail de facturation", "billing_email"),
        ("Code service Chorus Pro", "service_code"),
        ("N° d’engagement", "order_number"),
        ("Année du n° d’engagement", "order_year"),
        ("Exige un code service", "requires_service_code"),
        ("Exige un n° d’engagement", "requires_order_number"),
    ]

    def get_queryset(self, request):
        organisations = Organisation.objects.select_related("type", "parent").prefetch_related("contacts")
        return organisations.defer("notes", "search_text")


class OrganisationChooserViewSet(RecordChooserViewSet):
    model = Organisation
    icon = "home"
    search_fields = ("search_text",)
    choose_one_text = "Choisir une organisation"
    choose_another_text = "Choisir une autre organisation"
    edit_item_text = "Modifier cette organisation"
    add_url_name = "organisation:add"
    extra_columns = (("Commune", "town"), ("Type", "type"), ("Personnalité juridique", "get_kind_display"))

    def get_object_list(self):
        return Organisation.objects.select_related("type").defer("notes", "search_text")

    def describe_choice(self, organisation):
        return ", ".join(filter(None, (str(organisation), organisation.town)))


organisation_chooser = OrganisationChooserViewSet("organisation_chooser")
