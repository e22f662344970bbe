"""The agenda of a meeting becomes the usual one of its body."""

from association.governance.bodies.services.usual_agenda import save_usual_agenda
from tests.association.governance.votes.scenes import create_meeting, read_refusal
from tests.effects import record_effects


def test_usual_agenda_of_an_assembly_is_replaced_if_it_keeps_the_patients_slot(bodies):
    assembly = bodies["assembly"]
    meeting = create_meeting(assembly, "draft")
    assert "patients ont la parole" in read_refusal(save_usual_agenda, meeting=meeting)
    meeting.items.create(title="Patients", kind="patients", order=2, minutes=25)
    with record_effects() as effects:
        save_usual_agenda(meeting=meeting)
    assert list(assembly.usual_items.values_list("title", "minutes")) == [("Budget", 10), ("Patients", 25)]
    assert (effects.actions, effects.emails) == (["governance.change_usual_agenda"], [])
    assert "déjà ceux" in read_refusal(save_usual_agenda, meeting=meeting)


def test_body_without_that_rule_or_without_rules_in_force_needs_no_patients_slot(bodies):
    meetings = [create_meeting(bodies[kind], "draft") for kind in ("board", "executive")]
    bodies["executive"].rule_sets.update(effective_on=None)
    for meeting in meetings:
        assert save_usual_agenda(meeting=meeting).usual_items.get().title == "Budget"
