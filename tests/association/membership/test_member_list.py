"""Tests of the last dates in the list of members, and of its filter « Depuis un an »."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.correspondence.notes import add_note
from association.membership.backoffice.filters import MembershipFilterSet
from association.membership.backoffice.member_list import get_computed_columns, get_listed_involvements
from association.membership.models import Membership
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.association.governance import row_factories
from tests.association.membership.rows import create_membership
from tests.factories import OrganisationFactory
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_registration

pytestmark = pytest.mark.django_db


@pytest.fixture
def list_inactive(rf):
    def list_members(user, code):
        request = rf.get("/")
        request.user = user
        return list(MembershipFilterSet({"inactive": code}, Membership.objects.all(), request=request).qs)

    return list_members


def get_cell(user, heading, membership):
    return dict(get_computed_columns(user))[heading](membership)


def test_saved_views_keep_their_values_and_columns(create_staff_user):
    listed = get_listed_involvements(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    assert [(involvement.code, involvement.last_date_label) for involvement in listed] == [
        ("note", "Dernière note"),
        ("email", "Dernier e-mail"),
        ("meeting", "Dernière présence en séance"),
        ("training", "Dernière formation"),
    ]
    listed = get_listed_involvements(create_staff_user(Role.TRAINING_MANAGER))
    assert [involvement.code for involvement in listed] == ["note", "training"]


def test_confidential_note_counts_only_for_its_readers(create_staff_user, list_inactive):
    member = create_membership()
    author = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    long_ago = today() - timedelta(days=400)
    add_note(record=member.organisation, text="Visite", dated_on=long_ago, user=author)
    add_note(record=member.organisation, text="Appel", is_confidential=True, user=author)
    colleague = create_staff_user(Role.TRAINING_MANAGER)
    assert [get_cell(user, "Dernière note", member) for user in (author, colleague)] == [today(), long_ago]
    assert [list_inactive(user, "note") for user in (author, colleague)] == [[], [member]]


def test_only_a_presence_counts_as_a_meeting(create_staff_user, list_inactive):
    present, absent = create_membership(), create_membership()
    meeting = row_factories.create_meeting(in_days=-10, state="drafted")
    row_factories.create_participant(meeting, organisation=absent.organisation)
    participant = row_factories.create_participant(meeting, organisation=present.organisation)
    participant.presences.create(arrived_at=timezone.now())
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    assert get_cell(user, "Dernière présence en séance", present) == meeting.day
    assert list_inactive(user, "meeting") == [absent]


def test_training_counts_for_a_site_but_not_once_the_mark_is_corrected(create_staff_user, list_inactive):
    trained, corrected = create_membership(), create_membership()
    session = training_factories.create_session(training_factories.create_course("Annonce"), days=-10)
    slot = session.slots.first()
    site = OrganisationFactory(kind="site", parent=trained.organisation)
    for organisation, marks in ((site, [True]), (corrected.organisation, [True, False])):
        registration = create_registration(session, organisation=organisation)
        for present in marks:
            registration.marks.create(slot=slot, present=present)
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    assert get_cell(user, "Dernière formation", trained) == slot.day
    assert list_inactive(user, "training") == [corrected]
