"""Tests of what Mon espace shows of a group to its lead, its members, its guests and outsiders."""

from datetime import timedelta

import pytest
from django.http import Http404

from association.groups.espace import my_tasks
from association.groups.espace.files import get_downloadable_documents, get_meetings_with_minutes
from association.groups.espace.group_home import get_held_meetings, get_members_by_role
from association.groups.espace.lead import GroupManagementView
from association.groups.espace.meetings import MeetingView
from association.groups.espace.pages import get_accessible_groups, get_accessible_meetings
from association.groups.espace.person_lookup import find_verified_person
from association.groups.espace_menu import get_action_tasks, get_invitation_tasks, has_groups
from association.groups.models import GroupMeeting
from association.groups.permissions import can_view_meeting_details
from association.groups.services.meeting_emails import MeetingAnswerLink
from association.people.models import PersonEmail
from association.people.services.own_profile import edit_own_profile
from cms.backoffice import roles
from tests import factories
from tests.association.groups.factories import Role, create_group, create_invitee, create_meeting, create_role
from tests.association.row_factories import (
    build_period,
    create_member,
    create_person_with_account,
    create_site,
    days_from_today,
    make_request_as,
    noon_in_days,
    set_up_view,
)

pytestmark = pytest.mark.django_db

RPPS = "10001234565"
OTHER_RPPS = "99700024450"


def open_meeting(row, person):
    return set_up_view(MeetingView, person, slug=row.group.slug, pk=row.pk)


def test_suspended_group_and_its_meetings_stay_accessible_but_not_a_closed_one():
    anne = create_person_with_account()
    suspended = create_group("Sein")
    closed = create_group("Poumon", until=days_from_today(0))
    suspended.periods.update(status="suspended")
    kept, _ = (
        create_meeting(create_role(row, anne).group, days_from_today(-5)) for row in (suspended, closed)
    )
    create_meeting(create_role(person=anne, role=Role.GUEST).group, days_from_today(-5))
    assert set(get_accessible_groups(anne.user)) == {suspended}
    assert set(get_accessible_meetings(anne.user)) == {kept}


def test_management_page_is_for_the_open_groups_that_the_user_leads():
    anne = create_person_with_account()
    led = create_role(person=anne, role=Role.LEAD).group
    create_role(person=anne)
    create_role(create_group(until=days_from_today(0)), anne, Role.LEAD)
    assert set(set_up_view(GroupManagementView, anne).groups()) == {led}


@pytest.mark.parametrize("state", ["draft", "cancelled"])
def test_meeting_that_was_never_convened_is_for_the_current_leads_only(state):
    thorax = create_group()
    draft = create_meeting(thorax, days_from_today(5), state)
    announced = create_meeting(thorax, days_from_today(5), state, convened_at=noon_in_days(-1))
    lead = create_role(thorax, create_person_with_account(), Role.LEAD).person
    former_lead = create_role(thorax, create_person_with_account()).person
    create_role(thorax, former_lead, Role.LEAD, end_on=days_from_today(0))
    assert open_meeting(draft, lead).meeting == draft
    assert open_meeting(announced, former_lead).meeting == announced
    with pytest.raises(Http404, match="^$"):
        open_meeting(draft, former_lead).get_context_data()


def test_guest_reads_the_meeting_without_its_documents():
    thorax = create_group()
    held = create_meeting(thorax, days_from_today(-5))
    document = held.documents.create(group=thorax, title="Note", file="groups/note.pdf")
    colleague = create_role(thorax, create_person_with_account()).person
    guest = create_role(thorax, create_person_with_account(), Role.GUEST).person
    invitation = create_invitee(held, guest, role=Role.GUEST)
    for person, expected in ((colleague, ([document], None)), (guest, ([], invitation))):
        context = open_meeting(held, person).get_context_data()
        assert (list(context["documents"]), context["invitee"]) == expected


def test_files_are_for_members_and_the_coordination_team_and_minutes_also_for_guests(
    create_staff_user, settings
):
    def get_files(user):
        request = make_request_as(user)
        return {*get_downloadable_documents(request), *get_meetings_with_minutes(request)}

    thorax = create_group()
    document = thorax.documents.create(title="Note", file="groups/note.pdf")
    thorax.documents.create(title="Retirée", file="groups/note.pdf", removed_at=noon_in_days(-1))
    minutes = create_meeting(thorax, days_from_today(-5), minutes_version=1)
    create_meeting(thorax, days_from_today(-4))
    coordinator = create_staff_user(roles.Role.MEMBERSHIP_ADMINISTRATOR)
    assert (
        get_files(create_role(thorax, create_person_with_account()).person.user)
        == get_files(coordinator)
        == {document, minutes}
    )
    assert get_files(create_invitee(minutes, create_person_with_account(), role=Role.GUEST).person.user) == {
        minutes
    }
    assert not get_files(create_role(person=create_person_with_account()).person.user)
    assert get_files(create_staff_user(roles.Role.GOVERNANCE_SECRETARY)) == {minutes}
    assert not get_files(create_staff_user(roles.Role.TRAINING_MANAGER))
    settings.SECOND_FACTOR_REQUIRED = True
    assert not get_files(coordinator)


