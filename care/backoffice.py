"""Back-office additions of the directories: dashboard panels and the gaps report."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from django.db.models import Q
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.text import slugify

from association.life_events.models import Step
from care.entries.outcomes import VacateCoordination
from care.entries.services import batches
from care.gaps import DirectoryGaps
from care.missing_sections import get_section_title
from care.models import (
    AssociatedSite,
    CareService,
    Change,
    Entry,
    ErrorReport,
    RegionalNeed,
    TumorBoard,
    ValidationBatch,
)
from cms.backoffice import dashboard, reports
from cms.backoffice.dashboard import MAX_PANEL_LINES
from cms.backoffice.display import link_to_record
from cms.backoffice.views.inspection import FieldsSection, TableSection
from cms.core.dated import today

if TYPE_CHECKING:
    from association.people.models import User


CHANGE_BOARD_PERMISSION = "care.change_tumorboard"
#: A coordinator is optional, so the reminder ends by itself.
VACANCY_REMINDER_PERIOD = timedelta(days=90)


class GapsReport(reports.ReportView):
    model = TumorBoard
    page_title = "Annuaires à compléter"
    header_icon = "warning"
    url_name = "care_gaps"
    template_name = "care/backoffice/gaps.html"

    @cached_property
    def gaps(self) -> DirectoryGaps:
        return DirectoryGaps()

    def get_export_table(self):
        rows = [[gap.title, str(record), detail] for gap in self.gaps.all() for record, detail in gap.rows]
        return f"{self.page_title} {today():%Y-%m-%d}", ["Information manquante", "Fiche", "Précision"], rows

    def get_context_data(self, **kwargs):
        parts = [
            (
                slugify(gap.title),
                TableSection(
                    f"{gap.title} ({len(gap.rows)})",
                    ["Fiche", "Précision"],
                    [[link_to_record(record), detail] for record, detail in gap.rows],
                    "Rien à signaler.",
                ),
            )
            for gap in self.gaps.all()
        ]
        anchors_offering_new_board = []
        if self.request.user.has_perm("care.add_tumorboard"):
            anchors_offering_new_board.append("localisations-sans-rcp-de-recours")
        return super().get_context_data(**kwargs) | {
            "figures": FieldsSection("RCP publiées", self.gaps.figures()),
            "parts": parts,
            "anchors_offering_new_board": anchors_offering_new_board,
        }


reports.register(GapsReport, "annuaires")
dashboard.register_quick_link("RCP", "tumorboard:index", icon="group", permission=CHANGE_BOARD_PERMISSION)


@dashboard.register(permission=CHANGE_BOARD_PERMISSION)
def board_changes_panel(user: User) -> dashboard.DashboardPanel:
    return _build_changes_panel(TumorBoard, "RCP modifiées, à vérifier")


@dashboard.register(permission="care.change_careservice")
def service_changes_panel(user: User) -> dashboard.DashboardPanel:
    return _build_changes_panel(CareService, "Offres de soins à vérifier")


def _build_changes_panel(model: type[Entry], title: str) -> dashboard.DashboardPanel:
    """Build the dashboard panel of the entries whose requested changes await a check by staff."""
    proposed = (
        Change.objects.filter(state=Change.State.PROPOSED)
        .exclude(batches.get_closed_facility_condition())
        .values("entry")
    )
    name = model._meta.model_name
    entries = model.objects.filter(pk__in=proposed).select_related("organisation")
    return dashboard.build_panel(
        title,
        entries,
        reverse(f"{name}:index", query={"state": "proposed"}),
        get_url=lambda entry: reverse(f"{name}:verifier", args=[entry.pk]),
    )


@dashboard.register(permission=CHANGE_BOARD_PERMISSION)
@dashboard.until_changed
def missing_sections_panel() -> dashboard.DashboardPanel:
    """List the sections that validated entries are waiting for. Each line opens an entry, which says how."""
    lines = []
    for model in (TumorBoard, CareService, AssociatedSite):
        if entry := model.objects.public().with_public_page().filter(has_public_page=False).first():
            lines.append((get_section_title(model.PAGE_MODEL), entry.get_backoffice_url()))
    first_url = lines[0][1] if lines else ""
    return dashboard.DashboardPanel("Annuaires validés, à mettre en ligne", len(lines), first_url, lines)


@dashboard.register(permission=CHANGE_BOARD_PERMISSION)
def vacant_coordinations_panel(user: User) -> dashboard.DashboardPanel:
    """List the boards that a recent event of life has left without a coordinator."""
    vacated = Step.objects.filter(
        involvement="board",
        outcome=VacateCoordination.code,
        state=Step.State.DONE,
        applied_at__date__gte=today() - VACANCY_REMINDER_PERIOD,
    )
    boards = TumorBoard.objects.running().filter(pk__in=vacated.values("row_id"), coordinator=None)
    return dashboard.build_panel(
        "RCP qui ont perdu leur coordonnateur",
        boards.select_related("organisation"),
        reverse("tumorboard:index"),
    )


@dashboard.register(permission="care.change_regionalneed")
def pending_needs_panel(user: User) -> dashboard.DashboardPanel:
    """List the members' needs that are unanswered, and the needs not yet sent to the authority or INCa."""
    to_send = Q(sent_on=None, topic__in=(*RegionalNeed.AUTHORITY_TOPICS, RegionalNeed.Topic.NATIONAL))
    unanswered = Q(state=RegionalNeed.State.RECEIVED, organisation__isnull=False)
    needs = RegionalNeed.objects.filter(to_send | unanswered, closed_on=None)
    return dashboard.build_panel("Besoins à traiter ou à transmettre", needs, reverse("regionalneed:index"))


@dashboard.register(permission="care.manage_validationbatch")
def authority_validation_panel(user: User) -> dashboard.DashboardPanel:
    """Show the undecided validation batch or, if there is none, the changes to submit in the next one."""
    if batch := ValidationBatch.objects.filter(answered_at=None).first():
        title = "Validation attendue de l’autorité" if batch.sent_on else "Validation à demander à l’autorité"
        return dashboard.DashboardPanel(
            title, 1, batch.get_backoffice_url(), [(str(batch), batch.get_backoffice_url())]
        )
    waiting = batches.get_next_batch_lines().select_related("entry__organisation")
    url = reverse("validationbatch:add")
    lines = [(str(line), url) for line in waiting[:MAX_PANEL_LINES]]
    return dashboard.DashboardPanel("Modifications à soumettre à l’autorité", waiting.count(), url, lines)


@dashboard.register(permission="care.answer_errorreport")
def error_reports_panel(user: User) -> dashboard.DashboardPanel:
    waiting = ErrorReport.objects.filter(answered_on=None).select_related(
        "organisation", "entry__organisation"
    )
    url = reverse("errorreport:index", query={"waiting": "yes"})
    return dashboard.build_panel("Erreurs signalées dans les annuaires", waiting, url)


@dashboard.register(permission=CHANGE_BOARD_PERMISSION, priority=dashboard.Priority.BACKLOG)
@dashboard.until_changed
def directory_gaps_panel() -> dashboard.DashboardPanel | None:
    if not Entry.objects.exists():
        return None
    url = reverse("care_gaps")
    gaps = [gap for gap in DirectoryGaps().all() if gap.rows]
    lines = [(f"{gap.title} ({len(gap.rows)})", f"{url}#{slugify(gap.title)}") for gap in gaps]
    return dashboard.DashboardPanel("Annuaires à compléter", len(gaps), url, lines)
