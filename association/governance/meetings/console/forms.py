"""The form views of the console: delegates, paper proxies and closing the meeting.

Each form opens in the desk, the panel next to the live state. Without JavaScript, it is a page of its own.
"""

from __future__ import annotations

from datetime import time
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse
from django.utils.dateparse import parse_time
from django.utils.functional import cached_property
from wagtail.admin import messages

from association.governance.bodies.rules.articles import format_article
from association.governance.meetings.console.actions import ConsoleActionView
from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.console.pages import SHORT_MEETING_TAB, BaseConsolePageView
from association.governance.meetings.services import attendance, opening_and_closing, proxies
from association.governance.meetings.services.meeting_state import is_left_open
from association.governance.models import AgendaItem, Answer, Delegate, ItemKind, Participant
from cms.backoffice.views.base import AuthenticatedRequest
from cms.core.cleaners import normalize_text
from cms.core.date_input import normalize_time_input
from cms.core.errors import BusinessRuleError, check_length
from cms.core.french import elide
from cms.core.primary_keys import parse_pk

if TYPE_CHECKING:
    from association.governance.meetings.console.participants import ParticipantLine, ParticipantList


class ConsoleFormView[Subject](ConsoleActionView, BaseConsolePageView):
    """The base view of a console form. GET shows it, and POST performs the action.

    If the action is refused, the form stays on screen with the user's input.
    """

    request: AuthenticatedRequest
    http_method_names = ["get", "head", "post"]
    clears_side_panel = True
    form_template = ""
    error = ""
    #: What the form is about, as `find_subject()` returned it.
    subject: Subject
    not_found_message = ""
    #: Whether a refusal renders the form again, as it must to show both texts of an edit conflict.
    shows_errors_in_form = False

    def dispatch(self, request, *args, **kwargs):
        if self.user_has_permission(self.permission_required):
            self.subject = self.find_subject()
            if self.subject is None:
                return super().respond_with_page(self.not_found_message, "warning")
        return super().dispatch(request, *args, **kwargs)

    def find_subject(self) -> Subject | None:
        """Return the object named in the URL, or None if this meeting has none. By default, the meeting."""
        return cast(Subject, self.meeting)

    def find_item(self) -> AgendaItem | None:
        """Return the agenda item whose ID is in `?point=`, if this meeting has it."""
        pk = parse_pk(self.request.GET.get("point"))
        return None if pk is None else self.meeting.items.filter(pk=pk).first()

    def get_template_names(self):
        if self.is_htmx:
            return [self.form_template]
        return ["association/governance/meetings/backoffice/console/desk_page.html"]

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "meeting": self.meeting,
            "form_template": self.form_template,
            "selected_tab": self.selected_tab,
            "error": self.error,
        }

    def render_fragment(self, message: str, level: str) -> HttpResponse:
        if level != "error" or not self.shows_errors_in_form:
            return super().render_fragment(message, level)
        response = self.respond_with_page(message, level)
        response.headers["HX-Retarget"] = "#console-desk"
        return response

    def respond_with_page(self, message: str, level: str) -> HttpResponse:
        if level != "error":
            return super().respond_with_page(message, level)
        self.error = message
        return TemplateResponse(self.request, self.get_template_names(), self.get_context_data())


class NameDelegateView(ConsoleFormView[Participant]):
    """The form that checks in somebody who is not on file, or corrects the name of who sits for a member."""

    page_title = "Quelqu’un d’autre vient"
    form_template = "association/governance/meetings/backoffice/console/delegate.html"
    not_found_message = "Cherchez d’abord le membre que cette personne représente."

    def find_subject(self) -> Participant | None:
        participants = self.meeting.participants.with_names()
        return participants.filter(pk=parse_pk(self.request.GET.get("membre")), is_guest=False).first()

    def get_context_data(self, **kwargs):
        presence = self.subject.presences.filter(left_at=None).first()
        data = self.request.POST
        return super().get_context_data(**kwargs) | {
            "member": self.subject,
            "presence": presence,
            "name": data.get("nom", presence.delegate_name if presence else ""),
            "function": data.get("fonction", presence.delegate_function if presence else ""),
            "distance": self.is_remote,
        }

    def perform(self) -> str:
        data = self.request.POST
        user = self.request.user
        delegate = Delegate(data.get("nom", ""), data.get("fonction", ""))
        if "corriger" in data:
            attendance.correct_attendee(participant=self.subject, delegate=delegate, user=user)
            return f"{self.subject} : le nom est corrigé, {delegate} siège."
        had_proxy = self.subject.given_proxies.filter(ended_at=None).exists()
        presence, *_ = attendance.check_in(
            participant=self.subject, attendee=delegate, remote=self.is_remote, user=user
        )
        if not (presence.delegate and presence.delegate.is_named(delegate.name)):
            raise BusinessRuleError(
                f"{self.subject} est déjà dans la salle : {presence.attendee_name} siège."
            )
        self.undoable = self.subject.pk
        message = f"{self.subject} : arrivée enregistrée, {presence.delegate} siège."
        if had_proxy:
            message += " Son pouvoir ne compte plus."
        self.offers_code = self.subject.has_vote
        return message


