"""The « Mes newsletters » page of Mon espace, where users manage their newsletter subscriptions."""

from django.shortcuts import redirect
from django.urls import path
from django.views.generic import TemplateView

from association.people.espace.pages import PersonalAreaMixin
from newsletter.audiences.models import SubscriptionPreference
from newsletter.audiences.subscription_preferences import SubscriptionPreferencesMixin


class MyNewslettersView(PersonalAreaMixin, SubscriptionPreferencesMixin, TemplateView):
    title = "Mes newsletters"
    template_name = "newsletter/audiences/espace/newsletters.html"
    needs_person = True
    source = SubscriptionPreference.Source.SPACE

    @property
    def subscriber(self):
        return self.person

    def get_success_response(self):
        return redirect("espace_newsletters")


urlpatterns = [path("", MyNewslettersView.as_view(), name="espace_newsletters")]
