"""The minutes of a weighted assembly with an amendment, a late arrival, postal votes and an election."""

from pathlib import Path

import pytest

from association.governance.meetings.minutes_document import render_minutes_docx, render_minutes_pdf
from association.governance.meetings.services import (
    agendas,
    attendance,
    convocation,
    opening_and_closing,
    proxies,
)
from association.governance.models import Body, RuleSet
from association.governance.votes.rules.tallies import AGAINST, FOR, Tally
from association.governance.votes.services import ballots, counting, elections, resolutions, written_votes
from association.membership.models import College
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.association.governance.minutes_helpers import assert_pdf_lines, get_docx_lines
from tests.association.governance.vote_helpers import build_hand_count, cast_member_vote

pytestmark = pytest.mark.django_db
BUDGET = "L’assemblée adopte le budget, arrêté à {} €."
AGENDA = {
    "Rapport moral": "L’assemblée approuve le rapport moral.",
    "Budget": BUDGET.format("2 100 000"),
    "Comptes": "L’assemblée approuve les comptes.",
    "Cotisations": "La cotisation est doublée.",
}


def convene():
    """Convene six hospitals with three votes each and six practices with one. Return the texts too."""
    meeting = governance_factories.create_assembly(per_college=6, convened=False)
    RuleSet.objects.update(advance_voting=True)
    meeting.rule_set.college_weights.create(college=College.objects.get(name="Hôpitaux"), vote_weight=3)
    meeting.rule_set.decision_rules.update(quorum_per_college=True)
    meeting.items.exclude(kind="patients").delete()
    texts = [
        resolutions.prepare_resolution(
            item=agendas.add_item(meeting=meeting, title=title, kind="decision"), text=text
        )
        for title, text in AGENDA.items()
    ]
    seat = governance_factories.create_seat(Body.objects.get(kind=Body.Kind.BOARD))
    item = agendas.add_item(meeting=meeting, title="Renouvellement du conseil", kind="election")
    election = resolutions.prepare_election(item=item, seats=[seat])
    convocation.convene(meeting=meeting)
    return governance_factories.move_start_to_now(meeting), [*texts, election]


def put_to_vote(resolution, **options):
    opening_and_closing.start_agenda_item(item=resolution.item)
    return ballots.open_ballot(resolution=resolution, **options)


def test_minutes_tell_weights_movements_amendment_and_unvoted_texts():
    meeting, (report, budget, accounts, dues, election) = convene()
    member = {str(participant): participant for participant in meeting.participants.with_names()}
    for name in ("Hôpitaux 6", "Libéraux 5", "Libéraux 6"):
        choices = {report: [FOR], budget: [AGAINST], accounts: [FOR], dues: [AGAINST]}
        written_votes.cast_written_votes(participant=member[name], choices=choices, via="staff")
    proxies.give_proxy(giver=member["Hôpitaux 5"], holder=member["Hôpitaux 1"], via="staff")
    for name in ("Hôpitaux 1", "Hôpitaux 2", "Hôpitaux 3", *(f"Libéraux {n}" for n in (1, 2, 3, 4))):
        attendance.record_arrival(participant=member[name])
    staff = factories.UserFactory(first_name="Odile", last_name="Marty")
    meeting = opening_and_closing.open_meeting(
        meeting=meeting, chair=governance_factories.get_first_arrived(meeting), user=staff
    )
    counting.enter_count(
        ballot=put_to_vote(report), tallies=[build_hand_count(4), build_hand_count(2, 1, 1)], user=None
    )

    for name in ("Hôpitaux 4", "Libéraux 5"):
        attendance.record_arrival(participant=member[name])
    resolutions.reword(resolution=budget, text=BUDGET.format("2 500 000"))
    resolutions.reword(resolution=budget, text=BUDGET.format("2 600 000"))
    ballot = put_to_vote(budget, by_phone=True)
    for name in ("Hôpitaux 1", "Hôpitaux 2", "Hôpitaux 3", "Libéraux 1", "Libéraux 2", "Libéraux 3"):
        cast_member_vote(ballot, meeting, name, FOR)
    for name in ("Hôpitaux 4", "Libéraux 5"):
        cast_member_vote(ballot, meeting, name, AGAINST)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR, for_=["Hôpitaux 5"])
    counting.close_without_manual_count(ballot=ballots.close_phone_voting(ballot=ballot))
    resolutions.withdraw(resolution=dues)

    first, second = (
        str(resolutions.add_candidate(resolution=election, person=member[name].person).pk)
        for name in ("Hôpitaux 2", "Libéraux 2")
    )
    ballot = put_to_vote(election, secret=True)
    tallies = [Tally(5, 0, 0, {first: 3, second: 2}), Tally(5, 1, 0, {first: 3, second: 1})]
    counting.enter_count(ballot=ballot, tallies=tallies, user=staff)
    elections.proclaim(resolution=election)
    meeting = governance_factories.reload_meeting(governance_factories.end_meeting(meeting))

    lines = get_docx_lines(render_minutes_docx(meeting))
    assert lines == Path(__file__).with_name("weighted_assembly_minutes.txt").read_text().splitlines()
    assert_pdf_lines(render_minutes_pdf(meeting), lines)
