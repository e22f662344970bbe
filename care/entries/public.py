"""Public pages for directory entries."""

from contextlib import suppress

from django import forms
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from care.entries import batch_documents
from care.entries.forms import ChangeReviewForm
from care.entries.request_kinds import ValidationLink
from care.entries.services import batches
from care.entries.services.error_reports import report_error
from care.facilities.directory import get_organisations_with_page
from care.models import BoardsPage, Entry, ErrorReport, FacilitiesPage, HelpPage
from cms.core.cleaners import normalize_line, normalize_multiline
from cms.core.errors import BusinessRuleError
from cms.requests.views import RequestLinkMixin
from cms.site.pages.public_forms.form_fields import HoneypotForm
from cms.site.pages.public_forms.visitor_forms import VisitorFormView
from cms.site.pages.sections.site_sections import require_section_access

# « Signaler une erreur » is offered on an entry and on the page of a facility. It needs no account.


class ErrorReportForm(HoneypotForm, forms.ModelForm):
    class Meta:
        model = ErrorReport
        fields = ["topic", "message", "email"]
        widgets = {
            "message": forms.Textarea({"rows": 4}),
            "email": forms.EmailInput({"autocomplete": "email"}),
        }
        help_texts = {
            "message": "N’indiquez aucune information sur votre santé ou celle d’un patient.",
            "email": "Pour recevoir notre réponse. Votre adresse e-mail est ensuite effacée.",
        }

    def clean_message(self):
        return normalize_multiline(self.cleaned_data["message"])

    @property
    def displayed_fields(self):
        """The bound fields that the visitor fills in."""
        return [self[name] for name in self.Meta.fields]


class ErrorReportView(VisitorFormView):
    template_name = "care/entries/error_report.html"
    form_class = ErrorReportForm
    success_url_name = "care_error_sent"

    def load_object(self, kind, slug):
        if kind == "fiche":
            self.entry = get_object_or_404(
                Entry.objects.validated().exclude(careservice__withdrawn_on__isnull=False), slug=slug
            )
            self.organisation = self.entry.organisation
            require_section_access(
                self.request, BoardsPage if hasattr(self.entry, "tumorboard") else HelpPage
            )
        elif kind == "etablissement":
            self.entry = None
            self.organisation = get_object_or_404(get_organisations_with_page(), slug=slug)
            require_section_access(self.request, FacilitiesPage)
        else:
            raise Http404

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"entry": self.entry, "organisation": self.organisation}

    def process_data(self, data):
        values = {name: data[name] for name in ErrorReportForm.Meta.fields}
        report_error(organisation=self.organisation, entry=self.entry, **values)


# The health authority answers a batch through the link that it is sent, without an account.


class BatchAnswerForm(ChangeReviewForm):
    signatory = forms.CharField(label="Nom et fonction du signataire", max_length=200)

    def clean_signatory(self):
        return normalize_line(self.cleaned_data["signatory"])


class BatchValidationView(RequestLinkMixin, TemplateView):
    """The authority's answer page: the lines, then a summary to confirm, then the recorded answer."""

    template_name = "care/entries/validation.html"
    link_class = ValidationLink
    target_name = "batch"

    @cached_property
    def lines(self):
        return batch_documents.get_batch_lines(self.batch)

    def get(self, request, *args, **kwargs):
        if (kind := request.GET.get("format")) in batch_documents.FILE_FORMATS:
            return batch_documents.make_download_response(self.batch, kind)
        return self.render_batch_page(BatchAnswerForm(lines=self.lines))

    def post(self, request, *args, **kwargs):
        if self.batch.answered_on:
            return redirect(request.path)
        form = BatchAnswerForm(request.POST, lines=self.lines)
        if not form.is_valid() or "back" in request.POST:
            return self.render_batch_page(form)
        refusal_reasons_by_change_id = form.refusal_reasons_by_change_id()
        if "confirm" not in request.POST:
            refused = [
                (line, refusal_reasons_by_change_id[line.pk])
                for line in self.lines
                if line.pk in refusal_reasons_by_change_id
            ]
            return self.render_batch_page(
                form, totals=batch_documents.format_totals(len(self.lines), len(refused)), refused=refused
            )
        # If the batch was answered, withdrawn or sent again meanwhile, the reloaded page explains it.
        with suppress(BusinessRuleError):
            batches.record_answer(
                batch=self.batch,
                refusal_reasons_by_change_id=refusal_reasons_by_change_id,
                signatory=form.cleaned_data["signatory"],
            )
        return redirect(request.path)

    def render_batch_page(self, form, totals="", refused=()):
        context = {"batch": self.batch, "summary": batch_documents.format_summary(self.batch, self.lines)}
        return self.render_to_response(context | {"form": form, "totals": totals, "refused": refused})
