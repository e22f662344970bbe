"""Back-office views that load and search the RPPS register, and compare a person with their entry."""

from __future__ import annotations

import zipfile
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from django import forms
from django.http import HttpResponseRedirect
from django.urls import path, reverse
from django.utils.html import format_html
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.views.generic import PermissionCheckedMixin, WagtailAdminTemplateMixin

from association.people.models import Person, Profession, RppsEntry, RppsLoad, Specialty, User
from association.people.rules.rpps_comparison import capitalize_name, get_register_differences, get_title_code
from association.people.services import rpps_loads
from association.people.tasks import read_rpps_file
from cms.backoffice.views.inspection import SUMMARY_TAB, TableSection
from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError
from cms.core.french import format_large_count

if TYPE_CHECKING:
    from django.core.files.uploadedfile import UploadedFile


MAX_SEARCH_RESULTS = 50
#: A file up to this size is loaded during the request rather than in a background task.
MAX_SYNCHRONOUS_FILE_BYTES = 2 * 1024 * 1024


def format_professional_count(number: int) -> str:
    return format_large_count(number, "professionnel", "professionnels")


class RppsFileUploadForm(forms.Form):
    file = forms.FileField(
        label="Fichier « Personne activité »",
        help_text="PS_LibreAcces_Personne_activite_….txt, ou l’archive .zip qui le contient.",
        error_messages={"required": "Choisissez un fichier.", "empty": "Ce fichier est vide."},
        widget=forms.ClearableFileInput(attrs={"accept": ".txt,.zip"}),
        max_length=200,
    )


