"""Upload views shared by the back office and Mon espace, which each add their own layout and permissions."""

import hashlib
from base64 import b64encode
from collections.abc import Iterable
from itertools import islice
from pathlib import Path

from django import forms
from django.conf import settings
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.safestring import mark_safe
from django.views.generic import TemplateView, View

from association.records.names import normalize_for_search
from cms.backoffice.private_files import generated_file_response
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.primary_keys import parse_pk
from cms.documents import exports
from cms.security.rate_limits import is_rate_limited, too_many_requests
from cms.site.pages.models import NetworkSettings
from observatory.activity import rules
from observatory.activity.services import (
    get_due_fortnight,
    get_late_boards,
    list_submitter_names,
    raise_alerts,
)
from observatory.models import BoardAlias, Extract
from observatory.uploads import services
from observatory.uploads.directory import STOP_WORDS, BoardDirectory, format_board_label
from observatory.uploads.drafts import UploadDraft
from observatory.uploads.forms import (
    BoardAliasForm,
    CountsFileForm,
    ImportOptionsForm,
    get_board_choices,
    make_date_field,
)
from observatory.uploads.patient_data_filter import TOO_LARGE_MESSAGE
from observatory.uploads.plans import ImportPlan
from observatory.uploads.rules.cells import MAX_CELL_VALUE
from observatory.uploads.rules.headings import ColumnMeasure
from observatory.uploads.rules.identifiers import FIRST_YEAR
from observatory.uploads.rules.rejections import FileRejectedError, RejectionRule
from observatory.uploads.rules.tables import CountsRow, CountsTable
from observatory.uploads.upload import FILE_FIELD_NAME

TEMPLATE_HEADINGS = [
    "Date", "RCP", "Tenue", "Nombre de dossiers", "Premières présentations", "Nouveaux patients",
    "Enregistrés", "Discutés", "Nombre de médecins", "Quorum",
]  # fmt: skip
MAX_ALIASES = 2000

#: The limit for non-staff users is a year of 100 weekly boards, because each confirmation rereads all rows.
MAX_CONTACT_UPLOAD_ROWS = 5_300


class UploadViewMixin:
    """Mixin that gives an upload view the user's boards and the URLs of the related views.

    Attributes:
        by_directory_contact: True in Mon espace, False in the back office.
        url_names: The URL name for each of "deposit", "aliases", "counter" and "done".
    """

    by_directory_contact = False
    url_names = {}

    @cached_property
    def directory(self) -> BoardDirectory:
        return BoardDirectory(self.request.user, self.by_directory_contact)

    @cached_property
    def urls(self) -> dict[str, str]:
        return {key: reverse(name) for key, name in self.url_names.items()}


