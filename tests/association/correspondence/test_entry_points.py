"""« Écrire » from each list and record: whom it reaches, and who may open it."""

from datetime import date

import pytest
from django.test import Client
from django.urls import reverse

from association.correspondence.models import Correspondence
from association.governance.mail_audiences import get_body_addressees, get_meeting_addressees
from association.governance.models import Body
from association.groups.services.meetings import convene
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.association.correspondence.helpers import queue_pending_messages
from tests.association.governance import factories as governance
from tests.association.membership.rows import create_membership

pytestmark = pytest.mark.django_db
ANNE = "anne@chu.invalid"
MESSAGE = {"subject": "Salle", "body": "Au premier étage.", "roles": "holder"}


def create_records():
    """Return, by URL namespace, a record that leads to Anne and not to her former colleague."""
    anne = factories.create_person(email=ANNE)
    colleague = factories.create_person(email="marc@chu.invalid")
    role = factories.create_group_role(person=anne)
    factories.create_group_role(role.group, colleague, end_on=date(2023, 1, 1))
    board = governance.create_bodies()[Body.Kind.BOARD]
    return {
        "person": anne,
        "organisation": factories.OrganisationFactory(email=ANNE),
        "group": role.group,
        "grouprole": role,
        "groupmeeting": factories.create_group_meeting(role.group),
        "mandate": governance.create_mandate(governance.create_seat(board), anne),
        "body": board,
        "meeting": governance.create_draft_meeting(board),
    }


@pytest.mark.parametrize(
    ("writer_role", "reader_role", "lists", "details"),
    [
        (
            Role.MEMBERSHIP_ADMINISTRATOR,
            Role.GOVERNANCE_SECRETARY,
            ["person", "organisation", "grouprole"],
            ["person", "organisation", "group", "groupmeeting"],
        ),
        (Role.GOVERNANCE_SECRETARY, Role.MEMBERSHIP_ADMINISTRATOR, ["mandate"], ["body", "meeting"]),
    ],
)
def test_only_those_who_may_change_records_write_to_them(
    staff_client, create_staff_user, writer_role, reader_role, lists, details
):
    records = create_records()
    create_membership(organisation=records["organisation"])
    writer = staff_client(writer_role)
    reader = Client()
    reader.force_login(create_staff_user(reader_role))
    screens = [(name, reverse(f"{name}:index"), reverse(f"{name}:write")) for name in lists]
    for name in details:
        args = [records[name].pk]
        page_url = reverse(f"{name}:inspect", args=args)
        screens.append((name, page_url, reverse(f"{name}:write_record", args=args)))
    for name, page_url, write_url in screens:
        assert write_url in writer.get(page_url).text
        assert write_url not in reader.get(page_url).text
        url = f"{write_url}?selected={records[name].pk}"
        reader.post(url, MESSAGE)
        assert not Correspondence.objects.exists(), url
        assert ANNE in writer.get(url).text
        writer.post(url, MESSAGE | {"subject": url})
        queue_pending_messages()
        assert Message.objects.get(subject=url).address == ANNE
        Correspondence.objects.all().delete()


def test_list_of_roles_warns_of_former_members(backoffice_client):
    factories.create_group_role(end_on=date(2023, 1, 1))
    url = reverse("grouprole:write")
    assert "fonctions sont terminées" in backoffice_client.get(url).text
    assert "fonctions sont terminées" not in backoffice_client.get(url, {"when": "running"}).text


def test_convened_group_meeting_reaches_its_invitees(backoffice_client):
    role = factories.create_group_role(person=factories.create_person(email=ANNE))
    meeting = factories.create_group_meeting(role.group)
    convene(meeting=meeting)
    assert ANNE in backoffice_client.get(reverse("groupmeeting:write_record", args=[meeting.pk])).text


def test_assembly_and_its_meeting_reach_the_chosen_roles():
    meeting = governance.create_assembly(colleges=["Centres"], per_college=1)
    member = governance.get_participant(meeting, "Centres 1")
    deputy = governance.create_deputy(member.organisation)
    guest = meeting.participants.create(person=factories.create_person(), is_guest=True, vote_weight=0)
    for role, person in (("holder", member.person), ("deputy", deputy)):
        assert [row.person for row in get_body_addressees([meeting.body_id], [role])] == [person]
        assert [row.person for row in get_meeting_addressees([meeting.pk], [role])] == [person]
    assert [row.person for row in get_meeting_addressees([meeting.pk], ["guest"])] == [guest.person]


def test_member_is_written_to_from_its_record_with_a_copy_to_an_outsider(backoffice_client):
    hospital = factories.OrganisationFactory(display_name="CH de Brive", email=ANNE)
    factories.create_member(hospital)
    url = reverse("organisation:write_record", args=[hospital.pk])
    assert url in backoffice_client.get(hospital.get_backoffice_url()).text
    response = backoffice_client.post(url, MESSAGE | {"copies": "tiers@ars.invalid"})
    assert response.url == hospital.get_backoffice_url()
    queue_pending_messages()
    assert ": CH de Brive." in Message.objects.get(address="tiers@ars.invalid").text
