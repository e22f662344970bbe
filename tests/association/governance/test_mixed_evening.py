"""The minutes of an assembly with ordinary and extraordinary decisions and many incidents."""

from pathlib import Path

import pytest

from association.governance.meetings.services import (
    agendas,
    answers,
    attendance,
    convocation,
    opening_and_closing,
)
from association.governance.models import Body, ItemKind, Seat
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import ballots, corrections, elections, interests, resolutions
from tests import factories
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.console_helpers import (
    HTMX,
    console_url,
    get_page_text,
    submit_show_of_hands,
)
from tests.association.governance.factories import (
    create_assembly,
    create_mandate,
    create_seat,
    end_meeting,
    get_participant,
    move_start_to_now,
    reload_meeting,
)
from tests.association.governance.minutes_helpers import assert_pdf_lines, get_docx_lines
from tests.association.governance.vote_helpers import cast_member_vote
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
BUDGET = "Budget et cotisations"
ELECTION = "Renouvellement du conseil"
STATUTES = "Modification des statuts"
REPORT = "Rapport moral"
SPEAKING = "Parole des associations de patients"
ROOM = ["Hôpitaux 2", "Hôpitaux 3", "Hôpitaux 4", "Libéraux 1", "Libéraux 2", "Libéraux 5"]
#: The expected text of the Word and PDF minutes, line by line. Proofread any change as the signing secretary
#: would.
MINUTES = Path(__file__).with_name("mixed_evening_minutes.txt")


@shared_fixture
def meeting():
    """An assembly of ten members about to begin. The president (Hôpitaux 1) is absent and gave a proxy."""
    new_meeting = create_assembly(per_college=5, convened=False, title="Assemblée d’automne")
    new_meeting.items.exclude(title__in=[REPORT, BUDGET, SPEAKING]).delete()
    agendas.add_item(meeting=new_meeting, title=ELECTION, kind=ItemKind.ELECTION)
    agendas.add_item(meeting=new_meeting, title=STATUTES, kind=ItemKind.DECISION, regime="extraordinary")
    type(new_meeting.rule_set).objects.filter(pk=new_meeting.rule_set_id).update(election_method="winner")
    board = Body.objects.get(kind=Body.Kind.BOARD)
    convocation.invite_guest(
        meeting=new_meeting, person=factories.create_person(first_name="Jeanne", last_name="Roux")
    )
    convocation.convene(meeting=new_meeting)
    for name, office in (("Hôpitaux 1", Seat.Office.PRESIDENT), ("Libéraux 1", Seat.Office.VICE_PRESIDENT)):
        create_mandate(
            create_seat(board, office.label, office=office), get_participant(new_meeting, name).person
        )
    for giver, holder in (("Hôpitaux 1", "Hôpitaux 2"), ("Libéraux 3", "Libéraux 2")):
        answers.record_answer(
            participant=get_participant(new_meeting, giver),
            kind="proxy",
            holder=get_participant(new_meeting, holder),
            via="link",
        )
    answers.record_answer(participant=get_participant(new_meeting, "Libéraux 4"), kind="absent", via="link")
    new_meeting = move_start_to_now(new_meeting)
    for name in ROOM:
        attendance.record_arrival(participant=get_participant(new_meeting, name))
    attendance.record_arrival(participant=new_meeting.participants.get(is_guest=True))
    return prepare_resolutions(new_meeting, [create_seat(board, f"Siège {number}") for number in (1, 2)])


def prepare_resolutions(meeting, seats):
    """Prepare the resolutions, and two candidate lists for the seats of the board."""
    for title, text in (
        (REPORT, "Le rapport moral est approuvé."),
        (BUDGET, "Le budget est adopté."),
        (STATUTES, "Le siège est transféré à Toulouse."),
    ):
        resolutions.prepare_resolution(item=meeting.items.get(title=title), text=text)
    election = resolutions.prepare_election(item=meeting.items.get(title=ELECTION), seats=seats)
    for list_name, names in (
        ("Ensemble", ("Hôpitaux 3", "Libéraux 2")),
        ("Renouveau", ("Hôpitaux 4", "Libéraux 5")),
    ):
        for name in names:
            member = get_participant(meeting, name)
            resolutions.add_candidate(
                resolution=election,
                person=member.person,
                organisation=member.organisation,
                list_name=list_name,
            )
    return meeting


def test_minutes_record_every_incident_of_assembly(secretary_client, meeting):
    giver = get_participant(meeting, "Libéraux 3")
    assert "Libéraux 3" in post(secretary_client, meeting, "proxy", f"membre={giver.pk}", reprendre="1")
    open_with_vice_president(secretary_client, meeting)
    approve_report(secretary_client, meeting)
    close_phone_vote_early(secretary_client, meeting)
    rerun_contested_election(secretary_client, meeting)
    reject_statutes_amendment(secretary_client, meeting)
    end_meeting(reload_meeting(meeting))
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    minutes = MINUTES.read_text().splitlines()
    assert (
        get_docx_lines(secretary_client.get(meeting_action_url(meeting, "minutes_in_word")).getvalue())
        == minutes
    )
    assert_pdf_lines(secretary_client.get(meeting_action_url(meeting, "minutes")).getvalue(), minutes)


