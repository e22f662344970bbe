"""The page and the feed of « Mon agenda ».

The subscription buttons have not been tried in Outlook, Google Calendar or Apple Calendar.
"""

from datetime import timedelta
from typing import Any, cast
from urllib.parse import quote, urlencode

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.views.generic import TemplateView, View

from association.people.espace.pages import PersonalAreaMixin
from association.people.models import Person
from association.people.personal_calendar.services import (
    CalendarFeedLink,
    CalendarPageLink,
    revoke_calendar_links,
    send_calendar_link,
)
from association.people.personal_calendar.sources import get_personal_events
from cms.core.modules import Module, is_enabled
from cms.links.request_page import RequestLinkView
from cms.links.views import PersonalLinkMixin
from cms.mail.calendar import MEDIA_TYPE, build_calendar
from cms.mail.identity import get_current_identity

#: How long past events stay in the feed.
PAST_PERIOD = timedelta(days=366)
MAX_LISTED_EVENTS = 15


def get_subscription_urls(feed_url: str, name: str) -> dict[str, str]:
    """Return, by application, the URL that opens its form to subscribe to a feed."""
    webcal_url = "webcal://" + feed_url.partition("://")[2]
    outlook_query = urlencode({"url": feed_url, "name": name}, quote_via=quote)
    google_query = urlencode({"cid": webcal_url})
    return {
        "outlook": f"https://outlook.office.com/calendar/0/addfromweb?{outlook_query}",
        "google": f"https://calendar.google.com/calendar/render?{google_query}",
        "webcal": webcal_url,
    }


class RequestCalendarLinkView(RequestLinkView):
    title = "Mon agenda"
    lead = "Recevez par e-mail le lien personnel qui ajoute toutes vos dates du réseau à votre agenda."
    sent_message = (
        "Si le réseau vous connaît à cette adresse et que vous ne la partagez pas, le lien vient de vous "
        "être envoyé."
    )

    def send_link(self, address: str) -> None:
        send_calendar_link(address=address)


class CalendarLinkMixin(PersonalLinkMixin):
    """The mixin of the views that a link to a person's calendar opens."""

    link_class = CalendarPageLink
    target_name = "person"
    invalid_link_template = "association/people/personal_calendar/invalid_link.html"
    person: Person


class CalendarPageView(CalendarLinkMixin, TemplateView):
    """The upcoming dates and the ways to subscribe. A POST replaces the feed's URL."""

    template_name = "association/people/personal_calendar/calendar.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        events = get_personal_events(self.person, timezone.now())
        feed_url = CalendarFeedLink.get_current(self.person).url
        return super().get_context_data(**kwargs) | {
            "person": self.person,
            "events": events[:MAX_LISTED_EVENTS],
            "has_more_events": len(events) > MAX_LISTED_EVENTS,
            "feed_url": feed_url,
            "subscription_urls": get_subscription_urls(feed_url, get_current_identity().name),
            "can_follow_boards": is_enabled(Module.DIRECTORIES),
        }

    def post(self, request: HttpRequest, token: str) -> HttpResponse:
        revoke_calendar_links(person=self.person)
        messages.success(
            request,
            "L’adresse est changée. Supprimez l’ancien abonnement de votre agenda, "
            "puis abonnez-vous de nouveau.",
        )
        return redirect(CalendarPageLink(self.person).path)


class CalendarFeedView(CalendarLinkMixin, TemplateView):
    """The iCalendar file that a subscribed application reads."""

    link_class = CalendarFeedLink

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        events = get_personal_events(self.person, timezone.now() - PAST_PERIOD)
        return HttpResponse(build_calendar(events, name=get_current_identity().name), content_type=MEDIA_TYPE)


class MyCalendarView(PersonalAreaMixin, View):
    """The way from Mon espace to the calendar page of the signed-in person."""

    needs_person = True

    def get(self, request: HttpRequest) -> HttpResponse:
        return redirect(CalendarPageLink(cast(Person, self.person)).path)
