"""The sessions that the people of an organisation attended, on its detail page and in the list of members."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.membership.backoffice import activities
from association.organisations.backoffice import sections
from cms.backoffice.display import link_to_record
from cms.backoffice.views.inspection import TableSection
from cms.core.french import french_date
from training.registration.confirmed_parts import count_by_session, get_present_marks

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User

#: Only dates and counts are shown, so no permission on training is needed.
VIEW_PERMISSION = "membership.view_membership"
MAX_SESSIONS_SHOWN = 20


activities.register("training", "Dernière formation", "Aucune formation suivie", VIEW_PERMISSION)(
    get_present_marks
)


@sections.register_section(tab=activities.ATTENDANCE_TAB, permission=VIEW_PERMISSION)
def build_sessions_section(organisation: Organisation, user: User) -> TableSection | None:
    latest = count_by_session(get_present_marks(organisation.pk), MAX_SESSIONS_SHOWN)
    rows = [
        [link_to_record(session, str(session.course)), french_date(day), count]
        for session, day, count in latest
    ]
    return TableSection(
        "Dernières formations et événements",
        ["Intitulé", "Date", "Personnes présentes"],
        rows,
        "Aucune présence enregistrée.",
        tab=activities.ATTENDANCE_TAB,
    )
