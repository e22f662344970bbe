"""Which meetings say something about a person."""

from association.governance.meetings.personal_data import get_subject_meetings
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import get_table_policies
from tests.association.governance.meetings.scenes import (
    add_guest,
    add_participant,
    arrive,
    create_meeting,
    create_person,
    create_staff,
    update,
)


def test_a_meeting_is_about_who_prepared_it_or_whom_its_minutes_or_its_texts_name(neighbour):
    def hold(state="drafted", **fields):
        return create_meeting(neighbour.body, state, **fields)

    person = create_person("Blanc")
    user = create_staff()
    attended, convened, without_minutes, of_others = hold(), hold(), hold("closed"), hold()
    arrive(add_guest(attended), person=person)
    add_guest(convened, person=person)
    add_guest(without_minutes, person=person)
    arrive(add_guest(of_others, "Autre"))
    arrive(add_participant(of_others), delegate_name="Inès Noyer")
    presided = hold(president=person)
    prepared = hold(created_by=user)
    named = hold(later_changes="Alix Blanc ne siège plus.")

    as_person = Subject(person_id=person.pk, names=(("Alix", "Blanc"),))

    assert set(get_subject_meetings(as_person)) == {attended, convened, presided, named}
    assert set(get_subject_meetings(Subject(user_id=user.pk))) == {prepared}


def test_replaced_minutes_are_about_the_people_of_their_own_meeting(board, neighbour, petit):
    own = update(board, state="drafted").replaced_minutes.create(version=1)
    neighbour.replaced_minutes.create(version=1)
    (policy,) = (row for row in get_table_policies() if row.model == "governance.ReplacedMinutes")

    assert list(policy.rows(Subject(person_id=petit.person_id))) == [own]
