"""The pages on which a reader starts and stops following a guideline or a drug sheet."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.utils.decorators import method_decorator
from django.views.decorators.csrf import csrf_exempt
from django.views.generic import TemplateView

from cms.links.views import PersonalLinkMixin
from cms.site.pages.public_forms.visitor_forms import EmailAddressForm, VisitorFormView
from knowledge.following import services
from knowledge.following.links import ConfirmFollowingLink, UnfollowLink
from knowledge.following.models import Follower


class FollowView(VisitorFormView):
    """The form in which a reader gives an e-mail address, and receives a link to confirm it."""

    template_name = "knowledge/following/request.html"
    form_class = EmailAddressForm
    success_url_name = "follow_page_requested"

    def load_object(self, pk: int) -> None:
        page = services.get_followable_pages().filter(id=pk).first()
        if page is None:
            raise Http404
        self.page = page

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {"followed": self.page}

    def process_data(self, data: dict[str, Any]) -> None:
        services.request_following(page=self.page, email=data["email"])


class FollowerLinkView(PersonalLinkMixin, TemplateView):
    """A page that only shows a button when it is opened, because mail scanners open links."""

    target_name = "follower"
    invalid_link_template = "knowledge/following/invalid_link.html"
    follower: Follower

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return {"followed": self.follower.page, "is_done": False} | super().get_context_data(**kwargs)


class ConfirmFollowingView(FollowerLinkView):
    template_name = "knowledge/following/confirm.html"
    link_class = ConfirmFollowingLink

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return self.render_to_response(self.get_context_data(is_done=self.follower.confirmed_at is not None))

    def post(self, request: HttpRequest, token: str) -> HttpResponse:
        services.confirm_following(follower=self.follower)
        return self.render_to_response(self.get_context_data(is_done=True))


@method_decorator(csrf_exempt, name="dispatch")
class UnfollowView(FollowerLinkView):
    """The page that also answers a mail client, which sends no cookie and follows no redirect (RFC 8058)."""

    template_name = "knowledge/following/unfollow.html"
    link_class = UnfollowLink

    def post(self, request: HttpRequest, token: str) -> HttpResponse:
        services.stop_following(follower=self.follower)
        return self.render_to_response(self.get_context_data(is_done=True))
