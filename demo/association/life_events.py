"""A planned change of employer, which leaves a seat to decide."""

from datetime import timedelta

from django.db.models import F

from association.governance.models import Body, Mandate
from association.involvements.events import EventKind
from association.life_events.models import LifeEvent
from association.life_events.services import record_event
from association.organisations.models import Organisation
from association.people.models import User
from cms.core.dated import today

NOTICE = timedelta(days=75)


def plan_move(secretary: User) -> None:
    """Have a member of the board who has no account move to another member."""
    mandates = Mandate.objects.active(today() + NOTICE).filter(
        seat__body__kind=Body.Kind.BOARD,
        person__user=None,
        person__affiliations__organisation=F("organisation"),
        person__affiliations__end_on=None,
    )
    mandate = mandates.latest("pk")
    event = LifeEvent(
        kind=EventKind.EMPLOYER,
        on=today() + NOTICE,
        person=mandate.person,
        organisation=mandate.organisation,
        new_organisation=Organisation.objects.members().exclude(pk=mandate.organisation_id).earliest("pk"),
        details={"function": "Direction des soins", "service": ""},
    )
    record_event(event=event, user=secretary)
