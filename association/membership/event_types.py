"""What can happen to an organisation as a member: a new director, a new college, a departure, a merger."""

from __future__ import annotations

from association.finance.successors import get_mergers
from association.involvements.events import Change, EventKind
from association.life_events.models import LifeEvent
from association.life_events.registry import EventType, register
from association.membership import director_outcomes
from association.membership.leaving import outcomes as leaving
from association.membership.leaving.services import check_letter_dates
from association.membership.models import College
from association.membership.outcomes import ChangeCollege, require_college, require_membership
from association.membership.representatives.outcomes import HANDED_OVER
from association.membership.rules import lifecycle
from association.membership.services import directors, memberships
from association.organisations.models import Organisation
from association.organisations.outcomes import DIRECTED, INHERITED_EMAIL, CloseOrganisation
from association.organisations.services.absorptions import check_can_absorb
from association.people.moves import get_move
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

FORMS = "association.membership.backoffice.event_forms"
CHANGE_PERMISSION = "membership.change_membership"


@register
class NewDirector(EventType):
    """Its details are the "function", whether the director "becomes_holder", and an "inherited_email"."""

    kind = EventKind.DIRECTOR
    permission = CHANGE_PERMISSION
    form_class = f"{FORMS}.DirectorForm"
    actions = [director_outcomes.PassMailbox(), director_outcomes.DesignateDirector()]

    def check_event(self, event: LifeEvent) -> None:
        if event.successor is None:
            raise BusinessRuleError("Indiquez qui prend la direction.")
        directors.check_succession(event.record, event.successor, event.person, event.on)

    def get_changes(self, event: LifeEvent) -> list[Change]:
        organisation = event.record
        becomes_holder = event.details.get("becomes_holder", False)
        details = {**event.details, "predecessor": event.person}
        changes = [Change(self.kind, organisation, event.on, successor=event.successor, details=details)]
        if event.person:
            handover = {
                DIRECTED: organisation.pk,
                HANDED_OVER: organisation.pk if becomes_holder else None,
                INHERITED_EMAIL: event.details.get("inherited_email", ""),
            }
            departure = get_move(
                EventKind.POST_END,
                event.person,
                event.on,
                former=organisation,
                successor=event.successor,
                details=handover,
            )
            changes.append(departure)
        if event.successor:
            arrival = get_move(
                EventKind.EMPLOYER,
                event.successor,
                event.on,
                former=event.new_organisation,
                new_organisation=organisation,
                details={"function": event.details.get("function", "Direction")},
            )
            changes.append(arrival)
        return changes

    def describe(self, event: LifeEvent) -> str:
        return f"Nouvelle direction : {event.successor}"


@register
class NewCollege(EventType):
    kind = EventKind.COLLEGE
    permission = leaving.DECIDE_PERMISSION
    form_class = f"{FORMS}.CollegeForm"
    actions = [ChangeCollege()]

    def check(self, record: Organisation) -> None:
        require_membership(record)

    def check_event(self, event: LifeEvent) -> None:
        college = require_college(event.details["college"])
        memberships.check_can_change_college(require_membership(event.record), college, event.on)

    def describe(self, event: LifeEvent) -> str:
        college = College.objects.filter(pk=event.details.get("college")).first()
        return f"Nouveau collège : {college}" if college else self.kind.label


@register
class Leaving(EventType):
    """Its "cause" is a kind of membership event. A resignation also has the fields of its letter."""

    kind = EventKind.LEAVING
    permission = CHANGE_PERMISSION
    form_class = f"{FORMS}.LeavingForm"
    actions = [leaving.EndMembership()]

    def check(self, record: Organisation) -> None:
        memberships.check_event_allowed(require_membership(record), lifecycle.EventKind.RESIGNATION)

    def check_event(self, event: LifeEvent) -> None:
        cause = leaving.get_cause(event.details)
        memberships.check_can_add_event(require_membership(event.record), cause, event.on)
        if received_on := leaving.get_date(event.details, "received_on"):
            check_letter_dates(received_on, leaving.get_date(event.details, "letter_date"), event.on)

    def get_permission(self, event: LifeEvent) -> str:
        """Keep an exclusion, whose reason is a grievance, for those who may decide one."""
        is_exclusion = event.details.get("cause") == lifecycle.EventKind.EXCLUSION
        return leaving.DECIDE_PERMISSION if is_exclusion else self.permission

    def describe(self, event: LifeEvent) -> str:
        if "cause" not in event.details:
            return self.kind.label
        return f"{self.kind.label} : {leaving.get_cause(event.details).label.lower()}"


@register
class Absorption(EventType):
    kind = EventKind.ABSORPTION
    permission = CHANGE_PERMISSION
    form_class = f"{FORMS}.AbsorptionForm"
    actions = [leaving.MergeMembership(), CloseOrganisation()]

    def check(self, record: Organisation) -> None:
        for absorbed, into, on in get_mergers():
            if absorbed == record.pk:
                verb = "est déjà" if on <= today() else "doit déjà être"
                absorber = Organisation.objects.get(pk=into)
                raise BusinessRuleError(f"Cette organisation {verb} absorbée par « {absorber} ».")

    def check_event(self, event: LifeEvent) -> None:
        if event.new_organisation is None:
            raise BusinessRuleError("Indiquez l’organisation absorbante.")
        check_can_absorb(event.record, event.new_organisation, event.on)
        if membership := memberships.get_running_membership(event.record, event.on):
            memberships.check_can_add_event(membership, lifecycle.EventKind.MERGER, event.on)

    def describe(self, event: LifeEvent) -> str:
        return f"Absorption par « {event.new_organisation} »"
