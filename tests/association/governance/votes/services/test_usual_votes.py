"""A new general assembly comes with its usual texts and the elections that are due."""

from datetime import timedelta

from association.governance.models import Body, Resolution, UsualItem
from association.governance.votes.services import usual_votes
from association.membership.dues.models import DuesRate
from cms.core.dated import today
from tests.association.governance.factories import create_college
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import (
    create_meeting,
    create_seats,
    get_body,
    get_college,
    hold,
)
from tests.association.row_factories import days_from_today, noon_in_days
from tests.effects import record_effects


def plan(kind="assembly", in_days=30):
    starts_at = noon_in_days(in_days)
    return usual_votes.plan_meeting_with_votes(
        body=get_body(kind),
        title="AG",
        place="Salle",
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=2),
    )


def keep_usual_items(*titles):
    UsualItem.objects.exclude(title__in=titles).delete()


def summarise(meeting):
    return {item.title: item.resolutions.count() for item in meeting.items.all()}


def test_assembly_gets_the_texts_of_its_decisions_and_the_election_of_the_seats_due(members):
    keep_usual_items("Rapport moral", "Ratification des cooptations", "Questions diverses")
    UsualItem.objects.create(body=get_body("assembly"), title="Point sur le budget", order=1)
    Body.objects.create(name="Ancien conseil", short_name="A", slug="a", kind="board", in_use=False)
    seats = create_seats(2, get_college())
    with record_effects() as effects:
        meeting = plan()
    assert summarise(meeting) == {
        "Point sur le budget": 0,
        "Rapport moral": 1,
        "Élection du conseil d’administration": 1,
        "Questions diverses": 0,
    }
    assert list(Resolution.objects.get(kind="election").seats.all()) == seats
    assert Resolution.objects.get(kind="text").text.startswith("L’assemblée générale approuve")
    assert (effects.actions[0], effects.emails) == ("governance.plan_meeting", [])


def test_co_options_are_ratified_and_a_board_that_is_not_due_is_not_elected(members):
    keep_usual_items("Ratification des cooptations")
    hold(create_seats(1)[0], members[1].person, origin="co_option")
    assert summarise(plan()) == {"Ratification des cooptations": 1}
    assert "Alix Blanc" in Resolution.objects.get().text


def test_first_election_of_the_board_is_announced_only_for_an_assembly_to_come(members):
    keep_usual_items()
    assert summarise(plan()) == {"Élection du conseil d’administration": 0}
    assert summarise(plan(in_days=-2)) == {}
    assert summarise(plan("board")) == {}


def test_dues_are_the_latest_rates_of_the_colleges_in_use(members):
    year = today().year
    assert usual_votes.describe_dues(year) == ""
    for rate_year, amount in ((year - 2, 100), (year - 1, 200), (year + 1, 300)):
        DuesRate.objects.create(college=get_college(), year=rate_year, amount=amount)
    DuesRate.objects.create(college=create_college("Ancien", in_use=False), year=year, amount=400)
    assert usual_votes.describe_dues(year).split() == ["Hôpitaux,", "200,00", "€"]
    facts = usual_votes.get_model_facts(create_meeting(get_body()))
    assert (facts["body"], facts["dues"].split()[1]) == ("Le conseil d’administration", "300,00")


def test_co_opted_are_those_who_joined_since_the_body_last_met_with_a_quorum(meeting, members):
    create_meeting(meeting.body, "closed", in_days=-100)
    create_meeting(meeting.body, "closed", in_days=-10, without_quorum=True)
    create_meeting(meeting.body, "cancelled", in_days=-10)
    create_meeting(meeting.body, "closed", in_days=10)
    create_meeting(get_body(), "closed", in_days=-10)
    terms = [(-100, "co_option"), (-101, "co_option"), (-50, "election")]
    for seat, member, (start, origin) in zip(create_seats(3), members, terms, strict=False):
        hold(seat, member.person, start_on=days_from_today(start), origin=origin)
    assert usual_votes.get_co_opted_names(scenes.reload(meeting)) == ["Alix Adam"]
