"""The back-office list, detail page and dashboard panels of funding charters."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

import django_filters
from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.html import format_html
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column

from cms.backoffice import dashboard
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link_to_record, status_tag, tone_by
from cms.backoffice.filters import CHECKBOXES
from cms.backoffice.search import Number
from cms.backoffice.views.inspection import FieldsSection, Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today as this_day
from cms.core.french import euros, format_percent
from training.catalogue.models import Course, CourseSession
from training.charter.backoffice import invoicing, payments, row_actions
from training.charter.backoffice.charter_actions import CHARTER_ACTION_VIEWS
from training.charter.backoffice.missing_items import SEND_AGAIN_WARNING
from training.charter.backoffice.sections import (
    build_checklist_section,
    build_funding_section,
    build_speakers_sections,
)
from training.charter.backoffice.signed_documents import CharterPdfView
from training.charter.companies import get_undeclared_seats, get_unreviewed_companies
from training.charter.ledger import SignedLine
from training.charter.models import Funder, FundingCharter
from training.charter.points_to_check import get_warnings_since_signature
from training.charter.rules.independence import ShareLevel
from training.charter.rules.lifecycle import CharterState
from training.charter.services.content import (
    get_counted_contributions,
    get_industry_shares,
    get_unmet_requirements,
    get_year_funding,
)
from training.charter.services.years import is_premature

if TYPE_CHECKING:
    from association.people.models import User


LEVEL_SUFFIXES = {
    ShareLevel.FINE: "",
    ShareLevel.WARNING: " (à surveiller)",
    ShareLevel.BLOCKED: " (au-delà du seuil)",
}
get_state_tone = tone_by(
    "state", warning=[CharterState.SUBMITTED, CharterState.SIGNED], success=[CharterState.PUBLISHED]
)


class CharterInspectView(RecordInspectView):
    @cached_property
    def signed_lines(self) -> dict[str, SignedLine]:
        return payments.get_year_signed_lines(self.object)

    def get_summary(self):
        charter = self.object
        return " · ".join(part for part in (charter.get_state_display(), charter.reason.rstrip(".")) if part)

    def get_notices(self):
        charter = self.object
        notices = [Notice(SEND_AGAIN_WARNING)] if charter.is_changed_since_sent else []
        if (
            charter.state == CharterState.PUBLISHED
            and FundingCharter.objects.filter(course=charter.course, version__gt=charter.version).exists()
        ):
            notices.append(Notice("Un avenant est en préparation. Le site affiche cette version.", "info"))
        if charter.state == CharterState.SIGNED and is_premature(charter):
            notices.append(
                Notice(
                    f"Ce dossier pourra être mis en ligne quand la prochaine session sera en {charter.year}.",
                    "info",
                )
            )
        notices += map(Notice, get_warnings_since_signature(charter))
        if charter.received_pending:
            notices.append(Notice("Des montants reçus doivent être relus par une autre personne."))
        if not charter.is_signed and charter.review_note:
            notices.append(Notice(f"Remarque du signataire : {charter.review_note}"))
        return notices + payments.get_invoice_notices(charter, self.signed_lines.values(), self.request.user)

    def get_sections(self):
        charter = self.object
        sections = []
        if not charter.is_signed:
            sections.append(build_checklist_section(charter, get_unmet_requirements(charter)))
        account_steps = ["reviewed_by", "reviewed_at", "signed_by"] if charter.reviewed_at else []
        return [
            *sections,
            self.about(get_year_funding(charter)),
            build_funding_section(charter, self.signed_lines, self.request.user),
            *payments.build_invoices_sections(self.signed_lines.values(), self.request.user),
            *build_speakers_sections(charter, self.request.user),
            self.build_fields_section(
                "Étapes de validation",
                [
                    "opened_by", "opened_at", *account_steps, "signatory", "capacity", "signer_email",
                    "sent_at", "signed_at", "valid_until", "published_at", "closed_at",
                    "closing_note", ("Dossier signé", pdf_link), ("Empreinte SHA-256", "checksum"),
                ],
            ),
            self.versions(),
        ]  # fmt: skip

    def about(self, funding: list[dict]) -> FieldsSection:
        charter = self.object
        course_share = get_industry_shares(charter, get_counted_contributions(funding)).course
        rows = [
            ("Formation" if charter.course.is_training else "Événement", link_to_record(charter.course)),
            ("Année", str(charter.year)),
            ("Budget", euros(charter.budget) if charter.budget is not None else "Non indiqué"),
            (
                "Part des entreprises",
                f"{format_percent(course_share.percentage)}{LEVEL_SUFFIXES[course_share.level]}",
            ),
            ("Aucun financement industriel", "Déclaré" if charter.nothing_received else "Non déclaré"),
        ]
        return FieldsSection("Dossier de financement", rows)

    def versions(self) -> TableSection:
        rows = [
            [
                link_to_record(charter, f"Version {charter.version}"),
                str(charter.year),
                status_tag(charter.get_state_display(), get_state_tone(charter)),
                charter.reason,
            ]
            for charter in FundingCharter.objects.filter(course=self.object.course).order_by("-version")
        ]
        return TableSection("Toutes les versions", ["Version", "Année", "Statut", "Objet"], rows)


def pdf_link(charter: FundingCharter) -> str:
    if not charter.document_checksum:
        return ""
    url = reverse("fundingcharter:pdf", args=[charter.pk])
    return format_html('<a href="{}">Télécharger le PDF</a>', url)


class CharterFilterSet(WagtailFilterSet):
    state = django_filters.MultipleChoiceFilter(label="Statut", choices=CharterState, widget=CHECKBOXES)
    year = django_filters.NumberFilter(label="Année")


class CharterViewSet(RecordViewSet):
    """The charter views. There is no edit form: a charter opens with its course and changes by actions."""

    model = FundingCharter
    icon = "clipboard-list"
    add_enabled = edit_enabled = False
    inspect_view_class = CharterInspectView
    filterset_class = CharterFilterSet
    search_fields = ("course__search_text",)
    search_numbers = (Number.reference("FI", "lines"), Number.reference("FI", "lines__origin"))
    select_related = ("course__provider", "text")
    ordering = ("-year", "course__search_text", "-version")
    transitions = CHARTER_ACTION_VIEWS
    extra_views = (
        ("financement/<int:pk>/modifier/", row_actions.FollowLineView, "line"),
        ("financement/<int:pk>/facturer/", invoicing.InvoiceLineView, "invoice"),
        ("facture/<int:pk>/rattacher/", invoicing.TieInvoiceView, "tie"),
        ("facture/<int:pk>/detacher/", invoicing.UntieInvoiceView, "untie"),
        ("liens/<int:pk>/ecrire/", row_actions.RequestDeclarationView, "ask"),
        ("liens/<int:pk>/papier/", row_actions.UsePaperDeclarationView, "paper_declaration"),
        ("signee/<int:pk>/", CharterPdfView, "pdf"),
    )
    form_fields = []
    list_display = [
        "course",
        Column("year", label="Année", accessor=lambda charter: str(charter.year), sort_key="year"),
        Column("version", label="Version", classname="bo-wide"),
        StatusColumn(
            "state",
            label="Statut",
            accessor="get_state_display",
            sort_key="state",
            tone=get_state_tone,
        ),
        AbsoluteDateColumn(
            "valid_until", label="Valable jusqu’au", sort_key="valid_until", classname="bo-wide"
        ),
    ]
    export = [
        ("Formation", "course"),
        ("Année", "year"),
        ("Version", "version"),
        ("Statut", "get_state_display"),
        ("Budget", "budget"),
        ("Aucun financement industriel", "nothing_received"),
        ("Signé le", "signed_at"),
        ("Valable jusqu’au", "valid_until"),
        ("Empreinte", "checksum"),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).defer("content")


charters = CharterViewSet()


# Dashboard panels.

MAX_PANEL_ENTRIES = 5
#: A charter appears on the dashboard this long before it expires.
EXPIRY_NOTICE_PERIOD = timedelta(days=60)
EXPIRY_URGENT_PERIOD = timedelta(days=14)


def _build_panel(
    title: str, charters: QuerySet[FundingCharter], view_name: str = "inspect", **query: str
) -> dashboard.DashboardPanel:
    """Build a dashboard panel whose entries link to `view_name`, and whose list is filtered by `query`."""
    return dashboard.build_panel(
        title,
        charters.select_related("course"),
        reverse("fundingcharter:index", query=query),
        describe=lambda charter: charter.course.title,
        get_url=lambda charter: reverse(f"fundingcharter:{view_name}", args=[charter.pk]),
        max_lines=MAX_PANEL_ENTRIES,
    )


@dashboard.register(permission="charter.change_fundingcharter")
def charters_to_complete_panel(user: User) -> dashboard.DashboardPanel:
    """List the draft charters of courses with an upcoming session."""
    dated = CourseSession.objects.not_cancelled().filter(
        course=OuterRef("course"), starts_at__gt=timezone.now()
    )
    waiting = FundingCharter.objects.filter(Exists(dated), state=CharterState.DRAFT)
    return _build_panel(
        "Dossiers de financement à compléter", waiting.order_by("opened_at"), state=CharterState.DRAFT
    )


@dashboard.register(permission="charter.review_fundingcharter")
def received_amounts_panel(user: User) -> dashboard.DashboardPanel:
    """List the charters whose received amounts, entered by someone else, await review."""
    waiting = FundingCharter.objects.exclude(received_pending={}).exclude(received_noted_by=user)
    return _build_panel("Montants reçus à relire", waiting.order_by("updated_at"), "relire-recu")


@dashboard.register(permission="charter.review_fundingcharter", priority=dashboard.Priority.HIGH)
@dashboard.until_changed
def undeclared_companies_panel() -> dashboard.DashboardPanel | None:
    """List the online courses whose text names a company, or whose seats one pays, outside their charter."""
    online = FundingCharter.objects.in_force()
    if not online:
        return None
    paid = {seat.course_id for seat in get_undeclared_seats(online)}
    suspect = online.filter(Q(pk__in=list(get_unreviewed_companies(online))) | Q(course__in=paid))
    return _build_panel("Entreprises absentes du registre", suspect, state=CharterState.PUBLISHED)


@dashboard.register(permission="charter.review_funder")
def funder_kinds_panel(user: User) -> dashboard.DashboardPanel:
    """List the funders for which someone else has requested a change of kind."""
    return dashboard.build_panel(
        "Natures de financeurs à confirmer",
        Funder.objects.exclude(requested_kind="").exclude(asked_by=user),
        reverse("funder:index"),
        describe=lambda funder: funder.name,
        get_url=lambda funder: reverse("funder:confirmer-nature", args=[funder.pk]),
        max_lines=MAX_PANEL_ENTRIES,
    )


@dashboard.register(permission="charter.change_fundingcharter")
def charters_to_publish_panel(user: User) -> dashboard.DashboardPanel:
    """List the signed charters to publish, except those for a later year than their next session."""
    upcoming = CourseSession.objects.not_cancelled().filter(
        course=OuterRef("course"), starts_at__gt=timezone.now()
    )
    waiting = FundingCharter.objects.alias(next_year=Subquery(upcoming.values("starts_at__year")[:1])).filter(
        Q(year__lte=this_day().year) | Q(year__lte=F("next_year")), state=CharterState.SIGNED
    )
    return _build_panel(
        "Formations et événements à mettre en ligne", waiting, "publier", state=CharterState.SIGNED
    )


@dashboard.register(permission="charter.change_fundingcharter", priority=dashboard.Priority.HIGH)
def expiring_charters_panel(user: User) -> dashboard.DashboardPanel:
    """List the published charters that expire soon or have expired, unless their course is finished."""
    day = this_day()
    expiring = FundingCharter.objects.filter(
        state=CharterState.PUBLISHED, valid_until__lte=day + EXPIRY_NOTICE_PERIOD
    )
    expiring = expiring.exclude(course__in=Course.objects.finished())
    # What one person published without any date to come may simply leave the catalogue.
    upcoming = CourseSession.objects.filter(course=OuterRef("course"), starts_at__gt=timezone.now())
    expiring = expiring.filter(Exists(upcoming) | Q(is_self_declared=False))
    panel = _build_panel(
        "Dossiers de financement à renouveler", expiring.order_by("valid_until"), state=CharterState.PUBLISHED
    )
    panel.is_urgent = expiring.filter(valid_until__lte=day + EXPIRY_URGENT_PERIOD).exists()
    return panel


dashboard.register_quick_link(
    "Formations", "course:index", icon="openquote", permission="catalogue.change_course"
)
dashboard.register_quick_link(
    "Sessions", "coursesession:index", icon="date", permission="catalogue.change_coursesession"
)
