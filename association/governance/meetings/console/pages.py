"""The meeting console page, the part of it that refreshes every few seconds, and the participant search."""

from django.http import HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.console.participants import ParticipantList, search_participants
from association.governance.meetings.services.board_after_assembly import check_board_can_meet
from association.governance.models import Meeting
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.errors import get_refusal
from cms.core.primary_keys import parse_pk

#: With more results than this, typing another word is faster than reading the list.
MAX_SEARCH_RESULTS = 8
#: The value of `?liste=` with which a console form opened from the one-page meeting returns to that page.
SHORT_MEETING_TAB = "une-page"


class ConsoleMixin(PermissionCheckedMixin):
    """A view mixin that loads the meeting and requires the permission to run meetings."""

    model = Meeting
    permission_required = "run"

    @cached_property
    def meeting(self) -> Meeting:
        meetings = Meeting.objects.select_related("body", "rule_set", "first_call")
        return get_object_or_404(meetings, pk=self.kwargs["pk"], is_consultation=False)

    @property
    def is_htmx(self) -> bool:
        return self.request.headers.get("HX-Request") == "true"

    @property
    def selected_tab(self) -> str:
        """Return the key of the selected tab, which is preserved across actions."""
        return self.request.GET.get("liste", "")

    @property
    def is_remote(self) -> bool:
        """Return whether arrivals are recorded as remote, according to the check-in form's checkbox.

        Without JavaScript, the query string carries the value for the forms that do not include the checkbox.
        """
        return bool(self.request.POST.get("distance") or self.request.GET.get("distance"))

    def get_empty_refresh_response(self, live_meeting: LiveMeeting) -> HttpResponse | None:
        """Answer the browser's periodic refresh request without rendering any HTML, when that is possible.

        Returns:
            An order to reload the whole page (HX-Refresh) if check-in has opened since the page was loaded;
            HTTP 204 if the browser already shows the current version of the meeting; otherwise None, and
            the caller must render the updated HTML.
        """
        if self.request.GET.get("portes") == "fermees" and live_meeting.is_check_in_open:
            return HttpResponse(headers={"HX-Refresh": "true"})
        if self.request.GET.get("vu") == str(live_meeting.version):
            return HttpResponse(status=204)
        return None


class BaseConsolePageView(ConsoleMixin, WagtailAdminTemplateMixin, TemplateView):
    """The base view of a console page in the back office layout."""

    header_icon = "clipboard-list"

    def get_page_subtitle(self):
        return str(self.meeting)

    def get_breadcrumbs_items(self):
        detail_link = {"url": self.meeting.get_backoffice_url(), "label": str(self.meeting)}
        return [*self.breadcrumbs_items, detail_link, {"url": "", "label": self.page_title}]


class ConsoleView(BaseConsolePageView):
    """The main console page.

    Attributes:
        search_results: The search context to show, when an action responds with the full page.
    """

    page_title = "Tenir la séance"
    template_name = "association/governance/meetings/backoffice/console/console.html"
    search_results = None

    def get(self, request, *args, **kwargs):
        if self.selected_tab == SHORT_MEETING_TAB:
            return redirect("console:short", self.meeting.pk)
        return super().get(request, *args, **kwargs)

    def get_context_data(self, **kwargs):
        live_meeting = LiveMeeting(self.meeting, self.selected_tab)
        search_context = self.search_results or get_search_context(live_meeting.roll, self.request.GET)
        return (
            super().get_context_data(**kwargs)
            | live_meeting.context()
            | search_context
            | {"distance": self.is_remote}
            | {"can_call_board": not get_refusal(check_board_can_meet, self.meeting)}
        )


class ConsoleRefreshView(ConsoleMixin, TemplateView):
    """The live fragment of the console, rendered only if something has changed."""

    template_name = "association/governance/meetings/backoffice/console/live.html"

    def get(self, request, *args, **kwargs):
        live_meeting = LiveMeeting(self.meeting, self.selected_tab)
        if shortcut := self.get_empty_refresh_response(live_meeting):
            return shortcut
        response = self.render_to_response(live_meeting.context() | {"distance": self.is_remote})
        response.headers["Meeting-Version"] = live_meeting.version
        return response


class ParticipantSearchView(ConsoleMixin, TemplateView):
    """The participants that match the text typed so far."""

    template_name = "association/governance/meetings/backoffice/console/search_results.html"

    def get_context_data(self, **kwargs):
        live_meeting = LiveMeeting(self.meeting, self.selected_tab)
        search_context = get_search_context(live_meeting.roll, self.request.GET)
        return live_meeting.context() | search_context | {"distance": self.is_remote}


def get_search_context(roll: ParticipantList, params: QueryDict) -> dict:
    """Return the template context of a participant search: the first matches, and how many more there are.

    Args:
        params: Either "q", the search text, or "membre", the id of one participant.
    """
    typed = params.get("q", "").strip()
    chosen = params.get("membre", "")
    if chosen:
        line = roll.get_line(parse_pk(chosen))
        matches = [line] if line else []
    else:
        matches = [line for line, _ in search_participants(roll, typed)]
    return {
        "typed": typed,
        "matches": matches[:MAX_SEARCH_RESULTS],
        "more": max(len(matches) - MAX_SEARCH_RESULTS, 0),
        "searched": bool(typed or chosen),
    }
