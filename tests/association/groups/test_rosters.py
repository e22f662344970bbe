"""Tests of the services that add people to a group, remove and move them, and of their list actions."""

from datetime import date

import pytest

from association.groups.models import GroupRole
from association.groups.services import rosters
from association.groups.services.roles import roles
from association.people.models import Person
from association.questions.question import Condition, Group, dump_question
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.helpers import create_planned_meeting, in_days
from tests.cms.backoffice.list_actions.helpers import build_action, get_targets, read_lines, run_action
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

BEGUN = date(2022, 1, 3)
ADDRESS = "anne@chu.invalid"


@shared_fixture
def anne():
    return factories.create_person(first_name="Anne", last_name="Zed", email=ADDRESS)


@shared_fixture
def breast():
    return factories.create_working_group(name="Sein")


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


def read_roles(group):
    return sorted(group.roles.values_list("role", "start_on", "end_on"))


def test_added_person_is_notified_and_invited(thorax, anne):
    factories.create_group_role(thorax)
    create_planned_meeting(thorax)
    with record_effects() as effects:
        rosters.add_to_group(person=anne, group=thorax, role="expert", on=today(), user=None)
    assert list(anne.group_roles.values_list("role", "start_on")) == [("expert", today())]
    assert effects.actions == ["groups.add_role", "groups.invite"]
    assert effects.emails == [("groups.added", ADDRESS), ("groups.convocation", ADDRESS)]


def test_removal_ends_every_role_and_withdraws_invitations(thorax, anne):
    factories.create_group_role(thorax, anne)
    factories.create_group_role(thorax, anne, "lead", start_on=in_days(30))
    create_planned_meeting(thorax)
    with record_effects() as effects:
        rosters.remove_from_group(person=anne, group=thorax, on=today(), user=None)
    assert read_roles(thorax) == [("member", BEGUN, today())]
    assert effects.actions == ["groups.end_role", "groups.withdraw_invitation", "groups.end_role"]
    assert effects.emails == [("groups.invitation_withdrawn", ADDRESS)]


def test_move_keeps_the_role_the_organisation_and_the_end(thorax, breast, anne):
    clinic = factories.OrganisationFactory()
    factories.create_group_role(thorax, anne, "expert", organisation=clinic, end_on=in_days(90))
    with record_effects() as effects:
        rosters.move_to_group(person=anne, source=thorax, destination=breast, on=in_days(5), user=None)
    assert read_roles(thorax) == [("expert", BEGUN, in_days(5))]
    assert read_roles(breast) == [("expert", in_days(5), in_days(90))]
    assert breast.roles.get().organisation == clinic
    assert (effects.actions, effects.emails) == (
        ["groups.end_role", "groups.add_role"],
        [("groups.added", ADDRESS)],
    )


@pytest.mark.parametrize(
    ("held", "moved"),
    [(["lead"], ["member"]), (["lead", "member"], ["member"]), (["lead", "expert"], ["expert"])],
)
def test_moved_lead_does_not_lead_the_new_group(thorax, breast, anne, held, moved):
    for role in held:
        factories.create_group_role(thorax, anne, role)
    rosters.move_to_group(person=anne, source=thorax, destination=breast, on=today(), user=None)
    assert [row.role for row in breast.roles.all()] == moved


def test_refused_arrival_undoes_the_departure(thorax, breast, anne, monkeypatch):
    def refuse(**values):
        raise BusinessRuleError("Non.")

    factories.create_group_role(thorax, anne)
    monkeypatch.setattr(roles, "designate", refuse)
    with pytest.raises(BusinessRuleError, match="Non"):
        rosters.move_to_group(person=anne, source=thorax, destination=breast, on=today(), user=None)
    assert read_roles(thorax) == [("member", BEGUN, None)]


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"departed_on": BEGUN, "departure_reason": Person.DepartureReason.DIED}, "ne participe plus"),
        ({"source": Person.ERASED}, "effacée"),
        ({"source": Person.NAMED_BY_LEAD, "to_confirm": Person.ToConfirm.IDENTITY}, "confirmer son identité"),
    ],
)
def test_person_who_cannot_join_is_refused(thorax, fields, reason):
    with pytest.raises(BusinessRuleError, match=reason):
        rosters.add_to_group(
            person=factories.create_person(**fields), group=thorax, role="member", on=today(), user=None
        )


@pytest.mark.parametrize("list_name", ["person", "grouprole"])
def test_list_moves_those_who_can_be_and_says_why_not_the_others(user, thorax, breast, anne, list_name):
    both = factories.create_person(first_name="Bea", last_name="Zed")
    neither = factories.create_person(first_name="Cyd", last_name="Zed")
    for group, person in [(thorax, anne), (thorax, both), (breast, both)]:
        factories.create_group_role(group, person)
    factories.create_group_role(thorax, neither, end_on=today())
    data = {"source": thorax.pk, "destination": breast.pk, "on": today()}
    lines = read_lines(run_action(user, list_name, "changer-de-groupe", data, {"q": ["Zed"]}))
    assert "déjà partie du groupe « Sein »" in lines["Bea Zed"] and "Ne fait pas partie" in lines["Cyd Zed"]
    assert [row.person for row in thorax.roles.active()] == [both]
    assert {row.person for row in breast.roles.active()} == {anne, both}


def test_removal_on_the_same_day_leaves_no_trace_of_an_addition(user, thorax, anne):
    listed = {"q": ["Zed"]}
    run_action(
        user,
        "person",
        "ajouter-au-groupe",
        {"destination": thorax.pk, "role": "guest", "on": today()},
        listed,
    )
    assert read_roles(thorax) == [("guest", today(), None)]
    run_action(user, "person", "retirer-du-groupe", {"source": thorax.pk, "on": today()}, listed)
    assert not GroupRole.objects.exists()


def test_form_opens_on_the_group_that_the_list_asks_for(user, thorax):
    question = dump_question(Group([Condition("group", {"group": [str(thorax.pk)]})]))
    data = {"source": thorax.pk, "on": today()}
    action = build_action(user, "person", "retirer-du-groupe", data, {"question": [question]})
    assert action.get_form().initial["source"] == str(thorax.pk)


@pytest.mark.parametrize("slug", ["ajouter-au-groupe", "retirer-du-groupe", "changer-de-groupe"])
def test_preview_makes_no_query_for_a_row(user, thorax, breast, slug, django_assert_max_num_queries):
    for _ in range(6):
        factories.create_group_role(thorax, organisation=factories.OrganisationFactory())
    data = {"source": thorax.pk, "destination": breast.pk, "role": "member", "on": today()}
    action = build_action(user, "person", slug, data)
    with django_assert_max_num_queries(5):
        assert len([str(target.record) for target in get_targets(action) if not target.refusal]) >= 6
