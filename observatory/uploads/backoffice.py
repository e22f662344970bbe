"""Back-office views for uploads of counts, and the report on submission quality."""

from collections import defaultdict

from django.db.models import Count
from django.urls import reverse
from django.utils.text import capfirst
from wagtail.admin.ui.tables import Column
from wagtail.admin.views.generic import WagtailAdminTemplateMixin
from wagtail.admin.widgets.button import Button, HeaderButton

from cms.backoffice import reports
from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import CollapsedTableSection, Notice, RecordInspectView, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from observatory.activity import rules
from observatory.activity.backoffice import PublishBulletinView
from observatory.activity.history import load_histories
from observatory.activity.series import RECENT_FORTNIGHT_COUNT
from observatory.activity.services import get_due_fortnight, get_submission_status
from observatory.models import Extract
from observatory.uploads import quality, regional, services, views
from observatory.uploads.directory import get_monitored_boards

DIFFERENCES_NOTICE = (
    "Le décompte d’un 3C diffère de l’export régional, dont les chiffres sont retenus, sauf remarque. Si "
    "le 3C a raison, faites compléter le DCC, ou saisissez le bon nombre dans « Transmettre l’activité des "
    "RCP », comme correction de l’export. Vous serez prévenu si un nouvel export remplace cette correction."
)


class StaffUploadMixin(PermissionCheckedMixin):
    model = None
    permission_required = "add"
    url_names = {
        "deposit": "extract:deposit",
        "counter": "extract:counter",
        "done": "observatory_activity",
    }


class StaffUploadPageMixin(StaffUploadMixin, WagtailAdminTemplateMixin):
    header_icon = "upload"

    def get_breadcrumbs_items(self):
        index = {"url": reverse("extract:index"), "label": "Imports d’activité"}
        return [*self.breadcrumbs_items, index, {"url": "", "label": self.page_title}]


class UploadCountsView(StaffUploadPageMixin, views.UploadCountsView):
    page_title = "Transmettre l’activité des RCP"
    template_name = "observatory/uploads/backoffice/upload.html"

    def get_context_data(self, **kwargs):
        period = regional.get_due_export_period()
        export_period = rules.format_period(*period) if period else ""
        return super().get_context_data(**kwargs) | {"export_period": export_period}


class OfflineCounterView(StaffUploadMixin, views.BaseOfflineCounterView):
    pass


class WithdrawExtractView(TransitionView):
    slug = "annuler"
    label = "Annuler cet import"
    icon = "rotate"
    is_destructive = True
    permission_required = "add"
    service = staticmethod(services.withdraw_extract)
    service_argument = "extract"
    success_message = "l’import est annulé."
    consequences = [
        "Les chiffres de cet import sont supprimés et les précédents sont restaurés.",
        "Les bulletins déjà publiés ne changent pas.",
    ]
    guard = staticmethod(services.check_can_withdraw)


class CloseDifferencesView(TransitionView):
    slug = "classer"
    label = "Classer les écarts"
    icon = "check"
    is_primary = True
    permission_required = "add"
    service = staticmethod(services.close_differences)
    service_argument = "extract"
    success_message = "les écarts sont classés."
    consequences = [
        "Les chiffres ne changent pas. Les écarts quittent vos tâches et restent sur cette fiche."
    ]
    guard = staticmethod(services.check_can_close_differences)


class ExtractDetailView(RecordInspectView):
    def get_notices(self):
        notices = []
        if self.object.withdrawn_on:
            notices.append(Notice("Cet import est annulé.", "info"))
        elif later := services.get_later_extract(self.object):
            text = f"Un import plus récent porte sur les mêmes RCP : « {later} »."
            notices.append(Notice(text, "info", ("Voir cet import", later.get_backoffice_url())))
        if not CloseDifferencesView.get_refusal(self.object):
            notices.insert(0, Notice(DIFFERENCES_NOTICE, "warning"))
        return notices

    def get_sections(self):
        boards = self.object.boards.select_related("organisation", "centre")
        histories = load_histories(boards)
        rows = [[str(board), histories[board.pk].on(self.object.last_on).centre or ""] for board in boards]
        sections = super().get_sections()
        remaining = regional.drop_settled(self.object.get_differences())
        if differences := regional.build_difference_rows(remaining):
            sections.insert(0, TableSection("Écarts, en dossiers", regional.DIFFERENCE_HEADINGS, differences))
        if rows:
            sections.append(CollapsedTableSection(f"{len(rows)} RCP", ["RCP", "3C"], rows))
        return sections


class ExtractIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        deposit = HeaderButton(
            UploadCountsView.page_title, url=reverse("extract:deposit"), icon_name="upload"
        )
        return [deposit] if self.user_has_permission("add") else []

    def get_list_more_buttons(self, instance):
        """Leave the withdrawal to the detail page, because its guard makes a query."""
        return [Button("Voir la fiche", url=self.get_record_url("inspect", instance), icon_name="view")]


class ExtractViewSet(RecordViewSet):
    model = Extract
    icon = "upload"
    add_enabled = edit_enabled = False
    index_view_class = ExtractIndexView
    inspect_view_class = ExtractDetailView
    transitions = (CloseDifferencesView, WithdrawExtractView)
    list_display = [
        "__str__",
        Column("board_count", label="RCP"),
        Column("cases", label="Dossiers"),
        AbsoluteDateColumn("received_on", label="Importé le", sort_key="received_on"),
        Column("received_by", label="Par"),
        AbsoluteDateColumn("withdrawn_on", label="Annulé le"),
    ]
    export = [
        ("Du", "first_on"),
        ("Au", "last_on"),
        ("Export régional", "is_regional"),
        ("RCP", "board_count"),
        ("Séances", "meetings"),
        ("Dossiers", "cases"),
        ("Importé le", "received_on"),
        ("Par", "received_by"),
        ("Annulé le", "withdrawn_on"),
    ]
    sections = [
        ("Import", ["is_regional", "meetings", "cases", "received_on", "received_by", "withdrawn_on"])
    ]
    extra_views = (
        ("deposer/", UploadCountsView, "deposit"),
        ("compteur/", OfflineCounterView, "counter"),
        ("publier/", PublishBulletinView, "publish"),
    )

    def get_queryset(self, request):
        return (
            Extract.objects.select_related("received_by")
            .annotate(board_count=Count("boards"))
            .order_by("-pk")
        )


class QualityReport(reports.ReportView):
    model = Extract
    page_title = "Qualité des données"
    header_icon = "tasks"
    url_name = "observatory_quality"
    template_name = "observatory/uploads/backoffice/quality.html"

    def get_export_table(self):
        boards = get_monitored_boards()
        due = get_due_fortnight()
        delivered = defaultdict(list)
        status = get_submission_status(due, boards)
        histories = load_histories(status)
        end = rules.last_day(due)
        for board, is_delivered in status.items():
            state = histories[board.pk].on(end)
            delivered[state.centre or state.facility].append(is_delivered)
        rows = [
            [
                str(submitter),
                quality.format_share(sum(delivered[submitter]), len(delivered[submitter])),
                *statistics.cells(),
            ]
            for submitter, statistics in quality.get_submission_quality(boards, due).items()
        ]
        return f"{self.page_title} {today():%Y-%m-%d}", ["3C", "RCP à jour", *quality.COLUMN_HEADINGS], rows

    def get_context_data(self, **kwargs):
        last = get_due_fortnight()
        period = rules.format_period(rules.first_day(last - RECENT_FORTNIGHT_COUNT + 1), rules.last_day(last))
        deposit = (UploadCountsView.page_title, reverse("extract:deposit"))
        sections = [
            TableSection(capfirst(period), *self.get_export_table()[1:], "Aucun import.", add_link=deposit)
        ]
        return super().get_context_data(**kwargs) | {"sections": sections}


reports.register(QualityReport, "qualite-des-depots")
extracts = ExtractViewSet()
