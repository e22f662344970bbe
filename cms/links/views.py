from contextlib import AbstractContextManager, nullcontext
from typing import TYPE_CHECKING, Any, cast

from django.db.models import Model
from django.http import Http404, HttpRequest, HttpResponseBase
from django.utils.cache import add_never_cache_headers

from cms.core.audit import PersonalLinkLogContext
from cms.links.tokens import PersonalLink

if TYPE_CHECKING:
    from django.views.generic import TemplateView as ViewBase
else:
    ViewBase = object


class PersonalLinkMixin(ViewBase):
    """Serve a template view to whoever holds a valid link. The page is never cached or indexed.

    The audit log attributes what a POST does to the recipient of the link.

    Attributes:
        link_class: The kind of link that opens the page. The loaded link is `self.personal_link`.
        target_name: The attribute of the view that receives the target of the link.
        invalid_link_template: The page shown for a link that has ended; by default, the site's 404 page.
    """

    link_class: type[PersonalLink]
    target_name: str
    invalid_link_template: str | None = None
    invalid_link_status = 404
    personal_link: PersonalLink | None = None

    def load_link(self, token: str) -> PersonalLink | None:
        return self.link_class.load(token)

    def get_log_context(self) -> AbstractContextManager:
        if self.request.method != "POST":
            return nullcontext()
        user = self.request.user
        person = self.personal_link.person if self.personal_link else None
        return PersonalLinkLogContext(
            user=user if user.is_authenticated else None, sent_to=cast(Model | None, person)
        )

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        self.personal_link = self.load_link(kwargs["token"])
        if self.personal_link:
            setattr(self, self.target_name, self.personal_link.target)
            with self.get_log_context():
                response = super().dispatch(request, *args, **kwargs)
        elif self.invalid_link_template:
            response = self.response_class(
                request,
                self.invalid_link_template,
                {},
                using=self.template_engine,
                status=self.invalid_link_status,
            )
        else:
            raise Http404
        response["X-Robots-Tag"] = "noindex, noarchive"
        add_never_cache_headers(response)
        return response
