"""The actions allowed on a group meeting, depending on its state and on the time.

A meeting goes from draft to convened to held, and can be cancelled until it is held. Taking attendance marks
it as held even if it was never convened, because it may have been arranged by telephone.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import datetime

from django.db.models import TextChoices


class GroupMeetingAction(TextChoices):
    CHANGE = "change", "Modifier"
    CONVENE = "convene", "Convoquer"
    INVITE = "invite", "Inviter une personne"
    REMIND = "remind", "Relancer"
    CANCEL = "cancel", "Annuler"
    ANSWER = "answer", "Répondre"
    ATTENDANCE = "attendance", "Émarger"
    NOTE = "note", "Saisir le compte rendu et les décisions"
    PUBLISH = "publish", "Publier le compte rendu"


#: Maps each action to the meeting states in which it is allowed.
ALLOWED_STATES = {
    GroupMeetingAction.CHANGE: {"draft", "convened"},
    GroupMeetingAction.CONVENE: {"draft"},
    GroupMeetingAction.INVITE: {"draft", "convened"},
    GroupMeetingAction.REMIND: {"convened"},
    GroupMeetingAction.CANCEL: {"draft", "convened"},
    GroupMeetingAction.ANSWER: {"convened"},
    GroupMeetingAction.ATTENDANCE: {"draft", "convened", "held"},
    GroupMeetingAction.NOTE: {"convened", "held"},
    GroupMeetingAction.PUBLISH: {"held"},
}
#: These actions are only allowed before the meeting starts.
ACTIONS_BEFORE_START = frozenset(
    {
        GroupMeetingAction.CONVENE,
        GroupMeetingAction.REMIND,
        GroupMeetingAction.ANSWER,
        GroupMeetingAction.INVITE,
    }
)

WRONG_STATE_MESSAGES = {
    "draft": "Cette réunion n’est pas encore convoquée.",
    "convened": "Cette réunion est convoquée, et n’a pas encore eu lieu.",
    "held": "Cette réunion a eu lieu.",
    "cancelled": "Cette réunion est annulée.",
}
NOT_STARTED_MESSAGE = "Cette réunion n’a pas encore commencé."
ALREADY_STARTED_MESSAGE = "Cette réunion a déjà commencé."

#: Maps the mode of a meeting to the answers that an invitee may give.
ANSWERS_BY_MODE = {
    "on_site": ("on_site", "no"),
    "remote": ("remote", "no"),
    "mixed": ("on_site", "remote", "no"),
}
#: A person with several roles is invited once, in the role that comes first here.
ROLE_PRECEDENCE = ("lead", "patient", "expert", "member", "guest")
#: A typed bullet or number: « - », « 1. », « 2) », « 3 - », but not the start of « 5-FU » or « 1.2 ».
LIST_MARKER = re.compile(r"^(?:[-–—•·*]\s|\d{1,2}\s?(?:[.)/°]+(?!\d)|[-–]\s(?!\d)))\s*")


def get_action_error(
    action: GroupMeetingAction, *, state: str, starts_at: datetime, now: datetime
) -> str | None:
    """Return the French message that explains why an action is not allowed now, or None if it is."""
    if action == GroupMeetingAction.PUBLISH and state in ("draft", "convened"):
        return "Saisissez les présences avant de publier le compte rendu."
    if state not in ALLOWED_STATES[action]:
        return WRONG_STATE_MESSAGES[state]
    if action in ACTIONS_BEFORE_START and now >= starts_at:
        return ALREADY_STARTED_MESSAGE
    if action == GroupMeetingAction.ATTENDANCE and now < starts_at:
        return NOT_STARTED_MESSAGE
    return None


def get_main_role(roles: Iterable[str]) -> str:
    """Return the role in which a person is invited, among those they hold.

    Raises:
        ValueError: There is no role.
    """
    return min(roles, key=ROLE_PRECEDENCE.index)


def split_agenda(agenda: str) -> list[str]:
    """Return the items of an agenda: its non-empty lines, without their typed numbers or bullets.

    After a numbered line, a line without a number stays in the same item, so that the numbers do not shift.
    """
    items: list[str] = []
    is_numbered = False
    for line in map(str.strip, agenda.splitlines()):
        text = LIST_MARKER.sub("", line)
        if not text:
            continue
        has_number = line[0].isdigit() and text != line
        if is_numbered and not has_number:
            items[-1] += f"\n{line}"
        else:
            items.append(text)
            is_numbered = has_number
    return items


def format_meeting_name(title: str) -> str:
    """Return the words that name a meeting after « la », without repeating « réunion »."""
    quoted = f"« {title} »"
    return quoted if re.match(r"r[ée]union\b", title, re.IGNORECASE) else f"réunion {quoted}"
