"""The forms that change the plan of the yearly report: add, rename, move, leave out or restore a chapter."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.functional import cached_property

from cms.backoffice.transitions import ActionView
from observatory.models import Chapter, Report
from observatory.reports.services.reports import place_chapter, set_chapter_included


class PreviousChapterField(forms.ModelChoiceField):
    def label_from_instance(self, obj: Chapter) -> str:
        return f"Après « {obj} »"


class ChapterPlaceForm(forms.Form):
    title = forms.CharField(label="Titre", max_length=120)

    def __init__(self, *args: Any, chapter: Chapter, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        others = chapter.report.chapters.filter(is_included=True).exclude(pk=chapter.pk)
        earlier = others.filter(position__lt=chapter.position) if chapter.pk else others
        self.fields["after"] = PreviousChapterField(
            others, label="Place", required=False, empty_label="Au début du rapport"
        )
        self.initial = {"title": chapter.title, "after": earlier.last()}


class ArrangeChapterView(ActionView):
    """The form that renames and moves a chapter, and leaves it out of the report or puts it back."""

    label = "Titre et place du chapitre"
    permission_required = "change"
    form_class = ChapterPlaceForm
    template_name = "observatory/reports/backoffice/chapter_place.html"
    consequences = [
        "Le rapport de l’année suivante partira de ce plan. Les versions déjà validées ne changent pas."
    ]
    success_message = "le plan est enregistré."
    edits_record = True

    @cached_property
    def chapter(self) -> Chapter:
        return get_object_or_404(Chapter.objects.select_related("report"), pk=self.kwargs["pk"])

    def get_edited_record(self, form: forms.BaseForm) -> Report:
        return self.chapter.report

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"chapter": self.chapter}

    def get_page_subtitle(self) -> str:
        return str(self.chapter.report)

    def get_extra_breadcrumbs(self) -> list[dict[str, str]]:
        report = {"url": self.get_back_url(), "label": str(self.chapter.report)}
        return [report, *super().get_extra_breadcrumbs()]

    def get_back_url(self) -> str:
        return self.chapter.report.get_backoffice_url()

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        button_label = "Enregistrer" if self.chapter.is_included else "Remettre dans le rapport"
        return super().get_context_data(**kwargs) | {"chapter": self.chapter, "button_label": button_label}

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "retirer" not in request.POST:
            return super().post(request, *args, **kwargs)
        set_chapter_included(chapter=self.chapter, is_included=False, user=self.request.user)
        messages.success(request, f"« {self.chapter} » est retiré du rapport. Son texte est conservé.")
        return redirect(self.get_back_url())

    def perform(self, data: dict[str, Any]) -> Chapter | None:
        place_chapter(chapter=self.chapter, user=self.request.user, **data)
        set_chapter_included(chapter=self.chapter, is_included=True, user=self.request.user)
        return None


class AddChapterView(ArrangeChapterView):
    """The form that adds a chapter to a report, and then opens its editor."""

    label = "Ajouter un chapitre"
    success_message = "le chapitre est ajouté."
    edits_record = False

    @cached_property
    def chapter(self) -> Chapter:
        return Chapter(report=get_object_or_404(Report, pk=self.kwargs["pk"]))

    def get_detail_url(self, record: Chapter) -> str:
        return record.get_backoffice_url()

    def perform(self, data: dict[str, Any]) -> Chapter:
        place_chapter(chapter=self.chapter, user=self.request.user, **data)
        return self.chapter