class UploadCountsView(UploadViewMixin, TemplateView):
    """The upload workflow: choose a file or type meetings, preview the changes, then confirm."""

    def get(self, request):
        if "modele" in request.GET:
            rows = [
                ["", format_board_label(board)]
                for board in self.directory.boards.values()
                if not board.is_closed
            ]
            return exports.spreadsheet_response(
                "csv", "modele-de-comptes", TEMPLATE_HEADINGS, rows, in_memory=True
            )
        # The web server rejects an oversized file itself and redirects here with `trop-lourd`.
        return self.render_upload_form(
            str(FileRejectedError(RejectionRule.UNREADABLE, TOO_LARGE_MESSAGE))
            if "trop-lourd" in request.GET
            else ""
        )

    def render_upload_form(
        self, error: str = "", form: CountsFileForm | None = None, typed: "ManualEntryForm | None" = None
    ) -> HttpResponse:
        due = get_due_fortnight()
        late = get_late_boards(due, self.directory.allowed())
        context = {
            "packed": "",
            "form": form or CountsFileForm(),
            "typed": typed or ManualEntryForm(directory=self.directory, proposed=late),
            "refusal": error,
            "due": rules.format_fortnight(due),
            "late": late if self.by_directory_contact else list_submitter_names(late),
        }
        return self.render_to_response(self.get_context_data(**context))

    def handle_manual_entry(self, request: HttpRequest) -> HttpResponse:
        typed = ManualEntryForm(request.POST, directory=self.directory)
        if not typed.is_valid():
            return self.render_upload_form(typed=typed)
        draft = typed.draft()
        return self.preview(
            ImportOptionsForm(draft=draft, directory=self.directory), draft.to_token(request.user)
        )

    def post(self, request):
        if is_rate_limited(request, "observatory_deposit"):
            return too_many_requests(request)
        try:
            if "draft" in request.POST:
                return self.confirm(request)
            return (
                self.handle_manual_entry(request)
                if "typed" in request.POST
                else self.handle_file_upload(request)
            )
        except BusinessRuleError as error:
            return self.render_upload_form(str(error))

    def handle_file_upload(self, request: HttpRequest) -> HttpResponse:
        form = CountsFileForm(request.POST, request.FILES)
        if not form.is_valid():
            return self.render_upload_form(form=form)
        file = form.cleaned_data[FILE_FIELD_NAME]
        draft = services.validate_upload(file_name=file.name, content=file.read(), directory=self.directory)
        return self.preview(
            ImportOptionsForm(draft=draft, directory=self.directory), draft.to_token(request.user)
        )

    def preview(self, form: ImportOptionsForm, packed: str, changed: bool = False) -> HttpResponse:
        if self.by_directory_contact and len(form.draft.table.lines) > MAX_CONTACT_UPLOAD_ROWS:
            return self.render_upload_form("Ce fichier a trop de séances : importez une année à la fois.")
        plan = None if form.errors else ImportPlan(form.draft, form.choices())
        boards = self.directory.boards
        recognised = [
            (label, boards[key]) for label, (key, is_certain) in form.matches_by_label.items() if is_certain
        ]
        context = {"form": form, "packed": packed, "plan": plan, "changed": changed, "recognised": recognised}
        if plan:
            context["by_board"] = sorted(
                (str(boards[key]), *counts) for key, counts in plan.by_board().items()
            )
            context["unusual"] = [(boards[key], *rest) for key, *rest in plan.get_unusual_totals()]
        return self.render_to_response(self.get_context_data(**context))

    def confirm(self, request: HttpRequest) -> HttpResponse:
        token = request.POST["draft"]
        draft = UploadDraft.from_token(token, request.user)
        if draft is None:
            messages.warning(
                request,
                "Cet aperçu a expiré et rien n’a été enregistré. Importez à nouveau le fichier.",
            )
            return redirect(self.urls["deposit"])
        form = ImportOptionsForm(request.POST, draft=draft, directory=self.directory)
        if not form.is_valid():
            return self.preview(form, token)
        if "removing" not in request.POST and ImportPlan(draft, form.choices()).needs_removal_confirmation:
            return self.preview(form, token, changed=True)
        try:
            extract = self.record(form)
        except BusinessRuleError:
            return self.preview(form, token, changed=True)
        messages.success(request, f"{extract} : les chiffres sont enregistrés.")
        return redirect(self.urls["done"])

    @transaction.atomic
    def record(self, form: ImportOptionsForm) -> Extract:
        user = self.request.user
        fingerprint = self.request.POST.get("displayed_version", "")
        extract = services.import_draft(
            draft=form.draft,
            choices=form.choices(),
            displayed_version=fingerprint,
            user=user,
            by_directory_contact=self.by_directory_contact,
        )
        alias_capacity = max(MAX_ALIASES - len(self.directory.aliases), 0)
        services.save_aliases(
            boards=dict(islice(form.answers().items(), alias_capacity)), user=user, extract=extract
        )
        raise_alerts()
        return extract


class BaseBoardAliasesView(UploadViewMixin, TemplateView):
    def get_context_data(self, form=None, **kwargs):
        form = form or BoardAliasForm(directory=self.directory)
        return super().get_context_data(form=form, aliases=self.directory.aliases, **kwargs)

    def post(self, request):
        if "oublier" in request.POST:
            aliases = BoardAlias.objects.filter(board__in=self.directory.allowed())
            aliases.filter(pk=parse_pk(request.POST["oublier"])).delete()
            messages.success(request, "Ce nom est supprimé. Les chiffres déjà transmis ne changent pas.")
            return redirect(request.path)
        form = BoardAliasForm(request.POST, directory=self.directory)
        if form.is_valid() and len(self.directory.aliases) >= MAX_ALIASES:
            form.add_error(
                None, "Le nombre maximal de noms est atteint : supprimez ceux qui ne servent plus."
            )
        if form.errors:
            return self.render_to_response(self.get_context_data(form=form))
        services.save_aliases(
            boards={form.cleaned_data["name"]: form.cleaned_data["board"]}, user=request.user
        )
        messages.success(request, "Ce nom est enregistré. Vous pouvez importer votre fichier.")
        return redirect(request.path)


class BaseOfflineCounterView(UploadViewMixin, View):
    def get(self, request):
        return generated_file_response(
            render_counter(self.directory), "compteur-rcp.html", "text/html; charset=utf-8"
        )


