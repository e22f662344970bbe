"""Back-office screens for the directory of care services."""

from __future__ import annotations

from typing import TYPE_CHECKING

import django_filters
from django import forms
from django.contrib import messages
from django.db.models import Model, QuerySet
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button

from association.organisations.backoffice.organisations import organisation_chooser
from care.care_services.details import get_service_details
from care.care_services.forms import ServiceForm
from care.care_services.kinds import SERVICE_KINDS_BY_CODE, SUPPORT, kind_choices
from care.care_services.services import crises, service_contacts
from care.entries.backoffice.entries import CreateEntryView, EntryDetailView, EntryFilterSet, EntryViewSet
from care.entries.status import get_entry_status, get_entry_tone
from care.models import CareService, CrisisDirectory
from cms.backoffice import dashboard, detail_buttons
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, display_value
from cms.backoffice.fields import SearchableCheckboxSelect
from cms.backoffice.filters import RelatedRecordsField
from cms.backoffice.search import Number
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import FieldsSection
from cms.core.french import format_count
from cms.site.editorial.models import Crisis
from cms.site.pages.templatetags.typography import phone

if TYPE_CHECKING:
    from association.people.models import User


# The « Ouvrir un annuaire de crise » action opens a directory during a crisis.

CRISIS_ACTION_LABEL = "Ouvrir un annuaire de crise"
CHANGE_SERVICE_PERMISSION = "care.change_careservice"


class CrisisDirectoryForm(forms.Form):
    note = forms.CharField(
        label="Informations importantes",
        max_length=300,
        required=False,
        help_text="Affichées au-dessus de la liste.",
    )
    services = RelatedRecordsField(
        label="Fiches confirmées aujourd’hui",
        queryset=None,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="Décochez les structures que vous n’avez pas pu joindre : leur date de confirmation ne "
        "change pas.",
    )

    def __init__(self, *args, lines: QuerySet[CareService], **kwargs) -> None:
        super().__init__(*args, **kwargs)
        field = self.fields["services"]
        field.queryset = lines
        self.initial["services"] = list(lines)
        field.label_from_instance = lambda service: " · ".join(
            filter(
                None,
                (
                    str(service),
                    phone(service.telephone),
                    "" if service.validated_on else "pas encore publiée",
                ),
            )
        )


class CrisisDirectoryView(ActionView):
    """The action that opens, reconfirms or closes the crisis directory of the kind given in `?nature=`."""

    label = CRISIS_ACTION_LABEL
    button_label = "Ouvrir et confirmer"
    permission_required = "change"
    form_class = CrisisDirectoryForm
    template_name = "care/care_services/backoffice/crisis.html"
    consequences = [
        "La page de crise renvoie vers cet annuaire, qui affiche l’« accès en temps de crise » de "
        "chaque fiche.",
        "Les fiches cochées sont immédiatement marquées « confirmée » à la date du jour.",
        "Une fiche cochée non publiée est mise en ligne immédiatement, avec une mention. Elle est "
        "soumise à l’autorité de tutelle dans le prochain lot et retirée en cas de refus.",
    ]

    def dispatch(self, request, *args, **kwargs):
        self.kind = SERVICE_KINDS_BY_CODE.get(request.GET.get("nature"))
        if self.user_has_permission(self.permission_required):
            if crises.get_ongoing_crisis() is None:
                messages.warning(request, crises.NO_CRISIS)
                return redirect(self.get_back_url())
            if self.kind is None:
                return render(
                    request,
                    "care/care_services/backoffice/choose_kind.html",
                    {"kinds": SERVICE_KINDS_BY_CODE.values(), "label": CRISIS_ACTION_LABEL},
                )
        return super().dispatch(request, *args, **kwargs)

    @cached_property
    def open_directory(self) -> CrisisDirectory | None:
        return CrisisDirectory.open_now().filter(kind=self.kind.code).first()

    def get_initial(self):
        return {"note": self.open_directory.note} if self.open_directory else {}

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"lines": crises.get_eligible_services(self.kind.code)}

    def get_page_subtitle(self):
        return self.kind.label

    def perform(self, data):
        if "close" in self.request.POST:
            self.success_message = "cet annuaire est retiré de la page de crise."
            return crises.close_directory(kind=self.kind.code)
        self.success_message = (
            f"l’annuaire est ouvert : {format_count(len(data['services']), 'fiche confirmée')}."
        )
        return crises.open_directory(kind=self.kind.code, user=self.request.user, **data)


@detail_buttons.register
def crisis_directory_buttons(record: Model, user: User) -> list[Button]:
    is_offered = (
        isinstance(record, Crisis)
        and record.state == Crisis.State.ON
        and user.has_perm(CHANGE_SERVICE_PERMISSION)
    )
    return (
        [Button(CRISIS_ACTION_LABEL, url=reverse("careservice:crisis"), icon_name="site", priority=20)]
        if is_offered
        else []
    )


@dashboard.register(permission=CHANGE_SERVICE_PERMISSION, priority=dashboard.Priority.HIGH)
def ongoing_crisis_panel(user: User) -> dashboard.DashboardPanel | None:
    if crises.get_ongoing_crisis() is None:
        return None
    url = reverse("careservice:crisis")
    lines = [
        (f"Reconfirmer : {directory}", f"{url}?nature={directory.kind}")
        for directory in CrisisDirectory.open_now()
    ]
    return dashboard.DashboardPanel(
        "Crise en cours", 1, url, [(CRISIS_ACTION_LABEL, url), *lines], is_urgent=True
    )


