"""One kind of event and one involvement that stand for all: the rules of the engine are tested on them."""

import pytest

from association.involvements import registry as involvements
from association.involvements.events import EventKind, Outcome
from association.involvements.outcomes import Keep
from association.life_events import registry
from association.people.models import Affiliation
from cms.core.errors import BusinessRuleError
from cms.mail.services import queue_raw_email


class ClearPhone(Outcome):
    code = "phone"
    label = "Le téléphone est effacé"
    stage = 10

    def apply(self, row, change, user):
        row.phone = ""
        row.save()


class End(Outcome):
    code = "end"
    label = "Prend fin"
    is_dated = True

    def is_possible(self, row, change):
        return row.function != "à décider"

    def get_told(self, row, change):
        return [f"chef-{row.function}@exemple.invalid"]

    def apply(self, row, change, user):
        if row.function == "refusé":
            raise BusinessRuleError("Refusé.")
        row.end_on = change.on
        row.save()
        queue_raw_email(kind="people.message", to="chef@exemple.invalid", subject=row.function, text="Fin")

    def check_undo(self, undoing):
        if undoing.row.function == "émis":
            raise BusinessRuleError("Un avoir a été émis.")


class Pass(Outcome):
    code = "pass"
    label = "Passe"
    permission = "people.merge_person"
    needs_successor = True

    def apply(self, row, change, user):
        row.person = change.successor
        row.save()


class Decide(Keep):
    permission = "people.merge_person"


@pytest.fixture
def simple_event(monkeypatch):
    """Return a kind of event that clears a person's telephone, and ends or passes on each of their posts."""

    class Retirement(registry.EventType):
        kind = EventKind.RETIREMENT
        permission = "people.change_person"
        form_class = "association.people.backoffice.event_forms.RetirementForm"
        actions = (ClearPhone(),)

    class Posts(involvements.Involvement):
        code = "post"
        label = "Postes"
        model = Affiliation
        permissions = ("people.view_person",)
        person = ("person",)
        end = "end_on"
        outcomes = {EventKind.RETIREMENT: (End(), Pass(), Decide())}

        def filter_readable(self, rows, user):
            return rows if user.is_superuser else rows.exclude(service="confidentiel")

        def describe(self, row, reading):
            return involvements.Sentence(f"Poste {row.function}")

    monkeypatch.setattr(registry, "_event_types", {EventKind.RETIREMENT: Retirement()})
    monkeypatch.setattr(involvements, "_involvements", {"post": Posts()})
    return EventKind.RETIREMENT