# The counter is a single HTML file that users open from their own disk. Its Content Security Policy forbids
# all network access.

COUNTER_SCRIPTS = ("js/counter/reading.js", "js/counter/counting.js", "js/counter/page.js")
COUNTER_STYLESHEETS = ("css/tokens.css", "css/counter.css")


def render_counter(directory: BoardDirectory) -> str:
    """Render the offline counter's HTML, with the directory's boards embedded."""
    script, style = _read_static_files(COUNTER_SCRIPTS), _read_static_files(COUNTER_STYLESHEETS)
    boards = [
        {
            "reference": board.reference,
            "title": board.title,
            "name": str(board),
            "words": sorted(directory.words[key]),
            "aliases": [
                normalize_for_search(alias.name) for alias in directory.aliases if alias.board_id == key
            ],
        }
        for key, board in directory.boards.items()
    ]
    context = {
        "policy": f"default-src 'none'; script-src {_make_csp_hash(script)}; "
        f"style-src {_make_csp_hash(style)}; "
        "form-action 'none'; base-uri 'none'",
        "script": mark_safe(f"<script>{script}</script>"),  # noqa: S308 - our own files
        "style": mark_safe(f"<style>{style}</style>"),  # noqa: S308
        "known": {"boards": boards, "idle": sorted(STOP_WORDS)},
        "network": NetworkSettings.current().name,
        "made_on": today(),
    }
    return render_to_string("observatory/counter.html", context)


def _read_static_files(names: Iterable[str]) -> str:
    return "\n".join(Path(settings.BASE_DIR, "static", name).read_text() for name in names)


def _make_csp_hash(text: str) -> str:
    return f"'sha256-{b64encode(hashlib.sha256(text.encode()).digest()).decode()}'"


# Manual entry of a few meetings, which are then processed like the rows of a file.

MANUAL_ENTRY_ROWS, MANUAL_ENTRY_FIELDS = 6, ("board", "day", "cases", "first")


class ManualEntryForm(forms.Form):
    """A form for typing a few meetings instead of uploading a file.

    Args:
        proposed: The boards to preselect, on two rows each.
    """

    def __init__(self, data=None, *, directory, proposed=()):
        super().__init__(data)
        self.boards = directory.boards
        twice = [board.pk for board in proposed for _ in range(2)]
        choices = [("", "À choisir"), *get_board_choices(directory)]
        for index in range(MANUAL_ENTRY_ROWS):
            initial = twice[index] if index < len(twice) else None
            fields = (
                forms.TypedChoiceField(
                    label="RCP", choices=choices, coerce=int, empty_value=None, initial=initial
                ),
                make_date_field("Date", None),
                forms.IntegerField(label="Dossiers", min_value=0, max_value=MAX_CELL_VALUE),
                forms.IntegerField(
                    label="Dont premières présentations", min_value=0, max_value=MAX_CELL_VALUE
                ),
            )
            for name, field in zip(MANUAL_ENTRY_FIELDS, fields, strict=True):
                field.required = False
                self.fields[f"{name}_{index}"] = field

    @property
    def lines(self) -> list[list[forms.BoundField]]:
        return [
            [self[f"{name}_{index}"] for name in MANUAL_ENTRY_FIELDS] for index in range(MANUAL_ENTRY_ROWS)
        ]

    def _filled(self) -> list[tuple]:
        lines = (
            (rank, *(self.cleaned_data[f"{name}_{rank}"] for name in MANUAL_ENTRY_FIELDS))
            for rank in range(MANUAL_ENTRY_ROWS)
        )
        return [line for line in lines if line[2:] != (None, None, None)]

    def clean(self):
        if self.errors:
            return
        filled = self._filled()
        if not filled:
            self.add_error(None, "Saisissez au moins une séance.")
        for rank, board, day, cases, _ in filled:
            if None in (board, day, cases):
                self.add_error(
                    None, f"Il manque la RCP, la date ou le nombre de dossiers de la séance {rank + 1}."
                )
            elif day > today() or day.year < FIRST_YEAR:
                self.add_error(f"day_{rank}", "Indiquez la date d’une séance passée.")

    def draft(self) -> UploadDraft:
        lines = [
            CountsRow(rank + 1, day, None, format_board_label(self.boards[board]), (cases, first))
            for rank, board, day, cases, first in self._filled()
        ]
        columns = [("", ColumnMeasure.CASES.value), ("", ColumnMeasure.FIRST.value)]
        return UploadDraft(CountsTable(columns, lines), hashlib.sha256(repr(lines).encode()).hexdigest())
