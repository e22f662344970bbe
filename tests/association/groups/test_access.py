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
from tests.association.groups.making import Role, group, invitee, meeting, role
from tests.association.scoping import account, day, member, noon, open_view, period, request_by, site_of

pytestmark = pytest.mark.django_db

RPPS = "10001234565"
OTHER_RPPS = "99700024450"


def open_meeting(row, person):
    return open_view(MeetingView, person, slug=row.group.slug, pk=row.pk)


def test_suspended_group_and_its_meetings_stay_accessible_but_not_a_closed_one():
    anne = account()
    suspended = group("Sein")
    closed = group("Poumon", until=day(0))
    suspended.periods.update(status="suspended")
    kept, _ = (meeting(role(row, anne).group, day(-5)) for row in (suspended, closed))
    meeting(role(person=anne, role=Role.GUEST).group, day(-5))
    assert set(get_accessible_groups(anne.user)) == {suspended}
    assert set(get_accessible_meetings(anne.user)) == {kept}


def test_management_page_is_for_the_open_groups_that_the_user_leads():
    anne = account()
    led = role(person=anne, role=Role.LEAD).group
    role(person=anne)
    role(group(until=day(0)), anne, Role.LEAD)
    assert set(open_view(GroupManagementView, anne).groups()) == {led}


@pytest.mark.parametrize("state", ["draft", "cancelled"])
def test_meeting_that_was_never_convened_is_for_the_current_leads_only(state):
    thorax = group()
    draft = meeting(thorax, day(5), state)
    announced = meeting(thorax, day(5), state, convened_at=noon(-1))
    lead = role(thorax, account(), Role.LEAD).person
    former_lead = role(thorax, account()).person
    role(thorax, former_lead, Role.LEAD, end_on=day(0))
    assert open_meeting(draft, lead).meeting == draft
    assert open_meeting(announced, former_lead).meeting == announced
    with pytest.raises(Http404, match="^$"):
        open_meeting(draft, former_lead).get_context_data()


def test_guest_reads_the_meeting_without_its_documents():
    thorax = group()
    held = meeting(thorax, day(-5))
    document = held.documents.create(group=thorax, title="Note", file="groups/note.pdf")
    colleague = role(thorax, account()).person
    guest = role(thorax, account(), Role.GUEST).person
    invitation = invitee(held, guest, role=Role.GUEST)
    for person, expected in ((colleague, ([document], None)), (guest, ([], invitation))):
        context = open_meeting(held, person).get_context_data()
        assert (list(context["documents"]), context["invitee"]) == expected


def test_files_are_for_members_and_the_coordination_team_and_minutes_also_for_guests(staff, settings):
    def get_files(user):
        request = request_by(user)
        return {*get_downloadable_documents(request), *get_meetings_with_minutes(request)}

    thorax = group()
    document = thorax.documents.create(title="Note", file="groups/note.pdf")
    thorax.documents.create(title="Retirée", file="groups/note.pdf", removed_at=noon(-1))
    minutes = meeting(thorax, day(-5), minutes="groups/minutes.pdf")
    meeting(thorax, day(-4))
    coordinator = staff(roles.Role.MEMBERSHIP_ADMINISTRATOR)
    assert get_files(role(thorax, account()).person.user) == get_files(coordinator) == {document, minutes}
    assert get_files(invitee(minutes, account(), role=Role.GUEST).person.user) == {minutes}
    assert not get_files(role(person=account()).person.user)
    assert get_files(staff(roles.Role.GOVERNANCE_SECRETARY)) == {minutes}
    assert not get_files(staff(roles.Role.TRAINING_MANAGER))
    settings.SECOND_FACTOR_REQUIRED = True
    assert not get_files(coordinator)


def test_only_the_staff_who_run_groups_or_governance_read_meeting_details(staff):
    readers = {name for name in roles.Role if can_view_meeting_details(staff(name))}
    assert readers == {
        roles.Role.GOVERNANCE_SECRETARY,
        roles.Role.MEMBERSHIP_ADMINISTRATOR,
        roles.Role.NETWORK_ADMINISTRATOR,
    }


