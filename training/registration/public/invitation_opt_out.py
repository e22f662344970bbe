"""The page on which the recipient of an invitation to an event refuses the next ones, or accepts them."""

from typing import Any, cast

from django.http import HttpRequest, HttpResponse
from django.urls import path
from django.utils.decorators import method_decorator
from django.views.decorators.csrf import csrf_exempt
from django.views.generic import TemplateView

from cms.links.views import PersonalLinkMixin
from training.registration.services import invitation_refusals
from training.registration.services.inviting import OptOutLink


@method_decorator(csrf_exempt, name="dispatch")
class InvitationOptOutView(PersonalLinkMixin, TemplateView):
    """The page that also answers a mail client, which sends no cookie and follows no redirect (RFC 8058)."""

    template_name = "training/registration/invitation_opt_out.html"
    link_class = OptOutLink
    target_name = "session"
    personal_link: OptOutLink

    @property
    def address(self) -> str:
        return cast(str, self.personal_link.recipient)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        has_refused = invitation_refusals.has_refused(self.address)
        return super().get_context_data(**kwargs) | {"has_refused": has_refused}

    def post(self, request: HttpRequest, token: str) -> HttpResponse:
        accepts = "accepts" in request.POST
        if accepts:
            invitation_refusals.accept_invitations(address=self.address)
        else:
            invitation_refusals.refuse_invitations(address=self.address)
        return self.render_to_response(self.get_context_data(accepts=accepts))


urlpatterns = [path("<str:token>/", InvitationOptOutView.as_view(), name="invitation_opt_out")]
