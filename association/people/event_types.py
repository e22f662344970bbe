"""What can happen to a person: a move, a new function, a new name, retirement and death."""

from dataclasses import replace

from association.involvements.events import Change, EventKind
from association.life_events.models import LifeEvent
from association.life_events.registry import EventType, register
from association.people import outcomes
from association.people.models import Person
from association.people.moves import get_move
from association.people.services.names import NAME_FIELDS
from association.people.services.staff import check_not_staff
from cms.core.dated import ends_after_q, today
from cms.core.errors import BusinessRuleError

FORMS = "association.people.backoffice.event_forms"


def get_own_move(event: LifeEvent) -> Change:
    return get_move(
        EventKind(event.kind),
        event.record,
        event.on,
        former=event.organisation,
        new_organisation=event.new_organisation,
        successor=event.successor,
        details=event.details,
    )


class PersonEventType(EventType):
    permission = "people.change_person"

    def check(self, record: Person) -> None:
        record.check_not_departed()


class PostEventType(PersonEventType):
    def check(self, record: Person) -> None:
        super().check(record)
        if not record.affiliations.filter(ends_after_q(today())).exists():
            raise BusinessRuleError("Cette personne n’a aucun poste en cours.")


@register
class NewEmployer(PersonEventType):
    """With an "address" in its details, the event also replaces the "former" e-mail address."""

    kind = EventKind.EMPLOYER
    form_class = f"{FORMS}.EmployerForm"
    actions = [outcomes.StartPost()]

    def get_changes(self, event: LifeEvent) -> list[Change]:
        move = get_own_move(event)
        if not event.details.get("address"):
            return [move]
        addresses = {name: event.details.get(name, "") for name in ("former", "address")}
        return [move, replace(move, kind=EventKind.EMAIL, successor=None, details=addresses)]

    def describe(self, event: LifeEvent) -> str:
        return f"Nouvel employeur : {event.new_organisation}"


@register
class NewFunction(PostEventType):
    kind = EventKind.FUNCTION
    form_class = f"{FORMS}.FunctionForm"
    actions = [outcomes.ChangeFunction()]

    def describe(self, event: LifeEvent) -> str:
        details = event.details
        post = outcomes.describe_post(details.get("function"), details.get("service"), event.organisation)
        return f"Nouvelle fonction : {post}"


@register
class NewName(PersonEventType):
    kind = EventKind.NAME
    form_class = f"{FORMS}.NameForm"
    actions = [outcomes.Rename()]

    def describe(self, event: LifeEvent) -> str:
        renamed = Person(**{name: event.details.get(name, "") for name in NAME_FIELDS})
        return f"Nouveau nom : {renamed.formal_name}" if renamed.last_name else self.kind.label


@register
class PostEnd(PostEventType):
    kind = EventKind.POST_END
    form_class = f"{FORMS}.PostEndForm"

    def get_changes(self, event: LifeEvent) -> list[Change]:
        return [get_own_move(event)]

    def describe(self, event: LifeEvent) -> str:
        return f"Fin d’un poste : {event.organisation}"


@register
class Retirement(PersonEventType):
    kind = EventKind.RETIREMENT
    form_class = f"{FORMS}.RetirementForm"
    actions = [outcomes.WarnVoter(), outcomes.Depart(Person.DepartureReason.LEFT)]

    def check(self, record: Person) -> None:
        super().check(record)
        check_not_staff(record.user)


@register
class Death(PersonEventType):
    """It can follow a retirement, which left the account open."""

    kind = EventKind.DEATH
    form_class = f"{FORMS}.DeathForm"
    actions = [outcomes.WarnVoter(), outcomes.Depart(Person.DepartureReason.DIED), outcomes.CloseAccount()]
    can_be_planned = False

    def check(self, record: Person) -> None:
        if record.is_erased or record.departure_reason != Person.DepartureReason.LEFT:
            super().check(record)
        check_not_staff(record.user)
