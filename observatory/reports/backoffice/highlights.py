"""The form of a highlight (« fait marquant ») of the yearly report."""

from collections.abc import Iterable
from datetime import date
from typing import Any

from django import forms
from django.contrib import messages
from django.shortcuts import get_object_or_404, redirect

from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import today
from observatory.indicators.backoffice.actions import get_requested_year
from observatory.indicators.models import Topic
from observatory.models import Chapter, Highlight, Report
from observatory.reports import drafts


def get_chapter_titles(plan: Iterable[Chapter]) -> dict[str, str]:
    """Return the title of each chapter by topic, which says if the chapter is left out."""
    return {
        chapter.topic: chapter.title if chapter.is_included else f"{chapter.title} (retiré)"
        for chapter in plan
    }


def _get_year_titles(year: int) -> dict[str, str]:
    """Return the titles of a year's report or, until it is created, of the report that it will start from."""
    report = Report.objects.filter(year__lte=year).first()
    return get_chapter_titles(report.chapters.all()) if report else dict(Topic.choices)


class HighlightForm(forms.ModelForm):
    on = DatePickerField("Date", help_text="La date détermine l’année du rapport.")
    url = forms.URLField(label="Lien", max_length=MAX_URL_LENGTH, required=False, assume_scheme="https")

    class Meta:
        model = Highlight
        fields = ["title", "topic", "on", "url"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        titles = _get_year_titles(self.instance.on.year)
        self.fields["topic"] = forms.ChoiceField(label="Chapitre", choices=list(titles.items()))

    def clean(self) -> None:
        day = self.cleaned_data.get("on")
        topic = self.cleaned_data.get("topic")
        if day and topic and topic not in _get_year_titles(day.year):
            self.add_error("topic", f"Le rapport de {day.year} n’a pas ce chapitre : choisissez-en un autre.")


class EditHighlightView(ActionView):
    """The form with which report editors add, edit or remove a highlight."""

    label = "Fait marquant"
    button_label = "Enregistrer"
    permission_required = "change"
    form_class = HighlightForm
    template_name = "observatory/reports/backoffice/highlight.html"
    consequences = ["Cette ligne figurera dans le rapport d’activité, qui est public."]
    edits_record = True

    def highlight(self) -> Highlight:
        """Return the highlight to edit, or a new unsaved one."""
        if "pk" in self.kwargs:
            return get_object_or_404(Highlight, pk=self.kwargs["pk"])
        return Highlight(
            topic=Topic.EXPERTISE, on=min(today(), date(get_requested_year(self.request), 12, 31))
        )

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"instance": self.highlight()}

    def get_back_url(self):
        form = getattr(self, "form", None)
        report = Report.objects.filter(year=(form.instance if form else self.highlight()).on.year).first()
        return report.get_backoffice_url() if report else super().get_back_url()

    def post(self, request, *args, **kwargs):
        if "retirer" in request.POST:
            url = self.get_back_url()
            Highlight.objects.filter(pk=self.highlight().pk).delete()
            messages.success(request, "L’élément est retiré du rapport.")
            return redirect(url)
        return super().post(request, *args, **kwargs)

    def perform(self, data):
        drafts.save_highlight(highlight=self.form.instance)
        self.success_message = f"l’élément est ajouté au rapport de {data['on'].year}."
