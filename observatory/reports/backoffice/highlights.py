"""The form of a highlight (« fait marquant ») of the yearly report."""

from datetime import date

from django import forms
from django.contrib import messages
from django.shortcuts import get_object_or_404, redirect

from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import today
from observatory.indicators.backoffice.actions import get_requested_year
from observatory.indicators.models import Topic
from observatory.models import Highlight, Report
from observatory.reports import drafts


class HighlightForm(forms.ModelForm):
    on = DatePickerField("Date", help_text="La date détermine l’année du rapport.")
    url = forms.URLField(label="Lien", max_length=MAX_URL_LENGTH, required=False, assume_scheme="https")

    class Meta:
        model = Highlight
        fields = ["title", "topic", "on", "url"]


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