def test_group_page_lists_current_members_and_convened_or_held_meetings():
    thorax = group()
    lead = role(thorax, role=Role.LEAD)
    colleague = role(thorax)
    role(thorax, role=Role.GUEST)
    role(thorax, end_on=day(0))
    meetings = {state: meeting(thorax, day(5), state) for state in GroupMeeting.State}
    assert get_members_by_role(thorax) == [("Animation", [lead]), ("Membres", [colleague])]
    assert list(get_held_meetings(thorax)) == [meetings["held"]]
    ends_at = meetings["convened"].ends_at
    assert list(my_tasks.filter_upcoming_meetings(thorax.meetings, ends_at)) == [meetings["convened"]]
    assert not my_tasks.filter_upcoming_meetings(thorax.meetings, ends_at + timedelta(seconds=1))
    assert list(my_tasks.filter_upcoming_meetings(thorax.meetings)) == [meetings["convened"]]


def test_invitation_is_a_task_for_its_invitee_until_it_is_answered_or_the_meeting_starts():
    def invite(person, offset=5, state="convened", **fields):
        return invitee(meeting(thorax, day(offset), state), person, role=Role.GUEST, **fields)

    thorax = group()
    guest = account()
    unanswered = invite(guest)
    answered = invite(guest, 6, answer="no")
    invite(guest, -1)
    invite(guest, state="cancelled")
    invite(guest, invited=False)
    invite(account())
    assert list(my_tasks.get_upcoming_invitations(guest)) == [unanswered, answered]
    assert list(my_tasks.get_upcoming_invitations(guest, unanswered.meeting.starts_at)) == [answered]
    assert [task.due for task in get_invitation_tasks(request_by(guest.user))] == [day(5)]


def test_action_is_a_task_for_its_owner_while_it_is_open_and_the_owner_is_in_the_group():
    def assign(text, group, owner, **fields):
        group.actions.create(text=text, owner=owner, due_on=day(5), **fields)

    anne = account()
    thorax = role(person=anne).group
    assign("À faire", thorax, anne)
    assign("Faite", thorax, anne, done_on=day(0))
    assign("Abandonnée", thorax, anne, dropped_on=day(0))
    assign("D’un autre", thorax, factories.person())
    assign("D’un groupe quitté", role(person=anne, end_on=day(0)).group, anne)
    assert [task.title for task in get_action_tasks(request_by(anne.user))] == ["À faire"]


def test_menu_entry_is_for_members_and_invited_guests():
    thorax = group()
    colleague, former = (role(thorax, account(), end_on=day(end)).person for end in (1, 0))
    guest = invitee(meeting(thorax, day(5), "convened"), account(), role=Role.GUEST).person
    users = (colleague.user, guest.user, former.user, factories.UserFactory())
    assert [has_groups(request_by(user)) for user in users] == [True, True, False, False]


def test_lead_finds_only_verified_staff_of_a_member_by_an_exact_identifier_that_is_theirs_alone():
    def employ(name, organisation, create=factories.person, end=None, **fields):
        person = create(email=f"{name}@chu.invalid", **fields)
        return factories.affiliation(person, organisation, **period(end=end)).person

    hospital = member()
    paul = employ("paul", hospital, rpps=RPPS, last_name="Blanc")
    nurse = employ("site", site_of(hospital))
    PersonEmail.objects.create(person=paul, address="saisie@chu.invalid", source=PersonEmail.FROM_SPACE)
    employ("ailleurs", factories.OrganisationFactory())
    employ("parti", hospital, end=0)
    employ("inscrit", hospital, account, to_confirm="identity")
    for _ in range(2):
        employ("accueil", hospital)
    lea = employ("lea", hospital, account)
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
    thorax = group()
    held = meeting(thorax, day(0), minutes="groups/minutes.pdf")
    for kind in (Role.MEMBER, Role.GUEST):
        invitation = invitee(held, role(thorax, account(), kind).person, role=kind)
        page = client.get(MeetingAnswerLink(invitation).path).text
        assert ("Lire le compte rendu" in page) is (kind == Role.MEMBER)
