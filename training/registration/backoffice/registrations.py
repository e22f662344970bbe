"""The « Inscriptions » viewset, with the list of registrations and their detail page."""

import django_filters
from django import forms
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets import AdminDateInput

from association.people.models import Profession
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn
from cms.backoffice.filters import CHECKBOXES, DateFilter, RelatedRecordsFilter, checkbox_filter
from cms.backoffice.search import Number
from cms.backoffice.views.inspection import FieldsSection, Notice, RecordInspectView
from cms.core.primary_keys import parse_pk
from training.billing.backoffice.detail_sections import get_fee_section
from training.catalogue.backoffice.event_scope import EventScopeViewSet
from training.catalogue.event_access import filter_allowed
from training.catalogue.models import Course, CourseSession, TicketType
from training.registration.backoffice import attendance_views, check_in, session_documents
from training.registration.backoffice.actions import (
    REGISTRATION_ACTION_VIEWS,
    ReissueCertificateView,
)
from training.registration.backoffice.attendance_grid import AttendanceGridView
from training.registration.backoffice.detail_parts import link_to
from training.registration.backoffice.listing import RegistrationIndexView
from training.registration.backoffice.notification_recipients import get_registrations_to_call
from training.registration.backoffice.orders import ORDER_ACTION_VIEWS
from training.registration.backoffice.seat_assignment import WalkInView
from training.registration.backoffice.session_views import (
    NotifyChangesView,
    RegisterSpeakersView,
    StaffRegistrationView,
)
from training.registration.backoffice.writing import WriteToParticipantsView, WriteToParticipantView
from training.registration.models import Option, Registration
from training.registration.rules.lifecycle import State
from training.registration.services.addresses import get_participant_address
from training.registration.services.certificates import get_valid_certificate, is_outdated
from training.registration.tones import get_state_tone

#: Displayed in place of the reply to an accessibility request once its text has been purged.
PURGED_TEXT_PLACEHOLDER = "Texte effacé un mois après la session"


def replaced_by(registration: Registration) -> Registration | None:
    return getattr(registration, "replaced_by", None)


def describe_order(registration: Registration) -> str | None:
    order = registration.order
    return f"{order}, {order.ordered_by} ({order.email})" if order else None


class RegistrationInspectView(RecordInspectView):
    def get_summary(self):
        return self.object.state_for_staff

    def get_notices(self):
        person = self.object.person
        if person is None:
            return [
                Notice("Les données de la personne ont été effacées. Sa place reste comptabilisée.", "info")
            ]
        if person.preferred_email is None:
            return [Notice("Cette personne n’a pas d’adresse e-mail : prévenez-la autrement.")]
        return []

    def get_sections(self):
        replies = [
            (reply.answered_display, reply.answer or PURGED_TEXT_PLACEHOLDER)
            for reply in self.object.needs_answers.select_related("answered_by")
        ]
        workplace_fields = ["organisation", "workplace"] if self.object.workplace else ["organisation"]
        return [
            self.build_fields_section(
                "Inscription",
                [
                    "session",
                    "person",
                    ("Adresse e-mail", get_participant_address),
                    "ticket_type",
                    "profession",
                    *workplace_fields,
                    "asked_at",
                    "asked_by",
                    ("Commande", describe_order),
                    ("Convocation", "convocation"),
                    "offered_until",
                    "cancellation_reason",
                    "replaces",
                    ("Remplacé par", replaced_by),
                ],
            ),
            self.build_fields_section("Besoins particuliers", ["needs", "diet"]),
            FieldsSection("Réponses à sa demande", replies),
            get_fee_section(self.object, self.request.user),
            FieldsSection("Réponses aux questions", self.object.get_answers()),
            *self.get_attendance_sections(),
        ]

    def get_attendance_sections(self):
        """Return the section showing attendance by half-day and the certificate, if there are any marks."""
        latest_marks = {mark.slot: mark for mark in self.object.marks.select_related("slot").order_by("pk")}
        if not latest_marks:
            return []
        facts = [
            (str(slot), "Présent" if mark.present else "Absent")
            for slot, mark in sorted(latest_marks.items(), key=lambda item: item[0].starts_at)
        ]
        if certificate := get_valid_certificate(self.object):
            facts.append(
                ("Certificat", link_to("registration:certificate", self.object, "Télécharger (PDF)"))
            )
            name = f"Au nom de « {certificate.content['person']} »"
            if is_outdated(certificate):
                facts.append(
                    (name, link_to("registration:certify_again", self.object, "Délivrer de nouveau"))
                )
            else:
                facts.append(
                    (
                        name,
                        "En cas d’erreur, corrigez la fiche de la personne : un lien pour délivrer de "
                        "nouveau le certificat apparaîtra ici.",
                    )
                )
        return [FieldsSection("Présence", facts)]


