"""The dated notes of an organisation."""

from association.organisations.services.notes import add_note, delete_note
from tests.association.row_factories import days_from_today
from tests.effects import record_effects
from tests.factories import OrganisationFactory


def test_note_is_added_once_and_deleted_once_without_its_text_in_the_log():
    hospital = OrganisationFactory()

    with record_effects() as effects:
        for day, text in ((0, "Appel"), (0, "Appel"), (0, "Visite"), (-1, "Appel")):
            add_note(organisation=hospital, on=days_from_today(day), text=text, user=None)
        note = hospital.dated_notes.get(text="Visite")
        for _ in range(2):
            delete_note(note=note, user=None)

    assert list(hospital.dated_notes.values_list("on", "text")) == [
        (days_from_today(0), "Appel"),
        (days_from_today(-1), "Appel"),
    ]
    assert effects.actions == ["organisations.add_note"] * 3 + ["organisations.delete_note"]
    assert ([entry.values for entry in effects.entries], effects.emails) == ([None] * 4, [])
