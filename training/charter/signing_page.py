"""The page on which the signer, without an account, reads a charter and signs it or sends it back.

Once it is signed, the same link lets them confirm the amounts that were actually received.
"""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.generic import TemplateView

from cms.core.errors import BusinessRuleError
from cms.links.tokens import PersonalLink
from cms.links.views import PersonalLinkMixin
from training.catalogue.timetable import format_sitting_days
from training.charter.models import FundingCharter
from training.charter.points_to_check import get_points_to_check
from training.charter.rules.checksum import compute_checksum
from training.charter.services import approval, received
from training.charter.services.content import (
    build_content_to_sign,
    get_applicable_text,
    get_previous_signed_version,
)
from training.charter.version_changes import describe_version_changes


class SignCharterView(PersonalLinkMixin, TemplateView):
    """The whole charter, with its points to check. A GET signs nothing."""

    template_name = "training/charter/sign.html"
    link_class = approval.SigningLink
    target_name = "charter"
    invalid_link_template = "training/charter/sign_over.html"
    charter: FundingCharter

    @property
    def is_about_amounts(self) -> bool:
        """Whether amounts received await the signer, or have just been answered."""
        return bool(self.charter.received_pending) or "amounts" in self.request.POST

    def get_template_names(self) -> list[str]:
        if self.is_about_amounts:
            return ["training/charter/confirm_received.html"]
        return super().get_template_names()

    def load_link(self, token: str) -> PersonalLink | None:
        """Load the link and, if a change to the charter has ended it, choose the page that says so."""
        link = super().load_link(token)
        if link is None and approval.InterruptedSigningLink.load(token):
            self.invalid_link_template = "training/charter/sign_changed.html"
        return link

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        charter = self.charter
        context = super().get_context_data(**kwargs) | {"charter": charter}
        if self.is_about_amounts:
            return context | {
                "amounts": received.describe_pending_amounts(charter),
                "seen": compute_checksum(charter.received_pending),
                "error": kwargs.get("error", ""),
            }
        if charter.is_signed:
            return context | {"content": charter.content}
        content = build_content_to_sign(charter)
        before = get_previous_signed_version(charter)
        sessions = charter.course.sessions.not_cancelled().filter(starts_at__year=charter.year)
        sittings = [session.sittings for session in sessions.prefetch_related("slots")]
        return context | {
            "content": content,
            "seen": approval.get_reading_checksum(charter, content),
            "text": get_applicable_text(charter),
            "session_days": [format_sitting_days(days) for days in sittings if days],
            "changes": describe_version_changes(before.signed_content, content) if before else [],
            "to_check": get_points_to_check(charter),
            "error": kwargs.get("error", ""),
            "note": self.request.POST.get("note", ""),
        }

    def post(self, request: HttpRequest, token: str) -> HttpResponse:
        try:
            if "amounts" in request.POST:
                return self.review_amounts(agrees=request.POST["amounts"] == "confirm")
            if "send_back" in request.POST:
                approval.send_back(charter=self.charter, note=request.POST.get("note", ""))
                return render(request, "training/charter/sent_back.html")
            approval.sign_and_publish(charter=self.charter, expected_checksum=request.POST.get("seen", ""))
        except BusinessRuleError as error:
            self.charter.refresh_from_db()
            return self.render_to_response(self.get_context_data(error=str(error)))
        return redirect(request.path)

    def review_amounts(self, *, agrees: bool) -> HttpResponse:
        self.charter = received.review_as_signer(
            charter=self.charter, agrees=agrees, expected_checksum=self.request.POST.get("seen", "")
        )
        return self.render_to_response(self.get_context_data(is_confirmed=agrees, is_refused=not agrees))