class RegistrationFilterSet(WagtailFilterSet):
    state = django_filters.MultipleChoiceFilter(label="Statut", choices=State, widget=CHECKBOXES)
    ticket_type = django_filters.MultipleChoiceFilter(label="Billet", widget=CHECKBOXES)
    options = django_filters.MultipleChoiceFilter(label="Atelier ou option", widget=CHECKBOXES)
    when = django_filters.ChoiceFilter(
        label="Période",
        method="filter_when",
        empty_label="Toutes",
        choices=[("ahead", "À venir"), ("past", "Passées")],
    )
    since = DateFilter(
        label="À partir du", field_name="session__starts_at", lookup_expr="date__gte", widget=AdminDateInput
    )
    until = DateFilter(
        label="Jusqu’au", field_name="session__starts_at", lookup_expr="date__lte", widget=AdminDateInput
    )

    course = RelatedRecordsFilter(
        label="Formation",
        field_name="session__course",
        queryset=lambda request: filter_allowed(
            Course.objects.filter(sessions__registrations__isnull=False).distinct(), request.user
        ),
    )
    profession = RelatedRecordsFilter(
        label="Profession",
        queryset=lambda request: Profession.objects.filter(pk__in=Registration.objects.values("profession")),
    )

    #: The page of a session links to this filter. There are too many sessions to offer them here.
    session = RelatedRecordsFilter(
        label="Session",
        queryset=lambda request: filter_allowed(CourseSession.objects.all(), request.user, "view"),
        widget=forms.MultipleHiddenInput,
    )
    to_call = checkbox_filter("À prévenir par téléphone", "filter_to_call")

    def __init__(self, *args, **kwargs):
        """Offer the tickets, workshops and options only in the list of a session that has some."""
        super().__init__(*args, **kwargs)
        session_id = parse_pk(self.data.get("session"))
        rows = Option.objects.filter(question__terms__course__sessions=session_id).select_related("question")
        if session_id and (rows := rows.order_by("question__sort_order", "sort_order")):
            self.filters["options"].extra["choices"] = [(row.pk, f"{row} ({row.question})") for row in rows]
        else:
            del self.filters["options"]
        if session_id and (kinds := TicketType.objects.filter(course__sessions=session_id)):
            self.filters["ticket_type"].extra["choices"] = [(kind.pk, kind.label) for kind in kinds]
        else:
            del self.filters["ticket_type"]

    def filter_to_call(self, queryset, name, value):
        if not value:
            return queryset
        return queryset.filter(pk__in=[row.pk for row in get_registrations_to_call(queryset)])

    def filter_when(self, queryset, name, value):
        now = timezone.now()
        wanted = {"ahead": {"session__ends_at__gt": now}, "past": {"session__ends_at__lte": now}}
        return queryset.filter(**wanted[value])


