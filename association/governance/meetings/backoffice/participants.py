"""The participant sections of a meeting's detail page: answers, proxies and e-mails sent."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.html import format_html

from association.governance.meetings.convocation_document import format_participant
from association.governance.meetings.services.meeting_emails import get_meeting_messages
from association.governance.models import Answer, Meeting, Participant, Proxy
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.backoffice.mail.undelivered import add_undelivered_tag, with_email_state
from cms.backoffice.views.inspection import SUMMARY_TAB, CollapsedTableSection, DeferredSections, TableSection
from cms.core.french import elide
from cms.mail import kinds
from cms.mail.models import Message, State

if TYPE_CHECKING:
    from association.people.models import User


#: The e-mail states that need a manual check.
STATES_TO_CHECK = (State.UNCERTAIN, State.REJECTED)


def _format_college_or_seat(participant: Participant) -> str:
    if participant.college:
        return str(participant.college)
    if participant.is_guest:
        return "Invité"
    return str(participant.seat or "")


def _describe_proxy_state(proxy: Proxy) -> str:
    if proxy.ended_at:
        return f"{proxy.get_end_reason_display()}, {_format_datetime(proxy.ended_at)}"
    return status_tag("Valable", Tone.SUCCESS)


class ParticipantSections:
    """The builder of the sections about participants. It runs a constant number of queries."""

    def __init__(self, meeting: Meeting, user: User) -> None:
        self.meeting = meeting
        self.user = user

    @cached_property
    def lines(self) -> list[Participant]:
        return list(with_email_state(self.meeting.participants.with_names().with_answer()))

    @cached_property
    def answers(self) -> list[Answer]:
        rows = Answer.objects.filter(participant__meeting=self.meeting).order_by("-pk")
        return list(rows.select_related("deputy", "answered_by"))

    @cached_property
    def proxies(self) -> list[Proxy]:
        return list(Proxy.objects.filter(giver__meeting=self.meeting).select_related("recorded_by"))

    @cached_property
    def messages(self) -> list[Message]:
        return list(get_meeting_messages(self.meeting))

    @cached_property
    def named(self) -> dict[int, str]:
        """Return the display names by participant id."""
        return {participant.pk: format_participant(participant) for participant in self.lines}

    def listings(self) -> list[TableSection]:
        return [self.listing(), self.proxies_listing()] if self.proxies else [self.listing()]

    def listing(self) -> TableSection:
        can_record = self.meeting.state == Meeting.State.CONVENED and self.user.has_perm(
            "governance.change_meeting"
        )
        proxies_by_giver = {proxy.giver_id: proxy for proxy in self.proxies if proxy.ended_at is None}
        latest_answers = {answer.participant_id: answer for answer in reversed(self.answers)}
        headings = ["Membre", "Collège", "Représentant", "Vote", "Réponse"]
        if can_record:
            headings.append("Actions")
        rows = []
        for participant in self.lines:
            member = link_to_record(participant.organisation) if participant.organisation else participant
            answer = latest_answers.get(participant.pk)
            proxy = proxies_by_giver.get(participant.pk)
            row = [
                add_undelivered_tag(member, participant),
                _format_college_or_seat(participant),
                link_to_record(participant.person) if participant.person else "",
                _format_voting_right(participant),
                self.describe_answer(participant, answer, proxy),
            ]
            if can_record:
                row.append(self.get_record_answer_link(participant))
            rows.append(row)
        return TableSection(
            "Convoqués",
            headings,
            rows,
            "La liste sera établie à l’envoi de la convocation.",
            tab="Participants",
        )

    def describe_answer(self, line: Participant, answer: Answer | None, proxy: Proxy | None) -> str:
        """Describe an answer (« Je donne pouvoir au CHU de Nîmes »). It is empty if it no longer counts."""
        if answer is None or not line.answer:
            return ""
        label = answer.get_kind_display()
        if substitute := answer.deputy or answer.delegate:
            return f"{label} : {substitute}"
        if proxy and line.answer == Answer.Kind.PROXY:
            if proxy.holder_id:
                return f"{label} {elide('à', self.named[proxy.holder_id])}"
            return f"{label} en blanc"
        return label

    def get_record_answer_link(self, participant: Participant) -> str:
        url = reverse("meeting:reponse", args=[self.meeting.pk, participant.pk])
        return format_html(
            '<a href="{}">Saisir<span class="w-sr-only"> la réponse {}</span></a>',
            url,
            elide("de", participant),
        )

    def evidence(self) -> list[TableSection | DeferredSections]:
        """Return the e-mails that need checking, then collapsed sections with all the answers and e-mails."""
        if not (self.messages or Answer.objects.filter(participant__meeting=self.meeting).exists()):
            return []
        to_check = [message for message in self.messages if message.state in STATES_TO_CHECK]
        sections: list[TableSection] = []
        if to_check:
            sections.append(
                TableSection(
                    "E-mails non distribués ou incertains", *self.messages_table(to_check), tab=SUMMARY_TAB
                )
            )
        return [
            *sections,
            DeferredSections("Participants", lambda: [self.answers_history()]),
            DeferredSections("E-mails", lambda: [self.messages_history()]),
        ]

    def answers_history(self) -> CollapsedTableSection:
        rows = [
            [
                _format_datetime(answer.answered_at),
                self.named[answer.participant_id],
                _format_answer(answer),
                _format_source(answer, answer.answered_by),
            ]
            for answer in self.answers
        ]
        heading = f"Historique des réponses ({len(rows)})"
        return CollapsedTableSection(
            heading, ["Date", "Membre", "Réponse", "Origine"], rows, tab="Participants"
        )

    def messages_history(self) -> CollapsedTableSection:
        heading = f"Historique des e-mails ({len(self.messages)})"
        return CollapsedTableSection(heading, *self.messages_table(self.messages), tab="E-mails")

    def messages_table(self, messages: Iterable[Message]) -> tuple[list[str], list[list[str]]]:
        can_view_messages = self.user.has_perm("outbox.view_message")
        rows = []
        for message in messages:
            label = kinds.get_kind_label(message.kind)
            subject = link_to_record(message, label) if can_view_messages else label
            sent_at = _format_datetime(message.created_at)
            rows.append([sent_at, message.address, subject, message.get_state_display()])
        return ["Date", "Adresse e-mail", "Objet", "Statut"], rows

    def proxies_listing(self) -> TableSection:
        rows = [
            [
                self.named[proxy.giver_id],
                self.named.get(proxy.holder_id, "En blanc"),
                _format_datetime(proxy.given_at),
                _format_source(proxy, proxy.recorded_by),
                _describe_proxy_state(proxy),
            ]
            for proxy in self.proxies
        ]
        return TableSection(
            "Pouvoirs", ["Donné par", "Donné à", "Date", "Origine", "Statut"], rows, tab="Participants"
        )


def _format_answer(answer: Answer) -> str:
    substitute = answer.deputy or answer.delegate_name
    return f"{answer.get_kind_display()} ({substitute})" if substitute else answer.get_kind_display()


def _format_voting_right(participant: Participant) -> str:
    if participant.has_vote:
        return f"{participant.vote_weight} voix"
    return participant.no_vote_reason or "Sans droit de vote"


def _format_source(row: Answer | Proxy, user: User | None) -> str:
    """Return the channel and the signed-in user, if any: « Lien de la convocation, Jeanne Roux »."""
    return ", ".join(str(part) for part in (row.get_via_display(), user) if part)


def _format_datetime(moment: datetime) -> str:
    return f"{timezone.localtime(moment):%d/%m/%Y %H:%M}"
