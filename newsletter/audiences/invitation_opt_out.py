"""The page on which the recipient of an invitation to an event refuses the network's mailings."""

from typing import Any, cast

from django.http import HttpRequest, HttpResponse
from django.urls import path
from django.utils.decorators import method_decorator
from django.views.decorators.csrf import csrf_exempt
from django.views.generic import TemplateView

from cms.links.views import PersonalLinkMixin
from newsletter.audiences.rules import mask_email
from newsletter.audiences.services.mailboxes import opt_out_mailbox
from training.registration.services.inviting import OptOutLink


@method_decorator(csrf_exempt, name="dispatch")
class InvitationOptOutView(PersonalLinkMixin, TemplateView):
    """The page that also answers a mail client, which sends no cookie and follows no redirect (RFC 8058).

    The choice is the mailbox's, because the contact of an organisation has no record that could hold it.
    """

    template_name = "newsletter/audiences/invitation_opt_out.html"
    invalid_link_template = "newsletter/audiences/invalid_link.html"
    link_class = OptOutLink
    target_name = "session"
    personal_link: OptOutLink

    @property
    def address(self) -> str:
        return cast(str, self.personal_link.recipient)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {"masked_email": mask_email(self.address)}

    def post(self, request: HttpRequest, token: str) -> HttpResponse:
        opt_out_mailbox(address=self.address)
        return self.render_to_response(self.get_context_data(is_done=True))


urlpatterns = [path("<str:token>/", InvitationOptOutView.as_view(), name="invitation_opt_out")]
