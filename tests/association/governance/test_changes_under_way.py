"""Seats, offices and texts that change while members are voting take no vote away unnoticed."""

from datetime import timedelta
from importlib import import_module

import pytest
import time_machine
from django.apps import apps

from association.governance.bodies.services.seats import appoint_people
from association.governance.meetings import minutes_document
from association.governance.meetings.services import (
    approvals,
    attendance,
    minutes,
    officers,
    opening_and_closing,
)
from association.governance.meetings.services.participants import (
    get_holders_and_deputies,
    get_representatives,
)
from association.governance.meetings.services.quorum import get_current_quorums
from association.governance.meetings.services.roll_updates import describe_pending_changes, update_roll
from association.governance.meetings.services.voting_links import VotingLink
from association.governance.models import Ballot, Body, Mandate, Meeting, Participant, RuleSet, Seat
from association.governance.prefecture.changes import get_pending_changes
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import ballots, consultations, counting, resolutions
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.factories import get_participant, reload_meeting
from tests.association.governance.test_minutes_signing import sign
from tests.association.governance.test_offices import (  # noqa: F401
    board,
    elect,
    get_names,
    get_presence,
    prepare_election,
    start_full_meeting,
)
from tests.association.governance.test_roll_updates import read_minutes, replace_holder, suspend
from tests.association.governance.test_written_votes import consult, create_bureau, vote
from tests.association.governance.vote_helpers import build_hand_count
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def upgrade():
    module = import_module("association.governance.migrations.0011_complete_ongoing_rolls")
    module.complete_ongoing_rolls(apps, None)


def close_at_deadline(consultation):
    with time_machine.travel(consultation.ends_at + timedelta(minutes=6)):
        consultations.process_open_consultations()
    return reload_meeting(consultation)


def tie_consultation():
    """Return a consultation at two votes each, and its president, who voted for."""
    consultation = consult(create_bureau())
    participants = list(consultation.participants.all())
    for participant, choice in zip(participants, (FOR, AGAINST, FOR, AGAINST), strict=True):
        vote(participant, choice)
    return consultation, participants[0]


@shared_fixture
def tied_consultation():
    return tie_consultation()


@pytest.mark.parametrize("is_upgraded", [False, True])
def test_president_who_was_consulted_breaks_the_tie_and_signs(tied_consultation, is_upgraded):
    consultation, president = tied_consultation
    if is_upgraded:
        Meeting.objects.update(president=None)
        upgrade()
    replace_holder(president)
    consultation = close_at_deadline(consultation)
    assert (Ballot.objects.get().outcome, consultation.chair) == ("adopted", "Alix Aubert")
    assert approvals.get_approver(consultation, "minutes") == president.person


def test_update_gives_a_consultation_to_the_new_president(tied_consultation):
    consultation, president = tied_consultation
    successor = replace_holder(president)
    update_roll(meeting=consultation)
    vote(consultation.participants.get(person=successor), FOR)
    consultation = close_at_deadline(consultation)
    assert (Ballot.objects.get().outcome, consultation.chair) == ("adopted", "Sam Successeur")
    assert "désormais assurée par Sam Successeur" in read_minutes(consultation)


def test_roll_of_a_consultation_cannot_change_after_its_deadline(tied_consultation):
    consultation, president = tied_consultation
    replace_holder(president)
    with time_machine.travel(consultation.ends_at + timedelta(minutes=2)):
        assert not describe_pending_changes(consultation)
        with pytest.raises(BusinessRuleError, match="date limite est passée"):
            update_roll(meeting=consultation)


def get_actors(participant):
    """Return who may act for a participant, after checking that the two ways of finding out agree."""
    participant = Participant.objects.get(pk=participant.pk)
    people = list(get_representatives(participant))
    assert get_holders_and_deputies(participant.meeting, [participant])[0].everybody == people
    return people


@shared_fixture
def election_meeting(board):  # noqa: F811
    """An open bureau, chaired by Martin, that has just elected its vice-president Petit in her place."""
    RuleSet.objects.update(has_secret_elections=False)
    meeting = start_full_meeting(Body.objects.get(kind="executive"))
    elect(prepare_election(meeting, "Petit", "Bureau 0"))
    return meeting


def test_winner_and_outgoing_president_keep_their_vote_and_the_chair_signs(election_meeting):
    for name in ("Petit", "Martin"):
        entry = get_presence(name).participant
        assert get_actors(entry) == [entry.person]
        assert Participant.objects.visible_to(create_account_for(entry.person)).get() == entry
        assert VotingLink.load(VotingLink(entry, entry.person).token)
    meeting = minutes.draft_minutes(meeting=governance_factories.end_meeting(election_meeting))
    (signature,) = sign(approvals.request_signatures(meeting=meeting), "minutes").get_online_signatures()
    assert signature.name == "Alix Martin"


