"""Helpers that set up meetings and cast votes in tests."""

from association.governance.meetings.services import officers, opening_and_closing
from association.governance.models import ItemKind
from association.governance.votes.rules.tallies import AGAINST, FOR, Tally
from association.governance.votes.services import ballots, counting, resolutions, voting
from tests.association.governance.factories import (
    create_assembly,
    get_participant,
    mark_present,
    reload_meeting,
    start_meeting,
)


def create_open_assembly(
    *, colleges=("Hôpitaux", "Libéraux"), per_college=4, present=None, kind=ItemKind.DECISION, **fields
):
    """Create an assembly in session on its first item of a kind. By default every member is present."""
    meeting = create_assembly(colleges=colleges, per_college=per_college, **fields)
    names = [f"{name} {number}" for name in colleges for number in range(1, per_college + 1)]
    mark_present(meeting, *(names if present is None else present))
    meeting = start_meeting(meeting)
    opening_and_closing.start_agenda_item(item=meeting.items.filter(kind=kind).first())
    return reload_meeting(meeting)


def meeting():
    """An assembly of eight in session. The files that pass it to shared_fixture() share it."""
    return create_open_assembly()


def create_resolution(meeting, text="Le budget est adopté."):
    return resolutions.prepare_resolution(item=meeting.current_item, text=text)


def cast_member_vote(ballot, meeting, name, *choice, for_=None):
    """Cast a member's vote. `for_` names the members it votes for, by default itself."""
    caster = get_participant(meeting, name)
    electors = ballot.electors.filter(caster=caster)
    if for_ is None:
        electors = electors.filter(participant=caster)
    else:
        electors = electors.filter(participant__organisation__display_name__in=for_)
    return voting.cast_phone_vote(
        ballot=ballot, casters=[caster], electors=list(electors.values_list("pk", flat=True)), choice=choice
    )


def appoint_teller(meeting, *names):
    """Make the representatives of some members, who are present, the tellers, and return their roles."""
    members = [get_participant(meeting, name) for name in names]
    for member in members:
        member.presences.update(person=member.person)
    officers.appoint_assessors(meeting=meeting, assessors=[member.presences.get() for member in members])
    return officers.get_current_assessors(meeting)


def build_hand_count(for_=0, against=0, abstained=0):
    """Build the show-of-hands count of one ballot box."""
    return Tally(for_ + against + abstained, abstained, 0, {FOR: for_, AGAINST: against})


def hold_show_of_hands(meeting, raised, text="Le budget est adopté."):
    """Put a resolution to a show of hands, count it and return the Ballot."""
    ballot = ballots.open_ballot(resolution=create_resolution(meeting, text))
    return counting.enter_count(ballot=ballot, tallies=[raised], user=None)
