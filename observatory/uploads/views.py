"""Upload views shared by the back office and Mon espace, which each add their own layout and permissions."""

import hashlib
from base64 import b64encode
from collections.abc import Iterable
from pathlib import Path

from django.conf import settings
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.safestring import mark_safe
from django.views.generic import TemplateView, View

from care.boards.querysets import BoardQuerySet
from care.models import TumorBoard
from cms.backoffice.private_files import generated_file_response
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.documents import exports
from cms.security.rate_limits import is_rate_limited, too_many_requests
from cms.site.pages.models import NetworkSettings
from observatory.activity import rules
from observatory.activity.services import (
    get_boards_to_submit,
    get_due_fortnight,
    get_late_own_boards,
    list_submitter_names,
    raise_alerts,
)
from observatory.uploads import regional, services
from observatory.uploads.directory import format_board_label, get_monitored_boards, serialize_boards
from observatory.uploads.forms import ImportOptionsForm
from observatory.uploads.plans import ImportPlan
from observatory.uploads.rules.rows import MAX_COUNT, MAX_ROWS, CountsRow, dump_rows, load_rows

TEMPLATE_HEADINGS = [
    "Date", "RCP", "Tenue", "Nombre de dossiers", "Premières présentations", "Nouveaux patients",
    "Enregistrés", "Discutés", "Nombre de médecins", "Quorum",
]  # fmt: skip
READER_SCRIPTS = [
    f"observatory/uploads/counter/{name}.js"
    for name in ("reading", "cells", "tables", "counting", "grid", "page")
]
WORKBOOK_LIBRARY = "vendor/sheetjs/xlsx.core.min.js"
TOO_MANY_ROWS_MESSAGE = "Ce fichier a trop de séances : importez une année à la fois."
INVALID_ROWS_MESSAGE = (
    f"Seuls des dates, des RCP de votre annuaire et des nombres de 0 à {MAX_COUNT} par semaine sont "
    "acceptés. Choisissez à nouveau votre fichier, ou saisissez les nombres."
)

#: The limit for non-staff users is a year of 100 weekly boards, because each confirmation rereads all rows.
MAX_CONTACT_UPLOAD_ROWS = 5_300


class UploadViewMixin:
    """Mixin that gives an upload view the user's boards and the URLs of the related views.

    Attributes:
        by_directory_contact: True in Mon espace, False in the back office.
        url_names: The URL name for each of "deposit", "counter" and "done".
    """

    by_directory_contact = False
    url_names: dict[str, str] = {}

    def get_allowed_boards(self) -> BoardQuerySet:
        """Return the monitored boards that the user manages in Mon espace, or all in the back office."""
        boards = get_monitored_boards()
        return boards.visible_to(self.request.user) if self.by_directory_contact else boards

    @cached_property
    def boards(self) -> dict[int, TumorBoard]:
        """The allowed boards by id, sorted by name."""
        boards = self.get_allowed_boards().select_related(
            "organisation__parent", "organisation__department", "centre", "code"
        )
        return {board.pk: board for board in sorted(boards.prefetch_related("sites"), key=str)}

    @cached_property
    def urls(self) -> dict[str, str]:
        return {key: reverse(name) for key, name in self.url_names.items()}


