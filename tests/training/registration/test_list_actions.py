"""« Inviter à un événement », from the lists and from the page of a session."""

import pytest
from django.http import QueryDict

from association.organisations.models import Organisation
from association.organisations.services.contacts import add_contact
from association.people.models import Person
from cms.backoffice.list_actions import runs
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from cms.backoffice.saved_lists.opening import open_list
from tests.cms.backoffice.list_actions.helpers import read_lines, run_action, run_queued_tasks
from tests.effects import record_effects
from tests.factories import OrganisationFactory, create_representative
from tests.training.factories import create_funder, create_session
from tests.training.rows import create_nurse, create_seat, refused, update
from training.registration.backoffice.invitations_part import build_invitees_url
from training.registration.list_actions import Invite


@pytest.fixture
def manager(create_staff_user):
    return create_staff_user(Role.TRAINING_MANAGER)


@pytest.fixture
def session(site, course):
    return create_session(course)


def open_action(list_name, user, query=""):
    parameters = dict(QueryDict(query).lists())
    return Invite(open_list(SavedList(list_name=list_name, parameters=parameters), user))


def test_organisation_is_invited_through_its_representative_with_its_correspondent(session, manager):
    invited, registered = OrganisationFactory.create_batch(2)
    create_representative(create_nurse("Aubry"), invited)
    add_contact(organisation=invited, role="correspondent", email="secretariat@chu.invalid")
    create_representative(create_seat(session, "Blanc").person, registered)
    action = open_action("organisation", manager)
    form = action.get_form(data=QueryDict(f"session={session.pk}&roles=holder"))
    assert form.is_valid()
    action.data = form.cleaned_data
    first, second = action.get_targets(Organisation.objects.filter(pk__in=[invited.pk, registered.pk]))
    assert (first.refusal, "déjà une inscription" in second.refusal, action.email_count) == ("", True, 2)
    with record_effects() as effects:
        action.perform(invited.pk)
    assert [address for _, address in effects.emails] == ["aubry@chu.invalid", "secretariat@chu.invalid"]
    with refused("aujourd’hui"):
        action.perform(invited.pk)


def test_worker_invites_each_person_once_and_skips_who_registered_meanwhile(session, manager, monkeypatch):
    monkeypatch.setattr(runs, "MAX_INLINE_LINES", 0)
    monkeypatch.setattr(runs, "SLICE_SECONDS", -1)
    _, late, _ = map(create_nurse, ("Aubry", "Blanc", "Colin"))
    run = run_action(manager, "person", "inviter", {"session": session.pk}, {"q": ["Anne"]})
    create_seat(session, late)
    with record_effects() as effects:
        run_queued_tasks()
    assert [address for _, address in effects.emails] == ["aubry@chu.invalid", "colin@chu.invalid"]
    assert "déjà une inscription" in read_lines(run)[str(late)]


def test_company_that_the_charter_does_not_name_needs_a_confirmation(session, manager):
    data = {"session": session.pk, "note": f"Offert par {create_funder().name}."}
    action = open_action("person", manager)
    assert "dossier de financement" in action.get_form(data=data).errors["note"][0]
    assert action.get_form(data=data | {"confirms_companies": "on"}).is_valid()


def test_only_those_who_manage_registrations_invite(session, manager, create_staff_user):
    assert Invite.is_allowed(manager, Person)
    assert not Invite.is_allowed(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR), Person)


def test_page_of_an_event_proposes_those_who_came_and_are_not_registered(session, manager):
    session.course = update(session.course, kind="event")
    earlier = create_session(session.course, days=-300)
    absentee = create_seat(earlier, "Aubry", "attended").person
    create_seat(session, create_seat(earlier, "Blanc", "attended").person)
    create_nurse("Colin")
    action = open_action("person", manager, build_invitees_url(session).partition("?")[2])
    assert list(action.index.get_queryset()) == [absentee]
    assert action.get_form(initial={})["session"].value() == str(session.pk)
