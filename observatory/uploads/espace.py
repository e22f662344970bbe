"""The Mon espace pages where a board's directory contact uploads counts and checks their completeness."""

from __future__ import annotations

from django.contrib import messages
from django.db.models import QuerySet, Sum, Window
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect
from django.urls import path
from django.views.generic import TemplateView

from association.people.espace.pages import PersonalAreaMixin
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.primary_keys import parse_pk
from observatory.activity import rules
from observatory.activity.series import RECENT_FORTNIGHT_COUNT
from observatory.activity.services import get_boards_to_submit, get_due_fortnight, get_submission_status
from observatory.models import Extract, MeetingCount
from observatory.uploads import quality, regional, services, views


class BoardContactPage(PersonalAreaMixin):
    """Base for the upload pages of Mon espace. It returns 404 to a user who manages no board."""

    by_directory_contact = True
    url_names = {
        "deposit": "espace_activity_upload",
        "counter": "espace_counter",
        "done": "espace_activity",
    }

    def dispatch(self, request, *args, **kwargs):
        if request.user.is_authenticated and not self.get_allowed_boards().exists():
            raise Http404
        return super().dispatch(request, *args, **kwargs)


class UploadActivityView(BoardContactPage, views.UploadViewMixin, TemplateView):
    title = "Activité de mes RCP"
    template_name = "observatory/uploads/espace/activity.html"

    def extracts(self) -> QuerySet[Extract]:
        """Return the extracts uploaded in Mon espace whose boards are all managed by the user."""
        boards = self.get_allowed_boards()
        links = Extract.boards.through.objects
        extracts = Extract.objects.filter(
            by_directory_contact=True, pk__in=links.filter(tumorboard__in=boards).values("extract")
        )
        return extracts.exclude(pk__in=links.exclude(tumorboard__in=boards).values("extract"))

    def get_context_data(self, **kwargs):
        boards = self.get_allowed_boards()
        due = get_due_fortnight()
        status = get_submission_status(due, boards)
        extracts = list(self.extracts()[:6])
        last = next((item for item in extracts if not item.withdrawn_on), None)
        is_undoable = last is not None and not get_refusal(services.check_can_withdraw, last)
        quality_by_board = quality.get_submission_quality(boards, due, by_board=True)
        first_on = rules.first_day(due - RECENT_FORTNIGHT_COUNT + 1)
        meetings = (
            MeetingCount.objects.overlapping(first_on, today())
            .filter(board__in=boards)
            .annotate(board_cases=Window(Sum("cases"), partition_by="board"))
            .select_related("board__organisation")
            .order_by("board__title", "board_id", "-on")
        )
        board_ids = set(boards.values_list("pk", flat=True))
        differences = regional.list_recorded_differences(first_on, today())
        exports = Extract.objects.regional().overlapping(first_on, today())
        return super().get_context_data(**kwargs) | {
            "is_exported": exports.filter(boards__in=board_ids).exists(),
            "differences": regional.build_difference_rows(
                regional.drop_settled(item for item in differences if item.board_id in board_ids)
            ),
            "due": rules.format_fortnight(due),
            "expected": len(status),
            "missing": get_boards_to_submit(due, boards),
            "headings": quality.COLUMN_HEADINGS,
            "rows": [(board, statistics.cells()) for board, statistics in quality_by_board.items()],
            "meetings": meetings,
            "extracts": extracts,
            "undoable": last if is_undoable else None,
        }

    def post(self, request):
        extract = get_object_or_404(self.extracts(), pk=parse_pk(request.POST.get("annuler", "")))
        try:
            services.withdraw_extract(extract=extract, user=request.user)
        except BusinessRuleError as error:
            messages.warning(request, str(error))
        else:
            messages.success(request, "L’import est annulé. Les chiffres précédents sont restaurés.")
        return redirect(request.path)


class UploadCountsView(BoardContactPage, views.UploadCountsView):
    title = "Transmettre l’activité des RCP"
    template_name = "observatory/uploads/espace/upload.html"


class OfflineCounterView(BoardContactPage, views.BaseOfflineCounterView):
    pass


urlpatterns = [
    path("", UploadActivityView.as_view(), name="espace_activity"),
    path("deposer/", UploadCountsView.as_view(), name="espace_activity_upload"),
    path("compteur/", OfflineCounterView.as_view(), name="espace_counter"),
]
