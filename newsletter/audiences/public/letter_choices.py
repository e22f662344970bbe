"""The links at the foot of a letter: choosing one’s letters, and leaving this one."""

from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.decorators import method_decorator
from django.views.decorators.csrf import csrf_exempt
from django.views.generic import TemplateView

from cms.pages.personal_link_pages import LinkPage
from newsletter.audiences.letter_choices import LetterChoices
from newsletter.audiences.models import Wish
from newsletter.audiences.services import links
from newsletter.audiences.services.wishes import record_wish


class ChooseView(LinkPage, LetterChoices, TemplateView):
    template_name = "audiences/choose.html"
    over_template = "audiences/link_over.html"

    def opens(self, token):
        found = links.reader_of(token)
        self.who, self.sent = found or (None, None)
        return found is not None

    def done(self):
        return redirect(self.request.path)


@method_decorator(csrf_exempt, name="dispatch")
class StopView(LinkPage, TemplateView):
    """One click, by a person or by their mail software (RFC 8058): which has no cookie, and follows no
    redirection. A GET, which scanners send, shows a button and changes nothing."""

    template_name = "audiences/stop.html"
    over_template = "audiences/link_over.html"
    stopped = False

    def opens(self, token):
        found = links.reader_of(token, to_stop=True)
        self.who, self.letter = found or (None, None)
        return found is not None

    def get_context_data(self, **kwargs):
        said = {"letter": self.letter, "stopped": self.stopped, "token": self.kwargs["token"]}
        return super().get_context_data(**kwargs) | said

    def post(self, request, token):
        by_software = request.POST.get("List-Unsubscribe") == "One-Click"
        source = Wish.Source.ONE_CLICK if by_software else Wish.Source.LINK
        record_wish(who=self.who, letter=self.letter, wants=False, source=source)
        if by_software:
            return HttpResponse("C’est noté.", content_type="text/plain; charset=utf-8")
        self.stopped = True
        return self.render_to_response(self.get_context_data())
