"""Tests of what a record tells of roles in groups, meetings attended and actions owed."""

from datetime import date, timedelta

import pytest
from django.utils.html import strip_tags

from association.involvements.registry import Line
from association.involvements.story import Story
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests import factories
from tests.association.governance.test_involvements import get_line
from tests.association.groups.factories import create_group, create_invitee, create_meeting, create_role
from tests.association.people.test_involvements import get_held, get_told
from tests.association.row_factories import create_site
from tests.records import read_thread

DAY = timedelta(days=1)


@pytest.fixture
def administrator(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


@pytest.fixture
def trainer(create_staff_user):
    return create_staff_user(Role.TRAINING_MANAGER)


def test_hospital_sums_up_its_roles_by_group_with_those_it_leads_first(administrator):
    hospital = factories.OrganisationFactory()
    site = create_site(hospital, display_name="Purpan")
    breast = create_group("Sein")
    thorax = create_group("Thorax")
    lead = create_role(thorax, role="lead", organisation=hospital).person
    create_role(thorax, lead, role="expert", organisation=hospital)
    create_role(breast, organisation=hospital)
    create_role(breast, factories.create_affiliation(organisation=site).person)
    employee = factories.create_affiliation(organisation=hospital).person
    create_role(breast, employee, organisation=factories.OrganisationFactory())
    create_role(create_group("Peau"), organisation=hospital, start_on=today() + DAY)

    assert get_line(hospital, administrator, Line.GROUPS) == ["Thorax (animation)", "Sein (2 personnes)"]
    held = [strip_tags(sentence.text) for sentence in get_held(hospital, administrator, "group")]
    assert len(held) == 5
    assert len([text for text in held if text.endswith(" – Purpan")]) == 1


@pytest.mark.both_databases
def test_role_stays_with_the_employer_of_its_time(administrator):
    moved_on = date(2024, 1, 1)
    former = factories.create_affiliation(end_on=moved_on)
    person = former.person
    present = factories.create_affiliation(person, start_on=moved_on, main=True)
    ended = create_role(create_group("Sein"), person, end_on=moved_on)
    lasting = create_role(create_group("Thorax"), person)

    def get_events(organisation):
        events = Story(organisation, administrator).get_events()
        return {(event.key, event.is_start) for event in events if event.code == "group"}

    assert get_events(former.organisation) == {(ended.pk, True), (ended.pk, False), (lasting.pk, True)}
    assert get_line(former.organisation, administrator, Line.GROUPS) == []
    assert get_events(present.organisation) == set()
    assert get_line(present.organisation, administrator, Line.GROUPS) == ["Thorax"]


def test_only_those_who_manage_groups_are_offered_actions(administrator, trainer):
    person = create_role().person
    for user, labels in ((administrator, ["Terminer", "Ajouter à un groupe"]), (trainer, [])):
        [holding] = [row for row in Story(person, user).get_holdings() if row.involvement.code == "group"]
        assert [action.label for action in [*holding.sentences[0].actions, *holding.actions]] == labels


def test_only_meetings_attended_are_told_and_not_to_every_reader_of_groups(administrator, trainer):
    group = create_group()
    person = factories.create_person()
    hospital = factories.OrganisationFactory()
    for state, presence in (("held", "remote"), ("held", "excused"), ("cancelled", "on_site")):
        create_invitee(create_meeting(group, today() - DAY, state), person, presence, organisation=hospital)
    [told] = get_told(person, administrator, "group_meeting")
    assert strip_tags(told.status) == "À distance"
    assert len(get_told(hospital, administrator, "group_meeting")) == 1
    for record in (person, hospital):
        assert not get_told(record, trainer, "group_meeting")


def test_hospital_tells_a_meeting_once_with_those_who_came_from_it_and_its_sites(administrator):
    hospital = factories.OrganisationFactory()
    site = factories.OrganisationFactory(kind="site", parent=hospital, display_name="Purpan")
    meeting = create_meeting(create_group(), today() - DAY, "held")
    for name, presence, organisation in (
        ("Cros", "on_site", factories.OrganisationFactory()),
        ("Dax", "excused", hospital),
        ("Bru", "remote", site),
        ("Amat", "on_site", hospital),
    ):
        person = factories.create_person(first_name="Léa", last_name=name)
        create_invitee(meeting, person, presence, organisation=organisation)
    [told] = read_thread(hospital, administrator, "group_meeting")
    assert ": 2 participants | " in told
    assert told.endswith("Léa Amat, Léa Bru (Purpan)")


def test_open_actions_are_to_follow_the_overdue_first(administrator, trainer):
    owner = factories.create_person()
    actions = create_group().actions
    actions.create(owner=owner, text="Relire")
    actions.create(owner=owner, text="Écrire", due_on=today() - DAY)
    actions.create(owner=owner, text="Faite", done_on=today())
    actions.create(owner=owner, text="Abandonnée", dropped_on=today())
    assert get_line(owner, administrator, Line.OPEN) == ["En retard : Écrire", "À faire : Relire"]
    assert len(get_told(owner, administrator, "group_action")) == 4
    assert not get_told(owner, trainer, "group_action")
