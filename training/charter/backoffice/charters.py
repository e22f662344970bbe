"""The back-office list, detail page and dashboard panels of funding charters."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta
from typing import TYPE_CHECKING

import django_filters
from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html, format_html_join
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column

from cms.backoffice import dashboard
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link_to_record, status_tag, tone_by
from cms.backoffice.filters import CHECKBOXES
from cms.backoffice.search import Number
from cms.backoffice.views.inspection import FieldsSection, Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today as this_day
from cms.core.french import euros, format_count, french_date
from training.catalogue.models import CourseSession
from training.charter.backoffice import row_actions
from training.charter.backoffice.charter_actions import CHARTER_ACTION_VIEWS
from training.charter.backoffice.legal_routes import describe_legal_route
from training.charter.backoffice.missing_items import render_missing_item_link
from training.charter.backoffice.points_to_check import get_warnings_since_signature
from training.charter.backoffice.signed_documents import CharterPdfView
from training.charter.companies import get_undeclared_seats, get_unreviewed_companies
from training.charter.documents import format_interest, format_line_amount, format_percent
from training.charter.models import Funder, FundingCharter, ProgrammeInterest
from training.charter.rules.independence import ShareLevel
from training.charter.rules.lifecycle import CharterState
from training.charter.services import approval
from training.charter.services.content import (
    get_charter_lines,
    get_counted_contributions,
    get_industry_shares,
    get_team_with_interests,
    get_unmet_requirements,
    get_year_funding,
    has_valid_declaration,
)
from training.charter.services.legal import get_required_filings
from training.charter.services.turns import get_next_approvers
from training.charter.services.years import is_premature

if TYPE_CHECKING:
    from association.people.models import User


LEVEL_SUFFIXES = {
    ShareLevel.FINE: "",
    ShareLevel.WARNING: " (à surveiller)",
    ShareLevel.BLOCKED: " (au-delà du seuil)",
}
#: The states that wait for someone other than the author, with the French participle of the next step.
AWAITED_STEPS = {CharterState.SUBMITTED: "relu", CharterState.REVIEWED: "signé"}
LINE_ACTIONS = (("fundingcharter:line", "Modifier"), ("fundingcharter:drop", "Retirer"))
get_state_tone = tone_by(
    "state", warning=[*AWAITED_STEPS, CharterState.SIGNED], success=[CharterState.PUBLISHED]
)


class CharterInspectView(RecordInspectView):
    def get_summary(self):
        charter = self.object
        return " · ".join(part for part in (charter.get_state_display(), charter.reason.rstrip(".")) if part)

    def get_notices(self):
        charter = self.object
        notices = []
        if (
            charter.state == CharterState.PUBLISHED
            and FundingCharter.objects.filter(course=charter.course, version__gt=charter.version).exists()
        ):
            notices.append(Notice("Un avenant est en préparation. Le site affiche cette version.", "info"))
        if step := AWAITED_STEPS.get(charter.state):
            people = ", ".join(map(str, get_next_approvers(charter)))
            if people:
                sentence = f"Personnes habilitées : {people}."
            else:
                sentence = "Aucun autre compte n’a les droits nécessaires."
            notices.append(Notice(f"Ce dossier doit être {step}. {sentence}", "info"))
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
            notices.append(Notice(f"Remarques du relecteur : {charter.review_note}"))
        return notices

    def get_sections(self):
        charter = self.object
        sections = []
        if not charter.is_signed:
            rows = [[render_missing_item_link(item, charter)] for item in get_unmet_requirements(charter)]
            if charter.state in AWAITED_STEPS:
                empty = "Aucun élément manquant."
            else:
                empty = "Aucun élément manquant : envoyez le dossier en relecture."
            sections.append(TableSection("À compléter avant la mise en ligne", ["À faire"], rows, empty))
        funding = get_year_funding(charter)
        return [
            *sections,
            self.about(funding),
            self.lines(funding),
            self.people(),
            self.build_fields_section(
                "Étapes de validation",
                [
                    "opened_by", "opened_at", "reviewed_by", "reviewed_at", "signed_by", "signed_at",
                    ("Au nom de", "signatory"), "capacity", "valid_until", "published_at", "closed_at",
                    "closing_note", ("Dossier signé", pdf_link), ("Empreinte SHA-256", "checksum"),
                ],
            ),
            self.versions(),
        ]  # fmt: skip

    def about(self, funding: list[dict]) -> FieldsSection:
        charter = self.object
        course_share = get_industry_shares(charter, get_counted_contributions(funding)).course
        rows = [
            ("Formation", link_to_record(charter.course)),
            ("Année", str(charter.year)),
            ("Budget", euros(charter.budget) if charter.budget is not None else "Non indiqué"),
            (
                "Part des entreprises",
                f"{format_percent(course_share.percentage)}{LEVEL_SUFFIXES[course_share.level]}",
            ),
            ("Aucun financement industriel", "Déclaré" if charter.nothing_received else "Non déclaré"),
        ]
        return FieldsSection("Dossier de financement", rows)

    def lines(self, funding: list[dict]) -> TableSection:
        """List the funding lines under their funders' signed names, followed by the withdrawn lines."""
        is_final = self.object.state in (CharterState.AMENDED, CharterState.CLOSED)
        actions = () if is_final or not self.user_has_permission("change") else LINE_ACTIONS
        payer_names = {line["reference"]: line["payer"] for line in funding}
        rows = [
            [
                payer_names[line.reference],
                f"{line.get_category_display()} : {line.purpose}",
                euros(line.amount),
                line.agreement or "À indiquer",
                describe_legal_route(line, route),
                _render_action_links(actions, line.pk),
            ]
            for line, route in get_required_filings(get_charter_lines(self.object))
        ]
        rows += [
            [line["payer"], line["purpose"], format_line_amount(line), line["agreement"], "", ""]
            for line in funding
            if line["withdrawn"]
        ]
        headings = ["Financeur", "Objet", "Montant", "Convention", "Démarche de l’entreprise", "Actions"]
        return TableSection("Financements", headings, rows, "Aucun.")

    def people(self) -> TableSection:
        headings = ["Personne", "Rôle", "Liens d’intérêts"]
        if not self.object.accepts_declarations:
            rows = []
            for signed_member in self.object.content["team"]:
                interests = ", ".join(format_interest(link) for link in signed_member["interests"])
                if not interests:
                    interests = "Aucun" if signed_member["declared_on"] else "Non déclarés"
                rows.append([signed_member["name"], signed_member["role"], interests])
            return TableSection("Intervenants", headings, rows)
        can_change = self.user_has_permission("change")
        can_read_declarations = self.request.user.has_perm(row_actions.READ_DECLARATIONS_PERMISSION)
        rows = []
        for member, interest in get_team_with_interests(self.object):
            actions = ""
            if can_change and interest:
                actions = _render_action_links(
                    get_interest_actions(interest, can_read_declarations), interest.pk
                )
            rows.append(
                [member.trainer.person, member.get_role_display(), declaration_label(interest), actions]
            )
        empty = "Aucun intervenant n’est indiqué sur la fiche de la formation."
        return TableSection("Intervenants", [*headings, "Actions"], rows, empty)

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