class BaseRppsView(PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    model = RppsEntry
    permission_required = "view"
    header_icon = "search"
    page_title = "Chercher dans le RPPS"

    def get_breadcrumbs_items(self):
        people = {"url": reverse("person:index"), "label": "Personnes"}
        return [*self.breadcrumbs_items, people, {"url": "", "label": self.page_title}]

    def get_context_data(self, **kwargs):
        current_file = rpps_loads.get_loaded_file_summary()
        return super().get_context_data(**kwargs) | {
            "present": current_file and (current_file[0], format_professional_count(current_file[1])),
            "may_load": self.request.user.has_perm("people.load_rppsentry"),
            "may_add": self.request.user.has_perm("people.add_person"),
        }


class RppsFileView(BaseRppsView):
    """The page that shows the current RPPS file and the latest loads, and uploads a new file."""

    permission_required = "load"
    header_icon = "upload"
    page_title = "Fichier RPPS"
    template_name = "backoffice/register/file.html"

    def get_context_data(self, **kwargs):
        loads = list(RppsLoad.objects.select_related("created_by")[:5])
        return super().get_context_data(**kwargs) | {
            "form": kwargs.get("form") or RppsFileUploadForm(),
            "loads": loads,
            "running": any(load.is_running for load in loads),
        }

    def post(self, request, *args, **kwargs):
        form = RppsFileUploadForm(request.POST, request.FILES)
        if form.is_valid():
            try:
                load = rpps_loads.store_upload(file=form.cleaned_data["file"], user=request.user)
            except BusinessRuleError as error:
                form.add_error("file", str(error))
            else:
                self.start(load, form.cleaned_data["file"])
                return HttpResponseRedirect(reverse("rpps_file"))
        return self.render_to_response(self.get_context_data(form=form))

    def start(self, load: RppsLoad, file: UploadedFile) -> None:
        """Load a small text file at once, or else enqueue a background task."""
        if file.size > MAX_SYNCHRONOUS_FILE_BYTES or zipfile.is_zipfile(
            file
        ):  # A small archive may expand to gigabytes.
            read_rpps_file.enqueue(load.pk)
            messages.success(self.request, "Le fichier est reçu : l’import a commencé.")
            return
        read_rpps_file.call(load.pk)
        load.refresh_from_db()
        if load.status == RppsLoad.Status.DONE:
            messages.success(
                self.request,
                f"Le fichier est importé : {format_professional_count(load.professional_count)}.",
            )
        else:
            messages.error(self.request, load.error)


class RppsSearchView(BaseRppsView):
    """A search of the register by number or name, to add a person without retyping their details."""

    template_name = "backoffice/register/search.html"

    def get_context_data(self, **kwargs):
        query = normalize_text(self.request.GET.get("q", ""))[:100]
        entries = list(RppsEntry.objects.matching(query)[: MAX_SEARCH_RESULTS + 1]) if query else []
        people_by_rpps = {
            person.rpps: person
            for person in Person.objects.filter(rpps__in=[entry.number for entry in entries])
        }
        labels = RppsCodeLabels()
        return super().get_context_data(**kwargs) | {
            "q": query,
            "more": len(entries) > MAX_SEARCH_RESULTS,
            "results": [
                {
                    "entry": entry,
                    "known": people_by_rpps.get(entry.number),
                    "job": labels.describe_job(entry),
                    "places": [_format_workplace(workplace) for workplace in entry.workplaces[:3]],
                }
                for entry in entries[:MAX_SEARCH_RESULTS]
            ],
        }


def _format_workplace(workplace: Mapping[str, str]) -> str:
    town = " ".join(part for part in (workplace["postcode"], workplace["city"]) if part)
    return ", ".join(part for part in (workplace["name"], town) if part)


class RppsCodeLabels:
    """A lookup of our labels for the register's codes. An unknown code is displayed as it is."""

    def __init__(self):
        self.professions = dict(Profession.objects.values_list("code", "label"))
        self.specialties = dict(Specialty.objects.values_list("code", "label"))

    def get_labels(self, entry: RppsEntry) -> tuple[dict[str, str], dict[str, str]]:
        """Return the professions and the specialties of an entry, each as {code: label}."""
        professions = {
            entry.profession_code: self.professions.get(entry.profession_code, entry.profession_code)
        }
        return professions, {code: self.specialties.get(code, code) for code in entry.specialty_codes}

    def describe_job(self, entry: RppsEntry) -> str:
        """Return the profession and specialties of an entry on one line."""
        professions, specialties = self.get_labels(entry)
        return ", ".join([*professions.values(), *specialties.values()])


class PrefillFromRppsMixin:
    """A view mixin that pre-fills the person form from the RPPS entry given as `?rppsentry=12`."""

    def get_form_kwargs(self):
        kwargs = super().get_form_kwargs()
        entry = self.entry()
        if entry and self.request.method == "GET":
            kwargs["initial"] = (kwargs.get("initial") or {}) | get_initial_from_rpps(entry)
        return kwargs

    def entry(self) -> RppsEntry | None:
        key = self.request.GET.get("rppsentry", "")
        can_view = self.request.user.has_perm("people.view_rppsentry")
        return (
            RppsEntry.objects.filter(pk=key).first()
            if can_view and key.isdecimal() and len(key) < 12
            else None
        )


def get_initial_from_rpps(entry: RppsEntry) -> dict[str, Any]:
    """Return the initial data of the person form for an RPPS entry."""
    values = {
        "rpps": entry.number,
        "last_name": capitalize_name(entry.last_name),
        "first_name": capitalize_name(entry.first_name),
        "professions": list(Profession.objects.filter(code=entry.profession_code)),
        "source": f"RPPS, fichier du {entry.file_date:%d/%m/%Y}",
    }
    if title := get_title_code(entry.title):
        values["title"] = title
    if specialties := list(Specialty.objects.filter(code__in=entry.specialty_codes)):
        values["specialties"] = specialties
    return values


def build_rpps_comparison_section(person: Person, user: User) -> TableSection | None:
    """Return the detail page section that lists the differences between a person and their RPPS entry.

    Return None if the person has no entry or the user may not view the register.
    """
    if not person.rpps or not user.has_perm("people.view_rppsentry"):
        return None
    entry = RppsEntry.objects.filter(number=person.rpps).first()
    if entry is None:
        return None
    professions, specialties = RppsCodeLabels().get_labels(entry)
    record = {
        "last_name": person.last_name,
        "first_name": person.first_name,
        "professions": {item.code: str(item) for item in person.professions.all()},
        "specialties": {item.code: str(item) for item in person.specialties.all()},
    }
    register = {
        "last_name": capitalize_name(entry.last_name),
        "first_name": capitalize_name(entry.first_name),
        "professions": professions,
        "specialties": specialties,
    }
    rows = [list(row) for row in get_register_differences(record, register)]
    heading = f"Au RPPS (fichier du {entry.file_date:%d/%m/%Y})"
    if rows and user.has_perm("people.change_person"):
        edit_url = f"{reverse('person:edit', args=[person.pk])}?rppsentry={entry.pk}"
        link = format_html('<a href="{}">Modifier la fiche avec les valeurs du RPPS</a>', edit_url)
        rows.append([link, "", ""])
    return TableSection(
        heading,
        ["Différences", "Notre fiche", "RPPS"],
        rows,
        "Aucune différence avec la fiche.",
        tab=SUMMARY_TAB,
    )


urlpatterns = [
    path("", RppsFileView.as_view(), name="rpps_file"),
    path("chercher/", RppsSearchView.as_view(), name="rpps_search"),
]
