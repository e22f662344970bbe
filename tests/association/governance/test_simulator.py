"""The quorum simulator page: forecast from the answers, members to call, and what-if scenarios."""

import pytest

from association.governance.meetings.services import answers
from association.governance.models import Answer, DecisionRule, Presence
from association.people.models import Person
from tests.association.governance.making import assembly, get_participant
from tests.association.governance.sitting import console_url, read

pytestmark = pytest.mark.django_db


@pytest.fixture
def meeting():
    """An assembly whose quorum is half of the members, overall and in each college."""
    assembly_meeting = assembly()
    DecisionRule.objects.filter(regime="ordinary").update(
        quorum_numerator=1, quorum_denominator=2, quorum_per_college=True
    )
    return assembly_meeting


def test_simulator_shows_failing_college_and_members_to_call(secretary, meeting):
    Person.objects.filter(pk=get_participant(meeting, "Libéraux 2").person_id).update(phone="0561000042")
    for number in range(1, 5):
        answers.record_answer(
            participant=get_participant(meeting, f"Hôpitaux {number}"), kind="present", via="link"
        )
    answers.record_answer(participant=get_participant(meeting, "Libéraux 1"), kind="absent", via="link")
    page = read(secretary.get(console_url(meeting, "simulator")))
    assert "Le quorum manquerait" in page and "Libéraux : 0 sur 4, il en faut 2" in page
    assert "2 membres suffisent" in page and "05 61 00 00 42" in page
    # A member who declined is listed after those to call.
    assert page.index("Libéraux 2") < page.index("Autres membres") < page.index("Libéraux 1 Libéraux")


def test_what_if_scenario_saves_nothing(secretary, meeting):
    answers.record_answer(participant=get_participant(meeting, "Hôpitaux 1"), kind="present", via="link")
    coming = [get_participant(meeting, name).pk for name in ("Hôpitaux 2", "Libéraux 1", "Libéraux 2")]
    assert "Le quorum manquerait" in read(
        secretary.get(console_url(meeting, "simulator"), {"vient": coming[:2]})
    )
    page = read(secretary.get(console_url(meeting, "simulator"), {"vient": [*coming, "x", 999999]}))
    assert "Le quorum serait atteint" in page and "et 3 cochés" in page
    assert Answer.objects.count() == 1 and not Presence.objects.exists()