class UploadCountsView(UploadViewMixin, TemplateView):
    """The upload workflow: choose a file or type meetings, preview the changes, then confirm."""

    def get(self, request):
        if "modele" in request.GET:
            rows = [["", format_board_label(board)] for board in self.boards.values() if not board.is_closed]
            return exports.spreadsheet_response(
                "csv", "modele-activite-rcp", TEMPLATE_HEADINGS, rows, in_memory=True
            )
        # The web server rejects an oversized request itself and redirects here with `trop-lourd`.
        return self.render_upload_form(TOO_MANY_ROWS_MESSAGE if "trop-lourd" in request.GET else "")

    def render_upload_form(self, error: str = "", rows: Iterable[CountsRow] = ()) -> HttpResponse:
        due = get_due_fortnight()
        if self.by_directory_contact:
            late = get_boards_to_submit(due, self.get_allowed_boards())
        else:
            late = get_late_own_boards(due)
        context = {
            "counts": "",
            "rows": dump_rows(rows),
            "error": error,
            "due": rules.format_fortnight(due),
            "late": late if self.by_directory_contact else list_submitter_names(late),
            "boards": serialize_boards(self.boards.values()),
            "scripts": READER_SCRIPTS,
            "library": WORKBOOK_LIBRARY,
        }
        return self.render_to_response(self.get_context_data(**context))

    def post(self, request):
        if is_rate_limited(request, "observatory_deposit"):
            return too_many_requests(request)
        if not (rows := load_rows(request.POST.get("counts", ""), self.boards)):
            return self.render_upload_form(INVALID_ROWS_MESSAGE)
        if len(rows) > (MAX_CONTACT_UPLOAD_ROWS if self.by_directory_contact else MAX_ROWS):
            return self.render_upload_form(TOO_MANY_ROWS_MESSAGE)
        if "correct" in request.POST:
            return self.render_upload_form(rows=rows)
        try:
            if "displayed_version" in request.POST:
                return self.confirm(request, rows)
            return self.preview(self.get_form(rows))
        except BusinessRuleError as error:
            return self.render_upload_form(str(error))

    def get_form(self, rows: list[CountsRow], data: QueryDict | None = None) -> ImportOptionsForm:
        return ImportOptionsForm(data, rows=rows, boards=self.boards, is_staff=not self.by_directory_contact)

    def preview(self, form: ImportOptionsForm, changed: bool = False) -> HttpResponse:
        plan = None if form.errors else ImportPlan(form.rows, form.choices())
        context = {"form": form, "counts": dump_rows(form.rows), "plan": plan, "changed": changed}
        if plan:
            context |= self.get_plan_context(plan)
        return self.render_to_response(self.get_context_data(**context))

    def get_plan_context(self, plan: ImportPlan) -> dict:
        """Return the questions and the lists of the preview, each row beginning with its board."""
        answers = plan.choices.moves
        moved = [
            (self.boards[move.stored.board_id], move.stored, move.day, name, answers.get(name))
            for name, move in plan.moved.items()
        ]
        twins = [
            (
                self.boards[twin.board_id],
                twin.meetings,
                self.boards[twin.stored_board_id],
                name,
                answers.get(name),
            )
            for name, twin in plan.twins.items()
        ]
        omitted = plan.list_stored(plan.omitted)
        return {
            "moved": moved,
            "twins": twins,
            "unusual": self.pair_with_boards(plan.get_unusual_totals()),
            "unusual_sum": plan.get_unusual_sum(),
            "differences": regional.build_difference_rows(plan.differences),
            "board_totals": self.pair_with_boards(plan.list_board_totals()),
            "omitted": self.pair_with_boards(omitted),
            "overlapped": self.pair_with_boards(plan.list_stored(plan.overlapped)),
            "can_save": plan.has_changes or bool(omitted),
        }

    def pair_with_boards(self, rows):
        return [(self.boards[row.board_id], row) for row in rows]

    def confirm(self, request: HttpRequest, rows: list[CountsRow]) -> HttpResponse:
        form = self.get_form(rows, request.POST)
        if not form.is_valid():
            return self.preview(form)
        try:
            with transaction.atomic():
                extract = services.import_counts(
                    rows=rows,
                    choices=form.choices(),
                    displayed_version=request.POST["displayed_version"],
                    user=request.user,
                    by_directory_contact=self.by_directory_contact,
                )
                raise_alerts()
        except BusinessRuleError:
            return self.preview(form, changed=True)
        if extract.differences and self.by_directory_contact:
            messages.success(request, f"{extract} : les écarts sont signalés à l’équipe du réseau.")
        else:
            messages.success(request, f"{extract} : les chiffres sont enregistrés.")
        return redirect(self.urls["done"])


class BaseOfflineCounterView(UploadViewMixin, View):
    """The reader as one HTML file, for a computer where patient files may not be opened in a website.

    Its Content Security Policy forbids all network access.
    """

    def get(self, request):
        script = _read_static_files([WORKBOOK_LIBRARY, *READER_SCRIPTS])
        style = _read_static_files(
            ["cms/site/tokens.css", "observatory/uploads/counter.css", "observatory/uploads/reader.css"]
        )
        context = {
            "policy": f"default-src 'none'; script-src {_make_csp_hash(script)}; "
            f"style-src {_make_csp_hash(style)}; form-action 'none'; base-uri 'none'",
            "script": mark_safe(f"<script>{script}</script>"),  # noqa: S308 - our own files
            "style": mark_safe(f"<style>{style}</style>"),  # noqa: S308
            "boards": serialize_boards(self.boards.values()),
            "network": NetworkSettings.current().name,
            "made_on": today(),
        }
        page = render_to_string("observatory/uploads/counter.html", context)
        return generated_file_response(page, "compteur-rcp.html", "text/html; charset=utf-8")


def _read_static_files(names: Iterable[str]) -> str:
    return "\n".join(Path(settings.BASE_DIR, "static", name).read_text() for name in names)


def _make_csp_hash(text: str) -> str:
    return f"'sha256-{b64encode(hashlib.sha256(text.encode()).digest()).decode()}'"
