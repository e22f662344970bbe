"""The buttons on the detail page of a meeting or of a decision that lead to the console's tools.

Only an assembly has them all. Another large body finds them in its console.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Model
from django.urls import reverse
from wagtail.admin.widgets.button import Button

from association.governance.meetings.rules.meetings import MeetingState
from association.governance.models import Meeting, Resolution
from cms.backoffice import detail_buttons

if TYPE_CHECKING:
    from association.people.models import User


ACTIVE_STATES = frozenset({MeetingState.CONVENED, MeetingState.OPEN})
#: Each button as (URL name, label, icon, meeting states in which it is shown).
CONSOLE_BUTTONS = (
    ("attendance_sheet", "Feuille d’émargement", "doc-full", ACTIVE_STATES),
    ("ballot_papers", "Bulletins de vote", "doc-full", ACTIVE_STATES),
    ("badges", "Badges", "user", {MeetingState.CONVENED}),
    ("projector", "Écran de la salle", "desktop", ACTIVE_STATES),
)


@detail_buttons.register
def get_console_buttons(record: Model, user: User) -> list[Button]:
    if (
        not isinstance(record, Meeting)
        or record.is_consultation
        or not user.has_perm("governance.run_meeting")
    ):
        return []
    return [
        Button(label, url=_get_url(name, record), icon_name=icon, priority=20 + position)
        for position, (name, label, icon, states) in enumerate(CONSOLE_BUTTONS)
        if record.state in states and (name == "attendance_sheet" or record.body.is_assembly)
    ]


@detail_buttons.register
def get_ballot_paper_buttons(record: Model, user: User) -> list[Button]:
    if not isinstance(record, Resolution) or record.state != Resolution.State.PREPARED:
        return []
    meeting = record.item.meeting
    is_held_in_session = meeting.state in ACTIVE_STATES and not meeting.is_consultation
    if not (is_held_in_session and user.has_perm("governance.run_meeting")):
        return []
    url = reverse("console:ballot_papers", args=[meeting.pk], query={"texte": record.pk})
    return [Button("Bulletins de vote", url=url, icon_name="doc-full", priority=20)]


def _get_url(name: str, meeting: Meeting) -> str:
    return reverse(f"console:{name}", args=[meeting.pk])