# The « Offres de soins » screens: the service list, the detail page and staff actions.


class StaffServiceForm(ServiceForm):
    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for name in {"care_types", "sites"} & self.fields.keys():
            self.fields[name].widget = SearchableCheckboxSelect(choices=self.fields[name].choices)
        if "organisation" in self.fields:
            self.fields["organisation"].widget = organisation_chooser.widget_class()
            if self.kind.code == SUPPORT:
                organisation_field = self.fields["organisation"]
                organisation_field.help_text = "Un professionnel de ville s’inscrit lui-même, sur le site."

    def get_parts(self, entry):
        (legend, names), *others = super().get_parts(entry)
        is_private_practice = entry and entry.is_private_practice
        identifiers = ["rpps"] if is_private_practice else []
        staff_part = ("Informations internes", ("contact_email", *identifiers, "notes"))
        return [(legend, names if is_private_practice else ("organisation", *names)), *others, staff_part]


class AddServiceView(CreateEntryView):
    """The creation view, which first asks for the kind of service because the form depends on it."""

    def dispatch(self, request, *args, **kwargs):
        self.kind = SERVICE_KINDS_BY_CODE.get(request.GET.get("nature"))
        if self.kind is None and self.user_has_permission(self.permission_required):
            return render(
                request,
                "care/care_services/backoffice/choose_kind.html",
                {"kinds": SERVICE_KINDS_BY_CODE.values(), "label": self.label},
            )
        return super().dispatch(request, *args, **kwargs)

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"kind": self.kind.code}

    def get_page_subtitle(self):
        return self.kind.label


class RequestConfirmationView(TransitionView):
    slug = "ecrire"
    label = "Demander une confirmation"
    icon = "mail"
    service = staticmethod(service_contacts.ask_to_confirm)
    service_argument = "service"
    allows_bulk = True
    success_message = "l’e-mail est en cours d’envoi."
    consequences = (
        "Le responsable de la fiche reçoit un lien pour la confirmer ou la corriger, sans créer de compte.",
    )
    guard = staticmethod(service_contacts.check_can_ask_to_confirm)


class RecordWithdrawalView(TransitionView):
    slug = "retirer"
    label = "Retirer de l’annuaire"
    icon = "cross"
    is_destructive = True
    service = staticmethod(service_contacts.withdraw)
    service_argument = "service"
    success_message = "la fiche est retirée."
    consequences = (
        "La fiche est immédiatement retirée du site, de la recherche, des données ouvertes et des "
        "prochains dépliants.",
        "Le nom et les coordonnées sont définitivement effacés. Seule la date du retrait est conservée.",
    )
    guard = staticmethod(service_contacts.check_can_withdraw)

    def perform(self, data):
        super().perform(data)


class ServiceDetailView(EntryDetailView):
    def get_directory_sections(self):
        details = [] if self.object.withdrawn_on else get_service_details(self.object, professional=True)
        fields = [(detail.label, display_value(detail.text)) for detail in details]
        return [FieldsSection("Aperçu pour les professionnels", fields)]


class ServiceFilterSet(EntryFilterSet):
    kind = django_filters.ChoiceFilter(label="Nature", choices=kind_choices, empty_label="Toutes")


class ServiceViewSet(EntryViewSet):
    model = CareService
    icon = "help"
    add_label = "Ajouter une offre"
    entry_form = StaffServiceForm
    add_view_class = AddServiceView
    inspect_view_class = ServiceDetailView
    filterset_class = ServiceFilterSet
    search_fields = (*EntryViewSet.search_fields, "city")
    search_numbers = (Number.reference("S"), Number.stored_in("rpps"))
    search_order = 65
    select_related = ("organisation",)
    list_display = [
        "title",
        Column("organisation", label="Établissement", sort_key="organisation__search_text"),
        Column("get_kind_display", label="Nature", sort_key="kind"),
        StatusColumn("status", label="Statut", accessor=get_entry_status, tone=get_entry_tone),
        AbsoluteDateColumn("confirmed_on", label="Confirmée le", sort_key="confirmed_on"),
    ]
    export = [
        ("Référence", "reference"),
        ("Nom", "title"),
        ("Établissement", "organisation"),
        ("Nature", "get_kind_display"),
        ("Commune", "town"),
        ("Téléphone", "telephone"),
        ("Prix", "get_price_display"),
        ("Statut", get_entry_status),
        ("Confirmée le", "confirmed_on"),
        ("Validée le", "validated_on"),
    ]
    sections = [
        (
            "Fiche",
            [
                "kind",
                "organisation",
                "summary",
                "website",
                "crisis_access",
                *CareService.SUSPENSION_FIELDS,
                "closed_on",
            ],
        ),
        ("Informations internes", ["contact_email", "rpps", "withdrawn_on", "notes"]),
    ]
    transitions = (*EntryViewSet.transitions, RequestConfirmationView, RecordWithdrawalView)
    extra_views = (("crise/", CrisisDirectoryView, "crisis"),)


care_services = ServiceViewSet()