class RecordProxyView(ConsoleFormView[Participant]):
    """The form that records a proxy received on paper, or revokes one recorded by mistake."""

    page_title = "Pouvoir remis sur papier"
    form_template = "association/governance/meetings/backoffice/console/proxy.html"
    not_found_message = "Cherchez d’abord le membre qui donne pouvoir."

    def find_subject(self) -> Participant | None:
        participants = self.meeting.participants.with_names()
        return participants.filter(pk=parse_pk(self.request.GET.get("membre"))).first()

    @cached_property
    def roll(self) -> ParticipantList:
        return LiveMeeting(self.meeting).roll

    @property
    def giver(self) -> ParticipantLine:
        """Return the console line of the member who gives the proxy."""
        return self.roll.get_line(self.subject.pk)

    def get_context_data(self, **kwargs):
        rules = self.meeting.rule_set
        allowed = {participant.pk for participant in proxies.get_possible_holders(self.subject)}
        holders = [line for line in self.roll.lines if line.pk in allowed]
        return super().get_context_data(**kwargs) | {
            "line": self.giver,
            "here": [line for line in holders if line.presence],
            "away": [line for line in holders if not line.presence],
            "blank": rules.takes_blank_proxies,
            "can_give_proxy": bool(holders) or rules.takes_blank_proxies,
            "article": format_article(rules.proxies_article),
        }

    def perform(self) -> str:
        data = self.request.POST
        user = self.request.user
        if "reprendre" in data:
            proxies.revoke_proxy(giver=self.subject, user=user)
            return f"{self.giver.title} : le pouvoir est retiré."
        holder = self.roll.get_line(parse_pk(data.get("porteur")))
        if holder is None and data.get("porteur") != "blanc":
            raise BusinessRuleError("Choisissez le mandataire de ce pouvoir.")
        holder_participant = holder.participant if holder else None
        instruction = check_length(normalize_text(data.get("consigne", "")), 500)
        proxies.give_proxy(
            giver=self.subject,
            holder=holder_participant,
            instruction=instruction or None,
            via=Answer.Via.STAFF,
            user=user,
        )
        return f"{self.giver.title} donne pouvoir {elide('à', holder.title) if holder else 'en blanc'}."


class CloseMeetingView(ConsoleFormView):
    """The form that closes the meeting, or records a lack of quorum if no regime has reached its quorum."""

    page_title = "Lever la séance"
    form_template = "association/governance/meetings/backoffice/console/close_meeting.html"

    def get_context_data(self, **kwargs):
        live_meeting = LiveMeeting(self.meeting, self.selected_tab)
        undecided = self.meeting.items.awaiting_decision()
        return super().get_context_data(**kwargs) | {
            "live_meeting": live_meeting,
            "silent": live_meeting.silent_patient_slots,
            "unsettled": [item for item in undecided if item not in live_meeting.items_to_proclaim],
            "quorate": any(quorum.reached for quorum in live_meeting.quorums),
            "forgotten": is_left_open(self.meeting) and not self.meeting.is_opened_afterwards,
            "hour": self.request.POST.get("heure", ""),
        }

    def render_fragment(self, message: str, level: str) -> HttpResponse:
        """Reload the whole page on success, because closing the meeting also ends check-in."""
        if level == "error":
            return super().render_fragment(message, level)
        return HttpResponse(headers={"HX-Redirect": self.respond_with_page(message, level).url})

    def respond_with_page(self, message: str, level: str) -> HttpResponse:
        """Go on to the page of the closed meeting, or back to the one-page meeting."""
        if level == "error" or self.selected_tab == SHORT_MEETING_TAB:
            return super().respond_with_page(message, level)
        messages.success(self.request, message)
        return redirect(self.meeting.get_backoffice_url())

    @transaction.atomic
    def perform(self) -> str:
        user = self.request.user
        self.save_patient_slots()
        if "carence" in self.request.POST:
            opening_and_closing.close_without_quorum(meeting=self.meeting, user=user)
            return (
                "La carence est constatée et la séance est levée. Vous pouvez préparer une seconde "
                "convocation."
            )
        if "lever" not in self.request.POST:
            raise BusinessRuleError("Choisissez de lever la séance, ou de constater la carence.")
        opening_and_closing.close_meeting(meeting=self.meeting, ended=self.hour(), user=user)
        return "La séance est levée."

    def save_patient_slots(self) -> None:
        """Record who spoke for the patients' associations, if the form had to ask."""
        for item in self.meeting.items.filter(kind=ItemKind.PATIENTS):
            if typed := normalize_text(self.request.POST.get(f"parole-{item.pk}", "")):
                opening_and_closing.save_item_notes(
                    item=item, notes=typed.replace("\r\n", "\n"), original_notes="", user=self.request.user
                )

    def hour(self) -> time | None:
        """Return the end time entered for a meeting that was left open, or None to close it now."""
        typed = self.request.POST.get("heure", "").strip()
        try:
            end_time = parse_time(normalize_time_input(typed))
        except ValueError:  # The time is well formed but out of range, such as "25 h".
            end_time = None
        if typed and end_time is None:
            raise BusinessRuleError("Saisissez l’heure au format 22 h 30.")
        return end_time
