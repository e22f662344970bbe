"""Pages opened by a personal link: the address holds a secret token, no account is needed."""

from contextlib import nullcontext

from django.utils.cache import add_never_cache_headers

from cms.backoffice.audit import ByLink
from cms.keys import signed_at


def was_taken_back(token, sent_to):
    """Whether a link was made before the record of its Person (or None) was taken back from somebody else."""
    since = sent_to and sent_to.handed_back_at
    return bool(since) and signed_at(token) < int(since.timestamp())


class LinkPage:
    """Base of these pages: never cached nor indexed. Combine it with one of Django's template views.

    over_template, over_status: what answers a link that opens nothing any more. sent_to: the Person the link
    was sent to, which opens() says; what is done by the page is logged with it (audit.ByLink), and a link
    made before their record was taken back from somebody else opens nothing.
    """

    over_template = None
    over_status = 404
    sent_to = None

    def opens(self, token):
        """Load what the link leads to; False where it is damaged, withdrawn or expired."""
        raise NotImplementedError

    def dispatch(self, request, *args, **kwargs):
        if self.opens(kwargs["token"]) and not was_taken_back(kwargs["token"], self.sent_to):
            with self.logged(request):
                response = super().dispatch(request, *args, **kwargs)
        else:
            response = self.response_class(
                request, self.over_template, {}, using=self.template_engine, status=self.over_status
            )
        response["X-Robots-Tag"] = "noindex, noarchive"
        add_never_cache_headers(response)
        return response

    def logged(self, request):
        """Log the acts done through the link; reading is not logged."""
        if request.method != "POST":
            return nullcontext()
        return ByLink(user=request.user if request.user.is_authenticated else None, sent_to=self.sent_to)
