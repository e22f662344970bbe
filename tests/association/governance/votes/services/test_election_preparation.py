"""Preparing the whole election of an agenda item at once."""

import pytest

from association.governance.models import Body, Seat
from association.governance.votes.election_plan import ElectionPlan, Nominee
from association.governance.votes.services.election_preparation import (
    Newcomer,
    PostChanges,
    add_election_item,
    prepare_usual_election,
    save_election,
    write_election_title,
)
from association.people.models import Person
from cms.core.dated import today
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import (
    announce_election,
    create_election,
    create_offices,
    create_seat,
    create_seats,
    get_body,
    get_college,
    read_refusal,
    reload,
    stand,
    update,
)
from tests.effects import record_effects


def nominate(*members):
    return [Nominee(member.person, member.organisation) for member in members]


def save(meeting, *changes, body="board", **options):
    """Apply changes to the first posts of the current item, in the order of the screen."""
    item = announce_election(meeting)
    plan = ElectionPlan(reload(item), get_body(body))
    by_key = {post.key: change for post, change in zip(plan.posts, changes, strict=False)}
    return save_election(item=plan.item, body=plan.body, changes=by_key, **options)


def get_names(election):
    return [row.person.last_name for row in election.candidates.filter(withdrawn=False)]


def summarise(elections):
    return [(list(election.seats.all()), election.college) for election in elections]


def test_title_of_an_election_names_the_kind_of_body_or_else_the_committee():
    assert write_election_title(Body(kind="executive", name="Le Bureau")) == "Élection du bureau"
    assert write_election_title(Body(kind="committee", name="Éthique")).endswith(": Éthique")


def test_election_is_announced_once_for_each_body_before_the_other_business(meeting, members):
    update(meeting, state="draft")
    meeting.items.create(title="Questions diverses", kind="other", order=2)
    with record_effects() as effects:
        for kind in ("board", "executive", "board"):
            add_election_item(meeting=meeting, body=get_body(kind))
    assert [item.title for item in meeting.items.all()] == [
        "Budget",
        "Élection du conseil d’administration",
        "Élection du bureau",
        "Questions diverses",
    ]
    assert (effects.actions, effects.emails) == (["governance.change_agenda"] * 2, [])


def test_seats_that_are_due_are_prepared_once_by_college_without_candidates(meeting, members):
    hospitals, practices = get_college(), get_college("Libéraux")
    due, not_due = create_seats(2, hospitals)
    scenes.hold(due, members[0].person, renewal_year=today().year)
    scenes.hold(not_due, members[1].person, renewal_year=today().year + 1)
    vacant = create_seats(2, practices)
    item = announce_election(meeting)
    with record_effects() as effects:
        elections = prepare_usual_election(item=item)
        assert prepare_usual_election(item=item) == elections
    assert summarise(elections) == [([due], hospitals), (vacant, practices)]
    assert [get_names(election) for election in elections] == [[], []]
    assert (effects.actions, effects.emails) == (["governance.prepare_election"] * 4, [])


def test_body_without_seats_gets_the_usual_offices_only_if_it_is_the_executive_board(meeting, members):
    item = announce_election(meeting)
    assert prepare_usual_election(item=item) == []
    [election] = prepare_usual_election(item=update(item, title="Élection du bureau"))
    assert list(election.seats.values_list("office", "label")) == Seat.Office.choices


def test_nothing_is_prepared_if_the_network_has_no_body_to_elect(meeting, members):
    Body.objects.exclude(kind="assembly").update(in_use=False)
    assert prepare_usual_election(item=announce_election(meeting)) == []


@pytest.mark.parametrize("in_days", [-3, 3])
def test_new_seats_exist_from_today_or_from_a_past_meeting(meeting, members, in_days):
    other = scenes.create_meeting(meeting.body, "draft", in_days)
    with record_effects() as effects:
        [election] = save(other, PostChanges(new_seat_count=2, added=nominate(members[0])), PostChanges())
    rows = election.seats.values_list("label", "college", "start_on")
    start_on = min(today(), other.day)
    assert list(rows) == [(f"Siège {number}", get_college().pk, start_on) for number in (1, 2)]
    assert get_names(election) == ["Adam"]
    assert (effects.actions[0], effects.emails) == ("governance.create_seats", [])


def test_several_new_seats_of_an_office_are_numbered(meeting, members):
    [election] = save(meeting, PostChanges(), PostChanges(new_seat_count=2), body="executive")
    assert [seat.label for seat in election.seats.all()] == ["Vice-présidence 1", "Vice-présidence 2"]