class RegistrationViewSet(EventScopeViewSet):
    """A viewset without add or edit views: registrations are made from a session and changed by actions."""

    model = Registration
    icon = "tick-inverse"
    add_enabled = edit_enabled = False
    index_view_class = RegistrationIndexView
    inspect_view_class = RegistrationInspectView
    filterset_class = RegistrationFilterSet
    search_fields = ("person__search_text", "session__course__search_text")
    search_numbers = (Number(r"(?P<certificates__code>[0-9A-Z]{12})"), Number.stored_in("fee__order_number"))
    select_related = (
        "session__course",
        "person",
        "organisation",
        "profession",
        "fee",
        "ticket_type",
        "replaced_by__person",
    )
    ordering = ("-asked_at", "-pk")
    transitions = (*REGISTRATION_ACTION_VIEWS, *ORDER_ACTION_VIEWS)
    record_write_view_class = WriteToParticipantView
    write_view_class = WriteToParticipantsView
    extra_views = (
        ("certificat/<int:pk>/", attendance_views.CertificateDownloadView, "certificate"),
        ("refaire-le-certificat/<int:pk>/", ReissueCertificateView, "certify_again"),
        ("session/<int:pk>/inscrire/", StaffRegistrationView, "sign_up"),
        ("session/<int:pk>/intervenants/", RegisterSpeakersView, "sign_up_speakers"),
        ("session/<int:pk>/venu/", WalkInView, "walk_in"),
        ("session/<int:pk>/prevenir/", NotifyChangesView, "notify_changes"),
        ("session/<int:pk>/feuille/", attendance_views.SendAttendanceSheetView, "send_sheet"),
        ("session/<int:pk>/accueil/", check_in.CheckInView, "check_in"),
        ("session/<int:pk>/badges.pdf", check_in.BadgesPdfView, "badges"),
        ("session/<int:pk>/presence/", AttendanceGridView, "roll"),
        ("session/<int:pk>/emargement.pdf", attendance_views.AttendanceSheetPdfView, "attendance_sheet_pdf"),
        ("session/<int:pk>/joindre/", session_documents.UploadSessionDocumentView, "add_document"),
        ("document/<int:pk>/", session_documents.SessionDocumentDownloadView, "document_file"),
        ("document/<int:pk>/retirer/", session_documents.RemoveSessionDocumentView, "remove_document"),
    )
    form_fields = []
    list_display = [
        Column("person", label="Personne", accessor="person", sort_key="person__search_text"),
        Column("course", label="Formation", accessor="session.course"),
        AbsoluteDateColumn(
            "starts_at", label="Session", accessor="session.starts_at", sort_key="session__starts_at"
        ),
        StatusColumn(
            "state",
            label="Statut",
            accessor="state_for_staff",
            sort_key="state",
            tone=get_state_tone,
        ),
        AbsoluteDateColumn("asked_at", label="Demandée le", sort_key="asked_at", classname="bo-wide"),
    ]
    export = [
        ("Formation : référence", "session.course.reference"),
        ("Formation", "session.course"),
        ("Session", "session.starts_at"),
        ("Personne : référence", lambda row: getattr(row.person, "reference", "")),
        ("Nom", lambda row: getattr(row.person, "last_name", "")),
        ("Prénom", lambda row: getattr(row.person, "first_name", "")),
        # Those who only manage events can write to participants, but cannot take their addresses away.
        (
            "Adresse e-mail",
            lambda row: getattr(row.person, "preferred_email", ""),
            "registration.view_registration",
        ),
        ("Profession", "profession"),
        ("Au titre de : référence", lambda row: getattr(row.organisation, "reference", "")),
        ("Organisation", "workplace_name"),
        ("Billet", "ticket_type"),
        ("Aménagement", "needs"),
        ("Régime alimentaire", "diet"),
        ("Statut", "state_for_staff"),
        ("Demandée le", "asked_at"),
    ]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Registration]:
        return super().get_queryset(request).prefetch_related("person__emails", "options__question")


registrations = RegistrationViewSet()
