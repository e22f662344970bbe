"""Tests of which convocations, documents, decisions and ballots Mon espace shows to whom."""

import pytest
from django.utils import timezone

from association.governance.espace_menu import has_governance_role
from association.governance.meetings.agenda_materials import get_agenda_materials, get_readable_documents
from association.governance.meetings.convocation import Convocation
from association.governance.meetings.espace import my_meetings
from association.governance.meetings.espace.convocation import MinutesDownloadView
from association.governance.models import AgendaItem, Participant
from association.governance.votes.espace import (
    get_participants_represented_now,
    has_pending_vote,
)
from tests import factories
from tests.association.governance import row_factories
from tests.association.row_factories import (
    build_period,
    create_membership,
    create_person_with_account,
    create_representative,
    days_from_today,
    get_matching_rows,
    make_request_as,
    noon_in_days,
    set_up_view,
)

pytestmark = pytest.mark.django_db


def test_user_sees_the_sent_convocations_of_own_organisations_seats_and_invitations():
    anne = create_person_with_account()
    other = create_person_with_account()
    meeting = row_factories.create_meeting()
    hospital = create_representative(anne)
    own = {
        row_factories.create_participant(meeting, organisation=hospital),
        row_factories.create_participant(meeting, organisation=create_representative(anne, kind="deputy")),
        row_factories.create_participant(meeting, seat=row_factories.create_mandate(anne).seat),
        row_factories.create_participant(
            meeting, seat=row_factories.create_mandate(anne, kind="deputy").seat
        ),
        row_factories.create_guest(anne, meeting),
    }
    row_factories.create_participant(meeting, organisation=create_representative(anne), invited_at=None)
    row_factories.create_participant(meeting, organisation=create_representative(other), person=anne)
    row_factories.create_participant(
        meeting, organisation=create_representative(anne, create_membership(end=0).organisation)
    )
    row_factories.create_participant(
        meeting, organisation=create_representative(anne, create_membership(status="candidate").organisation)
    )
    row_factories.create_participant(
        meeting, seat=row_factories.create_mandate(other).seat, organisation=hospital
    )
    row_factories.create_guest(other, meeting, organisation=hospital)
    assert set(Participant.objects.visible_to(anne.user)) == own


@pytest.mark.parametrize(
    ("in_days", "state", "applicable_day"), [(10, "convened", 10), (-1, "open", -1), (-10, "closed", 0)]
)
def test_convocation_is_for_the_term_on_the_day_of_the_meeting_or_today_once_it_is_over(
    in_days, state, applicable_day
):
    def convene(**dates):
        return {
            row_factories.create_participant(meeting, organisation=create_representative(anne, **dates)),
            row_factories.create_participant(meeting, seat=row_factories.create_mandate(anne, **dates).seat),
        }

    anne = create_person_with_account()
    meeting = row_factories.create_meeting(in_days=in_days, state=state)
    visible = convene(**build_period(start=applicable_day)) | convene(**build_period(end=applicable_day + 1))
    convene(**build_period(start=applicable_day + 1))
    convene(**build_period(end=applicable_day))
    assert set(Participant.objects.visible_to(anne.user)) == visible


def test_deputy_answers_only_if_there_is_no_holder():
    def convene(own_kind, other_kind):
        organisation = create_representative(
            create_person_with_account(), create_representative(anne, kind=own_kind), kind=other_kind
        )
        seat = row_factories.create_mandate(anne, kind=own_kind).seat
        if other_kind != own_kind:
            row_factories.create_mandate(create_person_with_account(), seat, kind=other_kind)
        return {
            row_factories.create_participant(meeting, organisation=organisation),
            row_factories.create_participant(meeting, seat=seat),
        }

    anne = create_person_with_account()
    meeting = row_factories.create_meeting()
    answerable = convene("holder", "deputy") | convene("deputy", "deputy")
    answerable.add(
        row_factories.create_guest(
            anne, meeting, organisation=create_representative(create_person_with_account())
        )
    )
    convene("deputy", "holder")
    assert get_matching_rows(Participant.objects.with_right_to_answer(anne.user), "can_answer") == answerable


def test_meeting_is_past_once_it_is_held_or_its_day_is_over_unless_it_is_still_open():
    def invite(in_days, state):
        return row_factories.create_guest(anne, row_factories.create_meeting(in_days=in_days, state=state))

    anne = create_person_with_account()
    still_open = invite(-1, "open")
    today = invite(0, "convened")
    held = invite(0, "closed")
    elapsed = invite(-1, "convened")
    row_factories.create_guest(create_person_with_account())
    assert list(my_meetings.get_upcoming_participations(anne.user)) == [still_open, today]
    assert list(my_meetings.get_past_participations(anne.user)) == [held, elapsed]


