"""The state machine of a governance meeting, and the requirements of a convocation.

draft → convened → open → closed → minutes drafted → minutes approved; draft, convened → cancelled.
A meeting held without Maillage goes from draft or convened straight to minutes approved.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Protocol, Self

from django.db.models import TextChoices

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.bodies.rules.wording import format_article_reference
from cms.core.french import format_count


class MeetingState(TextChoices):
    DRAFT = "draft", "En préparation"
    CONVENED = "convened", "Convoquée"
    OPEN = "open", "En cours"
    CLOSED = "closed", "Levée"
    DRAFTED = "drafted", "Procès-verbal rédigé"
    APPROVED = "approved", "Procès-verbal approuvé"
    CANCELLED = "cancelled", "Annulée"

    @classmethod
    def held(cls) -> frozenset[Self]:
        """Return the states of a meeting that has been held."""
        return frozenset({cls.CLOSED, cls.DRAFTED, cls.APPROVED})

    @classmethod
    def ended(cls) -> frozenset[Self]:
        """Return the states of a meeting that has been held or cancelled."""
        return cls.held() | {cls.CANCELLED}


class ItemKind(TextChoices):
    INFORMATION = "information", "Information"
    DISCUSSION = "discussion", "Discussion"
    DECISION = "decision", "Décision"
    ELECTION = "election", "Élection"
    PATIENTS = "patients", "Parole des associations de patients"
    OTHER_BUSINESS = "other", "Questions diverses"

    @classmethod
    def deciding(cls) -> frozenset[str]:
        """Return the kinds of agenda item that need a quorum."""
        return frozenset({cls.DECISION, cls.ELECTION})


class MeetingAction(TextChoices):
    PREPARE = "prepare", "Préparer"
    CONVENE = "convene", "Convoquer"
    ANSWER = "answer", "Répondre"
    GIVE_PROXY = "give_proxy", "Donner pouvoir"
    CHECK_IN = "check_in", "Émarger"
    REPLACE_LINK = "replace_link", "Remplacer un lien"
    REMIND = "remind", "Relancer"
    UPDATE_ROLL = "update_roll", "Mettre la liste à jour"
    MOVE = "move", "Changer la date ou le lieu"
    CANCEL = "cancel", "Annuler"
    CHANGE_DOCUMENTS = "change_documents", "Joindre ou retirer un document"
    PREPARE_VOTE = "prepare_vote", "Préparer un vote"
    OPEN = "open", "Ouvrir"
    RUN = "run", "Tenir la séance"
    COUNT = "count", "Dépouiller un vote"
    CLOSE = "close", "Lever"
    VOTE_IN_WRITING = "vote_in_writing", "Voter par écrit"
    CLOSE_CONSULTATION = "close_consultation", "Clore la consultation"
    CALL_AGAIN = "call_again", "Convoquer une seconde fois"
    DRAFT_MINUTES = "draft_minutes", "Établir le procès-verbal"
    APPROVE_MINUTES = "approve_minutes", "Approuver le procès-verbal"
    RECORD_PAST = "record_past", "Enregistrer une séance passée"


#: The states in which each action is allowed.
ALLOWED_STATES = {
    MeetingAction.PREPARE: {MeetingState.DRAFT},
    MeetingAction.CONVENE: {MeetingState.DRAFT},
    MeetingAction.ANSWER: {MeetingState.CONVENED},
    # People arrive before the meeting opens, and bring paper proxies while it is running.
    MeetingAction.GIVE_PROXY: {MeetingState.CONVENED, MeetingState.OPEN},
    MeetingAction.CHECK_IN: {MeetingState.CONVENED, MeetingState.OPEN},
    MeetingAction.REPLACE_LINK: {MeetingState.CONVENED, MeetingState.OPEN},
    MeetingAction.REMIND: {MeetingState.CONVENED},
    # A draft has a roll only if it is a second call.
    MeetingAction.UPDATE_ROLL: {MeetingState.DRAFT, MeetingState.CONVENED, MeetingState.OPEN},
    MeetingAction.MOVE: {MeetingState.CONVENED},
    MeetingAction.CANCEL: {MeetingState.DRAFT, MeetingState.CONVENED},
    # Documents may be added late, although the agenda is frozen once the meeting is convened.
    MeetingAction.CHANGE_DOCUMENTS: {MeetingState.DRAFT, MeetingState.CONVENED, MeetingState.OPEN},
    # The agenda announces what is decided, but the wording of a resolution may change until the vote.
    MeetingAction.PREPARE_VOTE: {MeetingState.DRAFT, MeetingState.CONVENED, MeetingState.OPEN},
    MeetingAction.OPEN: {MeetingState.CONVENED},
    MeetingAction.RUN: {MeetingState.OPEN},
    # After closing, counting is only used to correct a mistyped figure.
    MeetingAction.COUNT: {MeetingState.OPEN, MeetingState.CLOSED, MeetingState.DRAFTED},
    MeetingAction.CLOSE: {MeetingState.OPEN},
    MeetingAction.VOTE_IN_WRITING: {MeetingState.CONVENED},
    MeetingAction.CLOSE_CONSULTATION: {MeetingState.CONVENED},
    MeetingAction.CALL_AGAIN: {MeetingState.CLOSED, MeetingState.DRAFTED, MeetingState.APPROVED},
    MeetingAction.DRAFT_MINUTES: {MeetingState.CLOSED, MeetingState.DRAFTED},
    MeetingAction.APPROVE_MINUTES: {MeetingState.DRAFTED},
    MeetingAction.RECORD_PAST: {MeetingState.DRAFT, MeetingState.CONVENED},
}
#: The state that each transition leads to. Other actions do not change the state.
TARGET_STATES = {
    MeetingAction.CONVENE: MeetingState.CONVENED,
    MeetingAction.CANCEL: MeetingState.CANCELLED,
    MeetingAction.OPEN: MeetingState.OPEN,
    MeetingAction.CLOSE: MeetingState.CLOSED,
    MeetingAction.CLOSE_CONSULTATION: MeetingState.CLOSED,
    MeetingAction.DRAFT_MINUTES: MeetingState.DRAFTED,
    MeetingAction.APPROVE_MINUTES: MeetingState.APPROVED,
    MeetingAction.RECORD_PAST: MeetingState.APPROVED,
}
#: The error message for an action that the current state does not allow.
WRONG_STATE_MESSAGES = {
    MeetingState.DRAFT: "Cette séance n’est pas encore convoquée.",
    MeetingState.CONVENED: "Cette séance est convoquée, mais pas encore ouverte.",
    MeetingState.OPEN: "Cette séance est en cours.",
    MeetingState.CLOSED: "Cette séance est levée.",
    MeetingState.DRAFTED: "Cette séance est levée, et son procès-verbal est rédigé.",
    MeetingState.APPROVED: "Le procès-verbal de cette séance est approuvé : elle n’est plus modifiable.",
    MeetingState.CANCELLED: "Cette séance est annulée.",
}
#: Actions refused once the day of a convened meeting has passed. The meeting can still be cancelled, or
#: opened to record one that was held on paper.
ACTIONS_REFUSED_AFTER_MEETING_DAY = frozenset(
    {
        MeetingAction.ANSWER,
        MeetingAction.GIVE_PROXY,
        MeetingAction.CHECK_IN,
        MeetingAction.REPLACE_LINK,
        MeetingAction.REMIND,
    }
)
MEETING_DAY_PASSED_MESSAGE = "La date de cette séance est passée."
#: Actions that need people to meet, or would change the texts that members are voting on.
ACTIONS_REFUSED_IN_CONSULTATION = {
    MeetingAction.ANSWER,
    MeetingAction.GIVE_PROXY,
    MeetingAction.CHECK_IN,
    MeetingAction.MOVE,
    MeetingAction.RECORD_PAST,
    MeetingAction.PREPARE_VOTE,
    MeetingAction.OPEN,
    MeetingAction.COUNT,
    MeetingAction.CALL_AGAIN,
}
#: A meeting still open this long after its scheduled end is assumed to have been left open by mistake.
LEFT_OPEN_AFTER = timedelta(hours=6)
#: How long before the scheduled start check-in begins and the meeting may be opened.
MAX_EARLY_OPENING = timedelta(hours=3)


def get_action_error(
    action: MeetingAction, state: str, *, is_day_past: bool = False, is_consultation: bool = False
) -> str | None:
    """Return the French message that explains why an action is not allowed in a state, or None.

    Args:
        is_day_past: The day of the meeting has passed.
        is_consultation: The meeting is a written consultation.
    """
    if is_consultation and action in ACTIONS_REFUSED_IN_CONSULTATION:
        return "Cette action n’est pas possible dans une consultation écrite."
    if state not in ALLOWED_STATES[action]:
        return WRONG_STATE_MESSAGES[MeetingState(state)]
    if is_day_past and state == MeetingState.CONVENED and action in ACTIONS_REFUSED_AFTER_MEETING_DAY:
        return MEETING_DAY_PASSED_MESSAGE
    if is_day_past and is_consultation and action == MeetingAction.UPDATE_ROLL:
        return "La date limite est passée : les votes sont comptés sur la liste des membres consultés."
    return None


class Remedy(TextChoices):
    """Where a problem with a convocation is corrected, with the label of the link that leads there."""

    AGENDA = "agenda", "Compléter l’ordre du jour"
    ELECTION = "election", "Préparer l’élection"
    MEETING = "meeting", "Modifier la séance"
    RULES = "rules", "Voir les règles"
    MEMBERS = "members", "Voir la composition"


@dataclass(frozen=True)
class ConvocationProblem:
    """A problem with a convocation, which prevents sending it if `blocking` is true."""

    text: str
    blocking: bool
    remedy: Remedy = Remedy.AGENDA


class ConvocationRules(Protocol):
    """What the checks of a convocation read from a RuleSet."""

    notice_days: int
    notice_article: str
    speaking_slot: bool
    speaking_article: str
    president_can_convene: bool
    board_can_convene: bool

    @property
    def callers(self) -> RequiredFraction | None: ...


class ConvocationItem(Protocol):
    """What the checks of a convocation read from an AgendaItem."""

    title: str
    kind: str
    expects_documents: bool
    document_count: int


def get_agenda_and_notice_problems(
    *,
    on: date,
    sent_on: date,
    rules: ConvocationRules,
    agenda: Sequence[ConvocationItem],
) -> list[ConvocationProblem]:
    """Return the problems with the agenda and the notice period of a convocation.

    Args:
        on: The day of the meeting.
        sent_on: The day the convocation is sent. The notice is the number of whole days between the two.
    """
    problems = []
    if not agenda:
        problems.append(ConvocationProblem("L’ordre du jour est vide.", blocking=True))
    elif rules.speaking_slot and not any(item.kind == ItemKind.PATIENTS for item in agenda):
        problems.append(
            ConvocationProblem(
                "L’ordre du jour ne prévoit pas le temps de parole des associations de patients"
                f"{format_article_reference(rules.speaking_article)} : "
                "ajoutez un point « Parole des associations de "
                "patients ».",
                blocking=True,
            )
        )
    notice = (on - sent_on).days
    if is_short_notice(on=on, sent_on=sent_on, notice_days=rules.notice_days):
        earliest = sent_on + timedelta(days=rules.notice_days)
        remaining = f"il n’en reste que {notice}" if notice > 0 else "il ne peut plus être respecté"
        problems.append(
            ConvocationProblem(
                f"Le délai de convocation est de {format_count(rules.notice_days, 'jour')}"
                f"{format_article_reference(rules.notice_article)} : {remaining}. "
                f"Reportez la séance au {earliest:%d/%m/%Y}, ou indiquez le motif de l’urgence en "
                "convoquant.",
                blocking=False,
                remedy=Remedy.MEETING,
            )
        )
    missing_titles = [item.title for item in agenda if item.expects_documents and not item.document_count]
    if missing_titles:
        titles = ", ".join(f"« {title} »" for title in missing_titles)
        problems.append(ConvocationProblem(f"Document à joindre : {titles}.", blocking=False))
    return problems


def get_convocation_deadline(on: date, notice_days: int) -> date:
    """Return the last day on which the convocation can be sent for a meeting held `on` a given day."""
    return on - timedelta(days=notice_days)


def is_short_notice(*, on: date, sent_on: date, notice_days: int) -> bool:
    """Return whether a convocation for a meeting held `on` a given day is sent after its deadline."""
    return sent_on > get_convocation_deadline(on, notice_days)


def get_convener_error(
    called_by: str, rules: ConvocationRules, *, requester_count: int, members: int
) -> str | None:
    """Return the French message that explains why `called_by` may not convene a meeting, or None.

    Args:
        called_by: A Meeting.Caller value.
        requester_count: The number of members who ask for the meeting.
        members: The number of members of the body.
    """
    if called_by == "president" and not rules.president_can_convene:
        return "Les statuts n’autorisent pas la présidence à convoquer cette instance."
    if called_by == "board" and not rules.board_can_convene:
        return "Les statuts n’autorisent pas le conseil d’administration à convoquer cette instance."
    if called_by != "members":
        return None
    share = rules.callers
    if share is None:
        return "Les statuts n’autorisent pas les membres à convoquer cette instance."
    if not share.reached(requester_count, members):
        return f"Il faut {share} des membres pour convoquer : {share.get_minimum(members)} sur {members}."
    return None


def get_earliest_second_call(first_held_on: date, *, days: int, sent_on: date, notice_days: int) -> date:
    """Return the earliest day for a second meeting: `days` after the first, with its own notice."""
    return max(first_held_on + timedelta(days=days), sent_on + timedelta(days=notice_days))