def test_only_a_member_who_changes_seat_can_leave_and_come_back(election_meeting):
    petit, martin = (get_presence(name).participant for name in ("Petit", "Martin"))
    for entry in (petit, martin):
        attendance.record_departure(participant=entry)
    assert (get_actors(petit), get_actors(martin)) == ([petit.person], [])
    assert attendance.record_arrival(participant=petit).person == petit.person


def test_update_keeps_the_entry_and_the_chair_of_a_member_who_changes_seat(election_meeting):
    meeting = election_meeting
    presence = get_presence("Petit")
    officers.appoint_officers(meeting=meeting, chair=presence)
    assert "Alix Petit change de siège" in describe_pending_changes(meeting)
    update_roll(meeting=meeting)
    entry = meeting.participants.get(person=presence.person)
    assert (entry.pk, entry.seat.label, get_actors(entry)) == (
        presence.participant_id,
        "Bureau 0",
        [entry.person],
    )
    assert officers.get_current_chair(meeting).presence == presence
    assert "3 sont présents" in get_current_quorums(reload_meeting(meeting))[0].explanation
    assert not (get_actors(get_presence("Martin").participant) or describe_pending_changes(meeting))


def vote_by_post(*texts):
    """Return an assembly and its resolutions, on which « Hôpitaux 2 » has voted by correspondence."""
    meeting = governance_factories.create_assembly(per_college=2)
    RuleSet.objects.update(advance_voting=True)
    meeting = reload_meeting(meeting)
    item = meeting.items.filter(kind="decision").first()
    prepared = [resolutions.prepare_resolution(item=item, text=text) for text in texts]
    vote(get_participant(meeting, "Hôpitaux 2"), FOR)
    return meeting, prepared


@pytest.mark.parametrize("texts", [["Quitus."], ["Quitus.", "Budget."]])
def test_postal_vote_that_was_counted_is_not_set_aside(texts):
    meeting, (first, *others) = vote_by_post(*texts)
    meeting = governance_factories.move_start_to_now(meeting)
    for name in ("Hôpitaux 1", "Libéraux 1"):
        attendance.record_arrival(participant=get_participant(meeting, name))
    meeting = governance_factories.start_meeting(meeting)
    opening_and_closing.start_agenda_item(item=first.item)
    counting.enter_count(
        ballot=ballots.open_ballot(resolution=first), tallies=[build_hand_count(1, 1)], user=None
    )
    suspend(get_participant(meeting, "Hôpitaux 2"))
    update_roll(meeting=meeting)
    blocks = minutes_document.build_minutes(governance_factories.end_meeting(reload_meeting(meeting))).blocks
    assert [block.text for block in blocks if "correspondance (1)" in (block.lead or "")] == ["Hôpitaux 2."]
    assert ("écartés pour les textes restant à voter (1)" in read_minutes(meeting)) is bool(others)
    assert ("écarté" in read_minutes(meeting)) is bool(others)
    assert ("écarté" in Message.objects.get(subject__startswith="Le droit de vote").text) is bool(others)


def test_office_given_with_an_appointment_is_declared_once_and_not_for_an_old_mandate():
    body = create_bureau()
    today = factories.today()
    held = body.seats.last()
    for seat, office, kind, start_on in (
        (held, "secretary", "deputy", today),
        (governance_factories.create_seat(body, "Ancien"), "treasurer", "holder", governance_factories.BEGUN),
        (governance_factories.create_seat(body, "Nouveau"), "vice_president", "holder", today),
    ):
        line = {"person": factories.create_person(last_name=office), "organisation": None, "office": office}
        appoint_people(body=body, people={seat: line}, kind=kind, start_on=start_on, origin="election")
    assert sorted(change.key.split(":")[0] for change in get_pending_changes()) == ["office", "start"]
    assert Seat.objects.get(pk=held.pk).office_changed_on == today


def test_upgrade_takes_former_members_off_the_roll():
    consultation = consult(create_bureau())
    former = consultation.participants.last()
    Mandate.objects.filter(seat=former.seat).delete()
    Participant.objects.filter(pk=former.pk).update(
        no_vote_reason="N’est plus membre de l’instance le jour de la séance."
    )
    upgrade()
    assert consultation.participants.on_roll().count() == 3
    assert not describe_pending_changes(consultation)
