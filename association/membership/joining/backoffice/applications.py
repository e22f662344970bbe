"""The « Candidatures en ligne » back-office views, where staff review and answer applications."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING

import django_filters
from django import forms
from django.db.models import Case, IntegerField, Value, When
from django.urls import reverse
from django.utils import timezone
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column

from association.membership.backoffice.membership_actions import AdmitMemberView
from association.membership.joining.backoffice.acceptance import AcceptApplicationView, ApplicationTransition
from association.membership.joining.rules.applications import ApplicationAction
from association.membership.joining.services import applications as services
from association.membership.joining.services.similar_organisations import (
    SimilarOrganisation,
    find_similar_organisations,
)
from association.membership.models import Application, Membership
from association.membership.rules.lifecycle import Status
from association.organisations.rules.duplicates import REASON_LABELS
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link_to_record, mailto, tone_by
from cms.backoffice.filters import CHECKBOXES
from cms.backoffice.search import Number
from cms.backoffice.views.inspection import (
    SUMMARY_TAB,
    FieldsSection,
    Notice,
    RecordInspectView,
    TableSection,
)
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.organisations.models import Organisation


SAME_NUMBER = {"same_number": "même n° FINESS ou SIRET"}


class AnswerApplicantForm(forms.Form):
    answer = forms.CharField(
        label="Message au contact",
        max_length=1500,
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text="Ce texte lui est envoyé par e-mail et figure sur sa page de suivi.",
    )


class AskCorrectionView(ApplicationTransition):
    slug = "corriger"
    label = "Demander une correction"
    icon = "edit"
    service = staticmethod(services.ask_correction)
    transition = ApplicationAction.ASK_CORRECTION
    form_class = AnswerApplicantForm
    success_message = "votre demande est enregistrée."

    def get_consequences(self):
        return [
            f"{self.object.contact_name} reçoit un e-mail à {self.object.contact_email}, avec un lien pour "
            "corriger.",
            "La candidature revient dans la liste à étudier dès qu’elle est corrigée.",
        ]


class RefuseApplicationView(ApplicationTransition):
    slug = "refuser"
    label = "Refuser"
    icon = "cross"
    service = staticmethod(services.refuse)
    transition = ApplicationAction.REFUSE
    is_destructive = True
    form_class = AnswerApplicantForm
    success_message = "le refus est enregistré."

    def get_consequences(self):
        return [
            "La candidature est close, sans être soumise à une décision d’admission.",
            self.describe_email(),
        ]

    def describe_email(self) -> str:
        if not self.object.has_contact:
            return "Aucun e-mail n’est envoyé : prévenez l’organisation."
        return f"{self.object.contact_name} reçoit votre motif par e-mail, à {self.object.contact_email}."


class ApplicationInspectView(RecordInspectView):
    def get_summary(self):
        day = french_date(timezone.localdate(self.object.created_at))
        return f"{self.object.get_state_display()} · déposée le {day}"

    def get_notices(self):
        application = self.object
        if application.state == Application.State.UNCONFIRMED:
            return [
                Notice(
                    "Le contact n’a pas encore confirmé son adresse e-mail : "
                    "l’auteur de la demande n’est pas "
                    "vérifié."
                )
            ]
        membership = application.membership
        if membership and AdmitMemberView.is_available(self.request.user, membership):
            button = (AdmitMemberView.label, reverse("membership:admit", args=[membership.pk]))
            return [Notice("La candidature attend la décision d’admission.", "info", button)]
        return []

    def get_sections(self):
        similar = find_similar_organisations(self.object)
        people = [
            self.build_person_section(heading, role)
            for heading, role in (("Contact", "contact"), ("Représentant", "holder"), ("Suppléant", "deputy"))
            if getattr(self.object, f"{role}_name")
        ]
        submitted_fields = [
            "name",
            "type",
            "finess",
            "siret",
            "street",
            "address_extra",
            "postcode",
            "city",
            "college",
            ("Mode d’adhésion", lambda application: application.get_joining_display()),
            "network",
            "billing_email",
            "training_email",
            "message",
            ("Textes acceptés", lambda application: [str(text) for text in application.texts.all()]),
        ]
        tracking_fields = [
            "state",
            "confirmed_at",
            "contact_phone",
            "answer",
            "decided_by",
            "decided_at",
            ("Organisation", "organisation"),
            ("Adhésion", "membership"),
        ]
        return [
            self.build_fields_section("Informations saisies", submitted_fields),
            *people,
            self.similar_organisations_section(similar),
            self.build_fields_section("Suivi", tracking_fields),
        ]

    def build_person_section(self, heading: str, role: str) -> FieldsSection:
        return self.build_fields_section(
            heading,
            [
                ("Nom", lambda application: getattr(application, f"{role}_name")),
                ("Fonction", f"{role}_function"),
                ("Adresse e-mail", lambda application: mailto(getattr(application, f"{role}_email"))),
            ],
        )

    def similar_organisations_section(self, similar: Sequence[SimilarOrganisation]) -> TableSection:
        statuses = dict(
            Membership.objects.open()
            .filter(organisation__in=[match.organisation.pk for match in similar])
            .values_list("organisation", "status")
        )
        rows = []
        for match in similar:
            organisation = match.organisation
            row = [
                link_to_record(organisation),
                ", ".join(organisation.address_lines),
                organisation.finess or organisation.siret or "",
                Status(statuses[organisation.pk]).label if organisation.pk in statuses else "aucune",
                self.format_match_reasons(organisation, match.reasons),
            ]
            rows.append(row)
        headings = ["Organisation", "Adresse", "Numéro", "Adhésion", "Ressemblance"]
        return TableSection(
            "Organisations similaires déjà enregistrées",
            headings,
            rows,
            "Aucune : une fiche sera créée.",
            tab=SUMMARY_TAB,
        )

    def format_match_reasons(self, organisation: Organisation, reasons: Iterable[str]) -> str:
        labels = [(REASON_LABELS | SAME_NUMBER)[reason] for reason in reasons]
        if organisation.pk == self.object.organisation_id:
            labels.insert(0, "choisie dans le formulaire" if not self.object.is_over else "rattachée")
        return ", ".join(labels)


get_application_tone = tone_by(
    "state",
    warning=[Application.State.RECEIVED],
    info=[Application.State.CORRECTION],
    success=[Application.State.ACCEPTED],
    danger=[Application.State.REFUSED],
)


class ApplicationFilterSet(WagtailFilterSet):
    state = django_filters.MultipleChoiceFilter(label="Statut", choices=Application.State, widget=CHECKBOXES)

    class Meta:
        model = Application
        fields: list[str] = []


class ApplicationViewSet(RecordViewSet):
    """The viewset where staff read, compare and answer the applications submitted on the public form."""

    model = Application
    icon = "mail"
    add_enabled = False
    edit_enabled = False
    inspect_view_class = ApplicationInspectView
    filterset_class = ApplicationFilterSet
    search_fields = ("name", "city", "contact_last_name")
    search_numbers = (Number.stored_in("finess"), Number(r"(?P<siret__startswith>\d{9}|\d{14})"))
    ordering = ("rank", "created_at", "pk")
    transitions = (AcceptApplicationView, AskCorrectionView, RefuseApplicationView)
    form_fields = []
    list_display = [
        "name",
        Column("city", label="Commune", sort_key="city"),
        Column("college", label="Collège souhaité", classname="bo-wide"),
        Column("contact_name", label="Contact", classname="bo-wide"),
        AbsoluteDateColumn("created_at", label="Déposée le", sort_key="created_at"),
        StatusColumn(
            "get_state_display",
            label="Statut",
            sort_key="state",
            tone=get_application_tone,
        ),
    ]
    export = [
        ("Organisation", "name"),
        ("Type", "type"),
        ("Commune", "city"),
        ("FINESS", "finess"),
        ("SIRET", "siret"),
        ("Collège souhaité", "college"),
        ("Contact", "contact_name"),
        ("Adresse e-mail", "contact_email"),
        ("Statut", "get_state_display"),
        ("Déposée le", "created_at"),
        ("Étudiée par", "decided_by"),
        ("Étudiée le", "decided_at"),
    ]

    def get_queryset(self, request):
        """Annotate `rank`, to list first those awaiting review, then a correction, then confirmation."""
        order = (Application.State.RECEIVED, Application.State.CORRECTION, Application.State.UNCONFIRMED)
        ranks = [When(state=state, then=Value(rank)) for rank, state in enumerate(order)]
        related = ("type", "college", "organisation", "membership__organisation", "decided_by")
        return Application.objects.select_related(*related).annotate(
            rank=Case(*ranks, default=Value(len(order)), output_field=IntegerField())
        )


application_viewset = ApplicationViewSet()
