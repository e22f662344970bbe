"""The pages that the president opens from an e-mail, and the minutes that members download by their link."""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.db.models import prefetch_related_objects
from django.http import Http404, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import path, reverse
from django.utils.text import capfirst, slugify
from django.views.generic import TemplateView

from association.governance.meetings.agenda_materials import get_agenda_materials, get_readable_documents
from association.governance.meetings.minutes_document import build_minutes, render_minutes_pdf
from association.governance.meetings.services import approvals
from association.governance.meetings.services.meeting_emails import MinutesLink
from association.governance.models import AgendaItem, Meeting
from association.meetings.schedule import format_meeting_place, format_meeting_time
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.uploaded_documents import document_response
from cms.core.errors import BusinessRuleError
from cms.links.views import PersonalLinkMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests

#: Confidential documents are read only during the meeting, even by the president.
READABLE_AUDIENCES = (AgendaItem.Audience.EVERYONE, AgendaItem.Audience.BODY)


def minutes_response(meeting: Meeting) -> HttpResponseBase:
    """Return the download of the minutes, which are marked as a draft until they are signed or approved."""
    file = meeting.minutes
    if not file:
        raise Http404
    name = f"proces-verbal-{meeting.body.slug}-{meeting.day:%Y-%m-%d}"
    if meeting.minutes_approved_on or meeting.signed_hash:
        return document_response(file, name)
    return generated_file_response(render_minutes_pdf(meeting, draft=True), f"projet-de-{name}.pdf")


class MemberMinutesView(PersonalLinkMixin, TemplateView):
    link_class = MinutesLink
    target_name = "participant"
    invalid_link_template = "association/governance/meetings/minutes_invalid_link.html"

    def get(self, request, *args, **kwargs):
        # Until the minutes are signed, each download compiles a PDF.
        if is_rate_limited(request, "minutes_download", key=str(self.participant.pk)):
            return too_many_requests(request)
        return minutes_response(self.participant.meeting)


class BaseApprovalView(PersonalLinkMixin, TemplateView):
    link_class = approvals.ApprovalLink
    target_name = "approval"
    invalid_link_template = "association/governance/meetings/approval_invalid_link.html"


class ChangesForm(forms.Form):
    comment = forms.CharField(
        label="Ce qu’il faut modifier", max_length=2000, widget=forms.Textarea(attrs={"rows": 4})
    )


class ApprovalView(BaseApprovalView):
    """The page where the president reads an agenda or the minutes, then approves or asks for changes."""

    template_name = "association/governance/meetings/approval.html"

    def post(self, request, *args, **kwargs):
        user = request.user if request.user.is_authenticated else None
        form = ChangesForm(request.POST if "comment" in request.POST else None)
        try:
            if not form.is_bound:
                approvals.approve(
                    approval=self.approval, content_hash=request.POST.get("content_hash", ""), user=user
                )
            elif form.is_valid():
                approvals.request_changes(approval=self.approval, user=user, **form.cleaned_data)
            else:
                return self.render_to_response(self.get_context_data(form=form))
        except BusinessRuleError as error:
            messages.error(request, str(error))
        return redirect(request.path)

    def get_context_data(self, **kwargs):
        approval = self.approval
        meeting = self.approval.meeting
        context = {
            "approval": approval,
            "meeting": meeting,
            "when": capfirst(format_meeting_time(meeting)),
            "where": format_meeting_place(meeting),
            "form": ChangesForm(),
            "refusal": "",
            "is_pending": approval.request_is_open and not approval.approved_at,
            "content_hash": approvals.get_content_hash(meeting, approval.subject),
            "decisions": approvals.get_decisions_to_carry_out(approval.person),
        }
        if approval.is_signature:
            prefetch_related_objects([meeting], "officers")
            context["refusal"] = approvals.get_signature_refusal(meeting)
            context["minutes"] = build_minutes(meeting)
            context["minutes_url"] = reverse("governance_approval_minutes", args=[self.kwargs["token"]])
        else:
            context["bundle_url"] = ""
            context["agenda"] = get_agenda_materials(
                meeting,
                READABLE_AUDIENCES,
                lambda pk: reverse("governance_approval_document", args=[self.kwargs["token"], pk]),
            )
        return context | super().get_context_data(**kwargs)


class ApprovalMinutesView(BaseApprovalView):
    def get(self, request, *args, **kwargs):
        if not self.approval.is_signature:
            raise Http404
        return minutes_response(self.approval.meeting)


class ApprovalDocumentView(BaseApprovalView):
    def get(self, request, *args, **kwargs):
        if self.approval.is_signature:
            raise Http404
        documents = get_readable_documents(self.approval.meeting, READABLE_AUDIENCES)
        document = get_object_or_404(documents, pk=kwargs["pk"])
        return document_response(document.file, slugify(document.title) or "document")


urlpatterns = [
    path("presidence/<str:token>/", ApprovalView.as_view(), name="governance_approval"),
    path(
        "presidence/<str:token>/documents/<int:pk>/",
        ApprovalDocumentView.as_view(),
        name="governance_approval_document",
    ),
    path(
        "presidence/<str:token>/proces-verbal/",
        ApprovalMinutesView.as_view(),
        name="governance_approval_minutes",
    ),
    path("proces-verbal/<str:token>/", MemberMinutesView.as_view(), name="governance_minutes"),
]
