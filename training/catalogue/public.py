"""The public views of the catalogue that are not Wagtail pages: session alerts and iCalendar files."""

from datetime import timedelta

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import path
from django.utils import timezone
from django.views.generic import TemplateView

from cms.links.views import PersonalLinkMixin
from cms.site.pages.agenda import AgendaQuery
from cms.site.pages.agenda.ics import MEDIA_TYPE, build_icalendar
from cms.site.pages.models import NetworkSettings
from cms.site.pages.page_lookup import get_public_page_or_404
from cms.site.pages.site_sections import require_section_access
from cms.site.pages.visitor_forms import EmailAddressForm, VisitorFormView
from training.catalogue import agenda_source, offer, services
from training.catalogue.models import CataloguePage, CourseSession
from training.catalogue.services import AlertLink

# Session alerts (« Me prévenir des prochaines dates »): the request form and its confirmation.


class AlertRequestView(VisitorFormView):
    """The alert request form. An e-mailed link confirms it, so that nobody can subscribe someone else."""

    template_name = "catalogue/alert.html"
    form_class = EmailAddressForm
    success_url_name = "course_alert_sent"

    def load_object(self, slug):
        require_section_access(self.request, CataloguePage)
        self.offered_course = offer.get_offered_course(slug, timezone.now())
        if self.offered_course is None:
            raise Http404

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"offered_course": self.offered_course}

    def process_data(self, data):
        services.request_alert(course=self.offered_course.course, address=data["email"])


class AlertRequestedView(AlertRequestView):
    http_method_names = ["get", "head"]
    sent = True


class AlertConfirmView(PersonalLinkMixin, TemplateView):
    """The page that confirms or cancels an alert. A GET changes nothing: the visitor must press a button."""

    template_name = "catalogue/alert_confirm.html"
    link_class = AlertLink
    target_name = "alert"
    invalid_link_template = "catalogue/alert_over.html"

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "alert": self.alert,
            "title": self.alert.course.public_title(),
        }

    def post(self, request, token):
        if "stop" in request.POST:
            self.alert.delete()
            return self.response_class(
                request, self.invalid_link_template, {"stopped": True}, using=self.template_engine
            )
        services.confirm_alert(self.alert)
        return redirect("course_alert_confirm", token=token)


# iCalendar files, for the whole catalogue or for one session.

#: Past sessions stay in the feed for this long, so that they do not vanish from subscribers' calendars as
#: soon as they end.
CALENDAR_HISTORY = timedelta(days=90)
MAX_CALENDAR_ENTRIES = 1000


def catalogue_calendar(request: HttpRequest, index: str) -> HttpResponse:
    """Serve <catalogue>/formations.ics, the feed of recent and upcoming sessions."""
    page = get_public_page_or_404(request, index, CataloguePage)
    entries = agenda_source.get_session_entries(
        AgendaQuery(now=timezone.now() - CALENDAR_HISTORY, limit=MAX_CALENDAR_ENTRIES), request
    )
    name = f"{NetworkSettings.current().name} – {page.title}"
    return HttpResponse(build_icalendar(entries, name=name), content_type=MEDIA_TYPE)


def session_calendar(request: HttpRequest, index: str, pk: int) -> HttpResponse:
    """Serve <catalogue>/session-<pk>.ics, a single session to add to a personal calendar."""
    page = get_public_page_or_404(request, index, CataloguePage)
    sessions = (
        CourseSession.objects.online().dated().with_other_venue_flag().select_related("course__provider")
    )
    course_session = get_object_or_404(sessions, pk=pk)
    entry = agenda_source.build_session_entry(course_session, page.get_url(request))
    response = HttpResponse(build_icalendar([entry]), content_type=MEDIA_TYPE)
    response["Content-Disposition"] = f'attachment; filename="{course_session.course.slug}.ics"'
    return response


urlpatterns = [
    path("formation/<slug:slug>/prevenir/", AlertRequestView.as_view(), name="course_alert"),
    path("formation/<slug:slug>/prevenir/merci/", AlertRequestedView.as_view(), name="course_alert_sent"),
    path("prevenir/<str:token>/", AlertConfirmView.as_view(), name="course_alert_confirm"),
    path("<path:index>/formations.ics", catalogue_calendar, name="courses_calendar"),
    path("<path:index>/session-<int:pk>.ics", session_calendar, name="session_calendar"),
]