def declaration_label(interest: ProgrammeInterest | None) -> str:
    """Describe the state of a person's declaration of interests, in French."""
    if interest is None or interest.declaration is None:
        asked_at = interest.asked_at if interest else None
        return f"Demandés le {french_date(asked_at)}" if asked_at else "À demander"
    declaration = interest.declaration
    if not has_valid_declaration(interest):
        return f"Déclaration du {french_date(declaration.declared_on)}, à renouveler"
    if declaration.nothing_to_declare:
        return f"Aucun, déclaré le {french_date(declaration.declared_on)}"
    links = format_count(declaration.links.count(), "lien")
    if not interest.relevance:
        return f"{links}, à examiner"
    mitigation = f" : {interest.get_mitigation_display().lower()}" if interest.mitigation else ""
    return f"{links}, {interest.get_relevance_display().lower()}{mitigation}"


def get_interest_actions(
    interest: ProgrammeInterest | None, can_read_declarations: bool
) -> tuple[tuple[str, str], ...]:
    """Return the actions available on a person's interests, as (URL name, label) pairs."""
    if interest is not None and interest.charter.is_signed:
        return () if has_valid_declaration(interest) else (("fundingcharter:ask", "Demander"),)
    if interest is not None and has_valid_declaration(interest):
        nothing = interest.declaration.nothing_to_declare
        examine = () if nothing else (("fundingcharter:examine", "Examiner"),)
        return (*examine, ("fundingcharter:ask", "Redemander"))
    on_paper = (("fundingcharter:paper_declaration", "Déclaration papier"),) if can_read_declarations else ()
    return (("fundingcharter:ask", "Demander"), *on_paper)


def _render_action_links(actions: Iterable[tuple[str, str]], pk: int) -> str:
    return format_html_join(
        " · ", '<a href="{}">{}</a>', ((reverse(name, args=[pk]), label) for name, label in actions)
    )


def pdf_link(charter: FundingCharter) -> str:
    if not charter.document:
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
        ("financement/<int:pk>/modifier/", row_actions.ChangeLineView, "line"),
        ("financement/<int:pk>/retirer/", row_actions.RemoveLineView, "drop"),
        ("liens/<int:pk>/ecrire/", row_actions.RequestDeclarationView, "ask"),
        ("liens/<int:pk>/papier/", row_actions.UsePaperDeclarationView, "paper_declaration"),
        ("liens/<int:pk>/examiner/", row_actions.ExamineInterestsView, "examine"),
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
def charters_to_review_panel(user: User) -> dashboard.DashboardPanel:
    """List the charters awaiting review that someone else prepared."""
    waiting = FundingCharter.objects.filter(state=CharterState.SUBMITTED)
    reviewable = approval.exclude_own_charters(waiting, user)
    return _build_panel(
        "Dossiers de financement à relire", reviewable, "relire", state=CharterState.SUBMITTED
    )


@dashboard.register(permission="charter.sign_fundingcharter")
def charters_to_sign_panel(user: User) -> dashboard.DashboardPanel:
    """List the charters awaiting signature that other people prepared and reviewed."""
    waiting = FundingCharter.objects.filter(state=CharterState.REVIEWED)
    signable = approval.exclude_own_charters(waiting, user).exclude(reviewed_by=user)
    return _build_panel("Dossiers de financement à signer", signable, "signer", state=CharterState.REVIEWED)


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
    return _build_panel("Formations à mettre en ligne", waiting, "publier", state=CharterState.SIGNED)


@dashboard.register(permission="charter.change_fundingcharter", priority=dashboard.Priority.HIGH)
def expiring_charters_panel(user: User) -> dashboard.DashboardPanel:
    """List the published charters that expire soon or have expired, which takes their course offline."""
    day = this_day()
    expiring = FundingCharter.objects.filter(
        state=CharterState.PUBLISHED, valid_until__lte=day + EXPIRY_NOTICE_PERIOD
    )
    # What one person published for a single date needs no renewal once that date is past.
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
