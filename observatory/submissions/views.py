"""The submission page: a form while the submission is open, then its values next to the median."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.forms.concurrent_edits import merge_edits, track_edits
from cms.forms.views import EditLockMixin
from cms.requests.views import RequestLinkMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests
from observatory.submissions import services
from observatory.submissions.forms import SubmissionForm
from observatory.submissions.lines import get_submission_lines
from observatory.submissions.request_kinds import SubmissionLink


class BaseSubmissionFormView(EditLockMixin, TemplateView):
    """The base view of the submission form. Subclasses provide the Submission as `self.submission`."""

    template_name = "observatory/submissions/link/submission.html"
    is_for_staff = False

    @cached_property
    def lines(self):
        return get_submission_lines(self.submission)

    def get(self, request, **kwargs):
        return self.show(
            SubmissionForm(submission=self.submission, lines=self.lines) if self.submission.is_open else None
        )

    def show(self, form: SubmissionForm | None, message: str = "") -> HttpResponse:
        if form:
            track_edits(form)
        return self.render_to_response(
            {
                "submission": self.submission,
                "lines": self.lines,
                "form": form,
                "message": message,
                "is_late": self.submission.submitted_on is None
                and self.submission.collection.due_on < today(),
            }
        )

    def post(self, request, **kwargs):
        if is_rate_limited(request, "observatory_submission", key=str(self.submission.pk)):
            return too_many_requests(request)
        action = request.POST.get("acte")
        if action == "reprendre":
            services.reopen_submission(submission=self.submission)
            return redirect(request.path)
        if self.submission.answered_at:
            messages.warning(
                request, "Ces données ont déjà été envoyées. Votre saisie n’a pas été enregistrée."
            )
            return redirect(request.path)
        form = SubmissionForm(
            request.POST, submission=self.submission, lines=self.lines, is_submitting=action == "envoyer"
        )
        merge_edits(form, record=self.submission)
        if not form.is_valid():
            return self.show(form, " ".join(form.non_field_errors()))
        arguments = {name: form.cleaned_data[name] for name in ("comment", "report_url")}
        arguments["noted_by"] = request.user if self.is_for_staff else None
        try:
            services.save_submission(
                submission=self.submission, cells=form.cells(), is_submitting=form.is_submitting, **arguments
            )
        except BusinessRuleError as error:
            return self.show(form, str(error))
        if not form.is_submitting:
            messages.success(
                request,
                "Le brouillon est enregistré, mais pas encore envoyé. Vous le retrouverez avec le même lien.",
            )
        return redirect(request.path)


class SubmissionLinkView(RequestLinkMixin, BaseSubmissionFormView):
    link_class = SubmissionLink
    target_name = "submission"
