"""Public views to subscribe to a newsletter, manage one's subscriptions and unsubscribe."""

from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import path
from django.utils.decorators import method_decorator
from django.views.decorators.csrf import csrf_exempt
from django.views.generic import TemplateView

from association.people.services.consents import get_consent_text
from cms.links.tokens import PersonalLink
from cms.links.views import PersonalLinkMixin
from cms.site.pages.visitor_forms import EmailAddressForm, VisitorFormView
from newsletter.audiences.models import Wish
from newsletter.audiences.services import links, subscribing
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.subscription_preferences import SubscriptionPreferencesMixin
from newsletter.letters.models import Letter

# The footer of a newsletter links to the two views below: manage subscriptions, and unsubscribe.


class SubscriptionPreferencesView(PersonalLinkMixin, SubscriptionPreferencesMixin, TemplateView):
    template_name = "audiences/choose.html"
    target_name = "sent"
    invalid_link_template = "audiences/link_over.html"

    def load_link(self, token):
        self.who, letter = links.load_recipient_token(token) or (None, None)
        return letter and PersonalLink(letter)

    def done(self):
        return redirect(self.request.path)


@method_decorator(csrf_exempt, name="dispatch")
class UnsubscribeView(PersonalLinkMixin, TemplateView):
    """One-click unsubscribe page, used by a person or by their mail client (RFC 8058).

    A mail client sends no cookie and follows no redirect. A GET request only shows a button, because link
    scanners send GET requests.
    """

    template_name = "audiences/stop.html"
    target_name = "letter"
    invalid_link_template = "audiences/link_over.html"
    stopped = False

    def load_link(self, token):
        self.who, letter = links.load_recipient_token(token, to_stop=True) or (None, None)
        return letter and PersonalLink(letter)

    def get_context_data(self, **kwargs):
        context = {"letter": self.letter, "stopped": self.stopped, "token": self.kwargs["token"]}
        return super().get_context_data(**kwargs) | context

    def post(self, request, token):
        is_mail_client = request.POST.get("List-Unsubscribe") == "One-Click"
        source = Wish.Source.ONE_CLICK if is_mail_client else Wish.Source.LINK
        record_preference(who=self.who, letter=self.letter, wants=False, source=source)
        if is_mail_client:
            return HttpResponse("Désinscription enregistrée.", content_type="text/plain; charset=utf-8")
        self.stopped = True
        return self.render_to_response(self.get_context_data())


# Subscribing is a double opt-in: a form, an e-mail, then a button. Opening the link alone changes nothing.


class SubscribeView(VisitorFormView):
    template_name = "audiences/subscribe.html"
    form_class = EmailAddressForm
    thanks = "letters_asked"

    def find(self, slug):
        self.letter = Letter.objects.filter(slug=slug, public_form=True, in_use=True).first()
        if self.letter is None:
            raise Http404

    def get_context_data(self, **kwargs):
        context = {"letter": self.letter, "consent": get_consent_text("newsletters").text}
        return super().get_context_data(**kwargs) | context

    def take(self, data):
        subscribing.request_subscription(letter=self.letter, address=data["email"])


class SubscriptionRequestedView(SubscribeView):
    http_method_names = ["get", "head"]
    sent = True


class ConfirmSubscriptionView(PersonalLinkMixin, TemplateView):
    template_name = "audiences/confirm.html"
    target_name = "letter"
    invalid_link_template = "audiences/link_over.html"
    done = False

    def load_link(self, token):
        self.address, letter = links.load_subscription_token(token) or (None, None)
        return letter and PersonalLink(letter)

    def get_context_data(self, **kwargs):
        context = {"letter": self.letter, "done": self.done, "consent": get_consent_text("newsletters").text}
        return super().get_context_data(**kwargs) | context

    def post(self, request, token):
        subscribing.confirm_subscription(letter=self.letter, address=self.address)
        self.done = True
        return self.render_to_response(self.get_context_data())


# These are the newsletter URLs that are not Wagtail pages.

urlpatterns = [
    path("abonnement/<slug:slug>/", SubscribeView.as_view(), name="letters_subscribe"),
    path("abonnement/<slug:slug>/merci/", SubscriptionRequestedView.as_view(), name="letters_asked"),
    path("confirmer/<str:token>/", ConfirmSubscriptionView.as_view(), name="letters_confirm"),
    path("choix/<str:token>/", SubscriptionPreferencesView.as_view(), name="letters_choose"),
    path("stop/<str:token>/", UnsubscribeView.as_view(), name="letters_stop"),
]
