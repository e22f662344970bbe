"""One person's convocation to a meeting: their answer, their proxies, and what they can do now."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.text import capfirst

from association.governance.meetings.answer_form import (
    AnswerChoice,
    Kind,
    get_answer_choices,
    get_name_and_details,
)
from association.governance.meetings.convocation_document import describe_proxy_rules
from association.governance.meetings.rules.meetings import (
    MAX_EARLY_OPENING,
    MEETING_DAY_PASSED_MESSAGE,
    MeetingAction,
)
from association.governance.meetings.services.meeting_state import is_action_allowed, is_over
from association.governance.meetings.services.participants import HolderAndDeputies, get_holders_and_deputies
from association.governance.models import AgendaItem, Answer, Meeting, Participant, Presence, Proxy
from association.meetings.schedule import format_meeting_place, format_meeting_time
from cms.core.french import french_time

if TYPE_CHECKING:
    from association.people.models import Person


Audience = AgendaItem.Audience
State = Meeting.State


class Convocation:
    """The state of a convocation as one reader sees it.

    Attributes:
        participant: The member or guest convened.
        person: The reader, who is the participant's representative, a deputy or the guest.
    """

    def __init__(self, participant: Participant, person: Person) -> None:
        self.participant, self.person, self.meeting = participant, person, participant.meeting

    @cached_property
    def speakers(self) -> HolderAndDeputies:
        return get_holders_and_deputies(self.meeting, [self.participant])[0]

    @property
    def decides(self) -> bool:
        """Return whether the reader answers for the member: its holder, or a deputy if it has no holder."""
        return self.speakers.holder in (None, self.person)

    @property
    def expected(self) -> bool:
        """Return whether the reader is the deputy named in the current answer."""
        return self.last is not None and self.last.kind == Kind.DEPUTY and self.last.deputy == self.person

    @cached_property
    def last(self) -> Answer | None:
        """Return the latest answer that still counts, or None."""
        return self.participant.answers.standing().select_related("deputy").order_by("pk").last()

    @cached_property
    def proxy(self) -> Proxy | None:
        """Return the active proxy that the member has given, or None."""
        rows = self.participant.given.filter(ended_at=None)
        return rows.select_related("holder__organisation", "holder__person", "holder__seat__body").first()

    @cached_property
    def held(self) -> list[tuple[Proxy, str]]:
        """Return the active proxies that the member holds, each with its giver's name."""
        rows = self.participant.held.filter(ended_at=None)
        rows = rows.select_related("giver__organisation", "giver__person", "giver__seat__body")
        return [(row, get_name_and_details(row.giver)[0]) for row in rows]

    @property
    def may_decline(self) -> bool:
        """Return whether the reader can decline the proxies held, while they can still be reassigned."""
        return self.ahead and (self.decides or self.expected)

    @property
    def carries(self) -> bool:
        """Return whether the reader would cast the proxies held, and so can read their instructions."""
        return self.decides or self.expected or self.sits

    @cached_property
    def here(self) -> Presence | None:
        """Return the presence of the person who is attending for the member now, or None."""
        return self.participant.presences.filter(left_at=None).select_related("person").first()

    @property
    def sits(self) -> bool:
        """Return whether the reader is the person attending for the member now."""
        return self.here is not None and self.here.person in (None, self.person)

    @property
    def past(self) -> bool:
        """Return whether the day of the meeting is over, whether or not it was held."""
        return is_over(self.meeting)

    @property
    def ahead(self) -> bool:
        """Return whether the meeting is upcoming or in progress."""
        return self.meeting.state in (State.CONVENED, State.OPEN) and not self.past

    @property
    def answerable(self) -> bool:
        return self.ahead and is_action_allowed(self.meeting, MeetingAction.ANSWER)

    @property
    def at_the_door(self) -> bool:
        """Return whether self check-in is open. It opens three hours before the start."""
        return self.ahead and self.meeting.starts_at - MAX_EARLY_OPENING <= timezone.now()

    @property
    def choices(self) -> list[AnswerChoice]:
        """Return the answers that the reader can give now. Once the meeting is open, that is only a proxy."""
        if not self.ahead or not self.decides or self.here:
            return []
        others = [option for option in self.speakers.deputies if option != self.person]
        available = get_answer_choices(
            self.participant, deputies=others, last=self.standing, holds=bool(self.held)
        )
        return [option for option in available if self.answerable or option.kind == Kind.PROXY]

    @property
    def standing(self) -> Answer | None:
        """Return the latest answer, or None if its deputy or proxy holder has dropped out."""
        return None if self.invalid_answer_message else self.last

    @property
    def invalid_answer_message(self) -> str:
        """Return the message that explains why the latest answer is no longer valid, or an empty string."""
        if self.last is None:
            return ""
        if self.last.kind == Kind.ABSENT and self.last.deputy:
            deputy_name = self.last.deputy.formal_name
            return f"{deputy_name} ne peut pas venir à votre place. Choisissez une autre réponse."
        if self.last.kind == Kind.PROXY and self.proxy is None:
            return (
                "Votre pouvoir n’a plus de mandataire. Choisissez un autre membre, ou participez à la séance."
            )
        return ""

    @property
    def answered(self) -> str:
        """Describe the current answer (« Vous donnez pouvoir à CHU de Toulouse »), or return an empty string.

        A proxy given on paper is described even though it has no Answer.
        """
        if self.proxy:
            holder = self.proxy.holder
            return (
                f"Vous donnez pouvoir à {get_name_and_details(holder)[0]}."
                if holder
                else "Vous donnez pouvoir en blanc."
            )
        if self.standing is None:
            return ""
        if self.last.kind == Kind.DEPUTY:
            return f"Votre suppléant vient : {self.last.deputy.formal_name}."
        return f"{self.last.get_kind_display()}."

    @property
    def headline(self) -> tuple[str, str, str] | None:
        """Return the banner at the top of the page as (level, title, text), or None."""
        meeting = self.meeting
        if meeting.state == State.CANCELLED:
            return "warning", "Cette séance est annulée", meeting.cancelled_because
        if meeting.state in State.over():
            quorum_note = " Le quorum n’était pas atteint." if meeting.without_quorum else ""
            return "info", "Cette séance a eu lieu", f"{self._describe_past_attendance()}{quorum_note}"
        if self.past:
            return "info", "", MEETING_DAY_PASSED_MESSAGE
        if self.here:
            since = french_time(self.here.arrived_at)
            if self.sits:
                return "success", "Votre présence est enregistrée", f"Depuis {since}."
            return "info", "", f"{self.here.person.formal_name} siège depuis {since}."
        if meeting.state == State.OPEN:
            proxy_note = f" {self.answered}" if self.proxy else ""
            return (
                "info",
                "La séance est en cours",
                f"Il n’est plus possible de répondre à la convocation.{proxy_note}",
            )
        if not self.decides:
            return self._get_deputy_headline()
        if self.invalid_answer_message:
            return "warning", "Votre réponse est de nouveau attendue", self.invalid_answer_message
        return ("success", "Votre réponse est enregistrée", self.answered) if self.answered else None

    def _describe_past_attendance(self) -> str:
        """Say who attended a past meeting for the member, or who held its proxy."""
        presence = self.participant.presences.select_related("person").first()
        if presence is None:
            holder = self.proxy and self.proxy.holder
            return (
                f"Vous aviez donné pouvoir à {get_name_and_details(holder)[0]}."
                if holder
                else "Vous n’y avez pas participé."
            )
        if presence.person in (None, self.person):
            return "Vous y avez participé."
        return f"{presence.person.formal_name} y siégeait."

    def _get_deputy_headline(self) -> tuple[str, str, str]:
        holder = self.speakers.holder.formal_name
        if self.expected:
            return "success", "Votre présence est attendue à cette séance", f"{holder} compte sur vous."
        status = "a répondu : votre présence n’est pas nécessaire" if self.last else "n’a pas encore répondu"
        return "info", "", f"{holder} {status}. Vous assurez sa suppléance."

    @property
    def audiences(self) -> set[str]:
        """Return the audiences whose documents the reader can open.

        Confidential documents are never included: they are read only during the meeting.
        """
        return {Audience.EVERYONE} if self.participant.guest else {Audience.EVERYONE, Audience.BODY}

    def context(self) -> dict:
        meeting = self.meeting
        return {
            "convocation": self,
            "meeting": meeting,
            "participant": self.participant,
            "when": capfirst(format_meeting_time(meeting)),
            "where": format_meeting_place(meeting),
            "proxies": describe_proxy_rules(meeting.rule_set),
        }
