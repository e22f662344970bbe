"""One person's convocation to a meeting: their answer, their proxies, and what they can do now."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.text import capfirst

from association.governance.meetings.answer_form import (
    JOINT_KINDS,
    AnswerChoice,
    Kind,
    get_answer_choices,
    get_name_and_details,
)
from association.governance.meetings.convocation_document import describe_proxy_rules
from association.governance.meetings.rules.meetings import (
    MEETING_DAY_PASSED_MESSAGE,
    MeetingAction,
)
from association.governance.meetings.services.meeting_state import is_action_allowed, is_over
from association.governance.meetings.services.participants import (
    HolderAndDeputies,
    get_holders_and_deputies,
    get_other_members,
)
from association.governance.models import AgendaItem, Answer, Meeting, Participant, Presence, Proxy
from association.governance.votes.services.written_votes import is_written_voting_open
from association.meetings.schedule import format_meeting_place, format_meeting_time
from cms.core.french import elide, format_list, french_time

if TYPE_CHECKING:
    from association.people.models import Person


Audience = AgendaItem.Audience
State = Meeting.State


@dataclass(frozen=True)
class Headline:
    """The banner at the top of a convocation. `tone` is "info", "success" or "warning"."""

    tone: str
    title: str
    text: str


class Convocation:
    """The state of a convocation as one reader sees it.

    Attributes:
        participant: The member or guest convened.
        person: The reader, who is the participant's representative, a deputy or the guest.
        is_separate: Whether a reader who represents several members has chosen to act for this one only.
    """

    def __init__(self, participant: Participant, person: Person, *, is_separate: bool = False) -> None:
        self.is_separate = is_separate
        self.participant = participant
        self.person = person
        self.meeting = participant.meeting

    @cached_property
    def representatives(self) -> HolderAndDeputies:
        return get_holders_and_deputies(self.meeting, [self.participant])[0]

    @cached_property
    def others(self) -> list[Convocation]:
        """Return the reader's convocations to this meeting for other members."""
        members = get_other_members(self.participant, self.person)
        return [Convocation(member, self.person, is_separate=True) for member in members]

    @property
    def with_others(self) -> list[Convocation]:
        return sorted([self, *self.others], key=lambda convocation: str(convocation.participant))

    @property
    def joint(self) -> list[Convocation]:
        """Return the other convocations to which the reader's answer and written votes also apply."""
        if self.is_separate or not self.can_answer:
            return []
        return [other for other in self.others if other.can_answer and not other.current_presence]

    @property
    def members_display(self) -> str:
        """Name the organisations that the page acts for, or return an empty string."""
        members = [convocation.participant.organisation for convocation in (self, *self.joint)]
        return format_list(sorted(str(member) for member in members if member))

    @property
    def status(self) -> str:
        """Describe in a few words where the member stands."""
        if self.current_presence:
            return "Présence enregistrée."
        return self.invalid_answer_message or self.answer_summary or "Sans réponse."

    @property
    def member_to_check_in(self) -> Participant:
        """Return the first of the reader's members for which nobody else is expected or present."""
        for convocation in (self, *self.joint):
            answer = convocation.valid_answer
            sends_somebody = answer is not None and answer.kind in (Kind.DEPUTY, Kind.DELEGATE)
            if not (convocation.proxy or sends_somebody or convocation.current_presence):
                return convocation.participant
        return self.participant

    @property
    def is_check_in_due(self) -> bool:
        """Return whether the reader has still to check in, for this member or for another."""
        if self.current_presence is None:
            return not any(other.is_attending for other in self.others) or self.is_separate
        return self.member_to_check_in != self.participant

    @property
    def has_mixed_answers(self) -> bool:
        return any(other.answer_summary != self.answer_summary for other in self.joint)

    @property
    def can_answer(self) -> bool:
        """Return whether the reader answers for the member: its holder, or a deputy if it has no holder."""
        return self.representatives.holder in (None, self.person)

    @property
    def is_expected_deputy(self) -> bool:
        """Return whether the reader is the deputy named in the current answer."""
        return (
            self.latest_answer is not None
            and self.latest_answer.kind == Kind.DEPUTY
            and self.latest_answer.deputy == self.person
        )

    @cached_property
    def latest_answer(self) -> Answer | None:
        """Return the latest answer that still counts, or None."""
        return self.participant.answers.valid().select_related("deputy").order_by("pk").last()

    @cached_property
    def proxy(self) -> Proxy | None:
        """Return the active proxy that the member has given, or None."""
        rows = self.participant.given_proxies.filter(ended_at=None)
        return rows.select_related("holder__organisation", "holder__person", "holder__seat__body").first()

    @cached_property
    def held_proxies(self) -> list[tuple[Proxy, str]]:
        """Return the active proxies that the member holds, each with its giver's name."""
        rows = self.participant.held_proxies.filter(ended_at=None)
        rows = rows.select_related("giver__organisation", "giver__person", "giver__seat__body")
        return [(row, get_name_and_details(row.giver).name) for row in rows]

    @property
    def can_decline(self) -> bool:
        """Return whether the reader can decline the proxies held, while they can still be reassigned."""
        return self.is_upcoming and (self.can_answer or self.is_expected_deputy)

    @property
    def can_cast_proxies(self) -> bool:
        """Return whether the reader would cast the proxies held, and so can read their instructions."""
        return self.can_answer or self.is_expected_deputy or self.is_attending

    @cached_property
    def current_presence(self) -> Presence | None:
        """Return the presence of the person who is attending for the member now, or None."""
        return self.participant.presences.filter(left_at=None).select_related("person").first()

    @property
    def is_attending(self) -> bool:
        """Return whether the reader is the person attending for the member now."""
        return self.current_presence is not None and self._is_own(self.current_presence)

    def _is_own(self, presence: Presence) -> bool:
        return presence.delegate is None and presence.person in (None, self.person)

    @property
    def can_vote_by_phone(self) -> bool:
        """Return whether the reader is attending with a vote, on site unless remote voting is allowed."""
        if not self.is_separate and any(other.can_vote_by_phone for other in self.others):
            return True
        return (
            self.is_upcoming
            and self.participant.has_vote
            and self.is_attending
            and (self.meeting.rule_set.remote_voting or not self.current_presence.remote)
        )

    @property
    def is_past(self) -> bool:
        """Return whether the day of the meeting is over, whether or not it was held."""
        return is_over(self.meeting)

    @property
    def is_upcoming(self) -> bool:
        """Return whether the meeting is upcoming or in progress."""
        return self.meeting.state in (State.CONVENED, State.OPEN) and not self.is_past

    @property
    def is_open_for_answers(self) -> bool:
        return self.is_upcoming and is_action_allowed(self.meeting, MeetingAction.ANSWER)

    @property
    def is_check_in_open(self) -> bool:
        """Return whether self check-in is open. It opens three hours before the start."""
        is_near = self.meeting.check_in_opens_at <= timezone.now()
        return self.is_upcoming and is_near and not self.meeting.is_consultation

    @property
    def is_code_optional(self) -> bool:
        """Return whether the arrival code is folded away: in a small body, the secretary ticks who came."""
        return not (self.meeting.body.is_assembly or self.current_presence)

    @property
    def is_answer_first(self) -> bool:
        """Return whether the question comes before the arrival code: it is unanswered, before the start."""
        is_asked = self.is_open_for_answers and self.can_answer and not self.current_presence
        return is_asked and not self.answer_summary and timezone.now() < self.meeting.starts_at

    @property
    def can_vote_in_writing(self) -> bool:
        return self.participant.has_vote and is_written_voting_open(self.meeting) and self.can_answer

    @property
    def choices(self) -> list[AnswerChoice]:
        """Return the answers that the reader can give now. Once the meeting is open, that is only a proxy."""
        if (
            not self.is_upcoming
            or self.meeting.is_consultation
            or not self.can_answer
            or self.current_presence
        ):
            return []
        others = [option for option in self.representatives.deputies if option != self.person]
        last = None if self.has_mixed_answers else self.valid_answer
        available = get_answer_choices(
            self.participant, deputies=others, last=last, holds=bool(self.held_proxies)
        )
        if self.joint:
            available = [option for option in available if option.kind in JOINT_KINDS]
        return [option for option in available if self.is_open_for_answers or option.kind == Kind.PROXY]

    @property
    def valid_answer(self) -> Answer | None:
        """Return the latest answer, or None if its deputy or proxy holder has dropped out."""
        return None if self.invalid_answer_message else self.latest_answer

    @property
    def invalid_answer_message(self) -> str:
        """Return the message that explains why the latest answer is no longer valid, or an empty string."""
        if self.latest_answer is None:
            return ""
        if self.latest_answer.kind == Kind.ABSENT and self.latest_answer.deputy:
            deputy_name = self.latest_answer.deputy.formal_name
            return f"{deputy_name} ne peut pas venir à votre place. Choisissez une autre réponse."
        if self.latest_answer.kind == Kind.PROXY and self.proxy is None:
            return (
                "Votre pouvoir n’a plus de mandataire. Choisissez un autre membre, ou participez à la séance."
            )
        return ""

    @property
    def answer_summary(self) -> str:
        """Describe the current answer (« Vous donnez pouvoir en blanc »), or return an empty string.

        A proxy given on paper is described even though it has no Answer.
        """
        if self.proxy:
            holder = self.proxy.holder
            if holder is None:
                return "Vous donnez pouvoir en blanc."
            return f"Vous donnez pouvoir {elide('à', get_name_and_details(holder).name)}."
        answer = self.latest_answer
        if answer is None or self.valid_answer is None:
            return ""
        if answer.kind == Kind.DEPUTY and answer.deputy:
            return f"Votre suppléant vient : {answer.deputy.formal_name}."
        if answer.delegate:
            return f"{answer.delegate} vient à votre place."
        return f"{answer.get_kind_display()}."

    @property
    def headline(self) -> Headline | None:
        if self.meeting.is_consultation:
            return self._get_consultation_headline()
        return self._get_meeting_headline()

    def _get_meeting_headline(self) -> Headline | None:
        meeting = self.meeting
        if meeting.state == State.CANCELLED:
            return Headline("warning", "Cette séance est annulée", meeting.cancellation_reason)
        if meeting.is_recorded_afterwards:
            return Headline("info", "Cette séance a eu lieu", "")
        if meeting.state in State.held():
            quorum_note = " Le quorum n’était pas atteint." if meeting.without_quorum else ""
            return Headline(
                "info", "Cette séance a eu lieu", f"{self._describe_past_attendance()}{quorum_note}"
            )
        if self.is_past:
            return Headline("info", "", MEETING_DAY_PASSED_MESSAGE)
        if self.current_presence:
            since = french_time(self.current_presence.arrived_at)
            if self.is_attending:
                return Headline("success", "Votre présence est enregistrée", f"Depuis {since}.")
            return Headline("info", "", f"{self.current_presence.attendee_name} siège depuis {since}.")
        if meeting.state == State.OPEN:
            proxy_note = f" {self.answer_summary}" if self.proxy else ""
            return Headline(
                "info",
                "La séance est en cours",
                f"Il n’est plus possible de répondre à la convocation.{proxy_note}",
            )
        return self._get_answer_headline()

    def _get_answer_headline(self) -> Headline | None:
        if not self.can_answer:
            return self._get_deputy_headline()
        if self.has_mixed_answers:
            return None
        if self.invalid_answer_message:
            return Headline("warning", "Votre réponse est de nouveau attendue", self.invalid_answer_message)
        if self.answer_summary:
            return Headline("success", "Votre réponse est enregistrée", self.answer_summary)
        return None

    def _get_consultation_headline(self) -> Headline | None:
        meeting = self.meeting
        if meeting.state == State.CANCELLED:
            return Headline("warning", "Cette consultation est annulée", meeting.cancellation_reason)
        if not self.is_upcoming:
            note = "Faute de quorum, aucune décision n’est prise." if meeting.without_quorum else ""
            return Headline("info", "Cette consultation est close", note)
        if not self.participant.has_vote:
            return Headline(
                "info",
                "",
                "Vous n’avez pas voix délibérative : ces textes vous sont transmis pour information.",
            )
        if not self.can_answer:
            return Headline(
                "info", "", f"C’est {elide('à', self.representatives.holder.formal_name)} de voter."
            )
        if self.latest_answer and not self.has_mixed_answers:
            return Headline(
                "success", "Votre vote est enregistré", "Vous pouvez le modifier jusqu’à la clôture."
            )
        return None

    def _describe_past_attendance(self) -> str:
        """Say who attended a past meeting for the member, or who held its proxy."""
        presence = self.participant.presences.select_related("person").first()
        if presence is None:
            if self.proxy and self.proxy.holder:
                return f"Vous aviez donné pouvoir {elide('à', get_name_and_details(self.proxy.holder).name)}."
            return "Vous n’y avez pas participé."
        if self._is_own(presence):
            return "Vous y avez participé."
        return f"{presence.attendee_name} y siégeait."

    def _get_deputy_headline(self) -> Headline:
        holder = self.representatives.holder.formal_name
        if self.is_expected_deputy:
            return Headline(
                "success", "Votre présence est attendue à cette séance", f"{holder} compte sur vous."
            )
        if self.latest_answer:
            status = "a répondu : votre présence n’est pas nécessaire"
        else:
            status = "n’a pas encore répondu"
        return Headline("info", "", f"{holder} {status}. Vous assurez sa suppléance.")

    @property
    def audiences(self) -> set[str]:
        """Return the audiences whose documents the reader can open.

        Confidential documents are never included: they are read only during the meeting.
        """
        return {Audience.EVERYONE} if self.participant.is_guest else {Audience.EVERYONE, Audience.BODY}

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
