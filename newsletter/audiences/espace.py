"""The « Mes lettres » page of Mon espace, where users manage their newsletter subscriptions."""

from django.shortcuts import redirect
from django.urls import path
from django.views.generic import TemplateView

from association.people.espace.pages import PersonalAreaMixin
from newsletter.audiences.models import Wish
from newsletter.audiences.subscription_preferences import SubscriptionPreferencesMixin


class MyNewslettersView(PersonalAreaMixin, SubscriptionPreferencesMixin, TemplateView):
    title = "Mes newsletters"
    template_name = "audiences/espace/letters.html"
    needs_person = True
    source = Wish.Source.SPACE

    @property
    def who(self):
        return self.person

    def done(self):
        return redirect("espace_letters")


urlpatterns = [path("", MyNewslettersView.as_view(), name="espace_letters")]