def test_only_the_staff_who_run_groups_or_governance_read_meeting_details(create_staff_user):
    readers = {name for name in roles.Role if can_view_meeting_details(create_staff_user(name))}
    assert readers == {
        roles.Role.GOVERNANCE_SECRETARY,
        roles.Role.MEMBERSHIP_ADMINISTRATOR,
        roles.Role.NETWORK_ADMINISTRATOR,
    }


def test_group_page_lists_current_members_and_convened_or_held_meetings():
    thorax = create_group()
    lead = create_role(thorax, role=Role.LEAD)
    colleague = create_role(thorax)
    create_role(thorax, role=Role.GUEST)
    create_role(thorax, end_on=days_from_today(0))
    meetings = {state: create_meeting(thorax, days_from_today(5), state) for state in GroupMeeting.State}
    assert get_members_by_role(thorax) == [("Animation", [lead]), ("Membres", [colleague])]
    assert list(get_held_meetings(thorax)) == [meetings["held"]]
    ends_at = meetings["convened"].ends_at
    assert list(my_tasks.filter_upcoming_meetings(thorax.meetings, ends_at)) == [meetings["convened"]]
    assert not my_tasks.filter_upcoming_meetings(thorax.meetings, ends_at + timedelta(seconds=1))
    assert list(my_tasks.filter_upcoming_meetings(thorax.meetings)) == [meetings["convened"]]


def test_invitation_is_a_task_for_its_invitee_until_it_is_answered_or_the_meeting_starts():
    def invite(person, offset=5, state="convened", **fields):
        return create_invitee(
            create_meeting(thorax, days_from_today(offset), state), person, role=Role.GUEST, **fields
        )

    thorax = create_group()
    guest = create_person_with_account()
    unanswered = invite(guest)
    answered = invite(guest, 6, answer="no")
    invite(guest, -1)
    invite(guest, state="cancelled")
    invite(guest, invited=False)
    invite(create_person_with_account())
    assert list(my_tasks.get_upcoming_invitations(guest)) == [unanswered, answered]
    assert list(my_tasks.get_upcoming_invitations(guest, unanswered.meeting.starts_at)) == [answered]
    assert [task.due for task in get_invitation_tasks(make_request_as(guest.user))] == [days_from_today(5)]


def test_action_is_a_task_for_its_owner_while_it_is_open_and_the_owner_is_in_the_group():
    def assign(text, group, owner, **fields):
        group.actions.create(text=text, owner=owner, due_on=days_from_today(5), **fields)

    anne = create_person_with_account()
    thorax = create_role(person=anne).group
    assign("À faire", thorax, anne)
    assign("Faite", thorax, anne, done_on=days_from_today(0))
    assign("Abandonnée", thorax, anne, dropped_on=days_from_today(0))
    assign("D’un autre", thorax, factories.create_person())
    assign("D’un groupe quitté", create_role(person=anne, end_on=days_from_today(0)).group, anne)
    assert [task.title for task in get_action_tasks(make_request_as(anne.user))] == ["À faire"]


def test_menu_entry_is_for_members_and_invited_guests():
    thorax = create_group()
    colleague, former = (
        create_role(thorax, create_person_with_account(), end_on=days_from_today(end)).person
        for end in (1, 0)
    )
    guest = create_invitee(
        create_meeting(thorax, days_from_today(5), "convened"), create_person_with_account(), role=Role.GUEST
    ).person
    users = (colleague.user, guest.user, former.user, factories.UserFactory())
    assert [has_groups(make_request_as(user)) for user in users] == [True, True, False, False]


def test_lead_finds_only_verified_staff_of_a_member_by_an_exact_identifier_that_is_theirs_alone():
    def employ(name, organisation, create=factories.create_person, end=None, **fields):
        person = create(email=f"{name}@chu.invalid", **fields)
        return factories.create_affiliation(person, organisation, **build_period(end=end)).person

    hospital = create_member()
    paul = employ("paul", hospital, rpps=RPPS, last_name="Blanc")
    nurse = employ("site", create_site(hospital))
    PersonEmail.objects.create(person=paul, address="saisie@chu.invalid", source=PersonEmail.FROM_SPACE)
    employ("ailleurs", factories.OrganisationFactory())
    employ("parti", hospital, end=0)
    employ("inscrit", hospital, create_person_with_account, to_confirm="identity")
    for _ in range(2):
        employ("accueil", hospital)
    lea = employ("lea", hospital, create_person_with_account)
    edit_own_profile(person=lea, user=lea.user, rpps=OTHER_RPPS)
    for text, person in {
        " PAUL@chu.invalid ": paul,
        "1000 1234 565": paul,
        "site@chu.invalid": nurse,
    }.items():
        assert find_verified_person(text) == person, text
    assert find_verified_person("lea@chu.invalid") == lea
    for name in ("saisie", "ailleurs", "parti", "inscrit", "accueil", "inconnu"):
        assert find_verified_person(f"{name}@chu.invalid") is None, name
    for text in ("Blanc", "1", OTHER_RPPS):
        assert find_verified_person(text) is None, text


def test_invitation_link_gives_the_published_minutes_to_members_only(client):
    thorax = create_group()
    held = create_meeting(thorax, days_from_today(0), minutes_version=1)
    for kind in (Role.MEMBER, Role.GUEST):
        invitation = create_invitee(
            held, create_role(thorax, create_person_with_account(), kind).person, role=kind
        )
        page = client.get(MeetingAnswerLink(invitation).path).text
        assert ("Lire le compte rendu" in page) is (kind == Role.MEMBER)
