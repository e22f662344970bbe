"""Delegates: people whom a member names for one meeting, and who get no record and no other right."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from typing import Literal

from django.db.models import QuerySet

from association.governance.meetings.services.meeting_emails import (
    CAN_VOTE,
    get_meeting_email_context,
    get_message_key_prefix,
)
from association.governance.meetings.services.meeting_state import is_over
from association.governance.models import Answer, Delegate, Meeting, Participant, Proxy
from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError, check_length
from cms.core.french import add_article, format_list
from cms.links.tokens import RevocableLink
from cms.mail.services import queue_email

MAX_NAME_LENGTH = 100
#: How many addresses a convocation link can have e-mailed, per member and meeting.
MAX_ADDRESSES_BY_LINK = 5


class DelegateLink(RevocableLink[Answer]):
    """The link with which an announced delegate reads and checks in. A new answer ends it."""

    purpose = "governance.delegate"
    url_name = "governance_delegate"

    @classmethod
    def get_queryset(cls) -> QuerySet[Answer]:
        answers = Answer.objects.announcing_delegate().exclude(delegate_email="")
        return answers.select_related(
            "participant__organisation", "participant__meeting__body", "participant__meeting__rule_set"
        )

    def get_recipient(self) -> str:
        return self.target.delegate_email

    def is_valid(self) -> bool:
        meeting = self.target.participant.meeting
        return meeting.rule_set.takes_delegates and not is_over(meeting)

    @property
    def can_vote(self) -> bool:
        return self.data == CAN_VOTE


def clean_delegate(participant: Participant, delegate: Delegate | None) -> Delegate:
    """Return the delegate of a member, with tidy spaces.

    Raises:
        BusinessRuleError: The statutes allow no delegate, the participant is a guest, or there is no name.
    """
    if participant.is_guest or not participant.meeting.rule_set.takes_delegates:
        raise BusinessRuleError("Les règles de cette séance ne permettent pas d’envoyer un délégué.")
    if delegate is None or not _clean_text(delegate.name):
        raise BusinessRuleError("Indiquez le prénom et le nom de la personne qui vient.")
    return Delegate(_clean_text(delegate.name), _clean_text(delegate.function), delegate.email.lower())


def _clean_text(text: str) -> str:
    return check_length(" ".join(normalize_text(text).split()), MAX_NAME_LENGTH)


def check_address_limit(participant: Participant, delegate: Delegate) -> None:
    """Raise BusinessRuleError if an answer by link would write to one address too many."""
    answers = participant.answers.filter(via=Answer.Via.LINK).exclude(delegate_email="")
    used = set(answers.values_list("delegate_email", flat=True))
    if delegate.email and delegate.email not in used and len(used) >= MAX_ADDRESSES_BY_LINK:
        raise BusinessRuleError(
            f"Vous avez déjà indiqué {MAX_ADDRESSES_BY_LINK} adresses de délégué pour cette séance : "
            "demandez au secrétariat d’enregistrer cette personne."
        )


def is_link_withheld(answer: Answer) -> bool:
    """Return whether a delegate gets no more links, having been named from a link that was then replaced.

    Whoever got hold of that link may have entered their own address.
    """
    return answer.via == Answer.Via.LINK and DelegateLink.get_revocations(answer.pk).exists()


def get_delegate_key(answer: Answer) -> tuple[int | str, ...]:
    """Return a value shared by the answers that one link acts for, as in `get_delegated_members()`."""
    if person_id := answer.participant.person_id:
        return (person_id, answer.delegate_name, answer.delegate_email)
    return (answer.participant_id,)


def get_delegate_answers(meeting: Meeting) -> QuerySet[Answer]:
    """Return the current answers of a meeting that announce a delegate."""
    return Answer.objects.announcing_delegate().filter(participant__meeting=meeting)


def get_delegated_members(answer: Answer) -> list[Participant]:
    """Return the member of an answer, then those for which its representative announced the same delegate."""
    participant = answer.participant
    others = get_delegate_answers(participant.meeting).exclude(pk=answer.pk)
    others = others.filter(
        participant__person=participant.person_id or 0,
        delegate_name=answer.delegate_name,
        delegate_email=answer.delegate_email,
    )
    return [participant, *(other.participant for other in others.select_related("participant__organisation"))]


def notify_delegates(
    meeting: Meeting,
    answers: Iterable[Answer],
    event: Literal["expected", "moved", "proxy_received", "proxy_taken_back", "released", "cancelled"],
    *,
    occasion: str | int = "",
    **details: object,
) -> None:
    """E-mail the delegates of some answers, if they have an address. Those still expected get their link.

    The delegate of several members gets one e-mail. It names the proxies that they will cast.

    Args:
        details: More template variables: the `changes` of a move, with the `day` and `when` that a released
            delegate knew, or the `giver` of a proxy.
    """
    has_link = event not in ("released", "cancelled")
    answers_by_delegate = defaultdict(list)
    for answer in answers:
        if answer.delegate_email and not (has_link and is_link_withheld(answer)):
            answers_by_delegate[get_delegate_key(answer)].append(answer)
    for own_answers in answers_by_delegate.values():
        answer = own_answers[0]
        names = sorted(str(row.participant) for row in own_answers)
        quoted_names = format_list(f"« {name} »" for name in names)
        held = Proxy.objects.filter(holder__in=[row.participant_id for row in own_answers], ended_at=None)
        givers = [add_article(str(proxy.giver)) for proxy in held.select_related("giver__organisation")]
        context = {
            "answer": answer,
            "givers": format_list(givers) if givers else "",
            "changes": [],
            "event": event,
            "link": DelegateLink(answer).url if has_link else "",
            "names": format_list([add_article(name) for name in names]),
            "members": f"les membres {quoted_names}" if names[1:] else f"le membre {quoted_names}",
        }
        queue_email(
            kind="governance.delegate",
            to=answer.delegate_email,
            template="association/governance/meetings/emails/delegate.html",
            context=get_meeting_email_context(meeting) | context | details,
            key=f"{get_message_key_prefix(meeting)}delegate:{answer.pk}:{event}:{occasion}",
        )