def test_menu_entry_is_for_representatives_invited_guests_and_whoever_had_a_mandate():
    representative, former_holder, guest, outsider = (create_person_with_account() for _ in range(4))
    create_representative(representative)
    row_factories.create_mandate(former_holder, end_on=days_from_today(0))
    row_factories.create_guest(guest)
    create_representative(outsider, end_on=days_from_today(0))
    row_factories.create_guest(outsider, invited_at=None)
    row_factories.create_participant(person=outsider)
    people = (representative, former_holder, guest, outsider)
    assert [has_governance_role(make_request_as(person.user)) for person in people] == [
        True,
        True,
        True,
        False,
    ]


def test_guest_reads_public_items_only_and_nobody_reads_confidential_ones_beforehand():
    anne = create_person_with_account()
    meeting = row_factories.create_meeting(pending_minutes="minutes.pdf", minutes_sent_at=timezone.now())
    documents = {}
    texts = {}
    for audience in AgendaItem.Audience:
        item = row_factories.create_item(meeting, audience=audience)
        documents[audience] = item.documents.create(title=audience, file="note.pdf")
        texts[audience] = row_factories.create_resolution(item, "prepared")
        row_factories.create_resolution(item, "withdrawn")
    row_factories.create_item(audience="everyone").documents.create(
        title="D’une autre séance", file="note.pdf"
    )
    for participant, readable in (
        (row_factories.create_guest(anne, meeting), ["everyone"]),
        (
            row_factories.create_participant(meeting, organisation=create_representative(anne)),
            ["everyone", "body"],
        ),
    ):
        audiences = Convocation(participant, anne).audiences
        assert list(get_readable_documents(meeting, audiences)) == [documents[name] for name in readable]
        ((_, items),) = get_agenda_materials(meeting, audiences, str)
        assert [text for item in items for text in item.texts] == [texts[name] for name in readable]
        titles = [title for item in items for title, _ in item.documents]
        assert [title for title in titles if title != "Un document"] == readable
        minutes = set_up_view(MinutesDownloadView, anne, participant=participant.pk).minutes
        assert bool(minutes) != participant.is_guest


def test_agenda_does_not_name_a_candidate_who_withdrew():
    election = row_factories.create_resolution(state="prepared", kind="election")
    standing, _ = (
        election.candidates.create(person=factories.create_person(), withdrawn=flag) for flag in (False, True)
    )
    ((_, (item,)),) = get_agenda_materials(election.item.meeting, ["body"], str)
    assert item.texts[0].active_candidates == [standing]


def attend(participant, person, **fields):
    participant.presences.create(person=person, arrived_at=noon_in_days(-1), **fields)
    return participant


def test_user_votes_for_the_participants_they_attend_for_with_a_term_on_the_day():
    def convene(at=None, **dates):
        return row_factories.create_participant(
            at or meeting, organisation=create_representative(anne, **dates), person=anne
        )

    anne = create_person_with_account()
    other = create_person_with_account()
    meeting = row_factories.create_meeting(in_days=0, state="open")
    attended = {
        attend(convene(**build_period(start=0)), anne),
        attend(convene(**build_period(end=0)), anne),
        attend(convene(), None),
        attend(row_factories.create_participant(meeting, seat=row_factories.create_mandate(anne).seat), anne),
        attend(row_factories.create_guest(anne, meeting), anne),
    }
    convene()
    attend(convene(), other)
    attend(convene(), anne, left_at=noon_in_days(0))
    attend(convene(**build_period(start=1)), anne)
    attend(convene(**build_period(end=-1)), anne)
    attend(convene(row_factories.create_meeting(in_days=0, state="closed")), anne)
    attend(
        row_factories.create_participant(
            meeting, organisation=create_representative(anne, kind="deputy"), person=other
        ),
        None,
    )
    attend(row_factories.create_participant(meeting, organisation=create_representative(other)), anne)
    attend(row_factories.create_participant(meeting, seat=row_factories.create_mandate(other).seat), anne)
    assert set(get_participants_represented_now(anne.user)) == attended


def test_vote_is_pending_only_for_its_caster_in_an_open_ballot_by_phone():
    def call(caster, voted=False, **fields):
        ballot = row_factories.create_ballot(meeting, **{"by_phone": True} | fields)
        ballot.electors.create(participant=caster, caster=caster, box_index=0, voted=voted)

    anne = create_person_with_account()
    meeting = row_factories.create_meeting(in_days=0, state="open")
    own = attend(row_factories.create_participant(meeting, organisation=create_representative(anne)), anne)
    call(own, voted=True)
    call(own, state="closed")
    call(own, by_phone=False)
    call(row_factories.create_participant(meeting))
    assert not has_pending_vote(anne.user)
    call(own)
    assert has_pending_vote(anne.user)
