"""The one-click actions of the console: arrivals, departures, next item. They are safe to submit twice."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse
from django.urls import reverse
from django.utils.text import capfirst
from django.views.generic import View

from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.console.pages import ConsoleMixin, ConsoleView, get_search_context
from association.governance.meetings.console.participants import (
    ParticipantLine,
    get_line_of_single_attendee,
    search_participants,
)
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import (
    attendance,
    badge_codes,
    officers,
    opening_and_closing,
    proxies,
    quorum,
)
from association.governance.meetings.services.meeting_state import is_action_allowed
from association.governance.models import AgendaItem, Delegate, Meeting, Participant
from association.governance.votes.services.voting import is_voted_by_proxy
from association.people.models import Person
from cms.backoffice.views.base import AuthenticatedRequest
from cms.core.errors import BusinessRuleError
from cms.core.french import elide, format_count, format_list, french_time
from cms.core.primary_keys import get_submitted_record, parse_pk


class ConsoleActionView(ConsoleMixin, View):
    """The base view of a console action: a POST that makes one change, then shows the new state.

    Subclasses implement `do()`, which returns the message to display or raises BusinessRuleError. An htmx
    request gets the refreshed live fragment. Any other request goes back to the console page.
    """

    request: AuthenticatedRequest
    http_method_names = ["post"]
    #: Whether a successful action clears the desk, the panel that holds the search results or the open form.
    clears_side_panel = False
    #: The id of the participant who was just checked in, for the undo button.
    undoable: int | None = None
    #: Whether to offer to name a delegate instead of the person who was just checked in.
    offers_delegate = False
    #: Whether to offer a voting code to the delegate who was just checked in, and who has no link.
    offers_code = False
    #: Whether to ask who chairs, because the meeting is about to open or its chair has left.
    needs_chair = False
    #: The search context to choose from, when the typed text did not lead to a check-in.
    search_results = None
    #: The URL of the form to open after the action.
    next_form = ""

    def post(self, request, pk):
        level = "success"
        try:
            message = self.perform()
        except BusinessRuleError as error:
            message = str(error)
            level = "error"
        return (
            self.render_fragment(message, level) if self.is_htmx else self.respond_with_page(message, level)
        )

    def open_meeting(self, **named) -> str:
        """Open the meeting with these officers, and return a message that says whether it has a quorum."""
        meeting = opening_and_closing.open_meeting(meeting=self.meeting, user=self.request.user, **named)
        return f"La séance est ouverte. {capfirst(quorum.describe_quorum(meeting.quorum_records.all()))}."

    def render_fragment(self, message: str, level: str) -> HttpResponse:
        """Respond to an htmx request with the message and the refreshed live fragment."""
        meeting = Meeting.objects.select_related("body", "rule_set", "first_call").get(pk=self.meeting.pk)
        done = self.clears_side_panel and level == "success" and self.search_results is None
        context = LiveMeeting(meeting, self.selected_tab).context() | {
            "distance": self.is_remote,
            "message": message,
            "level": level,
            "undoable": self.undoable,
            "offers_delegate": self.offers_delegate,
            "offers_code": self.offers_code,
            "needs_chair": self.needs_chair,
            "error": "",
            "changes_desk": done or self.search_results is not None,
            "next_form": self.next_form,
            **(self.search_results or {"matches": [], "searched": False}),
        }
        response = TemplateResponse(
            self.request, "association/governance/meetings/backoffice/console/action_result.html", context
        )
        response.headers["Meeting-Version"] = context["live_meeting"].version
        if done:
            response.headers["HX-Trigger"] = "noted"
        return response

    def respond_with_page(self, message: str, level: str) -> HttpResponse:
        """Respond without JavaScript: show the search results, or redirect with the message."""
        if self.search_results is not None:
            view = ConsoleView(search_results=self.search_results)
            view.setup(self.request, pk=self.meeting.pk)
            return view.get(self.request)
        if message:
            getattr(messages, level)(self.request, message)
        if self.next_form:
            return redirect(self.next_form)
        parameters = {"liste": self.selected_tab, "distance": "1" if self.is_remote else ""}
        query = {name: value for name, value in parameters.items() if value}
        return redirect(reverse("console:console", args=[self.meeting.pk], query=query))


class RecordPresenceView(ConsoleActionView):
    """The action that records arrivals and departures.

    The POST field "arrive", "part" (leave) or "annule" (undo) holds a participant id. "arrive" may add the id
    of the person attending: "12-45". Otherwise, "q" holds the typed name or the scanned badge code.
    """

    clears_side_panel = True

    def perform(self) -> str:
        data = self.request.POST
        self.live_meeting = LiveMeeting(self.meeting, self.selected_tab)
        self.roll = self.live_meeting.roll
        if "part" in data:
            return self.leave(self.get_line(data["part"]))
        if "annule" in data:
            return self.undo(self.get_line(data["annule"]))
        if "arrive" in data:
            participant_id, _, person_id = data["arrive"].partition("-")
            line = self.get_line(participant_id)
            attendee = (
                Person.objects.filter(pk=parse_pk(person_id)).first() if person_id else line.expected_attendee
            )
            return self.arrive(line, attendee)
        return self.check_in_by_search(data.get("q", ""))

    def get_line(self, number: str) -> ParticipantLine:
        line = self.roll.get_line(parse_pk(number))
        if line is None:
            raise BusinessRuleError("Ce membre n’est pas convoqué à cette séance.")
        return line

    def check_in_by_search(self, query: str) -> str:
        """Check in from a badge, or from a search that names who attends.

        Any other search shows its results: an organisation's name does not say who came.
        """
        if not query.strip():
            raise BusinessRuleError("Saisissez un nom ou scannez un badge.")
        if badge_codes.is_badge_code(query):
            line = self.get_line(str(badge_codes.get_participant_by_badge(self.meeting, query).pk))
            return self.arrive(line, line.expected_attendee)
        if not self.live_meeting.search_checks_in and self.live_meeting.can_record_proxies:
            return self.choose()
        matches = search_participants(self.roll, query)
        if len(matches) == 1:
            (line, named_person) = matches[0]
            if line.presence or named_person:
                return self.arrive(line, named_person)
        elif single := get_line_of_single_attendee(matches):
            return self.arrive(*single)
        return self.choose()

    def choose(self) -> str:
        """Show the search results without recording anything."""
        self.search_results = get_search_context(self.roll, self.request.POST)
        return ""

    def arrive(self, line: ParticipantLine, person: Person | Delegate | None) -> str:
        if line.presence:
            since = french_time(line.presence.arrived_at)
            return f"{line.title} est déjà dans la salle depuis {since}."
        user = self.request.user
        is_remote = self.is_remote
        presences = attendance.check_in(
            participant=line.participant, attendee=person, remote=is_remote, user=user
        )
        self.undoable = line.pk
        self.offers_delegate = line.can_send_delegate and not isinstance(person, Delegate)
        self.offers_code = isinstance(person, Delegate) and not person.email and line.participant.has_vote
        members = [presence.participant for presence in presences]
        message = f"{self.format_titles(members)} : arrivée enregistrée"
        if is_remote:
            message += ", à distance"
        message += f", {person} siège." if person and str(person) != line.title else "."
        if is_voted_by_proxy(members):
            message += " Son mandataire vote encore pour le scrutin en cours : son pouvoir prend fin ensuite."
        elif line.proxy:
            holder = f" {elide('à', line.proxy.holder.title)}" if line.proxy.holder else ""
            message += f" Son pouvoir donné{holder} ne compte plus."
        return message

    def leave(self, line: ParticipantLine) -> str:
        """Record a departure, and report the proxies that stop counting and whether the chair left."""
        chair = officers.get_current_chair(self.meeting)
        members = attendance.check_out(participant=line.participant, user=self.request.user)
        if not members:
            return f"{line.title} n’est pas dans la salle."
        message = f"{self.format_titles(members)} : départ enregistré."
        giver_names = [
            proxy.giver.title
            for proxy in self.roll.proxies
            if proxy.counted and proxy.holder and proxy.holder.participant in members
        ]
        if giver_names:
            number = format_count(len(giver_names), "pouvoir")
            verb_suffix = "nt" if len(giver_names) > 1 else ""
            message += f" {number} ne compte{verb_suffix} plus : {format_list(giver_names)}."
            message += " L’onglet « Pouvoirs » permet de changer de mandataire."
        if chair and chair.presence and chair.presence.participant in members:
            self.needs_chair = True
            message += f" {chair} présidait : indiquez qui préside désormais."
        return message

    def undo(self, line: ParticipantLine) -> str:
        if members := attendance.undo_check_in(participant=line.participant, user=self.request.user):
            return f"{self.format_titles(members)} : arrivée annulée."
        return f"{line.title} n’est pas dans la salle."

    def format_titles(self, members: list[Participant]) -> str:
        return format_list([self.get_line(str(member.pk)).title for member in members])


class RunMeetingView(ConsoleActionView):
    """The actions on the meeting itself: open it, change item, assign blank proxies, record the quorum."""

    def perform(self) -> str:
        data = self.request.POST
        user = self.request.user
        if "ouvrir" in data:
            if is_action_allowed(self.meeting, MeetingAction.OPEN) and officers.needs_chair(self.meeting):
                self.needs_chair = True
                self.next_form = reverse("console:officers", args=[self.meeting.pk])
                return ""
            return self.open_meeting()
        if "point" in data:
            item = opening_and_closing.start_agenda_item(item=self.item(data["point"]), user=user)
            return f"Point en cours : {item.title}."
        if "confier" in data:
            number = proxies.assign_blank_proxies(meeting=self.meeting, user=user)
            return (
                "Un pouvoir en blanc attribué." if number == 1 else f"{number} pouvoirs en blanc attribués."
            )
        if "constater" not in data:
            raise BusinessRuleError("Aucune action n’a été sélectionnée.")
        records = quorum.record_quorum(meeting=self.meeting, item=self.meeting.current_item, user=user)
        return f"{capfirst(quorum.describe_quorum(records))}."

    def item(self, item_id: str) -> AgendaItem:
        return get_submitted_record(
            self.meeting.items.all(), item_id, "Ce point n’est pas à l’ordre du jour."
        )