def test_saving_keeps_those_not_named_and_tells_only_who_no_longer_stands(meeting, members):
    adam, blanc, castan, dumas, *_ = members
    seats = create_seats(2, get_college())
    election = create_election(meeting, seats)
    for member in (adam, blanc, castan):
        stand(election, member)
    change = PostChanges(seats, 1, added=nominate(dumas, adam), withdrawn=[blanc.person_id])
    with record_effects() as effects:
        assert save(meeting, change) == [election]
    assert get_names(election) == ["Castan", "Dumas", "Adam"]
    assert list(Seat.objects.all()) == seats
    assert "governance.prepare_election" not in effects.actions
    assert effects.emails == [("governance.candidate_withdrawn", "blanc@membres.invalid")]


def test_newcomer_is_put_on_file_once(meeting, members):
    seats = create_seats(1, get_college())
    for last_name in ("Roux", "Roux", "Adam"):
        newcomer = Newcomer("Alix", last_name, organisation=members[1].organisation)
        added = nominate(members[0]) if last_name == "Adam" else []
        [election] = save(meeting, PostChanges(seats, added=added, newcomer=newcomer))
    assert get_names(election) == ["Roux", "Adam"]
    assert Person.objects.get(last_name="Roux").affiliations.get().organisation == members[1].organisation


def test_refused_candidacy_names_its_post_and_saves_nothing(meeting, members):
    change = PostChanges(create_seats(1, get_college()), added=nominate(members[4]))
    assert read_refusal(save, meeting, change).startswith("Collège « Hôpitaux » : Ce siège est réservé")
    assert not meeting.current_item.resolutions.exists()


def test_election_follows_its_seats_and_is_withdrawn_with_the_last(meeting, members):
    seats = create_seats(2, get_college())
    election = create_election(meeting, seats[:1], college=get_college())
    assert summarise(save(meeting, PostChanges(seats))) == [(seats, get_college())]
    assert summarise(save(meeting, voters="body")) == [(seats, None)]
    assert save(meeting, PostChanges(added=nominate(members[0]))) == []
    assert (reload(election).state, get_names(election)) == ("withdrawn", [])


def test_seats_and_candidacies_that_were_voted_on_stay_as_they_are(meeting, members):
    seats = create_seats(1, get_college())
    election = create_election(meeting, seats)
    stand(election, members[0])
    scenes.add_past_ballot(election)
    with record_effects() as effects:
        assert summarise(save(meeting, PostChanges(added=nominate(*members[:2])))) == [(seats, None)]
    assert get_names(election) == ["Adam", "Blanc"]
    assert effects.actions == ["governance.stand"] * 2


@pytest.mark.parametrize(
    ("rules", "voters", "sizes", "by_college"),
    [
        ({}, "", [3], False),
        ({}, "college", [2, 1], True),
        ({"college_elects_officers": True}, "", [2, 1], True),
        ({"election_method": "average"}, "", [1, 1, 1], False),
    ],
)
def test_officers_share_an_election_unless_their_voters_or_the_method_differ(
    meeting, members, rules, voters, sizes, by_college
):
    scenes.set_rules(**rules)
    seats = create_offices("secretary", "treasurer", "president")
    for seat in seats[:2]:
        update(seat, college=get_college())
    item = announce_election(meeting)
    plan = ElectionPlan(reload(item), get_body("executive"))
    changes = {post.key: PostChanges(post.selected) for post in plan.posts}
    elections = save_election(item=plan.item, body=plan.body, changes=changes, voters=voters)
    assert sorted((election.seats.count() for election in elections), reverse=True) == sizes
    assert any(election.college for election in elections) == by_college


def test_office_joins_the_election_of_the_other_offices(meeting, members):
    offices = create_offices("secretary", "treasurer")
    election = create_election(meeting, offices[:1])
    changes = [PostChanges([seat]) for seat in offices]
    assert save(meeting, *changes, body="executive") == [election]
    assert list(election.seats.all()) == offices


def test_ordinary_seat_and_office_of_one_election_stay_together(meeting, members):
    seats = [create_seat("Siège 1"), create_seat("Finances", office="treasurer")]
    election = create_election(meeting, seats)
    assert save(meeting, PostChanges(), PostChanges(seats[1:])) == [election]
    assert list(election.seats.all()) == seats[1:]