def post(secretary, meeting, name, query="", **data):
    """Submit a form of the console and return the text of the response."""
    return get_page_text(secretary.post(f"{console_url(meeting, name)}?{query}", data, headers=HTMX))


def open_vote(meeting, title, **way):
    """Move to an item and put its resolution to the vote."""
    item = meeting.items.get(title=title)
    opening_and_closing.start_agenda_item(item=item)
    return ballots.open_ballot(resolution=item.resolutions.get(), **way)


def open_with_vice_president(secretary, meeting):
    """Open the sitting without the president."""
    chair, assessor, guest = (
        participant.presences.get().pk
        for participant in (
            get_participant(meeting, "Libéraux 1"),
            get_participant(meeting, "Hôpitaux 3"),
            meeting.participants.get(is_guest=True),
        )
    )
    page = post(secretary, meeting, "officers", preside=chair, secretaire=guest, scrutateur=[assessor, ""])
    assert "Alix de Libéraux 1 préside la séance" in page


def approve_report(secretary, meeting):
    assert "à l’unanimité" in post(
        secretary, meeting, "count", f"scrutin={open_vote(meeting, REPORT).pk}", unanimite="1"
    )
    summary = "Quarante-deux réunions en un an.\nLa salle remercie l’équipe."
    opening_and_closing.save_item_notes(item=meeting.items.get(title=REPORT), notes=summary)


def close_phone_vote_early(secretary, meeting):
    """Close a phone vote too early, then reopen and complete it."""
    ballot = open_vote(meeting, BUDGET, by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 3", FOR)
    assert "6 votants restent" in post(secretary, meeting, "votes", clore=ballot.pk)
    post(secretary, meeting, "votes", rouvrir=ballot.pk)
    cast_member_vote(ballot, meeting, "Hôpitaux 4", AGAINST)
    cast_member_vote(ballot, meeting, "Hôpitaux 2", FOR, for_=["Hôpitaux 1", "Hôpitaux 2"])
    cast_member_vote(ballot, meeting, "Libéraux 1", FOR)
    cast_member_vote(ballot, meeting, "Libéraux 2", AGAINST)
    cast_member_vote(ballot, meeting, "Libéraux 5")
    assert "Adoptée" in post(secretary, meeting, "votes", clore=ballot.pk)


def rerun_contested_election(secretary, meeting):
    """Hold an election, then repeat it because a voter was out of the room. The other list wins."""
    first = open_vote(meeting, ELECTION, secret=True, by_phone=True)
    all_vote(first, meeting, {"Ensemble": ROOM[:4], "Renouveau": ROOM[4:]})
    assert "La liste « Ensemble » obtient 5 voix et 2 sièges" in post(
        secretary, meeting, "votes", clore=first.pk
    )
    second = corrections.repeat_vote(
        ballot=first, because="Libéraux 5 était sorti", secret=True, by_phone=True
    )
    all_vote(second, meeting, {"Ensemble": [ROOM[0], ROOM[2]], "Renouveau": [ROOM[1], *ROOM[3:]]})
    assert "La liste « Renouveau » obtient 4 voix et 2 sièges" in post(
        secretary, meeting, "votes", clore=second.pk
    )
    assert len(elections.proclaim(resolution=second.resolution)) == 2


def all_vote(ballot, meeting, choices):
    """Cast the votes given as {list name: members}. Hôpitaux 2 also votes by proxy for the president."""
    lists = {
        candidate.list_name: str(candidate.pk) for candidate in ballot.resolution.candidates.order_by("-pk")
    }
    for name, members in choices.items():
        for member in members:
            for_ = ["Hôpitaux 1", "Hôpitaux 2"] if member == "Hôpitaux 2" else None
            cast_member_vote(ballot, meeting, member, lists[name], for_=for_)


def reject_statutes_amendment(secretary, meeting):
    """Hold a vote that wins a majority but not two thirds, after one departure and one recusal."""
    attendance.record_departure(participant=get_participant(meeting, "Libéraux 5"))
    interest = interests.declare_interest(
        item=meeting.items.get(title=STATUTES),
        participant=get_participant(meeting, "Hôpitaux 4"),
        reason="Loue ses locaux au réseau.",
    )
    interests.settle_interest(interest=interest, withdraws=True)
    count_url = f"{console_url(meeting, 'count')}?scrutin={open_vote(meeting, STATUTES).pk}"
    assert "Rejetée : 3 voix pour, 2 contre" in submit_show_of_hands(secretary, count_url, {"0-against": "2"})
